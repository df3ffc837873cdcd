#pragma once

#include <compare>
#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "engine/payload/exact_number.h"
#include "engine/payload/field_path.h"
#include "engine/payload/payload.h"

/// Reads single fields of a payload in any format. All functions accept untrusted input and are
/// thread-safe.
namespace swimscope::payload {

struct FieldValue {
    /// The content of a string, the innermost argument of a call, or else the notation.
    std::string text;
    /// Set for a number, an enum and a duration in seconds.
    std::optional<ExactNumber> number{};

    bool operator==(const FieldValue&) const = default;
};
using FieldValues = std::vector<FieldValue>;

/// Like decodePayload() for the typed form, but the result can lack the fields that readField()
/// does not need for `path`.
DecodedPayload decodePayloadAlong(base::BytesView bytes, const FieldPath& path,
                                  const PayloadSchema& schema);

/// Returns the values at `path`, with one for each entry of a list on the way. `typed` has the
/// typed form, and only the fields on the path are decoded further.
///
/// With a schema, a field also matches its number, and an absent field without presence has its
/// default.
FieldValues readField(const DecodedPayload& typed, const FieldPath& path);

/// Returns the values as one line of about `maxChars` bytes, without any known gossip key.
std::string formatFieldValues(const FieldValues& values, std::size_t maxChars);
/// Orders by the first value: none, then numbers, and then text in natural order.
std::weak_ordering compareFieldValues(const FieldValues& a, const FieldValues& b);

struct LocatedField {
    FieldPath path;
    /// Like `path`, but selects the entry of each list by a field that is unique in that list.
    FieldPath keyedPath;
    /// Unset for an object or an array.
    std::optional<FieldValue> value{};
};
/// Returns the innermost field that includes the byte at `offset` of text in the notation.
std::optional<LocatedField> locateField(std::string_view text, std::size_t offset);

}  // namespace swimscope::payload
