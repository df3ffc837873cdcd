#pragma once

#include <chrono>
#include <string>

#include "engine/common/base/bytes.h"
#include "engine/common/base/result.h"
#include "engine/common/base/time.h"

namespace swimscope::app_protocols {

/// A user message from Swimscope, wrapped with its sender, timestamp and content type.
struct Envelope {
    /// Message ID used for deduplication, usually 8 bytes.
    base::Bytes id;
    std::string sender;
    /// Encoded with microsecond precision.
    base::WallTime sentAt;
    std::string contentType;
    /// Asks each receiver to rebroadcast the message on first receipt.
    bool rebroadcast = false;
    base::Bytes bytes;
};

base::Bytes encode(const Envelope& envelope);

/// Returns true if the bytes start with the Swimscope marker. Does not parse the message.
bool hasEnvelopeMarker(base::BytesView bytes);
/// Decodes an envelope. Fails if the marker is missing or the message is malformed.
base::Result<Envelope> decodeEnvelope(base::BytesView bytes);

}  // namespace swimscope::app_protocols
