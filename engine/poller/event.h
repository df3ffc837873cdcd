#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <variant>

#include "engine/base/address.h"
#include "engine/base/bytes.h"
#include "engine/base/localized_text.h"
#include "engine/base/time.h"
#include "engine/io/failure.h"
#include "engine/poller/doctor/endpoint_check_result.h"
#include "engine/poller/member_view.h"
#include "engine/wire/message.h"

/// What a watcher learns. It is no member, so these are other nodes' words, not its own beliefs.
namespace swimscope::poller {

/// Given by whoever submits a command; 0 is nobody.
using PollerCommandId = std::uint64_t;

/// A peek came back, whole or partial.
struct FetchSucceeded {
    MemberViewRef view;
};
/// What kept a member's table from us. The first ones are what this computer's system said.
enum class FetchError : std::uint8_t {
    Refused,             ///< its host is there, and nothing listens on the port
    Unreachable,         ///< no way to its host, or no such host
    NoNetwork,           ///< this computer has no way to any such address
    Forbidden,           ///< this computer's own rules do not let us out
    AddressUnavailable,  ///< our own address is no longer one of this computer
    TimedOut,            ///< nobody said anything to our dialling
    Unresponsive,        ///< it accepted and said nothing
    Closed,              ///< it accepted and closed without a byte
    Truncated,           ///< it began to answer, and nothing of that can be used
    KeyMismatch,         ///< it answers with another key than ours, or one of us has none
    InvalidResponse,     ///< it answers with something else than its members
    Skipped,             ///< it is left alone for a while, or its name has no address
    Other,
};
/// "refused", "timedOut" and so on, as JSON says it.
const char* fetchErrorName(FetchError kind);
/// A peek has brought nothing so far: nobody was there, or three seconds passed without a byte. An
/// Answered may still follow, and another one of these when more is known.
struct FetchFailed {
    base::Endpoint address;
    /// Who was expected there; "" when nobody knows.
    std::string name;
    /// One sentence.
    base::LocalizedText reason;
    FetchError error = FetchError::Other;
    /// Nobody calls it living: it was asked only to be sure, and no round counts it.
    bool presumedDown = false;
};
/// How far a sweep has come; `done` exactly once per round.
struct PollProgress {
    PollerCommandId id = 0;
    /// From 1; a repeated sweep counts its rounds.
    std::uint64_t round = 1;
    std::size_t known = 0;
    std::size_t requested = 0;
    std::size_t answered = 0;
    std::size_t failed = 0;
    /// Not counted above: outside of the seeds' networks, and more than Options::maxOutsideHosts.
    std::size_t skipped = 0;
    bool done = false;
    base::Duration elapsed{};
    /// Between two rounds; 0 for a single one.
    base::Duration interval{};
};

enum class GossipKind : std::uint8_t { Alive, Suspect, Dead, User };
/// Gossip that rode on an ack to one of our pings.
struct GossipReceived {
    GossipKind kind = GossipKind::Alive;
    /// Who told us, and where it is.
    std::string sender;
    base::Endpoint senderAddress;
    /// About whom; "" for a user message.
    std::string node;
    std::uint32_t incarnation = 0;
    /// The accuser named in a suspect or dead message; equal to `node` in a dead one is a leave.
    std::string from;
    /// The address in an alive message.
    base::Endpoint address;
    /// Metadata of an alive, bytes of a user message.
    base::Bytes bytes;
    /// The first time that we hear exactly this, and from how many tellers so far.
    bool isFirst = true;
    std::size_t senderCount = 1;
};
/// The same gossip as it came: a message without its type byte.
struct GossipMessage {
    base::Endpoint from;
    wire::MessageType type = wire::MessageType::Alive;
    base::Bytes body;
};
/// A ping by name: of the tap, or to somebody whose table could not be read.
struct PingCompleted {
    std::string node;
    base::Endpoint address;
    /// Nothing: no answer within the timeout.
    std::optional<base::Duration> rtt;
    /// Of the ack; Serf's coordinate, for one.
    base::Bytes payload;
    /// It went over a stream of its own and not as a datagram.
    bool viaTcp = false;
    /// This computer did not let it out, or there was no connection.
    std::optional<io::Failure> failure = {};
};

/// One member was asked to ping another.
struct LinkProbed {
    enum class Verdict : std::uint8_t {
        Reachable,           ///< the helper relayed an ack
        Unreachable,         ///< the helper sent a nack
        HelperUnresponsive,  ///< neither came: the helper is unreachable for us or does not relay
    };
    std::string from;
    std::string to;
    Verdict verdict = Verdict::HelperUnresponsive;
    /// Between the two, estimated: the relayed time less our own round trip to the helper.
    std::optional<base::Duration> rtt;
    /// The helper's probe timeout, read off the time that its nack took.
    std::optional<base::Duration> probeTimeout;
    /// Whether a datagram of `from` arrives at `to`, tested for itself; nothing when it was not. An
    /// ack takes both directions, so a path that is cut one way only gives Unreachable for both
    /// pairs, and this alone tells them apart.
    std::optional<bool> oneWayDelivered;
};
/// Pings of a member's own between two pulses.
struct ProbeCount {
    double probes = 0;
    base::Duration period{};

    double perSecond() const { return probes / base::toSeconds(period); }
};
/// A member pinged us because we asked it to.
struct ReverseProbeReceived {
    std::string node;
    /// What the ping said: its sender's name and the address it believes to have.
    std::string advertisedName;
    base::Endpoint advertisedAddress;
    /// Where the ping came from.
    base::Endpoint source;
    std::uint32_t seqNo = 0;
    /// Since the last pulse; nothing at the first one.
    std::optional<ProbeCount> probeCount;
    /// The number fell: the process was started anew.
    bool restarted = false;
    /// We do not answer its ping; the nack that it then sends comes this long after.
    std::optional<base::Duration> probeTimeout;
};

/// All that an examined contact did; engine/diagnosis says what follows from it.
struct EndpointChecked {
    PollerCommandId id = 0;
    std::shared_ptr<const EndpointCheckResult> result;
};
/// A peer's bytes that we could not use, in one sentence.
struct InputRejected {
    base::Endpoint from;
    base::LocalizedText reason;
};
/// Progress or end of a command; `final` is said exactly once per command id.
struct PollerResult {
    PollerCommandId id = 0;
    bool final = true;
    bool ok = true;
    base::LocalizedText text;
};

using PollerEvent =
    std::variant<FetchSucceeded, FetchFailed, PollProgress, GossipReceived, PingCompleted,
                 LinkProbed, ReverseProbeReceived, EndpointChecked, InputRejected, PollerResult>;

}  // namespace swimscope::poller
