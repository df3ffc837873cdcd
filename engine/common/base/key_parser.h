#pragma once

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

#include "engine/common/base/bytes.h"
#include "engine/common/base/result.h"

namespace swimscope::base {

/// Returns true if `bytes` is a valid AES key length.
constexpr bool isValidKeyLength(std::size_t bytes) {
    return bytes == 16 || bytes == 24 || bytes == 32;
}

/// Extracts gossip keys from text, in order and without duplicates. Accepts:
/// - base64 or hex tokens separated by whitespace, commas, quotes or brackets, which includes Serf
///   and Consul JSON keyring files ("#" starts a line comment);
/// - the output of `serf keys -list`, `consul keyring -list` and `nomad operator gossip keyring
/// list`;
/// - a configuration in HCL, JSON or command-line form, of which only `encrypt` (Consul, Nomad) and
///   `encrypt_key` (Serf) are read.
/// A 32-digit token that is valid as both hex and base64 yields both keys, hex first. A byte order
/// mark is skipped. Fails if the text contains no key. Error messages never include key material.
Result<std::vector<Bytes>> parseKeys(std::string_view text);

}  // namespace swimscope::base
