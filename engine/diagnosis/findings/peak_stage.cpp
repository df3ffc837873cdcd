#include "engine/diagnosis/findings/peak_stage.h"

#include <tuple>
#include <utility>

#include "engine/diagnosis/findings/tracked_finding.h"
#include "engine/diagnosis/thresholds.h"

namespace swimscope::diagnosis {

void PeakStage::update(base::Instant now, Match description) {
    const auto identify = [](const Match& match) {
        return std::tie(match.finding.cause, match.finding.severity, match.finding.text);
    };
    extend(now);
    if (!m_current || identify(m_current->description) != identify(description)) {
        endStage();
        m_current = Stage{std::move(description), now};
    } else if (description.finding.nodes.size() >= m_current->description.finding.nodes.size()) {
        m_current->description = std::move(description);
    }
}

void PeakStage::extend(base::Instant now) {
    if (m_current) {
        m_current->duration = now - m_current->since;
    }
}

void PeakStage::endStage() {
    if (isCurrentStageBest()) {
        m_best = std::move(m_current);
    }
    m_current.reset();
}

const Match& PeakStage::description() const {
    return isCurrentStageBest() ? m_current->description : m_best->description;
}

bool PeakStage::isCurrentStageBest() const {
    const auto rank = [](const Stage& stage) {
        const Finding& finding = stage.description.finding;
        if (stage.duration < kMinStageTime) {
            return std::tuple(Severity::Info, false, stage.duration);
        }
        return std::tuple(finding.severity, !isUnexplained(finding), stage.duration);
    };
    return m_current && (!m_best || rank(*m_current) >= rank(*m_best));
}

}  // namespace swimscope::diagnosis
