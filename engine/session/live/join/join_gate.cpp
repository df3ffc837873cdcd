#include "engine/session/live/join/join_gate.h"

#include <algorithm>
#include <utility>

#include "engine/diagnosis/endpoint/admission.h"
#include "engine/session/limits.h"
#include "engine/swim/membership/member_table.h"

namespace swimscope::session {

base::Phrase describeNameInUse(const std::string& name, const base::Endpoint& owner) {
    return base::phrase("The name {0} is in use by the node at {1}. Join with a different name.",
                        name, owner.toString());
}

JoinGate::JoinGate(const SessionConfig& config, JoinActions& actions)
    : m_settings(config.settings),
      m_actions(actions),
      m_nameCheck(m_settings.name, config.hasDefaultName || m_settings.allowNameReuse),
      m_appCheck(m_settings, actions),
      m_isForced(m_settings.force) {}

void JoinGate::awaitSeeds(bool allowsMerge) {
    m_firstViewDeadline = base::Instant::max();
    if (!allowsMerge) {
        m_seedClusters = SeedClusterCheck(m_settings.seeds);
    }
}

void JoinGate::limitWait(base::Instant deadline) {
    if (m_firstViewDeadline) {
        m_firstViewDeadline = std::min(*m_firstViewDeadline, deadline);
    }
}

std::optional<base::Phrase> JoinGate::findRestriction(const poller::MemberView& view) const {
    if (m_isForced) {
        return std::nullopt;
    }
    if (view.tcpOnly) {
        return base::phrase(
            "Cannot join: this cluster uses only TCP, like Loki, Mimir, Tempo and Cortex, and its "
            "nodes do not accept UDP packets. Use Observe mode.");
    }
    std::optional<base::Phrase> reason = diagnosis::describeJoinHarm(view.userState);
    if (!reason && !m_settings.allowServerTags) {
        reason = diagnosis::describeJoinRestriction(view.rows);
    }
    if (!reason) {
        return std::nullopt;
    }
    return base::phrase(
        "{0} Swimscope is observing instead. Join again to try anyway (CLI: \"mode join\" or "
        "--force).",
        *reason);
}

void JoinGate::handleView(const JoinContext& context, const poller::MemberView& view,
                          const std::optional<base::Endpoint>& owner, bool hasLivePeers) {
    if (!m_isOpen || !m_commands.empty()) {
        if (const auto queryLTime = m_nameCheck.checkView(context.now, view)) {
            m_actions.emplace_back(LookUpName{view.address, *queryLTime});
        }
    }
    const bool isFromPeer = view.observer != m_settings.name;
    if (isFromPeer && !hasLivePeers && (!m_isOpen || !m_commands.empty())) {
        m_appCheck.handleView(context.now, view);
    }
    if (!m_isOpen && isFromPeer) {
        checkFirstJoin(context.now, view, owner);
    }
    for (auto command = m_commands.begin(); command != m_commands.end();) {
        const bool isAwaited = !hasLivePeers || containsAddress(command->join.seeds, view.address);
        if (isFromPeer) {
            command->seedClusters.handleView(context.now, view, m_settings.name);
        }
        auto blocker = findCommandBlocker(context, *command, view, hasLivePeers);
        if (!blocker && isAwaited && owner) {
            blocker = describeNameInUse(m_settings.name, *owner);
        }
        if (blocker) {
            m_actions.emplace_back(makeFailure(command->id, *blocker));
        }
        command->hasView = command->hasView || (isAwaited && isFromPeer);
        command = blocker ? m_commands.erase(command) : command + 1;
    }
}

void JoinGate::checkFirstJoin(base::Instant now, const poller::MemberView& view,
                              const std::optional<base::Endpoint>& owner) {
    m_seedClusters.handleView(now, view, m_settings.name);
    // A later list may come from another cluster, which the merge check reports.
    if (std::exchange(m_firstViewDeadline, std::nullopt)) {
        m_restriction = findRestriction(view);
    }
    if (owner && !m_ownerDeadline) {
        // The entry may be left over from an earlier local node. Fetch from its address explicitly,
        // because a poll round contacts each name only once and might reach only the local node.
        m_ownerDeadline = now + kPreJoinPollTimeout;
        m_actions.emplace_back(poller::PollerCommand(poller::FetchMembers{owner->toString()}));
    }
}

bool JoinGate::tryOpen(base::Instant now) {
    const auto hasPassed = [now](const auto& deadline) { return !deadline || now >= *deadline; };
    m_isOpen = m_isOpen || (hasPassed(m_firstViewDeadline) && hasPassed(m_ownerDeadline) &&
                            !m_nameCheck.isBlockingJoin() && !m_appCheck.isBlockingJoin() &&
                            !m_seedClusters.isAwaitingSeeds(now) && !refusal(now));
    return m_isOpen;
}

std::optional<base::Phrase> JoinGate::refusal(base::Instant now) const {
    if (m_isOpen) {
        return std::nullopt;
    }
    if (auto reason = m_nameCheck.refusalReason(now); reason || m_restriction) {
        return reason ? reason : m_restriction;
    }
    if (m_seedClusters.hasMultipleClusters()) {
        return base::phrase(
            "The seeds belong to different clusters, and joining would merge them. Use the seeds "
            "of only one cluster, or join again to merge the clusters (CLI: \"mode join\" or "
            "--merge).");
    }
    return std::nullopt;
}

void JoinGate::waive() {
    m_appCheck.skipDelay();
    if (m_restriction) {
        m_isForced = true;
        m_restriction.reset();
    } else if (m_seedClusters.hasMultipleClusters()) {
        m_seedClusters = {};
    }
}

void JoinGate::addCommand(base::Instant now, swim::CommandId id, JoinCommand command) {
    if (m_isOpen && m_commands.empty()) {
        m_nameCheck.reset();
        m_appCheck.reset();
    }
    for (const std::string& seed : command.seeds) {
        m_actions.emplace_back(poller::PollerCommand(poller::FetchMembers{seed}));
    }
    SeedClusterCheck seedClusters(command.seeds);
    m_commands.push_back(
        {id, std::move(command), now + kPreJoinPollTimeout, std::move(seedClusters)});
}

std::optional<base::Phrase> JoinGate::findCommandBlocker(const JoinContext& context,
                                                         const WaitingCommand& command,
                                                         const poller::MemberView& view,
                                                         bool hasLivePeers) const {
    // After a partition, each group reaps the nodes of the other group. Nodes seen earlier
    // therefore also count as known, so that rejoining them is allowed.
    const auto isKnown = [&context](const std::string& name) {
        return context.node.table().find(name) != swim::MemberTable::kNone ||
               context.status.find(name) != nullptr;
    };
    const bool merges = hasLivePeers ? isDisjointCluster(view, m_settings.name, isKnown)
                                     : command.seedClusters.hasMultipleClusters();
    if (merges && !command.join.allowMerge) {
        return base::phrase(
            "{0} belongs to a different cluster, and joining it would merge the two "
            "clusters. To merge them, run \"join --merge {0}\".",
            view.address.toString());
    }
    return !hasLivePeers || containsAddress(command.join.seeds, view.address)
               ? findRestriction(view)
               : std::nullopt;
}

void JoinGate::resumeCommands(base::Instant now) {
    for (WaitingCommand& command : std::exchange(m_commands, {})) {
        const bool hasExpired = now >= command.deadline;
        const bool isChecked =
            !m_appCheck.isBlockingJoin() && !command.seedClusters.isAwaitingSeeds(now);
        if (isChecked && !m_nameCheck.isBlockingJoin() && (command.hasView || hasExpired)) {
            m_actions.emplace_back(
                NodeCommand{swim::Join{std::move(command.join.seeds)}, command.id});
        } else if (isChecked && hasExpired) {
            m_actions.emplace_back(
                makeFailure(command.id, *m_nameCheck.refusalReason(base::Instant::max())));
        } else {
            m_commands.push_back(std::move(command));
        }
    }
}

std::vector<swim::CommandId> JoinGate::cancelCommands() {
    std::vector<swim::CommandId> ids;
    for (const WaitingCommand& command : std::exchange(m_commands, {})) {
        ids.push_back(command.id);
    }
    return ids;
}

}  // namespace swimscope::session
