#pragma once

#include <map>
#include <memory>
#include <optional>
#include <set>
#include <span>

#include "engine/app_protocols/app_node.h"
#include "engine/session/live/join/join_crash_detector.h"
#include "engine/session/live/join/join_machine.h"
#include "engine/session/live/local_member_view.h"
#include "engine/session/live/monitor/cluster_monitor.h"
#include "engine/session/live/warnings.h"

namespace swimscope::session {

/// Runs the local node under the control of a JoinMachine. It performs the machine's actions and
/// passes the node's events to the machine, the monitor and the outbox. Performs no I/O.
class LocalNode {
public:
    /// All references must outlive the object. The node's current keys, verification flags and
    /// seeds are stored in `config`, and a restart uses the settings that are then in it.
    LocalNode(SessionConfig& config, Environment& environment, ClusterMonitor& monitor,
              EventOutbox& outbox, JoinCrashDetector& crashes, JoinOptions options);

    /// Binds the sockets and creates the node. Must succeed before any other call.
    base::Status bind() { return createNode(m_config.listen); }
    void start(base::Instant now);
    /// Fails all unfinished commands.
    void cancelCommands();
    /// Replaces the node if the machine is in the state join::Restarting. After an error, the
    /// object must be destroyed.
    base::Status expire(base::Instant now);
    std::optional<base::Instant> deadline() const;

    void apply(base::Instant now, join::Input input);
    void submit(base::Instant now, swim::CommandId id, swim::Command command);
    /// Gossips a Serf query. On success, the final result of the command `id` follows later.
    base::Status sendQuery(base::Instant now, swim::CommandId id,
                           const app_protocols::UserQuery& query);
    /// Passes gossip that the poller received to the node, unless the sender is dead or unknown.
    /// The poller contacts such nodes too, and their gossip could merge two clusters by accident.
    void injectGossip(base::Instant now, std::span<const poller::GossipMessage> messages);
    /// Handles the node's events and the machine's actions until none remain. While `isIdle`,
    /// routine events are deferred. Returns true if any event was not routine.
    bool drain(base::Instant now, bool isIdle);
    /// Passes the member list to the analyzer if that is due.
    void publishView(base::Instant now) { m_view.publish(now, *m_node, m_monitor); }
    /// Passes the node's keys to the poller.
    void syncKeys() { m_view.syncKeys(node().security(), m_monitor); }
    void tick(base::Instant now);
    /// Returns the delay until the session's next periodic tick. The tick is aligned with the
    /// node's next probe, so that the thread wakes once for both. In a small cluster, the
    /// FallbackPingResponder sleeps until shortly after that tick is due. If the engine thread
    /// stalls, the responder still wakes in time to ack, because peers wait a full probe interval.
    base::Duration prepareNextTick(base::Instant now);

    const JoinMachine& machine() const { return m_machine; }
    const swim::Node& node() const { return m_node->node(); }
    app_protocols::AppProtocol& protocol() { return m_node->protocol(); }
    bool isFlushed() const { return m_transport->isIdle(); }
    events::NodeMetrics collectMetrics() const;

private:
    base::Status createNode(std::vector<base::Endpoint> listen);
    JoinContext context(base::Instant now) const { return {now, node(), m_monitor.status()}; }
    void perform(base::Instant now, JoinAction action);
    void attachToMonitor(base::Instant now);
    /// Passes the progress of a query's gossip to the RecipientTracker. Returns false for any other
    /// event.
    bool consumeQueryProgress(const swim::Event& event);
    void handleRawMessage(base::Instant now, app_protocols::AppNode::RawMessage message);
    void finishQuery(const app_protocols::QueryFinished& query);
    void handleAppEvent(app_protocols::AppEvent event);
    void handleNodeEvent(base::Instant now, swim::Event event, bool isDeferred);
    /// Fails the commands that the node has not finished.
    void releaseNode();
    void storeSecurity();
    void reportStarted();
    void warn(const std::optional<base::Phrase>& warning);

    SessionConfig& m_config;
    Environment& m_environment;
    ClusterMonitor& m_monitor;
    EventOutbox& m_outbox;
    JoinCrashDetector& m_crashes;
    JoinMachine m_machine;
    std::unique_ptr<app_protocols::AppNode> m_node;
    std::unique_ptr<Transport> m_transport;
    LocalMemberView m_view;
    SetupWarningDetector m_warnings{{}};
    /// The user's commands that the node has not finished.
    std::set<swim::CommandId> m_pendingCommands;
    /// The queries that are still being gossiped. The end of the gossip is not their result.
    std::set<swim::CommandId> m_gossipedQueries;
    /// The seeds of the pending joins. They become seeds of the session if the join succeeds.
    std::map<swim::CommandId, std::vector<std::string>> m_pendingSeeds;
    /// The node's own join, which is withheld until the node has a plan.
    std::vector<swim::Member> m_withheldJoin;
    events::SessionStarted m_lastStarted;
    events::NodeMetrics m_lastMetrics;
    /// The counters as they were last added to the session's total traffic.
    swim::Counters m_countedTraffic;
};

}  // namespace swimscope::session
