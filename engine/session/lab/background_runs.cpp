#include "engine/session/lab/background_runs.h"

#include <utility>

#include "engine/session/limits.h"

namespace swimscope::session {

base::Status BackgroundRuns::startComparison(const sim::SavedRun& run,
                                             const sim::OptionMap& options,
                                             const sim::Timeline& timeline) {
    auto variant = sim::parseScriptWithOptions(run.script, run.overrides, options);
    if (!variant) {
        return base::Error{variant.error()};
    }
    auto comparison = std::make_unique<sim::Comparison>(*std::move(variant), options, timeline);
    if (!comparison->hasDifferences()) {
        return base::Error{base::phrase("the options are identical to those of the current run")};
    }
    m_comparison = std::move(comparison);
    m_comparisonSnapshot = m_comparison->snapshot(timeline);
    m_stale = true;
    return {};
}

void BackgroundRuns::stopComparison() {
    m_comparison = nullptr;
    m_comparisonSnapshot = nullptr;
}

void BackgroundRuns::startDisseminationRun(const sim::TimelineMark& mark,
                                           const sim::Timeline& timeline) {
    m_dissemination = std::make_unique<sim::DisseminationRun>(timeline, mark);
    m_disseminationSnapshot = m_dissemination->snapshot();
    m_stale = true;
}

void BackgroundRuns::startTrace(const sim::TraceWindow& window, const sim::Timeline& timeline) {
    if (m_recorder == nullptr) {
        m_recorder = std::make_unique<sim::TraceRecorder>(timeline, window);
    } else {
        m_recorder->setWindow(timeline, window);
    }
    m_stale = true;
}

void BackgroundRuns::stopTrace() {
    m_recorder = nullptr;
    m_traceSnapshot = nullptr;
}

void BackgroundRuns::runTimeSlice(const sim::Timeline& timeline, net::Loop& loop) {
    m_stale = m_stale || m_busy || m_position != timeline.run().position();
    m_position = timeline.run().position();
    m_busy = false;
    const auto advance = [&](auto& backgroundRun) {
        const base::Instant begin = loop.now();
        backgroundRun.syncWithTimeline(timeline);
        bool done = false;
        do {
            done = backgroundRun.advance(kBackgroundBudget);
        } while (!done && loop.now() - begin < kBackgroundSlice);
        m_busy = m_busy || !done;
    };
    if (m_comparison != nullptr) {
        advance(*m_comparison);
    }
    if (m_dissemination != nullptr) {
        advance(*m_dissemination);
    }
    if (m_recorder != nullptr) {
        advance(*m_recorder);
    }
}

void BackgroundRuns::fillFrame(const sim::Timeline& timeline, base::Instant wall,
                               sim::LabFrame& frame) {
    const bool settled = !m_busy && !frame.running;
    if (m_stale && (settled || wall - m_snapshotTime >= kBackgroundInterval)) {
        m_comparisonSnapshot = m_comparison ? m_comparison->snapshot(timeline) : nullptr;
        m_disseminationSnapshot = m_dissemination ? m_dissemination->snapshot() : nullptr;
        m_traceSnapshot = m_recorder ? m_recorder->snapshot() : nullptr;
        m_snapshotTime = wall;
        m_stale = false;
    }
    frame.comparison = m_comparisonSnapshot;
    frame.dissemination = m_disseminationSnapshot;
    frame.trace = m_traceSnapshot;
}

}  // namespace swimscope::session
