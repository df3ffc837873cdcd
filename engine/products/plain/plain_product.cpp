#include "engine/products/product_api.h"

namespace swimscope::products {

/// Any memberlist program that no other product recognizes. Its state is opaque.
const Product& getPlainProduct() {
    static const Product kProduct({
        .id = "plain",
        .name = "memberlist",
        .applicationLabel = phrase("Plain memberlist"),
        .ports = {{2377, "Docker Swarm", PortService::Commands, 7946},
                  {7472, "MetalLB", PortService::Metrics, 7946},
                  {12345, "Grafana Alloy", PortService::GossipOverHttp2, 12345}},
    });
    return kProduct;
}

}  // namespace swimscope::products
