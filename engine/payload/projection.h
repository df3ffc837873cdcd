#pragma once

#include <span>

#include "engine/payload/field_path.h"

namespace swimscope::payload {

/// The rest of a FieldPath. A decoder may omit the fields that do not lie on it, unless it is
/// empty. It must still accept exactly the same payloads.
using Projection = std::span<const FieldPath::Step>;

/// Returns true if the first step names one field. A selector can depend on any of them.
inline bool selectsOneField(Projection projection) {
    return !projection.empty() && projection.front().selector.empty();
}

}  // namespace swimscope::payload
