#pragma once

#include <cstdint>
#include <optional>

#include "engine/common/base/time.h"

namespace swimscope::diagnosis {

/// How much of the cluster this host observes.
enum class Visibility : std::uint8_t {
    /// This host is or may be cut off, so its evidence about the nodes is meaningless.
    None,
    /// Nodes respond again, but the polls that failed during the outage have not been repeated.
    Returning,
    /// The first poll round has not ended, or no node returns its member list. A match is valid,
    /// but the absence of one shows nothing.
    Partial,
    Full,
};

/// Records when the cluster was observed, which limits how precisely a start can be dated.
///
/// Observation begins with the end of the first poll round. A *gap* interrupts it while no node
/// responds, and while this host is suspended or paused. Only the latest gap is kept.
class ObservationPeriods {
public:
    /// Records that the cluster is observed at `now`.
    void recordObserved(base::Instant now);
    /// Records that the cluster has not been observed from `lastObservedAt` until `now`.
    void recordGap(base::Instant lastObservedAt, base::Instant now);
    /// Records the visibility that the evidence shows at `now`. Returns that value, or a lower one
    /// shortly after this host was cut off.
    Visibility recordVisibility(base::Instant now, Visibility visibility);

    /// Returns true until kFirstResultsTime after observation first began.
    bool isAtBeginning(base::Instant time) const;
    /// Returns the latest possible start of a condition whose first symptom was at `since`. A
    /// symptom that began in the gap may have been caused by the gap, so it dates nothing.
    base::Instant findLatestStart(base::Instant since) const;
    /// Returns Finding::startMargin for that start. `detectionTime` is the longest time from the
    /// beginning of an observation to the first symptom of a fault that is already present.
    base::Duration findStartMargin(base::Instant since, base::Duration detectionTime) const;
    /// Returns true if the start is in the gap or within `detectionTime` after it.
    bool isAfterGap(base::Instant since, base::Duration detectionTime) const;

private:
    struct Gap {
        base::Instant from{};
        base::Instant until{};
        bool isOpen = true;
    };

    std::optional<base::Instant> m_firstObservedAt;
    std::optional<Gap> m_gap;
    /// The latest period without any visibility.
    std::optional<Gap> m_cutOff;
};

}  // namespace swimscope::diagnosis
