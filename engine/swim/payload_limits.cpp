#include "engine/swim/payload_limits.h"

#include <algorithm>

#include "engine/swim/limits.h"
#include "engine/wire/limits.h"
#include "engine/wire/message_codec.h"

namespace swimscope::swim {

base::Status PayloadLimits::check(std::size_t size, bool isReliable) const {
    if (isReliable && size > reliable) {
        return base::Error{
            base::phrase("Message too large: {0} bytes (maximum {1})", size, reliable)};
    }
    if (!isReliable && size > datagram) {
        return base::Error{base::phrase(
            "Message too large for UDP: {0} bytes (maximum {1}). Send it over TCP instead.", size,
            datagram)};
    }
    return {};
}

PayloadLimits findDirectPayloadLimits(const wire::Security& security, std::size_t udpBufferSize) {
    const std::size_t encryption = security.encryptionEnabled() ? security.encryptionOverhead() : 0;
    const std::size_t overhead =
        wire::kUserMessageOverhead + security.labelOverhead() + wire::kCrcHeader + encryption;
    PayloadLimits limits{.bestEffort = udpBufferSize - std::min(overhead, udpBufferSize),
                         .datagram = kMaxUdpPayload - overhead,
                         .reliable = wire::kMaxUserMessage};
    if (security.encryptionEnabled() && security.verifyOutgoing) {
        limits.reliable = std::min(
            limits.reliable, wire::kMaxEncryptedStream - encryption - wire::kUserStreamHeader);
    }
    return limits;
}

}  // namespace swimscope::swim
