#pragma once

#include <optional>
#include <vector>

#include "engine/session/live/join/app_check.h"
#include "engine/session/live/join/join_action.h"
#include "engine/session/live/join/name_check.h"
#include "engine/session/live/join/seed_cluster_check.h"
#include "engine/session/settings.h"

namespace swimscope::session {

base::Phrase describeNameInUse(const std::string& name, const base::Endpoint& owner);

/// Decides from polled member lists whether a join is safe. A name conflict can make a Serf agent
/// shut itself down (protocol.md 8.2, _serf_conflict), some applications do not admit the
/// local node or are harmed by it, and two clusters must be merged only on request. The gate checks
/// the first join through the configured seeds, and each JoinCommand.
class JoinGate {
public:
    JoinGate(const SessionConfig& config, JoinActions& actions);

    /// Starts to wait for the seeds' member lists. The wait has no limit, because a seed that
    /// starts later needs the same checks.
    void awaitSeeds(bool allowsMerge);
    bool isAwaitingList() const { return m_firstViewDeadline && !m_isOpen; }
    /// Ends the wait for the first member list at `deadline`.
    void limitWait(base::Instant deadline);
    /// Checks a complete member list. `owner` is set if it lists the local node's name as alive at
    /// another node's address.
    void handleView(const JoinContext& context, const poller::MemberView& view,
                    const std::optional<base::Endpoint>& owner, bool hasLivePeers);
    /// Returns true if the first join may start. The gate then stays open.
    bool tryOpen(base::Instant now);
    bool isOpen() const { return m_isOpen; }
    /// Returns true if the cluster does not admit a node like the local one.
    bool isRestricted() const { return m_restriction.has_value(); }
    /// Returns the reason why the first join waits for the user, with advice.
    std::optional<base::Phrase> refusal(base::Instant now) const;
    /// Overrides the restriction or else the merge check, if it currently refuses the first join.
    /// Later refusals and the name check still apply.
    void waive();
    NameCheck& nameCheck() { return m_nameCheck; }
    AppCheck& appCheck() { return m_appCheck; }
    const AppCheck& appCheck() const { return m_appCheck; }
    /// Returns the name under which the local node must join.
    std::string nodeName() const { return m_isForced ? m_appCheck.nodeName() : m_settings.name; }

    /// Fetches the member lists of the command's seeds. The command waits for one of them, or until
    /// kPreJoinPollTimeout has passed.
    void addCommand(base::Instant now, swim::CommandId id, JoinCommand command);
    /// Passes the commands that have finished waiting to the local node.
    void resumeCommands(base::Instant now);
    /// Discards the waiting commands and returns their IDs.
    std::vector<swim::CommandId> cancelCommands();

private:
    struct WaitingCommand {
        swim::CommandId id;
        JoinCommand join;
        base::Instant deadline;
        SeedClusterCheck seedClusters;
        bool hasView = false;
    };

    /// Returns the reason why the cluster in this view is not joined, or nullopt if there is none.
    std::optional<base::Phrase> findRestriction(const poller::MemberView& view) const;
    void checkFirstJoin(base::Instant now, const poller::MemberView& view,
                        const std::optional<base::Endpoint>& owner);
    std::optional<base::Phrase> findCommandBlocker(const JoinContext& context,
                                                   const WaitingCommand& command,
                                                   const poller::MemberView& view,
                                                   bool hasLivePeers) const;

    const LiveSettings& m_settings;
    JoinActions& m_actions;
    NameCheck m_nameCheck;
    AppCheck m_appCheck;
    SeedClusterCheck m_seedClusters;
    /// End of the wait for the first member list. Empty if the gate does not wait for it.
    std::optional<base::Instant> m_firstViewDeadline;
    /// If the cluster lists the local node's name, the end of the wait for that node's response.
    std::optional<base::Instant> m_ownerDeadline;
    std::optional<base::Phrase> m_restriction;
    bool m_isOpen = false;
    /// True if the user has overridden the restrictions.
    bool m_isForced;
    std::vector<WaitingCommand> m_commands;
};

}  // namespace swimscope::session
