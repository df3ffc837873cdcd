#pragma once

#include "engine/common/base/bytes.h"
#include "engine/common/base/result.h"
#include "engine/common/msgpack/reader.h"
#include "engine/node/wire/message.h"

namespace swimscope::wire {

using msgpack::Scratch;

/// From this length, the msgpack header of the padding has a constant size.
inline constexpr std::size_t kMinPingPadding = 32;
/// Encodes a ping with an additional field of `padding` bytes, from kMinPingPadding to 65,535.
/// memberlist ignores unknown fields and acks the ping.
base::Bytes encodePaddedPing(const Ping& message, std::size_t padding);

// Encoders append the type byte and the body with sorted keys, in the forms of protocol.md section
// 11.
void encode(const Ping& message, base::Bytes& out);
void encode(const IndirectPing& message, base::Bytes& out);
void encode(const Ack& message, base::Bytes& out);
void encode(const Nack& message, base::Bytes& out);
void encode(const Err& message, base::Bytes& out);
void encode(const Suspect& message, base::Bytes& out);
void encode(const Dead& message, base::Bytes& out);
void encode(const Alive& message, base::Bytes& out);
void encode(const PushPullHeader& message, base::Bytes& out);
/// Writes no type byte, because node states directly follow the push/pull header.
void encode(const PushNodeState& message, base::Bytes& out);
/// Writes the header (type byte 8) of a user message on a stream. The raw payload must follow.
void encode(const UserMsgHeader& message, base::Bytes& out);
void encode(const Compress& message, base::Bytes& out);

template <typename T>
base::Bytes encoded(const T& message) {
    base::Bytes out;
    encode(message, out);
    return out;
}

// Decoders read a body without its type byte, accepting the variants in protocol.md 1.4 and
// ignoring trailing bytes. Views point into `body` or `scratch`.
base::Result<Ping> decodePing(base::BytesView body, Scratch& scratch);
base::Result<IndirectPing> decodeIndirectPing(base::BytesView body, Scratch& scratch);
base::Result<Ack> decodeAck(base::BytesView body, Scratch& scratch);
base::Result<Nack> decodeNack(base::BytesView body, Scratch& scratch);
base::Result<Err> decodeErr(base::BytesView body, Scratch& scratch);
base::Result<Suspect> decodeSuspect(base::BytesView body, Scratch& scratch);
base::Result<Dead> decodeDead(base::BytesView body, Scratch& scratch);
base::Result<Alive> decodeAlive(base::BytesView body, Scratch& scratch);
base::Result<PushPullHeader> decodePushPullHeader(base::BytesView body, Scratch& scratch);
base::Result<UserMsgHeader> decodeUserMsgHeader(base::BytesView body, Scratch& scratch);
base::Result<Compress> decodeCompress(base::BytesView body, Scratch& scratch);

// These decoders consume one value from the front of `bytes`, for reading streams. After an error,
// `bytes` is unspecified.
base::Result<PushPullHeader> takePushPullHeader(base::BytesView& bytes, Scratch& scratch);
base::Result<PushNodeState> takePushNodeState(base::BytesView& bytes, Scratch& scratch);

}  // namespace swimscope::wire
