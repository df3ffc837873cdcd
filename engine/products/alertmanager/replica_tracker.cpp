#include "engine/products/alertmanager/replica_tracker.h"

#include <algorithm>
#include <map>
#include <set>

#include "engine/common/base/format.h"
#include "engine/common/base/text_list.h"
#include "engine/monitor/diagnosis/status/cluster_status.h"
#include "engine/products/alertmanager/alertmanager_codec.h"
#include "engine/products/future_timestamp.h"

namespace swimscope::products {

namespace {

Phrase formatSilence(const AlertmanagerSilence& silence, std::string_view organization) {
    std::string text = formatMatchers(silence);
    if (!silence.comment.empty()) {
        base::appendItem(text, ": ", silence.comment);
    }
    const std::string id = silence.id.substr(0, 8);
    if (organization.empty()) {
        return phrase("silence {0} ({1})", id, base::truncateText(text, 80));
    }
    return phrase("silence {0} in organization {1} ({2})", id, organization,
                  base::truncateText(text, 80));
}

Phrase formatNotification(const AlertmanagerNotification& entry) {
    return phrase("notification for {0} to {1}/{2}", base::truncateText(entry.groupKey, 80),
                  entry.receiver, entry.integration);
}

Phrase formatRecordState(const CopyTracker::Side& side, bool isSilence,
                         std::optional<base::WallTime> now) {
    if (!side.record) {
        return phrase("missing");
    }
    const auto endsAt = isSilence ? readSilence(*side.record).endsAt : std::nullopt;
    if (!endsAt) {
        return phrase("present");
    }
    const std::string time = base::formatTime(*endsAt, base::TimeStyle::Utc);
    return now > endsAt ? phrase("expired at {0}", time) : phrase("active until {0}", time);
}

/// Reports the silences or the notifications that differ. All of them form one finding, which
/// therefore stays active while individual records replicate.
void reportDivergedRecords(const RuleContext& context, bool isSilence,
                           const std::vector<CopyTracker::Difference>& diverged, Reporter& out) {
    if (diverged.empty()) {
        return;
    }
    std::map<std::string, std::size_t> missingCounts;
    for (const auto& [scope, sides] : diverged) {
        for (const std::string& name : sides[0].nodes) {
            ++missingCounts[name];
        }
    }
    FindingBuilder& finding = out.add(isSilence ? "silences" : "notifications");
    if (missingCounts.size() == 1) {
        const std::string& name = missingCounts.begin()->first;
        finding.text(isSilence
                         ? phrase("Replica state diverged: silences missing on {0}", name)
                         : phrase("Replica state diverged: notifications missing on {0}", name));
    } else {
        finding.text(isSilence ? phrase("Replica state diverged: silences differ")
                               : phrase("Replica state diverged: notifications differ"));
    }
    std::vector<std::string> names;
    for (const auto& [name, count] : missingCounts) {
        names.push_back(name);
        finding.culprit(name).evidence(
            phrase("Missing on {0} at {1}: {2}", name,
                   findStatus(context.snapshot, name)->address().toString(), count));
    }
    const auto now = context.store.findWallTime(context.snapshot.now());
    for (const auto& [scope, sides] : diverged) {
        const poller::StateRecord& record = *sides[1].record;
        finding.evidence(isSilence ? formatSilence(readSilence(record), scope)
                                   : formatNotification(readNotification(record)));
        // The counts already describe the records that are only missing.
        if (sides.size() == 2 && diverged.size() > 1) {
            continue;
        }
        for (const CopyTracker::Side& side : sides) {
            if (!side.nodes.empty()) {
                finding.affected(side.nodes)
                    .evidence(phrase("{0}: {1}", formatList(side.nodes, 16),
                                     formatRecordState(side, isSilence, now)));
            }
        }
    }
    if (isSilence) {
        finding.advice(
            phrase("Check that the other replicas can reach {0} over both TCP and UDP. The next "
                   "successful push/pull repairs the silences.",
                   formatList(names)));
    } else {
        finding.advice(
            phrase("Check that gossip reaches {0}. Expect duplicate notifications until it does.",
                   formatList(names)));
    }
}

/// Each replica deletes expired records at its own time, so those are not compared. Neither is the
/// time of a notification, which changes with every repetition.
void reportDivergedReplicas(const RuleContext& context, const CopyTracker& copies, Reporter& out) {
    const auto now = context.store.findWallTime(context.snapshot.now());
    const auto isCurrent = [now](const auto& entry) {
        return !(entry.expiresAt && entry.expiresAt <= now);
    };
    reportDivergedRecords(
        context, /*isSilence=*/false,
        copies.findDifferences(
            context.snapshot, kNotificationTable, CopyTracker::Comparison::Presence,
            [&](const auto& record) { return isCurrent(readNotification(record)); }, out),
        out);
    reportDivergedRecords(
        context, /*isSilence=*/true,
        copies.findDifferences(
            context.snapshot, kSilenceTable, CopyTracker::Comparison::Value,
            [&](const auto& record) { return isCurrent(readSilence(record)); }, out),
        out);
}

/// Returns the first records of `kind` that have an impossible timestamp in `copy`.
std::vector<FutureEntry> listFutureRecords(const CopyTracker::Copy& copy, std::string_view kind,
                                           const ReferenceClocks& clocks) {
    std::vector<FutureEntry> entries;
    for (std::size_t t = 0; t < copy.state->tables.size(); ++t) {
        const poller::RecordTable& table = copy.state->tables[t];
        if (table.kind != kind) {
            continue;
        }
        for (std::size_t i = 0; i < table.records.size() && entries.size() < kMaxFutureEntries;
             ++i) {
            const poller::StateRecord record = table.records[i];
            const base::WallTime updatedAt = readUpdateTime(record);
            if (clocks.isImpossible(updatedAt, copy.times[t][i].version)) {
                const Phrase name = kind == kSilenceTable
                                        ? formatSilence(readSilence(record), table.scope)
                                        : formatNotification(readNotification(record));
                entries.push_back({name, updatedAt});
            }
        }
    }
    return entries;
}

/// A record does not name the replica that wrote it, and replicas have no heartbeat that would show
/// their clocks.
void reportFutureRecords(const RuleContext& context, const CopyTracker& copies, Reporter& out) {
    const base::Instant now = context.snapshot.now();
    const ReferenceClocks clocks{now, context.store.findWallTime(now)};
    const auto findInAnyCopy = [&](std::string_view kind) {
        std::vector<FutureEntry> entries;
        for (const auto& [node, copy] : copies.copies()) {
            if (entries.empty() && isRunningPeer(context.snapshot, node)) {
                entries = listFutureRecords(copy, kind, clocks);
            }
        }
        return entries;
    };
    const Phrase effect =
        phrase("The newest timestamp wins, so no update replaces an entry before its date");
    if (const auto entries = findInAnyCopy(kSilenceTable); !entries.empty()) {
        describeFutureEntries(phrase("silences"), entries, clocks, out.add("silences"))
            .evidence(effect)
            .advice(phrase("Check the clocks of this host and of the replicas. If they are right, "
                           "export the other silences, stop all replicas at the same time and "
                           "delete their stored silences."));
    }
    if (const auto entries = findInAnyCopy(kNotificationTable); !entries.empty()) {
        describeFutureEntries(phrase("notification log entries"), entries, clocks,
                              out.add("notifications"))
            .evidence(effect)
            .advice(phrase("Check the clocks of this host and of the replicas. If they are right, "
                           "stop all replicas at the same time and delete their stored "
                           "notification logs, which cause missing or duplicate notifications."));
    }
}

/// Reports Alertmanager replicas that gossip with each other but have no organization in common.
void reportDisjointReplicas(const RuleContext& context, const CopyTracker& copies, Reporter& out) {
    struct Group {
        std::set<std::string> organizations;
        std::vector<std::string> names;
    };
    std::vector<Group> groups;
    for (const auto& [name, copy] : copies.copies()) {
        const std::vector<std::string> ids = listOrganizations(*copy.state);
        if (ids.empty() || !context.snapshot.findResponder(name)) {
            continue;
        }
        Group joined{{ids.begin(), ids.end()}, {name}};
        std::erase_if(groups, [&joined](const Group& group) {
            const bool overlaps = std::ranges::any_of(
                group.organizations,
                [&joined](const std::string& id) { return joined.organizations.contains(id); });
            if (overlaps) {
                joined.organizations.insert(group.organizations.begin(), group.organizations.end());
                joined.names.insert(joined.names.begin(), group.names.begin(), group.names.end());
            }
            return overlaps;
        });
        groups.push_back(std::move(joined));
    }
    if (groups.size() < 2) {
        return;
    }
    FindingBuilder& finding = out.add("organizations").severity(Severity::Warning);
    finding.text(phrase("Alertmanager replicas share no state (different organizations)"))
        .advice(phrase("Set the same organizations on replicas that should work together, and run "
                       "Grafana and Prometheus Alertmanagers in separate clusters. Until then, "
                       "each group sends its own copy of every notification."));
    for (const auto& [organizations, names] : groups) {
        if (organizations.contains("")) {
            finding.culprits(names).evidence(
                phrase("{0}: Prometheus Alertmanager", formatList(names, 16)));
        } else {
            finding.culprits(names).evidence(
                phrase("{0}: Grafana organization {1}", formatList(names, 16),
                       formatList({organizations.begin(), organizations.end()}, 16)));
        }
    }
}

}  // namespace

void ReplicaTracker::handleView(const poller::MemberView& view) {
    m_lags.countRepeatedEntries(m_copies, view);
    m_copies.handleView(view);
    m_lags.handleCopy(m_copies, view.observer);
}

void ReplicaTracker::removeView(const std::string& node) {
    m_copies.remove(node);
    m_lags.remove(node);
}

/// A replica has no metadata, so only its state identifies it.
std::optional<app_protocols::MemberRole> ReplicaTracker::refineRole(
    std::string_view node, const app_protocols::MemberRole& role) const {
    const auto copy = m_copies.copies().find(node);
    if (copy == m_copies.copies().end()) {
        return std::nullopt;
    }
    app_protocols::MemberRole refined = role;
    refined.product = copy->second.state->programName;
    refined.productId = copy->second.state->productId;
    return refined;
}

void ReplicaTracker::report(CauseCode rule, const RuleContext& context, Reporter& out) const {
    if (rule == CauseCode::Merged) {
        reportDisjointReplicas(context, m_copies, out);
    } else if (isClockSkew(rule)) {
        reportFutureRecords(context, m_copies, out);
    } else if (rule == CauseCode::StateDiverged) {
        reportDivergedReplicas(context, m_copies, out);
        // During a partition, the gossip settings are not the cause.
        if (!context.partitions.isPartitioned()) {
            m_lags.report(context, out);
        }
    }
}

void ReplicaTracker::summarize(const ClusterStatus& status, const ObservationStore&,
                               ProductSummary& summary) const {
    const auto isCompared = [](const poller::UndecodedPart& part) {
        const std::optional<AlertmanagerKey> key = parsePartKey(part.name);
        return key && key->kind != AlertmanagerKey::Kind::Flushes;
    };
    std::vector<std::string> malformed;
    for (const auto& [node, copy] : m_copies.copies()) {
        if (std::ranges::any_of(copy.state->undecoded, isCompared)) {
            malformed.push_back(node);
        }
    }
    const std::set<std::string>& skipped = m_copies.skippedNodes();
    Check check{Check::Kind::Product, Check::State::Failed, {}, "replica-state"};
    if (!skipped.empty()) {
        check.text = phrase("Replica state: the state of {0} is too large to be compared",
                            formatList(std::vector(skipped.begin(), skipped.end())));
    } else if (!malformed.empty()) {
        check.text = phrase("Replica state: the state of {0} is malformed and cannot be compared",
                            formatList(malformed));
    } else if (const auto lagging = m_lags.listUndecided(status.at); !lagging.empty()) {
        // One sign is too little for a finding, but rules out a healthy status.
        check.state =
            m_lags.hasSignOfDuplicates(status.at) ? Check::State::Pending : Check::State::Partial;
        check.text =
            phrase("Replica state not decided yet: the notification log was recently behind on {0}",
                   formatList(lagging));
    } else {
        const std::size_t compared = m_copies.copies().size();
        check.state = compared < status.applicationViews().size() ? Check::State::Partial
                                                                  : Check::State::Checked;
        check.text = phrase("Replica state: compared on {0}", formatObserverCount(compared));
    }
    summary.checks.push_back(std::move(check));
    summary.checks.push_back({Check::Kind::Product, Check::State::NotChecked,
                              phrase("Alerts not tested: gossip does not replicate them. Check "
                                     "that each sender lists all replicas."),
                              "alerts"});
}

}  // namespace swimscope::products
