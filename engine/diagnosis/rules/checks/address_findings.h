#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>

#include "engine/diagnosis/finding.h"
#include "engine/diagnosis/state/cluster_snapshot.h"
#include "engine/poller/event.h"

namespace swimscope::diagnosis {

/// Addresses that cannot be right: nobody else can dial loopback or 0.0.0.0, one name cannot be at
/// two places, two members cannot be at one, and a packet should come from where its sender says
/// that it is. A whole cluster on loopback is a laboratory and no finding.
class AddressFindings {
public:
    void handleGossip(base::Instant now, const poller::GossipReceived& gossip);
    void handleReverseProbe(const poller::ReverseProbeReceived& probe);

    void find(const ClusterSnapshot& snapshot, std::vector<Finding>& out) const;

private:
    struct ProbeSource {
        base::Endpoint claimed;
        base::Endpoint source;
        std::string name;
        /// Pulses in a row that say the same wrong thing.
        std::size_t mismatches = 0;
    };
    struct GossipedAddress {
        base::Endpoint address;
        std::string sender;
        base::Instant at{};
    };

    void findAddressConflict(const ClusterSnapshot& snapshot, std::size_t member,
                             std::vector<Finding>& out) const;
    std::set<std::size_t> comparableMembers(const ClusterSnapshot& snapshot) const;
    void findSourceMismatches(const ClusterSnapshot& snapshot, std::vector<Finding>& out) const;

    std::map<std::string, ProbeSource, std::less<>> m_probeSources;
    /// The last place that gossip gave a member.
    std::map<std::string, GossipedAddress, std::less<>> m_gossipedAddresses;
};

}  // namespace swimscope::diagnosis
