#include "engine/node/wire/aes_gcm.h"

#include <openssl/crypto.h>
#include <openssl/evp.h>
#include <openssl/rand.h>

#include "engine/common/base/check.h"

namespace swimscope::wire {

namespace {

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

int asInt(std::size_t length) {
    return static_cast<int>(length);
}

/// A null `out` marks `input` as additional authenticated data.
bool updateContext(EVP_CIPHER_CTX* context, std::uint8_t* out, base::BytesView input) {
    int written = 0;
    return input.empty() ||
           EVP_CipherUpdate(context, out, &written, input.data(), asInt(input.size())) == 1;
}

bool finishContext(EVP_CIPHER_CTX* context) {
    // GCM has no final block.
    std::uint8_t unused = 0;
    int written = 0;
    return EVP_CipherFinal_ex(context, &unused, &written) == 1;
}

}  // namespace

Nonce generateSecureNonce() {
    Nonce nonce;
    base::check(RAND_bytes(nonce.data(), asInt(nonce.size())) == 1);
    return nonce;
}

/// The contexts cache the expanded key and GCM tables, so each message only sets its nonce.
struct AesGcm::Impl {
    Context sealing{EVP_CIPHER_CTX_new()};
    Context opening{EVP_CIPHER_CTX_new()};
};

AesGcm::AesGcm() {
    // A node in a static object still sends during exit(), when OpenSSL's own exit handler would
    // have freed its state. The option only takes effect before the first use of OpenSSL.
    base::check(OPENSSL_init_crypto(OPENSSL_INIT_NO_ATEXIT, nullptr) == 1);
    m_impl = std::make_unique<Impl>();
}

AesGcm::~AesGcm() = default;

bool AesGcm::setKey(base::BytesView key) {
    const EVP_CIPHER* algorithm = selectAlgorithm(key.size());
    if (algorithm == nullptr || !m_impl->sealing || !m_impl->opening) {
        return false;
    }
    return EVP_EncryptInit_ex(m_impl->sealing.get(), algorithm, nullptr, key.data(), nullptr) ==
               1 &&
           EVP_DecryptInit_ex(m_impl->opening.get(), algorithm, nullptr, key.data(), nullptr) == 1;
}

AesGcm::Tag AesGcm::encrypt(const Nonce& nonce, base::BytesView aad, std::span<std::uint8_t> text) {
    EVP_CIPHER_CTX* context = m_impl->sealing.get();
    base::check(EVP_EncryptInit_ex(context, nullptr, nullptr, nullptr, nonce.data()) == 1);
    base::check(updateContext(context, nullptr, aad));
    base::check(updateContext(context, text.data(), text));
    base::check(finishContext(context));
    Tag tag;
    base::check(EVP_CIPHER_CTX_ctrl(context, EVP_CTRL_GCM_GET_TAG, asInt(tag.size()), tag.data()) ==
                1);
    return tag;
}

bool AesGcm::decrypt(const Nonce& nonce, base::BytesView aad, Tag tag,
                     std::span<std::uint8_t> text) {
    EVP_CIPHER_CTX* context = m_impl->opening.get();
    const bool isDecrypted =
        EVP_DecryptInit_ex(context, nullptr, nullptr, nullptr, nonce.data()) == 1 &&
        updateContext(context, nullptr, aad) && updateContext(context, text.data(), text);
    return isDecrypted &&
           EVP_CIPHER_CTX_ctrl(context, EVP_CTRL_GCM_SET_TAG, asInt(tag.size()), tag.data()) == 1 &&
           finishContext(context);
}

}  // namespace swimscope::wire
