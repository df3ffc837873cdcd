#pragma once

#include <cstddef>
#include <limits>
#include <span>

#include "engine/payload/field_path.h"

namespace swimscope::payload {

/// The part of a payload that a caller needs. A decoder may omit the rest, but must still accept
/// exactly the same payloads.
struct Projection {
    /// The rest of a FieldPath. Empty for all fields.
    std::span<const FieldPath::Step> steps{};
    /// The number of leading values, in the order in which they are written.
    std::size_t maxValues = std::numeric_limits<std::size_t>::max();

    /// Returns true if the first step names one field. A selector can depend on any of them.
    bool selectsOneField() const { return !steps.empty() && steps.front().selector.empty(); }
    /// Returns the projection within that field.
    Projection enter() const { return {steps.subspan(1)}; }
};

}  // namespace swimscope::payload
