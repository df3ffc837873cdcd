#pragma once

#include <array>
#include <cstdint>
#include <memory>
#include <span>

#include "engine/common/base/bytes.h"
#include "engine/node/wire/cipher.h"

namespace swimscope::wire {

/// Returns a nonce from OpenSSL. Aborts if the system has no entropy. Callable from any thread.
Nonce generateSecureNonce();

/// AES-GCM without memberlist's framing, which Cipher adds. Native builds use OpenSSL, and
/// packaging/wasm has the implementation for the browser. Not thread-safe.
class AesGcm {
public:
    using Tag = std::array<std::uint8_t, 16>;

    AesGcm();
    ~AesGcm();

    /// Returns false if the library rejects the key. Must succeed before any other call.
    bool setKey(base::BytesView key);
    /// Encrypts `text` in place. Aborts if the library fails.
    Tag encrypt(const Nonce& nonce, base::BytesView aad, std::span<std::uint8_t> text);
    /// Decrypts `text` in place. Returns false if authentication fails, and the caller must then
    /// discard `text`.
    bool decrypt(const Nonce& nonce, base::BytesView aad, Tag tag, std::span<std::uint8_t> text);

private:
    struct Impl;
    std::unique_ptr<Impl> m_impl;
};

}  // namespace swimscope::wire
