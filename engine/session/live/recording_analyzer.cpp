#include "engine/session/live/recording_analyzer.h"

#include <algorithm>
#include <utility>

#include "engine/session/limits.h"

namespace swimscope::session {

bool RecordingAnalyzer::apply(base::Instant now, const diagnosis::Input& input) {
    if (recording::EntrySink* recorder = m_environment.recorder()) {
        const auto wallTime = m_environment.clocksAt(now).wall;
        if (!m_keyframeAt) {
            m_keyframeAt = now;
            recorder->add({now, wallTime, recording::Keyframe{}});
        }
        recorder->add({now, wallTime, input});
    }
    m_isDirty = m_analyzer.apply(now, input);
    return m_isDirty;
}

base::Status RecordingAnalyzer::load(base::Instant now, base::BytesView state) {
    base::Status status = state.empty() ? base::Status() : m_analyzer.loadState(state);
    if (recording::EntrySink* recorder = m_environment.recorder(); recorder && status) {
        m_keyframeAt = now;
        recorder->add({now, m_environment.clocksAt(now).wall,
                       recording::Keyframe{base::toBytes(state), m_analyzer.saveHistory(), {}}});
    }
    return status;
}

diagnosis::ClusterStatusRef RecordingAnalyzer::evaluate(base::Instant now) {
    recording::EntrySink* recorder = m_environment.recorder();
    // An evaluation that reuses the previous status changes nothing and is not recorded.
    const bool isNew = std::exchange(m_isDirty, false) || !m_status ||
                       now >= m_status->at + diagnosis::kReevaluateInterval;
    if (recorder && m_keyframeAt && isNew) {
        const auto wallTime = m_environment.clocksAt(now).wall;
        // A keyframe directly precedes an evaluation, so a replay has a status from its start.
        if (recorder->needsKeyframe() || isKeyframeDue(now)) {
            m_keyframeAt = now;
            m_segmentCpuTime = {};
            recorder->add(
                {now, wallTime,
                 recording::Keyframe{m_analyzer.saveState(), m_analyzer.saveHistory(), {}}});
        }
        recorder->add({now, wallTime, recording::Evaluation{}});
    }
    const base::Duration before = m_environment.cpuTime();
    m_status = m_analyzer.evaluate(now);
    m_evaluationTime = m_environment.cpuTime() - before;
    m_segmentCpuTime += m_evaluationTime;
    return m_status;
}

bool RecordingAnalyzer::isKeyframeDue(base::Instant now) const {
    const auto nodes = static_cast<std::int64_t>(m_status ? m_status->members.size() : 0);
    return now >= *m_keyframeAt + kKeyframeInterval ||
           m_segmentCpuTime >= std::max(kMinSegmentCpuTime, nodes * kSegmentCpuTimePerNode);
}

}  // namespace swimscope::session
