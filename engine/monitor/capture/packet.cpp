#include "engine/monitor/capture/packet.h"

namespace swimscope::capture {

wire::MessageType Part::messageType() const {
    return bytes.empty() ? wire::MessageType::User : static_cast<wire::MessageType>(bytes.front());
}

base::BytesView Part::messageBody() const {
    return base::BytesView(bytes).subspan(bytes.empty() ? 0 : 1);
}

std::size_t Packet::memoryUsage() const {
    constexpr std::size_t kErrorBytes = 256;
    std::size_t total = sizeof(Packet) + messageIds.size() * sizeof(std::uint64_t);
    for (const Part& part : parts) {
        total += sizeof(Part) + part.bytes.size() + (part.error.empty() ? 0 : kErrorBytes);
    }
    return total;
}

}  // namespace swimscope::capture
