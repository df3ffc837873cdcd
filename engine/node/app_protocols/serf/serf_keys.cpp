#include "engine/node/app_protocols/serf/serf_keys.h"

#include <algorithm>

#include "engine/node/app_protocols/limits.h"
#include "engine/node/app_protocols/serf/serf_key_codec.h"
#include "engine/payload/gossip_keys.h"

namespace swimscope::app_protocols {

namespace {

/// Every packet that fails to decrypt is tried with each key. A rotation needs two or three.
constexpr std::size_t kMaxInstalledKeys = 64;

KeyQueryResult makeFailure(std::string reason) {
    KeyQueryResult result;
    result.response.message = std::move(reason);
    return result;
}

KeyQueryResult makeSuccess(swim::Command command) {
    KeyQueryResult result;
    result.response.result = true;
    result.command = std::move(command);
    return result;
}

KeyQueryResult listKeys(const wire::Keyring& ring) {
    KeyQueryResult result;
    result.response.result = true;
    result.response.primaryKey = base::toBase64(ring.primary());
    for (const base::Bytes& key : ring.keys()) {
        result.response.keys.push_back(base::toBase64(key));
    }
    // Serf's size limit applies to the whole query response, so reserve 200 bytes for the fields
    // that surround the key list.
    constexpr std::size_t kMaxResponseBytes = kQueryResponseLimit - 200;
    const std::size_t all = result.response.keys.size();
    while (result.response.keys.size() > 1 && encode(result.response).size() > kMaxResponseBytes) {
        result.response.keys.pop_back();
        result.response.message = "key list truncated to " +
                                  std::to_string(result.response.keys.size()) + " of " +
                                  std::to_string(all) + " keys";
    }
    return result;
}

KeyQueryResult modifyKeyring(std::string_view name, const base::Bytes& key,
                             const wire::Keyring& ring) {
    const auto keys = ring.keys();
    const bool known = std::find(keys.begin(), keys.end(), key) != keys.end();
    if (name == payload::kInstallKeyQuery) {
        if (!known && keys.size() >= kMaxInstalledKeys) {
            return makeFailure("the keyring is full");
        }
        const bool fits = key.size() == 16 || key.size() == 24 || key.size() == 32;
        return fits ? makeSuccess(swim::KeyAdd{key})
                    : makeFailure("key size must be 16, 24 or 32 bytes");
    }
    if (name == payload::kUseKeyQuery) {
        return known ? makeSuccess(swim::KeyUse{key})
                     : makeFailure("the key is not in the keyring");
    }
    if (base::equal(key, ring.primary())) {
        return makeFailure("the primary key cannot be removed");
    }
    return makeSuccess(swim::KeyRemove{key});
}

}  // namespace

KeyQueryResult answerKeyQuery(std::string_view name, base::BytesView payload,
                              const wire::Keyring* ring) {
    if (ring == nullptr || ring->empty()) {
        return makeFailure("encryption is not enabled");
    }
    if (name == payload::kListKeysQuery) {
        return listKeys(*ring);
    }
    const auto request = decodeSerfKeyRequest(payload);
    return request ? modifyKeyring(name, request->key, *ring) : makeFailure(request.error().text);
}

}  // namespace swimscope::app_protocols
