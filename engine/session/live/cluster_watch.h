#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "engine/net/driver.h"
#include "engine/net/loop.h"
#include "engine/observe/report.h"
#include "engine/session/live/live_record.h"
#include "engine/session/live/lost_members.h"
#include "engine/session/settings.h"
#include "engine/watch/watcher.h"

namespace swimscope::session {

/// How a live session reads its cluster, on the engine thread: a watcher on sockets of its own, and
/// the record of what it hears. A watching session is this and little else; a member has one beside
/// its node, so that it knows what a watcher knows. One class because what is asked next depends on
/// what was answered and on what the record concluded.
class ClusterWatch {
public:
    using Tell = LiveRecord::Tell;
    using PassGossip = std::function<void(const watch::GossipMessage&)>;
    /// Our node's table as an answer from `asked`; nothing when it has none.
    using ReadNode = std::function<watch::ViewRef(base::Instant, const base::Endpoint& asked)>;
    /// Ids from here on are our own requests; their outcomes are not shown.
    static constexpr watch::CommandId kOwnIds = watch::CommandId{1} << 63;

    ClusterWatch(net::Loop& loop, CheckedSettings settings, Tell tell);
    ~ClusterWatch();

    /// Sockets; before the engine thread runs. An error is one sentence.
    base::Status bind();
    /// Where members can ping us; known once it is bound.
    const base::Endpoint& address() const { return m_self; }
    void start();
    /// About once a second from the start on, and less often while it rests.
    void look();
    /// The next round comes late, because nothing happens and nothing is wrong.
    bool rests() const;
    /// What may be sent from now on.
    void setContact(ContactLevel level);
    /// What is sent at this moment, while there is no node of ours.
    void tellContact();
    /// Members that are alive or suspect.
    std::size_t living() const;
    /// A node of ours runs beside the watcher: it is one more observer, and its cluster is looked
    /// at from its table on, and it gets the gossip that members tell the watcher.
    void joinedAs(const std::string& name, const base::Endpoint& bound,
                  const base::Endpoint& advertised, PassGossip pass, ReadNode read);
    /// The node runs at another address by now: nobody is missed at the old one.
    void nodeMoved(const std::string& name, const base::Endpoint& bound,
                   const base::Endpoint& advertised);
    void left();
    /// The same while it runs on, because nobody takes it in: what it answers is no member's word.
    void standsApart(const std::string& name);
    bool hasNode() const { return !m_ownNode.empty(); }
    /// Everybody's table now, and then in the usual rhythm. Where many wait for their turn it comes
    /// anyway.
    void readAgain();
    /// Our node has heard something about a member, and may be the first.
    void wake();
    /// The outcome is told as one of swim's, like that of any command.
    void ask(watch::CommandId id, watch::Command command);
    /// What nobody waits for.
    void askMyself(watch::Command command);
    /// The cluster's keys have changed while we read it.
    void setSecurity(wire::Security security);
    /// Whether a stream that somebody here accepted is the watcher's own.
    bool dials(const base::Endpoint& from) const { return m_driver->dials(from); }
    LiveRecord& record() { return m_record; }
    const LiveRecord& record() const { return m_record; }
    /// Somebody who is gone is neither shown nor looked for, until somebody lists it again.
    /// As FindLost; the answer is one sentence.
    base::Sentence findLost();
    /// Asks nobody any more.
    void close();

private:
    base::Result<std::unique_ptr<net::Sockets>> bindSockets();
    base::Endpoint ownAddress(base::Endpoint bound) const;
    std::optional<base::Endpoint> otherSelf() const;
    void followAddress();
    /// Rounds read our node where `place` says, and without a stream; "" is no node.
    void setOwnNode(std::string place);
    void seekTheKnown();
    void readAnew();
    void sweepOn();
    void tap();
    void drain(base::Instant now);
    void onEvent(base::Instant now, watch::Event event);
    void onExamined(const watch::Examined& examined);
    void useOtherKey();
    void onOutcome(const watch::Outcome& outcome);
    void onAnswer(const watch::View& view);
    bool isForeign(const watch::View& view) const;
    void onSilence(const base::Endpoint& at);
    void onProgress(const watch::SweepProgress& progress);
    void tellCost();
    /// Where members doubt each other, their links tell whom to believe.
    void measureInDoubt();
    void askForTheLost();
    void later(base::Duration delay, std::function<void(ClusterWatch&)> work);

    net::Loop& m_loop;
    CheckedSettings m_settings;
    Tell m_tell;
    LiveRecord m_record;
    std::unique_ptr<watch::Watcher> m_watcher;
    std::unique_ptr<net::Driver> m_driver;
    watch::Watcher::Counters m_counted;
    base::Endpoint m_bound;
    base::Endpoint m_self;
    /// Where those were who are known from an earlier start.
    std::vector<std::string> m_known;
    LostMembers m_lost;
    bool m_findsLost = false;
    /// Where our own node is read; "" while there is none.
    std::string m_ownNode;
    /// Our node's name while nobody takes it in.
    std::string m_apart;
    PassGossip m_passGossip;
    ReadNode m_readNode;
    std::vector<watch::GossipMessage> m_gossip;
    bool m_started = false;
    /// Since when the contact level is this.
    base::Instant m_levelSince{};
    /// The next round comes late, because nothing happens.
    bool m_rests = false;
    /// It would, but something is wrong or undecided.
    bool m_keptAwake = false;
    /// The round of now has not come to everybody yet.
    bool m_manyWait = false;
    bool m_answered = false;
    /// Told last.
    std::size_t m_leftAlone = 0;
    bool m_tcpOnly = false;
    std::optional<base::Instant> m_measured;
    /// The last command to measure links, and whether that goes on.
    watch::CommandId m_links = 0;
    bool m_measuring = false;
    /// Members of the pairs of which it found no way.
    std::set<std::string> m_unlinked;
    /// Open ones; keys stay as they are meanwhile, because findings name them by their places.
    std::set<watch::CommandId> m_examinations;
    /// Who reads another one of our keys than the first, until that one is the first.
    std::optional<diagnosis::ContactFinding> m_otherKey;
    std::size_t m_keyChanges = 0;
    /// Seeds whose present silence has been examined; the empty one stands for those by name.
    std::set<base::Endpoint> m_diagnosed;
    /// What the last examination led to, and whose: its outcome follows at once.
    observe::Diagnosed m_examined;
    /// The last table that came, and the last peek that a person asked for.
    watch::ViewRef m_read;
    watch::CommandId m_peek = 0;
    watch::CommandId m_lastOwn = kOwnIds;
    std::vector<watch::Event> m_events;
    /// Expires with the watch, for what is still planned then.
    std::shared_ptr<ClusterWatch*> m_alive = std::make_shared<ClusterWatch*>(this);
};

}  // namespace swimscope::session
