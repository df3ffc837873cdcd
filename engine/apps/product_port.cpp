#include "engine/apps/product_port.h"

#include <algorithm>
#include <array>

namespace swimscope::apps {

namespace {

constexpr std::array kPorts{
    ProductPort{7946, "Serf", PortUse::Gossip, 7946},
    ProductPort{7373, "Serf", PortUse::Commands, 7946},
    ProductPort{8300, "Consul", PortUse::Commands, 8301},
    ProductPort{8301, "Consul", PortUse::Gossip, 8301},
    ProductPort{8302, "Consul", PortUse::Gossip, 8302},
    ProductPort{8400, "Consul", PortUse::Commands, 8301},
    ProductPort{8500, "Consul", PortUse::Http, 8301},
    ProductPort{8501, "Consul", PortUse::Http, 8301},
    ProductPort{8502, "Consul", PortUse::Grpc, 8301},
    ProductPort{8503, "Consul", PortUse::Grpc, 8301},
    ProductPort{8600, "Consul", PortUse::Dns, 8301},
    ProductPort{4646, "Nomad", PortUse::Http, 4648},
    ProductPort{4647, "Nomad", PortUse::Commands, 4648},
    ProductPort{4648, "Nomad", PortUse::Gossip, 4648},
    ProductPort{9093, "Alertmanager", PortUse::Http, 9094},
    ProductPort{9094, "Alertmanager", PortUse::Gossip, 9094},
    ProductPort{3000, "Grafana", PortUse::Http, 9094},
    ProductPort{2377, "Docker Swarm", PortUse::Commands, 7946},
    ProductPort{7472, "MetalLB", PortUse::Metrics, 7946},
};

}  // namespace

std::optional<ProductPort> findProductPort(std::uint16_t port) {
    const auto* const found =
        std::find_if(kPorts.begin(), kPorts.end(),
                     [port](const ProductPort& entry) { return entry.port == port; });
    return found == kPorts.end() ? std::nullopt : std::optional(*found);
}

}  // namespace swimscope::apps
