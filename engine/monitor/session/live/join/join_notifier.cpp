#include "engine/monitor/session/live/join/join_notifier.h"

#include <algorithm>
#include <cstdint>
#include <optional>
#include <utility>

#include "engine/monitor/session/live/join/join_planner.h"

namespace swimscope::session {

namespace {

using NoticeSeverity = events::SessionNotice::Severity;

std::optional<base::Phrase> describeAppMismatch(const std::string& configured,
                                                const std::string& detected) {
    if (configured == "auto" || usesSerfProtocol(configured) == usesSerfProtocol(detected)) {
        return std::nullopt;
    }
    if (usesSerfProtocol(detected)) {
        return base::phrase(
            "The cluster uses Serf, but the local node is configured for plain memberlist, so "
            "their messages are incompatible. Set the application to \"auto\" to match the "
            "cluster.");
    }
    return base::phrase(
        "The cluster uses plain memberlist, but the local node is configured for Serf, so their "
        "messages are incompatible. Set the application to \"auto\" to match the cluster.");
}

}  // namespace

void JoinNotifier::setPreparedIdentity(events::SessionStarted identity) {
    m_identity = std::move(identity);
    // The application is not known before the first member list.
    m_identity.app = "auto";
}

void JoinNotifier::reportNodeIdentity(const events::SessionStarted& identity) {
    const bool isUnchanged = identity.name == m_identity.name &&
                             identity.address == m_identity.address &&
                             identity.app == m_identity.app;
    if (isUnchanged && identity.isMembersOnly == m_identity.isMembersOnly) {
        return;
    }
    m_identity = identity;
    reportIdentity();
    if (const auto& note = m_address.choice().note) {
        notifyOnce(NoticeSeverity::Info, *note);
    }
    const std::uint16_t wanted = m_config.listen.front().port;
    // No other host reaches a loopback address, so the advice about the firewall would be wrong.
    if (wanted != 0 && m_address.bound().port != wanted && !m_address.bound().ip.isLoopback()) {
        notifyOnce(NoticeSeverity::Warning,
                   base::phrase("Port {0} is in use, so the local node listens on port {1}. Check "
                                "that the firewall allows inbound UDP and TCP on that port.",
                                wanted, m_address.bound().port));
    }
}

void JoinNotifier::reportIdentity() {
    m_outbox.report(m_identity);
    if (const auto& warning = m_address.choice().warning) {
        notifyOnce(NoticeSeverity::Warning, *warning);
    }
}

void JoinNotifier::reportAppMismatch(const std::string& detectedApp) {
    if (const auto warning = describeAppMismatch(m_config.settings.app, detectedApp)) {
        notifyOnce(NoticeSeverity::Warning, *warning);
    }
}

void JoinNotifier::reportRisks(const events::JoinPlan& plan) {
    // The question for one risk lists all risks of the plan.
    const bool isAccepted = std::ranges::any_of(plan.risks, [this](const events::JoinRisk& risk) {
        return m_config.settings.acceptedRisks.contains(risk.kind);
    });
    for (const events::JoinRisk& risk : plan.risks) {
        if (risk.kind == events::JoinRisk::Kind::Application) {
            notifyOnce(NoticeSeverity::Warning, risk.text, isAccepted);
        } else if (events::listProgramRisks().contains(risk.kind)) {
            notifyOnce(isAccepted ? NoticeSeverity::Notice : NoticeSeverity::Info, risk.text,
                       isAccepted);
        }
    }
}

void JoinNotifier::notifyOnce(NoticeSeverity severity, const base::Phrase& text, bool isRoutine) {
    if (std::ranges::count(m_reportedNotices, text) == 0) {
        m_reportedNotices.push_back(text);
        m_outbox.report(
            events::SessionNotice{.severity = severity, .text = text, .isRoutine = isRoutine});
    }
}

}  // namespace swimscope::session
