#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "engine/base/address.h"
#include "engine/base/bytes.h"
#include "engine/base/time.h"
#include "engine/io/failure.h"
#include "engine/poller/doctor/version_ranges.h"

/// What a doctor writes down about one contact: what was tried and what came back. What follows
/// from it is said by engine/diagnosis.
namespace swimscope::poller {

/// What is said first on a stream, in order to see how the other side takes it.
enum class CheckKind : std::uint8_t {
    AsConfigured,  ///< label, empty push/pull, encrypted where there is a key
    OtherKey,      ///< the same, encrypted with another one of our keys
    Unlabeled,     ///< the same without our label
    PartialLabel,  ///< the first byte of a label, and the rest of it only after a while
    Dskit,         ///< the same behind the byte that begins a stream in dskit's transport
    TlsHello,
    Ping,       ///< a ping for nobody by name
    NamedPing,  ///< a ping for one name
};

/// One thing to try on a stream of its own.
struct CheckRequest {
    CheckKind kind = CheckKind::AsConfigured;
    /// Of a NamedPing.
    std::string targetName = {};
    /// Of an OtherKey: the key's place among ours, from 0.
    std::size_t key = 0;
    /// Where, when not at the address that is examined.
    std::optional<base::Endpoint> otherAddress = {};

    bool operator==(const CheckRequest&) const = default;
};

/// What came back, as far as its bytes tell.
enum class CheckReply : std::uint8_t {
    NotConnected,
    Unresponsive,
    Closed,  ///< without a byte
    /// Half a label was waited with, and a whole one that nobody uses was closed upon: so does a
    /// member that has a label.
    LabelRead,
    MemberList,
    Ack,
    Err,         ///< memberlist's error message, readable
    KeyRefused,  ///< an error message sealed with a key of ours, but not with the one that we used
    Encrypted,   ///< an encrypted block, and we have no key
    WrongKey,    ///< an encrypted block that none of our keys opens
    Plaintext,   ///< plain, and we encrypt
    Http,
    Http2,
    Tls,
    Text,
    Garbage,
    Truncated,  ///< begins as an answer and is not one to its end
};

struct CheckResponse {
    CheckRequest request;
    CheckReply reply = CheckReply::NotConnected;
    /// Of NotConnected.
    io::Failure failure = io::Failure::Other;
    /// The network's words, an error message, the text that came.
    std::string detail;
    /// At most kMaxEvidence.
    base::Bytes bytes;
    std::size_t received = 0;
    base::Duration elapsed{};
    base::Endpoint address;
};

/// Pings by datagram.
struct PingResult {
    std::uint32_t sent = 0;
    std::optional<base::Duration> rtt;
    /// What the network said when it did not take one.
    std::optional<io::NetworkError> sendError;
};

/// A living member of the table that came.
struct ListedMember {
    std::string name;
    base::Endpoint address;
};

/// How often somebody answered to a name, and how often not.
struct NamedPingCounts {
    std::size_t acked = 0;
    std::size_t rejected = 0;
};

/// All that is known about one contact.
struct EndpointCheckResult {
    /// As the user wrote it.
    std::string target;
    /// Who is expected; "" takes anybody.
    std::string expectedName;
    /// How many we have; the first one seals.
    std::size_t keys = 0;
    std::string label;
    /// Nothing was found under the host name; why.
    bool unresolved = false;
    std::string resolveError;
    base::Endpoint address;
    /// In the order in which they were tried.
    std::vector<CheckResponse> responses;
    PingResult unnamedPing;
    PingResult namedPing;
    /// The contact's own pings to us, each asked for by a datagram; `sent` is 0 where nobody asked.
    PingResult reversePing;
    /// Whether they were wanted, and where to.
    bool reversePingRequested = false;
    base::Endpoint self;
    /// For whom the named pings were.
    std::string pingedName;
    bool pingsDone = false;
    // Of the table that came.
    std::size_t rows = 0;
    std::size_t liveCount = 0;
    /// Whom it places at the address that was dialled: who lives by its word, or else one that does
    /// not; at most kMaxNamesAtAddress.
    std::vector<std::string> namesAtAddress;
    /// Whom it calls alive, those at the dialled address and the expected one first; at most
    /// kMaxNameGuesses.
    std::vector<ListedMember> members;
    std::vector<ViewRow> memberList;
    std::optional<VersionConflict> versionConflict;
    /// Why our own node would not fit these members; nothing where it would or nobody asked.
    std::optional<base::Phrase> localVersionConflict;

    /// The last one of that kind: with several addresses, that of the one that was taken.
    const CheckResponse* find(CheckKind kind) const;
    /// At the address examined and by stream: a datagram that is not answered may be lost, a stream
    /// that is closed says no.
    NamedPingCounts countNamedPings(const std::string& name) const;
    /// A datagram of ours was acknowledged.
    bool hasUdpAck() const { return unnamedPing.rtt || namedPing.rtt; }
};

/// Who lives at the address, as pings by name tell.
struct NameLookup {
    /// "" when nobody answered to a name.
    std::string name;
    /// Another one, which answered there as well.
    std::string otherName;
    /// The same ping is answered now and then, so the address leads to several members.
    bool varies = false;
};
NameLookup lookUpName(const EndpointCheckResult& result);

}  // namespace swimscope::poller
