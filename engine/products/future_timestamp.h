#pragma once

#include <cstddef>
#include <optional>
#include <vector>

#include "engine/products/product_api.h"

/// Finds the impossible timestamps in a last-write-wins state, where such an entry can block every
/// write until its date.
///
/// Rules.
///  1. A timestamp is impossible if it is ahead of every known clock by more than a tolerance.
///  2. The tolerance is 10 minutes if the cluster's clock is known. Otherwise it is one day, which
///     covers a wrong time zone on this host.
///  3. The tolerance applies to the first observation. The timestamp then stays impossible until
///     its date.
///  4. The clock of this host alone cannot show which side is wrong, so it never makes a node a
///     culprit.
namespace swimscope::products {

/// The known clocks at the instant `at`.
struct ReferenceClocks {
    base::Instant at{};
    std::optional<base::WallTime> host = {};
    std::optional<base::WallTime> cluster = {};

    /// Returns false if the clock of this host is unknown.
    bool isImpossible(base::WallTime timestamp, base::Instant firstSeenAt) const;
};

struct FutureEntry {
    /// For example, "partition 1 in collectors/partitions".
    Phrase name;
    base::WallTime timestamp;
};

/// Number of entries that a finding lists.
inline constexpr std::size_t kMaxFutureEntries = 5;

/// Returns the rule clock-skew, which calls ProductTracker::report().
Rule makeClockSkewRule();
bool isClockSkew(CauseCode code);

/// Writes the title and the evidence of a finding without a culprit. `state` is a plural noun such
/// as "silences".
FindingBuilder& describeFutureEntries(const Phrase& state, const std::vector<FutureEntry>& entries,
                                      const ReferenceClocks& clocks, FindingBuilder& finding);

}  // namespace swimscope::products
