#include "engine/session/lab/lab_engine.h"

#include <algorithm>
#include <utility>

#include "engine/session/lab/live_run.h"
#include "engine/session/lab/message_parts.h"
#include "engine/session/lab/simulated_run.h"
#include "engine/session/limits.h"
#include "engine/session/sent_message.h"
#include "engine/sim/script/fault_text.h"

namespace swimscope::session {

namespace {

events::PayloadLimitsByKind nodePayloadLimits(const swim::Node& node) {
    return {node.payloadLimits(), node.payloadLimits()};
}

/// Returns the name of the host at `address`, or an empty string if the address is unknown.
std::string hostNameForAddress(const sim::LabWorld& world, const base::Endpoint& address) {
    const sim::HostId host = world.findSender(address);
    return host == sim::kNoHost ? std::string() : world.truth().host(host).name;
}

/// Converts a raw user message into the decoded application event that the GUI and CLI display.
/// Other events are returned unchanged.
events::SessionEvent toAppEvent(const events::SessionEvent& event, const sim::LabWorld& world) {
    const auto* swimEvent = std::get_if<swim::Event>(&event);
    const auto* received =
        swimEvent != nullptr ? std::get_if<swim::MessageReceived>(swimEvent) : nullptr;
    if (received == nullptr) {
        return event;
    }
    apps::AppMessage message;
    message.from = received->from;
    message.sender = hostNameForAddress(world, received->from);
    message.via = received->via;
    message.bytes = received->bytes;
    message.kind = "text";
    return apps::AppEvent(std::move(message));
}

events::SessionStarted makeStartedEvent(const LabSettings& given, const sim::LabWorld& world) {
    const sim::SecurityConfig& secrets = world.options().security;
    events::SessionStarted started;
    started.name = world.truth().host(1).name;
    started.address = world.addressOf(1);
    started.app = given.live ? given.app : "plain";
    started.label = secrets.label;
    started.encrypted = !secrets.keys.empty();
    // All nodes have the same message size limits, so use those of the first node. In a lab on real
    // sockets, that node may not be running yet, in which case the limits are reported later.
    if (const swim::Node* node = world.node(1)) {
        started.payloadLimits = nodePayloadLimits(*node);
    }
    return started;
}

}  // namespace

LabEngine::LabEngine(net::Loop& loop, LabConfig settings, Sink sink)
    : m_loop(loop), m_config(std::move(settings)), m_sink(std::move(sink)) {
    LabRunListener& listener = *this;
    if (m_config.settings.live) {
        m_run = std::make_unique<LiveRun>(m_loop, m_config, listener);
    } else {
        m_run = std::make_unique<SimulatedRun>(m_loop, m_config, listener);
    }
}

LabEngine::~LabEngine() = default;

base::Status LabEngine::bind() {
    // Creating a large cluster is slow, so the engine thread does it later. Until then, publish a
    // frame (display snapshot) without nodes.
    auto empty = std::make_shared<LabFrame>();
    empty->identities = std::make_shared<const std::vector<LabIdentity>>();
    empty->reportedStates = std::make_shared<const std::vector<LabReportedState>>();
    empty->marks = std::make_shared<const std::vector<sim::TimelineMark>>();
    empty->branches = std::make_shared<const std::vector<LabBranch>>();
    empty->script = m_config.script;
    empty->decisions = m_decisionLog.decisions();
    m_frames.publish(std::move(empty), {}, {});
    base::Status status = m_run->bind();
    if (status && m_run->isLive()) {
        publishFrame();
    }
    return status;
}

void LabEngine::start() {
    m_run->createWorld();
    publishFrame();
    reportEvent(makeStartedEvent(m_config.settings, world()));
    m_run->start();
    announceViewpoint({});
    tick();
    scheduleAdvance();
}

void LabEngine::execute(swim::CommandId id, const SessionCommand& command) {
    if (auto sent = describeSentMessage(id, command)) {
        reportEvent(*std::move(sent));
    }
    dispatch(id, command);
    scheduleAdvance();
}

void LabEngine::execute(swim::CommandId id, const LabCommand& command) {
    dispatch(id, command);
    scheduleAdvance();
}

void LabEngine::finish(const std::function<void()>& done) {
    reportEvent(events::SessionEnded{base::phrase("the lab was closed")});
    m_timers.cancel();
    m_run->close();
    done();
}

events::MemberListing LabEngine::memberListing() const {
    events::MemberListing listing;
    listing.members = viewpointMembers(world(), m_run->journal(), m_viewpoint);
    return listing;
}

void LabEngine::onNodeEvent(sim::HostId observer, const events::SessionEvent& event) {
    if (m_viewpoint != sim::kNoHost && observer != m_viewpoint) {
        return;
    }
    const auto* swimEvent = std::get_if<swim::Event>(&event);
    if (swimEvent != nullptr) {
        m_decisionLog.add(sim::makeDecision(world(), observer, *swimEvent));
    }
    if (m_viewpoint == sim::kNoHost) {
        return emitEvent(observer, toAppEvent(event, world()));
    }
    reportEvent(toAppEvent(event, world()));
    if (swimEvent != nullptr) {
        const std::string& name = world().truth().host(observer).name;
        if (auto suspected = m_status.handleEvent(world().now(), name, *swimEvent)) {
            reportEvent(*std::move(suspected));
        }
    } else if (const auto* serf =
                   std::get_if<apps::StatusChanged>(std::get_if<apps::AppEvent>(&event))) {
        m_status.setSerfStatus(*serf);
    }
}

void LabEngine::emitEvent(sim::HostId observer, events::SessionEvent event) {
    m_sink({observer, world().now(), m_run->wallClockTime(), std::move(event)});
}

void LabEngine::reportEvent(events::SessionEvent event) {
    emitEvent(/*observer=*/0, std::move(event));
}

void LabEngine::reply(swim::CommandId id, bool ok, base::LocalizedText text) {
    m_dirty = true;
    if (m_run->isLive()) {
        // Publish the new frame (display snapshot) before the command's result, so that a caller
        // who receives the result also sees its effect.
        checkViewpointRestart();
        publishFrame();
    }
    reportEvent(swim::Event(swim::CommandResult{id, /*final=*/true, ok, std::move(text), {}}));
}

void LabEngine::onSeek(base::Instant undoneFrom) {
    if (m_viewpoint > world().truth().size()) {
        m_viewpoint = sim::kNoHost;
    }
    m_inspection = nullptr;
    m_dirty = true;
    m_frameBuilder.reset();
    events::ViewpointChanged change;
    change.reason = events::ViewpointChanged::Reason::Jump;
    change.undoneFrom = undoneFrom;
    announceViewpoint(std::move(change));
}

void LabEngine::refresh() {
    m_dirty = true;
    const bool changed = m_reported.stateChanges != m_run->journal().stateTally().revision() ||
                         m_reported.hosts != world().truth().size();
    // When the user views the lab from one node, that node's events keep the status up to date. The
    // list combined from all nodes has no such events.
    if (m_viewpoint == sim::kNoHost && changed) {
        applyMemberList();
    }
    reportStatus();
    reportMetrics();
}

const swim::Node* LabEngine::viewpointNode() const {
    return m_viewpoint == sim::kNoHost ? nullptr : world().node(m_viewpoint);
}

std::uint32_t LabEngine::viewpointGeneration() const {
    return viewpointNode() != nullptr ? world().truth().host(m_viewpoint).generation : 0;
}

void LabEngine::checkViewpointRestart() {
    if (m_viewpoint != sim::kNoHost && viewpointGeneration() != m_reported.generation) {
        announceViewpoint({});
    }
}

void LabEngine::announceViewpoint(events::ViewpointChanged change) {
    change.simulated = !m_run->isLive();
    if (m_viewpoint != sim::kNoHost) {
        change.name = world().truth().host(m_viewpoint).name;
        change.address = world().addressOf(m_viewpoint);
    }
    m_reported.generation = viewpointGeneration();
    m_decisionLog.assign(m_run->journal().decisions().forObserver(m_viewpoint));
    reportEvent(std::move(change));
    m_status = {};
    applyMemberList();
    reportStatus();
    reportMetrics();
}

void LabEngine::reportStatus() {
    if (auto status = m_status.takeStatus(world().now())) {
        reportEvent(events::StatusUpdated{std::move(status), /*isLabView=*/true});
    }
}

void LabEngine::applyMemberList() {
    m_status.applyMemberList(world().now(), memberListing().members);
    m_reported.stateChanges = m_run->journal().stateTally().revision();
    m_reported.hosts = world().truth().size();
}

void LabEngine::reportMetrics(swim::CommandId id) {
    if (const swim::Node* node = viewpointNode()) {
        events::NodeMetrics metrics;
        metrics.counters = node->counters();
        metrics.dropped = m_dropped();
        metrics.lost = world().datagramsLost(m_viewpoint);
        metrics.members = node->countByState();
        metrics.id = id;
        metrics.encrypted = node->security().encryptionEnabled();
        metrics.payloadLimits = nodePayloadLimits(*node);
        reportEvent(metrics);
    }
}

/// Reports the current state about once per second while the lab is running.
void LabEngine::tick() {
    if (m_run->isRunning()) {
        refresh();
    }
    m_timers.after(kTickInterval, [this] { tick(); });
}

void LabEngine::scheduleAdvance() {
    if (!m_advanceScheduled) {
        m_advanceScheduled = true;
        m_timers.after({}, [this] { advance(); });
    }
}

void LabEngine::advance() {
    m_advanceScheduled = false;
    m_run->runTimeSlice();
    checkViewpointRestart();
    const base::Instant now = m_loop.now();
    if (now >= m_frames.nextFrameTime() && (m_dirty || m_run->needsNewFrame())) {
        reportStatus();
        publishFrame();
    }
    if (m_dirty || m_run->needsNewFrame()) {
        constexpr base::Duration kShortest = std::chrono::milliseconds(1);
        m_advanceScheduled = true;
        m_timers.after(m_run->isBusy()
                           ? base::Duration{}
                           : std::clamp(m_frames.nextFrameTime() - now, kShortest, kFrameInterval),
                       [this] { advance(); });
    }
}

void LabEngine::publishFrame() {
    const base::Instant begin = m_loop.now();
    auto frame = m_frameBuilder.build(world(), m_run->journal(), m_viewpoint);
    frame->live = m_run->isLive();
    frame->script = m_config.script;
    frame->inspection = m_inspection;
    frame->decisions = m_decisionLog.explainPending([this](sim::HostId host) {
        return LabDecisionLog::NodeContext{
            world().truth().host(host).name, &world().options().optionsFor(host),
            [this](const base::Endpoint& address) { return hostNameForAddress(world(), address); },
            world().truth().host(host).nodeName};
    });
    m_run->fillFrame(*frame);
    m_frames.publish(std::move(frame), begin, m_loop.now());
    m_dirty = false;
}

void LabEngine::dispatch(swim::CommandId id, const LabCommand& command) {
    if (const auto* run = std::get_if<ApplyAction>(&command)) {
        applyAction(id, run->action);
    } else if (const auto* set = std::get_if<SetViewpoint>(&command)) {
        setViewpoint(id, set->host);
    } else if (const auto* request = std::get_if<InspectPacket>(&command)) {
        inspectMessage(id, request->serial);
    } else {
        m_run->executePlaybackCommand(id, command);
    }
}

void LabEngine::dispatch(swim::CommandId id, const SessionCommand& command) {
    const auto* broadcast = std::get_if<BroadcastCommand>(&command);
    const auto* send = std::get_if<SendCommand>(&command);
    if (!m_run->isLive() && ((broadcast && broadcast->envelope) || (send && send->envelope))) {
        reply(id, false, base::phrase("Cannot send: simulated nodes do not support envelopes."));
    } else if (std::holds_alternative<MembersCommand>(command)) {
        reportMembers(id);
    } else if (std::holds_alternative<HealthCommand>(command)) {
        reportHealth(id);
    } else if (std::holds_alternative<LeaveCommand>(command)) {
        applyFaultToViewpoint(id, [](sim::HostId host) { return sim::LeaveGracefully{host}; });
    } else if (broadcast != nullptr) {
        applyFaultToViewpoint(id, [&](sim::HostId host) {
            return sim::BroadcastText{host, broadcast->payload, broadcast->envelope};
        });
    } else if (const auto* set = std::get_if<SetMetaCommand>(&command)) {
        applyFaultToViewpoint(id, [&](sim::HostId host) { return sim::SetMeta{host, set->meta}; });
    } else if (send != nullptr) {
        const sim::HostId from = requireViewpoint(id);
        if (from != sim::kNoHost) {
            applyFaultToNode(id, send->node, [&](sim::HostId to) {
                return sim::SendText{from, to, send->payload, send->reliable, send->envelope};
            });
        }
    } else if (const auto* kill = std::get_if<KillNodeCommand>(&command)) {
        applyFaultToNode(id, kill->node, [](sim::HostId host) { return sim::Kill{host}; });
    } else if (const auto* restart = std::get_if<RestartNodeCommand>(&command)) {
        applyFaultToNode(id, restart->node, [](sim::HostId host) {
            return sim::Restart{host, /*newAddress=*/false, std::nullopt};
        });
    } else if (!m_run->supports(command)) {
        reply(id, false,
              m_run->isLive() ? base::phrase("this command is not supported in a live lab")
                              : base::phrase("this command is not supported in a simulation"));
    } else if (const sim::HostId host = requireViewpoint(id); host != sim::kNoHost) {
        m_run->sendToNode(id, host, command);
    }
}

void LabEngine::applyAction(swim::CommandId id, const sim::LabAction& action) {
    if (const base::Status status = m_run->applyAction(action); !status) {
        return reply(id, false, status.error());
    }
    const auto* fault = std::get_if<sim::Fault>(&action);
    const auto nameOf = [this](sim::HostId host) { return world().truth().host(host).name; };
    reply(id, true,
          base::verbatim(fault != nullptr ? sim::formatFault(*fault, nameOf)
                                          : sim::formatAction(action)));
}

template <typename MakeFault>
void LabEngine::applyFaultToViewpoint(swim::CommandId id, MakeFault makeFault) {
    if (const sim::HostId host = requireViewpoint(id); host != sim::kNoHost) {
        applyAction(id, sim::Fault(makeFault(host)));
    }
}

template <typename MakeFault>
void LabEngine::applyFaultToNode(swim::CommandId id, const std::string& name, MakeFault makeFault) {
    if (const sim::HostId host = world().truth().find(name); host != sim::kNoHost) {
        applyAction(id, sim::Fault(makeFault(host)));
    } else {
        reply(id, false, base::phrase("unknown node \"{0}\"", name));
    }
}

void LabEngine::setViewpoint(swim::CommandId id, sim::HostId host) {
    if (host > world().truth().size()) {
        return reply(id, false, base::phrase("node {0} does not exist", host));
    }
    if (host != sim::kNoHost && world().truth().host(host).external) {
        return reply(
            id, false,
            base::phrase("{0} is an external node; its member list is on the Member views page",
                         world().truth().host(host).name));
    }
    m_viewpoint = host;
    announceViewpoint({});
    reply(id, true,
          host == sim::kNoHost
              ? base::phrase("viewpoint set to all nodes")
              : base::phrase("viewpoint set to {0}", world().truth().host(host).name));
}

void LabEngine::inspectMessage(swim::CommandId id, std::uint64_t serial) {
    if (serial == 0) {
        m_inspection = nullptr;
        return reply(id, true, base::phrase("packet selection cleared"));
    }
    auto inspection = std::make_shared<LabInspection>();
    inspection->serial = serial;
    inspection->notInFlight = true;
    world().forEachMessage([&](const sim::MessageView& message) {
        if (message.serial == serial) {
            inspection->notInFlight = false;
            inspection->message = sim::toLabMessage(message);
            inspection->parts =
                decodeMessageParts(message.bytes, world().options().security.toWireSecurity());
        }
    });
    const bool missing = inspection->notInFlight;
    m_inspection = std::move(inspection);
    reply(id, !missing,
          missing ? base::phrase("the packet is no longer in flight")
                  : base::phrase("packet selected"));
}

void LabEngine::reportMembers(swim::CommandId id) {
    events::MemberListing all = memberListing();
    const std::size_t count = all.members.size();
    all.id = id;
    reportEvent(std::move(all));
    reply(id, true, base::counted(count, "{0} node", "{0} nodes"));
}

void LabEngine::reportHealth(swim::CommandId id) {
    const sim::HostId host = requireViewpoint(id);
    if (host == sim::kNoHost) {
        return;
    }
    const swim::Node* node = world().node(host);
    if (node == nullptr) {
        return reply(id, false,
                     base::phrase("{0} is not running", world().truth().host(host).name));
    }
    reportMetrics(id);
    reply(id, true, base::phrase("health score {0}", node->counters().health));
}

sim::HostId LabEngine::requireViewpoint(swim::CommandId id) {
    if (m_viewpoint == sim::kNoHost) {
        reply(id, false, base::phrase("this command requires a single node as the viewpoint"));
    }
    return m_viewpoint;
}

}  // namespace swimscope::session
