#include "engine/session/live/seed_diagnoser.h"

#include <algorithm>
#include <utility>

#include "engine/session/limits.h"

namespace swimscope::session {

void SeedDiagnoser::diagnose(const std::vector<std::string>& seeds,
                             const std::function<void(const std::string&)>& startCheck) {
    if (m_pending > 0) {
        return;
    }
    m_findings.clear();
    m_pending = std::min(seeds.size(), kMaxSeedsChecked);
    for (std::size_t i = 0, count = m_pending; i < count; ++i) {
        startCheck(seeds[i]);
    }
}

void SeedDiagnoser::handleDiagnosis(diagnosis::EndpointDiagnosis finding) {
    if (m_pending == 0) {
        return;
    }
    m_findings.push_back(std::move(finding));
    if (--m_pending == 0) {
        m_onDone(m_findings);
    }
}

}  // namespace swimscope::session
