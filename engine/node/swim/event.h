#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <variant>
#include <vector>

#include "engine/common/base/address.h"
#include "engine/common/base/bytes.h"
#include "engine/common/base/localized_text.h"
#include "engine/common/base/result.h"
#include "engine/common/base/time.h"
#include "engine/common/base/variant.h"
#include "engine/node/swim/member.h"

/// Events emitted by a node. Every state change of every member is reported exactly once.
namespace swimscope::swim {

/// Caller-chosen ID that links a command to its results. 0 means that no result is expected.
using CommandId = std::uint64_t;

/// A member joined, or rejoined after it died or left. Also emitted for the local node at startup.
struct NodeJoined {
    Member member;
};
/// Consecutive joins combined into one event. Replaces NodeJoined for peers if Options::bulkEvents
/// is set.
struct NodeJoinBatch {
    std::vector<Member> members;
};
/// An alive member became suspect. `from` is the node that raised the suspicion, as named in the
/// suspect message. If a push/pull caused the suspicion, `from` is the local node (protocol.md
/// 6.4).
struct NodeSuspected {
    Member member;
    std::string from;
    /// Time at which the member is declared dead, unless the suspicion is confirmed or refuted
    /// first.
    base::Instant deadline{};
};
/// Another node confirmed a suspicion, which shortened its timeout.
struct SuspicionConfirmed {
    Member member;
    std::string from;
    std::uint32_t confirmations = 0;
    base::Instant deadline{};
};
/// A suspect member refuted the suspicion and is alive again.
struct NodeRefuted {
    Member member;
};
struct NodeDied {
    Member member;
    std::string from;
};
struct NodeLeft {
    Member member;
};
/// A member's metadata changed. Not emitted if only its versions or address changed (protocol.md
/// 4.3).
struct NodeUpdated {
    Member member;
    IdentityRef before;
};
/// A node at a different address announced the name of an existing member.
struct NodeNameConflict {
    Member existing;
    base::Endpoint other;
};
/// A member that was dead or had left was removed from the table.
struct NodeReaped {
    std::string name;
    base::Endpoint address{};
};
/// The local node raised its incarnation to refute a suspect, dead or outdated alive message about
/// itself.
struct SelfRefuted {
    std::uint32_t incarnation = 0;
    /// Name of the node that suspected the local node. Empty if the cause was a stale record
    /// instead of a suspicion, for example after a restart under the same name.
    std::string suspectedBy;
};
/// Name conflict: a peer lists the local node's name at another address, `holder`. The local node
/// cannot become a member until that entry is reaped (protocol.md 4.4). An empty `holder` means
/// that the conflict has ended.
struct NameTaken {
    base::Endpoint holder;
};

enum class MessageTransport : std::uint8_t { Packet, Stream };
/// A user message was received. The protocol identifies the sender only by address.
struct MessageReceived {
    base::Endpoint from;
    MessageTransport via = MessageTransport::Packet;
    base::Bytes bytes;
};

/// Late is the ack of a direct ping whose probe has already been reported. See
/// Options::lateAckTime.
enum class ProbeKind : std::uint8_t { Direct, Indirect, Stream, Application, Late };
struct ProbeAnswered {
    std::string node;
    ProbeKind kind = ProbeKind::Direct;
    /// Round-trip time. Set only for the direct ping of a probe and for a ping requested with the
    /// SendPing command.
    std::optional<base::Duration> rtt;
    base::Bytes payload;
};
struct ProbeFailed {
    std::string node;
    std::uint32_t nacksExpected = 0;
    std::uint32_t nacksReceived = 0;
};
/// A node responded to the TCP fallback ping but not over UDP, which may be blocked.
struct UdpBlocked {
    std::string node;
};
struct HealthChanged {
    /// Ranges from 0 (healthy) to AwarenessMaxMultiplier - 1.
    std::uint32_t score = 0;
};
struct PushPullDone {
    base::Endpoint peer;
    bool initiated = false;
    bool join = false;
    std::size_t nodes = 0;
    std::size_t userStateBytes = 0;
};
/// A message or exchange from a peer was rejected, with a one-sentence reason.
struct PeerInputRejected {
    base::Endpoint from;
    base::LocalizedText reason;
};

/// Coverage of a broadcast: the number of live peers it was sent to directly, and the total number
/// of live peers.
struct BroadcastCoverage {
    std::size_t sentTo = 0;
    std::size_t peers = 0;

    bool operator==(const BroadcastCoverage&) const = default;
};

/// The first packet that carried a broadcast to a live peer.
struct Transmission {
    std::string node;
    /// Time since the command.
    base::Duration elapsed{};
};

/// Progress or result of a command. Exactly one event per command ID has `final` set.
struct CommandResult {
    CommandId id = 0;
    bool final = true;
    bool ok = true;
    /// Human-readable description.
    base::LocalizedText text;
    std::optional<base::Duration> elapsed;
    /// Set only for broadcasts.
    std::optional<BroadcastCoverage> coverage = std::nullopt;
    /// The peers that `coverage` counts as direct recipients. Recordings omit them.
    std::vector<Transmission> transmissions = {};
    /// True if a TCP message was written, but timed out before the peer closed the connection.
    bool isCloseTimeout = false;
    /// The code of a failure, and its reason without the operation, such as "connection refused".
    /// Recordings omit it.
    base::Error cause{};
};

struct Event
    : std::variant<NodeJoined, NodeSuspected, SuspicionConfirmed, NodeRefuted, NodeDied, NodeLeft,
                   NodeUpdated, NodeNameConflict, NodeReaped, SelfRefuted, NameTaken,
                   MessageReceived, ProbeAnswered, ProbeFailed, UdpBlocked, HealthChanged,
                   PushPullDone, PeerInputRejected, CommandResult, NodeJoinBatch> {
    SWIMSCOPE_DECLARE_VARIANT(Event);
};

}  // namespace swimscope::swim
