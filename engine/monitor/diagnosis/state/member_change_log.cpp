#include "engine/monitor/diagnosis/state/member_change_log.h"

#include <utility>

#include "engine/common/base/redactor.h"
#include "engine/monitor/diagnosis/status/formatting.h"
#include "engine/monitor/diagnosis/status/tag_changes.h"
#include "engine/monitor/diagnosis/status/unreachable_node.h"
#include "engine/node/app_protocols/app_protocol.h"

namespace swimscope::diagnosis {

namespace {

/// At least this many simultaneous joins are reported as one change.
constexpr std::size_t kJoinBatchSize = 16;

Phrase formatDeath(const MemberStatus& member) {
    if (member.isGoneUnobserved()) {
        return phrase("gone while not observed");
    }
    if (member.isOnlyInHistory()) {
        return phrase("in the history, but no node lists it");
    }
    if (isOnlyUnreachable(member) && !member.reapedSince()) {
        return phrase("unreachable from here, marked dead by {0} of {1} nodes",
                      member.agreeingObserverCount(), member.observerCount());
    }
    if (member.reapedSince() && member.serfStatus() == SerfStatus::Failed) {
        return phrase("listed as failed; no leave was observed");
    }
    if (member.reapedSince()) {
        return phrase("reaped; no leave was observed");
    }
    return phrase("marked dead by {0} of {1} nodes", member.agreeingObserverCount(),
                  member.observerCount());
}

}  // namespace

void MemberChangeLog::addJoin(base::Instant at, const MemberStatus& now) {
    const bool isOnlyRegistered = !now.wasEverListed() && now.isRegistered();
    if (now.verdict() == Verdict::Left || now.verdict() == Verdict::Unknown || isOnlyRegistered) {
        return;
    }
    if (now.verdict() == Verdict::Dead) {
        // The node has joined at an unknown time, and a join would be its last change.
        addVerdictChange(Verdict::Unknown, now);
        return;
    }
    if (m_changes.empty() || m_changes.back().kind != Change::Kind::Joined) {
        add(Change::Kind::Joined, Severity::Info, at, {}, {});
    }
    m_changes.back().newcomers.push_back(now.identity());
    if (now.isStartTimeEstimated()) {
        m_unobservedJoins.emplace(now.name());
    }
}

void MemberChangeLog::addChanges(base::Instant at, const MemberStatus& before,
                                 const base::Ref<NodeEvaluation>& lastKnown,
                                 const MemberStatus& now) {
    if (lastKnown && lastKnown->verdict() != now.verdict()) {
        if (before.wasRemoved() && now.verdict() == Verdict::Alive) {
            add(Change::Kind::Returned, Severity::Info, now.verdictSince(), now.name(),
                phrase("rejoined after it was marked as left"));
        } else if (now.verdict() == Verdict::Alive &&
                   isOnlyUnreachable({now.identity(), lastKnown})) {
            add(Change::Kind::Returned, Severity::Info, now.verdictSince(), now.name(),
                now.nodeVerdict().indirect ? phrase("listed as alive again")
                                           : phrase("reachable again"));
        } else {
            addVerdictChange(lastKnown->verdict(), now);
        }
    }
    const bool hasDisputeBegun = now.nodeVerdict().disputed && !before.nodeVerdict().disputed;
    const bool hasDisputeEnded = before.nodeVerdict().disputed && !now.nodeVerdict().disputed;
    const bool hasMajority = 2 * now.agreeingObserverCount() > now.observerCount();
    // A dispute that is found when monitoring begins is not a change.
    if (hasDisputeBegun && !now.isStartTimeEstimated()) {
        add(Change::Kind::Disputed, Severity::Warning, at, now.name(),
            phrase("views differ; {0} according to {1} of {2} nodes", formatVerdict(now.verdict()),
                   now.agreeingObserverCount(), now.observerCount()));
    } else if (hasDisputeEnded && before.verdict() == now.verdict() && hasMajority) {
        add(Change::Kind::Returned, Severity::Info, at, now.name(),
            phrase("no longer disputed; {0} according to {1} of {2} nodes",
                   formatVerdict(now.verdict()), now.agreeingObserverCount(), now.observerCount()));
    }
    const std::vector<Absence>& absences = now.history()->absences;
    if (absences != before.history()->absences && !absences.empty() && absences.back().refused) {
        add(Change::Kind::Restarted, Severity::Info, at, now.name(), phrase("restarted"));
    }
    if (before.wasEverListed() && before.identity() != now.identity()) {
        addIdentityChange(at, *before.identity(), *now.identity());
    }
}

void MemberChangeLog::addReap(base::Instant at, std::string_view node, bool isOnlyInHistory) {
    add(Change::Kind::Left, Severity::Info, at, node,
        isOnlyInHistory ? phrase("removed, because it was known only from the history")
                        : phrase("reaped by all nodes"));
}

std::vector<Change> MemberChangeLog::take() {
    std::vector<Change> all;
    for (Change& change : std::exchange(m_changes, {})) {
        if (change.kind != Change::Kind::Joined || change.newcomers.size() >= kJoinBatchSize) {
            all.push_back(std::move(change));
            continue;
        }
        for (const wire::IdentityRef& newcomer : change.newcomers) {
            const bool isUnobserved = m_unobservedJoins.contains(std::string(newcomer->name()));
            all.push_back(makeJoinChange(*newcomer, change.at, isUnobserved));
        }
    }
    m_unobservedJoins.clear();
    return all;
}

void MemberChangeLog::addVerdictChange(Verdict before, const MemberStatus& now) {
    switch (now.verdict()) {
        case Verdict::Unknown:
            return;
        case Verdict::Alive:
            add(Change::Kind::Returned, Severity::Info, now.verdictSince(), now.name(),
                phrase("recovered (was {0})", formatVerdict(before)));
            break;
        case Verdict::Suspect:
            add(Change::Kind::Suspected, Severity::Warning, now.verdictSince(), now.name(),
                now.suspectedBy().empty()
                    ? phrase("suspected")
                    : phrase("suspected by {0}", formatList(now.suspectedBy())));
            break;
        case Verdict::Dead:
            add(Change::Kind::Died, now.isGoneUnobserved() ? Severity::Info : Severity::Warning,
                now.verdictSince(), now.name(), formatDeath(now));
            break;
        case Verdict::Left:
            add(Change::Kind::Left, Severity::Info, now.verdictSince(), now.name(),
                now.wasRemoved() ? phrase("marked as left after it failed")
                                 : phrase("left the cluster"));
            break;
    }
    if (now.isStartTimeEstimated()) {
        Change& change = m_changes.back();
        change.text = formatChange(now.name(), findChangeDetail(change), /*isTimeEstimated=*/true);
    }
}

void MemberChangeLog::addIdentityChange(base::Instant at, const wire::Identity& before,
                                        const wire::Identity& now) {
    // Metadata from a history has asterisks in place of known keys, which is not a change.
    std::string meta(base::asText(now.meta()));
    if (!base::containsKnownKey(base::asText(before.meta()))) {
        meta = base::maskKnownKeys(meta);
    }
    if (!isSameMetadata(before.meta(), base::asBytes(meta))) {
        add(Change::Kind::TagsChanged, Severity::Info, at, now.name(),
            formatTagChanges(before.meta(), base::asBytes(meta)));
    }
    if (!before.address().isSameAddress(now.address())) {
        add(Change::Kind::Moved, Severity::Info, at, now.name(),
            phrase("moved from {0} to {1}", before.address().toString(), now.address().toString()));
    }
}

void MemberChangeLog::add(Change::Kind kind, Severity severity, base::Instant at,
                          std::string_view node, base::Phrase text) {
    m_changes.push_back({kind, at, std::string(node), severity,
                         node.empty() ? std::move(text) : formatChange(node, text)});
}

}  // namespace swimscope::diagnosis
