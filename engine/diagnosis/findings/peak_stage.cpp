#include "engine/diagnosis/findings/peak_stage.h"

#include <algorithm>
#include <tuple>
#include <utility>

#include "engine/diagnosis/findings/tracked_finding.h"
#include "engine/diagnosis/limits.h"
#include "engine/diagnosis/rules/registry.h"
#include "engine/diagnosis/thresholds.h"

namespace swimscope::diagnosis {

namespace {

/// Converts between Finding and SavedStage.
template <typename To, typename From>
To convertStageDescription(const From& from) {
    To to;
    to.cause = from.cause;
    to.severity = from.severity;
    to.relatedCauses = from.relatedCauses;
    to.subject = from.subject;
    to.text = from.text;
    to.evidence = from.evidence;
    to.advice = from.advice;
    to.nodes = from.nodes;
    to.evidence.resize(std::min(to.evidence.size(), kMaxEvidenceLines));
    to.nodes.resize(std::min(to.nodes.size(), kMaxFindingNodes));
    return to;
}

}  // namespace

void PeakStage::update(base::Instant now, Match description, bool isPresent) {
    const auto identify = [](const Match& match) {
        return std::tie(match.finding.cause, match.finding.severity, match.finding.text);
    };
    extend(now);
    if (!m_current || identify(m_current->description) != identify(description)) {
        endStage();
        m_current = Stage{std::move(description), now};
    } else if (isPresent &&
               description.finding.nodes.size() >= m_current->description.finding.nodes.size()) {
        m_current->description = std::move(description);
    }
}

void PeakStage::extend(base::Instant now) {
    if (m_current) {
        m_current->since = m_current->since.value_or(now - m_current->duration);
        m_current->duration = now - *m_current->since;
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

void PeakStage::save(base::Instant start, base::Instant now, FindingProgress& progress) const {
    const auto saveStage = [](const Stage& stage) {
        auto saved = convertStageDescription<SavedStage>(stage.description.finding);
        saved.period.duration = std::min(stage.duration, kMaxHistoryAge);
        return saved;
    };
    if (m_best) {
        progress.bestStage = saveStage(*m_best);
    }
    if (m_current) {
        progress.currentStage = saveStage(*m_current);
        if (m_current->since == now - m_current->duration) {
            progress.currentStage->period = {
                std::clamp(*m_current->since - start, {}, kMaxHistoryAge)};
        }
    }
}

void PeakStage::restore(const FindingProgress& progress, base::Duration age) {
    const auto restoreStage =
        [age](const std::optional<SavedStage>& saved) -> std::optional<Stage> {
        if (!saved || !hasRule(saved->cause)) {
            return std::nullopt;
        }
        const auto finding = convertStageDescription<Finding>(*saved);
        const base::Duration duration = saved->period.duration.value_or(age - saved->period.offset);
        return Stage{{finding, finding.nodes, findRule(finding.cause).explains},
                     std::nullopt,
                     std::clamp(duration, {}, age)};
    };
    m_best = restoreStage(progress.bestStage);
    m_current = restoreStage(progress.currentStage);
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
