#include "engine/monitor/session/live/monitor/cluster_monitor.h"

#include <algorithm>
#include <map>
#include <utility>

#include "engine/monitor/diagnosis/product/product_list.h"
#include "engine/monitor/diagnosis/status/cluster_status.h"
#include "engine/monitor/diagnosis/status/member_conversion.h"
#include "engine/monitor/session/outbox/message_nodes.h"
#include "engine/node/app_protocols/incoming.h"
#include "engine/payload/gossip_keys.h"

namespace swimscope::session {

namespace {

/// The check tries the standard transport, so it can succeed where polls for dskit fail.
diagnosis::EndpointDiagnosis diagnoseForApp(const poller::EndpointCheckResult& check,
                                            const LiveSettings& settings) {
    diagnosis::EndpointDiagnosis result =
        diagnosis::diagnoseEndpoint(check, diagnosis::knownProducts(), settings.agent);
    const poller::CheckResponse* standard = check.find(poller::CheckKind::AsConfigured);
    if (diagnosis::knownProducts().find(settings.app).traits().isTcpOnly && standard &&
        standard->reply == poller::CheckReply::MemberList) {
        result.cause = diagnosis::CauseCode::OtherTransport;
        result.text = base::phrase("The node at {0} does not use the dskit transport.",
                                   check.address.toString());
        result.advice = base::phrase("Set the application to auto-detect.");
    }
    return result;
}

/// Returns up to kMaxRestoredSeeds alive nodes that have responded to the poller.
std::map<std::string, base::Endpoint> listRespondingNodes(const diagnosis::ClusterStatus& status) {
    std::map<std::string, base::Endpoint> nodes;
    for (const diagnosis::MemberStatus& member : status.members) {
        const bool responds =
            member.verdict() == diagnosis::Verdict::Alive && member.lastResponseTime();
        if (responds && nodes.size() < kMaxRestoredSeeds) {
            nodes.emplace(member.name(), member.address());
        }
    }
    return nodes;
}

}  // namespace

bool isViewOf(const poller::MemberView& view, std::string_view name,
              const base::Endpoint& address) {
    const poller::ViewRow* own = view.find(name);
    const bool mayBeSender = view.observer == name || view.rows.size() == 1;
    return mayBeSender && own && own->identity->address().isSameAddress(address);
}

ClusterMonitor::ClusterMonitor(base::Instant now, CurrentSettings& settings,
                               Environment& environment, EventOutbox& outbox)
    : m_settings(settings),
      m_environment(environment),
      m_outbox(outbox),
      m_analyzer(now, m_config.settings.app, environment, outbox),
      m_poller(m_config, environment),
      m_polls(m_config, m_poller),
      m_history(m_config, m_poller, m_polls, m_analyzer, outbox),
      m_probes(m_config.settings, m_poller, m_analyzer, outbox),
      m_dispatcher(m_poller, environment.drawSeed()),
      m_seedChecker(m_config, m_poller),
      m_raft(m_config.settings, environment, *m_poller.contacts(), m_analyzer) {}

void ClusterMonitor::start(base::Instant now) {
    m_analyzer.start(now, m_history.start(m_config.context.history));
    m_analyzer.apply(now, diagnosis::NodeCountExpected{m_config.settings.expectedNodes});
    m_analyzer.apply(now, m_config.settings.agent);
    m_analyzer.apply(now, m_config.context.pods);
    updateUdpProbing(now);
    updateAddresses(now);
    m_poller.poller().setGossipCapture(true);
    m_clusterChanges.start();
    m_poller.transport().start();
    m_polls.start();
    m_raft.start(now);
    configurePolling(now, {});
}

void ClusterMonitor::restore(base::Instant now, const diagnosis::HistoryRestored& history) {
    const bool hasRestarted = m_history.handleClientHistory(now, history);
    const std::vector<poller::PollProgress> held = std::exchange(m_heldProgress, {});
    // The end of a round without the restored nodes would make those nodes appear down.
    if (hasRestarted) {
        return;
    }
    for (const poller::PollProgress& progress : held) {
        Output unused;
        handleEvent(now, progress, unused);
    }
}

void ClusterMonitor::setPods(base::Instant now, const diagnosis::PodsListed& pods) {
    m_settings.usePodsAsSeeds(pods);
    m_analyzer.apply(now, pods);
    m_polls.restart();
}

void ClusterMonitor::tick(base::Instant now) {
    m_analyzer.tick(now);
    if (m_config.settings.emitMetrics) {
        reportTraffic();
    }
    // The status is frozen after close(), so it would trigger the same requests forever.
    if (m_analyzer.isClosed() || m_polls.isPaused()) {
        return;
    }
    m_outbox.setProduct(m_analyzer.product());
    m_polls.tick(now, status());
    updateAddresses(now);
    m_probes.tick(now);
    updateUdpProbing(now);
    m_raft.tick(now);
    m_dispatcher.tick(now, status(), m_probes.canSendUdpProbes());
    if (m_probes.canSendUdpProbes()) {
        m_nameConflicts.tick(now);
    }
}

void ClusterMonitor::close(base::Instant now) {
    submitInternal(poller::StopPolling{});
    m_polls.close();
    m_analyzer.close(now);
}

void ClusterMonitor::resumePolling(base::Instant now) {
    if (m_polls.isPaused()) {
        configurePolling(now, {.paused = false});
    }
}

void ClusterMonitor::pollNow(base::Instant now) {
    resumePolling(now);
    m_polls.requestPoll();
}

void ClusterMonitor::testUdp(base::Instant now) {
    pollNow(now);
    m_probes.testUdp(now);
    m_seedChecker.reset();
    updateUdpProbing(now);
}

void ClusterMonitor::setMode(base::Instant now, AccessMode mode) {
    resumePolling(now);
    const AccessMode before = m_config.settings.mode;
    m_settings.setMode(mode);
    updateUdpProbing(now);
    startSamplingIfObserving();
    if (mode != AccessMode::Observe && before != AccessMode::ObserveTcp) {
        // Only Observe mode pings nodes. StopPolling ends all poller activity, so restart the poll
        // rounds afterward.
        submitInternal(poller::StopPolling{});
        m_polls.restart();
    }
}

events::PollingState ClusterMonitor::configurePolling(base::Instant now,
                                                      const SetPollingCommand& command) {
    m_settings.setPolling(command);
    const LiveSettings& settings = m_config.settings;
    if (command.rateLimit) {
        m_poller.poller().setRateLimit(now, static_cast<double>(settings.rateLimit));
        m_poller.transport().flush();
    }
    updateUdpProbing(now);
    const bool wasPaused = m_polls.isPaused();
    m_polls.setPaused(command.paused.value_or(wasPaused));
    if (m_polls.isPaused() && !wasPaused) {
        submitInternal(poller::StopPolling{});
        updateUdpProbing(now);
        m_analyzer.pause(now);
    } else if (command.interval || wasPaused) {
        m_polls.restart();
    }
    if (wasPaused) {
        startSamplingIfObserving();
    }
    const events::PollingState state{m_polls.isPaused(), settings.pollInterval, settings.rateLimit};
    m_outbox.report(state);
    return state;
}

void ClusterMonitor::submit(poller::PollerCommandId id, poller::PollerCommand command) {
    m_probes.handleCommand(id, command);
    if (auto* poll = std::get_if<poller::PollCluster>(&command)) {
        if (poll->anySubnet) {
            m_settings.allowAnySubnet();
        }
        *poll = m_polls.complete(std::move(*poll));
    } else if (auto* check = std::get_if<poller::CheckEndpoint>(&command)) {
        if (check->reverseProbe || m_config.settings.mode == AccessMode::Join) {
            check->versions = announcedVersions(m_config.settings, m_isSerf);
        }
        // The user can enter an address of any cluster.
        if (id < kInternalIds && !check->allowsUdp) {
            check->allowsUdp = m_guard.allowsUdpAnywhere();
        }
    }
    m_poller.submit(id, std::move(command));
}

void ClusterMonitor::submitInternal(poller::PollerCommand command) {
    submit(m_poller.nextInternalId(), std::move(command));
}

poller::MemberViewRef ClusterMonitor::renumberKey(poller::MemberViewRef view) const {
    const std::vector<base::Bytes>& keyring = m_poller.keys();
    if (m_fileKeys.empty() || !view->encrypted || view->keyIndex >= keyring.size()) {
        return view;
    }
    std::vector<base::Bytes> keys = m_fileKeys;
    for (const base::Bytes& key : keyring) {
        if (std::ranges::count(keys, key) == 0) {
            keys.push_back(key);
        }
    }
    const auto position = std::ranges::find(keys, keyring[view->keyIndex]);
    auto renumbered = std::make_shared<poller::MemberView>(*view);
    renumbered->keyIndex = static_cast<std::size_t>(position - keys.begin());
    return renumbered;
}

void ClusterMonitor::attachLocalNode(base::Instant now, const std::string& name,
                                     const base::Endpoint& address,
                                     std::function<poller::MemberViewRef(base::Instant)> readView) {
    m_ignoredNode.reset();
    m_analyzer.apply(now, diagnosis::LocalNodeStarted{name});
    m_poller.poller().setLocalNode(address, std::move(readView));
    m_polls.setLocalNode(address);
    updateUdpProbing(now);
    m_polls.restart();
}

void ClusterMonitor::detachLocalNode(base::Instant now) {
    m_ignoredNode.reset();
    m_poller.poller().setLocalNode({}, {});
    m_analyzer.apply(now, diagnosis::LocalNodeStopped{
                              hasLocalNode() ? m_polls.localNode()->toString() : std::string()});
    m_polls.setLocalNode(std::nullopt);
    if (m_config.pollSeeds.empty()) {
        // The first node of a cluster was the only seed.
        m_polls.addRestoredSeeds(listRespondingNodes(status()));
    }
    updateUdpProbing(now);
    // The analyzer identifies nodes by name, so removing the local node also removes another node
    // that uses the same name. Poll again to restore that node. An immediate evaluation would
    // report a local node that is only being replaced as left or dead.
    m_polls.restart();
}

ClusterMonitor::Output ClusterMonitor::drain(base::Instant now) {
    Output output;
    if (m_polls.takeRoundRequest()) {
        m_analyzer.beginCatchUp(now);
    }
    m_history.reportMovedNodes(now);
    std::vector<poller::PollerEvent> polled = m_poller.takeEvents(now);
    std::map<poller::PollerCommandId, poller::BoundaryEvent> requested;
    for (poller::BoundaryEvent& event : m_poller.poller().takeBoundaryEvents()) {
        if (const auto id = event.commandId) {
            requested.emplace(*id, std::move(event));
        } else {
            handleBoundaryEvent(event, output);
        }
    }
    for (poller::PollerEvent& event : polled) {
        // A requested list must directly precede the result of its command.
        const auto* result = std::get_if<poller::PollerResult>(&event);
        if (result && requested.contains(result->id)) {
            handleBoundaryEvent(requested.at(result->id), output);
        }
        handleEvent(now, std::move(event), output);
    }
    m_poller.poller().takeGossip(output.gossip);
    if (!hasLocalNode()) {
        output.gossip.clear();
    }
    m_raft.drain(now);
    return output;
}

bool ClusterMonitor::isFromIgnoredNode(const poller::PollerEvent& event) const {
    if (!m_ignoredNode) {
        return false;
    }
    const auto& [name, address] = *m_ignoredNode;
    if (const auto* fetched = std::get_if<poller::FetchSucceeded>(&event)) {
        return isViewOf(*fetched->view, name, address);
    }
    if (const auto* probe = std::get_if<poller::ReverseProbeReceived>(&event)) {
        return probe->node == name;
    }
    const auto* pinged = std::get_if<poller::PingCompleted>(&event);
    return pinged && pinged->node == name;
}

void ClusterMonitor::handleEvent(base::Instant now, poller::PollerEvent event, Output& output) {
    if (isFromIgnoredNode(event) || isUnwantedSample(event)) {
        return;
    }
    if (std::holds_alternative<poller::PollProgress>(event) && m_history.isAwaitingClient()) {
        m_heldProgress.push_back(std::get<poller::PollProgress>(event));
        return;
    }
    m_outbox.recipients().handlePoll(now, event);
    auto* fetched = std::get_if<poller::FetchSucceeded>(&event);
    if (fetched) {
        fetched->view = m_analyzer.decodeState(renumberKey(fetched->view));
    }
    // A round starts the continuous probes, which must not outlast a refresh during a pause.
    if (!std::holds_alternative<poller::PollProgress>(event) || !m_polls.isPaused()) {
        m_probes.handleEvent(now, event);
    }
    m_polls.handleEvent(event);
    if (const auto* result = std::get_if<poller::PollerResult>(&event)) {
        if (result->id < kInternalIds) {
            handleResult(now, *result);
        } else if (result->final) {
            output.inputs.emplace_back(*result);
        }
    } else if (const auto* checked = std::get_if<poller::EndpointChecked>(&event)) {
        m_analyzer.handle(now, event);
        m_nameConflicts.handleCheck(*checked);
        handleCheck(*checked, output);
    } else if (fetched) {
        handleFetch(now, std::move(event), output);
    } else {
        handleObservation(now, std::move(event), output);
    }
}

void ClusterMonitor::handleBoundaryEvent(const poller::BoundaryEvent& event, Output& output) {
    if (isFromIgnoredNode(poller::FetchSucceeded{event.view})) {
        return;
    }
    if (event.kind != poller::BoundaryEvent::Kind::Withheld) {
        m_clusterChanges.handle(event);
        return;
    }
    // A join makes its own decision about another cluster.
    const poller::MemberViewRef view = m_analyzer.decodeState(renumberKey(event.view));
    if (!view->partial) {
        output.inputs.emplace_back(view);
    }
    if (event.commandId && !hasLocalNode()) {
        m_outbox.report(poller::PollerEvent(poller::FetchSucceeded{view}));
    }
}

/// Handles an event that contains a FetchSucceeded.
void ClusterMonitor::handleFetch(base::Instant now, poller::PollerEvent event, Output& output) {
    const poller::MemberViewRef& view = std::get<poller::FetchSucceeded>(event).view;
    m_analyzer.handle(now, event);
    m_guard.handleView(*view, m_analyzer.product());
    updateUdpProbing(now);
    m_history.handleView(now, *view);
    m_outbox.setProduct(m_analyzer.product());
    updateSeedChecker(event);
    handleView(now, view);
    if (!view->partial) {
        output.inputs.emplace_back(view);
    }
    // The member lists of peers must not be mistaken for the local node's list, so only the states
    // combined from them are reported.
    if (!hasLocalNode()) {
        m_outbox.report(std::move(event));
    }
}

void ClusterMonitor::handleCheck(const poller::EndpointChecked& checked, Output& output) {
    if (checked.result->scope == poller::CheckScope::Protocol) {
        return;
    }
    explainIgnoredPlaintext(*checked.result);
    m_lastDiagnosis = {checked.id, diagnoseForApp(*checked.result, m_config.settings)};
    const bool isInternal = checked.id >= kInternalIds;
    if (isInternal && m_config.settings.mode == AccessMode::Join) {
        output.inputs.emplace_back(*m_lastDiagnosis.finding);
    } else if (!isInternal || m_seedChecker.isOutage()) {
        m_outbox.report(m_lastDiagnosis);
    }
}

/// Returns true if the raw message must be neither analyzed nor reported, because it responds to an
/// address lookup or contains gossip keys.
bool ClusterMonitor::consumeUserMessage(base::Instant now, const poller::GossipReceived& gossip,
                                        Output& output) {
    if (auto member = app_protocols::decodeAddressResponse(gossip.bytes)) {
        m_dispatcher.handleAddress(*member);
        m_analyzer.apply(now, *member);
        output.inputs.emplace_back(*std::move(member));
        return true;
    }
    m_outbox.recipients().handleUserMessage(now, gossip.bytes, swim::MessageTransport::Packet, [&] {
        return findOnlyNodeAt(status(), gossip.senderAddress);
    });
    // A local node receives the same gossip through Output::gossip and reports it itself.
    if (!hasLocalNode()) {
        reportSample(gossip);
    }
    return payload::containsKeys(gossip.bytes);
}

/// Analyzes and reports gossip, probe results, failed fetches and the progress of a poll.
void ClusterMonitor::handleObservation(base::Instant now, poller::PollerEvent event,
                                       Output& output) {
    const auto* gossip = std::get_if<poller::GossipReceived>(&event);
    if (gossip && gossip->kind == poller::GossipKind::User) {
        const bool isConsumed = consumeUserMessage(now, *gossip, output);
        if (isConsumed) {
            return;
        }
    }
    m_analyzer.handle(now, event);
    if (m_config.settings.mode != AccessMode::Join) {
        updateSeedChecker(event);
    }

    const auto* failed = std::get_if<poller::FetchFailed>(&event);
    const auto* pinged = std::get_if<poller::PingCompleted>(&event);
    if (const auto* progress = std::get_if<poller::PollProgress>(&event)) {
        // The status of a round is reported before its end.
        if (progress->done) {
            m_analyzer.endRound(now, m_polls.isPaused());
            m_analyzer.evaluateIfChanged(now);
            m_raft.tick(now);
        }
        m_polls.handleProgress(*progress);
    } else if (failed) {
        if (failed->error == poller::FetchError::KeyMismatch) {
            output.hasKeyMismatch = true;
        }
        output.inputs.emplace_back(*failed);
    } else if (const auto* probe = std::get_if<poller::ReverseProbeReceived>(&event)) {
        output.inputs.emplace_back(*probe);
    } else if (pinged && pinged->rtt && !pinged->viaTcp) {
        output.inputs.emplace_back(*pinged);
    }
    // The demo also samples gossip in Join mode, where the local node reports the same messages.
    if (gossip && m_config.settings.isDemo() && m_config.settings.mode == AccessMode::Join) {
        return;
    }
    // A session with a local node reports no fetches. See handleFetch().
    if (!failed || !hasLocalNode()) {
        m_outbox.report(std::move(event));
    }
}

void ClusterMonitor::updateSeedChecker(const poller::PollerEvent& event) {
    if (m_config.settings.autoStart) {
        const bool isConnected = m_lastView && !status().connectionLostSince;
        m_seedChecker.handleEvent(event, isConnected);
    }
}

void ClusterMonitor::handleView(base::Instant now, const poller::MemberViewRef& view) {
    if (!m_poller.clusterIp() && view->observer != m_config.settings.name) {
        // The seed's host name may have resolved to either IP family.
        m_poller.setClusterIp(view->address.ip);
        updateAddresses(now);
    }
    const bool isFirstView = !m_lastView;
    m_lastView = view;
    if (!isFirstView) {
        return;
    }
    const poller::DecodedStateRef state = diagnosis::knownProducts().detectState(*view);
    m_isSerf = diagnosis::knownProducts().findProduct(state).traits().usesSerfProtocol();
    if (m_config.settings.autoStart) {
        startSamplingIfObserving();
    }
}

void ClusterMonitor::explainIgnoredPlaintext(const poller::EndpointCheckResult& check) {
    const poller::CheckResponse* response = check.find(poller::CheckKind::AsConfigured);
    const bool isPlaintext = response && response->reply == poller::CheckReply::Plaintext;
    if (isPlaintext && m_history.requiresEncryption()) {
        notifyOnce(events::SessionNotice::Severity::Warning,
                   base::phrase("Plaintext responses are ignored, because this cluster was "
                                "encrypted in an earlier session. If encryption has been "
                                "disabled, connect once without a key."));
    }
}

void ClusterMonitor::notifyOnce(events::SessionNotice::Severity severity,
                                const base::Phrase& text) {
    if (std::ranges::count(m_reportedNotices, text) == 0) {
        m_reportedNotices.push_back(text);
        m_outbox.notify(severity, text);
    }
}

void ClusterMonitor::reportSample(const poller::GossipReceived& gossip) {
    auto sample = app_protocols::decodeSampledBroadcast(
        gossip.senderAddress, gossip.bytes, m_analyzer.product().traits().usesSerfProtocol());
    if (!sample) {
        return;
    }
    std::vector<app_protocols::AppEvent> decoded;
    if (gossip.isFirst || std::holds_alternative<app_protocols::AppMessage>(*sample)) {
        decoded.push_back(*std::move(sample));
    }
    m_outbox.reportUserMessage({gossip.senderAddress, swim::MessageTransport::Packet, gossip.bytes},
                               std::move(decoded), [&gossip] { return gossip.sender; });
}

void ClusterMonitor::handleResult(base::Instant now, const poller::PollerResult& result) {
    // Report the status and traffic first, so that a caller waiting for the result already has
    // them.
    m_analyzer.evaluate(now);
    reportTraffic();
    swim::CommandResult reported{result.id, result.final, result.ok, result.text, {}};
    reported.isCloseTimeout = result.isCloseTimeout;
    reported.cause = base::Error{result.sendError};
    if (m_lastDiagnosis.id == result.id) {
        reported.ok = m_lastDiagnosis.finding->isHealthy();
        reported.text = m_lastDiagnosis.finding->text;
    }
    m_outbox.report(swim::Event(std::move(reported)));
}

bool ClusterMonitor::isUnwantedSample(const poller::PollerEvent& event) const {
    const auto* ping = std::get_if<poller::PingCompleted>(&event);
    const bool usesSamples =
        m_config.settings.mode == AccessMode::Observe && m_probes.isUdpWithheld();
    return ping && ping->isTcpSample && !usesSamples;
}

void ClusterMonitor::startSamplingIfObserving() {
    if (m_config.settings.mode == AccessMode::Observe && m_lastView && !m_polls.isPaused()) {
        m_probes.startSampling();
    }
}

void ClusterMonitor::updateUdpProbing(base::Instant now) {
    m_probes.setUdpAllowed(m_guard.allowsUdp(hasLocalNode()));
    const bool canProbe = m_config.settings.autoStart && m_probes.canSendUdpProbes();
    m_analyzer.apply(now, diagnosis::UdpProbingChanged{canProbe, m_probes.isUdpWithheld()});
}

void ClusterMonitor::updateAddresses(base::Instant now) {
    m_analyzer.apply(now, diagnosis::LocalAddressesFound{m_environment.interfaces()});
    m_poller.updateAddress();
}

void ClusterMonitor::reportTraffic() {
    if (const auto metrics = m_poller.takeMetrics()) {
        m_outbox.report(*metrics);
    }
}

}  // namespace swimscope::session
