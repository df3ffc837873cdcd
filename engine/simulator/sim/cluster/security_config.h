#pragma once

#include <string>
#include <vector>

#include "engine/common/base/bytes.h"
#include "engine/node/wire/security.h"

namespace swimscope::sim {

/// Cluster-wide encryption keys and label. The first key is the primary key; no keys means no
/// encryption.
struct SecurityConfig {
    std::vector<base::Bytes> keys;
    std::string label;
    /// Accepts plaintext even though keys are set, as during a rollout of encryption.
    bool acceptsPlaintext = false;

    /// Builds the security settings. Keys with an invalid length are skipped.
    wire::Security toWireSecurity() const;
};

}  // namespace swimscope::sim
