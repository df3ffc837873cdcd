#pragma once

#include <cstddef>
#include <string_view>
#include <vector>

#include "engine/base/bytes.h"
#include "engine/base/result.h"

namespace swimscope::base {

/// AES takes keys of these lengths and no others.
constexpr bool isKeyLength(std::size_t bytes) {
    return bytes == 16 || bytes == 24 || bytes == 32;
}

/// Gossip keys as people keep them, in the order in which they stand and each once:
/// - words in base64 or hex between blanks, commas, quotes or brackets, so also the JSON array of
///   Serf's and Consul's keyring files; "#" begins a comment that ends with its line;
/// - a whole configuration, of which only `encrypt` (Consul, Nomad) and `encrypt_key` (Serf) are
///   read, in HCL, JSON or as on a command line.
/// What can be read as hex and as base64 (32 digits) gives both keys, the one in hex first. A byte
/// order mark is skipped. Nothing that holds no key is an error; none repeats a key.
Result<std::vector<Bytes>> parseKeys(std::string_view text);

}  // namespace swimscope::base
