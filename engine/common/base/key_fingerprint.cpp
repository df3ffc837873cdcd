#include "engine/common/base/key_fingerprint.h"

#include <openssl/evp.h>

namespace swimscope::base {

std::string fingerprintKey(BytesView key) {
    constexpr std::size_t kDigits = 4;
    Bytes digest(EVP_MAX_MD_SIZE);
    if (EVP_Digest(key.data(), key.size(), digest.data(), nullptr, EVP_sha256(), nullptr) != 1) {
        return "?";
    }
    return toHex(digest).substr(0, kDigits);
}

}  // namespace swimscope::base
