#include "engine/monitor/diagnosis/state/seed_tracker.h"

#include <algorithm>
#include <utility>

namespace swimscope::diagnosis {

bool SeedTracker::handleProgress(base::Instant now, const poller::PollProgress& progress) {
    // Lookups also fail while this host is cut off, which is no evidence about a name.
    if (!progress.done || progress.answered == 0) {
        return false;
    }
    Seeds previous = std::exchange(m_seeds, {});
    bool hasChanged = false;
    for (const poller::SeedAddresses& result : progress.seeds) {
        const Seed& before = previous[result.seed];
        Seed& seed = m_seeds[result.seed];
        if (result.addresses.empty()) {
            seed.addresses = before.addresses;
            const base::Instant since = before.failure ? before.failure->since : now;
            seed.failure = LookupFailure{since, now, result.error};
        } else {
            // DNS servers rotate their records.
            seed.addresses = result.addresses;
            std::ranges::sort(seed.addresses, std::less());
        }
        if (seed.failure || before.failure || seed.addresses != before.addresses) {
            hasChanged = true;
        }
    }
    return hasChanged || previous.size() != m_seeds.size();
}

std::vector<std::string> SeedTracker::findSeeds(const base::Endpoint& address) const {
    std::vector<std::string> found;
    for (const auto& [text, seed] : m_seeds) {
        if (std::ranges::contains(seed.addresses, address)) {
            found.push_back(text);
        }
    }
    return found;
}

bool SeedTracker::isOnlyIpVersionOfSeed(const base::Endpoint& address) const {
    const auto hasSameVersion = [&address](const base::Endpoint& other) {
        return other.ip.isV4() == address.ip.isV4();
    };
    return std::ranges::any_of(findSeeds(address), [&](const std::string& text) {
        return std::ranges::all_of(m_seeds.at(text).addresses, hasSameVersion);
    });
}

}  // namespace swimscope::diagnosis
