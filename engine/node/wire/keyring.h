#pragma once

#include <memory>
#include <span>
#include <vector>

#include "engine/common/base/bytes.h"
#include "engine/common/base/result.h"
#include "engine/node/wire/cipher.h"

namespace swimscope::wire {

/// Ordered set of encryption keys. The first (primary) key encrypts, and all keys are tried for
/// decryption (protocol.md 3.4). Each key caches its cipher context. Not thread-safe.
class Keyring {
public:
    Keyring();
    ~Keyring();
    /// A copy has its own cipher contexts, so it can be used on another thread.
    Keyring(const Keyring& other);
    Keyring& operator=(const Keyring& other);
    Keyring(Keyring&&) noexcept;
    Keyring& operator=(Keyring&&) noexcept;

    /// Creates a keyring with `primary` first, followed by `keys`. Fails if there are keys but no
    /// primary. If both are empty, encryption is disabled.
    static base::Result<Keyring> create(std::span<const base::Bytes> keys, base::BytesView primary);

    bool empty() const;
    std::vector<base::Bytes> keys() const;
    base::BytesView primary() const;

    base::Status add(base::BytesView key);
    base::Status use(base::BytesView key);
    base::Status remove(base::BytesView key);

    /// Returns the ciphers in keyring order, primary first.
    std::span<const std::unique_ptr<Cipher>> ciphers() const;

private:
    std::vector<base::Bytes> m_keys;
    std::vector<std::unique_ptr<Cipher>> m_ciphers;
};

}  // namespace swimscope::wire
