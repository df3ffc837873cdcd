#pragma once

#include <memory>
#include <optional>
#include <set>
#include <span>

#include "engine/monitor/session/demo/fault_injector.h"
#include "engine/monitor/session/live/join/cluster_filter.h"
#include "engine/monitor/session/live/join/join_planner.h"
#include "engine/monitor/session/live/join/local_member_view.h"
#include "engine/monitor/session/live/join/setup_warning_detector.h"
#include "engine/monitor/session/live/monitor/cluster_monitor.h"
#include "engine/node/app_protocols/app_node.h"

namespace swimscope::session {

/// One local node with its sockets. Its name, address and protocol never change. It passes the
/// node's events to the listener, the monitor and the outbox. Performs no I/O.
class LocalNode {
public:
    /// Called from drain(). The callbacks must not destroy the node.
    class Listener {
    public:
        virtual ~Listener() = default;
        virtual void handleNodeEvent(base::Instant now, const swim::Event& event) = 0;
        /// A Serf query has reported that the agent at `claimant` also uses the node's name.
        virtual void handleNameClaim(const base::Endpoint& claimant) = 0;
    };

    /// All references must outlive the object. The node stores its current keys and verification
    /// flags in `config`, from which the next node takes them.
    LocalNode(CurrentSettings& settings, Environment& environment, ClusterMonitor& monitor,
              EventOutbox& outbox, Listener& listener, NodeSetup setup,
              std::shared_ptr<ClusterFilter> filter);

    /// Creates the node on bound sockets. Fails if the settings are invalid for this address or
    /// setup. Must succeed before any other call.
    base::Status create(std::unique_ptr<Transport> transport, const base::Endpoint& advertised,
                        std::uint32_t previousIncarnation);
    void start(base::Instant now);
    /// Cancels the commands and detaches the node from the monitor, before its destruction.
    void stop(base::Instant now);
    /// Holds back the node's input and timers until resume(). Requires a ClusterRole.
    void freeze();
    void resume(base::Instant now);
    /// Fails all unfinished commands.
    void cancelCommands();
    /// While the cluster refuses the node, the monitor uses only the polled member lists.
    void setAdmitted(base::Instant now, bool isAdmitted);
    bool isAdmitted() const { return m_monitor.hasLocalNode(); }
    /// Returns when publishView() must be called.
    std::optional<base::Instant> deadline() const { return m_view.deadline(); }

    void submit(base::Instant now, swim::CommandId id, swim::Command command);
    /// Gossips a Serf query. On success, the final result of the command `id` follows later.
    base::Status sendQuery(base::Instant now, swim::CommandId id,
                           const app_protocols::UserQuery& query);
    /// Passes gossip that the poller received to the node, unless the sender is dead or unknown.
    /// The poller contacts such nodes too, and their gossip could merge two clusters by accident.
    void injectGossip(base::Instant now, std::span<const poller::GossipMessage> messages);
    /// Handles the node's events until none remain. While `isIdle`,
    /// routine events are deferred. Returns true if any event was not routine.
    bool drain(base::Instant now, bool isIdle);
    /// Passes the member list to the analyzer if that is due.
    void publishView(base::Instant now);
    /// Writes the node's keys and verification flags to the settings, and passes them to the
    /// poller.
    void syncKeys();
    void tick(base::Instant now);
    /// Returns the delay until the session's next periodic tick. The tick is aligned with the
    /// node's next probe, so that the thread wakes once for both. In a small cluster, the
    /// FallbackPingResponder sleeps until shortly after that tick is due. If the engine thread
    /// stalls, the responder still wakes in time to ack, because peers wait a full probe interval.
    base::Duration prepareNextTick(base::Instant now);

    const NodeSetup& setup() const { return m_setup; }
    ExposedValues exposedValues() { return readExposedValues(m_setup, protocol()); }
    /// Announces the metadata of the settings, which planMetadataEdit() has validated. With
    /// `overTcp`, push/pulls carry it too. Produces one final result with `id`.
    void announceMetadata(base::Instant now, swim::CommandId id, bool overTcp);
    ClusterFilter& filter() { return *m_filter; }
    /// Returns true if the member list has another node that is alive or suspect.
    bool hasPeers() const { return node().liveCount() > 1; }
    /// Returns true if the poller has read `view` from this node.
    bool isOwnView(const poller::MemberView& view) const;
    events::SessionStarted describe() const;
    const swim::Node& node() const { return m_node->node(); }
    app_protocols::AppProtocol& protocol() { return m_node->protocol(); }
    events::PayloadLimitsByKind payloadLimits() const;
    base::Endpoint boundAddress() const { return m_transport->localEndpoint(); }
    bool isFlushed() const { return m_transport->isIdle(); }
    events::NodeMetrics collectMetrics() const;

private:
    /// Passes the progress of a query's gossip to the RecipientTracker. Returns false for any other
    /// event.
    bool consumeQueryProgress(const swim::Event& event);
    void handleRawMessage(base::Instant now, app_protocols::AppNode::RawMessage message);
    void finishQuery(const app_protocols::QueryFinished& query);
    void handleAppEvent(app_protocols::AppEvent event);
    void handleNodeEvent(base::Instant now, swim::Event event, bool isDeferred);
    void warn(const std::optional<base::Phrase>& warning);

    CurrentSettings& m_settings;
    const SessionConfig& m_config = m_settings.config();
    Environment& m_environment;
    ClusterMonitor& m_monitor;
    EventOutbox& m_outbox;
    Listener& m_listener;
    const NodeSetup m_setup;
    const std::shared_ptr<ClusterFilter> m_filter;
    std::unique_ptr<app_protocols::AppNode> m_node;
    /// Stands between the transport and a node that has a ClusterRole.
    std::optional<FaultInjector> m_faults;
    std::unique_ptr<Transport> m_transport;
    LocalMemberView m_view;
    SetupWarningDetector m_warnings{{}};
    /// The user's commands that the node has not finished.
    std::set<swim::CommandId> m_pendingCommands;
    /// The last swim::Join command.
    std::optional<swim::CommandId> m_dialId;
    /// The queries that are still being gossiped. The end of the gossip is not their result.
    std::set<swim::CommandId> m_gossipedQueries;
    events::NodeMetrics m_lastMetrics;
    /// The counters as they were last added to the session's total traffic.
    swim::Counters m_countedTraffic;
};

}  // namespace swimscope::session
