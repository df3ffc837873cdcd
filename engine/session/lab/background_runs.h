#pragma once

#include <memory>

#include "engine/net/loop.h"
#include "engine/sim/frame/lab_frame.h"
#include "engine/sim/timeline/comparison.h"
#include "engine/sim/timeline/dissemination_run.h"
#include "engine/sim/timeline/run_text.h"
#include "engine/sim/timeline/timeline.h"
#include "engine/sim/timeline/trace_recorder.h"

namespace swimscope::session {

/// Advances the auxiliary simulations of a lab in time slices. One simulation repeats the main run
/// with different options for comparison, one tracks the dissemination of an update, and one
/// records a message trace. These simulations may fall behind the main run but never block it.
class BackgroundRuns {
public:
    /// Starts a second simulation that repeats `run` with different node options, for comparison.
    /// On error the state is unchanged.
    base::Status startComparison(const sim::SavedRun& run, const sim::OptionMap& options,
                                 const sim::Timeline& timeline);
    void stopComparison();
    /// Returns the latest result of the comparison, or null if none is running.
    const sim::LabComparison* comparison() const { return m_comparisonSnapshot.get(); }
    void startDisseminationRun(const sim::TimelineMark& mark, const sim::Timeline& timeline);
    /// Starts or updates the background simulation that records the messages about one host within
    /// a time window. The host named by `window` must exist.
    void startTrace(const sim::TraceWindow& window, const sim::Timeline& timeline);
    void stopTrace();

    /// Advances each background run by one time slice.
    void runTimeSlice(const sim::Timeline& timeline, net::Loop& loop);
    /// Returns true if a background run has work left.
    bool isBusy() const { return m_busy; }
    /// Returns true if the results of the background simulations have changed since they were last
    /// copied for display.
    bool hasNewResults() const { return m_stale; }
    /// Copies the results of the background simulations into `frame`, the lab's snapshot for
    /// display. Outdated results are rebuilt periodically and when all work has finished.
    void fillFrame(const sim::Timeline& timeline, base::Instant wall, sim::LabFrame& frame);

private:
    std::unique_ptr<sim::Comparison> m_comparison;
    std::shared_ptr<const sim::LabComparison> m_comparisonSnapshot;
    std::unique_ptr<sim::DisseminationRun> m_dissemination;
    std::shared_ptr<const sim::LabDissemination> m_disseminationSnapshot;
    std::unique_ptr<sim::TraceRecorder> m_recorder;
    std::shared_ptr<const sim::MessageTrace> m_traceSnapshot;
    /// Position of the main run at the last call to runTimeSlice().
    sim::RunPosition m_position;
    base::Instant m_snapshotTime{};
    bool m_busy = false;
    bool m_stale = false;
};

}  // namespace swimscope::session
