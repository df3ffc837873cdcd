#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <vector>

#include "engine/sim/frame/lab_frame.h"

namespace swimscope::gui {

/// What a lane's owner believes of the subject for a while.
struct ReportedStateSpan {
    base::Instant from{};
    base::Instant to{};
    std::optional<swim::State> state;
    std::uint32_t incarnation = 0;
};
struct ActualStateSpan {
    base::Instant from{};
    base::Instant to{};
    sim::HostStatus actualState = sim::HostStatus::Running;
};
struct TraceLane {
    sim::HostId host = sim::kNoHost;
    std::vector<ReportedStateSpan> reportedStates;
    std::vector<ActualStateSpan> actualStates;
};

/// What an arrow is to the subject.
enum class ArrowRole : std::uint8_t {
    /// Nothing to do with it.
    Unrelated,
    /// Part of its being probed.
    Probe,
    /// Says that it is suspect, dead or gone.
    Suspicion,
    /// Says that it is alive.
    Alive,
};
struct TraceArrow {
    /// Of the trace's messages.
    std::size_t message = 0;
    int from = 0;
    int to = 0;
    base::Instant sent{};
    /// Where what was lost on the way would have come to in the usual time.
    base::Instant end{};
    ArrowRole role = ArrowRole::Unrelated;
    /// Part of the story: a probe of the subject, or what first told a node something about it.
    /// What only tells it again is not.
    bool isPrimary = false;
};

/// A moment that is told at its lane.
struct TraceAnnotation {
    enum class Kind : std::uint8_t { LostProbe, Suspects, Dies, Leaves, Refutes, ActualState };
    Kind kind = Kind::ActualState;
    int lane = 0;
    base::Instant at{};
    /// LostProbe: which; Refutes: the incarnation.
    std::uint32_t number = 0;
    sim::HostStatus actualState = sim::HostStatus::Running;
    /// LostProbe: of the trace's messages.
    std::size_t message = 0;
};

/// How many nodes held the subject suspect and dead from then on.
struct SuspicionCount {
    base::Instant at{};
    int suspect = 0;
    int dead = 0;

    bool operator==(const SuspicionCount&) const = default;
};

/// From the ping that was not answered to the suspicion that came of it.
struct ProbeBand {
    sim::HostId prober = sim::kNoHost;
    base::Instant from{};
    base::Instant to{};
};

/// A trace in the order of the screen.
struct TraceLayout {
    std::vector<TraceLane> lanes;
    /// Lanes that there could be.
    int hosts = 0;
    /// Of the subject; -1 when there is none.
    int subjectLane = -1;
    /// Those with nothing to do with the subject first, then what is told again, so that they lie
    /// below the story.
    std::vector<TraceArrow> arrows;
    /// Arrows beyond what can be told apart, those with nothing to do with the subject first.
    std::size_t omittedArrows = 0;
    std::vector<TraceAnnotation> annotations;
    std::vector<SuspicionCount> suspicionCounts;
    std::optional<ProbeBand> probe;
    /// Nobody doubts the subject in this window, and nothing is said of it.
    bool quiet = true;
};

/// Of a digest.
inline constexpr std::size_t kMaxArrows = 3000;

enum class LaneFilter : std::uint8_t { Participants, All };

TraceLayout layoutTrace(const sim::MessageTrace& trace, LaneFilter filter);

}  // namespace swimscope::gui
