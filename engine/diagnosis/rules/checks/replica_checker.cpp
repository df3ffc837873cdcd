#include "engine/diagnosis/rules/checks/replica_checker.h"

#include <algorithm>
#include <cstdio>

#include "engine/diagnosis/formatting.h"
#include "engine/diagnosis/limits.h"
#include "engine/diagnosis/rules/finding_tracker.h"

namespace swimscope::diagnosis {

namespace {

using namespace std::chrono_literals;

/// Time for a small record to spread by gossip. A large record is sent to all peers directly.
constexpr base::Duration kRecordPropagationTime = 5s;
/// If the same replicas lack at least this many records, they are reported in one finding.
constexpr std::size_t kMinGroupedRecords = 6;

std::string formatTime(std::optional<std::chrono::system_clock::time_point> time) {
    if (!time) {
        return "no time";
    }
    const auto days = std::chrono::floor<std::chrono::days>(*time);
    const std::chrono::year_month_day date(days);
    const std::chrono::hh_mm_ss clock(std::chrono::floor<std::chrono::seconds>(*time - days));
    char text[64];
    std::snprintf(text, sizeof(text), "%d-%02u-%02u %02d:%02d:%02d UTC",
                  static_cast<int>(date.year()), static_cast<unsigned>(date.month()),
                  static_cast<unsigned>(date.day()), static_cast<int>(clock.hours().count()),
                  static_cast<int>(clock.minutes().count()),
                  static_cast<int>(clock.seconds().count()));
    return text;
}

Phrase formatSilence(const apps::AlertmanagerSilence& silence) {
    std::string text;
    for (const apps::AlertmanagerMatcher& matcher : silence.matchers) {
        text += (text.empty() ? "" : ", ") + matcher.name + matcher.relation + matcher.pattern;
    }
    if (!silence.comment.empty()) {
        text += (text.empty() ? "" : ": ") + silence.comment;
    }
    const std::string id = silence.id.substr(0, 8);
    return silence.organization.empty()
               ? phrase("silence {0} ({1})", id, base::truncateText(text, 80))
               : phrase("silence {0} in organization {1} ({2})", id, silence.organization,
                        base::truncateText(text, 80));
}

Phrase formatNotification(const apps::AlertmanagerNotification& entry) {
    return phrase("notification for {0} to {1}/{2}", base::truncateText(entry.groupKey, 80),
                  entry.receiver, entry.integration);
}

/// A set of Alertmanager replicas that are linked by serving the same Grafana organizations. Only
/// replicas of the same organization share state.
struct ReplicaGroup {
    std::set<std::string> organizations;
    std::vector<std::string> names;

    Phrase format() const {
        return organizations.contains("")
                   ? phrase("{0}: Prometheus Alertmanager", formatList(names, 16))
                   : phrase("{0}: Grafana organization {1}", formatList(names, 16),
                            formatList({organizations.begin(), organizations.end()}, 16));
    }
};

bool intersects(const std::set<std::string>& a, const std::set<std::string>& b) {
    return std::any_of(a.begin(), a.end(), [&b](const auto& entry) { return b.contains(entry); });
}

}  // namespace

void ReplicaChecker::RecordStore::replace(Records records, base::Instant answeredAt) {
    previous = std::move(current);
    current = std::move(records);
    for (auto& [id, record] : current) {
        const auto known = previous.find(id);
        const bool same = known != previous.end() && known->second.content == record.content;
        record.since = same ? known->second.since : answeredAt;
    }
}

std::optional<std::string> ReplicaChecker::RecordStore::stableContent(const std::string& id) const {
    const auto content = [&id](const Records& records) {
        const auto found = records.find(id);
        return found == records.end() ? std::string() : found->second.content;
    };
    std::string variant = content(current);
    return variant == content(previous) ? std::optional(std::move(variant)) : std::nullopt;
}

void ReplicaChecker::handleView(const poller::MemberView& view,
                                const apps::AlertmanagerState& state) {
    if (m_replicas.size() >= kMaxTracked && m_replicas.count(view.observer) == 0) {
        return;
    }
    Replica& replica = m_replicas[view.observer];
    ++replica.views;
    replica.previousPollAt = replica.polledAt;
    replica.polledAt = view.requestedAt;
    replica.organizations = {state.organizations.begin(), state.organizations.end()};
    if (replica.organizations.empty()) {
        replica.organizations.emplace();
    }
    Records silences;
    for (const apps::AlertmanagerSilence& silence : state.silences) {
        if (silences.size() >= kMaxStateRecords) {
            break;
        }
        Record record;
        record.description = formatSilence(silence);
        record.organization = silence.organization;
        record.endsAt = silence.endsAt;
        record.expiresAt = silence.expiresAt;
        record.content = record.description.english() + formatTime(silence.startsAt) +
                         formatTime(silence.endsAt);
        silences.insert_or_assign(silence.id, std::move(record));
    }
    Records notifications;
    for (const apps::AlertmanagerNotification& entry : state.notifications) {
        if (notifications.size() >= kMaxStateRecords) {
            break;
        }
        Record record;
        record.description = formatNotification(entry);
        record.organization = entry.organization;
        record.expiresAt = entry.expiresAt;
        // Replicas are compared only by whether they have this notification log entry. The entry's
        // timestamp is left out, because it changes with every notification.
        record.content = record.description.english();
        std::string id = record.content + entry.organization;
        notifications.insert_or_assign(std::move(id), std::move(record));
    }
    replica.silences.replace(std::move(silences), view.receivedAt);
    replica.notifications.replace(std::move(notifications), view.receivedAt);
}

void ReplicaChecker::syncWallClock(base::Instant instant,
                                   std::chrono::system_clock::time_point time) {
    m_wall = {instant, time};
}

std::optional<ReplicaChecker::WallTime> ReplicaChecker::toWallTime(base::Instant instant) const {
    if (!m_wall) {
        return std::nullopt;
    }
    return m_wall->second + std::chrono::duration_cast<WallTime::duration>(instant - m_wall->first);
}

void ReplicaChecker::collectFindings(const ClusterSnapshot& snapshot,
                                     std::vector<Finding>& out) const {
    detectDisjointReplicas(snapshot, out);
    detectDivergedRecords(
        snapshot,
        {&Replica::silences, CauseCode::StateDiverged,
         base::Template<2>("Replica state diverged: {0} silences missing on {1}"),
         base::Template<0>("Re-create the affected silences on a replica that has the correct "
                           "data. Replicas with missing records are probably not receiving gossip, "
                           "or they dropped a large message.")},
        out);
    detectDivergedRecords(
        snapshot,
        {&Replica::notifications, CauseCode::StateDiverged,
         base::Template<2>("Replica state diverged: {0} notifications missing on {1}"),
         base::Template<0>("Check that the replica is receiving gossip. Expect duplicate "
                           "notifications until it does.")},
        out);
}

/// Reports groups of Alertmanager replicas that gossip with each other but serve no Grafana
/// organization in common, and so share no state.
void ReplicaChecker::detectDisjointReplicas(const ClusterSnapshot& snapshot,
                                            std::vector<Finding>& out) const {
    std::vector<ReplicaGroup> groups;
    for (const auto& [name, replica] : m_replicas) {
        if (!snapshot.findResponder(name)) {
            continue;
        }
        ReplicaGroup merged{replica.organizations, {name}};
        for (ReplicaGroup& group : groups) {
            if (intersects(group.organizations, merged.organizations)) {
                merged.organizations.merge(group.organizations);
                merged.names.insert(merged.names.end(), group.names.begin(), group.names.end());
                group.names.clear();
            }
        }
        std::erase_if(groups, [](const ReplicaGroup& group) { return group.names.empty(); });
        std::sort(merged.names.begin(), merged.names.end());
        groups.push_back(std::move(merged));
    }
    if (groups.size() < 2) {
        return;
    }
    std::sort(groups.begin(), groups.end(), [](const ReplicaGroup& a, const ReplicaGroup& b) {
        return a.names.size() > b.names.size();
    });
    FindingBuilder finding(CauseCode::Merged, Severity::Warning, "organizations");
    finding.text(phrase("Alertmanager replicas share no state (different organizations)"))
        .evidence(phrase("The replicas gossip with each other, but their silences and "
                         "notifications belong to different organizations"))
        .advice(phrase(
            "Configure the same organizations on replicas that should work together. Run Grafana "
            "and Prometheus Alertmanagers in separate clusters, because they never share state. "
            "Until then, each group sends its own copy of every notification."));
    for (const ReplicaGroup& group : groups) {
        finding.evidence(group.format()).nodes(group.names);
    }
    out.push_back(finding.build());
}

std::string ReplicaChecker::findRecordOrganization(const RecordKind& kind,
                                                   const std::string& id) const {
    for (const auto& [name, replica] : m_replicas) {
        const auto found = (replica.*kind.store).current.find(id);
        if (found != (replica.*kind.store).current.end()) {
            return found->second.organization;
        }
    }
    return {};
}

/// Returns true if the Alertmanager replicas disagreed on the silence or notification `id` at their
/// latest polls.
bool ReplicaChecker::hasRecordDiverged(const ClusterSnapshot& snapshot, const RecordKind& kind,
                                       const std::string& id) const {
    const std::string organization = findRecordOrganization(kind, id);
    std::set<std::string> variants;
    for (const auto& [name, replica] : m_replicas) {
        const auto found = (replica.*kind.store).current.find(id);
        if (snapshot.findResponder(name) && replica.organizations.contains(organization)) {
            variants.insert(found == (replica.*kind.store).current.end() ? ""
                                                                         : found->second.content);
        }
    }
    return variants.size() > 1;
}

std::optional<ReplicaChecker::RecordVariants> ReplicaChecker::collectVariants(
    const ClusterSnapshot& snapshot, const RecordKind& kind, const std::string& id) const {
    const std::string organization = findRecordOrganization(kind, id);
    RecordVariants variants;
    variants.id = id;
    base::Instant reportedAt{};
    for (const auto& [name, replica] : m_replicas) {
        const auto found = (replica.*kind.store).current.find(id);
        if (found != (replica.*kind.store).current.end()) {
            reportedAt = std::max(reportedAt, found->second.since);
        }
    }
    for (const auto& [name, replica] : m_replicas) {
        if (!snapshot.findResponder(name) || !replica.organizations.contains(organization)) {
            continue;
        }
        // Replication takes time, so compare a replica only if it returned the same content in two
        // polls, both after the newest version of the record had time to spread.
        const std::optional<std::string> variant = (replica.*kind.store).stableContent(id);
        if (replica.views < 2 || !variant ||
            replica.previousPollAt < reportedAt + kRecordPropagationTime) {
            if (hasRecordDiverged(snapshot, kind, id)) {
                snapshot.requestRecheck(reportedAt + kRecordPropagationTime);
            }
            return std::nullopt;
        }
        variants.reporters[*variant].push_back(name);
        if (!variant->empty()) {
            variants.record = &(replica.*kind.store).current.find(id)->second;
        }
    }
    if (variants.reporters.size() < 2 || !variants.record) {
        return std::nullopt;
    }
    const auto wallNow = toWallTime(snapshot.now());
    if (wallNow && variants.record->expiresAt && *variants.record->expiresAt <= *wallNow) {
        return std::nullopt;
    }
    return variants;
}

void ReplicaChecker::detectDivergedRecords(const ClusterSnapshot& snapshot, const RecordKind& kind,
                                           std::vector<Finding>& out) const {
    std::map<std::string, bool> ids;
    for (const auto& [name, replica] : m_replicas) {
        for (const auto& [id, record] : (replica.*kind.store).current) {
            if (ids.size() < kMaxStateRecords) {
                ids.emplace(id, true);
            }
        }
    }
    // Group the records by the replicas that lack them, so a lagging replica yields one finding.
    std::map<std::vector<std::string>, std::vector<RecordVariants>> lacking;
    for (const auto& [id, unused] : ids) {
        if (auto variants = collectVariants(snapshot, kind, id)) {
            const auto without = variants->reporters.find("");
            lacking[without == variants->reporters.end() ? std::vector<std::string>()
                                                         : without->second]
                .push_back(std::move(*variants));
        }
    }
    for (const auto& [names, records] : lacking) {
        if (names.empty() || records.size() < kMinGroupedRecords) {
            for (const RecordVariants& variants : records) {
                reportDivergedRecord(snapshot, kind, variants, out);
            }
            continue;
        }
        FindingBuilder finding(kind.finding, Severity::Warning,
                               "at " + formatList(names, 64).english());
        finding.text(phrase(kind.missing, records.size(), formatList(names)));
        for (const RecordVariants& variants : records) {
            finding.evidence(variants.record->description);
        }
        finding.advice(phrase(kind.advice)).nodes(names);
        out.push_back(finding.build());
    }
}

Phrase ReplicaChecker::formatVariant(const ClusterSnapshot& snapshot, const RecordKind& kind,
                                     const RecordVariants& variants,
                                     const std::vector<std::string>& reporters) const {
    const RecordStore& store = m_replicas.find(reporters[0])->second.*kind.store;
    const auto record = store.current.find(variants.id);
    if (record == store.current.end()) {
        return phrase("missing");
    }
    const auto wallNow = toWallTime(snapshot.now());
    if (!record->second.endsAt || !wallNow) {
        return record->second.endsAt
                   ? phrase("present, ends at {0}", formatTime(record->second.endsAt))
                   : phrase("present");
    }
    return *record->second.endsAt > *wallNow
               ? phrase("active until {0}", formatTime(record->second.endsAt))
               : phrase("expired at {0}", formatTime(record->second.endsAt));
}

void ReplicaChecker::reportDivergedRecord(const ClusterSnapshot& snapshot, const RecordKind& kind,
                                          const RecordVariants& variants,
                                          std::vector<Finding>& out) const {
    FindingBuilder finding(kind.finding, Severity::Warning, variants.id);
    for (const auto& [variant, reporters] : variants.reporters) {
        const Phrase message = formatVariant(snapshot, kind, variants, reporters);
        finding.evidence(phrase("{0}: {1}", formatList(reporters, 16), message)).nodes(reporters);
    }
    finding.text(phrase("Replica state diverged: {0}", variants.record->description))
        .advice(phrase(kind.advice));
    out.push_back(finding.build());
}

}  // namespace swimscope::diagnosis
