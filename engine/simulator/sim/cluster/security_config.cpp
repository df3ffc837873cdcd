#include "engine/simulator/sim/cluster/security_config.h"

#include <utility>

namespace swimscope::sim {

wire::Security SecurityConfig::toWireSecurity() const {
    wire::Security security;
    security.label = label;
    security.verifyIncoming = !acceptsPlaintext;
    for (const base::Bytes& key : keys) {
        if (security.keyring.empty()) {
            if (auto ring = wire::Keyring::create({&key, 1}, key)) {
                security.keyring = std::move(*ring);
            }
        } else if (const auto added = security.keyring.add(key); !added) {
            continue;
        }
    }
    return security;
}

}  // namespace swimscope::sim
