#include <fstream>
#include <set>
#include <sstream>

#include <gtest/gtest.h>

#include "engine/common/base/random.h"
#include "engine/simulator/lab/limits.h"
#include "engine/simulator/lab/run/pacing.h"
#include "engine/simulator/lab/run/saved_run.h"
#include "engine/simulator/lab/scene/packet_decoder.h"
#include "tests/engine/simulator/lab/lab_support.h"

namespace swimscope::lab {
namespace {

using sim::Protocol;

/// Runs until a packet is in flight, and returns it.
Packet runUntilPacket(Run& run) {
    for (int i = 0; i < 1000 && run.recorder().captureScene().packets.empty(); ++i) {
        run.advance(run.nextInstant());
    }
    return run.recorder().captureScene().packets.at(0);
}

/// Returns every packet that is sent until `end`.
std::map<std::uint64_t, Packet> collectPackets(Run& run, base::Instant end) {
    std::map<std::uint64_t, Packet> packets;
    while (run.now() < end) {
        for (const Packet& packet : run.recorder().packets()) {
            packets.emplace(packet.id, packet);
        }
        run.advance(std::min(end, run.nextInstant()));
    }
    return packets;
}

TEST(LabRun, SavedRunReplaysHoweverItWasAdvanced) {
    const Lesson lesson = mustReadLesson(kSmallLab, {6, 99});
    lab::Run run(lesson, Protocol::Memberlist);
    ASSERT_TRUE(run.apply(sim::SetLoss{{2}, 0.3}));
    run.advance(atSecond(3.25));
    ASSERT_TRUE(run.apply(sim::LeaveGracefully{3}));
    ASSERT_TRUE(run.apply(sim::BroadcastText{1, base::toBytes("hello 1")}));
    ASSERT_TRUE(run.apply(sim::AddHost{}));
    ASSERT_TRUE(run.apply(sim::Pause{7}));
    ASSERT_TRUE(run.apply(sim::SetLoss{{2}, 0}));
    run.advance(atSecond(5));
    ASSERT_TRUE(run.apply(sim::DropPacket{runUntilPacket(run).serial}));
    while (!run.advance(atSecond(20), 7)) {
    }

    const auto saved = readRun(writeRun(run));
    ASSERT_TRUE(saved) << saved.error();
    lab::Run again(saved->lesson, saved->protocol, saved->actions);
    again.advance(saved->end);
    EXPECT_EQ(base::english(again.problems()), std::vector<std::string>());
    EXPECT_EQ(again.cluster().size(), 7u);
    EXPECT_EQ(writeRun(again), writeRun(run));
}

/// Returns one of the actions that the free lab offers.
sim::Fault drawLabAction(base::Random& random, std::size_t nodes) {
    const auto host = static_cast<HostId>(1 + random.nextBelow(nodes));
    const auto peer = static_cast<HostId>(1 + random.nextBelow(nodes));
    const auto latency = sim::Latency::constant(base::Duration(random.nextBelow(3'000'000'000)));
    const base::Bytes text = base::toBytes("hi " + std::to_string(random.next()));
    const sim::Fault faults[] = {
        sim::Kill{host},
        sim::Restart{host},
        sim::Pause{host},
        sim::Resume{host},
        sim::LeaveGracefully{host},
        sim::Slow{host, latency},
        sim::JoinHosts{host, {peer}},
        sim::Cut{host, peer},
        sim::RestoreLink{host, peer},
        sim::Partition{{{host}}},
        sim::Heal{},
        sim::SetLoss{{host}, static_cast<double>(random.nextBelow(1001)) / 1000},
        sim::SetLatency{{host}, latency},
        sim::AddHost{},
        sim::BroadcastText{host, text},
        sim::SendText{host, peer, text, /*reliable=*/host < peer},
    };
    return faults[random.nextBelow(std::size(faults))];
}

TEST(LabRun, RandomRunsReplayFromTheirFiles) {
    for (std::uint64_t seed = 1; seed <= 30; ++seed) {
        SCOPED_TRACE("seed " + std::to_string(seed));
        base::Random random(seed);
        const Lesson lesson = mustReadLesson(kSmallLab, {2 + random.nextBelow(6), random.next()});
        lab::Run run(lesson, sim::kProtocols[random.nextBelow(std::size(sim::kProtocols))]);
        for (int i = 0; i < 10; ++i) {
            // A run omits an action that does not fit the state of its node.
            static_cast<void>(run.apply(drawLabAction(random, run.cluster().size())));
            run.advance(run.now() + base::Duration(random.nextBelow(4'000'000'000)));
        }
        const auto saved = readRun(writeRun(run));
        ASSERT_TRUE(saved) << saved.error();
        lab::Run again(saved->lesson, saved->protocol, saved->actions);
        again.advance(saved->end);
        EXPECT_EQ(writeRun(again), writeRun(run));
    }
}

TEST(LabRun, ReplaysTheRunsOfEarlierReleases) {
    for (const char* path : {SWIMSCOPE_VECTORS "/lab_0.3.0.run", SWIMSCOPE_VECTORS "/lab_0.4.0.run",
                             SWIMSCOPE_VECTORS "/lab_0.6.0.run"}) {
        SCOPED_TRACE(path);
        std::ostringstream file;
        file << std::ifstream(path).rdbuf();
        const auto saved = readRun(file.str());
        ASSERT_TRUE(saved) << saved.error();
        lab::Run run(saved->lesson, saved->protocol, saved->actions);
        run.advance(saved->end);
        EXPECT_EQ(base::english(run.problems()), std::vector<std::string>());
        EXPECT_EQ(run.cluster().traceHash(), saved->hash);
    }
}

TEST(LabRun, SavedRunErrorsIncludeLineNumber) {
    const auto read = [](const std::string& text) { return readRun(text).error().english(); };
    const std::string first = "swimscope run 2\n";
    const std::string header = first + "end 0s\nhash 0000000000000000\nscript\n";
    EXPECT_TRUE(read("nodes 5\n").starts_with("line 1: not a saved run"));
    EXPECT_EQ(read("swimscope run 1\n"), "line 1: another version of Swimscope saved this run");
    EXPECT_EQ(read(first + "\nwalk\n"), "line 3: unknown keyword \"walk\"");
    EXPECT_EQ(read(first + "action 2s sing n-0001\n"), "line 2: unknown action \"sing\"");
    EXPECT_EQ(read(first + "hash 12\n"),
              "line 2: invalid trace hash: expected 16 hexadecimal digits");
    EXPECT_EQ(read(first + "end 1s\n"), "line 2: missing \"script\" section");
    EXPECT_TRUE(read(first + "end 61m\n").starts_with("line 2: a run lasts at most"));
    EXPECT_TRUE(read(first + "action 5s heal\naction 4s heal\n").starts_with("line 3: "));
    EXPECT_TRUE(read(header + "nodes 3\nnodes x\n").starts_with("line 6: "));
    EXPECT_EQ(read(header + "nodes 101\n"), "line 4: the lab supports at most 100 nodes");
}

TEST(LabRun, ALessonAndItsRunHaveTheSameMeaningWithAnyLineEnds) {
    const auto withLineEnds = [](std::string_view text, std::string_view end) {
        std::string converted;
        for (const char letter : text) {
            converted += letter == '\n' ? end : std::string_view(&letter, 1);
        }
        return converted;
    };
    for (const char* end : {"\n", "\r\n", "\r"}) {
        const Lesson lesson =
            mustReadLesson(withLineEnds("# Notes\ntitle A b\nnodes 3\nrun 0s\n", end));
        EXPECT_EQ(lesson.script.cluster.nodes, 3u);
        EXPECT_EQ(lesson.title.at(""), "A b");
        EXPECT_TRUE(readLesson(withLineEnds("#\n\nnodes x", end))
                        .error()
                        .english()
                        .starts_with("line 3: "));
        const std::string text = writeRun(lab::Run(lesson, Protocol::Swim));
        for (const std::string& file : {text, withLineEnds(text, end)}) {
            const auto saved = readRun(file);
            ASSERT_TRUE(saved) << saved.error();
            EXPECT_EQ(saved->lesson.script.cluster.nodes, 3u);
        }
    }
}

TEST(LabRun, RefusesAScriptWithoutAStatement) {
    for (const char* text : {"", " \r\n\t\n", "# nodes 5\n"}) {
        const auto lesson = readLesson(text);
        ASSERT_FALSE(lesson) << text;
        EXPECT_TRUE(lesson.error().english().starts_with("line 1: the script is empty"));
    }
}

TEST(LabRun, ASavedRunKeepsTheClusterWithWhichItWasRecorded) {
    // Version 0.8.0 ran both scripts with its default nodes.
    for (const char* script : {"", "# Notes\rnodes 3\r"}) {
        const auto saved = readRun(
            std::string("swimscope run 2\nend 0s\nhash 0000000000000000\nscript\n") + script);
        ASSERT_TRUE(saved) << saved.error();
        EXPECT_EQ(saved->lesson.script.cluster.nodes, 50u);
    }
}

TEST(LabRun, ActionReplacesTheFutureUnlessItFails) {
    const Lesson lesson = mustReadLesson(kSmallLab, {kMaxNodes, {}});
    lab::Run run(lesson, Protocol::Swim, {{atSecond(5), sim::Kill{3}}});
    run.advance(atSecond(1));
    EXPECT_FALSE(run.apply(sim::Kill{101}));
    EXPECT_FALSE(run.apply(sim::DropPacket{123456}));
    EXPECT_FALSE(run.apply(sim::AddHost{}));
    EXPECT_EQ(run.actions().size(), 1u);
    ASSERT_TRUE(run.apply(sim::Kill{4}));
    run.advance(atSecond(6));
    EXPECT_TRUE(run.cluster().node(3));
    EXPECT_FALSE(run.cluster().node(4));
}

TEST(LabRun, EachProtocolSendsOnlyItsOwnPackets) {
    const Lesson lesson = mustReadLesson();
    const auto listKinds = [&lesson](Protocol protocol) {
        lab::Run run(lesson, protocol, {{atSecond(1), sim::Kill{3}}});
        std::set<Packet::Kind> kinds;
        for (const auto& [id, packet] : collectPackets(run, atSecond(70))) {
            kinds.insert(packet.kind);
        }
        return kinds;
    };
    using enum Packet::Kind;
    EXPECT_EQ(listKinds(Protocol::Swim), (std::set{Ping, PingReq, Ack}));
    EXPECT_EQ(listKinds(Protocol::Memberlist), (std::set{Ping, PingReq, Ack, Gossip, PushPull}));
    EXPECT_EQ(listKinds(Protocol::Lifeguard),
              (std::set{Ping, PingReq, Ack, Nack, Gossip, PushPull}));
}

TEST(LabRun, ShowsTheLossAndRetransmissionOfAReliableMessage) {
    for (const char* security : {"", "gossip-key 00112233445566778899aabbccddeeff\n"}) {
        const Lesson lesson = mustReadLesson(std::string(kSmallLab) + security);
        lab::Run run(lesson, Protocol::Swim,
                     {{atSecond(1), sim::SendText{1, 2, base::toBytes("hello")}},
                      {atSecond(1.05), sim::Cut{1, 2}},
                      {atSecond(1.2), sim::Heal{}}});
        std::vector<Packet> messages;
        for (const auto& [id, packet] : collectPackets(run, atSecond(3))) {
            if (packet.kind == Packet::Kind::Message) {
                messages.push_back(packet);
            }
        }
        ASSERT_EQ(messages.size(), 2u) << security;
        EXPECT_TRUE(messages[0].lostAt && !messages[0].isRetransmission);
        EXPECT_TRUE(!messages[1].lostAt && messages[1].isRetransmission);
        EXPECT_EQ(messages[1].data.at(0).pair, "hello");
        EXPECT_EQ(run.recorder().captureScene().node(2).message, "hello");
    }
}

TEST(LabRun, DecodesMessagesOfAClusterWithALabel) {
    const Lesson lesson = mustReadLesson(std::string(kSmallLab) + "label blue\n");
    lab::Run run(lesson, Protocol::Swim,
                 {{atSecond(1), sim::SendText{1, 2, base::toBytes("hello")}}});
    EXPECT_TRUE(std::ranges::any_of(collectPackets(run, atSecond(2)), [](const auto& entry) {
        return entry.second.kind == Packet::Kind::Message;
    }));
}

TEST(LabRun, DroppedPingLeadsToAnIndirectProbe) {
    const Lesson lesson = mustReadLesson();
    lab::Run run(lesson, Protocol::Swim);
    const Packet ping = runUntilPacket(run);
    ASSERT_TRUE(run.apply(sim::DropPacket{ping.serial}));
    EXPECT_EQ(run.recorder().captureScene().findPacket(ping.id)->lostAt, run.now());
    run.advance(ping.sent + 900ms);
    const Probe probe = *run.recorder().captureScene().node(ping.from).probe;
    EXPECT_EQ(probe.target, ping.to);
    EXPECT_EQ(probe.helpers, 3u);
    EXPECT_EQ(probe.ackedAt, ping.sent + 400ms);
    EXPECT_NE(run.recorder().decisions(ping.from).back().text.english().find("indirect"),
              std::string::npos);
}

TEST(LabRun, DecisionLogNamesTheHelpersWithEveryProtocol) {
    const Lesson lesson = mustReadLesson();
    for (const Protocol protocol : sim::kProtocols) {
        lab::Run run(lesson, protocol, {{atSecond(0), sim::Kill{3}}});
        run.advance(atSecond(600));
        std::string log;
        for (const HostId host : {1, 2, 4, 5}) {
            for (const Decision& decision : run.recorder().decisions(host)) {
                log += decision.text.english() + "\n";
            }
        }
        EXPECT_NE(log.find("no indirect ack through 3 helpers"), std::string::npos) << log;
        EXPECT_EQ(log.find("No helpers"), std::string::npos) << log;
    }
}

TEST(LabRun, SpreadFollowsUpdatesThatCauseNoEvent) {
    const Lesson lesson = mustReadLesson(std::string(kSmallLab) + "key-value-store\n");
    // Only a push/pull can deliver the value to n5.
    lab::Run run(lesson, Protocol::Lifeguard,
                 {{atSecond(1), sim::Partition{{{5}}}},
                  {atSecond(1), sim::BroadcastText{1, base::toBytes("price=5")}},
                  {atSecond(2.9), sim::Heal{}}});
    run.advance(atSecond(2.9));
    EXPECT_EQ(run.recorder().captureScene().node(1).spread->receipts.size(), 4u);
    run.advance(atSecond(90));
    const Scene scene = run.recorder().captureScene();
    for (const Node& node : scene.nodes) {
        if (node.spread) {
            EXPECT_EQ(node.spread->receipts.size(), 5u) << node.name;
            EXPECT_EQ(node.spread->nodeCount, 5u);
        }
    }
    ASSERT_TRUE(scene.node(5).spread);
    EXPECT_EQ(scene.node(5).spread->entry->incarnation, 2u);
}

TEST(LabRun, SpreadNamesSourcesAndCountsTransmissions) {
    const Lesson lesson = mustReadLesson();
    lab::Run run(lesson, Protocol::Swim, {{atSecond(1), sim::AddHost{}}});
    run.advance(atSecond(30));
    const Scene scene = run.recorder().captureScene();
    const Spread& spread = *scene.node(6).spread;
    ASSERT_EQ(spread.receipts.size(), 6u);
    for (HostId host = 1; host <= 5; ++host) {
        const Spread::Receipt& receipt = spread.receipts.at(host);
        EXPECT_LT(spread.receipts.at(receipt.from).at, receipt.at);
        EXPECT_EQ(spread.transmissions.at(host), scene.node(host).transmitLimit);
    }
}

TEST(LabRun, SlowMotionShowsEveryFollowedPacketForSeveralFrames) {
    const Lesson lesson = mustReadLesson();
    lab::Run run(lesson, Protocol::Swim, {{atSecond(1), sim::Cut{1, 3}}});
    std::map<std::uint64_t, int> frames;
    for (int frame = 0; frame < 5000 && run.now() < atSecond(10); ++frame) {
        advanceInSlowMotion(run, 3, 20ms);
        for (const Packet& packet : run.recorder().captureScene().packets) {
            if (concernsNode(packet, 3) && packet.arrival < atSecond(10)) {
                ++frames[packet.id];
            }
        }
    }
    EXPECT_GE(run.now(), atSecond(10));
    EXPECT_GT(frames.size(), 30u);
    for (const auto& [id, count] : frames) {
        EXPECT_NEAR(count, 25, 1) << id;
    }
}

TEST(LabRun, StepsStopAtPacketsAndDecisions) {
    const Lesson lesson = mustReadLesson(kSmallLab, {2, {}});
    lab::Run run(lesson, Protocol::Swim);
    advanceOneStep(run, 2);
    EXPECT_EQ(run.recorder().captureScene().packets.at(0).halfway(), run.now());
    ASSERT_TRUE(run.apply(sim::Kill{2}));
    for (int i = 0;
         i < 20 && run.recorder().captureScene().node(1).entries.at(2).state != swim::State::Dead;
         ++i) {
        advanceOneStep(run, 2);
    }
    EXPECT_TRUE(std::ranges::any_of(run.recorder().decisions(1), [&run](const Decision& decision) {
        return decision.at == run.now() &&
               decision.text.english().starts_with("n1 declared n2 dead");
    }));
}

class ExerciseRules : public testing::Test {
protected:
    std::optional<ExerciseResult> attempt(std::vector<Action> actions, double seconds) {
        lab::Run run(m_lesson, Protocol::Swim, std::move(actions));
        run.advance(atSecond(seconds));
        return run.exerciseResult();
    }

    const Lesson m_lesson = mustReadLesson(std::string(kSmallLab) + R"(run 30s
option suspicionMult 10
at 1s pause n2
at 4s resume n2
expect n2 was suspect
task Make n2 refute a suspicion.
offer pause n2
offer resume n2
wrong after 2s slow n2 1s
explanation slow
fail n2 was dead
explanation late
done n2 was suspect
done n2 alive
explanation solved
)");
};

TEST_F(ExerciseRules, EventsOfTheLessonDoNotCount) {
    EXPECT_FALSE(attempt({{atSecond(31), sim::Resume{2}}}, 60));
}

TEST_F(ExerciseRules, FirstResultIsFinal) {
    const auto solved = attempt({{atSecond(31), sim::Pause{2}},
                                 {atSecond(36), sim::Resume{2}},
                                 {atSecond(60), sim::Kill{2}}},
                                90);
    ASSERT_TRUE(solved);
    EXPECT_EQ(solved->explanation.at(""), "solved");
    const auto late = attempt({{atSecond(31), sim::Pause{2}}, {atSecond(50), sim::Resume{2}}}, 90);
    ASSERT_TRUE(late && !late->isSolved);
    EXPECT_EQ(late->explanation.at(""), "late");
}

TEST_F(ExerciseRules, WrongActionIsRejectedAfterItsDelayEvenIfRepaired) {
    const std::vector<Action> actions{{atSecond(31), sim::Slow{2, sim::Latency::constant(1s)}},
                                      {atSecond(32), sim::Heal{}}};
    EXPECT_FALSE(attempt(actions, 32.9));
    const auto result = attempt(actions, 33);
    ASSERT_TRUE(result && !result->isSolved);
    EXPECT_EQ(result->explanation.at(""), "slow");
}

}  // namespace
}  // namespace swimscope::lab
