#include "engine/session/live/join/join_gate.h"

#include <utility>

#include "engine/diagnosis/endpoint/admission.h"
#include "engine/session/limits.h"
#include "engine/swim/membership/member_table.h"

namespace swimscope::session {

namespace {

/// Returns the reason why the cluster in this view cannot be joined, or nullopt if it can.
std::optional<base::Phrase> findRestriction(const poller::MemberView& view) {
    if (view.tcpOnly) {
        return base::phrase(
            "Cannot join: this cluster uses only TCP, like Loki, Mimir, Tempo and Cortex, and its "
            "nodes do not accept UDP packets. Use Observe mode.");
    }
    const auto barrier = diagnosis::describeJoinRestriction(view.rows);
    return barrier ? std::optional(base::phrase(
                         "{0} Swimscope is observing instead. Join again to try anyway (CLI: "
                         "\"mode join\").",
                         *barrier))
                   : std::nullopt;
}

}  // namespace

base::Phrase describeNameInUse(const std::string& name, const base::Endpoint& owner) {
    return base::phrase("The name {0} is in use by the node at {1}. Join with a different name.",
                        name, owner.toString());
}

JoinGate::JoinGate(const SessionConfig& config, JoinActions& actions)
    : m_settings(config.settings),
      m_actions(actions),
      m_nameCheck(m_settings.name, config.hasDefaultName || m_settings.allowNameReuse) {}

void JoinGate::awaitSeeds(base::Instant now, base::Instant deadline, bool allowsMerge) {
    m_firstViewDeadline = deadline;
    if (!allowsMerge) {
        m_seedClusters = SeedClusterCheck(m_settings.seeds, now + kPreJoinPollTimeout);
    }
}

void JoinGate::handleView(const JoinContext& context, const poller::MemberView& view,
                          const std::optional<base::Endpoint>& owner, bool hasLivePeers) {
    if (!m_isOpen || !m_commands.empty()) {
        if (const auto queryLTime = m_nameCheck.checkView(context.now, view)) {
            m_actions.emplace_back(LookUpName{view.address, *queryLTime});
        }
    }
    const bool isFromPeer = view.observer != m_settings.name;
    if (!m_isOpen && isFromPeer) {
        checkFirstJoin(context.now, view, owner);
    }
    for (auto command = m_commands.begin(); command != m_commands.end();) {
        const bool isAwaited = !hasLivePeers || containsAddress(command->join.seeds, view.address);
        auto blocker = findCommandBlocker(context, command->join, view, hasLivePeers);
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
    m_seedClusters.handleView(view, m_settings.name);
    if (std::exchange(m_firstViewDeadline, std::nullopt) && !m_isWaived &&
        !m_settings.allowServerTags) {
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
                            !m_nameCheck.isBlockingJoin() && !m_seedClusters.isAwaitingSeeds(now) &&
                            !refusal(now));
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
    m_isWaived = true;
    m_restriction.reset();
    m_seedClusters = {};
}

void JoinGate::addCommand(base::Instant now, swim::CommandId id, JoinCommand command) {
    if (m_isOpen && m_commands.empty()) {
        m_nameCheck.reset();
    }
    for (const std::string& seed : command.seeds) {
        m_actions.emplace_back(poller::PollerCommand(poller::FetchMembers{seed}));
    }
    m_commands.push_back({id, std::move(command), now + kPreJoinPollTimeout});
}

std::optional<base::Phrase> JoinGate::findCommandBlocker(const JoinContext& context,
                                                         const JoinCommand& command,
                                                         const poller::MemberView& view,
                                                         bool hasLivePeers) const {
    if (command.allowMerge) {
        return std::nullopt;
    }
    // After a partition, each group reaps the nodes of the other group. Nodes seen earlier
    // therefore also count as known, so that rejoining them is allowed.
    const auto isKnown = [&context](const std::string& name) {
        return context.node.table().find(name) != swim::MemberTable::kNone ||
               context.status.find(name) != nullptr;
    };
    if (hasLivePeers && isDisjointCluster(view, m_settings.name, isKnown)) {
        return base::phrase(
            "{0} belongs to a different cluster, and joining it would merge the two "
            "clusters. To merge them, run \"join --merge {0}\".",
            view.address.toString());
    }
    return !m_settings.allowServerTags && containsAddress(command.seeds, view.address)
               ? findRestriction(view)
               : std::nullopt;
}

void JoinGate::resumeCommands(base::Instant now) {
    for (WaitingCommand& command : std::exchange(m_commands, {})) {
        const bool hasExpired = now >= command.deadline;
        if (!m_nameCheck.isBlockingJoin() && (command.hasView || hasExpired)) {
            m_actions.emplace_back(
                NodeCommand{swim::Join{std::move(command.join.seeds)}, command.id});
        } else if (hasExpired) {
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
