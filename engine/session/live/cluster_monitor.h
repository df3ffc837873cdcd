#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "engine/events/event_record.h"
#include "engine/net/driver.h"
#include "engine/net/loop.h"
#include "engine/poller/poller.h"
#include "engine/session/live/address_lookup.h"
#include "engine/session/live/live_analyzer.h"
#include "engine/session/settings.h"

namespace swimscope::session {

/// Polls the member lists of a real cluster. It owns a poller with separate sockets and the
/// analyzer that receives the poller's events. It runs on the engine thread even when Swimscope has
/// joined the cluster, so Join mode has the same information as Observe mode. Kept as one class
/// because the next request depends on both the responses and the analyzer's results.
class ClusterMonitor {
public:
    using EventHandler = LiveAnalyzer::EventHandler;
    using GossipHandler = std::function<void(const poller::GossipMessage&)>;
    /// Returns the local node's member list as if it had been fetched from `target`, or null if the
    /// node has no member list yet.
    using LocalViewProvider =
        std::function<poller::MemberViewRef(base::Instant, const base::Endpoint& target)>;
    /// First ID of the range for internal requests. Their results are not reported.
    static constexpr poller::PollerCommandId kInternalIds = poller::PollerCommandId{1} << 63;

    ClusterMonitor(net::Loop& loop, SessionConfig settings, EventHandler onEvent);
    ~ClusterMonitor();

    /// Binds the poller's sockets. Call this before the engine thread starts.
    base::Status bind();
    /// Returns the address at which members can ping the poller. Valid after bind().
    const base::Endpoint& address() const { return m_self; }
    void start();
    /// Performs periodic work. Called about once per second after start(), and less often while
    /// idle.
    void tick();
    /// Returns true if polling has backed off because the cluster is healthy and unchanged.
    bool isIdle() const;
    /// Sets the access mode, which determines what the poller may send.
    void setMode(AccessMode mode);
    /// Reports the current connection state. Does nothing in Join mode.
    void reportConnectionState();
    /// Returns the number of members that are alive or suspect.
    std::size_t liveCount() const;
    /// Adds the local node as a source of member views and as a poll seed. Gossip that the poller
    /// receives is forwarded to the local node.
    void attachLocalNode(const std::string& name, const base::Endpoint& bound,
                         const base::Endpoint& advertised, GossipHandler onGossip,
                         LocalViewProvider localView);
    /// Updates the local node's address, so that the old address is not reported as unresponsive.
    void onLocalNodeMoved(const std::string& name, const base::Endpoint& bound,
                          const base::Endpoint& advertised);
    void detachLocalNode();
    /// Stops using the member list of a local node that is still running but whose join was
    /// refused. Its responses to polls are ignored.
    void excludeLocalNode(const std::string& name);
    bool hasLocalNode() const { return !m_localNodeAddress.empty(); }
    /// Starts fetching the member lists of all nodes now, unless the current round still has nodes
    /// to contact.
    void requestPoll();
    /// Returns to the full polling rate, which is reduced while the cluster is healthy and
    /// unchanged. Called when the local node reports a membership change that the poller may not
    /// have seen yet.
    void cancelIdleBackoff();
    /// Submits a poller command. Its result is reported like that of any other session command.
    void submit(poller::PollerCommandId id, poller::PollerCommand command);
    /// Submits a poller command whose result is not reported.
    void submitInternal(poller::PollerCommand command);
    /// Updates the poller's keys after the cluster's keys have changed.
    void setSecurity(wire::Security security);
    /// Returns true if `from` is the source address of a TCP connection opened by the poller.
    bool hasOutboundConnection(const base::Endpoint& from) const {
        return m_driver->hasOutboundStream(from);
    }
    LiveAnalyzer& analyzer() { return m_analyzer; }
    const LiveAnalyzer& analyzer() const { return m_analyzer; }
    /// Enables address lookup for failed members (see LookUpFailedNodesCommand) and returns the
    /// result text.
    base::Phrase enableAddressLookup();
    /// Stops polling and closes the analyzer.
    void close();

private:
    base::Result<std::unique_ptr<net::Sockets>> bindSockets();
    base::Endpoint selectSelfAddress(base::Endpoint bound) const;
    std::optional<base::Endpoint> secondarySelfAddress() const;
    void updateSelfAddress();
    /// Makes poll rounds read the node at `address` in-process instead of over TCP. Empty means no
    /// local node.
    void setLocalNodeAddress(std::string address);
    void addRestoredSeeds();
    void restartPolling();
    void startPolling();
    void startGossipSampling();
    void fallBackToTcp();
    void resumeUdp();
    void drainEvents(base::Instant now);
    void onPollerEvent(base::Instant now, poller::PollerEvent event);
    void onEndpointChecked(const poller::EndpointChecked& checked);
    void switchKey();
    void onCommandResult(const poller::PollerResult& result);
    void onFetchSucceeded(const poller::MemberView& view);
    bool isForeignCluster(const poller::MemberView& view) const;
    void onFetchFailed(const base::Endpoint& at);
    void onPollProgress(const poller::PollProgress& progress);
    void reportTraffic();
    /// Asks the nodes to ping each other when a finding suggests link problems. The results show
    /// which nodes' member lists are reliable.
    void autoMeasureConnectivity();
    void lookUpAddresses();
    void schedule(base::Duration delay, std::function<void(ClusterMonitor&)> work);

    net::Loop& m_loop;
    SessionConfig m_settings;
    EventHandler m_report;
    LiveAnalyzer m_analyzer;
    std::unique_ptr<poller::Poller> m_poller;
    std::unique_ptr<net::Driver> m_driver;
    poller::Poller::Counters m_lastCounters;
    base::Endpoint m_bound;
    base::Endpoint m_self;
    /// Addresses of members restored from the state file.
    std::vector<std::string> m_restoredSeeds;
    AddressLookup m_addressLookup;
    bool m_lookupEnabled = false;
    /// Address at which the local node is polled. Empty if there is no local node.
    std::string m_localNodeAddress;
    /// Name of the local node while its join is refused. Poll responses from that node are ignored.
    std::string m_excludedName;
    GossipHandler m_onGossip;
    LocalViewProvider m_localView;
    std::vector<poller::GossipMessage> m_gossip;
    bool m_started = false;
    /// Time of the last access mode change.
    base::Instant m_modeSince{};
    /// True if polling has backed off because nothing is changing.
    bool m_idle = false;
    /// True while polling must stay at the full rate, because the cluster has a problem or the
    /// state of a node is still unclear.
    bool m_idleSuppressed = false;
    /// True if the current poll round has not contacted every node yet.
    bool m_hasBacklog = false;
    bool m_hasResponse = false;
    /// Last reported number of members that were not polled. By default, only a limited number of
    /// hosts outside the seeds' networks is contacted.
    std::size_t m_skippedCount = 0;
    bool m_tcpOnly = false;
    /// The requested rate of pings that collect piggybacked gossip, if any. While the session has
    /// fallen back to TCP because UDP is blocked, the actual rate is lower.
    std::optional<poller::SampleGossip> m_sampling;
    /// True while Observe mode has fallen back to TCP only because no node acks UDP pings.
    bool m_tcpFallback = false;
    std::optional<base::Instant> m_lastMeasurement;
    /// ID of the last connectivity measurement, and whether it is still running.
    poller::PollerCommandId m_measurementId = 0;
    bool m_measuring = false;
    /// Nodes at either end of a link that failed in the last measurement.
    std::set<std::string> m_failedLinkNodes;
    /// Endpoint checks in progress. The gossip keys must not be reordered during a check, because a
    /// diagnosis refers to a key by its index.
    std::set<poller::PollerCommandId> m_pendingChecks;
    /// Diagnosis of a node that accepts a secondary key. Cleared when that key becomes the primary
    /// key.
    std::optional<diagnosis::EndpointDiagnosis> m_keyMismatch;
    std::size_t m_keyChanges = 0;
    /// Unresponsive seeds that have already been diagnosed. The empty endpoint represents all seeds
    /// given by host name.
    std::set<base::Endpoint> m_diagnosed;
    /// Diagnosis and command ID of the last endpoint check. They are kept for the command's result,
    /// which the poller emits right after the check.
    events::EndpointDiagnosed m_lastDiagnosis;
    /// The last member view received, and the ID of the last fetch requested by the user.
    poller::MemberViewRef m_lastView;
    poller::PollerCommandId m_fetchId = 0;
    poller::PollerCommandId m_lastInternalId = kInternalIds;
    std::vector<poller::PollerEvent> m_events;
    /// Lifetime guard for timers that fire after the monitor is destroyed.
    std::shared_ptr<ClusterMonitor*> m_alive = std::make_shared<ClusterMonitor*>(this);
};

}  // namespace swimscope::session
