#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <utility>
#include <vector>

#include "engine/sim/network/network.h"

namespace swimscope::sim {

/// Changes to the lab's network since the start of the run: cuts, partitions and link settings.
/// Healing the cluster reverts all of them.
struct LabLinks {
    struct Cut {
        HostId from = kNoHost;
        HostId to = kNoHost;
        /// True if only traffic from `from` to `to` is dropped. Otherwise both directions are cut
        /// and `from` is the lower ID.
        bool oneWay = false;

        bool operator==(const Cut&) const = default;
    };

    /// One-way and two-way cuts, with each pair listed once. Limited to kMaxCuts entries.
    std::vector<Cut> cuts;
    /// Total number of cuts, including those beyond the limit.
    std::size_t cutCount = 0;
    /// Partition group of each node, by node index. Empty if there is no partition.
    std::vector<std::uint32_t> groups;
    /// Default link settings, if changed since the run started.
    std::optional<Link> defaultLink;
    /// Link settings for individual hosts and pairs that differ from the default.
    std::vector<std::pair<HostId, Link>> hostLinks;
    std::vector<std::pair<Network::Pair, Link>> pairLinks;

    static constexpr std::size_t kMaxCuts = 500;

    /// Returns the host's link settings, or null if it uses the default.
    const Link* findHostLink(HostId host) const;

    bool operator==(const LabLinks&) const = default;
};

/// Collects the network changes for a cluster of `hosts` hosts.
LabLinks collectLinkChanges(const Network& network, const Link& initialLink, std::size_t hosts);

}  // namespace swimscope::sim
