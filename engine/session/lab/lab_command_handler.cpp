#include "engine/session/lab/lab_command_handler.h"

#include <utility>

#include "engine/session/lab/message_parts.h"
#include "engine/sim/script/fault_text.h"

namespace swimscope::session {

void LabCommandHandler::obey(const LabCommand& command) {
    if (const auto* intervened = std::get_if<InterventionRun>(&command)) {
        intervene(intervened->intervention);
    } else if (const auto* set = std::get_if<SetViewpoint>(&command)) {
        setViewpoint(set->host);
    } else if (const auto* shown = std::get_if<Inspect>(&command)) {
        inspect(shown->serial);
    } else {
        m_run.control(m_id, command);
    }
}

void LabCommandHandler::obey(const Command& command) {
    const auto* broadcast = std::get_if<Broadcast>(&command);
    const auto* send = std::get_if<Send>(&command);
    if (!m_run.isLive() && ((broadcast && broadcast->envelope) || (send && send->envelope))) {
        answer(false, base::sentence("Cannot send: simulated nodes do not support the envelope."));
    } else if (std::holds_alternative<Members>(command)) {
        tellMembers();
    } else if (std::holds_alternative<Health>(command)) {
        tellHealth();
    } else if (std::holds_alternative<Leave>(command)) {
        interveneHere([](sim::HostId host) { return sim::Leave{host}; });
    } else if (broadcast != nullptr) {
        interveneHere([&](sim::HostId host) {
            return sim::BroadcastText{host, broadcast->payload, broadcast->envelope};
        });
    } else if (const auto* set = std::get_if<SetMeta>(&command)) {
        interveneHere([&](sim::HostId host) { return sim::SetMeta{host, set->meta}; });
    } else if (send != nullptr) {
        const sim::HostId from = self();
        if (from != sim::kNoHost) {
            interveneAt(send->node, [&](sim::HostId to) {
                return sim::SendText{from, to, send->payload, send->reliable, send->envelope};
            });
        }
    } else if (const auto* kill = std::get_if<DemoKill>(&command)) {
        interveneAt(kill->node, [](sim::HostId host) { return sim::Kill{host}; });
    } else if (const auto* restart = std::get_if<DemoRestart>(&command)) {
        interveneAt(restart->node, [](sim::HostId host) {
            return sim::Restart{host, /*newAddress=*/false, std::nullopt};
        });
    } else if (!m_run.takes(command)) {
        answer(false, m_run.isLive() ? base::sentence("a node of a live lab cannot be told that")
                                     : base::sentence("a simulated node cannot do that"));
    } else if (const sim::HostId host = self(); host != sim::kNoHost) {
        m_run.ask(m_id, host, command);
    }
}

void LabCommandHandler::intervene(const sim::Intervention& intervention) {
    if (const base::Status status = m_run.intervene(intervention); !status) {
        return answer(false, status.error());
    }
    const auto* fault = std::get_if<sim::Fault>(&intervention);
    const auto nameOf = [this](sim::HostId host) { return truth().host(host).name; };
    answer(true, base::verbatim(fault != nullptr ? sim::faultText(*fault, nameOf)
                                                 : sim::interventionText(intervention)));
}

template <typename FaultOf>
void LabCommandHandler::interveneHere(FaultOf faultOf) {
    if (const sim::HostId host = self(); host != sim::kNoHost) {
        intervene(sim::Fault(faultOf(host)));
    }
}

template <typename FaultOf>
void LabCommandHandler::interveneAt(const std::string& name, FaultOf faultOf) {
    if (const sim::HostId host = named(name); host != sim::kNoHost) {
        intervene(sim::Fault(faultOf(host)));
    }
}

void LabCommandHandler::setViewpoint(sim::HostId host) {
    if (host > truth().size()) {
        return answer(false, base::sentence("there is no node {0}", host));
    }
    if (host != sim::kNoHost && truth().host(host).outside) {
        return answer(
            false,
            base::sentence("{0} is a program from outside: what it believes stands in Beliefs",
                           truth().host(host).name));
    }
    m_engine.m_viewpoint = host;
    m_engine.turn({});
    answer(true, host == sim::kNoHost ? base::sentence("seen from everybody")
                                      : base::sentence("seen from {0}", truth().host(host).name));
}

void LabCommandHandler::inspect(std::uint64_t serial) {
    if (serial == 0) {
        m_engine.m_inspection = nullptr;
        return answer(true, base::sentence("nothing is shown"));
    }
    auto shown = std::make_shared<LabInspection>();
    shown->serial = serial;
    shown->gone = true;
    m_run.world().forEachMessage([&](const sim::MessageView& message) {
        if (message.serial == serial) {
            shown->gone = false;
            shown->message = sim::asShown(message);
            shown->parts = messageParts(message.bytes, m_run.world().options().secrets.security());
        }
    });
    const bool gone = shown->gone;
    m_engine.m_inspection = std::move(shown);
    answer(!gone, gone ? base::sentence("the message is not in the air any more")
                       : base::sentence("shown"));
}

void LabCommandHandler::tellMembers() {
    observe::Roster all = m_engine.roster();
    const std::size_t count = all.members.size();
    all.id = m_id;
    m_engine.report(std::move(all));
    answer(true, base::counted(count, "{0} member", "{0} members"));
}

void LabCommandHandler::tellHealth() {
    const sim::HostId host = self();
    if (host == sim::kNoHost) {
        return;
    }
    const swim::Node* node = m_run.world().node(host);
    if (node == nullptr) {
        return answer(false, base::sentence("{0} does not run", truth().host(host).name));
    }
    m_engine.tellTraffic(m_id);
    answer(true, base::sentence("health score {0}", node->counters().health));
}

sim::HostId LabCommandHandler::self() {
    if (m_engine.m_viewpoint == sim::kNoHost) {
        answer(false, base::sentence("choose a node first: everybody cannot do that"));
    }
    return m_engine.m_viewpoint;
}

sim::HostId LabCommandHandler::named(const std::string& name) {
    const sim::HostId host = truth().find(name);
    if (host == sim::kNoHost) {
        answer(false, base::sentence("there is no node named {0}", name));
    }
    return host;
}

}  // namespace swimscope::session
