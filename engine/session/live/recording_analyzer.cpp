#include "engine/session/live/recording_analyzer.h"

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

diagnosis::ClusterStatusRef RecordingAnalyzer::evaluate(base::Instant now) {
    recording::EntrySink* recorder = m_environment.recorder();
    // An evaluation that reuses the previous status changes nothing and is not recorded.
    const bool isNew = std::exchange(m_isDirty, false) || !m_status ||
                       now >= m_status->at + diagnosis::kReevaluateInterval;
    if (recorder && m_keyframeAt && isNew) {
        const auto wallTime = m_environment.clocksAt(now).wall;
        // A keyframe directly precedes an evaluation, so a replay has a status from its start.
        if (recorder->needsKeyframe() || now >= *m_keyframeAt + kKeyframeInterval) {
            m_keyframeAt = now;
            recorder->add(
                {now, wallTime,
                 recording::Keyframe{m_analyzer.saveState(), m_analyzer.saveMembers(), {}}});
        }
        recorder->add({now, wallTime, recording::Evaluation{}});
    }
    m_status = m_analyzer.evaluate(now);
    return m_status;
}

}  // namespace swimscope::session
