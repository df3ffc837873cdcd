#pragma once

#include "engine/sim/cluster/fault.h"

namespace swimscope::sim {

/// A real process on real sockets cannot be treated so.
inline bool needsSimulation(const Fault& fault) {
    if (const auto* restart = std::get_if<Restart>(&fault)) {
        return !restart->nodeName.empty() || restart->advertiseAddress.has_value();
    }
    const auto* add = std::get_if<AddHost>(&fault);
    return std::holds_alternative<Block>(fault) || std::holds_alternative<Disable>(fault) ||
           (add != nullptr && add->duplicateNameOf != kNoHost);
}

}  // namespace swimscope::sim
