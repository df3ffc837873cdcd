#pragma once

#include <string>

#include "engine/common/base/bytes.h"
#include "engine/node/app_protocols/protobuf_limits.h"

namespace swimscope::products {

/// Maximum length of a key, ID, address or name in an application state. Such text is copied into
/// every record, tag and finding that refers to it.
inline constexpr std::size_t kMaxIdentifierBytes = 256;

/// Parses `bytes` into a generated protobuf message. Returns false if they are malformed or exceed
/// `maxBytes`.
template <typename Pb>
bool parse(Pb& pb, base::BytesView bytes, std::size_t maxBytes = app_protocols::kMaxProtobuf) {
    return bytes.size() <= maxBytes &&
           pb.ParseFromArray(bytes.data(), static_cast<int>(bytes.size()));
}

/// Parses the first element of a repeated message field with the one-byte `tag`, and advances
/// `bytes` past it. Returns false for another field or a malformed element.
template <typename Pb>
bool takeField(base::BytesView& bytes, std::uint8_t tag, Pb& pb,
               std::size_t maxBytes = app_protocols::kMaxProtobuf) {
    if (bytes.empty() || bytes.front() != tag) {
        return false;
    }
    bytes = bytes.subspan(1);
    const auto length = base::takeVarint(bytes);
    if (!length || *length > bytes.size() || !parse(pb, bytes.first(*length), maxBytes)) {
        return false;
    }
    bytes = bytes.subspan(*length);
    return true;
}

/// Parses the key, the value or the payload of a record. Returns an empty message if the bytes are
/// malformed, which only a damaged recording can cause.
template <typename Pb>
Pb parseRecord(std::string_view bytes) {
    Pb pb;
    return parse(pb, base::asBytes(bytes)) ? pb : Pb();
}

}  // namespace swimscope::products
