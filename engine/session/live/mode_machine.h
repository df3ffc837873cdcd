#pragma once

#include <memory>
#include <optional>
#include <string>
#include <variant>
#include <vector>

#include "engine/session/live/join/join_crash_detector.h"
#include "engine/session/live/local_node.h"

namespace swimscope::session {

/// Switches a live session between its modes and ends it. It creates and destroys the local node,
/// while the poller and the analyzer keep their state. Performs no I/O.
///
/// | State     | Input or condition                              | New state            |
/// |-----------|-------------------------------------------------|----------------------|
/// | Observing | Join mode is selected, or the name became free  | Joining              |
/// | Observing | finish()                                        | Ended                |
/// | Joining   | name conflict, and the node can be renamed      | Joining (new node)   |
/// | Joining   | another cluster has replaced the joined one     | Joining (new node)   |
/// | Joining   | name conflict over a name that the user chose   | Observing            |
/// | Joining   | a restart cannot bind its sockets               | Observing            |
/// | Joining   | an Observe mode is selected, leave(), finish()  | Leaving              |
/// | Joining   | join() replaces an unsettled join()             | Leaving, to Join     |
/// | Joining   | joinRenamed()                                   | Leaving, to Join     |
/// | Joining   | the join has crashed peers (JoinCrashDetector)  | Leaving, to Observe  |
/// | Leaving   | the node has left                               | Draining             |
/// | Draining  | the node's TCP streams are closed, or deadline  | `next`, or Ended     |
///
/// In Leaving and Draining, selecting a mode replaces `next`, and finish() clears it.
class ModeMachine {
public:
    /// All references must outlive the machine. `config` tracks the current mode, name and seeds.
    ModeMachine(SessionConfig& config, Environment& environment, ClusterMonitor& monitor,
                EventOutbox& outbox)
        : m_config(config), m_environment(environment), m_monitor(monitor), m_outbox(outbox) {}

    /// Creates the local node if the session starts in Join mode.
    base::Status bind();
    void start(base::Instant now);
    /// Each of these three produces one final result with `id`.
    void setMode(base::Instant now, swim::CommandId id, AccessMode mode, JoinOptions options = {});
    void join(base::Instant now, swim::CommandId id, JoinCommand command);
    void leave(base::Instant now, swim::CommandId id);
    /// Replaces a local node that waits for consent by one with `settings`, which have another
    /// name. Produces one final result with `id`, and changes nothing if it fails.
    void joinRenamed(base::Instant now, swim::CommandId id, LiveSettings settings);
    /// Leaves the cluster if necessary and ends the session.
    void finish(base::Instant now);
    void tick(base::Instant now);
    /// Handles what the poller has received, in any mode.
    void handlePolls(base::Instant now, const std::vector<join::Input>& inputs);
    /// Only this function destroys a node, so that a transport is never destroyed while it is
    /// delivering input.
    void expire(base::Instant now);
    std::optional<base::Instant> deadline() const;

    bool hasEnded() const { return std::holds_alternative<Ended>(m_state); }
    /// Returns the current mode, or the mode that follows a leave in progress.
    AccessMode selectedMode() const;
    /// Returns null in the Observe modes.
    LocalNode* localNode() const { return m_node.get(); }
    /// Returns the local node's member list plus the non-alive members that it has reaped. Without
    /// an admitted local node, returns all known members with their verdicts.
    events::MemberListing memberListing() const;
    void warnAboutTags();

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
    /// What a join command in an Observe mode changes before its plan is settled.
    struct JoinTarget {
        std::vector<std::string> seeds;
        KnownNodes formerMembers;
    };

    /// Returns the `next` of the current state, or null if it has none.
    std::optional<AccessMode>* nextMode();
    /// Undoes a join command whose plan is still unsettled. Returns false if there is none.
    bool revertJoinCommand();
    void addCommandSeeds(const std::vector<std::string>& seeds);
    base::Status createNode(JoinOptions options);
    void destroyNode(base::Instant now);
    /// Creates and starts the local node, or reports why that failed. `owner` is the address of a
    /// node that already uses the name.
    base::Status enterJoinMode(base::Instant now, const std::optional<base::Endpoint>& owner,
                               JoinOptions options = {});
    void enterObserveMode(base::Instant now, AccessMode mode);
    void reportObserving(base::Instant now);
    /// Polls the peers after a join, and switches to Observe mode if the join has crashed them.
    void checkForCrashes(base::Instant now);
    void resolveNameConflict(base::Instant now, join::NameConflict conflict);
    /// Replaces a default name that is in use. Fails if the user chose the name.
    base::Status pickFreeName(const base::Endpoint& owner);
    /// Returns the first of "swimscope-HOST", "swimscope-HOST-2", ... that is not in use.
    std::string findFreeName() const;
    void finishDraining(base::Instant now, std::optional<AccessMode> next);

    SessionConfig& m_config;
    Environment& m_environment;
    ClusterMonitor& m_monitor;
    EventOutbox& m_outbox;
    std::variant<Observing, Joining, Leaving, Draining, Ended> m_state;
    JoinCrashDetector m_crashes;
    std::unique_ptr<LocalNode> m_node;
    /// Outlives the local node, so that a later one returns to the same cluster.
    std::shared_ptr<KnownNodes> m_formerMembers = std::make_shared<KnownNodes>();
    std::optional<JoinTarget> m_targetBeforeCommand;
};

}  // namespace swimscope::session
