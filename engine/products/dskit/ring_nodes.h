#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "engine/monitor/diagnosis/state/random_names.h"
#include "engine/monitor/diagnosis/state/reachability_tracker.h"
#include "engine/monitor/diagnosis/status/view_matrix.h"
#include "engine/products/product_api.h"

namespace swimscope::products {

/// An index of the gossip nodes that can run a ring instance.
class RingNodes {
public:
    /// What is known about a node's process, from the weakest sign of life to the strongest.
    enum class Liveness : std::uint8_t { NeverListed, Down, Listed, Responding };
    struct Node {
        std::string name;
        base::Endpoint address;
        Liveness liveness = Liveness::NeverListed;

        bool isRunning() const { return liveness >= Liveness::Listed; }
    };

    RingNodes(const ViewMatrix& matrix, const ReachabilityTracker& reachability);

    /// Returns the node with exactly this name, or null.
    const Node* find(std::string_view name) const;
    /// Returns the most alive of the nodes that are named after the instance `id`, or null.
    /// `preferred` is the name that wins a tie.
    const Node* findInstance(std::string_view id, std::string_view preferred) const;
    /// Returns the running nodes at the IP address of `address`, which has the form "IP:PORT".
    std::vector<const Node*> findRunningAt(const std::string& address) const;

private:
    std::map<std::string, Node, std::less<>> m_nodes;
    std::multimap<std::string, std::string, std::less<>> m_namesById;
    std::multimap<base::IpAddress, std::string> m_runningByAddress;
};

}  // namespace swimscope::products
