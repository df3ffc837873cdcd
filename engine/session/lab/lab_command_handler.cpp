#include "engine/session/lab/lab_command_handler.h"

#include <utility>

#include "engine/session/lab/message_parts.h"
#include "engine/sim/script/fault_text.h"

namespace swimscope::session {

void LabCommandHandler::execute(const LabCommand& command) {
    if (const auto* run = std::get_if<ApplyAction>(&command)) {
        applyAction(run->action);
    } else if (const auto* set = std::get_if<SetViewpoint>(&command)) {
        setViewpoint(set->host);
    } else if (const auto* request = std::get_if<InspectPacket>(&command)) {
        inspectMessage(request->serial);
    } else {
        m_run.executePlaybackCommand(m_id, command);
    }
}

void LabCommandHandler::execute(const SessionCommand& command) {
    const auto* broadcast = std::get_if<BroadcastCommand>(&command);
    const auto* send = std::get_if<SendCommand>(&command);
    if (!m_run.isLive() && ((broadcast && broadcast->envelope) || (send && send->envelope))) {
        reply(false, base::phrase("Cannot send: simulated nodes do not support envelopes."));
    } else if (std::holds_alternative<MembersCommand>(command)) {
        reportMembers();
    } else if (std::holds_alternative<HealthCommand>(command)) {
        reportHealth();
    } else if (std::holds_alternative<LeaveCommand>(command)) {
        applyFaultToViewpoint([](sim::HostId host) { return sim::LeaveGracefully{host}; });
    } else if (broadcast != nullptr) {
        applyFaultToViewpoint([&](sim::HostId host) {
            return sim::BroadcastText{host, broadcast->payload, broadcast->envelope};
        });
    } else if (const auto* set = std::get_if<SetMetaCommand>(&command)) {
        applyFaultToViewpoint([&](sim::HostId host) { return sim::SetMeta{host, set->meta}; });
    } else if (send != nullptr) {
        const sim::HostId from = requireViewpoint();
        if (from != sim::kNoHost) {
            applyFaultToNode(send->node, [&](sim::HostId to) {
                return sim::SendText{from, to, send->payload, send->reliable, send->envelope};
            });
        }
    } else if (const auto* kill = std::get_if<KillNodeCommand>(&command)) {
        applyFaultToNode(kill->node, [](sim::HostId host) { return sim::Kill{host}; });
    } else if (const auto* restart = std::get_if<RestartNodeCommand>(&command)) {
        applyFaultToNode(restart->node, [](sim::HostId host) {
            return sim::Restart{host, /*newAddress=*/false, std::nullopt};
        });
    } else if (!m_run.supports(command)) {
        reply(false, m_run.isLive()
                         ? base::phrase("this command is not supported in a live lab")
                         : base::phrase("this command is not supported in a simulation"));
    } else if (const sim::HostId host = requireViewpoint(); host != sim::kNoHost) {
        m_run.sendToNode(m_id, host, command);
    }
}

void LabCommandHandler::applyAction(const sim::LabAction& action) {
    if (const base::Status status = m_run.applyAction(action); !status) {
        return reply(false, status.error());
    }
    const auto* fault = std::get_if<sim::Fault>(&action);
    const auto nameOf = [this](sim::HostId host) { return truth().host(host).name; };
    reply(true, base::verbatim(fault != nullptr ? sim::formatFault(*fault, nameOf)
                                                : sim::formatAction(action)));
}

template <typename MakeFault>
void LabCommandHandler::applyFaultToViewpoint(MakeFault makeFault) {
    if (const sim::HostId host = requireViewpoint(); host != sim::kNoHost) {
        applyAction(sim::Fault(makeFault(host)));
    }
}

template <typename MakeFault>
void LabCommandHandler::applyFaultToNode(const std::string& name, MakeFault makeFault) {
    if (const sim::HostId host = truth().find(name); host != sim::kNoHost) {
        applyAction(sim::Fault(makeFault(host)));
    } else {
        reply(false, base::phrase("unknown node \"{0}\"", name));
    }
}

void LabCommandHandler::setViewpoint(sim::HostId host) {
    if (host > truth().size()) {
        return reply(false, base::phrase("node {0} does not exist", host));
    }
    if (host != sim::kNoHost && truth().host(host).external) {
        return reply(
            false,
            base::phrase("{0} is an external node; its member list is on the Member views page",
                         truth().host(host).name));
    }
    m_engine.m_viewpoint = host;
    m_engine.announceViewpoint({});
    reply(true, host == sim::kNoHost
                    ? base::phrase("viewpoint set to all nodes")
                    : base::phrase("viewpoint set to {0}", truth().host(host).name));
}

void LabCommandHandler::inspectMessage(std::uint64_t serial) {
    if (serial == 0) {
        m_engine.m_inspection = nullptr;
        return reply(true, base::phrase("packet selection cleared"));
    }
    auto inspection = std::make_shared<LabInspection>();
    inspection->serial = serial;
    inspection->notInFlight = true;
    m_run.world().forEachMessage([&](const sim::MessageView& message) {
        if (message.serial == serial) {
            inspection->notInFlight = false;
            inspection->message = sim::toLabMessage(message);
            inspection->parts = decodeMessageParts(
                message.bytes, m_run.world().options().security.toWireSecurity());
        }
    });
    const bool missing = inspection->notInFlight;
    m_engine.m_inspection = std::move(inspection);
    reply(!missing, missing ? base::phrase("the packet is no longer in flight")
                            : base::phrase("packet selected"));
}

void LabCommandHandler::reportMembers() {
    events::MemberListing all = m_engine.memberListing();
    const std::size_t count = all.members.size();
    all.id = m_id;
    m_engine.reportEvent(std::move(all));
    reply(true, base::counted(count, "{0} node", "{0} nodes"));
}

void LabCommandHandler::reportHealth() {
    const sim::HostId host = requireViewpoint();
    if (host == sim::kNoHost) {
        return;
    }
    const swim::Node* node = m_run.world().node(host);
    if (node == nullptr) {
        return reply(false, base::phrase("{0} is not running", truth().host(host).name));
    }
    m_engine.reportMetrics(m_id);
    reply(true, base::phrase("health score {0}", node->counters().health));
}

sim::HostId LabCommandHandler::requireViewpoint() {
    if (m_engine.m_viewpoint == sim::kNoHost) {
        reply(false, base::phrase("this command requires a single node as the viewpoint"));
    }
    return m_engine.m_viewpoint;
}

}  // namespace swimscope::session
