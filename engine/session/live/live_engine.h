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
#include "engine/session/live/demo_cluster.h"
#include "engine/session/live/join_controller.h"
#include "engine/session/live/local_member_view.h"
#include "engine/session/live/unacked_leave_store.h"
#include "engine/session/settings.h"

namespace swimscope::session {

/// The part of a live session that lives on the engine thread: a watcher always, and our node
/// beside it while the contact level is Join. The level changes while the session runs, and nothing
/// that was learnt is lost. Everything goes to `sink` as reports. It is one class because the
/// watcher and the node beside it come and go while commands arrive.
class LiveEngine {
public:
    using Sink = std::function<void(events::EventRecord)>;

    LiveEngine(net::Loop& loop, SessionConfig settings, Sink sink);
    ~LiveEngine();

    /// Sockets; before the engine thread runs. An error is one sentence.
    base::Status bind();
    void start();
    void execute(swim::CommandId id, SessionCommand command);
    /// Leaves unless that is done or there is nothing to leave, waits briefly for open streams,
    /// calls `done` once.
    void finish(std::function<void()> done);
    /// Our node's table, and the gone whom it has forgotten; without a node everybody who is known,
    /// by verdict.
    events::MemberListing memberListing() const;
    /// Reports that the mailbox has dropped, for the traffic report.
    void countDropped(std::function<std::uint64_t()> dropped) { m_dropped = std::move(dropped); }

private:
    friend class CommandRunner;
    static constexpr swim::CommandId kFinalLeave = LocalNodeHost::kInternalIds + 3;

    base::Status createLocalNode();
    base::Status createDemo();
    void startLocalNode();
    void warnAboutTags();
    /// The watcher takes our node for one more observer.
    void attachToMonitor();
    /// As ClusterMonitor::LocalViewProvider.
    poller::MemberViewRef readLocalView(base::Instant now, const base::Endpoint& target);
    void onControllerEvent(events::SessionEvent event);
    /// Our node runs, and nobody has refused it.
    bool isAdmitted() const;
    void setMode(swim::CommandId id, events::AccessMode mode);
    void addSeeds(const std::vector<std::string>& seeds);
    void finishModeChange();
    void onLocalNodeLost(const base::LocalizedText& reason);
    void onNameTaken(const base::Endpoint& owner);
    /// Rejoins under a free default name. Sends no leave, because a leave for the disputed name
    /// would remove the other agent from the cluster and from Consul's catalog.
    void renameAfterConflict(const base::Endpoint& claimant);
    /// Returns the first of "swimscope-HOST", "swimscope-HOST-2", ... that is not in use.
    std::string findFreeName() const;
    /// Replaces the local node without a leave. Falls back to observing if that fails.
    bool replaceLocalNode(const std::optional<base::Endpoint>& owner);
    void joinIfNameFree();
    /// Left to go on reading, and nobody heard it: once the others can be read again and still miss
    /// our node, it joins for a moment and leaves anew.
    void retryUnackedLeave();
    /// Our node has left, and the next start has to know it when nobody heard that.
    base::Status saveUnackedLeave();
    void pruneAckedLeaves();
    /// Somebody has our name: another one, or an error where a person chose this.
    base::Status pickFreeName(const base::Endpoint& owner);
    /// Beside a watcher that knows the cluster; `holder` is who has our name there. An error says
    /// why not.
    base::Status enterJoinMode(const std::optional<base::Endpoint>& owner);
    void onMonitorEvent(events::SessionEvent event);
    void onNodeEvent(base::Instant now, apps::AppNode::AnyEvent event);
    void onLeft(const swim::CommandResult& result);
    void beginLeave(swim::CommandId id);
    void leaveAndSwitchMode(AccessMode mode, swim::CommandId id);
    void reportObserving();
    void report(events::SessionEvent event);
    void batchJoins(std::vector<swim::Member> members);
    /// Before anything else is told.
    void flushJoins();
    void flushDeferred();
    events::EventRecord makeRecord(events::SessionEvent event) const;
    void reply(swim::CommandId id, bool ok, base::LocalizedText text);
    events::NodeMetrics collectMetrics() const;
    /// Nothing but routine has happened for a while: see LiveSettings::idleBackoff.
    bool isIdle() const;
    void tick();
    void refresh();
    /// What waits for our leave goes on once our last words have left the sockets.
    void continueWhenDrained(base::Instant deadline);
    void schedule(base::Duration delay, std::function<void(LiveEngine&)> work);

    net::Loop& m_loop;
    SessionConfig m_settings;
    /// We only read because our name was taken, and join when it is free.
    bool m_waitsForName = false;
    /// The others hold a node of ours failed that is not here any more.
    struct PendingLeave {
        base::Endpoint address;
        /// Somebody's table has been read since.
        bool peersReachable = false;
    };
    std::optional<PendingLeave> m_pendingLeave;
    UnackedLeaveStore m_unackedLeaves;
    /// We are a member only to say goodbye, and go back to this level then.
    std::optional<events::AccessMode> m_modeAfterRetry;
    Sink m_sink;
    std::function<std::uint64_t()> m_dropped = [] { return std::uint64_t{0}; };
    std::unique_ptr<ClusterMonitor> m_monitor;
    std::unique_ptr<DemoCluster> m_demo;
    std::unique_ptr<JoinController> m_controller;
    LocalMemberView m_localView;
    OneTimeState m_once;
    /// Members that our node has just heard of: an exchange of tables brings thousands.
    std::vector<swim::Member> m_pendingJoins;
    /// What was held back during a rest.
    std::vector<events::EventRecord> m_deferred;
    /// The last command, or the last thing that our node told beside routine; the last look.
    base::Instant m_lastActivity{};
    base::Instant m_lastRefresh{};
    /// To which level we go when our node has left, Join again included: the last one that was
    /// chosen. Nothing when the session ends then.
    std::optional<events::AccessMode> m_pendingMode;
    /// What waits for that, whoever asked us to leave.
    std::function<void()> m_afterLeave;
    bool m_ended = false;
    events::NodeMetrics m_lastMetrics;
    /// As it was told last.
    events::ConnectionState m_connection;
    ClockJumpDetector m_clocks;
    /// Expires with the engine, for what is still planned then.
    std::shared_ptr<LiveEngine*> m_self = std::make_shared<LiveEngine*>(this);
};

}  // namespace swimscope::session
