#pragma once

#include <optional>
#include <vector>

#include "engine/session/live/join/cluster_filter.h"
#include "engine/session/live/join/join_action.h"
#include "engine/session/live/join/join_planner.h"
#include "engine/session/live/join/name_check.h"
#include "engine/session/live/join/seed_cluster_check.h"

namespace swimscope::session {

base::Phrase describeNameInUse(const std::string& name, const base::Endpoint& owner);

/// Collects the JoinFacts from polled member lists, and lets a join pass once its plan needs no
/// further consent. The gate checks the first join through the configured seeds, and each
/// JoinCommand. Performs no I/O.
///
/// The first join waits for the consent. A JoinCommand fails instead, so that a script receives a
/// result, and takeRefusedCommand() returns it for a second attempt.
class JoinGate {
public:
    /// All references must outlive the gate.
    JoinGate(const SessionConfig& config, ClusterFilter& filter, JoinActions& actions);

    /// Starts to wait for the seeds' member lists. The wait has no limit, because a seed that
    /// starts later needs the same checks.
    void awaitSeeds(bool allowsMerge);
    bool isAwaitingList() const { return m_firstViewDeadline && !m_isOpen; }
    /// Discards the checks of the first join and waits for a new member list. The cluster can
    /// change for any time while a plan waits for consent.
    void repeatChecks();
    /// Ends the wait for the first member list at `deadline`.
    void limitWait(base::Instant deadline);
    /// Returns true if a configured seed or a seed of a waiting command can have this address.
    bool canBeSeed(const base::Endpoint& address) const;
    /// Checks a complete member list. `owner` is set if it lists the local node's name as alive at
    /// another node's address.
    void handleView(base::Instant now, const poller::MemberViewRef& view,
                    const std::optional<base::Endpoint>& owner, bool hasLivePeers);
    void handleFailure(const poller::FetchFailed& failure);
    /// Handles the payload of a UDP ack from a node that runs the application.
    void handleAck(base::BytesView payload);

    /// Plans the join if one is waiting and the checks have finished. Call this after each input.
    void updatePlan(base::Instant now, const base::Endpoint& advertised, bool isUdpBlocked);
    /// Returns the plan that waits for the user's consent, or null.
    const events::JoinPlan* pendingPlan() const;
    /// Returns the setup of the last plan that needed no further consent.
    const std::optional<NodeSetup>& setup() const { return m_setup; }
    /// Returns true if the plan of setup() is for the nodes of an unknown program.
    bool isProgramUnknown() const { return m_isProgramUnknown; }
    /// Returns true if the first join may start. The gate then stays open.
    bool tryOpen();
    bool isOpen() const { return m_isOpen; }
    NameCheck& nameCheck() { return m_nameCheck; }

    /// Fetches the member lists of the command's seeds. The command waits for one of them.
    void addCommand(base::Instant now, swim::CommandId id, JoinCommand command);
    /// Passes the commands that have finished waiting to the local node, which must have setup().
    void resumeCommands(base::Instant now, bool hasLivePeers);
    /// Returns the command that pendingPlan() belongs to, if any, and withdraws that plan.
    std::optional<JoinCommand> takeRefusedCommand();
    /// Discards the waiting commands and returns their IDs.
    std::vector<swim::CommandId> cancelCommands();

private:
    struct WaitingCommand {
        swim::CommandId id;
        JoinCommand join;
        base::Instant startedAt;
        SeedClusterCheck seedClusters;
        bool hasView = false;
        std::set<base::Endpoint> checkedSeeds = {};
        /// Why the last fetch from a seed has failed.
        std::optional<base::Phrase> failure = {};
    };
    struct RefusedCommand {
        JoinCommand join;
        events::JoinPlan plan;
    };

    /// Makes `view` the basis of the plan, and samples the ack payload of an unknown program.
    void useView(base::Instant now, const poller::MemberViewRef& view);
    void stopAckSampling();
    bool isChecking(base::Instant now) const;
    /// Each returns true if the command is finished.
    bool checkCommand(base::Instant now, WaitingCommand& command, const poller::MemberViewRef& view,
                      const std::optional<base::Endpoint>& owner, bool hasLivePeers);
    bool resumeCommand(base::Instant now, WaitingCommand& command, bool hasLivePeers);
    void refuse(WaitingCommand& command, events::JoinPlan plan);
    /// Logs the risks of a join that starts, because the user may not have been asked.
    void reportRisks();

    const SessionConfig& m_config;
    ClusterFilter& m_filter;
    JoinActions& m_actions;
    NameCheck m_nameCheck;
    SeedClusterCheck m_seedClusters;
    JoinFacts m_facts;
    /// End of the wait for the first member list. Empty if the gate does not wait for it.
    std::optional<base::Instant> m_firstViewDeadline;
    /// If the cluster lists the local node's name, the end of the wait for that node's response.
    std::optional<base::Instant> m_ownerDeadline;
    /// End of the wait for an ack payload.
    std::optional<base::Instant> m_ackDeadline;
    /// Empty while the checks run, and while no join is waiting.
    std::optional<events::JoinPlan> m_plan;
    std::optional<NodeSetup> m_setup;
    bool m_isProgramUnknown = false;
    bool m_isOpen = false;
    std::vector<WaitingCommand> m_commands;
    std::optional<RefusedCommand> m_refused;
};

}  // namespace swimscope::session
