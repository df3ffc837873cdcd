#include "engine/session/lab/live_run.h"

#include <utility>

#include "engine/base/seed.h"
#include "engine/session/lab/example_programs.h"
#include "engine/session/settings.h"

namespace swimscope::session {

namespace {

LiveClusterOptions makeClusterOptions(const LabConfig& settings) {
    LiveClusterOptions options;
    options.cluster = settings.script->cluster;
    options.app = settings.settings.app;
    options.address = *base::IpAddress::parse(settings.settings.bind);
    return options;
}

/// Returns instructions for joining the lab, including a command line to copy.
base::Phrase formatJoinInstructions(const LabJoinInfo& joinInfo, const std::string& app) {
    const std::string address = joinInfo.address.toString();
    const std::string bind = joinInfo.openToNetwork ? "" : "--bind 127.0.0.1:7950 ";
    const std::string label = joinInfo.label.empty() ? "" : " --label \"" + joinInfo.label + "\"";
    const std::string example = app == "serf" && !joinInfo.programs.empty()
                                    ? joinInfo.programs.front().text
                                    : "swimscope-node " + bind + "--join " + address + label;
    if (joinInfo.openToNetwork) {
        return base::phrase(
            "Live lab started at {0}. The lab is open: any host on this network can join it and "
            "send messages. To join, run: {1}",
            address, example);
    }
    return base::phrase("Live lab started at {0}. To add an external node, run: {1}", address,
                        example);
}

}  // namespace

LiveRun::LiveRun(net::Loop& loop, const LabConfig& settings, LabRunListener& listener)
    : m_config(settings),
      m_listener(listener),
      m_cluster(loop, makeClusterOptions(settings),
                [this](sim::HostId host, apps::AppNode::AnyEvent event) {
                    onNodeEvent(host, std::move(event));
                }),
      m_externalMonitor(loop, m_cluster, [this](bool isolated, base::Phrase text) {
          using Severity = events::SessionNotice::Severity;
          m_listener.reportEvent(events::SessionNotice{
              isolated ? Severity::Warning : Severity::Info, std::move(text)});
      }) {}

LiveRun::~LiveRun() = default;

base::Status LiveRun::bind() {
    if (base::Status bound = m_cluster.bind(); !bound) {
        return bound;
    }
    LabJoinInfo joinInfo;
    joinInfo.address = m_cluster.addressOf(1);
    joinInfo.label = m_config.settings.label;
    joinInfo.openToNetwork = !joinInfo.address.ip.isLoopback();
    joinInfo.programs = examplePrograms(m_config.settings, joinInfo.address);
    m_joinInfo = std::make_shared<const LabJoinInfo>(std::move(joinInfo));
    return m_externalMonitor.bind(m_joinInfo->address.ip);
}

void LiveRun::start() {
    m_listener.reportEvent(
        events::SessionNotice{events::SessionNotice::Severity::Info,
                              formatJoinInstructions(*m_joinInfo, m_config.settings.app)});
    m_cluster.start();
    m_externalMonitor.start();
}

void LiveRun::close() {
    m_externalMonitor.close();
    m_cluster.close();
}

void LiveRun::onNodeEvent(sim::HostId host, apps::AppNode::AnyEvent event) {
    const auto* swimEvent = std::get_if<swim::Event>(&event);
    if (swimEvent != nullptr && std::holds_alternative<swim::CommandResult>(*swimEvent)) {
        // The cluster does not forward the results of commands that it issues itself. This result
        // therefore belongs to a user command and must be reported.
        return m_listener.reportEvent(*swimEvent);
    }
    const auto* message = std::get_if<apps::AppMessage>(std::get_if<apps::AppEvent>(&event));
    if (message != nullptr && m_config.settings.echo) {
        const auto& findId = m_config.settings.findBroadcastId;
        const bool isRawPacket =
            !message->hasEnvelope && message->via == swim::MessageTransport::Packet;
        m_echo.queueEcho(host, *message, findId && isRawPacket ? findId(message->bytes) : 0);
    }
    // Skip raw user messages, because the application protocol reports them in decoded form.
    if (swimEvent == nullptr || !std::holds_alternative<swim::MessageReceived>(*swimEvent)) {
        m_listener.onNodeEvent(
            host,
            std::visit([](auto& item) { return events::SessionEvent(std::move(item)); }, event));
    }
}

void LiveRun::executePlaybackCommand(swim::CommandId id, const LabCommand& command) {
    if (std::holds_alternative<ResumePlayback>(command)) {
        return m_listener.reply(id, true, base::phrase("the lab is running in real time"));
    }
    m_listener.reply(
        id, false,
        std::holds_alternative<PausePlayback>(command)
            ? base::phrase("a live lab cannot be paused; pause individual nodes instead")
            : base::phrase("stepping, rewinding, speed control, branching, comparing and saving "
                           "are available only in a simulation"));
}

bool LiveRun::supports(const SessionCommand& command) const {
    return std::holds_alternative<JoinCommand>(command) ||
           std::holds_alternative<UserEventCommand>(command) ||
           std::holds_alternative<PingCommand>(command);
}

void LiveRun::sendToNode(swim::CommandId id, sim::HostId host, const SessionCommand& command) {
    const sim::ActualHostState& truth = m_cluster.truth().host(host);
    if (!truth.running || truth.paused) {
        return m_listener.reply(id, false, base::phrase("{0} is not running", truth.name));
    }
    auto request = toNodeCommand(host, command);
    if (!request) {
        return m_listener.reply(id, false, request.error());
    }
    m_cluster.sendCommand(host, *std::move(request), id);
}

base::Result<swim::Command> LiveRun::toNodeCommand(sim::HostId host,
                                                   const SessionCommand& command) {
    if (const auto* event = std::get_if<UserEventCommand>(&command)) {
        auto broadcast = m_cluster.findLabHost(host)->appNode().protocol().wrapEvent(
            event->name, event->payload, event->coalesce);
        return broadcast ? base::Result<swim::Command>(*std::move(broadcast))
                         : base::Error{broadcast.error()};
    }
    if (const auto* ping = std::get_if<PingCommand>(&command)) {
        swim::SendPing request{ping->node};
        if (!ping->address.empty()) {
            const auto to = base::parseIpPort(ping->address, {{}, kDefaultPort});
            if (!to) {
                return base::Error{to.error()};
            }
            request.to = *to;
        }
        return swim::Command(std::move(request));
    }
    swim::Join join;
    for (const std::string& seed : std::get<JoinCommand>(command).seeds) {
        const sim::HostId known = m_cluster.truth().find(seed);
        join.seeds.push_back(known == sim::kNoHost ? seed : m_cluster.addressOf(known).toString());
    }
    return swim::Command(std::move(join));
}

void LiveRun::fillFrame(LabFrame& frame) {
    const std::vector<sim::TimelineMark>& marks = journal().marks();
    if (m_marks == nullptr || m_marks->size() != marks.size()) {
        m_marks = std::make_shared<const std::vector<sim::TimelineMark>>(marks);
    }
    frame.running = true;
    frame.joinInfo = m_joinInfo;
    frame.externalNodes = m_externalMonitor.externalNodes();
    frame.marks = m_marks;
    frame.branches = m_noBranches;
}

}  // namespace swimscope::session
