#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "engine/diagnosis/cluster_status.h"
#include "engine/net/loop.h"
#include "engine/observe/report.h"
#include "engine/session/live/address_choice.h"
#include "engine/session/live/join_state.h"
#include "engine/session/live/member_host.h"
#include "engine/session/live/name_check.h"
#include "engine/session/live/seed_clusters.h"
#include "engine/session/live/seed_doctor.h"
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
class Membership {
public:
    struct Hooks {
        /// What the node tells; outcomes of our own questions to it aside.
        std::function<void(base::Instant, dialect::DialectNode::AnyEvent)> onEvent;
        std::function<void(observe::Event)> tell;
        /// Has a seed examined, whose finding comes back by examined().
        std::function<void(const std::string&)> examine;
        /// Has each member ping this computer this often, of less than 0 no more; a ping that came
        /// is told by pinged().
        std::function<void(base::Duration)> takePings;
        /// The node had to start anew and got no sockets. It is gone: this object must be destroyed
        /// before anything else is asked of it, which the hook itself may do.
        std::function<void(const base::Words&)> lost;
        /// Has the table at this address read now; "": everybody's.
        std::function<void(const std::string&)> read;
        /// Somebody answers under our name there, and nothing has been announced yet. Nothing will
        /// be: this object is of no more use.
        std::function<void(const base::Endpoint&)> nameTaken;
        /// Somebody of this name was ever seen in our cluster.
        std::function<bool(const std::string&)> knows = {};
        /// An earlier node of this computer's ended there under our name, and nobody heard its
        /// goodbye.
        std::function<bool(const base::Endpoint&)> endedAt = {};
        /// Queries `agent` for the member with the local node's name. The response is passed to
        /// handleLookup().
        std::function<void(const base::Endpoint& agent, std::uint64_t queryLTime)> lookUpName = {};
    };

    Membership(net::Loop& loop, const CheckedSettings& settings, Hooks hooks);
    ~Membership();

    /// Sockets. An error is one sentence.
    base::Status bind();
    /// Before start(): the cluster that was read until now is the one to join, also where its seeds
    /// are dead. What is read later may be another one.
    void hasRead(const diagnosis::ClusterStatus& status);
    /// `seeds` are asked until one answers.
    void start(std::vector<std::string> seeds);
    /// A whole table was read: it tells what the cluster speaks, and who has our name.
    void read(const watch::View& view);
    void examined(diagnosis::ContactFinding finding) { m_seedDoctor.hear(std::move(finding)); }
    void handleLookup(const dialect::SerfPlace& member) { m_nameCheck.handleLookup(member); }
    /// A member has pinged this computer.
    void pinged();
    /// After start(): the seeds may be of several clusters, and a person wants one of them.
    void mayMerge() { m_seedClusters = {}; }
    /// Overrides the reported refusal at the user's request, and contacts the seeds.
    void joinNow();
    /// This computer has slept, and the others have given us up.
    void woke();
    /// Through these alone; the outcome comes as an event with this id. A table is read there
    /// first: where two have one name, an agent of Serf that nobody speaks for ends itself
    /// (protocol.md 8.2, _serf_conflict), and two clusters become one only if that is what somebody
    /// wants.
    void joinThrough(swim::CommandId id, std::vector<std::string> seeds, bool merges);
    /// Members can be read and cannot ping us, so that we have not joined.
    bool unreachable() const { return m_reach == Reach::Unreachable; }
    /// We have left, or are about to, and of those beyond this computer nobody has answered our
    /// goodbye.
    bool leftUnheard() const {
        return m_left ? m_leftUnheard : leaving() && !m_heardLeaving && !isOutside();
    }
    /// Returns the cluster's dialect::peekStateName(), "plain", or "" before the first poll.
    std::string_view stateName() const { return m_recognised; }
    /// They list us and are pinged over streams alone: no datagram of theirs has come of late.
    bool deaf() const { return m_isDeaf; }
    /// What a person has changed since the start holds for later nodes too.
    void keepMetadata(const LiveSettings& given);
    /// About once a second, with what the watcher beside the node concludes.
    void look(const diagnosis::ClusterStatus& status);

    /// Its outcome comes as an event with this id; false when we are leaving or have left.
    bool leave(swim::CommandId id, const diagnosis::ClusterStatus& status);
    bool left() const { return m_left; }
    /// As JoinState.
    bool isOutside() const { return m_state.isOutside(); }
    bool leaving() const { return m_leaving.has_value(); }

    MemberHost& host() { return *m_host; }
    const MemberHost& host() const { return *m_host; }
    const base::Endpoint& address() const { return m_address.address; }
    const base::Endpoint& bound() const { return m_bound; }
    observe::PayloadLimitsByKind payloadLimits() const;
    /// What may be wrong with our own set-up, each kind once.
    void warn(const swim::Counters& counters);

private:
    /// Whether members can ping us. Unreachable: nobody is to take us in either, since agents of
    /// Serf look for a day for whoever failed at an address, and take in whom they find there.
    /// Barred: they take in only servers, so we do not ask. Ignored: a person has us join all the
    /// same.
    enum class Reach : std::uint8_t { Unknown, Asked, Reached, Unreachable, Barred, Ignored };
    /// How far a move to another address has come.
    enum class Move : std::uint8_t { None, Reviving, Leaving };
    /// After a join the others' tables are read again after this, then after twice as long, and so
    /// on until one lists us.
    static constexpr base::Duration kLooksForUs = std::chrono::milliseconds(700);
    /// For so long an answer to our goodbye is waited for.
    static constexpr base::Duration kGoodbyeHeard = std::chrono::seconds(2);
    static constexpr swim::CommandId kMoveLeave = MemberHost::kOwnIds + 2;
    static constexpr swim::CommandId kOtherKey = MemberHost::kOwnIds + 4;
    static constexpr swim::CommandId kNamesake = MemberHost::kOwnIds + 5;

    base::Status makeHost(std::vector<base::Endpoint> listen);
    void tellStarted();
    /// The same, and what is odd about our address.
    void sayWhoWeAre();
    void onNode(base::Instant now, dialect::DialectNode::AnyEvent event);
    void leftWith(swim::Outcome outcome);
    void onSeeds(bool problem, const base::Words& text);
    void onSeedsExamined(const diagnosis::ContactFindings& findings);
    void join();
    void joinIfReached();
    void askForPings();
    /// Out of hiding, if that is where we are.
    void joinReached(Reach reach);
    /// Whoever waits to join through a seed does so, unless its name is taken there.
    void goOnJoining(const std::optional<base::Endpoint>& holder);
    void giveUpJoining(base::Words why);
    /// This table is of a cluster that knows nobody of ours.
    bool isOfAnotherCluster(const watch::View& view) const;
    /// Seeds of two clusters are not joined before a person has heard what that does.
    bool wouldMerge();
    void compareSeeds(const watch::View& view);
    /// True when another node takes the place of this one.
    bool recognise(const watch::View& view);
    /// A seed's name may have led to a family of addresses that we do not listen on, or announce
    /// none of.
    void turnTowards(const base::IpAddress& member);
    /// What the next node announces.
    AddressChoice chooseOurs() const;
    /// The address is ours and not the one that we announce.
    bool isAnotherOfOurs(const base::Endpoint& address) const;
    void rememberOthers();
    bool answersUs(const diagnosis::MemberStatus& member) const;
    bool isNeighbour(const base::IpAddress& ip) const;
    /// As our node sees it. Where there ever were others beyond this computer, whoever shares it
    /// with us is no company: both would wait for ever when they are cut off together.
    std::size_t othersAlive() const;
    JoinFacts factsOf(const diagnosis::ClusterStatus& status) const;
    /// Whoever has just joined does not wait for the next round to hear that it is listed.
    void lookForUs();
    void followAddress(bool inCompany);
    /// What follows the goodbye is another node.
    void leaveToJoinAnew();
    /// Under the address of an earlier node of ours, which leaves for it.
    void reviveRemains();
    /// Once the others have heard that we live under the old address, they hear a goodbye.
    void leaveOnceRevived(bool inCompany);
    /// Whether somebody answers under our name where the others hold it to be.
    void askNamesake();
    /// Who hears nobody is cut off itself. Back again, it would tell the others that all of them
    /// are dead: so it forgets them while nobody listens, and joins anew.
    void forgetTheUnheard(const JoinFacts& facts);
    void pingWhoAnswers(const diagnosis::ClusterStatus& status, const JoinFacts& facts);
    bool online() const;
    /// Another node of the same name in place of this one: nobody may be in the middle of a call of
    /// the old one.
    void startAnew(std::vector<base::Endpoint> listen);
    void notice(observe::Notice::Severity severity, base::Words text);

    net::Loop& m_loop;
    CheckedSettings m_settings;
    Hooks m_hooks;
    base::Endpoint m_bound;
    AddressChoice m_address;
    /// Members hold our name for this address of ours, and will not hear of another one while our
    /// node answers there. Good for as long as this computer has it.
    std::optional<base::Endpoint> m_knownAt;
    /// Where an earlier node of ours ended unheard, until its goodbye is said.
    std::optional<base::Endpoint> m_remains;
    Warnings m_warnings{{}};
    std::unique_ptr<MemberHost> m_host;
    std::vector<std::string> m_seeds;
    /// Addresses of others who were alive when we last had company.
    std::vector<std::string> m_lastKnown;
    /// Others beyond this computer have been alive.
    bool m_reachedBeyond = false;
    /// Waits for a table of theirs, and until when.
    struct JoinThrough {
        swim::CommandId id;
        std::vector<std::string> seeds;
        bool merges;
        base::Instant until;
    };
    std::optional<JoinThrough> m_joinsThrough;
    /// What the cluster was seen to speak; "" while "auto" waits for it.
    std::string m_recognised;
    /// Until then a table may tell what to speak.
    base::Instant m_joinsAt{};
    /// Another key is in use, which the watcher has from the next look on.
    bool m_readsAnew = false;
    /// Until then whoever is listed under our name may answer; nothing while nobody was.
    std::optional<base::Instant> m_quietUntil;
    /// The seeds have been asked to let us in.
    bool m_announced = false;
    NameCheck m_nameCheck;
    SeedDoctor m_seedDoctor;
    SeedClusters m_seedClusters;
    /// We do not join because they are of several clusters.
    bool m_keptApart = false;
    /// Why no seed lets us in: the node's words for it, and what a person was told last.
    struct Alone {
        base::Words why;
        base::Words told;
    };
    Alone m_alone;
    /// As JoinFacts: of the last examination, or of the first table.
    std::optional<base::Sentence> m_obstacle;
    JoinState m_state;
    /// When the others' tables are read again for us, and how long after the time before.
    base::Instant m_looksAt{};
    base::Duration m_looksAfter{};
    Reach m_reach = Reach::Unknown;
    base::Instant m_reachUntil{};
    /// Where the others hold our name to be, and whether it answers there.
    std::optional<base::Endpoint> m_nameHolder;
    bool m_nameTaken = false;
    /// As JoinFacts.
    bool m_unrefutable = false;
    /// What the others have said to our node by datagram, and when they last did; and when the
    /// watcher beside it last read somebody's table.
    std::uint64_t m_heard = 0;
    base::Instant m_heardAt{};
    base::Instant m_readAt{};
    bool m_isDeaf = false;
    /// When we last had tables read because our node heard nobody.
    base::Instant m_askedInSilence{};
    Move m_move = Move::None;
    std::optional<base::Instant> m_moveBegan;
    std::optional<swim::CommandId> m_leaving;
    bool m_left = false;
    /// Somebody has exchanged tables with the present node since it left.
    bool m_heardLeaving = false;
    /// All is sent, and nobody has answered yet.
    std::optional<swim::Outcome> m_goodbye;
    bool m_leftUnheard = false;
    /// Expires with this object, for what is still planned then.
    std::shared_ptr<Membership*> m_alive = std::make_shared<Membership*>(this);
};

}  // namespace swimscope::session
