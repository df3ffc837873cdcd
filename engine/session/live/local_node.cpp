#include "engine/session/live/local_node.h"

#include <algorithm>
#include <utility>

#include "engine/base/redactor.h"
#include "engine/poller/limits.h"
#include "engine/products/products.h"
#include "engine/session/limits.h"
#include "engine/session/live/message_nodes.h"
#include "engine/swim/membership/member_table.h"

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
base::Endpoint findPollAddress(const NodeAddress& address, const Environment& environment) {
    const base::Endpoint& bound = address.bound();
    if (std::ranges::count(environment.interfaces(), address.advertised().ip) > 0) {
        return address.advertised();
    }
    return {bound.ip.isUnspecified() ? base::IpAddress::v4(127, 0, 0, 1) : bound.ip, bound.port};
}

events::PayloadLimitsByKind findPayloadLimits(const app_protocols::AppNode& node) {
    const swim::PayloadLimits limits = node.node().payloadLimits();
    return {limits, node.protocol().payloadLimit(limits, "application/octet-stream")};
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

LocalNode::LocalNode(SessionConfig& config, Environment& environment, ClusterMonitor& monitor,
                     EventOutbox& outbox, JoinCrashDetector& crashes, JoinOptions options)
    : m_config(config),
      m_environment(environment),
      m_monitor(monitor),
      m_outbox(outbox),
      m_crashes(crashes),
      m_machine(config, environment, std::move(options)) {}

base::Status LocalNode::createNode(std::vector<base::Endpoint> listen) {
    const LiveSettings& settings = m_config.settings;
    m_transport.reset();
    auto transport = m_environment.openTransport(listen);
    if (!transport && (settings.bind.empty() || m_node)) {
        // Fall back to any free port. An agent on this host may be using the default port, or
        // another process may have taken the previous port during a restart.
        listen.front().port = 0;
        transport = m_environment.openTransport(listen);
    }
    auto options = makeOptions(settings);
    auto security = makeSecurity(settings);
    if (!transport) {
        return base::Error{transport.error()};
    }
    if (!options) {
        return base::Error{options.error()};
    }
    if (!security) {
        return base::Error{security.error()};
    }
    if (m_config.context.tuneNode) {
        m_config.context.tuneNode(*options);
    }
    m_machine.setBound((*transport)->localEndpoint());
    options->advertise = m_machine.address().advertised();
    options->bulkEvents = true;
    options->lateAckTime = poller::kLateAckTime;
    options->peerFilter = m_machine.filter();
    const NodeSetup setup = m_machine.setup();
    options->versions.pCur = security->protocolVersion = setup.protocolVersion;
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
    app_protocols::AppOptions appOptions = makeAppOptions(settings, setup);
    appOptions.retransmitMult = options->retransmitMult;
    appOptions.seed = m_environment.drawSeed();
    auto protocol = products::all().find(setup.app).makeProtocol(std::move(appOptions));
    if (m_node && m_machine.hadPeers()) {
        // Peers ignore a message that is not newer than those of the previous node.
        options->previousIncarnation = node().timerSnapshot().incarnation;
        protocol->advanceLamportTimes(m_node->protocol().lamportTimes());
    }
    // The tags are larger in JSON than in the formats that checkSettings() has tried.
    if (base::Status status =
            settings.tags.empty() ? base::Status() : protocol->setTags(settings.tags);
        !status) {
        return status;
    }
    m_node = std::make_unique<app_protocols::AppNode>(
        *std::move(options), *std::move(security), std::move(protocol), m_environment.drawSeed());
    m_node->enableRawMessages();
    m_gossipedQueries.clear();
    m_countedTraffic = {};
    m_withheldJoin.clear();
    m_transport = *std::move(transport);
    // The poller also probes the local node, and uses it as a helper.
    const auto isPoller = [&host = m_monitor.poller()](const base::Endpoint& peer, bool isTcp) {
        return isTcp ? host.transport().hasOutboundStream(peer) : peer == host.address();
    };
    m_transport->attach(
        *m_node,
        [node = m_node.get()]() -> const wire::Security& { return node->node().security(); },
        isPoller);
    return {};
}

void LocalNode::start(base::Instant now) {
    const AddressChoice& address = m_machine.address().choice();
    const bool isNewAddress = address.address != m_lastStarted.address;
    reportStarted();
    if (isNewAddress) {
        warn(address.warning);
    }
    if (isNewAddress && address.note) {
        m_outbox.notify(events::SessionNotice::Severity::Info, *address.note);
    }
    m_node->start(now);
    m_transport->start();
    m_machine.start(context(now));
    if (m_machine.isAdmitted()) {
        attachToMonitor(now);
    } else {
        m_monitor.ignoreLocalNode(m_config.settings.name, m_machine.address().advertised());
    }
}

void LocalNode::reportStarted() {
    const LiveSettings& settings = m_config.settings;
    const bool isDetecting =
        settings.app == "auto" && m_machine.isPlanning() && !settings.seeds.empty();
    const events::SessionStarted started{settings.name,
                                         m_machine.address().advertised(),
                                         isDetecting ? "auto" : std::string(protocol().name()),
                                         settings.label,
                                         !settings.keys.empty(),
                                         findPayloadLimits(*m_node)};
    // A restart that changes none of these is of no interest to the user.
    if (started.name != m_lastStarted.name || started.address != m_lastStarted.address ||
        started.app != m_lastStarted.app) {
        m_lastStarted = started;
        m_outbox.report(started);
    }
}

void LocalNode::attachToMonitor(base::Instant now) {
    const base::Endpoint address = findPollAddress(m_machine.address(), m_environment);
    m_monitor.attachLocalNode(
        now, m_config.settings.name, address,
        [this, address](base::Instant at) { return m_view.makeView(at, *m_node, address); });
    // Peers may still list an earlier local node of that name as dead or left. Without the new
    // node's own member list, the analyzer would report that state.
    publishView(now);
}

void LocalNode::cancelCommands() {
    for (const swim::CommandId waiting : m_machine.cancelCommands()) {
        m_pendingCommands.insert(waiting);
    }
    releaseNode();
}

void LocalNode::releaseNode() {
    for (const swim::CommandId id : std::exchange(m_pendingCommands, {})) {
        m_outbox.reply(id, false,
                       base::phrase("Cannot finish the command: the local node has stopped"));
    }
    m_pendingSeeds.clear();
}

void LocalNode::storeSecurity() {
    const wire::Security& security = node().security();
    m_config.settings.keys = security.keyring.keys();
    base::registerKeys(m_config.settings.keys);
    m_config.settings.verifyIncoming = security.verifyIncoming;
    m_config.settings.verifyOutgoing = security.verifyOutgoing;
}

std::optional<base::Instant> LocalNode::deadline() const {
    const auto machine = m_machine.deadline();
    const auto view = m_view.deadline();
    if (machine && view) {
        return std::min(machine, view);
    }
    return machine ? machine : view;
}

base::Status LocalNode::expire(base::Instant now) {
    const auto* restarting = m_machine.in<join::Restarting>();
    if (restarting == nullptr) {
        publishView(now);
        m_machine.expire(context(now));
        return {};
    }
    releaseNode();
    if (std::string name = m_machine.setup().name; name != m_config.settings.name) {
        m_outbox.notify(
            events::SessionNotice::Severity::Info,
            base::phrase(
                "Joining as {0}, because {1}.", name,
                products::all().find(m_machine.detectedApp()).traits().join.lastNameReason));
        m_monitor.detachLocalNode(now);
        m_config.settings.name = std::move(name);
    }
    base::Status status = createNode(m_machine.address().listenAddresses(restarting->port));
    if (status) {
        start(now);
    }
    return status;
}

void LocalNode::apply(base::Instant now, join::Input input) {
    m_machine.apply(context(now), std::move(input));
}

void LocalNode::submit(base::Instant now, swim::CommandId id, swim::Command command) {
    if (id < kInternalIds) {
        m_pendingCommands.insert(id);
        if (const auto* request = std::get_if<swim::Join>(&command)) {
            m_pendingSeeds[id] = request->seeds;
        }
    }
    m_node->submitCommand(now, id, std::move(command));
    m_transport->flush();
}

base::Status LocalNode::sendQuery(base::Instant now, swim::CommandId id,
                                  const app_protocols::UserQuery& query) {
    const std::vector<std::string> recipients = findQueryRecipients(node(), query);
    auto broadcast =
        protocol().startQuery(now, query, {id, node().options().advertise, recipients});
    if (!broadcast) {
        return base::Error{broadcast.error()};
    }
    m_outbox.recipients().trackGossip(now,
                                      {id, events::Delivery::Query, broadcast->bytes, recipients});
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
        for (JoinAction& action : m_machine.takeActions()) {
            perform(now, std::move(action));
        }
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
    storeSecurity();
    // Until the node is admitted, the cluster is displayed from the polled member lists only.
    if (m_machine.isAdmitted() != m_monitor.hasLocalNode()) {
        if (m_machine.isAdmitted()) {
            attachToMonitor(now);
        } else {
            m_monitor.detachLocalNode(now);
            m_monitor.ignoreLocalNode(m_config.settings.name, m_machine.address().advertised());
        }
    }
    return isActive;
}

void LocalNode::perform(base::Instant now, JoinAction action) {
    if (auto* command = std::get_if<NodeCommand>(&action)) {
        submit(now, command->id, std::move(command->command));
    } else if (auto* request = std::get_if<poller::PollerCommand>(&action)) {
        m_monitor.submitInternal(std::move(*request));
    } else if (std::holds_alternative<PollNow>(action)) {
        syncKeys();
        m_monitor.resumePolling(now);
        m_monitor.polls().requestPoll();
    } else if (const auto* lookup = std::get_if<LookUpName>(&action)) {
        m_monitor.submitInternal(poller::SendAppQuery{
            lookup->agent,
            app_protocols::encodeAddressQuery(m_config.settings.name, lookup->queryLTime,
                                              static_cast<std::uint32_t>(m_environment.drawSeed()),
                                              m_monitor.poller().address()),
            static_cast<std::uint8_t>(app_protocols::SerfType::QueryResponse)});
    } else if (std::holds_alternative<ReportStarted>(action)) {
        reportStarted();
        m_outbox.batchJoins(std::exchange(m_withheldJoin, {}));
    } else {
        m_outbox.report(std::get<events::SessionEvent>(std::move(action)));
    }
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
    m_outbox.recipients().handleUserMessage(
        now, received.bytes, [&] { return findOnlyNodeAt(node(), received.from, received.via); });
    std::vector<app_protocols::QueryFinished> finishedQueries;
    for (const app_protocols::AppEvent& event : message.decoded) {
        const auto* query = std::get_if<app_protocols::QueryReceived>(&event);
        if (query != nullptr && query->conflictsWith) {
            apply(now, join::NameClaimed{*query->conflictsWith});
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
        m_outbox.report(event);
        finishQuery(*finished);
        return;
    }
    m_outbox.reportAppEvent(std::move(event));
}

void LocalNode::handleNodeEvent(base::Instant now, swim::Event event, bool isDeferred) {
    m_machine.handleNodeEvent(context(now), event);
    warn(m_warnings.onEvent(event));
    if (m_machine.isProgramUnknown()) {
        m_crashes.handleNodeEvent(now, event);
    }
    if (isMembershipEvent(event)) {
        m_monitor.polls().widen();
        m_view.handleChange(now, node().table());
    }
    if (const auto* suspected = std::get_if<swim::NodeSuspected>(&event)) {
        m_monitor.polls().checkSuspect(std::string(suspected->member.name()));
    }
    if (m_machine.isAdmitted()) {
        m_monitor.analyzer().handle(now, event);
    }
    if (m_machine.isPlanning() && std::holds_alternative<swim::NodeLeft>(event)) {
        return;
    }
    if (auto* joined = std::get_if<swim::NodeJoined>(&event)) {
        if (m_machine.isPlanning()) {
            m_withheldJoin = {std::move(joined->member)};
            return;
        }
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
        if (!m_pendingCommands.contains(result->id)) {
            return;
        }
        if (result->final) {
            m_pendingCommands.erase(result->id);
            if (const auto seeds = m_pendingSeeds.extract(result->id); seeds && result->ok) {
                addSeeds(m_config.settings, seeds.mapped());
            }
        }
    } else if (const auto* exchange = std::get_if<swim::PushPullDone>(&event)) {
        if (m_transport->hasOutboundStream(exchange->peer)) {
            apply(now, join::SelfConnected{});
        } else if (m_monitor.poller().transport().hasOutboundStream(exchange->peer)) {
            return;
        }
    } else if (const auto* ack = std::get_if<swim::ProbeAnswered>(&event)) {
        // An ack under the local node's name is a name conflict, which is reported as a finding.
        if (ack->node == m_config.settings.name) {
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
    if (!m_machine.in<join::Left>()) {
        publishView(now);
    }
    if (m_machine.filter()->isAnsweringProbes()) {
        // Serf's payload is a network coordinate, which would become stale. Agents accept an empty
        // one.
        auto ackPayload =
            usesSerfProtocol(protocol().name()) ? std::nullopt : protocol().ackPayload();
        if (const auto status = m_transport->startFallbackResponder(node(), std::move(ackPayload));
            !status) {
            warn(status.error().phrase());
        }
    }
    apply(now, join::Tick{});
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
    m_machine.confirmAwake(now);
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
    return {node().counters(),         0, m_transport->droppedPackets(),
            node().countByState(),     0, node().security().encryptionEnabled(),
            findPayloadLimits(*m_node)};
}

void LocalNode::warn(const std::optional<base::Phrase>& warning) {
    if (warning) {
        m_outbox.notify(events::SessionNotice::Severity::Warning, *warning);
    }
}

}  // namespace swimscope::session
