#include "engine/programs/cli/terminal/join_prompt.h"

#include <utility>

#include "engine/common/platform/terminal.h"
#include "engine/monitor/session/settings/settings.h"
#include "engine/node/app_protocols/display_tags.h"

namespace swimscope::cli {

namespace {

std::string formatPlanBytes(base::BytesView bytes) {
    if (bytes.empty()) {
        return "(empty)";
    }
    return base::isPrintableUtf8(bytes) ? base::printable(base::asText(bytes))
                                        : base::toHex(bytes) + " (hex)";
}

/// Shows the fields of a binary format, such as msgpack or Serf's tag map, as "k=v k=v".
std::string formatPlanMetadata(base::BytesView meta) {
    const app_protocols::Tags fields = app_protocols::readDisplayTags(meta);
    if (fields.empty() || base::isPrintableUtf8(meta)) {
        return formatPlanBytes(meta);
    }
    std::string text;
    for (const auto& [key, value] : fields) {
        text += key + "=" + value + " ";
    }
    return base::printable(text) + "(decoded)";
}

std::string formatJoinPlan(const events::JoinPlan& plan) {
    const bool isUnknown = plan.hasProgramRisk();
    const bool hasRawPayloads = isUnknown && !session::usesSerfProtocol(plan.app);
    std::string text = "\nJoin plan\n  Name         " + base::printable(plan.name) + "\n";
    if (isUnknown) {
        text += "  Metadata     " + formatPlanMetadata(plan.meta) + "\n";
    }
    if (hasRawPayloads) {
        text += "  Ack payload  " + formatPlanBytes(plan.ackPayload) + "\n";
    }
    text += "  Versions     protocol " + std::to_string(plan.protocolVersion) + ", delegate " +
            std::to_string(plan.delegateVersion) + "\n";
    if (isUnknown && !plan.peerMeta.empty()) {
        text += "Peer " + base::printable(plan.peerName) + "\n";
        text += "  Metadata     " + formatPlanMetadata(plan.peerMeta) + "\n";
    }
    text += "Risks\n";
    for (const events::JoinRisk& risk : plan.risks) {
        text += "  " + base::printable(risk.text.english()) + "\n";
    }
    if (plan.canDamageProgram()) {
        text += "Damage to the program can remain after the local node leaves.\n";
    }
    if (hasRawPayloads) {
        text +=
            "Set other payloads with --meta and --ack-payload. The send command needs no join.\n";
    }
    return text;
}

}  // namespace

bool JoinPrompt::handleState(const events::ConnectionState& state, session::Session& session) {
    m_plan = state.plan;
    if (state.kind == events::ConnectionState::Kind::Joined) {
        m_mayAsk = false;
    }
    if (m_isOpen && !m_plan.needsConsent()) {
        m_isOpen = false;
        m_mayAsk = true;
        m_loop.cancelQuestion();
    }
    ask(session);
    return m_isOpen;
}

void JoinPrompt::handleCommand(const session::SessionCommand& command, session::Session& session) {
    const auto* set = std::get_if<session::SetModeCommand>(&command);
    if (set && set->mode == session::AccessMode::Join) {
        m_mayAsk = true;
        ask(session);
    } else if (std::holds_alternative<session::JoinCommand>(command)) {
        m_mayAsk = true;
    }
}

void JoinPrompt::ask(session::Session& session) {
    const bool hasTerminal = m_loop.isInteractive() && platform::isTerminal(m_stdio.errors);
    if (!m_mayAsk || !m_plan.needsConsent() || !hasTerminal) {
        return;
    }
    m_mayAsk = false;
    m_isOpen = true;
    m_loop.ask(formatJoinPlan(m_plan), "Join?",
               [this, &session, risks = m_plan.openRisks()](bool isYes) {
                   m_isOpen = false;
                   if (isYes) {
                       session.submit(session::AcceptJoinCommand{risks});
                   } else {
                       // Otherwise, the node would join as soon as the risk has ended.
                       session.submit(session::SetModeCommand{session::AccessMode::Observe});
                   }
               });
}

}  // namespace swimscope::cli
