#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <vector>

#include "engine/sim/frame/lab_frame.h"

namespace swimscope::gui {

/// A period during which a lane's node reports one state for the subject (the node being traced).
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

/// How a message relates to the subject (the node being traced).
enum class ArrowRole : std::uint8_t {
    /// The message does not concern the subject.
    Unrelated,
    /// The message is part of a probe of the subject.
    Probe,
    /// The message reports the subject as suspect, dead or left.
    Suspicion,
    /// The message reports the subject as alive.
    Alive,
};
struct TraceArrow {
    /// Index into the trace's messages.
    std::size_t message = 0;
    int from = 0;
    int to = 0;
    base::Instant sent{};
    /// Arrival time. For a lost message, the time at which it would have arrived with the median
    /// delay.
    base::Instant end{};
    ArrowRole role = ArrowRole::Unrelated;
    /// True if the message is part of a probe of the traced node, or is the first to deliver a
    /// state update about that node to its recipient. False for redundant gossip.
    bool isPrimary = false;
};

/// A labeled event on a lane.
struct TraceAnnotation {
    enum class Kind : std::uint8_t { LostProbe, Suspects, Dies, Leaves, Refutes, ActualState };
    Kind kind = Kind::ActualState;
    int lane = 0;
    base::Instant at{};
    /// For LostProbe, the sequence number of the lost ping. For Refutes, the incarnation number.
    std::uint32_t number = 0;
    sim::HostStatus actualState = sim::HostStatus::Running;
    /// For LostProbe, the index into the trace's messages.
    std::size_t message = 0;
};

/// Number of nodes that report the subject as suspect and as dead, from `at` onward.
struct SuspicionCount {
    base::Instant at{};
    int suspect = 0;
    int dead = 0;

    bool operator==(const SuspicionCount&) const = default;
};

/// The period from an unanswered ping to the resulting suspicion.
struct FailedProbeSpan {
    sim::HostId prober = sim::kNoHost;
    base::Instant from{};
    base::Instant to{};
};

/// A message trace laid out as the lanes and arrows of a sequence diagram.
struct TraceLayout {
    std::vector<TraceLane> lanes;
    /// Number of hosts in the trace, including those without a lane.
    int hosts = 0;
    /// Index of the subject's lane, or -1 if there is none.
    int subjectLane = -1;
    /// Message arrows in painting order: messages unrelated to the traced node, then redundant
    /// gossip about it, and on top its probes and the first delivery of each update.
    std::vector<TraceArrow> arrows;
    /// Number of arrows omitted because of kMaxArrows. Unrelated messages are omitted first.
    std::size_t omittedArrows = 0;
    std::vector<TraceAnnotation> annotations;
    std::vector<SuspicionCount> suspicionCounts;
    std::optional<FailedProbeSpan> probe;
    /// True if no node or message reports the subject as suspect, dead or left in this time window.
    bool quiet = true;
};

/// Maximum number of arrows in a layout.
inline constexpr std::size_t kMaxArrows = 3000;

enum class LaneFilter : std::uint8_t { Participants, All };

TraceLayout layoutTrace(const sim::MessageTrace& trace, LaneFilter filter);

}  // namespace swimscope::gui
