#pragma once

#include <optional>

#include "engine/diagnosis/analyzer.h"
#include "engine/session/live/environment.h"

namespace swimscope::session {

/// An analyzer that records its inputs, its evaluations and periodic keyframes, so that a
/// recording::Replayer can reproduce its results exactly.
class RecordingAnalyzer {
public:
    explicit RecordingAnalyzer(const AnalyzerEnvironment& environment)
        : m_environment(environment) {}

    /// See diagnosis::Analyzer.
    bool apply(base::Instant now, const diagnosis::Input& input);
    diagnosis::ClusterStatusRef evaluate(base::Instant now);
    /// Loads the state of another analyzer, or nothing if `state` is empty, and records it as the
    /// first keyframe. Call it before any other method.
    base::Status load(base::Instant now, base::BytesView state);
    /// Returns the CPU time of the last evaluation, without the time to record it.
    base::Duration evaluationTime() const { return m_evaluationTime; }
    /// Gives access to the results. Calls of apply() and evaluate() made this way are not recorded.
    diagnosis::Analyzer& operator*() { return m_analyzer; }
    const diagnosis::Analyzer* operator->() const { return &m_analyzer; }

private:
    bool isKeyframeDue(base::Instant now) const;

    const AnalyzerEnvironment& m_environment;
    diagnosis::Analyzer m_analyzer;
    diagnosis::ClusterStatusRef m_status;
    /// Time of the last keyframe. Unset before the first input.
    std::optional<base::Instant> m_keyframeAt;
    base::Duration m_evaluationTime{};
    /// CPU time of the evaluations since the last keyframe.
    base::Duration m_segmentCpuTime{};
    bool m_isDirty = false;
};

}  // namespace swimscope::session
