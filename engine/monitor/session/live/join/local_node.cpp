#include "engine/monitor/session/live/join/local_node.h"

#include <algorithm>
#include <utility>

#include "engine/common/base/redactor.h"
#include "engine/monitor/diagnosis/product/product_list.h"
#include "engine/monitor/poller/limits.h"
#include "engine/monitor/session/limits.h"
#include "engine/monitor/session/outbox/message_nodes.h"
#include "engine/node/swim/limits.h"
#include "engine/node/swim/membership/member_table.h"

namespace swimscope::session {

namespace {

/// Returns true if the event reports a membership change. A push/pull does not count, because its
/// changes are reported separately.
bool isMembershipEvent(const swim::Event& event) {
    const bool isProbeResult = std::holds_alternative<swim::ProbeAnswered>(event) ||
                               std::holds_alternative<swim::ProbeFailed>(event);
    const bool isDiagnostic = std::holds_alternative<swim::PeerInputRejected>(event) ||
                              std::holds_alternative<swim::HealthChanged>(event) ||
                              std::holds_alternative<swim::UdpBlocked>(event);
    const bool isCompletion = std::holds_alternative<swim::PushPullDone>(event) ||
                              std::holds_alternative<swim::CommandResult>(event);
    return !isProbeResult && !isDiagnostic && !isCompletion;
}

/// Returns true for events that a healthy node produces continuously.
bool isRoutineEvent(const swim::Event* event) {
    const auto* probe = std::get_if<swim::ProbeAnswered>(event);
    return (probe != nullptr && probe->kind == swim::ProbeKind::Direct) ||
           std::get_if<swim::PushPullDone>(event) != nullptr;
}

/// Returns the address at which this host can reach the local node. The advertise address may be
/// unreachable from here, for example behind NAT.
base::Endpoint findPollAddress(const base::Endpoint& advertised, const base::Endpoint& bound,
                               const Environment& environment) {
    if (std::ranges::count(environment.interfaces(), advertised.ip) > 0) {
        return advertised;
    }
    return {bound.ip.isUnspecified() ? base::IpAddress::v4(127, 0, 0, 1) : bound.ip, bound.port};
}

/// Links without a delay need no clock.
FaultInjector::Sources makeFaultlessLinks() {
    const auto ignore = [](const base::Endpoint&, base::BytesView) {};
    return {.now = [] { return base::Instant(); },
            .linkTo = [](const base::Endpoint&) { return LinkConditions(); },
            .onSent = ignore,
            .onReceived = ignore};
}

base::Phrase formatQueryResult(const app_protocols::QueryFinished& query) {
    const std::size_t acknowledged = query.responses + query.ackOnly.size();
    const std::size_t total = acknowledged + query.noReply.size();
    base::Phrase text = base::plural(total, "{0} of {1} node acknowledged, {2} responded",
                                     "{0} of {1} nodes acknowledged, {2} responded", acknowledged,
                                     total, query.responses);
    if (!query.noReply.empty()) {
        text = base::phrase("{0}; no response from {1}", text, base::formatList(query.noReply));
    }
    return text;
}

}  // namespace

LocalNode::LocalNode(CurrentSettings& settings, Environment& environment, ClusterMonitor& monitor,
                     EventOutbox& outbox, Listener& listener, NodeSetup setup,
                     std::shared_ptr<ClusterFilter> filter)
    : m_settings(settings),
      m_environment(environment),
      m_monitor(monitor),
      m_outbox(outbox),
      m_listener(listener),
      m_setup(std::move(setup)),
      m_filter(std::move(filter)) {}

base::Status LocalNode::create(std::unique_ptr<Transport> transport,
                               const base::Endpoint& advertised,
                               std::uint32_t previousIncarnation) {
    const LiveSettings& settings = m_config.settings;
    auto options = makeOptions(settings);
    auto security = makeSecurity(settings);
    if (!options) {
        return options.error();
    }
    if (!security) {
        return security.error();
    }
    if (m_setup.role != app_protocols::ClusterRole::None) {
        options->versions.dMax = std::to_underlying(m_setup.role);
    }
    if (m_config.context.tuneNode) {
        m_config.context.tuneNode(*options);
    }
    options->advertise = advertised;
    options->previousIncarnation = previousIncarnation;
    options->bulkEvents = true;
    if (settings.isDemo()) {
        // The demo's partition cannot cut an incoming connection; see FaultInjector.
        options->disableTcpPings = true;
    }
    options->lateAckTime = poller::kLateAckTime;
    options->peerFilter = m_filter;
    options->versions.pCur = security->protocolVersion = m_setup.protocolVersion;
    options->contacts = m_monitor.poller().contacts();
    if (settings.seeds.empty()) {
        // The first node of a cluster is its own seed.
        options->contacts->addSeed(options->advertise);
        options->contacts->addAdvertisedAddress(options->advertise, options->advertise);
    }
    if (base::Status status = options->validate(); !status) {
        return status;
    }
    m_warnings = SetupWarningDetector(options->advertise);
    app_protocols::AppOptions appOptions = makeAppOptions(settings, m_setup);
    appOptions.retransmitMult = options->retransmitMult;
    appOptions.seed = m_environment.drawSeed();
    auto protocol =
        diagnosis::knownProducts().find(m_setup.app).makeProtocol(std::move(appOptions));
    // The tags are larger in JSON than in the formats that checkSettings() has tried.
    if (base::Status status =
            settings.tags.empty() ? base::Status() : protocol->setTags(settings.tags);
        !status) {
        return status;
    }
    m_node = std::make_unique<app_protocols::AppNode>(
        *std::move(options), *std::move(security), std::move(protocol), m_environment.drawSeed());
    m_node->enableRawMessages();
    m_transport = std::move(transport);
    // The poller also probes the local node, and uses it as a helper.
    const auto isPoller = [&host = m_monitor.poller()](const base::Endpoint& peer, bool isTcp) {
        if (isTcp) {
            return host.transport().hasOutboundStream(peer);
        }
        // A poller on all interfaces reaches a node on loopback from a loopback address.
        const bool hasPollerIp = peer.ip == host.address().ip || peer.ip.isLoopback();
        return hasPollerIp && peer.port == host.address().port;
    };
    io::StateMachine* machine = m_node.get();
    if (m_setup.role != app_protocols::ClusterRole::None) {
        machine = &m_faults.emplace(*m_node, makeFaultlessLinks(), /*seed=*/0);
    }
    m_transport->attach(
        *machine,
        [node = m_node.get()]() -> const wire::Security& { return node->node().security(); },
        isPoller);
    return {};
}

void LocalNode::start(base::Instant now) {
    m_filter->renew(now);
    m_node->start(now);
    m_transport->start();
    setAdmitted(now, true);
}

void LocalNode::stop(base::Instant now) {
    cancelCommands();
    syncKeys();
    m_outbox.flushJournal().setDialing(false);
    m_outbox.flushJournal().setMember(false);
    m_monitor.detachLocalNode(now);
}

void LocalNode::freeze() {
    cancelCommands();
    m_faults.value().freeze();
    m_transport->flush();
}

void LocalNode::resume(base::Instant now) {
    m_filter->renew(now);
    m_faults.value().resume(now);
    m_transport->flush();
}

events::SessionStarted LocalNode::describe() const {
    const LiveSettings& settings = m_config.settings;
    return {.name = m_setup.name,
            .address = node().options().advertise,
            .app = std::string(m_node->protocol().name()),
            .label = settings.label,
            .encrypted = !settings.keys.empty(),
            .payloadLimits = payloadLimits(),
            .isMembersOnly = m_filter->admission() == ClusterFilter::Admission::MembersOnly};
}

void LocalNode::announceMetadata(base::Instant now, swim::CommandId id, bool overTcp) {
    const LiveSettings& settings = m_config.settings;
    (void)protocol().setMeta(settings.meta.value_or(base::Bytes()));
    if (!settings.meta) {
        (void)protocol().setTags(settings.tags);
    }
    submit(now, id, swim::UpdateNode{.pushPulls = overTcp ? swim::kAnnouncementPushPulls : 0});
}

bool LocalNode::isOwnView(const poller::MemberView& view) const {
    return isViewOf(view, m_setup.name, node().options().advertise);
}

void LocalNode::setAdmitted(base::Instant now, bool isAdmitted) {
    const base::Endpoint& advertised = node().options().advertise;
    if (isAdmitted == m_monitor.hasLocalNode()) {
        return;
    }
    m_outbox.flushJournal().setMember(isAdmitted);
    if (!isAdmitted) {
        m_monitor.detachLocalNode(now);
        m_monitor.ignoreLocalNode(m_setup.name, advertised);
        return;
    }
    const base::Endpoint address =
        findPollAddress(advertised, m_transport->localEndpoint(), m_environment);
    m_monitor.attachLocalNode(now, m_setup.name, address, [this, address](base::Instant at) {
        return m_view.makeView(at, *m_node, address);
    });
    // Peers may still list an earlier local node of that name as dead or left. Without the new
    // node's own member list, the analyzer would report that state.
    publishView(now);
}

void LocalNode::cancelCommands() {
    for (const swim::CommandId id : std::exchange(m_pendingCommands, {})) {
        m_outbox.reply(id, false,
                       base::phrase("Cannot finish the command: the local node has stopped"));
    }
}

void LocalNode::publishView(base::Instant now) {
    // The view has an index into the keys.
    syncKeys();
    m_view.publish(now, *m_node, m_monitor);
}

void LocalNode::syncKeys() {
    const wire::Security& security = node().security();
    m_settings.setKeys(security.keyring.keys());
    m_settings.setVerification(security.verifyIncoming, security.verifyOutgoing);
    base::registerKeys(m_config.settings.keys);
    m_monitor.poller().updateSecurity();
}

void LocalNode::submit(base::Instant now, swim::CommandId id, swim::Command command) {
    if (id < kInternalIds) {
        m_pendingCommands.insert(id);
    }
    if (std::holds_alternative<swim::Join>(command)) {
        m_dialId = id;
        m_outbox.flushJournal().setDialing(true);
    }
    m_node->submitCommand(now, id, std::move(command));
    m_transport->flush();
}

events::PayloadLimitsByKind LocalNode::payloadLimits() const {
    const swim::PayloadLimits limits = m_node->node().payloadLimits();
    return {limits, m_node->protocol().payloadLimit(limits, "application/octet-stream")};
}

base::Status LocalNode::sendQuery(base::Instant now, swim::CommandId id,
                                  const app_protocols::UserQuery& query) {
    const std::vector<std::string> recipients = findQueryRecipients(node(), query);
    auto broadcast =
        protocol().startQuery(now, query, {id, node().options().advertise, recipients});
    if (!broadcast) {
        return broadcast.error();
    }
    m_outbox.recipients().trackGossip({.id = id,
                                       .delivery = events::Delivery::Query,
                                       .bytes = broadcast->bytes,
                                       .recipients = recipients,
                                       .sender = m_setup.name});
    m_gossipedQueries.insert(id);
    submit(now, id, *std::move(broadcast));
    return {};
}

void LocalNode::injectGossip(base::Instant now, std::span<const poller::GossipMessage> messages) {
    const auto isLive = [&table = node().table()](const base::Endpoint& address) {
        bool isFound = false;
        table.forEach([&](swim::Slot row) {
            if (!isFound && wire::isLiveState(table.state(row))) {
                isFound = table.identity(row).address().isSameAddress(address);
            }
        });
        return isFound;
    };
    // The search is linear in the cluster size, so it runs once for the messages of one packet.
    const base::Endpoint* sender = nullptr;
    bool isAccepted = false;
    for (const poller::GossipMessage& message : messages) {
        if (!sender || *sender != message.from) {
            sender = &message.from;
            isAccepted = isLive(message.from);
        }
        if (isAccepted) {
            m_node->injectGossip(now, message.from, message.type, message.body);
            m_transport->flush();
        }
    }
}

bool LocalNode::drain(base::Instant now, bool isIdle) {
    bool isActive = false;
    std::vector<app_protocols::AppNode::AnyEvent> nodeEvents;
    do {
        m_node->takeEvents(nodeEvents);
        for (app_protocols::AppNode::AnyEvent& event : nodeEvents) {
            if (auto* message = std::get_if<app_protocols::AppNode::RawMessage>(&event)) {
                if (!message->decoded.empty()) {
                    isActive = true;
                }
                handleRawMessage(now, std::move(*message));
                continue;
            }
            auto* nodeEvent = std::get_if<swim::Event>(&event);
            if (nodeEvent) {
                const bool isConsumed = consumeQueryProgress(*nodeEvent);
                if (isConsumed) {
                    continue;
                }
            }
            if (!isRoutineEvent(nodeEvent)) {
                isActive = true;
            }
            if (nodeEvent) {
                handleNodeEvent(now, std::move(*nodeEvent), isIdle && !isActive);
            } else {
                handleAppEvent(std::get<app_protocols::AppEvent>(std::move(event)));
            }
        }
    } while (!nodeEvents.empty());
    syncKeys();
    return isActive;
}

bool LocalNode::consumeQueryProgress(const swim::Event& event) {
    const auto* result = std::get_if<swim::CommandResult>(&event);
    if (!result || !m_gossipedQueries.contains(result->id)) {
        return false;
    }
    if (result->final) {
        m_gossipedQueries.erase(result->id);
        m_outbox.recipients().recordTransmissions(*result);
    }
    return true;
}

void LocalNode::handleRawMessage(base::Instant now, app_protocols::AppNode::RawMessage message) {
    const swim::MessageReceived& received = message.received;
    m_outbox.recipients().handleUserMessage(now, received.bytes, received.via, [&] {
        return findOnlyNodeAt(node(), received.from, received.via);
    });
    std::vector<app_protocols::QueryFinished> finishedQueries;
    for (const app_protocols::AppEvent& event : message.decoded) {
        const auto* query = std::get_if<app_protocols::QueryReceived>(&event);
        if (query != nullptr && query->conflictsWith) {
            m_listener.handleNameClaim(*query->conflictsWith);
        } else if (const auto* finished = std::get_if<app_protocols::QueryFinished>(&event)) {
            finishedQueries.push_back(*finished);
        }
    }
    m_outbox.reportUserMessage(received, std::move(message.decoded),
                               [&] { return findSenderName(node(), received); });
    for (const app_protocols::QueryFinished& query : finishedQueries) {
        finishQuery(query);
    }
}

void LocalNode::finishQuery(const app_protocols::QueryFinished& query) {
    m_pendingCommands.erase(query.id);
    m_outbox.reply(query.id, query.noReply.empty(), formatQueryResult(query));
}

void LocalNode::handleAppEvent(app_protocols::AppEvent event) {
    if (const auto* finished = std::get_if<app_protocols::QueryFinished>(&event)) {
        finishQuery(*finished);
        return;
    }
    m_outbox.reportAppEvent(std::move(event));
}

void LocalNode::handleNodeEvent(base::Instant now, swim::Event event, bool isDeferred) {
    m_filter->handleNodeEvent(event);
    m_listener.handleNodeEvent(now, event);
    warn(m_warnings.onEvent(event));
    if (isMembershipEvent(event)) {
        m_monitor.polls().widen();
        m_view.handleChange(now, node().table());
    }
    if (const auto* suspected = std::get_if<swim::NodeSuspected>(&event)) {
        m_monitor.polls().checkSuspect(std::string(suspected->member.name()));
    }
    // JoinSupervisor handles a conflict over the local node's own name.
    const auto* conflict = std::get_if<swim::NodeNameConflict>(&event);
    if (conflict && conflict->existing.name() != m_setup.name) {
        m_monitor.nameConflicts().handleConflict(now, *conflict);
    }
    if (isAdmitted()) {
        m_monitor.analyzer().handle(now, event);
    }
    if (auto* joined = std::get_if<swim::NodeJoined>(&event)) {
        m_outbox.batchJoins({std::move(joined->member)});
        return;
    }
    if (auto* batch = std::get_if<swim::NodeJoinBatch>(&event)) {
        for (const swim::Member& member : batch->members) {
            warn(m_warnings.onMember(member));
        }
        m_outbox.batchJoins(std::move(batch->members));
        return;
    }
    if (const auto* result = std::get_if<swim::CommandResult>(&event)) {
        if (result->final && result->id == m_dialId) {
            m_outbox.flushJournal().setDialing(false);
        }
        if (!m_pendingCommands.contains(result->id)) {
            return;
        }
        if (result->final) {
            m_pendingCommands.erase(result->id);
        }
    } else if (const auto* left = std::get_if<swim::NodeLeft>(&event)) {
        if (left->member.name() == m_setup.name) {
            m_monitor.analyzer().reportFinalLeave(now);
        }
    } else if (const auto* exchange = std::get_if<swim::PushPullDone>(&event)) {
        if (m_monitor.poller().transport().hasOutboundStream(exchange->peer)) {
            return;
        }
    } else if (const auto* ack = std::get_if<swim::ProbeAnswered>(&event)) {
        // An ack under the local node's name is a name conflict, which is reported as a finding.
        if (ack->node == m_setup.name) {
            return;
        }
    }
    if (isDeferred) {
        m_outbox.defer(std::move(event));
    } else {
        m_outbox.report(std::move(event));
    }
}

void LocalNode::tick(base::Instant now) {
    publishView(now);
    // Serf's payload is a network coordinate, which would become stale. Agents accept an empty one.
    auto ackPayload = usesSerfProtocol(protocol().name()) ? std::nullopt : protocol().ackPayload();
    const base::Status status = m_transport->startFallbackResponder(node(), std::move(ackPayload));
    if (!status) {
        warn(status.error().phrase());
    }
    warn(m_warnings.onMetrics(node().counters(), m_transport->droppedPackets()));
    m_monitor.poller().addLocalNodeTraffic(m_countedTraffic, node().counters());
    m_countedTraffic = node().counters();
    if (m_config.settings.emitMetrics) {
        const events::NodeMetrics metrics = collectMetrics();
        if (!(metrics.counters == m_lastMetrics.counters) || metrics.lost != m_lastMetrics.lost ||
            !(metrics.payloadLimits == m_lastMetrics.payloadLimits)) {
            m_lastMetrics = metrics;
            m_outbox.report(metrics);
        }
    }
}

base::Duration LocalNode::prepareNextTick(base::Instant now) {
    m_filter->renew(now);
    const auto probe = node().timerSnapshot().nextProbe;
    if (!probe || node().options().probeInterval % kTickInterval != base::Duration::zero()) {
        return kTickInterval;
    }
    base::Duration pause = (*probe - kTickBeforeProbe - now) % kTickInterval;
    while (pause < kTickInterval / 10) {
        pause += kTickInterval;
    }
    if (node().table().size() <= kSmallCluster) {
        m_transport->pauseFallbackResponder(pause + kEngineStallThreshold);
    }
    return pause;
}

events::NodeMetrics LocalNode::collectMetrics() const {
    return {node().counters(),     0, m_transport->droppedPackets(),
            node().countByState(), 0, node().security().encryptionEnabled(),
            payloadLimits()};
}

void LocalNode::warn(const std::optional<base::Phrase>& warning) {
    if (warning) {
        m_outbox.notify(events::SessionNotice::Severity::Warning, *warning);
    }
}

}  // namespace swimscope::session
