#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "engine/events/event_record.h"
#include "engine/net/loop.h"
#include "engine/session/command.h"
#include "engine/session/event_deduplicator.h"
#include "engine/session/live/clock_jump_detector.h"
#include "engine/session/live/cluster_monitor.h"
#include "engine/session/live/join_controller.h"
#include "engine/session/live/local_member_view.h"
#include "engine/session/settings.h"

namespace swimscope::session {

/// Runs a live session on the engine thread. It always has a poller and adds the local node in Join
/// mode. The mode can change at run time without losing collected state. All output goes to `sink`
/// as events. Kept as one class because mode changes create and destroy the local node while
/// commands keep arriving.
class LiveEngine {
public:
    using Sink = std::function<void(events::EventRecord)>;

    LiveEngine(net::Loop& loop, SessionConfig settings, Sink sink);

    /// Binds all sockets. Call this before the engine thread starts.
    base::Status bind();
    void start();
    void execute(swim::CommandId id, SessionCommand command);
    /// Leaves the cluster if necessary, waits briefly for open TCP connections and then calls
    /// `done` once.
    void finish(std::function<void()> done);
    /// Returns the local node's member list plus the non-alive members that it has reaped. Without
    /// a local node, returns all known members with their verdicts.
    events::MemberListing memberListing() const;
    /// Sets the callback that returns the number of events dropped by the event queue, for the
    /// metrics.
    void setDroppedEventCounter(std::function<std::uint64_t()> dropped) {
        m_dropped = std::move(dropped);
    }

private:
    friend class CommandRunner;
    static constexpr swim::CommandId kFinalLeave = LocalNodeHost::kInternalIds + 3;

    base::Status createLocalNode();
    void startLocalNode();
    void warnAboutTags();
    /// Registers the local node with the monitor, so that its member list is analyzed along with
    /// those polled from peers.
    void attachToMonitor();
    /// Implements ClusterMonitor::LocalViewProvider.
    poller::MemberViewRef readLocalView(base::Instant now, const base::Endpoint& target);
    void onControllerEvent(events::SessionEvent event);
    /// Returns true if the local node is running and its join has not been refused.
    bool isAdmitted() const;
    void setMode(swim::CommandId id, events::AccessMode mode);
    void addSeeds(const std::vector<std::string>& seeds);
    void finishModeChange();
    void onLocalNodeLost(const base::LocalizedText& reason);
    void onNameTaken(const base::Endpoint& owner);
    /// Rejoins under a free default name after a name conflict. Sends no leave for the old name,
    /// because that would remove the other agent with that name from the cluster and from Consul's
    /// catalog.
    void renameAfterConflict(const base::Endpoint& claimant);
    /// Returns the first of "swimscope-HOST", "swimscope-HOST-2", ... that is not in use.
    std::string findFreeName() const;
    /// Replaces the local node with a new one, without sending a leave. If that fails, the session
    /// switches to observing the cluster without being a member.
    bool replaceLocalNode(const std::optional<base::Endpoint>& owner);
    void joinIfNameFree();
    /// Resolves a name conflict by picking a free default name. Fails if the user chose the name.
    base::Status pickFreeName(const base::Endpoint& owner);
    /// Creates and starts the local node while the poller is running. `owner` is the address of a
    /// node that already uses the name.
    base::Status enterJoinMode(const std::optional<base::Endpoint>& owner);
    void onMonitorEvent(events::SessionEvent event);
    void onNodeEvent(base::Instant now, apps::AppNode::AnyEvent event);
    void onLeaveCompleted(const swim::CommandResult& result);
    void beginLeave(swim::CommandId id);
    void leaveAndSwitchMode(AccessMode mode, swim::CommandId id);
    void reportObserverStarted();
    void reportEvent(events::SessionEvent event);
    void batchJoins(std::vector<swim::Member> members);
    /// Reports the batched joins. Called before any other event is reported, to preserve the order.
    void flushJoins();
    void flushDeferredEvents();
    events::EventRecord makeEventRecord(events::SessionEvent event) const;
    void reply(swim::CommandId id, bool ok, base::LocalizedText text);
    events::NodeMetrics collectMetrics() const;
    /// Returns true if polling has backed off and there has been no recent command or non-routine
    /// node event; see LiveSettings::idleBackoff.
    bool isIdle() const;
    void tick();
    void refresh();
    /// Runs the post-leave callback once the sockets have been flushed or the deadline has passed.
    void finishLeaveAfterDrain(base::Instant deadline);
    void schedule(base::Duration delay, std::function<void(LiveEngine&)> work);

    net::Loop& m_loop;
    SessionConfig m_settings;
    /// True if the session is observing instead of joining because another node uses the local
    /// node's name. It joins once the name is free.
    bool m_waitsForName = false;
    Sink m_sink;
    std::function<std::uint64_t()> m_dropped = [] { return std::uint64_t{0}; };
    std::unique_ptr<ClusterMonitor> m_monitor;
    std::unique_ptr<JoinController> m_controller;
    LocalMemberView m_localView;
    SessionHistory m_once;
    /// Joins waiting to be reported as a batch. One push/pull can add thousands of members.
    std::vector<swim::Member> m_pendingJoins;
    /// Routine events deferred while the session is idle.
    std::vector<events::EventRecord> m_deferred;
    /// Time of the last command or non-routine node event, and time of the last refresh().
    base::Instant m_lastActivity{};
    base::Instant m_lastRefresh{};
    /// Mode to enter after the local node has left, which can be Join again. The latest request
    /// wins. Empty if the session ends instead.
    std::optional<events::AccessMode> m_pendingMode;
    /// Callback to run after the leave has completed.
    std::function<void()> m_afterLeave;
    bool m_ended = false;
    events::NodeMetrics m_lastMetrics;
    /// Last reported connection state.
    events::ConnectionState m_connection;
    ClockJumpDetector m_clocks;
    /// Lifetime guard for timers that fire after the engine is destroyed.
    std::shared_ptr<LiveEngine*> m_self = std::make_shared<LiveEngine*>(this);
};

}  // namespace swimscope::session
