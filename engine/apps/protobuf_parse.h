#pragma once

#include <string>

#include "engine/apps/protobuf_limits.h"
#include "engine/base/bytes.h"

namespace swimscope::apps {

/// Parses `bytes` into a generated protobuf message. Returns false if they are malformed or exceed
/// kMaxProtobuf.
template <typename Pb>
bool parse(Pb& pb, base::BytesView bytes) {
    return bytes.size() <= kMaxProtobuf &&
           pb.ParseFromArray(bytes.data(), static_cast<int>(bytes.size()));
}

/// Appends a generated protobuf message to `out`, preceded by its length as a varint.
template <typename Pb>
void appendDelimited(const Pb& pb, base::Bytes& out) {
    const std::string bytes = pb.SerializeAsString();
    std::size_t length = bytes.size();
    for (; length >= 0x80; length >>= 7) {
        out.push_back(static_cast<std::uint8_t>(length | 0x80));
    }
    out.push_back(static_cast<std::uint8_t>(length));
    out.insert(out.end(), bytes.begin(), bytes.end());
}

}  // namespace swimscope::apps
