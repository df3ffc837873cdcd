#include "tests/studies/papers/dissemination_model.h"

#include <algorithm>
#include <cmath>

namespace swimscope::sim {

double DisseminationModel::coverage(double seconds) const {
    const auto n = static_cast<double>(std::max<std::size_t>(members, 1));
    return 1 / (1 + (n - 1) * std::exp(-fanOut * (1 - loss) * seconds / interval));
}

double DisseminationModel::secondsToCoverage(double fraction) const {
    const auto n = static_cast<double>(std::max<std::size_t>(members, 2));
    const double odds = std::max(1.0, (n - 1) * fraction / (1 - fraction));
    return std::log(odds) * interval / (fanOut * (1 - loss));
}

}  // namespace swimscope::sim
