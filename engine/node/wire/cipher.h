#pragma once

#include <array>
#include <cstdint>
#include <memory>
#include <optional>

#include "engine/common/base/bytes.h"
#include "engine/common/base/random.h"
#include "engine/common/base/result.h"

namespace swimscope::wire {

/// An AES-GCM nonce, which must never be reused with the same key.
using Nonce = std::array<std::uint8_t, 12>;

enum class NonceSource : std::uint8_t {
    /// OpenSSL's cryptographically secure generator.
    Secure,
    /// The caller's seeded generator, which makes a simulation reproducible. A few packets reveal
    /// the state of that generator, so never use it on a real network.
    Seeded,
};

/// Supplies the nonces of a Cipher. The cipher draws one for each message, and no function accepts
/// a nonce, so a caller can neither omit nor reuse one.
class NonceGenerator {
public:
    /// Uses NonceSource::Secure.
    NonceGenerator() = default;
    /// `seeded` must outlive the generator. It advances only for NonceSource::Seeded.
    NonceGenerator(NonceSource source, base::Random& seeded)
        : m_seeded(source == NonceSource::Seeded ? &seeded : nullptr) {}
    /// Returns a generator that repeats `nonce`, in order to reproduce a test vector.
    static NonceGenerator repeatForTest(const Nonce& nonce);

private:
    friend class Cipher;
    Nonce next() const;

    base::Random* m_seeded = nullptr;
    std::optional<Nonce> m_repeated;
};

/// AES-GCM with one key of 16, 24 or 32 bytes. Caches the key schedule (protocol.md 3.3).
class Cipher {
public:
    static base::Result<std::unique_ptr<Cipher>> create(base::BytesView key);
    ~Cipher();

    /// Encrypts `plain` and appends the version, nonce, ciphertext and tag to `out`. Version 0 uses
    /// PKCS#7 padding, and version 1 has no padding. Aborts if OpenSSL fails, because `out` could
    /// then be encrypted with the previous nonce.
    void seal(std::uint8_t version, const NonceGenerator& nonces, base::BytesView plain,
              base::BytesView aad, base::Bytes& out);
    /// Decrypts a complete block and appends the plaintext to `out`. Returns false if
    /// authentication fails or the padding is invalid.
    bool open(base::BytesView block, base::BytesView aad, base::Bytes& out);

private:
    Cipher();
    struct Impl;
    std::unique_ptr<Impl> m_impl;
};

/// Returns the size of the encrypted block for a plaintext of `plainLength` bytes.
std::size_t sealedLength(std::uint8_t version, std::size_t plainLength);

class Keyring;

/// Validates the version and length, then tries to decrypt with each key in keyring order. The
/// first overload appends the plaintext to a reusable buffer and returns the index of the matching
/// key.
base::Result<std::size_t> decryptWithKeyring(const Keyring& ring, base::BytesView block,
                                             base::BytesView aad, base::Bytes& out);
base::Result<base::Bytes> decryptWithKeyring(const Keyring& ring, base::BytesView block,
                                             base::BytesView aad);

}  // namespace swimscope::wire
