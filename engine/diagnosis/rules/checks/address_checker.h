#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>

#include "engine/diagnosis/finding.h"
#include "engine/diagnosis/state/cluster_snapshot.h"
#include "engine/poller/event.h"

namespace swimscope::diagnosis {

/// Detects invalid addresses: an advertised loopback or unspecified address, one name at two
/// addresses, two nodes at one address, and packets whose source differs from the advertised
/// address. A cluster that runs entirely on loopback is a test setup and is not reported.
class AddressChecker {
public:
    void handleGossip(base::Instant now, const poller::GossipReceived& gossip);
    void handleReverseProbe(const poller::ReverseProbeReceived& probe);

    void collectFindings(const ClusterSnapshot& snapshot, std::vector<Finding>& out) const;

private:
    struct ProbeSource {
        base::Endpoint claimed;
        base::Endpoint source;
        std::string name;
        /// Number of consecutive pings from the node that showed the same mismatch. Swimscope
        /// requests these pings (reverse probes) to check the name and address that the node sends
        /// from.
        std::size_t mismatches = 0;
    };
    struct GossipedAddress {
        base::Endpoint address;
        std::string sender;
        base::Instant at{};
    };

    void detectAddressConflict(const ClusterSnapshot& snapshot, std::size_t member,
                               std::vector<Finding>& out) const;
    std::set<std::size_t> findMultiAddressCandidates(const ClusterSnapshot& snapshot) const;
    void detectSourceMismatches(const ClusterSnapshot& snapshot, std::vector<Finding>& out) const;

    std::map<std::string, ProbeSource, std::less<>> m_probeSources;
    /// The address in the latest alive message for each node.
    std::map<std::string, GossipedAddress, std::less<>> m_gossipedAddresses;
};

}  // namespace swimscope::diagnosis
