#pragma once

#include <array>
#include <atomic>
#include <bit>
#include <chrono>
#include <concepts>
#include <cstddef>
#include <cstdint>
#include <format>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <tuple>
#include <utility>
#include <vector>

#include "engine/node/library/parameters.h"

/// Public API of the Swimscope library: gossip cluster membership compatible with HashiCorp
/// memberlist.
namespace swimscope {

/// State of a member as known to the local node.
enum class MemberState : std::uint8_t {
    Alive,
    Suspect,  ///< Failed a probe. Becomes Dead unless it refutes within a few seconds.
    Dead,     ///< Did not refute a suspicion in time.
    Left,     ///< Left the cluster gracefully.
};

// Each operator== compares all fields. It is a template, so that a program's own operator takes
// precedence instead of being ambiguous.

/// Versions of one protocol that a member supports and uses.
struct VersionRange {
    std::uint8_t min = 0;
    std::uint8_t max = 0;
    std::uint8_t current = 0;

    template <typename = void>
    bool operator==(const VersionRange& other) const {
        return min == other.min && max == other.max && current == other.current;
    }
};

/// Snapshot of one entry in the local member list.
struct Member {
    std::string name;
    /// Advertised IP address, such as "10.0.0.1" or "fd00::1".
    std::string ip;
    /// Advertised port for UDP and TCP.
    std::uint16_t port = 0;
    /// Application metadata published by the member: up to 512 arbitrary bytes.
    std::string meta;
    MemberState state = MemberState::Alive;
    /// Versions of memberlist's protocol (PMin, PMax and PCur in Go).
    VersionRange protocol;
    /// Versions of the application's protocol (DMin, DMax and DCur). See Config::delegateVersion.
    VersionRange delegate;

    /// Returns `ip` and `port` as one text, such as "10.0.0.1:7946" or "[fd00::1]:7946".
    std::string address() const;

    template <typename = void>
    bool operator==(const Member& other) const {
        return std::tie(name, ip, port, meta, state, protocol, delegate) ==
               std::tie(other.name, other.ip, other.port, other.meta, other.state, other.protocol,
                        other.delegate);
    }
};

/// A user message from another member. memberlist does not transmit the sender's name, so an
/// application that needs it must include it in the payload.
struct Message {
    /// Source address as "IP:PORT". For TCP the port is ephemeral and differs from
    /// Member::port.
    std::string from;
    std::string bytes;
    /// True if the message arrived over TCP, false if it arrived by gossip or in a UDP packet.
    bool reliable = false;

    template <typename = void>
    bool operator==(const Message& other) const {
        return from == other.from && bytes == other.bytes && reliable == other.reliable;
    }
};

/// Cause of a failure. Later releases may add codes.
enum class ErrorCode : std::uint8_t {
    None,
    /// A field of Config, an address or a key is invalid, or every seed is the local node.
    InvalidArgument,
    /// A message, the metadata or another value exceeds its size limit.
    TooLarge,
    /// Another socket uses the bind address.
    AddressInUse,
    /// The name is not in the member list.
    UnknownMember,
    /// The member died or left while the message was waiting.
    MemberGone,
    /// The local node has left the cluster.
    HasLeft,
    /// The queue of broadcasts or of TCP messages is full.
    QueueFull,
    /// The peer did not respond in time. It may still have received the message.
    Timeout,
    /// A host name did not resolve, or a connection was refused or reset.
    Unreachable,
    /// The peer returned an error or an unusable response, or a veto rejected it. The usual cause
    /// is a different key or label.
    Rejected,
    /// A member does not support Config::delegateVersion.
    IncompatibleVersion,
    /// Any other error of the operating system, such as a lack of permission or file descriptors.
    System,
    /// No other member is alive, and no seed other than the local node has failed.
    NoPeers,
    /// The cluster lists the local node's name at another address. See JoinState::NameTaken.
    NameTaken,
};

/// Failure of Cluster::create().
struct Error {
    ErrorCode code = ErrorCode::None;
    /// English description. Its wording may change between releases.
    std::string text;

    template <typename = void>
    bool operator==(const Error& other) const {
        return code == other.code && text == other.text;
    }
};

/// Result of a Cluster operation.
struct OperationResult {
    bool ok = false;
    /// English description of the success or failure, safe to log. Control characters from peers
    /// are escaped, as in `\x1b`. The wording may change between releases.
    std::string text;
    /// Round-trip time for a ping, or time to completion for other operations. Zero if not
    /// measured.
    std::chrono::nanoseconds elapsed{};
    /// ErrorCode::None exactly if `ok` is true.
    ErrorCode code = ErrorCode::None;

    /// Returns `ok`.
    explicit operator bool() const noexcept { return ok; }

    template <typename = void>
    bool operator==(const OperationResult& other) const {
        return std::tie(ok, text, elapsed, code) ==
               std::tie(other.ok, other.text, other.elapsed, other.code);
    }
};

/// Whether the local node is part of a cluster.
enum class JoinState : std::uint8_t {
    /// The first attempt to join Config::seeds is in progress, or Cluster::join() has been called
    /// while no peer is alive.
    Joining,
    /// At least one peer is alive or suspect. The protocol does not confirm a join, so a peer's
    /// veto can still keep the local node out of that peer's member list.
    Joined,
    /// No peer is alive: there are no seeds, each seed has failed at least once, or all peers have
    /// gone. This is normal for the first node of a cluster. The retries of Config::seeds continue.
    Alone,
    /// The cluster lists the local node's name at another address, and so ignores the local node.
    /// After a restart at a new address, the node joins by itself once its peers have reaped the
    /// old entry, typically in one to two minutes. If the other node is running, use another name.
    NameTaken,
    /// Cluster::leave() has been called.
    Left,
};

/// Severity of a notice, as in memberlist's log.
enum class NoticeLevel : std::uint8_t {
    Info,     ///< Normal operation, such as a failed probe or the suspicion of a peer.
    Warning,  ///< A possible fault, such as a suspicion of the local node or rejected input.
    Error,    ///< A fault that keeps a node out of the cluster, such as a name conflict.
};

/// Snapshot of the local node's counters since Cluster::create(), and of its queue lengths.
struct Metrics {
    std::uint64_t udpPacketsReceived = 0;
    std::uint64_t udpPacketsSent = 0;
    std::uint64_t udpBytesReceived = 0;
    std::uint64_t udpBytesSent = 0;
    /// Received packets or messages that were invalid, or had a wrong key or label.
    std::uint64_t udpErrors = 0;
    std::uint64_t tcpAccepted = 0;
    std::uint64_t tcpDialed = 0;
    std::uint64_t tcpBytesReceived = 0;
    std::uint64_t tcpBytesSent = 0;
    /// Connections on which an invalid or incomplete message was received.
    std::uint64_t tcpErrors = 0;
    std::uint64_t probes = 0;
    std::uint64_t probesFailed = 0;
    /// Push/pulls that the local node started and that have ended, successfully or not.
    std::uint64_t pushPulls = 0;
    /// Alive, suspect and dead messages that were applied. Duplicates are not counted.
    std::uint64_t aliveMessages = 0;
    std::uint64_t suspectMessages = 0;
    std::uint64_t deadMessages = 0;
    /// Refutations by the local node.
    std::uint64_t refutations = 0;
    /// Membership updates and user messages that are still being gossiped.
    std::uint64_t queuedBroadcasts = 0;
    /// Messages of Cluster::send() that wait for a connection.
    std::uint64_t queuedSends = 0;
    /// Events and results that wait for Cluster::run() or dispatch().
    std::uint64_t queuedEvents = 0;

    template <typename = void>
    bool operator==(const Metrics& other) const {
        using Counters = std::array<std::uint64_t, sizeof(Metrics) / sizeof(std::uint64_t)>;
        return std::bit_cast<Counters>(*this) == std::bit_cast<Counters>(other);
    }
};

/// memberlist's timing presets (probe interval, timeouts and gossip rate) for different networks.
/// All members of a cluster should use the same preset.
enum class Timing : std::uint8_t { Lan, Wan, Local };

/// Result of a veto: the reason to reject a peer, or nullopt to accept it.
using Rejection = std::optional<std::string>;

/// Configuration of the local node. Settings that are not listed here use memberlist's defaults.
struct Config {
    /// Node name, unique in the cluster and at most 255 bytes. Defaults to the host name if empty.
    std::string name;
    /// Address to bind for UDP and TCP: "IP:PORT", "IP" or ":PORT". Port 0 selects a free port.
    std::string bind = "0.0.0.0:7946";
    /// Address advertised to peers, such as behind NAT: "IP:PORT" or "IP". If empty, it is derived
    /// from the bind address.
    std::string advertise;
    /// Members to join through: "HOST:PORT", or "HOST" to use the local bind port. All seeds are
    /// dialed in parallel. They are retried every 1 to 8 seconds until one other than the local
    /// node has responded, and again whenever no peer is alive, so seeds may start after this node.
    /// See Cluster::waitForJoin().
    std::vector<std::string> seeds;
    /// Time after which the seeds are joined again although peers are alive, 1 second to 365 days.
    /// This reunites the groups of a partition that has outlasted the reaping of dead members.
    /// 0 disables it, and is the default because a seed's address can pass to another cluster. The
    /// two clusters would then merge, unless their keys or labels differ.
    std::chrono::milliseconds rejoinInterval{};
    /// Initial metadata of the local node: at most 512 arbitrary bytes.
    std::string meta;
    /// Initial application state, which the first join already carries. See Cluster::setState().
    std::string state;
    /// Initial payload of acks. See Cluster::setAckPayload().
    std::string ackPayload;
    /// Cluster label, at most 255 bytes. Traffic with a different label is rejected.
    std::string label;
    /// Gossip encryption keys of 16, 24 or 32 bytes, in base64 or hexadecimal. The first key
    /// encrypts, and all keys are tried for decryption. If empty, traffic is not encrypted.
    std::vector<std::string> keys;
    /// If false, plaintext is accepted although there are keys. See Cluster::setGossipVerify().
    bool gossipVerifyIncoming = true;
    /// If false, plaintext is sent although there are keys.
    bool gossipVerifyOutgoing = true;
    /// Size to which gossip fills a UDP packet, 256 to 65,507 bytes. It determines
    /// Cluster::broadcastLimit() and does not limit received packets.
    std::size_t udpBufferSize = 1400;
    /// If false, outgoing traffic is not compressed. Compressed input is always accepted.
    bool enableCompression = true;
    /// If true, a probe whose UDP ping has timed out is not repeated over TCP.
    bool disableTcpPings = false;
    Timing timing = Timing::Lan;
    /// Version of the application protocol on top of memberlist (DelegateProtocolVersion). A join
    /// is rejected if any member does not support this version. Serf, Consul and Nomad agents
    /// accept 4. Standalone Serf agents use 5 and accept both. Note that all these agents list this
    /// node as failed after it leaves, because it does not send Serf's leave intent message.
    std::uint8_t delegateVersion = 0;
    /// Range of application protocol versions that the local node supports (DelegateProtocolMin and
    /// DelegateProtocolMax). It must include `delegateVersion`. A join is rejected if any member
    /// uses a version outside it.
    std::uint8_t delegateVersionMin = 0;
    std::uint8_t delegateVersionMax = 255;

    // Overrides of the `timing` preset, with memberlist's names.

    /// Time between probes, at most 1 hour. 0 disables probing.
    std::optional<std::chrono::milliseconds> probeInterval;
    /// Time to wait for an ack before probing indirectly. Must be less than the probe interval.
    std::optional<std::chrono::milliseconds> probeTimeout;
    /// Time between gossip rounds. If 0, broadcasts are only piggybacked on probes.
    std::optional<std::chrono::milliseconds> gossipInterval;
    /// Time between push/pulls, scaled up above 32 members. If 0, only joins start a push/pull.
    std::optional<std::chrono::milliseconds> pushPullInterval;
    /// Timeout of a push/pull or a TCP message.
    std::optional<std::chrono::milliseconds> tcpTimeout;
    /// Time for which a dead member still receives gossip, so that it can refute.
    std::optional<std::chrono::milliseconds> gossipToTheDeadTime;
    /// Time after which another address may take the name of a dead member. 0 means never.
    std::optional<std::chrono::milliseconds> deadNodeReclaimTime;
    /// Number of recipients of a gossip round, at most 64.
    std::optional<unsigned> gossipNodes;
    /// Number of members that are asked for an indirect probe, at most 64.
    std::optional<unsigned> indirectChecks;
    /// Multiplier for the number of transmissions of a broadcast, 1 to 100.
    std::optional<unsigned> retransmitMult;
    /// Multiplier for the timeout of a confirmed suspicion, 1 to 100.
    std::optional<unsigned> suspicionMult;
    /// Factor by which an unconfirmed suspicion lasts longer, 1 to 100.
    std::optional<unsigned> suspicionMaxTimeoutMult;
    /// Maximum factor by which an unhealthy node slows its probes, 1 to 1000.
    std::optional<unsigned> awarenessMaxMultiplier;

    // Event handlers. They run in event order inside Cluster::run() or dispatch(), on the calling
    // thread. A handler may call any Cluster method and may block.

    /// Called with the first JoinState and after each change. `result` is what
    /// Cluster::waitForJoin() returns in that state. JoinState::Joined follows the calls of onJoin
    /// and onRemoteState for the seed's response.
    std::function<void(JoinState state, const OperationResult& result)> onJoinState;
    /// Called when a member joins, or rejoins after it died or left. The first call is for the
    /// local node.
    std::function<void(const Member&)> onJoin;
    /// Called when a member is declared dead or leaves. Member::state distinguishes the two.
    std::function<void(const Member&)> onLeave;
    /// Called when a member's metadata changes.
    std::function<void(const Member&)> onUpdate;
    std::function<void(const Message&)> onMessage;
    /// Called with a peer's application state after a push/pull, unless the state is empty. `join`
    /// is true if the push/pull was part of a join.
    std::function<void(const std::string& state, bool join)> onRemoteState;
    /// Called when a member acks a periodic probe directly, with the round-trip time and the
    /// member's ack payload.
    std::function<void(const Member&, std::chrono::nanoseconds rtt, const std::string& payload)>
        onPingComplete;
    /// Called when a node at `otherAddress` claims the name of a member, which may be the local
    /// node. The member list keeps `existing`.
    std::function<void(const Member& existing, const std::string& otherAddress)> onConflict;
    /// Called with an English line for the log, such as a failed probe, a suspicion, a refutation,
    /// an unreachable seed, a key mismatch, or the failure of a call that has no callback. Rejected
    /// input, conflicts and blocked UDP are each reported at most once per ten seconds. The text is
    /// safe to log, like OperationResult::text. Without this handler, only lost messages are
    /// reported, on standard error.
    std::function<void(NoticeLevel, const std::string&)> onNotice;

    /// Checks the peer's member list in a join, whichever side started it. A rejection discards the
    /// list and the application state. As in memberlist, the peer can still become a member through
    /// gossip, unless vetoAlive rejects it too. The rules of vetoAlive apply.
    std::function<Rejection(const std::vector<Member>& members)> vetoMerge;
    /// Checks a peer before it is added to the member list or updated.
    ///
    /// A veto runs on the background thread, possibly before Cluster::create() returns. It must not
    /// block or call Cluster. An exception rejects the peer, with what() as the reason.
    std::function<Rejection(const Member& peer)> vetoAlive;
};

/// Handle of the periodic work of Cluster::every(). Destroying it does not cancel the work. Copies
/// refer to the same work, may be used from any thread, and may outlive the Cluster.
class Timer {
public:
    /// Creates a handle without work.
    Timer() = default;
    /// Prevents further calls of the work. Does not wait for a call that another thread has begun.
    void cancel() const;

private:
    friend class Cluster;
    explicit Timer(std::shared_ptr<std::atomic<bool>> isCanceled)
        : m_isCanceled(std::move(isCanceled)) {}

    std::shared_ptr<std::atomic<bool>> m_isCanceled;
};

/// A member of a memberlist cluster. Interoperates with C++ and Go peers.
///
///     swimscope::Error error;
///     swimscope::Config config;
///     config.seeds = {"10.0.0.1"};
///     config.onJoin = [](const swimscope::Member& member) { std::cout << member.name << "\n"; };
///     auto cluster = swimscope::Cluster::create(config, error);
///     if (cluster) {
///         cluster->run();
///     }
///
/// The protocol runs on a background thread, so a slow handler never causes peers to suspect this
/// node. Handlers and callbacks never run on that thread; events are queued until run() or
/// dispatch() is called. While 100,000 TCP messages or 64 MiB of them are queued, further ones wait
/// with their connections open, and none is dropped. States have a separate limit of the same size,
/// and UDP messages, acks and conflicts share a third. Beyond those limits, they are dropped and
/// reported to onNotice. If membership changes accumulate, only the latest change of each member is
/// delivered.
///
/// A method with a callback returns at once. A failure goes to the callback, or else to
/// Config::onNotice. Without either, the failure of a message goes to standard error. flush() and
/// leave() also return the failures of sends and broadcasts, and need no call of run() or
/// dispatch().
///
/// All methods may be called from any thread and from handlers, with two exceptions: the object
/// must not be destroyed while one of its methods is running, and only one thread at a time may be
/// in run() or dispatch(). Methods do not throw, but exceptions from handlers propagate out of
/// run() and dispatch(). A call from a veto throws std::logic_error instead of deadlocking.
///
/// The object belongs to the process that created it, so a daemon must create it after fork(). A
/// child process may only destroy it, which is a no-op. The child keeps the port open until it
/// exits or calls exec().
class Cluster {
public:
    /// Receives the result of an operation inside run() or dispatch(). May be empty.
    using Callback = std::function<void(const OperationResult&)>;
    /// Receives the result for one of several members inside run() or dispatch(). May be empty.
    using MemberCallback = std::function<void(const std::string& member, const OperationResult&)>;
    /// Parameter for a Callback or a move-only callable. To store a callback, use Callback.
    using Completion = cluster_api::Completion<const OperationResult&>;
    /// Parameter for a MemberCallback or a move-only callable.
    using MemberCompletion = cluster_api::Completion<const std::string&, const OperationResult&>;
    /// Parameter for text, or for a span, vector or array of bytes. Each method copies the bytes
    /// before it returns.
    using Payload = cluster_api::Payload;

    /// Binds the sockets, starts the background thread and begins joining Config::seeds. Returns
    /// null and sets `error` if the configuration is invalid, the address is in use or file
    /// descriptors are exhausted. The node has no peers yet; see waitForJoin().
    static std::unique_ptr<Cluster> create(Config config, Error& error);
    /// Shuts down without leaving, so peers will mark this node as dead. Call leave() first for a
    /// graceful exit. Waits up to 10 seconds for pending sends and broadcasts. Calls no handler or
    /// callback, so it reports on standard error what is lost: messages that remain unsent, and
    /// received messages and failures that dispatch() has not handled.
    ~Cluster();

    std::string name() const;
    /// Returns the advertised address as "IP:PORT".
    std::string address() const;
    /// Returns the alive and suspect members, including the local node, sorted by name.
    std::vector<Member> members() const;
    /// Returns the size of members() without copying the list or waiting for the background thread.
    std::size_t memberCount() const;
    /// Returns the entry of members() with this name, or nullopt.
    std::optional<Member> findMember(std::string_view name) const;
    /// Returns the local node's own entry, also after leave().
    Member localMember() const;
    /// Returns the Lifeguard health score of the local node. 0 is healthy.
    unsigned healthScore() const;
    Metrics metrics() const;
    /// Returns the maximum size of a broadcast in bytes: Config::udpBufferSize minus the overhead
    /// of framing, the label and encryption. It is 1,395 by default.
    std::size_t broadcastLimit() const;

    JoinState joinState() const;
    /// Blocks while the state is JoinState::Joining, for at most `timeout`. Succeeds if the state
    /// is then JoinState::Joined, and members() then has the seed's member list. Otherwise the code
    /// is:
    /// - Timeout, if the node is still joining. A silent seed fails after Config::tcpTimeout.
    /// - That of the seed that got furthest, or NoPeers, if the node is alone.
    /// - NameTaken or HasLeft.
    ///
    /// Needs no thread in run(), and calls no handler. The seed's application state reaches
    /// Config::onRemoteState in the next call of run() or dispatch().
    OperationResult waitForJoin(std::chrono::nanoseconds timeout = std::chrono::seconds(30)) const;
    /// Makes one attempt to join through all `seeds` in parallel. Succeeds as soon as one responds,
    /// unless the local node's name is taken. If all fail, the code is that of the seed that got
    /// furthest. Config::seeds are joined automatically and need no call.
    void join(std::vector<std::string> seeds, Completion callback = {});

    /// Gossips `bytes` to a few random members. Receivers do not relay them unless their
    /// application does; use Channel to reach every member. The limit is broadcastLimit().
    /// Completes after memberlist's retransmit limit is reached, typically in
    /// about a second. Broadcasts are queued while there are no peers. Beyond 100,000 broadcasts or
    /// 64 MiB, the most transmitted ones fail.
    void broadcast(Payload bytes, Completion callback = {});
    /// Like broadcast(), but replaces a queued broadcast with the same `name`, which then completes
    /// successfully. The name has at most 255 bytes and is not transmitted. An empty name replaces
    /// nothing.
    void broadcastNamed(std::string_view name, Payload bytes, Completion callback = {});
    /// Sends up to 20 MiB to the named member over a new TCP connection. Completes when the member
    /// closes the connection within the TCP timeout. The protocol has no acknowledgment, so a
    /// member with a shorter timeout may not have read the data. An empty message fails, because
    /// memberlist discards it. The message is compressed on the calling thread, which takes up
    /// to 10 ms per megabyte.
    ///
    /// At most 256 messages are in progress, and 16 per member, so they may arrive out of order.
    /// The others wait, which does not count toward the timeout, and fail if their member dies or
    /// leaves, or if no message to it has succeeded for three TCP timeouts. If 100,000 messages or
    /// 64 MiB are waiting, those to unresponsive members fail first. A message that has timed out
    /// may still be delivered. A member that is already dead or has left is still dialed, and one
    /// failure then fails all its waiting messages.
    void send(std::string_view member, Payload bytes, Completion callback = {});
    /// Like send() for each of `members`, but compresses `bytes` once and counts them once toward
    /// the 64 MiB. Invokes `callback` once per element of `members`.
    void sendToMembers(const std::vector<std::string>& members, Payload bytes,
                       MemberCompletion callback = {});
    /// Like sendToMembers() for all of members() except the local node, with one result. Fails with
    /// ErrorCode::NoPeers if there is no such member, and otherwise with the first failure.
    void sendToPeers(Payload bytes, Completion callback = {});
    /// Like send(), but to "IP:PORT", which need not belong to a member.
    void sendReliableToAddress(std::string_view address, Payload bytes, Completion callback = {});
    /// Sends one UDP packet to the named member. Success does not confirm delivery.
    void sendBestEffort(std::string_view member, Payload bytes, Completion callback = {});
    /// Like sendBestEffort(), but to "IP:PORT", which need not belong to a member.
    void sendToAddress(std::string_view address, Payload bytes, Completion callback = {});
    /// Blocks until all earlier sends, broadcasts and calls of setMeta() and setState() have
    /// completed, for at most `timeout`. Fails with ErrorCode::Timeout if some are still pending,
    /// as broadcasts are while there are no peers. Also fails if any has failed since the previous
    /// call, with the code of the first. Needs no thread in run(), and calls no handler or
    /// callback.
    [[nodiscard]] OperationResult flush(
        std::chrono::nanoseconds timeout = std::chrono::seconds(30));

    /// Pings the named member. On success, OperationResult::elapsed is the round-trip time.
    void ping(std::string_view member, Completion callback);
    /// Like ping(), but to "IP:PORT". The ping names no recipient, so any node there acks it.
    void pingAddress(std::string_view address, Completion callback);
    /// Replaces the local node's metadata and gossips the update. Fails if `meta` exceeds 512
    /// bytes.
    void setMeta(Payload meta, Completion callback = {});
    /// Replaces the application state that each push/pull carries to a peer's onRemoteState. Sends
    /// nothing by itself. Fails above 20 MiB. With encryption, peers apply that limit to the state
    /// and the member list together.
    void setState(Payload state, Completion callback = {});
    /// Replaces the payload that each ack carries to a peer's onPingComplete. Fails above 1,024
    /// bytes, so that an ack always fits in one packet.
    void setAckPayload(Payload payload, Completion callback = {});

    /// Adds a key for decryption, in the format of Config::keys. Fails if Config::keys was empty.
    /// To rotate a key without downtime, call addKey(), useKey() and removeKey(), and complete each
    /// step on all members before the next one.
    void addKey(std::string_view key, Completion callback = {});
    /// Makes an added key the primary key, which encrypts all outgoing traffic.
    void useKey(std::string_view key, Completion callback = {});
    /// Removes a key. Fails for the primary key.
    void removeKey(std::string_view key, Completion callback = {});
    /// Changes Config::gossipVerifyIncoming and Config::gossipVerifyOutgoing.
    void setGossipVerify(bool incoming, bool outgoing, Completion callback = {});

    /// Leaves the cluster gracefully, and hands the application state to up to three peers. Blocks
    /// until the leave message has reached its retransmit limit; peers do not acknowledge it. Then
    /// waits like flush() for the rest of `timeout`. Fails if:
    /// - a message has failed, and no call of flush() has returned that;
    /// - a send is still pending, or a broadcast was never transmitted, as when there are no peers;
    /// - state from setState() or Channel::publish() reached no peer, although one was listed.
    ///
    /// Messages that a Channel relays never count, and neither do published ones once a peer has
    /// the state. Concurrent and repeated calls wait for the same leave. To rejoin afterward,
    /// create a new Cluster.
    ///
    /// When the call returns, the node refuses new TCP connections. Call dispatch() afterward, or
    /// let run() return, to handle every message that has arrived until then.
    OperationResult leave(std::chrono::nanoseconds timeout = std::chrono::seconds(5));

    /// Blocks and dispatches handlers on the calling thread until stop() is called. After leave(),
    /// it handles the remaining messages before it returns.
    void run();
    /// Makes the current or next call of run() return. Async-signal-safe.
    void stop();
    /// Waits up to `timeout` for events, then runs the pending handlers and callbacks on the
    /// calling thread. Does not wait by default. Returns true if there were any events.
    ///
    /// The first call after leave() also handles the TCP messages that are still arriving or that
    /// wait for room in the queue. A silent connection delays it by at most Config::tcpTimeout.
    bool dispatch(std::chrono::nanoseconds timeout = {});
    /// Returns a file descriptor that is readable while events are pending. Watch it with epoll,
    /// Asio, Qt or another event loop, and call dispatch() when it is readable. Do not read or
    /// close it.
    int fd() const;
    /// Runs `work` periodically inside run() or dispatch(), like a handler. Missed intervals are
    /// skipped. The first call is after one interval.
    Timer every(std::chrono::nanoseconds interval, std::function<void()> work);

private:
    friend class Channel;
    struct Impl;
    explicit Cluster(std::unique_ptr<Impl> impl);
    std::unique_ptr<Impl> m_impl;
};

namespace cluster_api {

template <typename T>
concept Formattable = OneOf<T, MemberState, ErrorCode, JoinState, NoticeLevel, Timing, VersionRange,
                            Member, Message, Error, OperationResult, Metrics>;

/// Returns the text that std::format writes for the value.
std::string toText(MemberState state);
std::string toText(ErrorCode code);
std::string toText(JoinState state);
std::string toText(NoticeLevel level);
std::string toText(Timing timing);
std::string toText(const VersionRange& versions);
std::string toText(const Member& member);
std::string toText(const Message& message);
std::string toText(const Error& error);
std::string toText(const OperationResult& result);
std::string toText(const Metrics& metrics);

}  // namespace cluster_api

}  // namespace swimscope

/// Formats a value for a log, with the options of a string, as in `{:>8}`. An enumerator gives its
/// name, a Member its escaped name and address, a Message its size and source, an Error or
/// OperationResult its text, and Metrics `name=value` pairs. The wording may change between
/// releases.
///
/// `Char` is a parameter so that a program's own formatter is more specialized, and is selected.
template <swimscope::cluster_api::Formattable T, std::same_as<char> Char>
struct std::formatter<T, Char> {  // NOLINT(bugprone-std-namespace-modification): T is our type.
    constexpr auto parse(std::format_parse_context& context) { return m_text.parse(context); }

    template <typename Context>
    auto format(const T& value, Context& context) const {
        return m_text.format(swimscope::cluster_api::toText(value), context);
    }

private:
    std::formatter<std::string_view, Char> m_text;
};
