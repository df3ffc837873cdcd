#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "engine/diagnosis/cluster_status.h"
#include "engine/events/event_record.h"
#include "engine/net/loop.h"
#include "engine/session/live/address_choice.h"
#include "engine/session/live/join_state.h"
#include "engine/session/live/local_node_host.h"
#include "engine/session/live/name_check.h"
#include "engine/session/live/seed_cluster_check.h"
#include "engine/session/live/seed_diagnoser.h"
#include "engine/session/live/warnings.h"
#include "engine/session/settings.h"

namespace swimscope::session {

/// Owns the local node in Join mode and keeps it joined:
///
/// - With the application "auto", it joins after a poll has detected the cluster's protocol.
/// - It announces nothing while another node responds under the same name.
/// - It first requests a reverse probe, because peers would constantly suspect an unreachable node.
///   It joins only after the probe arrives or the user forces the join.
/// - Whenever there are no live peers, it retries the seeds and the last known members.
/// - It handles address changes. Peers bind a name to its old address until the node leaves or is
///   reaped (protocol.md 4.4, 5.7), so the node rejoins under the old address, leaves, and then
///   joins under the new one.
///
/// Runs on the engine thread. Kept as one class because all of these rules decide the next step of
/// the same node.
class JoinController {
public:
    struct Hooks {
        /// Called for each event of the local node, except the results of internal commands.
        std::function<void(base::Instant, apps::AppNode::AnyEvent)> onEvent;
        std::function<void(events::SessionEvent)> report;
        /// Requests a check that determines why a seed cannot be joined. The diagnosis is passed to
        /// handleDiagnosis().
        std::function<void(const std::string&)> diagnoseSeed;
        /// Asks each member to ping this host at the given interval. A negative interval stops the
        /// requests. Received pings are passed to onReverseProbe().
        std::function<void(base::Duration)> requestReverseProbes;
        /// Called when the node cannot bind its sockets during a restart. The controller is
        /// unusable afterward and must be destroyed. It is safe to destroy the controller from this
        /// callback.
        std::function<void(const base::LocalizedText&)> onLost;
        /// Requests an immediate fetch of the member list at this address. An empty string polls
        /// all members.
        std::function<void(const std::string&)> fetch;
        /// Called if, before the join has started, another node responds under the local node's
        /// name. The controller will not join and should be replaced.
        std::function<void(const base::Endpoint&)> onNameTaken;
        /// Returns true if a node with this name has ever been seen in the cluster.
        std::function<bool(const std::string&)> isKnown = {};
        /// Asks the Serf agent at `agent` for its record of the member that has the local node's
        /// name, to find out whether that member was an earlier Swimscope node. The response is
        /// passed to handleNameLookup().
        std::function<void(const base::Endpoint& agent, std::uint64_t queryLTime)> lookUpName = {};
    };

    JoinController(net::Loop& loop, const SessionConfig& settings, Hooks hooks);
    ~JoinController();

    /// Creates the local node and binds its sockets.
    base::Status bind();
    /// Adds the responding members of the cluster observed so far as join targets, so that this
    /// cluster is joined even if its seeds are dead. Call this before start(), because later polls
    /// may reach a different cluster.
    void addKnownPeers(const diagnosis::ClusterStatus& status);
    /// Starts the local node and retries `seeds` until one responds.
    void start(std::vector<std::string> seeds);
    /// Processes a complete member view to detect the application protocol and name conflicts.
    void handleView(const poller::MemberView& view);
    void handleDiagnosis(diagnosis::EndpointDiagnosis finding) {
        m_seedDiagnoser.handleDiagnosis(std::move(finding));
    }
    void handleNameLookup(const apps::SerfMemberAddress& member) {
        m_nameCheck.handleLookup(member);
    }
    /// Called when a member's ping has reached this host.
    void onReverseProbe();
    /// Allows the join even if the seeds belong to different clusters. Call this after start().
    void allowMerge() { m_seedClusters = {}; }
    /// Joins at the user's request despite the reason for refusal that was reported earlier.
    void forceJoin();
    /// Rejoins after a system suspend, during which peers have declared the local node dead.
    void onResume();
    /// Joins through the given seeds only and reports the result with `id`. The seeds' member lists
    /// are fetched first, for two reasons. First, a name conflict can make a Serf agent shut itself
    /// down (protocol.md 8.2, _serf_conflict). Second, two clusters must be merged only on request.
    void joinViaSeeds(swim::CommandId id, std::vector<std::string> seeds, bool allowsMerge);
    /// Returns true if the node has not joined because members respond over TCP but their UDP pings
    /// do not reach this host. Peers would constantly suspect such a node.
    bool isUnreachableOverUdp() const { return m_inbound == InboundCheck::Unreachable; }
    /// Returns the name of the cluster's user state format, as given by apps::userStateName(), or
    /// "plain". Returns an empty string before the first poll.
    std::string_view userStateFormat() const { return m_detectedApp; }
    /// Returns true if peers list the local node but no UDP packet has arrived from them recently,
    /// so probes succeed only over TCP.
    bool isInboundUdpBlocked() const { return m_inboundUdpBlocked; }
    /// Stores the user's current tags and metadata for restarts of the local node.
    void storeMetadata(const LiveSettings& settings);
    /// Performs periodic work with the analyzer's latest status. Called about once per second.
    void tick(const diagnosis::ClusterStatus& status);

    /// Starts a graceful leave and reports the result with `id`. Returns false if the node is
    /// already leaving or has left.
    bool leave(swim::CommandId id, const diagnosis::ClusterStatus& status);
    bool hasLeft() const { return m_left; }
    /// Returns true if the local node is still connecting or its join was refused.
    bool isAwaitingAdmission() const { return m_state.isAwaitingAdmission(); }
    bool isLeaving() const { return m_leaving.has_value(); }

    LocalNodeHost& host() { return *m_host; }
    const LocalNodeHost& host() const { return *m_host; }
    const base::Endpoint& address() const { return m_address.address; }
    const base::Endpoint& boundAddress() const { return m_bound; }
    events::PayloadLimitsByKind payloadLimits() const;
    /// Reports likely configuration problems of the local node, once per kind.
    void reportSetupWarnings(const swim::Counters& counters);

private:
    /// State of the check that peers can ping this host over UDP, which must pass before a join. In
    /// the Unreachable state the node must stay out of the cluster. It therefore moves to another
    /// port, because Serf agents retry a failed address for 24 hours and would add any node they
    /// find there. Blocked means that no join is attempted, for example because the cluster admits
    /// only servers. Overridden means that the user forced the join.
    enum class InboundCheck : std::uint8_t {
        Unknown,
        Pending,
        Passed,
        Unreachable,
        Blocked,
        Overridden
    };
    /// Progress of moving the local node to a new address. Peers bind its name to the old address
    /// until it leaves, so the node first rejoins under the old address (Rejoining) and then leaves
    /// under that address (Leaving).
    enum class AddressChangePhase : std::uint8_t { None, Rejoining, Leaving };
    /// Initial delay between a join and the poll that checks whether peers list the local node. The
    /// delay doubles until a peer lists the node.
    static constexpr base::Duration kListingPollDelay = std::chrono::milliseconds(700);
    /// Time to wait for a peer to acknowledge the leave.
    static constexpr base::Duration kLeaveAckTimeout = std::chrono::seconds(2);
    static constexpr swim::CommandId kMoveLeave = LocalNodeHost::kInternalIds + 2;
    static constexpr swim::CommandId kSwitchKey = LocalNodeHost::kInternalIds + 4;
    static constexpr swim::CommandId kConflictPing = LocalNodeHost::kInternalIds + 5;

    base::Status createNodeHost(std::vector<base::Endpoint> listen);
    void reportStarted();
    /// Calls reportStarted() and reports any warning or note about the advertise address.
    void reportIdentity();
    void onNodeEvent(base::Instant now, apps::AppNode::AnyEvent event);
    void finishLeave(swim::CommandResult result);
    void onSeedResult(bool failed, const base::LocalizedText& text);
    void onSeedsDiagnosed(const diagnosis::EndpointDiagnoses& findings);
    void join();
    void joinIfReachable();
    void startInboundCheck();
    /// Records the result of the check that peers can ping this host, and joins. A node that had
    /// moved to an ephemeral port to stay out of the cluster is restarted on its configured port.
    void finishInboundCheck(InboundCheck result);
    /// Continues a join request that was waiting for a seed's member list. Fails the request if
    /// `owner` is set, which is the address of another node that uses the local node's name.
    void resumePendingJoin(const std::optional<base::Endpoint>& owner);
    void failPendingJoin(base::LocalizedText reason);
    /// Returns true if the view has no member in common with the local node's cluster.
    bool isForeignCluster(const poller::MemberView& view) const;
    /// Returns true if the join must wait because the seeds may belong to different clusters and
    /// the user has not confirmed a merge.
    bool checkMergeRisk();
    void compareSeedClusters(const poller::MemberView& view);
    /// Detects the application that the cluster runs, such as Serf, from a fetched member list.
    /// Returns true if the local node is restarted to switch to that application's protocol.
    bool detectApp(const poller::MemberView& view);
    /// Switches to the IP family of `member`. A seed's host name may resolve to a family that the
    /// node does not listen on or advertise.
    void matchAddressFamily(const base::IpAddress& member);
    /// Returns the advertise address for the next start of the local node.
    AddressChoice selectAddress() const;
    /// Returns true if the address belongs to the local node but is not the advertised one.
    bool isAlternateLocalAddress(const base::Endpoint& address) const;
    void updateLastKnownPeers();
    bool isRespondingPeer(const diagnosis::MemberStatus& member) const;
    bool isOnThisHost(const base::IpAddress& ip) const;
    /// Returns the number of peers that the local node considers alive. If the node has ever had a
    /// peer on another host, peers on this host are not counted. Otherwise, nodes on this host that
    /// lose the network together would keep each other as live peers and never rejoin.
    std::size_t livePeerCount() const;
    JoinStateInputs collectJoinStateInputs(const diagnosis::ClusterStatus& status) const;
    /// Polls early after a join to confirm that peers list the local node, instead of waiting for
    /// the next round.
    void pollUntilListed();
    void handleAddressChange(bool hasLivePeers);
    /// Leaves the cluster and restarts the local node afterward.
    void leaveAndRejoin();
    /// During an address change, leaves under the old address once peers have seen the node alive
    /// there. The leave frees the name for the new address.
    void leaveIfRejoined(bool hasLivePeers);
    /// If peers list the local node's name at a different address, pings that address to check
    /// whether a node responds there.
    void pingNameOwner();
    /// Restarts the node if it receives nothing from its peers. An isolated node marks all peers
    /// dead and would gossip that on reconnecting, so it discards its member list and rejoins.
    void restartIfIsolated(const JoinStateInputs& inputs);
    void pingRespondingPeers(const diagnosis::ClusterStatus& status, const JoinStateInputs& inputs);
    bool isOnline() const;
    /// Replaces the local node with a new one of the same name. The replacement is deferred so that
    /// it never happens inside a call to the old node.
    void restartNode(std::vector<base::Endpoint> listen);
    void reportNotice(events::SessionNotice::Severity severity, base::LocalizedText text);

    net::Loop& m_loop;
    SessionConfig m_settings;
    Hooks m_hooks;
    base::Endpoint m_bound;
    AddressChoice m_address;
    /// Address under which peers already list the local node, if that is another address of this
    /// host. Peers reject a new address for a name as long as the old address responds. The node
    /// therefore advertises this address for as long as the host has it.
    std::optional<base::Endpoint> m_listedAddress;
    SetupWarningDetector m_warnings{{}};
    std::unique_ptr<LocalNodeHost> m_host;
    std::vector<std::string> m_seeds;
    /// Addresses of the most recently seen live peers.
    std::vector<std::string> m_lastKnownPeers;
    /// True if a peer on another host has been alive.
    bool m_hadRemotePeers = false;
    /// A join request that waits for a seed's member list until `deadline`.
    struct PendingJoin {
        swim::CommandId id;
        std::vector<std::string> seeds;
        bool allowsMerge;
        base::Instant deadline;
    };
    std::optional<PendingJoin> m_pendingJoin;
    /// Detected application protocol. Empty until the first poll.
    std::string m_detectedApp;
    /// The join is delayed until this time, so that a poll can detect the application protocol.
    base::Instant m_earliestJoin{};
    /// Set after the primary key has changed. The poller receives the new key only at the next
    /// tick, so that tick must request another poll.
    bool m_needsPoll = false;
    /// If the cluster already lists a node with the local node's name, the join waits until this
    /// time for that node to respond. Empty if no such node is listed.
    std::optional<base::Instant> m_nameWaitDeadline;
    /// True once the node has started to join through the seeds.
    bool m_joinStarted = false;
    NameCheck m_nameCheck;
    SeedDiagnoser m_seedDiagnoser;
    SeedClusterCheck m_seedClusters;
    /// True if the join is blocked because the seeds belong to different clusters.
    bool m_mergeBlocked = false;
    /// Reason why no seed could be joined, and the last notice reported about it.
    struct SeedFailure {
        base::LocalizedText reason;
        base::LocalizedText lastNotice;
    };
    SeedFailure m_seedFailure;
    /// Reason why the local node cannot join, with advice for the user. Derived from the last seed
    /// diagnosis or the first polled member list.
    std::optional<base::Phrase> m_refusal;
    JoinStateTracker m_state;
    /// Time of the next poll that checks whether peers list the local node, and the current
    /// backoff.
    base::Instant m_nextListingPoll{};
    base::Duration m_listingPollDelay{};
    InboundCheck m_inbound = InboundCheck::Unknown;
    base::Instant m_inboundDeadline{};
    /// `m_nameOwner` is set if peers list the local node's name at a different address.
    /// `m_nameTaken` is true if a node responds at that address.
    std::optional<base::Endpoint> m_nameOwner;
    bool m_nameTaken = false;
    /// True if the local node was suspected at the maximum incarnation number, so that it cannot
    /// refute the suspicion.
    bool m_unrefutable = false;
    /// Number of UDP messages received from peers, the time of the last one, and the time of the
    /// last successful poll of a peer.
    std::uint64_t m_receivedCount = 0;
    base::Instant m_lastReceived{};
    base::Instant m_lastPolled{};
    bool m_inboundUdpBlocked = false;
    /// Time of the last extra TCP poll. Such a poll is requested when the local node receives no
    /// UDP packets, to distinguish blocked UDP from a full outage.
    base::Instant m_lastSilencePoll{};
    AddressChangePhase m_addressChangePhase = AddressChangePhase::None;
    std::optional<base::Instant> m_addressChangeStart;
    std::optional<swim::CommandId> m_leaving;
    bool m_left = false;
    /// True if a peer has completed a push/pull with the local node since it left. This counts as
    /// an acknowledgment, because memberlist does not acknowledge the leave message itself.
    bool m_leaveAcked = false;
    /// Result of the leave, withheld until a peer acknowledges the leave by completing a push/pull
    /// or kLeaveAckTimeout expires.
    std::optional<swim::CommandResult> m_leaveResult;
    bool m_leaveUnacked = false;
    /// Lifetime guard for timers that fire after the controller is destroyed.
    std::shared_ptr<JoinController*> m_alive = std::make_shared<JoinController*>(this);
};

}  // namespace swimscope::session
