#pragma once

#include "engine/apps/protobuf_limits.h"
#include "engine/base/bytes.h"

namespace swimscope::apps {

/// Reads a generated message; false when the bytes are damaged or too many.
template <typename Pb>
bool parse(Pb& pb, base::BytesView bytes) {
    return bytes.size() <= kMaxProtobuf &&
           pb.ParseFromArray(bytes.data(), static_cast<int>(bytes.size()));
}

}  // namespace swimscope::apps
