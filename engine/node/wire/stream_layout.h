#pragma once

#include <cstdint>

#include "engine/common/base/bytes.h"
#include "engine/node/wire/message.h"
#include "engine/node/wire/security.h"

namespace swimscope::wire {

inline constexpr auto kEncryptByte = static_cast<std::uint8_t>(MessageType::Encrypt);
/// Size of the type byte and length field that precede the encrypted block of a stream.
inline constexpr std::size_t kEncryptStreamHeader = 5;

/// Returns the additional authenticated data of an encrypted stream: type byte, length and label.
inline base::Bytes streamAad(base::BytesView header, const Security& security) {
    base::Bytes aad = base::toBytes(header);
    aad.insert(aad.end(), security.label.begin(), security.label.end());
    return aad;
}

}  // namespace swimscope::wire
