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

/// What runs beside a lab's own run, in slices that it is given: the rival that it is compared
/// with, the run that an update is followed in, and the one that a trace is made of. They lag
/// rather than make anybody wait.
class BackgroundRuns {
public:
    /// An error is one sentence, and nothing has changed.
    base::Status compare(const sim::SavedRun& run, const sim::OptionMap& options,
                         const sim::Timeline& timeline);
    void stopComparing();
    void follow(const sim::Mark& mark, const sim::Timeline& timeline);
    void stopFollowing();
    /// The host must be there.
    void startTrace(const sim::TraceWindow& window, const sim::Timeline& timeline);
    void stopTrace();

    /// Goes on for a slice.
    void work(const sim::Timeline& timeline, net::Loop& loop);
    /// There is more to do.
    bool isBusy() const { return m_busy; }
    /// What is shown is not how things stand.
    bool isStale() const { return m_stale; }
    /// Puts what there is to see into a picture; makes it anew now and then, and when all is done.
    void fillFrame(const sim::Timeline& timeline, base::Instant wall, sim::LabFrame& frame);

private:
    std::unique_ptr<sim::Comparison> m_comparison;
    std::shared_ptr<const sim::LabComparison> m_comparisonSnapshot;
    std::unique_ptr<sim::DisseminationRun> m_dissemination;
    std::shared_ptr<const sim::LabDissemination> m_disseminationSnapshot;
    std::unique_ptr<sim::TraceRecorder> m_recorder;
    std::shared_ptr<const sim::MessageTrace> m_traceSnapshot;
    /// Where the lab's own run was last.
    sim::RunPosition m_position;
    base::Instant m_snapshotTime{};
    bool m_busy = false;
    bool m_stale = false;
};

}  // namespace swimscope::session
