#include "engine/monitor/session/live/join/seed_diagnoser.h"

#include <algorithm>
#include <utility>

#include "engine/monitor/session/limits.h"

namespace swimscope::session {

void SeedDiagnoser::diagnose(const std::vector<std::string>& seeds, base::Phrase failure) {
    m_failure = std::move(failure);
    if (!m_pendingChecks.empty()) {
        return;
    }
    m_diagnoses.clear();
    for (std::size_t i = 0; i < std::min(seeds.size(), kMaxSeedsChecked); ++i) {
        const poller::PollerCommandId id = m_monitor.poller().nextInternalId();
        m_pendingChecks.insert(id);
        m_monitor.submit(id, poller::CheckEndpoint{seeds[i], {}});
    }
}

void SeedDiagnoser::cancel() {
    m_failure = {};
    m_refusal.reset();
}

void SeedDiagnoser::reset() {
    cancel();
    m_lastNotice = {};
}

void SeedDiagnoser::handleDiagnosis(const diagnosis::EndpointDiagnosis& diagnosis) {
    if (!m_pendingChecks.empty()) {
        m_diagnoses.push_back(diagnosis);
    }
}

std::optional<base::Bytes> SeedDiagnoser::handleResult(const poller::PollerResult& result) {
    const bool wasPending = m_pendingChecks.erase(result.id) > 0;
    // A pause cancels the checks, which then have no diagnosis.
    const bool isCanceled = m_failure.empty() || m_diagnoses.empty();
    if (!wasPending || !m_pendingChecks.empty() || isCanceled) {
        return std::nullopt;
    }
    const std::vector<base::Bytes>& keys = m_monitor.poller().keys();
    for (const diagnosis::EndpointDiagnosis& seed : m_diagnoses) {
        if (seed.key && *seed.key < keys.size()) {
            m_outbox.notify(events::SessionNotice::Severity::Warning,
                            base::phrase("{0} Swimscope has switched to that key.", seed.text));
            return keys[*seed.key];
        }
    }
    reportFailure();
    return std::nullopt;
}

void SeedDiagnoser::reportFailure() {
    const auto barrier = std::ranges::find_if(m_diagnoses, diagnosis::preventsJoin);
    if (barrier == m_diagnoses.end()) {
        m_refusal = std::nullopt;
    } else {
        m_refusal = base::phrase("{0} {1}", barrier->text, barrier->advice);
    }
    const diagnosis::EndpointDiagnosis& worst = diagnosis::worstDiagnosis(m_diagnoses);
    base::Phrase text;
    if (worst.isHealthy()) {
        text = base::phrase("{0}. Retrying.", m_failure);
    } else {
        text = base::phrase("Join failed and will be retried. {0} {1}", worst.text, worst.advice);
    }
    if (m_lastNotice == text) {
        return;
    }
    m_lastNotice = text;
    if (!worst.isHealthy()) {
        m_outbox.report(events::EndpointDiagnosed{0, worst});
    }
    m_outbox.notify(events::SessionNotice::Severity::Warning, text);
}

}  // namespace swimscope::session
