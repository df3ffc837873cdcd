#pragma once

#include "engine/sim/cluster/fault.h"

namespace swimscope::sim {

/// Returns true if the fault cannot be applied to a real process on real sockets.
inline bool needsSimulation(const Fault& fault) {
    if (const auto* restart = std::get_if<Restart>(&fault)) {
        return !restart->nodeName.empty() || restart->advertiseAddress.has_value();
    }
    const auto* add = std::get_if<AddHost>(&fault);
    return std::holds_alternative<Block>(fault) || std::holds_alternative<Disable>(fault) ||
           (add != nullptr && add->duplicateNameOf != kNoHost);
}

}  // namespace swimscope::sim
