#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "engine/common/base/address.h"
#include "engine/common/base/bytes.h"
#include "engine/common/base/time.h"
#include "engine/common/io/failure.h"
#include "engine/monitor/poller/doctor/version_ranges.h"
#include "engine/monitor/poller/path/path_results.h"

/// Raw results of checking one endpoint: the requests sent and the responses received.
/// engine/monitor/diagnosis interprets them.
namespace swimscope::poller {

/// The extent of an endpoint check. Each scope includes the previous ones.
enum class CheckScope : std::uint8_t {
    /// Identifies the protocol, the label and the encryption. Such a check waits for the traffic
    /// budget, and is skipped if another check of the address is running.
    Protocol,
    Connection,  ///< Also tests UDP, the node's name and the protocol versions.
    Node,        ///< Also measures the path, and examines the node's peers and advertised address.
};

/// The first bytes sent on a TCP connection to test how the remote side responds.
enum class CheckKind : std::uint8_t {
    AsConfigured,  ///< Label and empty push/pull, encrypted if a key is configured.
    OtherKey,      ///< Like AsConfigured, but encrypted with a secondary key.
    Unlabeled,     ///< Like AsConfigured, but without the label.
    /// Sends the first byte of a label header, then the rest after a delay. Only a peer that parses
    /// labels keeps the connection open during the delay.
    PartialLabel,
    /// The regular empty push/pull, preceded by the type byte that dskit's transport (Loki, Mimir,
    /// Tempo, Cortex) expects at the start of a stream.
    Dskit,
    DskitUnlabeled,     ///< Like Unlabeled, but over dskit's transport.
    DskitPartialLabel,  ///< Like PartialLabel, but over dskit's transport.
    TlsHello,
    Ping,       ///< A ping without a target name.
    NamedPing,  ///< A ping addressed to a specific node name.
    /// A named ping to the node's advertised address, if that is not the checked address.
    AdvertisedPing,
    /// A named ping to one of the node's peers. Shows whether this host reaches the cluster's
    /// network at all.
    PeerPing,
};

inline bool omitsLabel(CheckKind kind) {
    return kind == CheckKind::Unlabeled || kind == CheckKind::DskitUnlabeled;
}
inline bool splitsLabel(CheckKind kind) {
    return kind == CheckKind::PartialLabel || kind == CheckKind::DskitPartialLabel;
}
inline bool usesDskit(CheckKind kind) {
    return kind == CheckKind::Dskit || kind == CheckKind::DskitUnlabeled ||
           kind == CheckKind::DskitPartialLabel;
}

/// One test request, sent on its own TCP connection.
struct CheckRequest {
    CheckKind kind = CheckKind::AsConfigured;
    /// Target node name for CheckKind::NamedPing.
    std::string targetName = {};
    /// Zero-based index into the keyring for CheckKind::OtherKey.
    std::size_t key = 0;
    /// Address to connect to, if different from the endpoint being checked.
    std::optional<base::Endpoint> otherAddress = {};

    bool operator==(const CheckRequest&) const = default;
};

/// Classification of a response, based on the received bytes.
enum class CheckReply : std::uint8_t {
    NotConnected,
    Unresponsive,
    Closed,  ///< Closed without sending any data.
    /// The peer kept the connection open after the first byte of a label header, and closed it only
    /// after the rest of the header arrived. This indicates a node that has a label configured.
    LabelRead,
    MemberList,
    Ack,
    Err,  ///< A readable memberlist error message.
    /// The peer rejected the request's key, but another configured key decrypts its error message.
    /// The peer therefore uses that other key.
    KeyRefused,
    Encrypted,  ///< The response is encrypted, but no key is configured.
    WrongKey,   ///< The response cannot be decrypted with any configured key.
    Plaintext,  ///< The response is plaintext, but encryption is configured.
    Http,
    Http2,
    Tls,
    Text,
    Garbage,
    Truncated,  ///< Starts like a valid response but is incomplete.
};

struct CheckResponse {
    CheckRequest request;
    CheckReply reply = CheckReply::NotConnected;
    /// Cause of the failure if `reply` is NotConnected.
    io::Failure failure = io::Failure::Other;
    /// The network error, memberlist error message or received text.
    std::string detail;
    /// The first bytes of the response, at most kMaxEvidence.
    base::Bytes bytes;
    std::size_t received = 0;
    base::Duration elapsed{};
    base::Endpoint address;
    /// Size of the application state in a member list, before compression.
    std::size_t userStateBytes = 0;
};

/// Result of a series of UDP pings.
struct PingResult {
    std::uint32_t sent = 0;
    std::optional<base::Duration> rtt;
    /// The network error, if a ping could not be sent.
    std::optional<io::NetworkError> sendError;
};

/// A live node from the fetched member list.
struct ListedMember {
    std::string name;
    base::Endpoint address;
};

/// Numbers of acked and rejected pings for one node name.
struct NamedPingCounts {
    std::size_t acked = 0;
    std::size_t rejected = 0;
};

/// All data collected while checking one endpoint.
struct EndpointCheckResult {
    /// The address as entered by the user.
    std::string target;
    /// Expected node name. Empty accepts any node.
    std::string expectedName;
    /// Number of configured keys. The first key is used for encryption.
    std::size_t keys = 0;
    std::string label;
    CheckScope scope = CheckScope::Connection;
    /// True if the host name could not be resolved. `resolveError` gives the reason.
    bool unresolved = false;
    std::string resolveError;
    base::Endpoint address;
    /// Responses in the order the requests were sent.
    std::vector<CheckResponse> responses;
    PingResult unnamedPing;
    PingResult namedPing;
    /// Result of the reverse probes, in which the endpoint is asked over UDP to ping this host.
    /// `sent` is 0 if none was requested.
    PingResult reversePing;
    /// True if the node was asked to ping this host (a reverse probe).
    bool reversePingRequested = false;
    /// The address of this host that the reverse probe targets.
    base::Endpoint self;
    /// The node name used in the named UDP pings.
    std::string pingedName;
    bool pingsDone = false;
    /// The path measurements of CheckScope::Node. The series runs only if another result is
    /// abnormal.
    std::optional<PaddedPingsCompleted> paddedPings;
    std::optional<PingSeriesCompleted> series;
    // Data from the fetched member list.
    std::size_t rows = 0;
    std::size_t liveCount = 0;
    /// Live nodes that the member list shows at the dialed address (at most kMaxNamesAtAddress) or,
    /// if there are none, one non-live node at that address.
    std::vector<std::string> namesAtAddress;
    /// Nodes reported alive, at most kMaxNameGuesses. The expected node and nodes at the dialed
    /// address come first.
    std::vector<ListedMember> members;
    std::vector<ViewRow> memberList;
    std::optional<VersionConflict> versionConflict;
    /// Reason why the local node's protocol versions are incompatible with the cluster. Empty if
    /// they are compatible or were not checked.
    std::optional<base::Phrase> localVersionConflict;

    /// Returns the last response of the given kind, or null. If the host has several addresses,
    /// this is the response from the selected address.
    const CheckResponse* find(CheckKind kind) const;
    /// Returns the response to the initial push/pull. The host name must have been resolved.
    const CheckResponse& first() const { return *find(CheckKind::AsConfigured); }
    /// Returns the first response that is one of `replies`, or the initial response if none is.
    const CheckResponse& findReply(std::initializer_list<CheckReply> replies) const;
    /// Counts the TCP pings for `name` at the checked address. UDP pings are excluded because a
    /// missing ack may be packet loss, whereas a closed connection is a definite rejection.
    NamedPingCounts countNamedPings(const std::string& name) const;
    /// Returns the live member with this name, or null if it is not among `members`.
    const ListedMember* findMember(const std::string& name) const;
    /// Returns true if the check has sent any UDP ping.
    bool hasTestedUdp() const { return unnamedPing.sent > 0; }
    /// Returns true if any UDP ping was acked.
    bool hasUdpAck() const { return unnamedPing.rtt || namedPing.rtt; }
};

/// Identity of the node at an address. It is determined by pinging candidate names, because a node
/// acks a named ping only for its own name.
struct NameLookup {
    /// Name of the responding node. Empty if no named ping was acked.
    std::string name;
    /// A second name that was also acked at the address, which shows that more than one node
    /// responds there.
    std::string otherName;
    /// True if identical pings get different results, which means that the address routes to
    /// several nodes.
    bool varies = false;
};
NameLookup lookUpName(const EndpointCheckResult& result);

}  // namespace swimscope::poller
