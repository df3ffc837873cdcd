#include "engine/session/live/cluster_monitor.h"

#include <algorithm>
#include <iterator>
#include <utility>

#include "engine/diagnosis/member_conversion.h"
#include "engine/net/local_address.h"
#include "engine/session/entropy.h"
#include "engine/session/limits.h"
#include "engine/session/live/address_choice.h"

namespace swimscope::session {

namespace {

/// When no node acks UDP pings, the session falls back to TCP but keeps pinging to detect a
/// recovery. This is the minimum rate of those pings per second.
constexpr double kMinUdpRetryRate = 0.2;
/// Time in which every node is pinged once while the session has fallen back to TCP because UDP is
/// blocked. The analyzer keeps ping results for much longer than this, so the udp-blocked finding
/// stays active.
constexpr double kUdpRetryCycleSeconds = 200;

/// Returns the address at which this host can reach the local node. The advertise address may be
/// unreachable from here, for example behind NAT.
std::string localPollAddress(const base::Endpoint& bound, const base::Endpoint& advertised) {
    const std::vector<base::IpAddress> interfaces = interfaceAddresses();
    if (std::find(interfaces.begin(), interfaces.end(), advertised.ip) != interfaces.end()) {
        return advertised.toString();
    }
    return base::Endpoint{bound.ip.isUnspecified() ? base::IpAddress::v4(127, 0, 0, 1) : bound.ip,
                          bound.port}
        .toString();
}

/// Strips the optional "NAME/" prefix from a seed.
std::string stripNodeName(const std::string& seed) {
    return seed.substr(seed.find('/') + 1);
}

/// Returns true if a connectivity measurement can confirm or resolve a finding with this cause.
bool isLinkRelated(diagnosis::CauseCode cause) {
    using diagnosis::CauseCode;
    switch (cause) {
        case CauseCode::Suspected:
        case CauseCode::FalseSuspicions:
        case CauseCode::Flapping:
        case CauseCode::Partition:
        case CauseCode::Isolated:
        case CauseCode::PacketLoss:
        case CauseCode::LinkBroken:
        case CauseCode::LinkOneWay:
            return true;
        default:
            return false;
    }
}

/// Returns true if the cluster has a problem or the state of a node is still unclear. Further
/// polling may be needed in either case.
bool needsAttention(const diagnosis::ClusterStatus& status) {
    return status.headline.severity != diagnosis::Severity::Info || status.undecidedUntil;
}

}  // namespace

ClusterMonitor::ClusterMonitor(net::Loop& loop, SessionConfig settings, EventHandler onEvent)
    : m_loop(loop),
      m_settings(std::move(settings)),
      m_report(std::move(onEvent)),
      m_analyzer(loop, m_settings.settings.stateFile, m_report),
      m_addressLookup(randomSeed()),
      m_lookupEnabled(m_settings.settings.lookUpFailed ||
                      m_settings.settings.mode != AccessMode::ObserveTcp),
      m_modeSince(loop.now()) {}

ClusterMonitor::~ClusterMonitor() = default;

base::Status ClusterMonitor::bind() {
    auto sockets = bindSockets();
    if (!sockets) {
        return base::Error{sockets.error()};
    }
    auto security = makeSecurity(m_settings.settings);
    if (!security) {
        return base::Error{security.error()};
    }
    m_bound = (*sockets)->localEndpoint();
    m_self = selectSelfAddress(m_bound);
    poller::PollerOptions options;
    options.self = m_self;
    options.otherSelf = secondarySelfAddress();
    options.maxOutsideHosts =
        m_settings.settings.allowAnySubnet ? options.maxOutsideHosts : kMaxOutOfSubnetHosts;
    if (m_settings.settings.tunePoller) {
        m_settings.settings.tunePoller(options);
    }
    m_poller = std::make_unique<poller::Poller>(options, *std::move(security), randomSeed());
    const std::string& dns = m_settings.settings.dnsConfig;
    m_driver = std::make_unique<net::Driver>(
        m_loop, *std::move(sockets), *m_poller, [this](base::Instant now) { drainEvents(now); },
        dns.empty() ? net::kResolvConf : dns);
    return {};
}

/// Binds a dual-stack socket if no bind address is configured and the host supports it.
base::Result<std::unique_ptr<net::Sockets>> ClusterMonitor::bindSockets() {
    if (m_settings.bind.ip.isUnspecified() && m_settings.bind.port == 0) {
        auto both = net::Sockets::bind(m_loop, {base::IpAddress::parse("::").value(), 0});
        if (both) {
            return both;
        }
    }
    return net::Sockets::bind(m_loop, m_settings.bind);
}

/// Returns the address at which members can ping the poller. In order of preference, this is the
/// configured address, the bound address, or the source address of the route to the cluster.
base::Endpoint ClusterMonitor::selectSelfAddress(base::Endpoint bound) const {
    if (bound.ip.isUnspecified() && !m_settings.advertise && m_settings.clusterIp) {
        if (const auto source = net::findSourceAddress(*m_settings.clusterIp)) {
            return {*source, bound.port};
        }
    }
    if (bound.ip.isUnspecified()) {
        bound.ip = m_settings.bind.ip;
    }
    std::optional<base::Endpoint> advertise = m_settings.advertise;
    if (advertise && m_settings.settings.mode == AccessMode::Join) {
        // In Join mode, the configured port belongs to the local node, and the poller has a
        // separate socket. Port 0 makes the poller advertise the port of that socket.
        advertise->port = 0;
    }
    const bool autoSelect = bound.ip.isUnspecified() && !advertise;
    return chooseAddress(bound, advertise,
                         autoSelect ? interfaceAddresses() : std::vector<base::IpAddress>(),
                         !m_settings.settings.keys.empty())
        .address;
}

/// Returns the poller's address in the other IP family. A seed name can resolve to both families.
std::optional<base::Endpoint> ClusterMonitor::secondarySelfAddress() const {
    if (m_settings.advertise || !m_bound.ip.isV6() || !m_bound.ip.isUnspecified()) {
        return std::nullopt;
    }
    // Use a documentation address (RFC 5737, RFC 3849) as a dummy target. It matches only the
    // default route, so the result is this host's source address for that route.
    const auto probeTarget = base::IpAddress::parse(m_self.ip.isV4() ? "2001:db8::1" : "192.0.2.1");
    const base::Endpoint other =
        chooseAddress(m_bound, std::nullopt, interfaceAddresses(), false, probeTarget).address;
    const bool isOther = other.ip.isV4() != m_self.ip.isV4() && !other.ip.isLoopback();
    return isOther ? std::optional(other) : std::nullopt;
}

void ClusterMonitor::start() {
    m_analyzer.start();
    m_analyzer.apply(diagnosis::LocalAddressesFound{interfaceAddresses()});
    addRestoredSeeds();
    m_driver->start();
    m_started = true;
    if (m_settings.settings.autoStart) {
        startPolling();
    }
}

void ClusterMonitor::startPolling() {
    m_idle = false;
    submitInternal(poller::PollCluster{{}, m_settings.settings.pollInterval});
}

void ClusterMonitor::setMode(AccessMode mode) {
    const bool wasTcpOnly = m_settings.settings.mode == AccessMode::ObserveTcp;
    m_modeSince = m_loop.now();
    m_settings.settings.mode = mode;
    m_tcpFallback = false;
    m_lookupEnabled = m_settings.settings.lookUpFailed || mode != AccessMode::ObserveTcp;
    if (mode == AccessMode::Observe && m_hasResponse) {
        startGossipSampling();
    } else if (!wasTcpOnly && mode != AccessMode::Observe) {
        // Only Observe mode pings nodes to collect their piggybacked gossip, so stop those pings.
        // StopPolling ends all poller activity, so restart the regular member list polling
        // afterward.
        submitInternal(poller::StopPolling{});
        startPolling();
    }
}

std::size_t ClusterMonitor::liveCount() const {
    const auto& members = m_analyzer.status().members;
    return static_cast<std::size_t>(
        std::count_if(members.begin(), members.end(), [](const auto& member) {
            return member.verdict() == diagnosis::Verdict::Alive ||
                   member.verdict() == diagnosis::Verdict::Suspect;
        }));
}

void ClusterMonitor::reportConnectionState() {
    if (m_settings.settings.mode == AccessMode::Join) {
        return;
    }
    events::ConnectionState state;
    state.mode = m_tcpFallback ? AccessMode::ObserveTcp : m_settings.settings.mode;
    state.isTcpFallback = m_tcpFallback;
    state.since = m_modeSince;
    state.measuredNodes = m_measuring ? static_cast<std::uint32_t>(liveCount()) : 0;
    if (m_measuring) {
        state.text = base::phrase(
            "Measuring connectivity between {0} nodes with direct and indirect probes. Swimscope "
            "is not a cluster member.",
            state.measuredNodes);
    } else if (state.mode == AccessMode::Observe) {
        state.text = base::phrase(
            "Polling member lists and pinging nodes. Swimscope is not a cluster member.");
    } else {
        state.text =
            base::phrase("Polling member lists over TCP. Swimscope is not a cluster member.");
    }
    m_report(std::move(state));
}

void ClusterMonitor::startGossipSampling() {
    submitInternal(m_sampling.value_or(poller::SampleGossip{}));
    submitInternal(poller::RunReverseProbes{});
}

/// Called when no node acks UDP pings. Stops asking members to ping this host, and sends only
/// occasional pings to detect when UDP works again.
void ClusterMonitor::fallBackToTcp() {
    m_tcpFallback = true;
    m_modeSince = m_loop.now();
    submitInternal(poller::RunReverseProbes{base::Duration(-1)});
    submitInternal(poller::SampleGossip{
        std::clamp(static_cast<double>(liveCount()) / kUdpRetryCycleSeconds, kMinUdpRetryRate,
                   poller::PollerOptions().samplesPerSecond)});
    m_report(events::SessionNotice{
        events::SessionNotice::Severity::Warning,
        base::phrase("No node responds over UDP, so Swimscope switched to TCP only. RTT is "
                     "unavailable. UDP is retried periodically.")});
    reportConnectionState();
}

void ClusterMonitor::resumeUdp() {
    if (!std::exchange(m_tcpFallback, false)) {
        return;
    }
    m_modeSince = m_loop.now();
    startGossipSampling();
    m_report(events::SessionNotice{
        events::SessionNotice::Severity::Info,
        base::phrase("Nodes respond over UDP again, so Swimscope resumed measuring RTT.")});
    reportConnectionState();
}

void ClusterMonitor::attachLocalNode(const std::string& name, const base::Endpoint& bound,
                                     const base::Endpoint& advertised, GossipHandler onGossip,
                                     LocalViewProvider localView) {
    m_excludedName.clear();
    m_analyzer.apply(diagnosis::LocalNodeStarted{name});
    m_onGossip = std::move(onGossip);
    m_localView = std::move(localView);
    m_poller->setGossipCapture(true);
    setLocalNodeAddress(localPollAddress(bound, advertised));
    restartPolling();
}

void ClusterMonitor::onLocalNodeMoved(const std::string& name, const base::Endpoint& bound,
                                      const base::Endpoint& advertised) {
    std::string address = localPollAddress(bound, advertised);
    if (m_localNodeAddress.empty() || address == m_localNodeAddress) {
        return;
    }
    m_analyzer.apply(diagnosis::LocalNodeStopped{m_localNodeAddress});
    setLocalNodeAddress(std::move(address));
    m_analyzer.apply(diagnosis::LocalNodeStarted{name});
    restartPolling();
}

void ClusterMonitor::setLocalNodeAddress(std::string address) {
    m_localNodeAddress = std::move(address);
    const auto at = base::Endpoint::parse(m_localNodeAddress);
    m_poller->setLocalNode(
        at.value_or(base::Endpoint{}),
        at ? [this, target = *at](base::Instant now) { return m_localView(now, target); }
           : std::function<poller::MemberViewRef(base::Instant)>());
}

void ClusterMonitor::requestPoll() {
    if (!m_hasBacklog) {
        restartPolling();
    }
}

void ClusterMonitor::cancelIdleBackoff() {
    if (m_idle) {
        // Defer the poll, because this runs inside a callback of the local node.
        m_idle = false;
        schedule({}, [](ClusterMonitor& self) { self.restartPolling(); });
    }
}

void ClusterMonitor::restartPolling() {
    if (m_started && m_settings.settings.autoStart) {
        m_hasBacklog = false;
        startPolling();
    }
}

void ClusterMonitor::excludeLocalNode(const std::string& name) {
    detachLocalNode();
    m_excludedName = name;
}

void ClusterMonitor::detachLocalNode() {
    m_excludedName.clear();
    m_poller->setGossipCapture(false);
    m_analyzer.apply(diagnosis::LocalNodeStopped{m_localNodeAddress});
    setLocalNodeAddress({});
    // The analyzer identifies nodes by name, so removing the local node also removes another node
    // that uses the same name. Poll again to restore that node.
    m_analyzer.evaluate();
    restartPolling();
}

/// Adds the members saved by an earlier session as seeds, because a member that the configured
/// seeds have reaped may be alive across a partition.
void ClusterMonitor::addRestoredSeeds() {
    std::size_t remaining = kMaxRestoredSeeds;
    for (const diagnosis::MemberStatus& member : m_analyzer.status().members) {
        if (remaining > 0 && member.verdict() != diagnosis::Verdict::Left &&
            !member.address().ip.empty()) {
            --remaining;
            m_restoredSeeds.push_back(member.address().toString());
        }
    }
}

void ClusterMonitor::close() {
    submitInternal(poller::StopPolling{});
    m_analyzer.close();
}

void ClusterMonitor::submit(poller::PollerCommandId id, poller::PollerCommand command) {
    if (auto* poll = std::get_if<poller::PollCluster>(&command)) {
        if (poll->seeds.empty()) {
            poll->interval = m_settings.settings.pollInterval;
            poll->idleBackoff = m_settings.settings.idleBackoff && !m_idleSuppressed;
            std::transform(m_settings.settings.seeds.begin(), m_settings.settings.seeds.end(),
                           std::back_inserter(poll->seeds), stripNodeName);
            if (!m_localNodeAddress.empty()) {
                poll->seeds.push_back(m_localNodeAddress);
            }
        }
        poll->seeds.insert(poll->seeds.end(), m_restoredSeeds.begin(), m_restoredSeeds.end());
    }
    if (std::holds_alternative<poller::MeasureConnectivity>(command)) {
        m_measurementId = id;
        m_failedLinkNodes.clear();
    } else if (std::holds_alternative<poller::StopPolling>(command)) {
        // Links that fail a connectivity measurement are automatically measured again. Clear them
        // so that this does not happen after the user has stopped the poller.
        m_failedLinkNodes.clear();
        m_idle = false;
        m_idleSuppressed = false;
        m_sampling.reset();
    } else if (const auto* sample = std::get_if<poller::SampleGossip>(&command)) {
        if (!m_tcpFallback) {
            m_sampling = sample->perSecond < 0 ? std::nullopt : std::optional(*sample);
        }
    } else if (auto* check = std::get_if<poller::CheckEndpoint>(&command)) {
        m_pendingChecks.insert(id);
        if (check->reverseProbe || m_settings.settings.mode == AccessMode::Join) {
            check->versions = announcedVersions(m_settings.settings);
        }
    } else if (std::holds_alternative<poller::FetchMembers>(command) && id < kInternalIds) {
        m_fetchId = id;
    }
    m_poller->submitCommand(m_loop.now(), id, std::move(command));
    m_driver->flush();
}

void ClusterMonitor::submitInternal(poller::PollerCommand command) {
    submit(++m_lastInternalId, std::move(command));
}

void ClusterMonitor::drainEvents(base::Instant now) {
    m_poller->takeGossip(m_gossip);
    for (const poller::GossipMessage& message : std::exchange(m_gossip, {})) {
        m_onGossip(message);
    }
    m_poller->takeEvents(m_events);
    for (poller::PollerEvent& event : std::exchange(m_events, {})) {
        onPollerEvent(now, std::move(event));
    }
}

void ClusterMonitor::onPollerEvent(base::Instant now, poller::PollerEvent event) {
    if (const auto* result = std::get_if<poller::PollerResult>(&event)) {
        return onCommandResult(*result);
    }
    if (const auto* checked = std::get_if<poller::EndpointChecked>(&event)) {
        return onEndpointChecked(*checked);
    }
    if (const auto* received = std::get_if<poller::GossipReceived>(&event)) {
        if (auto found = m_addressLookup.handleResponse(*received)) {
            schedule({}, [seek = *std::move(found)](ClusterMonitor& self) {
                self.submitInternal(seek);
            });
            return m_report(std::move(event));
        }
    }
    const auto* seen = std::get_if<poller::FetchSucceeded>(&event);
    const auto* pinged = std::get_if<poller::PingCompleted>(&event);
    if (!m_excludedName.empty() && ((seen != nullptr && seen->view->observer == m_excludedName) ||
                                    (pinged != nullptr && pinged->node == m_excludedName))) {
        return;
    }
    if (seen == nullptr || !isForeignCluster(*seen->view)) {
        m_analyzer.handle(now, event);
    }
    if (const auto* answered = std::get_if<poller::FetchSucceeded>(&event)) {
        if (!m_settings.clusterIp && answered->view->observer != m_settings.settings.name) {
            // The seed's host name may have resolved to either IP family.
            m_settings.clusterIp = answered->view->address.ip;
            updateSelfAddress();
        }
        m_lastView = answered->view;
        m_addressLookup.setQueryTarget(answered->view);
        onFetchSucceeded(*answered->view);
    } else if (const auto* silent = std::get_if<poller::FetchFailed>(&event)) {
        onFetchFailed(silent->address);
    } else if (const auto* progress = std::get_if<poller::PollProgress>(&event)) {
        onPollProgress(*progress);
    } else if (m_tcpFallback && m_sampling && pinged != nullptr && pinged->rtt && !pinged->viaTcp) {
        schedule({}, [](ClusterMonitor& self) { self.resumeUdp(); });
    } else if (const auto* link = std::get_if<poller::LinkProbed>(&event);
               link != nullptr && link->verdict == poller::LinkProbed::Verdict::Unreachable) {
        m_failedLinkNodes.insert({link->from, link->to});
    }
    m_report(std::move(event));
}

/// Derives a diagnosis from the raw result of an endpoint check (a series of tests on one address)
/// and reports it.
void ClusterMonitor::onEndpointChecked(const poller::EndpointChecked& checked) {
    m_lastDiagnosis = {checked.id, diagnosis::diagnoseEndpoint(*checked.result)};
    const diagnosis::EndpointDiagnosis& finding = *m_lastDiagnosis.finding;
    // If the check found that the node accepts one of the secondary gossip keys, decide whether to
    // make that key primary. A session that was started only to check an address reports the
    // diagnosis and keeps its key. The number of switches is limited to one per key, because
    // members with different keys could otherwise cause endless switching.
    const bool canSwitchKey = m_settings.settings.autoStart
                                  ? checked.id >= kInternalIds && m_localNodeAddress.empty()
                                  : m_poller->counters().failed > 0;
    if (finding.key && canSwitchKey && m_keyChanges + 1 < m_settings.settings.keys.size()) {
        m_lastDiagnosis.autoFixed = true;
        m_keyMismatch = m_keyMismatch ? m_keyMismatch : finding;
    }
    m_report(m_lastDiagnosis);
}

void ClusterMonitor::setSecurity(wire::Security security) {
    m_settings.settings.keys = security.keyring.keys();
    m_poller->setSecurity(std::move(security));
}

void ClusterMonitor::switchKey() {
    const diagnosis::EndpointDiagnosis finding = *std::exchange(m_keyMismatch, std::nullopt);
    auto security = makeSecurity(m_settings.settings);
    if (!security || !security->keyring.use(security->keyring.keys().at(*finding.key))) {
        return;
    }
    ++m_keyChanges;
    setSecurity(*std::move(security));
    m_report(events::SessionNotice{
        events::SessionNotice::Severity::Warning,
        base::phrase("{0} Swimscope has switched to that key.", finding.text)});
    if (m_settings.settings.autoStart) {
        schedule({}, [](ClusterMonitor& self) { self.startPolling(); });
    }
}

void ClusterMonitor::onCommandResult(const poller::PollerResult& result) {
    if (m_pendingChecks.erase(result.id) > 0 && m_pendingChecks.empty() && m_keyMismatch) {
        switchKey();
    }
    if (result.id == m_measurementId) {
        if (std::exchange(m_measuring, !result.final) == result.final) {
            reportConnectionState();
        }
        // A single lost ack does not prove that a link is down. After a measurement that the user
        // requested, measure the failed links again.
        if (result.final && result.id < kInternalIds && !m_failedLinkNodes.empty()) {
            schedule({}, [among = std::exchange(m_failedLinkNodes, {})](ClusterMonitor& self) {
                self.submitInternal(poller::MeasureConnectivity{{}, among});
            });
        }
    }
    if (result.id >= kInternalIds) {
        return;
    }
    // Report the status and traffic first, so that a caller waiting for the result already has
    // them.
    m_analyzer.evaluate();
    reportTraffic();
    if (result.ok && result.id == m_fetchId && m_lastView) {
        // If the user requested this fetch, report the full member list in addition to the result,
        // which contains only the member count.
        events::MemberListing table;
        table.id = result.id;
        for (const poller::ViewRow& row : m_lastView->rows) {
            table.members.push_back(diagnosis::toMember(row));
        }
        m_report(std::move(table));
    }
    const bool checked = result.id == m_lastDiagnosis.id;
    const diagnosis::EndpointDiagnosis& finding = *m_lastDiagnosis.finding;
    m_report(
        swim::Event(swim::CommandResult{result.id,
                                        result.final,
                                        checked ? finding.isHealthy() : result.ok,
                                        checked ? base::LocalizedText(finding.text) : result.text,
                                        {}}));
}

/// Returns true if the user fetched this member list from a node outside the monitored cluster,
/// that is, from a non-seed that lists no known member. Such a list is displayed but not analyzed.
bool ClusterMonitor::isForeignCluster(const poller::MemberView& view) const {
    const diagnosis::ClusterStatus& status = m_analyzer.status();
    const auto isSeed = [&view](const auto& seed) { return seed.first == view.address; };
    return m_settings.settings.autoStart && !status.members.empty() &&
           m_settings.seedNames.empty() &&
           std::none_of(m_settings.seedAddresses.begin(), m_settings.seedAddresses.end(), isSeed) &&
           std::none_of(view.rows.begin(), view.rows.end(), [&status](const poller::ViewRow& row) {
               return status.find(row.name()) != nullptr;
           });
}

void ClusterMonitor::onFetchSucceeded(const poller::MemberView& view) {
    m_diagnosed.erase(view.address);
    m_diagnosed.erase(base::Endpoint{});
    if (view.tcpOnly && !std::exchange(m_tcpOnly, true)) {
        m_report(events::SessionNotice{
            events::SessionNotice::Severity::Info,
            base::phrase("This cluster uses only TCP, like Loki, Mimir, Tempo and Cortex. Pings "
                         "and connectivity measurements are unavailable.")});
    }
    const bool first = !std::exchange(m_hasResponse, true);
    if (first && m_settings.settings.mode == AccessMode::Observe && m_settings.settings.autoStart) {
        schedule({}, [](ClusterMonitor& self) { self.startGossipSampling(); });
    }
}

/// Diagnoses an unresponsive seed once per outage, even if other nodes respond.
void ClusterMonitor::onFetchFailed(const base::Endpoint& at) {
    // In Join mode, JoinController diagnoses and reports unresponsive seeds, so do not report them
    // twice.
    if (!m_localNodeAddress.empty()) {
        return;
    }
    for (const auto& [address, seed] : m_settings.seedAddresses) {
        if (m_settings.settings.autoStart && address == at && m_diagnosed.insert(address).second) {
            schedule({}, [text = seed](ClusterMonitor& self) {
                self.submitInternal(poller::CheckEndpoint{text, {}});
            });
        }
    }
}

/// Handles poll progress. At the end of a round, the analyzer evaluates the responses before the
/// progress is reported. If no node responded, the seeds given by host name are checked for the
/// cause. A seed given by IP address is checked as soon as its own request fails, but a failure
/// carries only the resolved address and cannot be matched to a host name.
void ClusterMonitor::onPollProgress(const poller::PollProgress& progress) {
    m_hasBacklog = !progress.done && progress.requested < progress.known;
    if (!progress.done) {
        return;
    }
    m_idle = progress.interval > m_settings.settings.pollInterval;
    m_analyzer.evaluateIfChanged();
    if (std::exchange(m_skippedCount, progress.skipped) != progress.skipped &&
        progress.skipped > 0) {
        // The poller tracks at most kMaxHosts hosts. In a larger cluster the count is a lower
        // bound, so append "+".
        const std::string count =
            std::to_string(progress.skipped) +
            (m_analyzer.status().members.size() > poller::kMaxHosts ? "+" : "");
        m_report(events::SessionNotice{
            events::SessionNotice::Severity::Warning,
            base::phrase("Skipped {0} nodes outside the seeds' subnets, because a member list can "
                         "contain arbitrary addresses. To poll them, run \"poll --any-subnet\" in "
                         "the console or \"swimscope-node status --any-subnet\".",
                         count)});
    }
    if (progress.answered > 0 || !m_settings.settings.autoStart || !m_localNodeAddress.empty()) {
        return;
    }
    if (!m_settings.seedNames.empty() && m_diagnosed.insert(base::Endpoint{}).second) {
        schedule({}, [](ClusterMonitor& self) {
            for (const std::string& seed : self.m_settings.seedNames) {
                self.submitInternal(poller::CheckEndpoint{seed, {}});
            }
        });
    }
}

void ClusterMonitor::autoMeasureConnectivity() {
    const diagnosis::ClusterStatus& status = m_analyzer.status();
    const bool linkRelated =
        std::any_of(status.findings.begin(), status.findings.end(),
                    [](const diagnosis::Finding& finding) { return isLinkRelated(finding.cause); });
    if (linkRelated && status.members.size() <= kMaxAutoMeasureNodes && status.partitions.empty() &&
        (!m_lastMeasurement || m_loop.now() > *m_lastMeasurement + kAutoMeasureInterval)) {
        m_lastMeasurement = m_loop.now();
        submitInternal(poller::MeasureConnectivity{});
    }
}

base::Phrase ClusterMonitor::enableAddressLookup() {
    m_lookupEnabled = true;
    lookUpAddresses();
    return m_addressLookup.count() == 0
               ? base::phrase("Nothing to look up: no failed node has an unknown address")
               : base::counted(m_addressLookup.count(),
                               "Querying agents for the address of {0} node",
                               "Querying agents for the addresses of {0} nodes");
}

void ClusterMonitor::lookUpAddresses() {
    if (m_addressLookup.update(m_analyzer.status())) {
        for (poller::SendAppQuery& query : m_addressLookup.takeDueQueries(m_loop.now(), m_self)) {
            submitInternal(std::move(query));
        }
    }
}

/// Updates the poller's address in case this host has moved to another network.
void ClusterMonitor::updateSelfAddress() {
    m_analyzer.apply(diagnosis::LocalAddressesFound{interfaceAddresses()});
    if (const base::Endpoint self = selectSelfAddress(m_bound); self != m_self) {
        m_self = self;
        m_poller->setLocalAddresses(self, secondarySelfAddress());
    }
}

bool ClusterMonitor::isIdle() const {
    return m_idle && !needsAttention(m_analyzer.status());
}

void ClusterMonitor::tick() {
    m_analyzer.tick();
    if (m_settings.settings.emitMetrics) {
        reportTraffic();
    }
    if (const bool attention = needsAttention(m_analyzer.status());
        attention ? m_idle : m_idleSuppressed) {
        m_idleSuppressed = attention;
        restartPolling();
    }
    updateSelfAddress();
    if (m_sampling && !m_tcpFallback && m_analyzer.isUdpUnavailable()) {
        fallBackToTcp();
    }
    if (m_lookupEnabled) {
        lookUpAddresses();
    }
    if (m_settings.settings.autoMeasure || m_settings.settings.mode == AccessMode::Join) {
        autoMeasureConnectivity();
    }
}

void ClusterMonitor::reportTraffic() {
    const poller::Poller::Counters counters = m_poller->counters();
    if (counters != m_lastCounters) {
        m_lastCounters = counters;
        m_report(events::PollerMetrics{counters.fetches, counters.failed, counters.pings,
                                       counters.indirectProbes, counters.gossip,
                                       counters.datagramsSent, counters.bytesSent,
                                       counters.bytesReceived, counters.rejected});
    }
}

void ClusterMonitor::schedule(base::Duration delay, std::function<void(ClusterMonitor&)> work) {
    m_loop.after(delay, [weak = std::weak_ptr<ClusterMonitor*>(m_alive), work = std::move(work)] {
        if (const auto alive = weak.lock()) {
            work(**alive);
        }
    });
}

}  // namespace swimscope::session
