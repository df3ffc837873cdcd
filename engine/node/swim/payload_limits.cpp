#include "engine/node/swim/payload_limits.h"

#include <algorithm>

#include "engine/node/swim/limits.h"
#include "engine/node/wire/limits.h"
#include "engine/node/wire/message_codec.h"

namespace swimscope::swim {

base::Status PayloadLimits::check(std::size_t size, bool isReliable) const {
    if (isReliable && size > reliable) {
        return base::Error{
            base::phrase("Message too large: {0} bytes (maximum {1})", size, reliable),
            base::ErrorCode::TooLarge};
    }
    if (!isReliable && size > datagram) {
        return base::Error{
            base::phrase(
                "Message too large for UDP: {0} bytes (maximum {1}). Send it over TCP instead.",
                size, datagram),
            base::ErrorCode::TooLarge};
    }
    return {};
}

base::Status PayloadLimits::checkBroadcast(std::size_t size) const {
    if (size > broadcast) {
        return base::Error{base::phrase("Message too large for a broadcast: {0} bytes (maximum "
                                        "{1}). Send it over TCP instead.",
                                        size, broadcast),
                           base::ErrorCode::TooLarge};
    }
    return {};
}

std::size_t findPacketCapacity(const wire::Security& security, std::size_t udpBufferSize) {
    const std::size_t reserved = wire::kCompoundHeaderReserve + security.labelOverhead() +
                                 (security.encryptionEnabled() ? security.encryptionOverhead() : 0);
    return udpBufferSize - std::min(reserved, udpBufferSize);
}

PayloadLimits findPayloadLimits(const wire::Security& security, std::size_t udpBufferSize) {
    constexpr std::size_t kBroadcastOverhead =
        wire::kCompoundPartOverhead + wire::kUserMessageOverhead;
    const std::size_t capacity = findPacketCapacity(security, udpBufferSize);
    const std::size_t encryption = security.encryptionEnabled() ? security.encryptionOverhead() : 0;
    const std::size_t overhead =
        wire::kUserMessageOverhead + security.labelOverhead() + wire::kCrcHeader + encryption;
    PayloadLimits limits{.bestEffort = udpBufferSize - std::min(overhead, udpBufferSize),
                         .datagram = kMaxUdpPayload - overhead,
                         .broadcast = capacity - std::min(kBroadcastOverhead, capacity),
                         .reliable = wire::kMaxUserMessage};
    if (security.encryptionEnabled() && security.verifyOutgoing) {
        limits.reliable = std::min(
            limits.reliable, wire::kMaxEncryptedStream - encryption - wire::kUserStreamHeader);
    }
    return limits;
}

}  // namespace swimscope::swim
