#include "engine/node/wire/cipher.h"

#include <algorithm>

#include "engine/node/wire/aes_gcm.h"
#include "engine/node/wire/keyring.h"

namespace swimscope::wire {

namespace {

constexpr std::size_t kBlock = 16;
constexpr std::size_t kTag = std::tuple_size_v<AesGcm::Tag>;
constexpr std::size_t kHeader = 1 + std::tuple_size_v<Nonce>;

/// PKCS#7 always pads, adding a full block if the plaintext is already aligned.
std::size_t padLength(std::uint8_t version, std::size_t plainLength) {
    return version == 0 ? kBlock - plainLength % kBlock : 0;
}

}  // namespace

NonceGenerator NonceGenerator::repeatForTest(const Nonce& nonce) {
    NonceGenerator generator;
    generator.m_repeated = nonce;
    return generator;
}

Nonce NonceGenerator::next() const {
    if (m_repeated) {
        return *m_repeated;
    }
    if (m_seeded == nullptr) {
        return generateSecureNonce();
    }
    Nonce nonce;
    m_seeded->fill(nonce);
    return nonce;
}

struct Cipher::Impl {
    AesGcm aes;
};

Cipher::Cipher() : m_impl(std::make_unique<Impl>()) {}
Cipher::~Cipher() = default;

base::Result<std::unique_ptr<Cipher>> Cipher::create(base::BytesView key) {
    if (key.size() != 16 && key.size() != 24 && key.size() != 32) {
        return base::Error{base::phrase("key size must be 16, 24 or 32 bytes")};
    }
    std::unique_ptr<Cipher> cipher(new Cipher);
    if (!cipher->m_impl->aes.setKey(key)) {
        return base::Error{
            base::phrase("the cryptography library rejected the {0}-byte key", key.size())};
    }
    return cipher;
}

void Cipher::seal(std::uint8_t version, const NonceGenerator& nonces, base::BytesView plain,
                  base::BytesView aad, base::Bytes& out) {
    const Nonce nonce = nonces.next();
    const std::size_t start = out.size();
    const std::size_t pad = padLength(version, plain.size());
    out.resize(start + sealedLength(version, plain.size()));
    std::uint8_t* next = out.data() + start;
    *next++ = version;
    next = std::copy(nonce.begin(), nonce.end(), next);
    const std::span text(next, plain.size() + pad);
    next = std::copy(plain.begin(), plain.end(), next);
    next = std::fill_n(next, pad, static_cast<std::uint8_t>(pad));
    std::ranges::copy(m_impl->aes.encrypt(nonce, aad, text), next);
}

bool Cipher::open(base::BytesView block, base::BytesView aad, base::Bytes& out) {
    if (block.size() < kHeader + kTag || block[0] > 1) {
        return false;
    }
    const std::size_t start = out.size();
    const base::BytesView text = block.subspan(kHeader, block.size() - kHeader - kTag);
    out.insert(out.end(), text.begin(), text.end());
    Nonce nonce;
    std::copy_n(block.begin() + 1, nonce.size(), nonce.begin());
    AesGcm::Tag tag;
    std::copy(block.end() - kTag, block.end(), tag.begin());
    bool good = m_impl->aes.decrypt(nonce, aad, tag, std::span(out).subspan(start));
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
        return opened.error();
    }
    return out;
}

}  // namespace swimscope::wire
