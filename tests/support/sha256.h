#pragma once

#include <array>
#include <string>

#include <openssl/evp.h>

#include "engine/common/base/bytes.h"

namespace swimscope::test {

/// Returns the SHA-256 in hexadecimal, which the test vectors use for long outputs.
inline std::string sha256Hex(base::BytesView bytes) {
    std::array<std::uint8_t, 32> digest{};
    unsigned length = 0;
    EVP_Digest(bytes.data(), bytes.size(), digest.data(), &length, EVP_sha256(), nullptr);
    return base::toHex(digest);
}

}  // namespace swimscope::test
