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

/// Our node while we are a member, and how it keeps its contact by itself:
///
/// - it speaks what the cluster speaks: with the dialect "auto" it joins once a table was read;
/// - it announces nothing while somebody else answers under its name;
/// - before that a member is asked to ping us: whom the others cannot reach they would accuse all
///   the time, so it does not join before they can, unless it is told so once more;
/// - whenever nobody else is alive for it, it asks the seeds and the last known members again;
/// - when this computer's address has changed it moves. Peers hold a name to its old address until
///   it has left or is forgotten (protocol.md 4.4, 5.7), so the node first comes back under its old
///   address and leaves, and then joins under the new one.
///
/// Lives on the engine thread. One class because each of these decides what the one node does next.
class JoinController {
public:
    struct Hooks {
        /// What the node tells; outcomes of our own questions to it aside.
        std::function<void(base::Instant, apps::AppNode::AnyEvent)> onEvent;
        std::function<void(events::SessionEvent)> report;
        /// Has a seed examined, whose finding comes back by examined().
        std::function<void(const std::string&)> diagnoseSeed;
        /// Has each member ping this computer this often, of less than 0 no more; a ping that came
        /// is told by pinged().
        std::function<void(base::Duration)> requestReverseProbes;
        /// The node had to start anew and got no sockets. It is gone: this object must be destroyed
        /// before anything else is asked of it, which the hook itself may do.
        std::function<void(const base::LocalizedText&)> onLost;
        /// Has the table at this address read now; "": everybody's.
        std::function<void(const std::string&)> fetch;
        /// Somebody answers under our name there, and nothing has been announced yet. Nothing will
        /// be: this object is of no more use.
        std::function<void(const base::Endpoint&)> onNameTaken;
        /// Somebody of this name was ever seen in our cluster.
        std::function<bool(const std::string&)> isKnown = {};
        /// An earlier node of this computer's ended there under our name, and nobody heard its
        /// goodbye.
        std::function<bool(const base::Endpoint&)> hasUnackedLeave = {};
        /// Queries `agent` for the member with the local node's name. The response is passed to
        /// handleLookup().
        std::function<void(const base::Endpoint& agent, std::uint64_t queryLTime)> lookUpName = {};
    };

    JoinController(net::Loop& loop, const SessionConfig& settings, Hooks hooks);
    ~JoinController();

    /// Sockets. An error is one sentence.
    base::Status bind();
    /// Before start(): the cluster that was read until now is the one to join, also where its seeds
    /// are dead. What is read later may be another one.
    void addKnownPeers(const diagnosis::ClusterStatus& status);
    /// `seeds` are asked until one answers.
    void start(std::vector<std::string> seeds);
    /// A whole table was read: it tells what the cluster speaks, and who has our name.
    void handleView(const poller::MemberView& view);
    void handleDiagnosis(diagnosis::EndpointDiagnosis finding) {
        m_seedDiagnoser.handleDiagnosis(std::move(finding));
    }
    void handleLookup(const apps::SerfMemberAddress& member) { m_nameCheck.handleLookup(member); }
    /// A member has pinged this computer.
    void onReverseProbe();
    /// After start(): the seeds may be of several clusters, and a person wants one of them.
    void allowMerge() { m_seedClusters = {}; }
    /// Overrides the reported refusal at the user's request, and contacts the seeds.
    void forceJoin();
    /// This computer has slept, and the others have given us up.
    void onResume();
    /// Through these alone; the outcome comes as an event with this id. A table is read there
    /// first: where two have one name, an agent of Serf that nobody speaks for ends itself
    /// (protocol.md 8.2, _serf_conflict), and two clusters become one only if that is what somebody
    /// wants.
    void joinThrough(swim::CommandId id, std::vector<std::string> seeds, bool allowsMerge);
    /// Members can be read and cannot ping us, so that we have not joined.
    bool isUnreachable() const { return m_inbound == InboundCheck::Unreachable; }
    /// We have left, or are about to, and of those beyond this computer nobody has answered our
    /// goodbye.
    bool isLeaveUnacked() const {
        return m_left ? m_leaveUnacked : isLeaving() && !m_leaveAcked && !isOutside();
    }
    /// Returns the cluster's apps::userStateName(), "plain", or "" before the first poll.
    std::string_view stateName() const { return m_detectedApp; }
    /// They list us and are pinged over streams alone: no datagram of theirs has come of late.
    bool isInboundUdpBlocked() const { return m_inboundUdpBlocked; }
    /// What a person has changed since the start holds for later nodes too.
    void storeMetadata(const LiveSettings& settings);
    /// About once a second, with what the watcher beside the node concludes.
    void tick(const diagnosis::ClusterStatus& status);

    /// Its outcome comes as an event with this id; false when we are leaving or have left.
    bool leave(swim::CommandId id, const diagnosis::ClusterStatus& status);
    bool hasLeft() const { return m_left; }
    /// As JoinStateTracker.
    bool isOutside() const { return m_state.isOutside(); }
    bool isLeaving() const { return m_leaving.has_value(); }

    LocalNodeHost& host() { return *m_host; }
    const LocalNodeHost& host() const { return *m_host; }
    const base::Endpoint& address() const { return m_address.address; }
    const base::Endpoint& bound() const { return m_bound; }
    events::PayloadLimitsByKind payloadLimits() const;
    /// What may be wrong with our own set-up, each kind once.
    void checkWarnings(const swim::Counters& counters);

private:
    /// Whether members can ping us. Unreachable: nobody is to take us in either, since agents of
    /// Serf look for a day for whoever failed at an address, and take in whom they find there.
    /// Barred: they take in only servers, so we do not ask. Ignored: a person has us join all the
    /// same.
    enum class InboundCheck : std::uint8_t {
        Unknown,
        Pending,
        Passed,
        Unreachable,
        Barred,
        Overridden
    };
    /// How far a move to another address has come.
    enum class MovePhase : std::uint8_t { None, Reviving, Leaving };
    /// After a join the others' tables are read again after this, then after twice as long, and so
    /// on until one lists us.
    static constexpr base::Duration kListingPollDelay = std::chrono::milliseconds(700);
    /// For so long an answer to our goodbye is waited for.
    static constexpr base::Duration kLeaveAckTimeout = std::chrono::seconds(2);
    static constexpr swim::CommandId kMoveLeave = LocalNodeHost::kInternalIds + 2;
    static constexpr swim::CommandId kSwitchKey = LocalNodeHost::kInternalIds + 4;
    static constexpr swim::CommandId kConflictPing = LocalNodeHost::kInternalIds + 5;

    base::Status makeHost(std::vector<base::Endpoint> listen);
    void reportStarted();
    /// The same, and what is odd about our address.
    void reportIdentity();
    void onNodeEvent(base::Instant now, apps::AppNode::AnyEvent event);
    void finishLeave(swim::CommandResult result);
    void onSeedResult(bool failed, const base::LocalizedText& text);
    void onSeedsDiagnosed(const diagnosis::EndpointDiagnoses& findings);
    void join();
    void joinIfReachable();
    void startInboundCheck();
    /// Out of hiding, if that is where we are.
    void finishInboundCheck(InboundCheck result);
    /// Whoever waits to join through a seed does so, unless its name is taken there.
    void resumePendingJoin(const std::optional<base::Endpoint>& owner);
    void failPendingJoin(base::LocalizedText reason);
    /// This table is of a cluster that knows nobody of ours.
    bool isForeignCluster(const poller::MemberView& view) const;
    /// Seeds of two clusters are not joined before a person has heard what that does.
    bool wouldMerge();
    void compareSeeds(const poller::MemberView& view);
    /// True when another node takes the place of this one.
    bool detectApp(const poller::MemberView& view);
    /// A seed's name may have led to a family of addresses that we do not listen on, or announce
    /// none of.
    void matchAddressFamily(const base::IpAddress& member);
    /// What the next node announces.
    AddressChoice selectAddress() const;
    /// The address is ours and not the one that we announce.
    bool isAlternateLocalAddress(const base::Endpoint& address) const;
    void rememberPeers();
    bool isRespondingPeer(const diagnosis::MemberStatus& member) const;
    bool isColocated(const base::IpAddress& ip) const;
    /// As our node sees it. Where there ever were others beyond this computer, whoever shares it
    /// with us is no company: both would wait for ever when they are cut off together.
    std::size_t livePeerCount() const;
    JoinInputs collectInputs(const diagnosis::ClusterStatus& status) const;
    /// Whoever has just joined does not wait for the next round to hear that it is listed.
    void pollUntilListed();
    void handleAddressChange(bool hasLivePeers);
    /// What follows the goodbye is another node.
    void leaveAndRejoin();
    /// Under the address of an earlier node of ours, which leaves for it.
    void reviveStaleEntry();
    /// Once the others have heard that we live under the old address, they hear a goodbye.
    void leaveOnceRevived(bool hasLivePeers);
    /// Whether somebody answers under our name where the others hold it to be.
    void pingNameOwner();
    /// Who hears nobody is cut off itself. Back again, it would tell the others that all of them
    /// are dead: so it forgets them while nobody listens, and joins anew.
    void resetIfIsolated(const JoinInputs& inputs);
    void pingRespondingPeers(const diagnosis::ClusterStatus& status, const JoinInputs& inputs);
    bool isOnline() const;
    /// Another node of the same name in place of this one: nobody may be in the middle of a call of
    /// the old one.
    void restartNode(std::vector<base::Endpoint> listen);
    void reportNotice(events::SessionNotice::Severity severity, base::LocalizedText text);

    net::Loop& m_loop;
    SessionConfig m_settings;
    Hooks m_hooks;
    base::Endpoint m_bound;
    AddressChoice m_address;
    /// Members hold our name for this address of ours, and will not hear of another one while our
    /// node answers there. Good for as long as this computer has it.
    std::optional<base::Endpoint> m_listedAddress;
    /// Where an earlier node of ours ended unheard, until its goodbye is said.
    std::optional<base::Endpoint> m_staleEntry;
    SetupWarnings m_warnings{{}};
    std::unique_ptr<LocalNodeHost> m_host;
    std::vector<std::string> m_seeds;
    /// Addresses of others who were alive when we last had company.
    std::vector<std::string> m_lastKnown;
    /// Others beyond this computer have been alive.
    bool m_hadRemotePeers = false;
    /// Waits for a table of theirs, and until when.
    struct PendingJoin {
        swim::CommandId id;
        std::vector<std::string> seeds;
        bool allowsMerge;
        base::Instant deadline;
    };
    std::optional<PendingJoin> m_pendingJoin;
    /// What the cluster was seen to speak; "" while "auto" waits for it.
    std::string m_detectedApp;
    /// Until then a table may tell what to speak.
    base::Instant m_earliestJoin{};
    /// Another key is in use, which the watcher has from the next look on.
    bool m_needsPoll = false;
    /// Until then whoever is listed under our name may answer; nothing while nobody was.
    std::optional<base::Instant> m_nameWaitDeadline;
    /// The seeds have been asked to let us in.
    bool m_announced = false;
    NameCheck m_nameCheck;
    SeedDiagnoser m_seedDiagnoser;
    SeedClusterCheck m_seedClusters;
    /// We do not join because they are of several clusters.
    bool m_mergeBlocked = false;
    /// Why no seed lets us in: the node's words for it, and what a person was told last.
    struct SeedFailure {
        base::LocalizedText reason;
        base::LocalizedText lastNotice;
    };
    SeedFailure m_seedFailure;
    /// As JoinInputs: of the last examination, or of the first table.
    std::optional<base::Phrase> m_refusal;
    JoinStateTracker m_state;
    /// When the others' tables are read again for us, and how long after the time before.
    base::Instant m_nextListingPoll{};
    base::Duration m_listingPollDelay{};
    InboundCheck m_inbound = InboundCheck::Unknown;
    base::Instant m_inboundDeadline{};
    /// Where the others hold our name to be, and whether it answers there.
    std::optional<base::Endpoint> m_nameOwner;
    bool m_nameTaken = false;
    /// As JoinInputs.
    bool m_unrefutable = false;
    /// What the others have said to our node by datagram, and when they last did; and when the
    /// watcher beside it last read somebody's table.
    std::uint64_t m_receivedCount = 0;
    base::Instant m_lastReceived{};
    base::Instant m_lastPolled{};
    bool m_inboundUdpBlocked = false;
    /// When we last had tables read because our node heard nobody.
    base::Instant m_lastSilencePoll{};
    MovePhase m_move = MovePhase::None;
    std::optional<base::Instant> m_moveStart;
    std::optional<swim::CommandId> m_leaving;
    bool m_left = false;
    /// Somebody has exchanged tables with the present node since it left.
    bool m_leaveAcked = false;
    /// All is sent, and nobody has answered yet.
    std::optional<swim::CommandResult> m_leaveResult;
    bool m_leaveUnacked = false;
    /// Expires with this object, for what is still planned then.
    std::shared_ptr<JoinController*> m_alive = std::make_shared<JoinController*>(this);
};

}  // namespace swimscope::session
