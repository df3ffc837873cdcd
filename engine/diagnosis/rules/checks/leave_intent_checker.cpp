#include "engine/diagnosis/rules/checks/leave_intent_checker.h"

#include <algorithm>

#include "engine/apps/member_role.h"
#include "engine/diagnosis/formatting.h"
#include "engine/diagnosis/limits.h"
#include "engine/diagnosis/rules/finding_tracker.h"

namespace swimscope::diagnosis {

void LeaveIntentChecker::handleView(const poller::MemberView& view,
                                    const apps::SerfPushPull& state) {
    if (m_selfTimes.size() >= kMaxTracked && m_selfTimes.count(view.observer) == 0) {
        return;
    }
    if (const auto selfTime = state.statusLTimes.find(view.observer);
        selfTime != state.statusLTimes.end()) {
        m_selfTimes[view.observer] = selfTime->second;
        for (auto& entry : m_intents) {
            const auto intent = entry.second.find(view.observer);
            if (intent != entry.second.end() && selfTime->second < intent->second.ltime &&
                view.requestedAt > intent->second.since) {
                intent->second.missedByMember = true;
            }
        }
    }
    std::map<std::string, Intent> intents;
    const auto before = m_intents.find(view.observer);
    for (const auto& [member, ltime] : state.statusLTimes) {
        const auto selfTime = m_selfTimes.find(member);
        const auto& left = state.leftMembers;
        const Intent* known = nullptr;
        if (before != m_intents.end()) {
            const auto intent = before->second.find(member);
            known = intent == before->second.end() ? nullptr : &intent->second;
        }
        // In a push/pull, a member that missed a leave intent adopts the intent's Lamport time
        // without refuting the intent. Equal times therefore do not clear an intent that the member
        // is known to have missed.
        const bool isStale = known && known->missedByMember && known->ltime == ltime;
        const bool isSuperseded =
            selfTime != m_selfTimes.end() &&
            (ltime < selfTime->second || (ltime == selfTime->second && !isStale));
        if (isSuperseded || intents.size() >= kMaxStateRecords ||
            std::find(left.begin(), left.end(), member) != left.end()) {
            continue;
        }
        if (selfTime == m_selfTimes.end()) {
            recordLamportTime(member, ltime, view.receivedAt);
            continue;
        }
        const auto reported = m_reportedTimes.find(member);
        const bool earlier = reported != m_reportedTimes.end() && reported->second.ltime == ltime;
        base::Instant since = earlier ? reported->second.since : view.receivedAt;
        intents[member] = {ltime, known ? known->since : since, isStale};
    }
    m_intents[view.observer] = std::move(intents);
}

void LeaveIntentChecker::recordLamportTime(const std::string& member, std::uint64_t ltime,
                                           base::Instant at) {
    if (m_reportedTimes.size() >= kMaxTracked && m_reportedTimes.count(member) == 0) {
        return;
    }
    Intent& reported = m_reportedTimes[member];
    if (ltime > reported.ltime) {
        reported = {ltime, at};
    }
}

void LeaveIntentChecker::collectFindings(const ClusterSnapshot& snapshot,
                                         std::vector<Finding>& out) const {
    std::map<std::string, std::vector<std::string>> reporters;
    for (const auto& [agent, intents] : m_intents) {
        const auto responder = snapshot.findResponder(agent);
        for (const auto& [member, intent] : intents) {
            const auto selfTime = m_selfTimes.find(member);
            const auto live = snapshot.findResponder(member);
            const bool isSuperseded =
                selfTime != m_selfTimes.end() &&
                (intent.ltime < selfTime->second ||
                 (intent.ltime == selfTime->second && !intent.missedByMember));
            if (!responder || !live || selfTime == m_selfTimes.end() || isSuperseded) {
                continue;
            }
            // The member may be about to refute the leave intent. Report the intent only if both
            // nodes were polled after gossip had time to spread.
            const base::Instant due = intent.since + snapshot.gossipPropagationTime();
            if (snapshot.view(*live).requestedAt < due ||
                snapshot.view(*responder).requestedAt < due) {
                snapshot.requestRecheck(due);
                continue;
            }
            reporters[member].push_back(agent);
        }
    }
    // An agent that was polled before the member could not be compared with it at that time.
    // Request another poll if such an agent had a later Lamport time for the member, which may be a
    // stale leave intent.
    for (const auto& [member, reported] : m_reportedTimes) {
        const auto selfTime = m_selfTimes.find(member);
        const base::Instant due = reported.since + snapshot.gossipPropagationTime();
        if (selfTime != m_selfTimes.end() && reported.ltime > selfTime->second &&
            snapshot.now() < due) {
            snapshot.requestRecheck(due);
        }
    }
    for (const auto& [member, agents] : reporters) {
        const auto row = snapshot.matrix().findMember(member);
        const MemberStatus& status = snapshot.status(*row);
        const std::string command = apps::joinCommand(
            status.role()->product.empty() ? "Serf" : status.role()->product,
            snapshot.view(*snapshot.findResponder(agents.front())).address.toString());
        FindingBuilder finding(CauseCode::StaleLeaveIntent, Severity::Warning, member);
        finding
            .text(plural(agents.size(), "Stale leave intent: {0} lists running node {1} as leaving",
                         "Stale leave intent: {0} list running node {1} as leaving",
                         formatList(agents), member))
            .evidence(phrase("The Lamport time that these agents have recorded for {0} is later "
                             "than the node's own",
                             member))
            .advice(
                phrase("Rejoin the cluster by running this command on {0}: {1}", member, command))
            .culprit(member)
            .nodes(agents);
        out.push_back(finding.build());
    }
}

}  // namespace swimscope::diagnosis
