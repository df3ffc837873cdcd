#include "engine/node/app_protocols/envelope/envelope.h"

#include <algorithm>
#include <array>

#include "engine/node/app_protocols/protobuf_limits.h"
#include "envelope.pb.h"

namespace swimscope::app_protocols {

namespace {

/// "SWSC" as a little-endian number.
constexpr std::uint32_t kMagic = 0x43535753;
/// The tag of field 1 (fixed32) followed by kMagic. Protobuf writes fields in order, so every
/// envelope starts with these bytes.
constexpr std::array<std::uint8_t, 5> kMarker{0x0d, 'S', 'W', 'S', 'C'};

template <typename T>
void assignBytes(std::string& field, const T& bytes) {
    field.assign(reinterpret_cast<const char*>(bytes.data()), bytes.size());
}

}  // namespace

base::Bytes encode(const Envelope& envelope) {
    using std::chrono::duration_cast;
    using std::chrono::microseconds;
    EnvelopePb pb;
    pb.set_magic(kMagic);
    assignBytes(*pb.mutable_id(), envelope.id);
    assignBytes(*pb.mutable_sender(), envelope.sender);
    pb.set_sent_at_us(duration_cast<microseconds>(envelope.sentAt.time_since_epoch()).count());
    assignBytes(*pb.mutable_content_type(), envelope.contentType);
    pb.set_spread(envelope.rebroadcast);
    assignBytes(*pb.mutable_payload(), envelope.bytes);
    base::Bytes out(pb.ByteSizeLong());
    static_cast<void>(pb.SerializeWithCachedSizesToArray(out.data()));
    return out;
}

bool hasEnvelopeMarker(base::BytesView bytes) {
    return bytes.size() >= kMarker.size() &&
           std::equal(kMarker.begin(), kMarker.end(), bytes.begin());
}

base::Result<Envelope> decodeEnvelope(base::BytesView bytes) {
    if (!hasEnvelopeMarker(bytes)) {
        return base::Error{base::phrase("missing Swimscope envelope marker")};
    }
    EnvelopePb pb;
    if (bytes.size() > kMaxProtobuf ||
        !pb.ParseFromArray(bytes.data(), static_cast<int>(bytes.size())) || pb.magic() != kMagic) {
        return base::Error{base::phrase("malformed Swimscope envelope")};
    }
    Envelope envelope;
    envelope.id = base::toBytes(std::string_view(pb.id()));
    envelope.sender = pb.sender();
    // Clamp the untrusted timestamp, because overflowing the clock's range is undefined behavior.
    constexpr std::int64_t kMaxTimestampMicros = 4'000'000'000'000'000;
    const std::int64_t sentAt =
        std::clamp<std::int64_t>(pb.sent_at_us(), -kMaxTimestampMicros, kMaxTimestampMicros);
    envelope.sentAt = base::WallTime(std::chrono::microseconds(sentAt));
    envelope.contentType = pb.content_type();
    envelope.rebroadcast = pb.spread();
    envelope.bytes = base::toBytes(std::string_view(pb.payload()));
    return envelope;
}

}  // namespace swimscope::app_protocols
