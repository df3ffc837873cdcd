#include "engine/node/wire/cipher.h"
#include "engine/node/wire/label.h"
#include "engine/node/wire/limits.h"
#include "engine/node/wire/lzw.h"
#include "engine/node/wire/stream_codec.h"
#include "engine/node/wire/stream_layout.h"

namespace swimscope::wire {

base::Bytes compressStream(base::BytesView message) {
    base::Bytes squeezed;
    lzwCompress(message, squeezed);
    return encoded(Compress{0, squeezed});
}

base::Bytes encodeStream(base::BytesView message, const Security& security, bool compress,
                         const NonceGenerator& nonces) {
    return sealStream(compress ? compressStream(message) : base::toBytes(message), security,
                      nonces);
}

base::Bytes sealStream(base::Bytes message, const Security& security,
                       const NonceGenerator& nonces) {
    if (!security.encryptionEnabled() || !security.verifyOutgoing) {
        return message;
    }
    const std::size_t length = sealedLength(security.encryptionVersion(), message.size());
    base::Bytes out{kEncryptByte};
    out.reserve(kEncryptStreamHeader + length);
    for (int shift = 24; shift >= 0; shift -= 8) {
        out.push_back(static_cast<std::uint8_t>(length >> shift));
    }
    const base::Bytes aad = streamAad(out, security);
    security.keyring.ciphers().front()->seal(security.encryptionVersion(), nonces, message, aad,
                                             out);
    return out;
}

base::Bytes encodeLabelHeader(const Security& security) {
    base::Bytes out;
    appendLabelHeader(security, out);
    return out;
}

base::Bytes encodePushPull(bool join, std::span<const PushNodeState> nodes,
                           base::BytesView userState) {
    base::Bytes out;
    out.reserve(64 + nodes.size() * 192 + userState.size());
    encode(PushPullHeader{static_cast<std::int64_t>(nodes.size()),
                          static_cast<std::int64_t>(userState.size()), join},
           out);
    for (const PushNodeState& node : nodes) {
        encode(node, out);
    }
    out.insert(out.end(), userState.begin(), userState.end());
    return out;
}

base::Bytes encodeUserStream(base::BytesView bytes) {
    base::Bytes out = encoded(UserMsgHeader{static_cast<std::int64_t>(bytes.size())});
    out.insert(out.end(), bytes.begin(), bytes.end());
    return out;
}

}  // namespace swimscope::wire
