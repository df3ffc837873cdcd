#pragma once

#include <cstddef>

namespace swimscope::sim {

/// The dissemination model from the SWIM paper. Every `interval` seconds, each informed member
/// gossips to `fanOut` random peers, and each message is lost with probability `loss`.
struct DisseminationModel {
    std::size_t members = 2;
    double fanOut = 3;
    double interval = 0.2;
    double loss = 0;

    /// Returns the informed fraction of members after the given time. The curve is logistic.
    double coverage(double seconds) const;
    /// Returns the seconds until a fraction (0 to 1) of members is informed, or infinity if no
    /// gossip gets through.
    double secondsToCoverage(double fraction) const;
};

}  // namespace swimscope::sim
