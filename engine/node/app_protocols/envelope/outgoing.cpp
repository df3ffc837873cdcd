#include "engine/node/app_protocols/envelope/outgoing.h"

#include <algorithm>

namespace swimscope::app_protocols {

namespace {

constexpr std::size_t kIdBytes = 8;

/// Returns the encoded size of a protobuf bytes field, including its tag and length prefix.
std::size_t fieldSize(std::size_t bytes) {
    std::size_t lengthBytes = 1;
    for (std::size_t rest = bytes >> 7; rest > 0; rest >>= 7) {
        ++lengthBytes;
    }
    return bytes == 0 ? 0 : 1 + lengthBytes + bytes;
}

}  // namespace

app_protocols::Envelope makeEnvelope(base::Random& random, const std::string& sender,
                                     base::BytesView payload, std::string_view contentType,
                                     base::WallTime wallClock) {
    app_protocols::Envelope envelope;
    envelope.id.resize(kIdBytes);
    random.fill(envelope.id);
    envelope.sender = sender;
    envelope.sentAt = wallClock;
    envelope.contentType = contentType;
    envelope.bytes = base::toBytes(payload);
    return envelope;
}

std::size_t maxEnvelopePayload(std::size_t capacity, const std::string& sender,
                               std::string_view contentType, bool rebroadcast) {
    app_protocols::Envelope empty;
    empty.id.assign(kIdBytes, 0xff);
    empty.sender = sender;
    // Any current date will do for measuring the overhead, because all timestamps from 2006 to 2112
    // have the same encoded size.
    empty.sentAt = base::WallTime(std::chrono::hours(24 * 365 * 60));
    empty.contentType = contentType;
    empty.rebroadcast = rebroadcast;
    const std::size_t overhead = app_protocols::encode(empty).size();
    std::size_t payload = capacity > overhead ? capacity - overhead : 0;
    // Shrink the payload until its field tag and length prefix fit as well. They take only a few
    // bytes, so the loop is short.
    while (payload > 0 && overhead + fieldSize(payload) > capacity) {
        --payload;
    }
    return payload;
}

}  // namespace swimscope::app_protocols
