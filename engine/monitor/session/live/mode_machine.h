#pragma once

#include <memory>
#include <optional>
#include <string>
#include <variant>
#include <vector>

#include "engine/monitor/session/live/join/join_crash_detector.h"
#include "engine/monitor/session/live/join/join_supervisor.h"

namespace swimscope::session {

/// Switches a live session between its modes and ends it. Join mode adds a JoinSupervisor, while
/// the poller and the analyzer keep their state. Performs no I/O.
///
/// | State     | Input or condition                              | New state            |
/// |-----------|-------------------------------------------------|----------------------|
/// | Observing | Join mode is selected, or the name became free  | Joining              |
/// | Observing | finish()                                        | Ended                |
/// | Joining   | another cluster has replaced the joined one     | Joining (new plan)   |
/// | Joining   | the user's name is taken, or a bind fails       | Observing            |
/// | Joining   | an Observe mode is selected, leave(), finish()  | Leaving              |
/// | Joining   | the plan has crashed peers (JoinCrashDetector)  | Leaving, to Observe  |
/// | Leaving   | the node has left                               | Draining             |
/// | Draining  | the node's TCP streams are closed, or deadline  | `next`, or Ended     |
///
/// In Leaving and Draining, selecting a mode replaces `next`, and finish() clears it.
class ModeMachine {
public:
    /// All references must outlive the machine.
    ModeMachine(CurrentSettings& settings, Environment& environment, ClusterMonitor& monitor,
                EventOutbox& outbox)
        : m_settings(settings), m_environment(environment), m_monitor(monitor), m_outbox(outbox) {}

    /// Fails if the session starts in Join mode and could not create a local node.
    base::Status bind();
    void start(base::Instant now);
    /// Each of these four produces one final result with `id`.
    void setMode(base::Instant now, swim::CommandId id, AccessMode mode, JoinCommand request = {});
    void join(base::Instant now, swim::CommandId id, JoinCommand command);
    void leave(base::Instant now, swim::CommandId id);
    void editMetadata(base::Instant now, swim::CommandId id, const MetadataEdit& edit);
    /// Fails if a join that waits for consent cannot continue under this name.
    base::Status checkRename(const std::string& name) const;
    /// Continues the join that waits for consent with `settings`. Produces one final result with
    /// `id`.
    void acceptPlan(base::Instant now, swim::CommandId id, LiveSettings settings);
    /// Leaves the cluster if necessary and ends the session.
    void finish(base::Instant now);
    void tick(base::Instant now);
    /// Handles what the poller has received, in any mode.
    void handlePolls(base::Instant now, const std::vector<JoinInput>& inputs);
    /// May destroy the local node, so never call this while a transport is delivering input.
    void expire(base::Instant now);
    std::optional<base::Instant> deadline() const;

    bool hasEnded() const { return std::holds_alternative<Ended>(m_state); }
    /// Returns the current mode, or the mode that follows a leave in progress.
    AccessMode selectedMode() const;
    /// Returns the consent that another engine may inherit. During a crash watch it omits the risks
    /// of unparsable metadata, because that engine would not learn the result.
    events::JoinRiskKinds listInheritableRisks() const;
    /// Returns null in the Observe modes.
    JoinSupervisor* supervisor() const { return m_join.get(); }
    /// Returns null in the Observe modes, and in Join mode between attempts.
    LocalNode* localNode() const { return m_join ? m_join->node() : nullptr; }
    bool isAdmitted() const { return localNode() && localNode()->isAdmitted(); }
    bool hasLeft() const {
        return m_join && (std::holds_alternative<Draining>(m_state) || hasEnded());
    }
    /// Returns the local node's member list plus the non-alive members that it has reaped. Without
    /// an admitted local node, returns all known members with their verdicts.
    events::MemberListing memberListing() const;

private:
    struct Observing {
        /// True if the session joins once the node that uses the local node's name has left.
        bool waitsForName;
    };
    struct Joining {};
    struct Leaving {
        /// The mode to enter afterward, which can be Join again. Empty if the session ends.
        std::optional<AccessMode> next;
    };
    struct Draining {
        std::optional<AccessMode> next;
        base::Instant nextCheck;
        base::Instant deadline;
    };
    struct Ended {};

    /// Returns the `next` of the current state, or null if it has none.
    std::optional<AccessMode>* nextMode();
    base::Status createSupervisor();
    void destroySupervisor(base::Instant now);
    void handleResult(base::Instant now, JoinSupervisor::Result result);
    /// Reports that the command `id` has arrived after a leave.
    void rejectAfterLeave(swim::CommandId id);
    /// Starts a supervisor, or reports why that failed. `owner` is the address of a
    /// node that already uses the name.
    base::Status enterJoinMode(base::Instant now, const std::optional<base::Endpoint>& owner,
                               JoinCommand request = {}, bool followsReplacement = false);
    void enterObserveMode(base::Instant now, AccessMode mode);
    void warnAboutTags();
    void reportObserving(base::Instant now);
    void updateObservedMembers(const poller::MemberView& view);
    /// Polls the peers after a join or edit, and switches to Observe mode if they have crashed.
    void checkForCrashes(base::Instant now);
    void resolveNameConflict(base::Instant now, JoinSupervisor::NameConflict conflict);
    /// Replaces a default name that is in use. Fails if the user chose the name.
    base::Status pickFreeName(const base::Endpoint& owner);
    /// Returns the first of "swimscope-HOST", "swimscope-HOST-2", ... that is not in use.
    std::string findFreeName() const;
    void finishDraining(base::Instant now, std::optional<AccessMode> next);

    CurrentSettings& m_settings;
    const SessionConfig& m_config = m_settings.config();
    Environment& m_environment;
    ClusterMonitor& m_monitor;
    EventOutbox& m_outbox;
    std::variant<Observing, Joining, Leaving, Draining, Ended> m_state;
    JoinCrashDetector m_crashes;
    /// Outlives the supervisor, so that a later one returns to the same cluster.
    std::shared_ptr<KnownNodes> m_formerMembers = std::make_shared<KnownNodes>();
    /// The nodes that a seed has last listed before the first join. They identify the cluster that
    /// the user has observed, even if a seed has stopped or has moved to another cluster.
    KnownNodes m_observedMembers;
    std::unique_ptr<JoinSupervisor> m_join;
};

}  // namespace swimscope::session
