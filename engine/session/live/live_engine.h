#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "engine/net/loop.h"
#include "engine/observe/report.h"
#include "engine/session/command.h"
#include "engine/session/live/clock_steps.h"
#include "engine/session/live/cluster_watch.h"
#include "engine/session/live/demo_cluster.h"
#include "engine/session/live/membership.h"
#include "engine/session/live/node_table.h"
#include "engine/session/live/unheard_nodes.h"
#include "engine/session/settings.h"
#include "engine/session/told_once.h"

namespace swimscope::session {

/// The part of a live session that lives on the engine thread: a watcher always, and our node
/// beside it while the contact level is Join. The level changes while the session runs, and nothing
/// that was learnt is lost. Everything goes to `sink` as reports. It is one class because the
/// watcher and the node beside it come and go while commands arrive.
class LiveEngine {
public:
    using Sink = std::function<void(observe::Report)>;

    LiveEngine(net::Loop& loop, CheckedSettings settings, Sink sink);
    ~LiveEngine();

    /// Sockets; before the engine thread runs. An error is one sentence.
    base::Status bind();
    void start();
    void execute(swim::CommandId id, Command command);
    /// Leaves unless that is done or there is nothing to leave, waits briefly for open streams,
    /// calls `done` once.
    void finish(std::function<void()> done);
    /// Our node's table, and the gone whom it has forgotten; without a node everybody who is known,
    /// by verdict.
    observe::Roster roster() const;
    /// Reports that the mailbox has dropped, for the traffic report.
    void countDropped(std::function<std::uint64_t()> dropped) { m_dropped = std::move(dropped); }

private:
    friend class CommandRunner;
    static constexpr swim::CommandId kFinalLeave = MemberHost::kOwnIds + 3;

    base::Status makeMember();
    base::Status makeDemo();
    void startMember();
    void warnAboutTags();
    /// The watcher takes our node for one more observer.
    void joinWatch();
    /// As ClusterWatch::ReadNode.
    watch::ViewRef readNode(base::Instant now, const base::Endpoint& asked);
    void onMember(observe::Event event);
    /// Our node runs, and nobody has refused it.
    bool isIn() const;
    void setContact(swim::CommandId id, observe::ContactLevel level);
    void addSeeds(const std::vector<std::string>& seeds);
    void lowered();
    void onLost(const base::Words& why);
    void onNameTaken(const base::Endpoint& holder);
    /// Rejoins under a free default name. Sends no leave, because a leave for the disputed name
    /// would remove the other agent from the cluster and from Consul's catalog.
    void renameAfterConflict(const base::Endpoint& claimant);
    /// Returns the first of "swimscope-HOST", "swimscope-HOST-2", ... that is not in use.
    std::string findFreeName() const;
    /// Replaces the local node without a leave. Falls back to observing if that fails.
    bool replaceMember(const std::optional<base::Endpoint>& holder);
    void joinWhenFree();
    /// Left to go on reading, and nobody heard it: once the others can be read again and still miss
    /// our node, it joins for a moment and leaves anew.
    void sayGoodbyeAgain();
    /// Our node has left, and the next start has to know it when nobody heard that.
    base::Status rememberUnheard();
    void forgetTheHeard();
    /// Somebody has our name: another one, or an error where a person chose this.
    base::Status giveWay(const base::Endpoint& holder);
    /// Beside a watcher that knows the cluster; `holder` is who has our name there. An error says
    /// why not.
    base::Status becomeMember(const std::optional<base::Endpoint>& holder);
    void onWatch(observe::Event event);
    void onNode(base::Instant now, dialect::DialectNode::AnyEvent event);
    void onLeft(const swim::Outcome& outcome);
    void beginLeave(swim::CommandId id);
    void leaveFor(ContactLevel level, swim::CommandId id);
    void tellReading();
    void report(observe::Event event);
    void keepArrivals(std::vector<swim::Member> members);
    /// Before anything else is told.
    void tellArrivals();
    void tellRoutine();
    observe::Report reportOf(observe::Event event) const;
    void answer(swim::CommandId id, bool ok, base::Words text);
    observe::NodeFigures figures() const;
    /// Nothing but routine has happened for a while: see LiveSettings::restsWhenQuiet.
    bool rests() const;
    void tick();
    void look();
    /// What waits for our leave goes on once our last words have left the sockets.
    void goOnWhenDrained(base::Instant end);
    void later(base::Duration delay, std::function<void(LiveEngine&)> work);

    net::Loop& m_loop;
    CheckedSettings m_settings;
    /// We only read because our name was taken, and join when it is free.
    bool m_waitsForName = false;
    /// The others hold a node of ours failed that is not here any more.
    struct UnheardGoodbye {
        base::Endpoint at;
        /// Somebody's table has been read since.
        bool othersAreBack = false;
    };
    std::optional<UnheardGoodbye> m_unheard;
    UnheardNodes m_unheardNodes;
    /// We are a member only to say goodbye, and go back to this level then.
    std::optional<observe::ContactLevel> m_saysGoodbye;
    Sink m_sink;
    std::function<std::uint64_t()> m_dropped = [] { return std::uint64_t{0}; };
    std::unique_ptr<ClusterWatch> m_watch;
    std::unique_ptr<DemoCluster> m_demo;
    std::unique_ptr<Membership> m_member;
    NodeTable m_table;
    ToldOnce m_told;
    /// Members that our node has just heard of: an exchange of tables brings thousands.
    std::vector<swim::Member> m_arrivals;
    /// What was held back during a rest.
    std::vector<observe::Report> m_routine;
    /// The last command, or the last thing that our node told beside routine; the last look.
    base::Instant m_stirredAt{};
    base::Instant m_lookedAt{};
    /// To which level we go when our node has left, Join again included: the last one that was
    /// chosen. Nothing when the session ends then.
    std::optional<observe::ContactLevel> m_lowering;
    /// What waits for that, whoever asked us to leave.
    std::function<void()> m_afterLeave;
    bool m_ended = false;
    observe::NodeFigures m_reported;
    /// As it was told last.
    observe::ContactState m_contact;
    ClockSteps m_clocks;
    /// Expires with the engine, for what is still planned then.
    std::shared_ptr<LiveEngine*> m_self = std::make_shared<LiveEngine*>(this);
};

}  // namespace swimscope::session
