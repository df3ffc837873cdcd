#pragma once

#include <cstddef>
#include <optional>
#include <vector>

#include "engine/common/base/time.h"

namespace swimscope::diagnosis {

class ClusterSnapshot;

/// The requests of collectors and rules that cannot decide without a later poll. The latest
/// requested time becomes ClusterStatus::undecidedUntil.
class RecheckRequests {
public:
    /// Requests another poll after `due`. Use it only for delays of a few seconds, because a
    /// one-time poll waits for it. Periodic polling covers longer delays.
    void add(base::Instant due);
    void merge(const RecheckRequests& other);
    /// Returns the latest requested time, or nullopt if there is no request.
    std::optional<base::Instant> latest() const { return m_latest; }

private:
    std::optional<base::Instant> m_latest;
};

/// Returns true if `responder` disagrees with `peers` about `member` and propagation delay cannot
/// explain it. Both sides must have been polled at least `timeout` after the later of the two
/// states was first seen. If they have not and `timeout` is short, adds that time to `rechecks`.
bool confirmConflict(const ClusterSnapshot& snapshot, std::size_t member, std::size_t responder,
                     const std::vector<std::size_t>& peers, base::Duration timeout,
                     RecheckRequests& rechecks);

}  // namespace swimscope::diagnosis
