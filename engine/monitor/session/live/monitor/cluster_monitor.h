#pragma once

#include <functional>
#include <string>
#include <vector>

#include "engine/monitor/session/live/monitor/broadcast_guard.h"
#include "engine/monitor/session/live/monitor/cluster_change_guard.h"
#include "engine/monitor/session/live/monitor/history_restorer.h"
#include "engine/monitor/session/live/monitor/join_input.h"
#include "engine/monitor/session/live/monitor/name_conflict_checker.h"
#include "engine/monitor/session/live/monitor/poll_schedule.h"
#include "engine/monitor/session/live/monitor/probe_dispatcher.h"
#include "engine/monitor/session/live/monitor/probe_schedule.h"
#include "engine/monitor/session/live/monitor/raft/raft_monitor.h"
#include "engine/monitor/session/live/monitor/seed_checker.h"
#include "engine/monitor/session/settings/current_settings.h"

namespace swimscope::session {

/// Returns true if the node with this name and advertise address has sent `view`. Another node with
/// the same name does not count.
bool isViewOf(const poller::MemberView& view, std::string_view name, const base::Endpoint& address);

/// Polls a cluster and passes the poller's events to the analyzer, to the schedules that decide the
/// next requests and to the outbox. It also runs in Join mode, so that Join mode has the same
/// information as Observe mode. Performs no I/O.
class ClusterMonitor {
public:
    /// What the poller has received for the local node.
    struct Output {
        std::vector<poller::GossipMessage> gossip;
        std::vector<JoinInput> inputs;
        /// True if no key has decrypted a response.
        bool hasKeyMismatch = false;
    };

    /// All references must outlive the monitor.
    ClusterMonitor(base::Instant now, CurrentSettings& settings, Environment& environment,
                   EventOutbox& outbox);
    ClusterMonitor(const ClusterMonitor&) = delete;

    void start(base::Instant now);
    /// See HistoryRestorer::handleClientHistory().
    void restore(base::Instant now, const diagnosis::HistoryRestored& history);
    /// Replaces LiveSettings::pods.
    void setPods(base::Instant now, const diagnosis::PodsListed& pods);
    /// Performs periodic work. Called about once per second, and less often while idle.
    void tick(base::Instant now);
    /// Submits the queued commands and handles the poller's events.
    Output drain(base::Instant now);
    /// Returns when LiveAnalyzer::evaluate() must be called.
    std::optional<base::Instant> deadline() const { return m_analyzer.deadline(); }
    /// Stops all automatic requests for good and closes the analyzer.
    void close(base::Instant now);

    /// Sets the access mode, which determines what the poller may send. Ends a pause.
    void setMode(base::Instant now, AccessMode mode);
    /// Starts a poll round and ends a pause. Joining and leaving depend on current member lists.
    void pollNow(base::Instant now);
    /// Starts a UDP test and ends a pause. See TestUdpCommand.
    void testUdp(base::Instant now);
    /// Applies a validated command, and reports and returns the resulting state.
    events::PollingState configurePolling(base::Instant now, const SetPollingCommand& command);
    /// Queues a poller command. Its result is reported like that of any other session command.
    void submit(poller::PollerCommandId id, poller::PollerCommand command);
    /// Queues a poller command whose result is not reported.
    void submitInternal(poller::PollerCommand command);
    /// The keys of the reloaded key file in the file's order. Empty before the first reload.
    const std::vector<base::Bytes>& fileKeys() const { return m_fileKeys; }
    void setFileKeys(std::vector<base::Bytes> keys) { m_fileKeys = std::move(keys); }
    /// Converts the view's index into the keyring, which starts with the primary key, to the index
    /// into fileKeys(). Keys that are not in the file follow the keys of the file.
    poller::MemberViewRef renumberKey(poller::MemberViewRef view) const;

    /// Adds the local node as a poll seed. Poll rounds call `readView`
    /// instead of connecting to `address`.
    void attachLocalNode(base::Instant now, const std::string& name, const base::Endpoint& address,
                         std::function<poller::MemberViewRef(base::Instant)> readView);
    /// Stops using the local node's member list.
    void detachLocalNode(base::Instant now);
    /// Ignores the responses of a local node that runs but is not attached, until the next attach
    /// or detach. The cluster may list an earlier local node at the same address.
    void ignoreLocalNode(std::string name, const base::Endpoint& advertised) {
        m_ignoredNode = {std::move(name), advertised};
    }
    bool hasLocalNode() const { return m_polls.localNode().has_value(); }

    PollerHost& poller() { return m_poller; }
    PollSchedule& polls() { return m_polls; }
    const PollSchedule& polls() const { return m_polls; }
    ClusterChangeGuard& clusterChanges() { return m_clusterChanges; }
    NameConflictChecker& nameConflicts() { return m_nameConflicts; }
    ProbeSchedule& probes() { return m_probes; }
    LiveAnalyzer& analyzer() { return m_analyzer; }
    const diagnosis::ClusterStatus& status() const { return m_analyzer.status(); }

private:
    void resumePolling(base::Instant now);
    void handleEvent(base::Instant now, poller::PollerEvent event, Output& output);
    void handleBoundaryEvent(const poller::BoundaryEvent& event, Output& output);
    void handleFetch(base::Instant now, poller::PollerEvent event, Output& output);
    void handleCheck(const poller::EndpointChecked& checked, Output& output);
    bool consumeUserMessage(base::Instant now, const poller::GossipReceived& gossip,
                            Output& output);
    void handleObservation(base::Instant now, poller::PollerEvent event, Output& output);
    void updateSeedChecker(const poller::PollerEvent& event);
    void handleView(base::Instant now, const poller::MemberViewRef& view);
    void explainIgnoredPlaintext(const poller::EndpointCheckResult& check);
    void reportSample(const poller::GossipReceived& gossip);
    void notifyOnce(events::SessionNotice::Severity severity, const base::Phrase& text);
    void handleResult(base::Instant now, const poller::PollerResult& result);
    bool isFromIgnoredNode(const poller::PollerEvent& event) const;
    /// Returns true for an RTT sample over TCP, unless Observe mode measures the RTT that way.
    bool isUnwantedSample(const poller::PollerEvent& event) const;
    /// Applies the decision of the BroadcastGuard.
    void updateUdpProbing(base::Instant now);
    /// Starts the pings of Observe mode, unless polling is paused or no node has responded yet.
    void startSamplingIfObserving();
    void updateAddresses(base::Instant now);
    void reportTraffic();

    CurrentSettings& m_settings;
    const SessionConfig& m_config = m_settings.config();
    const Environment& m_environment;
    EventOutbox& m_outbox;
    LiveAnalyzer m_analyzer;
    PollerHost m_poller;
    PollSchedule m_polls;
    HistoryRestorer m_history;
    ProbeSchedule m_probes;
    BroadcastGuard m_guard{m_config.settings};
    ProbeDispatcher m_dispatcher;
    SeedChecker m_seedChecker;
    NameConflictChecker m_nameConflicts{m_poller};
    ClusterChangeGuard m_clusterChanges{m_config, m_poller, m_analyzer, m_outbox};
    RaftMonitor m_raft;
    /// The progress of the polls while HistoryRestorer::isAwaitingClient() is true.
    std::vector<poller::PollProgress> m_heldProgress;
    /// The last diagnosis. The poller emits a check's result right after the check.
    events::EndpointDiagnosed m_lastDiagnosis;
    std::optional<std::pair<std::string, base::Endpoint>> m_ignoredNode;
    std::vector<base::Bytes> m_fileKeys;
    /// Null until the first member list has arrived.
    poller::MemberViewRef m_lastView;
    /// True if the first member list came with the state of Serf.
    bool m_isSerf = false;
    std::vector<base::Phrase> m_reportedNotices;
};

}  // namespace swimscope::session
