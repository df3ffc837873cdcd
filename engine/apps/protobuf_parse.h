#pragma once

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

}  // namespace swimscope::apps
