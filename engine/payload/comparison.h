#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "engine/common/base/bytes.h"
#include "engine/common/base/phrase.h"
#include "engine/payload/schema.h"

/// Compares payloads by value. All functions accept untrusted input and are thread-safe.
///
/// Two structured payloads are equal if they have the same type byte and the same tree, including
/// the content of nested fields. Any other payloads are compared as bytes.
///
///  - The order of an array or a repeated field counts. That of a map does not, because Go ranges
///    over a map in random order.
///  - Protobuf sends a map as a repeated message with the key in field 1 and the value in field 2.
///    A repeated field is a map if it has exactly that form, with unique keys.
///  - The encoding does not count: spacing, escapes, the width of an integer, or 1.0 for 1.
namespace swimscope::payload {

/// Returns the same number for equal payloads, and the CRC-32 for one that is not structured.
/// Digests from different versions of Swimscope are not comparable.
std::uint32_t digestByValue(base::BytesView bytes);

/// Like digestByValue(), but the order of an array does not count either.
std::uint32_t digestIgnoringOrder(base::BytesView bytes);

struct PayloadDifference {
    /// One line per payload that has the entry. A line such as `- users[id="a"].ttl: 30` has "-"
    /// for the first payload and "+" for the second. The line of a repeated entry ends with its
    /// count, as in "×2".
    std::vector<std::string> lines;
    /// A sentence if the lines show the order of a list, and otherwise empty.
    base::Phrase note{};
};

struct PayloadDifferences {
    std::vector<PayloadDifference> entries;
    /// Number of differences that are not in `entries`.
    std::size_t omitted = 0;
};

/// Lists the entries that differ, until the lines have `maxBytes`. Returns no entries for equal
/// payloads, and nullopt unless both are structured.
///
/// The path names an entry of a list by a field that is unique in both lists, at any depth, or else
/// by the scalar fields that have not changed.
std::optional<PayloadDifferences> listDifferences(base::BytesView first, base::BytesView second,
                                                  std::size_t maxBytes,
                                                  const PayloadSchema& schema = {});

/// Gives "1.0" and "1e0" the form "1". A number that a double might round stays unchanged.
std::string normalizeNumber(std::string_view literal);

}  // namespace swimscope::payload
