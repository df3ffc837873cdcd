#include "engine/capture/packet.h"

namespace swimscope::capture {

std::size_t Packet::memoryUsage() const {
    constexpr std::size_t kErrorBytes = 256;
    std::size_t total = sizeof(Packet);
    for (const Part& part : parts) {
        total += sizeof(Part) + part.bytes.size() + (part.error.empty() ? 0 : kErrorBytes);
    }
    return total;
}

}  // namespace swimscope::capture
