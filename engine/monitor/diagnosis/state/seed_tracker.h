#pragma once

#include <functional>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "engine/common/base/address.h"
#include "engine/common/base/time.h"
#include "engine/monitor/poller/event.h"

namespace swimscope::diagnosis {

/// Relates the seeds of the last poll round to their addresses; see poller::PollProgress::seeds.
/// The user or an agent's configuration has supplied a seed. Any other polled address belongs to a
/// node of a member list or of the history.
class SeedTracker {
public:
    /// The lookups that have failed since the last successful one.
    struct LookupFailure {
        base::Instant since{};
        base::Instant lastAt{};
        base::LocalizedText reason = {};
    };
    struct Seed {
        /// The last known addresses, which outlast a failure.
        std::vector<base::Endpoint> addresses;
        std::optional<LookupFailure> failure;
    };
    using Seeds = std::map<std::string, Seed, std::less<>>;

    /// Returns true if a lookup has failed, or if the seeds or their addresses have changed.
    bool handleProgress(base::Instant now, const poller::PollProgress& progress);

    const Seeds& all() const { return m_seeds; }
    /// Returns the seeds that stand for `address`.
    std::vector<std::string> findSeeds(const base::Endpoint& address) const;
    /// Returns true if a seed stands for `address`, and for no address of the other IP version.
    bool isOnlyIpVersionOfSeed(const base::Endpoint& address) const;

private:
    Seeds m_seeds;
};

}  // namespace swimscope::diagnosis
