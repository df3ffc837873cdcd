#include "engine/monitor/session/host/entropy.h"

#include <random>

namespace swimscope::session {

std::uint64_t randomSeed() {
    std::random_device device;
    return (static_cast<std::uint64_t>(device()) << 32) ^ device();
}

}  // namespace swimscope::session
