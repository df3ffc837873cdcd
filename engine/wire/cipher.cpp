#include "engine/wire/cipher.h"

#include <algorithm>

#include <openssl/evp.h>
#include <openssl/rand.h>

#include "engine/base/check.h"
#include "engine/wire/keyring.h"

namespace swimscope::wire {

namespace {

constexpr std::size_t kBlock = 16;
constexpr std::size_t kTag = 16;
constexpr std::size_t kHeader = 1 + std::tuple_size_v<Nonce>;

struct ContextDeleter {
    void operator()(EVP_CIPHER_CTX* context) const { EVP_CIPHER_CTX_free(context); }
};
using Context = std::unique_ptr<EVP_CIPHER_CTX, ContextDeleter>;

const EVP_CIPHER* selectAlgorithm(std::size_t keyLength) {
    switch (keyLength) {
        case 16:
            return EVP_aes_128_gcm();
        case 24:
            return EVP_aes_192_gcm();
        case 32:
            return EVP_aes_256_gcm();
        default:
            return nullptr;
    }
}

/// PKCS#7 always pads, adding a full block if the plaintext is already aligned.
std::size_t padLength(std::uint8_t version, std::size_t plainLength) {
    return version == 0 ? kBlock - plainLength % kBlock : 0;
}

int asInt(std::size_t length) {
    return static_cast<int>(length);
}

}  // namespace

Nonce generateNonce() {
    Nonce nonce;
    base::check(RAND_bytes(nonce.data(), asInt(nonce.size())) == 1);
    return nonce;
}

Nonce generateNonce(NonceSource source, base::Random& seeded) {
    if (source == NonceSource::Secure) {
        return generateNonce();
    }
    Nonce nonce;
    seeded.fill(nonce);
    return nonce;
}

/// The contexts cache the expanded key and GCM tables, so each message only sets its nonce.
struct Cipher::Impl {
    Context sealing{EVP_CIPHER_CTX_new()};
    Context opening{EVP_CIPHER_CTX_new()};
};

Cipher::Cipher() : m_impl(std::make_unique<Impl>()) {}
Cipher::~Cipher() = default;

base::Result<std::unique_ptr<Cipher>> Cipher::create(base::BytesView key) {
    const EVP_CIPHER* algorithm = selectAlgorithm(key.size());
    if (algorithm == nullptr) {
        return base::Error{base::phrase("key size must be 16, 24 or 32 bytes")};
    }
    std::unique_ptr<Cipher> cipher(new Cipher);
    Impl& impl = *cipher->m_impl;
    const bool hasContexts = impl.sealing && impl.opening;
    if (!hasContexts ||
        EVP_EncryptInit_ex(impl.sealing.get(), algorithm, nullptr, key.data(), nullptr) != 1 ||
        EVP_DecryptInit_ex(impl.opening.get(), algorithm, nullptr, key.data(), nullptr) != 1) {
        return base::Error{base::phrase("OpenSSL rejected the key")};
    }
    return cipher;
}

void Cipher::seal(std::uint8_t version, const Nonce& nonce, base::BytesView plain,
                  base::BytesView aad, base::Bytes& out) {
    const std::size_t start = out.size();
    const std::size_t pad = padLength(version, plain.size());
    out.resize(start + sealedLength(version, plain.size()));
    std::uint8_t* next = out.data() + start;
    *next++ = version;
    next = std::copy(nonce.begin(), nonce.end(), next);
    EVP_CIPHER_CTX* context = m_impl->sealing.get();
    int written = 0;
    const auto update = [&](std::uint8_t* to, base::BytesView from) {
        return from.empty() ||
               EVP_EncryptUpdate(context, to, &written, from.data(), asInt(from.size())) == 1;
    };
    std::array<std::uint8_t, kBlock> padding;
    padding.fill(static_cast<std::uint8_t>(pad));
    std::uint8_t* tag = next + plain.size() + pad;
    base::check(EVP_EncryptInit_ex(context, nullptr, nullptr, nullptr, nonce.data()) == 1);
    base::check(update(nullptr, aad));
    base::check(update(next, plain));
    base::check(update(next + plain.size(), {padding.data(), pad}));
    base::check(EVP_EncryptFinal_ex(context, tag, &written) == 1);
    base::check(EVP_CIPHER_CTX_ctrl(context, EVP_CTRL_GCM_GET_TAG, asInt(kTag), tag) == 1);
}

bool Cipher::open(base::BytesView block, base::BytesView aad, base::Bytes& out) {
    if (block.size() < kHeader + kTag || block[0] > 1) {
        return false;
    }
    const std::size_t start = out.size();
    const base::BytesView text = block.subspan(kHeader, block.size() - kHeader - kTag);
    out.resize(start + text.size());
    Nonce nonce;
    std::copy_n(block.begin() + 1, nonce.size(), nonce.begin());
    std::array<std::uint8_t, kTag> tag;
    std::copy(block.end() - kTag, block.end(), tag.begin());
    EVP_CIPHER_CTX* context = m_impl->opening.get();
    int written = 0;
    std::uint8_t none = 0;
    const auto update = [&](std::uint8_t* to, base::BytesView from) {
        return from.empty() ||
               EVP_DecryptUpdate(context, to, &written, from.data(), asInt(from.size())) == 1;
    };
    const bool isDecrypted =
        EVP_DecryptInit_ex(context, nullptr, nullptr, nullptr, nonce.data()) == 1 &&
        update(nullptr, aad) && update(out.data() + start, text);
    bool good = isDecrypted &&
                EVP_CIPHER_CTX_ctrl(context, EVP_CTRL_GCM_SET_TAG, asInt(kTag), tag.data()) == 1 &&
                EVP_DecryptFinal_ex(context, &none, &written) == 1;
    std::size_t pad = 0;
    if (good && block[0] == 0) {
        // Validate the padding length even though the block was authenticated. A peer that has the
        // key could omit the padding, and an unchecked length would cause an out-of-bounds access.
        pad = text.empty() ? 0 : out.back();
        good = pad >= 1 && pad <= kBlock && pad <= text.size();
    }
    out.resize(good ? out.size() - pad : start);
    return good;
}

std::size_t sealedLength(std::uint8_t version, std::size_t plainLength) {
    return kHeader + plainLength + padLength(version, plainLength) + kTag;
}

base::Result<std::size_t> decryptWithKeyring(const Keyring& ring, base::BytesView block,
                                             base::BytesView aad, base::Bytes& out) {
    if (block.empty()) {
        return base::Error{base::phrase("the encrypted block is empty")};
    }
    if (block[0] > 1) {
        return base::Error{base::phrase("unsupported encryption version")};
    }
    if (block.size() < sealedLength(block[0], 0)) {
        return base::Error{base::phrase("the encrypted block is too short")};
    }
    const auto ciphers = ring.ciphers();
    for (std::size_t key = 0; key < ciphers.size(); ++key) {
        if (ciphers[key]->open(block, aad, out)) {
            return key;
        }
    }
    return base::Error{base::phrase("no installed key can decrypt the message")};
}

base::Result<base::Bytes> decryptWithKeyring(const Keyring& ring, base::BytesView block,
                                             base::BytesView aad) {
    base::Bytes out;
    if (const auto opened = decryptWithKeyring(ring, block, aad, out); !opened) {
        return base::Error{opened.error()};
    }
    return out;
}

}  // namespace swimscope::wire
