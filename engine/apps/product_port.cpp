#include "engine/apps/product_port.h"

#include <algorithm>
#include <array>

namespace swimscope::apps {

namespace {

constexpr std::array kPorts{
    ProductPort{7946, "Serf", PortService::Gossip, 7946},
    ProductPort{7373, "Serf", PortService::Commands, 7946},
    ProductPort{8300, "Consul", PortService::Commands, 8301},
    ProductPort{8301, "Consul", PortService::Gossip, 8301},
    ProductPort{8302, "Consul", PortService::Gossip, 8302},
    ProductPort{8400, "Consul", PortService::Commands, 8301},
    ProductPort{8500, "Consul", PortService::Http, 8301},
    ProductPort{8501, "Consul", PortService::Http, 8301},
    ProductPort{8502, "Consul", PortService::Grpc, 8301},
    ProductPort{8503, "Consul", PortService::Grpc, 8301},
    ProductPort{8600, "Consul", PortService::Dns, 8301},
    ProductPort{4646, "Nomad", PortService::Http, 4648},
    ProductPort{4647, "Nomad", PortService::Commands, 4648},
    ProductPort{4648, "Nomad", PortService::Gossip, 4648},
    ProductPort{9093, "Alertmanager", PortService::Http, 9094},
    ProductPort{9094, "Alertmanager", PortService::Gossip, 9094},
    ProductPort{3000, "Grafana", PortService::Http, 9094},
    ProductPort{2377, "Docker Swarm", PortService::Commands, 7946},
    ProductPort{7472, "MetalLB", PortService::Metrics, 7946},
};

}  // namespace

std::optional<ProductPort> findProductPort(std::uint16_t port) {
    const auto* const found =
        std::find_if(kPorts.begin(), kPorts.end(),
                     [port](const ProductPort& entry) { return entry.port == port; });
    return found == kPorts.end() ? std::nullopt : std::optional(*found);
}

}  // namespace swimscope::apps
