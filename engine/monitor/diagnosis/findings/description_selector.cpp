#include "engine/monitor/diagnosis/findings/description_selector.h"

#include <tuple>
#include <utility>

#include "engine/monitor/diagnosis/thresholds.h"

namespace swimscope::diagnosis {

namespace {

bool isSamePhase(const Finding& a, const Finding& b) {
    return a.severity == b.severity && a.text == b.text && a.nodes.size() == b.nodes.size();
}

}  // namespace

void DescriptionSelector::addSample(base::Instant now, const Finding& description) {
    if (!m_sample || !isSamePhase(*m_sample, description)) {
        addEvent(now, description);
        return;
    }
    if (now - m_phaseStart >= 2 * m_candidateAge) {
        m_sample = std::exchange(m_candidate, description);
        m_candidateAge = now - m_phaseStart;
    }
    extend(now);
}

void DescriptionSelector::addEvent(base::Instant now, const Finding& description) {
    if (!m_sample || !isSamePhase(*m_sample, description)) {
        m_phaseStart = now;
    }
    m_sample = description;
    m_candidate = description;
    m_candidateAge = now - m_phaseStart;
    extend(now);
}

void DescriptionSelector::extend(base::Instant now) {
    const base::Duration duration = now - m_phaseStart;
    const bool isWorst =
        !m_worst || std::tuple(m_sample->severity, m_sample->nodes.size(), duration) >=
                        std::tuple(m_worst->severity, m_worst->nodes.size(), m_worstDuration);
    if (isWorst && duration >= kSettleTime) {
        m_worst = m_sample;
        m_worstDuration = duration;
    }
}

}  // namespace swimscope::diagnosis
