#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "engine/base/bytes.h"

/// Compares payloads by value. All functions accept untrusted input and are thread-safe.
///
/// Two structured payloads are equal if they have the same type byte and the same tree, including
/// the content of nested fields. Any other payloads are compared as bytes.
///
///  - The order of the entries of a map, a list or a repeated field does not count, because Go
///    ranges over a map in random order. The number of equal entries does.
///  - A [key, value] pair in a list keeps its order, so that the maps {1: 2} and {2: 1} differ.
///  - The encoding does not count: spacing, escapes, the width of an integer, or 1.0 for 1.
namespace swimscope::app_protocols {

/// Returns the same number for equal payloads, and the CRC-32 for one that is not structured.
/// Digests from different versions of Swimscope are not comparable.
std::uint32_t digestByValue(base::BytesView bytes);

struct PayloadDifferences {
    /// The lines of each entry that differs, one per payload that has it. A line such as
    /// `- users[id="a"].ttl: 30` has "-" for the first payload and "+" for the second. The line of
    /// a repeated entry ends with its count, as in "×2".
    std::vector<std::vector<std::string>> entries;
    /// Number of differences that are not in `entries`.
    std::size_t omitted = 0;
};

/// Lists the entries that differ, until the lines have `maxBytes`. Returns no entries for equal
/// payloads, and nullopt unless both are structured.
std::optional<PayloadDifferences> listDifferences(base::BytesView first, base::BytesView second,
                                                  std::size_t maxBytes);

/// Gives "1.0" and "1e0" the form "1". A number that a double might round stays unchanged.
std::string normalizeNumber(std::string_view literal);

}  // namespace swimscope::app_protocols
