#include "engine/common/base/base64_groups.h"

#include <openssl/evp.h>

namespace swimscope::base {

std::string toBase64(BytesView bytes) {
    // OpenSSL also writes a terminating null, for which std::string has room.
    std::string out((bytes.size() + 2) / 3 * 4, '\0');
    EVP_EncodeBlock(reinterpret_cast<unsigned char*>(out.data()), bytes.data(),
                    static_cast<int>(bytes.size()));
    return out;
}

Bytes decodeBase64Groups(std::string_view groups) {
    Bytes out(groups.size() / 4 * 3);
    EVP_DecodeBlock(out.data(), asBytes(groups).data(), static_cast<int>(groups.size()));
    return out;
}

}  // namespace swimscope::base
