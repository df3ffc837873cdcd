#pragma once

#include <cstdint>

namespace swimscope::capture {

struct Packet;

/// What a packet carries, from the least to the most significant.
enum class PacketKind : std::uint8_t {
    /// The contents were not captured.
    Unknown,
    /// A ping or an ack.
    Probe,
    /// A ping-req or a nack.
    IndirectProbe,
    PushPull,
    Alive,
    User,
    /// A dead message that a node has issued about itself.
    Leave,
    Suspect,
    Dead,
    /// A rejected part or an error response.
    Error,
};

/// Returns the most significant kind among the messages, so a ping with a piggybacked suspicion is
/// Suspect. Builds no text, and accepts the packets of an untrusted remote engine.
PacketKind classify(const Packet& packet);
/// Returns true unless the packet has a user message, a membership change or an error.
bool isRoutine(const Packet& packet);

}  // namespace swimscope::capture
