#include "engine/session/live/join/seed_diagnoser.h"

#include <algorithm>
#include <utility>

#include "engine/session/limits.h"

namespace swimscope::session {

void SeedDiagnoser::diagnose(const std::vector<std::string>& seeds, base::Phrase failure) {
    m_failure = std::move(failure);
    if (m_pendingChecks > 0) {
        return;
    }
    m_diagnoses.clear();
    m_pendingChecks = std::min(seeds.size(), kMaxSeedsChecked);
    for (std::size_t i = 0; i < m_pendingChecks; ++i) {
        m_monitor.submitInternal(poller::CheckEndpoint{seeds[i], {}});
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

std::optional<base::Bytes> SeedDiagnoser::handleDiagnosis(diagnosis::EndpointDiagnosis diagnosis) {
    if (m_pendingChecks == 0) {
        return std::nullopt;
    }
    m_diagnoses.push_back(std::move(diagnosis));
    --m_pendingChecks;
    if (m_pendingChecks > 0 || m_failure.empty()) {
        return std::nullopt;
    }
    const std::vector<base::Bytes>& keys = m_monitor.settings().keys;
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
