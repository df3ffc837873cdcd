// Compares the narration with the events and member lists of the simulator.

#include "engine/simulator/lab/scene/narrator.h"

#include <algorithm>
#include <string>
#include <tuple>
#include <vector>

#include "engine/simulator/lab/limits.h"
#include "engine/simulator/lab/run/pacing.h"
#include "engine/simulator/lab/run/saved_run.h"
#include "engine/simulator/sim/script/fault_text.h"
#include "tests/engine/simulator/lab/lab_support.h"

namespace swimscope::lab {
namespace {

constexpr std::string_view kNarratedLab =
    "nodes 5\nshort-names\nstart converged\nlink latency 50ms\nrun 0s\n";

/// Steps through a run, and repeats it on a plain cluster that provides the evidence.
class NarrationCheck final : private sim::RunListener {
public:
    NarrationCheck(sim::Protocol protocol, std::size_t nodes, const std::string& options = {})
        : m_lesson(mustReadLesson(std::string(kNarratedLab) + options, {nodes, {}})),
          m_run(m_lesson, protocol),
          m_cluster(m_run.cluster().options()) {
        m_cluster.addListener(this);
        m_run.advance(atSecond(2));
    }
    ~NarrationCheck() override { m_cluster.removeListener(this); }

    Run& run() { return m_run; }
    const std::vector<Moment>& moments() const { return m_run.narrator().moments(); }

    /// Applies a fault, and steps until the story has the `expected` moments in this order.
    void play(const sim::Fault& fault, const std::vector<Moment::Kind>& expected) {
        m_cluster.runUntil(m_run.now());
        ASSERT_TRUE(m_cluster.apply(fault));
        ASSERT_TRUE(m_run.apply(fault));
        std::size_t next = m_checked;
        checkNewMoments();
        for (const Moment::Kind kind : expected) {
            do {
                ++next;
                if (next == moments().size()) {
                    step();
                }
                ASSERT_LT(next, moments().size()) << "no kind " << static_cast<int>(kind) << m_log;
            } while (moments()[next].kind != kind);
        }
    }

    /// Steps to the end of the story, and compares it with a replay of the saved run.
    void finish() {
        for (std::size_t i = 0; i < kMaxStoryMoments; ++i) {
            step();
        }
        EXPECT_FALSE(m_run.narrator().isOpen()) << m_log;
        EXPECT_EQ(m_run.cluster().traceHash(), m_cluster.traceHash());
        const auto saved = readRun(writeRun(m_run));
        ASSERT_TRUE(saved);
        Run replay(saved->lesson, saved->protocol, saved->actions);
        while (replay.now() < saved->end) {
            replay.advance(std::min(replay.now() + 77ms, saved->end));
        }
        EXPECT_TRUE(replay.narrator().moments() == moments()) << m_log;
    }

private:
    void onEvent(const sim::HostEvent& record) override { m_records.push_back(record); }

    void step() {
        advanceToNextMoment(m_run);
        checkNewMoments();
    }
    void checkNewMoments() {
        m_cluster.runUntil(m_run.now());
        for (; m_checked < moments().size(); ++m_checked) {
            const Moment& moment = moments()[m_checked];
            m_log += "\n" + std::to_string(base::toSeconds(moment.at.time_since_epoch())) + " " +
                     moment.text.english();
            EXPECT_EQ(moment.at, m_run.now()) << m_log;
            EXPECT_TRUE(hasEvidence(moment)) << m_log;
        }
    }

    static bool mentions(const Moment& moment, const std::string& text) {
        return moment.text.english().find(text) != std::string::npos;
    }
    const std::string& name(HostId host) const { return m_cluster.host(host).name(); }

    template <typename Event>
    bool hasEvent(const Moment& moment) const {
        for (const sim::HostEvent& record : m_records) {
            const auto* event = std::get_if<Event>(&record.event);
            if (!event || record.observer != moment.actor || record.instant != moment.at) {
                continue;
            }
            if constexpr (requires { event->member; }) {
                if (event->member.name() != name(moment.subject)) {
                    continue;
                }
            }
            return mentions(moment, name(moment.actor));
        }
        return false;
    }
    bool hasPackets(const Moment& moment, std::optional<Packet::Kind> kind) const {
        const Scene scene = m_run.recorder().captureScene();
        return !moment.packets.empty() &&
               std::ranges::all_of(moment.packets, [&](std::uint64_t id) {
                   const Packet* packet = scene.findPacket(id);
                   const bool isNamed =
                       packet && packet->from == moment.actor && mentions(moment, name(packet->to));
                   return isNamed && packet->kind == kind.value_or(packet->kind);
               });
    }
    bool hasRelayedAck(const Moment& moment) const {
        const Scene scene = m_run.recorder().captureScene();
        const Packet* ack = scene.findPacket(moment.packets.at(0));
        const bool isRelayed =
            ack && ack->kind == Packet::Kind::Ack && ack->target == moment.subject;
        return isRelayed && ack->to == moment.actor && mentions(moment, name(ack->from));
    }
    bool hasTimedOut(const Moment& moment) const {
        const swim::Node& node = *m_cluster.node(moment.actor);
        const swim::TimerSnapshot timers = node.timerSnapshot();
        return timers.probeTarget == name(moment.subject) &&
               timers.probeSentAt + node.options().probeTimeout == moment.at;
    }
    bool hasUpdate(HostId host, HostId subject, const std::optional<Entry>& update) const {
        if (update) {
            const auto member = m_cluster.node(host)->find(name(subject));
            const bool isCounted = host != subject || update->state == swim::State::Alive;
            const bool isListed = member && member->state == update->state &&
                                  member->incarnation == update->incarnation;
            return isCounted && isListed;
        }
        return host == subject || std::ranges::any_of(m_records, [host](const auto& record) {
                   return record.observer == host &&
                          std::get_if<swim::MessageReceived>(&record.event);
               });
    }
    bool hasSpread(const Moment& moment) const {
        const std::optional<Entry> update =
            m_run.recorder().spreads().findSpread(moment.subject)->entry;
        std::size_t count = 0;
        for (HostId host = 1; host <= m_cluster.size(); ++host) {
            count += m_cluster.node(host) && hasUpdate(host, moment.subject, update);
        }
        if (mentions(moment, "All nodes")) {
            return count == m_cluster.size();
        }
        return mentions(moment, " " + std::to_string(count) + " of ");
    }
    bool hasResult(const Moment& moment) const {
        if (mentions(moment, "has reached")) {
            return hasSpread(moment);
        }
        std::size_t alive = 0;
        for (HostId host = 1; host <= m_cluster.size(); ++host) {
            if (host != moment.subject && m_cluster.node(host)) {
                const auto member = m_cluster.node(host)->find(name(moment.subject));
                alive += member && member->state == swim::State::Alive;
            }
        }
        return !mentions(moment, "alive by") ||
               mentions(moment, "by " + std::to_string(alive) + " of");
    }
    bool hasEvidence(const Moment& moment) const {
        using enum Moment::Kind;
        switch (moment.kind) {
            case Action:
                return moment.at == m_run.actions().back().at;
            case Ping:
                return hasPackets(moment, Packet::Kind::Ping);
            case MissedAck:
                return hasTimedOut(moment);
            case PingReq:
                return hasPackets(moment, Packet::Kind::PingReq);
            case RelayedAck:
                return hasRelayedAck(moment);
            case PushPull:
                return hasPackets(moment, Packet::Kind::PushPull);
            case LateAck:
                return hasEvent<swim::ProbeAnswered>(moment);
            case Suspicion:
                return hasEvent<swim::NodeSuspected>(moment);
            case Confirmation:
                return hasEvent<swim::SuspicionConfirmed>(moment);
            case Refutation:
                return hasEvent<swim::SelfRefuted>(moment);
            case Death:
                return hasEvent<swim::NodeDied>(moment);
            case Join:
                return hasEvent<swim::PushPullDone>(moment);
            case Transmission:
                return hasPackets(moment, std::nullopt);
            case Delivery:
                return hasEvent<swim::MessageReceived>(moment);
            case HalfSpread:
            case FullSpread:
                return hasSpread(moment);
            case Summary:
                return hasResult(moment);
        }
        return false;
    }

    Lesson m_lesson;
    Run m_run;
    sim::Cluster m_cluster;
    std::vector<sim::HostEvent> m_records;
    std::size_t m_checked = 0;
    std::string m_log;
};

struct NarratedAction {
    sim::Fault fault;
    std::vector<Moment::Kind> expected;
};

std::vector<std::vector<NarratedAction>> listNarratedRuns() {
    using enum Moment::Kind;
    const std::vector death{MissedAck, PingReq, Suspicion, Death, FullSpread};
    const base::Bytes text = base::toBytes("hi");
    const sim::Partition isolate{{{3}}};
    return {
        {{sim::Kill{3}, death}, {sim::Restart{3}, {Refutation, FullSpread}}},
        {{sim::Kill{3}, {MissedAck}}, {sim::Kill{4}, death}},
        {{sim::Restart{3}, {PushPull, Join, FullSpread}}},
        {{sim::Pause{3}, death}},
        {{sim::Pause{3}, {Suspicion, FullSpread}}, {sim::Resume{3}, {Refutation}}},
        {{sim::LeaveGracefully{3}, {Transmission, FullSpread}}},
        {{sim::Slow{3, sim::Latency::constant(300ms)}, {Summary}}},
        {{sim::Slow{3, sim::Latency::constant(3s)}, {MissedAck, Suspicion, Refutation}},
         {sim::Slow{3, {}}, {}}},
        {{sim::Cut{3, 1}, {MissedAck, PingReq, RelayedAck, LateAck}},
         {sim::RestoreLink{3, 1}, {Summary}}},
        {{isolate, death}, {sim::Heal{}, {}}},
        {{sim::Partition{{{1, 2, 3}}}, death}, {sim::Heal{}, {}}, {sim::JoinHosts{3, {5}}, {Join}}},
        {{sim::SetLoss{{3}, 0.6}, {MissedAck, PingReq}}},
        {{sim::SetLatency{{3}, sim::Latency::constant(400ms)}, {MissedAck, PingReq, LateAck}}},
        {{sim::AddHost{}, {Join, FullSpread}}},
        {{sim::BroadcastText{3, text}, {Transmission, FullSpread}}},
        {{sim::SendText{3, 1, text, /*reliable=*/false}, {Transmission, Delivery}}},
        {{sim::SendText{3, 1, text, /*reliable=*/true}, {Transmission, Delivery}}},
        {{sim::Kill{1}, {}}, {sim::SendText{3, 1, text, /*reliable=*/false}, {Summary}}},
        {{sim::SetMeta{3, text}, {Transmission, FullSpread}}},
    };
}

class Narration : public testing::TestWithParam<std::tuple<sim::Protocol, std::size_t>> {};

TEST_P(Narration, MatchesTheSimulatorForEachAction) {
    for (const std::vector<NarratedAction>& actions : listNarratedRuns()) {
        NarrationCheck check(std::get<0>(GetParam()), std::get<1>(GetParam()));
        for (const NarratedAction& action : actions) {
            SCOPED_TRACE(sim::formatFault(action.fault, sim::defaultHostName));
            check.play(action.fault, action.expected);
        }
        check.finish();
    }
}

TEST_P(Narration, FollowsTheProbeOfADroppedPacket) {
    using enum Moment::Kind;
    NarrationCheck check(std::get<0>(GetParam()), std::get<1>(GetParam()));
    advanceOneStep(check.run(), kNoHost);
    const std::vector<Packet>& packets = check.run().recorder().packets();
    const auto packet = std::ranges::find(packets, false, &Packet::isTcp);
    ASSERT_NE(packet, packets.end());
    check.play(sim::DropPacket{packet->serial}, {MissedAck, PingReq, LateAck});
    check.finish();
}

INSTANTIATE_TEST_SUITE_P(Lab, Narration,
                         testing::Combine(testing::ValuesIn(sim::kProtocols),
                                          testing::Values<std::size_t>(5, 16)));

TEST(LabNarrator, FollowsADeathInTheLargestCluster) {
    using enum Moment::Kind;
    for (const sim::Protocol protocol : sim::kProtocols) {
        NarrationCheck check(protocol, kMaxNodes);
        check.play(sim::Kill{3}, {MissedAck, PingReq, Suspicion, Death, HalfSpread, FullSpread});
        check.finish();
    }
}

TEST(LabNarrator, ReportsABroadcastThatMissesNodes) {
    NarrationCheck check(sim::Protocol::Memberlist, 30, "option retransmitMult 1\n");
    check.play(sim::BroadcastText{1, base::toBytes("hi")}, {Moment::Kind::Summary});
    check.finish();
}

TEST(LabNarrator, StatesWhetherAWriteIsGossipedOrSentOverTcp) {
    const auto narrate = [](std::string_view value) {
        NarrationCheck check(sim::Protocol::Memberlist, 4, "key-value-store\n");
        EXPECT_TRUE(check.run().apply(sim::BroadcastText{1, base::toBytes(value)}));
        return check.moments().at(0).text.english();
    };
    EXPECT_TRUE(narrate("a (700 B)").starts_with("n1 queues the broadcast"));
    EXPECT_EQ(narrate("a (701 B)"),
              "n1 sends “a (701 B)” to each node over TCP. No node relays it.");
}

TEST(LabNarrator, FollowsADeathWithoutHelpersOrPeers) {
    using enum Moment::Kind;
    NarrationCheck check(sim::Protocol::Swim, 2);
    check.play(sim::Kill{2}, {MissedAck, Suspicion, Death});
    check.play(sim::Kill{1}, {Summary});
    check.finish();
}

TEST(LabNarrator, KeepsOneProberWheneverTheFaultStarts) {
    const Lesson lesson = mustReadLesson(kNarratedLab, {16, {}});
    for (base::Instant at = atSecond(2); at < atSecond(3); at += 20ms) {
        lab::Run run(lesson, sim::Protocol::Memberlist, {{at, sim::Partition{{{1}}}}});
        run.advance(at);
        advanceToNextMoment(run);
        advanceToNextMoment(run);
        const std::vector<Moment>& moments = run.narrator().moments();
        EXPECT_EQ(moments.at(1).actor, moments.at(2).actor) << moments[1].text.english();
    }
}

TEST(LabNarrator, StopsFollowingAFlappingNode) {
    const Lesson lesson = mustReadLesson(kNarratedLab);
    lab::Run run(lesson, sim::Protocol::Lifeguard,
                 {{atSecond(1), sim::Slow{3, sim::Latency::constant(3s)}}});
    run.advance(atSecond(300));
    EXPECT_TRUE(run.narrator().moments().back().text.english().starts_with(
        "The state of n3 keeps changing"));
    EXPECT_FALSE(run.narrator().isOpen());
}

TEST(LabNarrator, SlowMotionStopsAtEachMomentAndNeverExceedsRealTime) {
    const Lesson lesson = mustReadLesson(kNarratedLab);
    lab::Run run(lesson, sim::Protocol::Swim, {{atSecond(1), sim::Kill{3}}});
    std::vector<base::Instant> stops;
    while (run.now() < atSecond(30)) {
        const base::Instant before = run.now();
        advanceInSlowMotion(run, 3, 100ms);
        ASSERT_LT(run.now() - before, 101ms);
        stops.push_back(run.now());
    }
    for (const Moment& moment : run.narrator().moments()) {
        EXPECT_TRUE(std::ranges::binary_search(stops, moment.at)) << moment.text.english();
    }
}

}  // namespace
}  // namespace swimscope::lab
