#pragma once

#include <vector>

#include "engine/monitor/capture/packet.h"
#include "engine/node/wire/security.h"

/// Splits traffic into its layers and messages with the decoders of the wire layer. This step needs
/// the gossip keys, so it runs in the engine that captures the traffic.
///
/// A part is withheld, together with every part that encloses it, if it is
///  - a Serf message that carries keys (payload::containsKeys()),
///  - a message that contains a known key (base::containsKnownKey()), or
///  - rejected after its decryption, because its contents are then unknown.
namespace swimscope::capture {

/// Which side has sent the bytes of a TCP connection.
enum class StreamSide : std::uint8_t { Dialer, Acceptor };

/// Plaintext is decoded unless `security` has keys and verifies incoming traffic.
std::vector<Part> dissectDatagram(base::BytesView bytes, const wire::Security& security);
/// With `keepsWholeMessage`, the bytes of a valid message are not limited to kMaxPartBytes.
std::vector<Part> dissectStream(base::BytesView bytes, StreamSide sender,
                                const wire::Security& security, bool keepsWholeMessage = false);

/// Returns true if one of the parts has an error.
bool isRejected(const std::vector<Part>& parts);

}  // namespace swimscope::capture
