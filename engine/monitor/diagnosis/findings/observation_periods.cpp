#include "engine/monitor/diagnosis/findings/observation_periods.h"

#include <algorithm>

#include "engine/monitor/diagnosis/status/finding.h"
#include "engine/monitor/diagnosis/thresholds.h"

namespace swimscope::diagnosis {

void ObservationPeriods::recordObserved(base::Instant now) {
    m_firstObservedAt = m_firstObservedAt.value_or(now);
    if (m_gap && m_gap->isOpen) {
        m_gap->until = now;
        m_gap->isOpen = false;
    }
}

void ObservationPeriods::recordGap(base::Instant lastObservedAt, base::Instant now) {
    if (m_firstObservedAt) {
        m_gap = Gap{m_gap && m_gap->isOpen ? m_gap->from : lastObservedAt, now};
    }
}

Visibility ObservationPeriods::recordVisibility(base::Instant now, Visibility visibility) {
    if (visibility == Visibility::None) {
        m_cutOff = Gap{m_cutOff ? m_cutOff->from : now, now};
    }
    if (!m_cutOff) {
        return visibility;
    }
    const base::Duration length = m_cutOff->until - m_cutOff->from;
    if (now > m_cutOff->until + std::min(kOutageRecoveryTime, 2 * length)) {
        m_cutOff.reset();
        return visibility;
    }
    return visibility == Visibility::Full ? Visibility::Returning : Visibility::None;
}

bool ObservationPeriods::isAtBeginning(base::Instant time) const {
    return !m_firstObservedAt || time <= *m_firstObservedAt + kFirstResultsTime;
}

base::Instant ObservationPeriods::findLatestStart(base::Instant since) const {
    return isAfterGap(since, {}) ? m_gap->until : since;
}

base::Duration ObservationPeriods::findStartMargin(base::Instant since,
                                                   base::Duration detectionTime) const {
    if (!m_firstObservedAt || since <= *m_firstObservedAt + detectionTime) {
        return kUnboundedMargin;
    }
    return isAfterGap(since, detectionTime) ? since - m_gap->from : base::Duration();
}

bool ObservationPeriods::isAfterGap(base::Instant since, base::Duration detectionTime) const {
    return m_gap && since >= m_gap->from && since <= m_gap->until + detectionTime;
}

}  // namespace swimscope::diagnosis
