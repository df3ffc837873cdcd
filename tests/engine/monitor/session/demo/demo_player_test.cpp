#include <algorithm>
#include <functional>
#include <optional>
#include <regex>

#include <gtest/gtest.h>

#include "engine/common/net/loop.h"
#include "engine/common/net/shared_clock.h"
#include "engine/monitor/diagnosis/status/cluster_status.h"
#include "engine/monitor/session/demo/demo_cluster.h"
#include "engine/monitor/session/demo/demo_identity.h"
#include "tests/engine/monitor/session/live/session_harness.h"

namespace swimscope::session {
namespace {

class DemoPlayerTest : public testing::Test {
protected:
    void SetUp() override {
        LiveSettings settings = memberSettings("me");
        settings.bind.clear();
        settings.timing.reset();
        auto started = DemoCluster::start(settings);
        ASSERT_TRUE(started) << started.error().english();
        demo = *std::move(started);
        session.emplace(demo->sessionSettings(settings),
                        SessionContext{.peerTraffic = demo->traffic(), .clock = demo->clock()});
        ASSERT_TRUE(session->awaitEvent<events::ConnectionState>(
            [](const auto& state) { return state.listedBy == 6; }));
        ASSERT_TRUE(awaitAlive(7));
    }

    /// Returns false after two minutes.
    static bool pollUntil(const std::function<bool()>& isDone) {
        net::Loop loop;
        for (int i = 0; i < 12'000 && !isDone(); ++i) {
            loop.runUntil([] { return false; }, std::chrono::milliseconds(10));
        }
        return isDone();
    }
    bool awaitAlive(std::size_t count) {
        return session->awaitLast<events::StatusEvaluated>(
            [count](const auto& event) { return event.status->counts.alive == count; });
    }
    static std::string listCaptions(const DemoCluster& cluster) {
        std::string lines;
        for (const DemoCaption& caption : cluster.playback().captions) {
            lines += caption.text.english() + "\n";
        }
        return lines;
    }
    static bool hasCaptions(const DemoCluster& cluster, const std::string& pattern) {
        std::string text = listCaptions(cluster);
        std::ranges::replace(text, '\n', ' ');
        return std::regex_search(text, std::regex(pattern));
    }
    /// `pattern` is a regular expression for the captions of the story.
    testing::AssertionResult awaitCaptions(const std::string& pattern) {
        if (pollUntil([&] { return hasCaptions(*demo, pattern); })) {
            return testing::AssertionSuccess();
        }
        return testing::AssertionFailure() << listCaptions(*demo);
    }
    void step() {
        demo->step();
        ASSERT_TRUE(pollUntil([this] { return !demo->playback().isStepping; }));
    }
    /// Lets more real time pass than a probe and a suspicion take, as another demo proves.
    static void outlastASuspicion() {
        const auto other = DemoCluster::start({});
        ASSERT_TRUE(other);
        for (const char* name : {"web-1", "web-2"}) {
            ASSERT_TRUE((*other)->kill(name));
            ASSERT_TRUE(pollUntil([&] { return hasCaptions(**other, "spread is complete"); }));
        }
    }
    void send(const std::string& text, const std::vector<std::string>& recipients) {
        const base::Bytes payload = base::toBytes(std::string_view(text));
        demo->followMessage({"me", recipients, payload});
        if (recipients.empty()) {
            session->submit(BroadcastCommand{payload});
        }
        for (const std::string& recipient : recipients) {
            session->submit(SendCommand{recipient, payload});
        }
    }

    std::unique_ptr<DemoCluster> demo;
    std::optional<SessionHarness> session;
};

TEST_F(DemoPlayerTest, EachStepAddsOneCaptionAndASuspicionOutlastsAPause) {
    demo->setPlaying(false);
    ASSERT_TRUE(demo->kill("db-1"));
    for (std::size_t count = 1; !hasCaptions(*demo, "spread is complete"); ++count) {
        const DemoPlayback playback = demo->playback();
        ASSERT_FALSE(playback.isPlaying);
        ASSERT_EQ(playback.captions.size(), count) << listCaptions(*demo);
        if (playback.captions.back().text.english().contains("to refute")) {
            const base::Instant pausedAt = demo->clock()->now();
            ASSERT_NO_FATAL_FAILURE(outlastASuspicion());
            EXPECT_EQ(demo->clock()->now(), pausedAt);
            EXPECT_EQ(demo->playback(), playback);
        }
        ASSERT_NO_FATAL_FAILURE(step());
    }
    EXPECT_TRUE(
        awaitCaptions("db-1 crashes.*no ack from db-1.*sends a ping-req.*suspects db-1.*declares "
                      "db-1 dead.*db-1: dead.* has reached 6 of 6 nodes"));
}

TEST_F(DemoPlayerTest, PauseAndSlowMotionLeaveNoTrace) {
    const auto runFor = [this](base::Duration time) {
        const base::Instant end = demo->clock()->now() + time;
        return session->await([end](const auto& record) { return record.instant >= end; });
    };
    ASSERT_TRUE(awaitAlive(7));
    ASSERT_TRUE(runFor(std::chrono::seconds(3)));
    const std::size_t first = session->feed().size();
    demo->setPlaying(false);
    ASSERT_NO_FATAL_FAILURE(outlastASuspicion());
    demo->setSlowMotion(true);
    EXPECT_FALSE(demo->playback().isPlaying);
    demo->setPlaying(true);
    EXPECT_TRUE(demo->playback().isSlowMotion);
    ASSERT_TRUE(runFor(std::chrono::seconds(1)));
    demo->setSlowMotion(false);
    ASSERT_TRUE(runFor(std::chrono::seconds(6)));

    const std::vector<events::FeedRecord>& feed = session->feed();
    const auto findOffset = [](const events::FeedRecord& record) {
        return record.wallTime - record.instant.time_since_epoch();
    };
    for (std::size_t i = first; i < feed.size(); ++i) {
        // The recording would show a jump of the wall clock as a gap.
        EXPECT_LT(std::chrono::abs(findOffset(feed[i]) - findOffset(feed.front())),
                  std::chrono::seconds(1));
        if (const auto* entry = feed[i].as<events::JournalEntry>()) {
            EXPECT_TRUE(entry->isRoutine) << entry->text.english();
        }
        if (const auto* update = feed[i].as<events::StatusUpdate>()) {
            EXPECT_TRUE(update->findingEvents.empty());
            EXPECT_EQ(update->status->counts.alive, 7u);
        }
    }
    EXPECT_TRUE(demo->playback().blockReason.empty());
}

TEST_F(DemoPlayerTest, StepWithoutAStoryEnds) {
    const base::Instant before = demo->clock()->now();
    ASSERT_NO_FATAL_FAILURE(step());
    EXPECT_GT(demo->clock()->now(), before);
    EXPECT_EQ(demo->clock()->rate(), 0);
}

TEST_F(DemoPlayerTest, AnotherMemberEndsAPause) {
    demo->setPlaying(false);
    LiveSettings settings = memberSettings("guest");
    settings.timing.reset();
    SessionHarness guest(demo->sessionSettings(settings));
    ASSERT_TRUE(pollUntil(
        [this] { return demo->playback().blockReason.english().ends_with("is a member: guest"); }));
    demo->setPlaying(false);
    demo->step();
    demo->setSlowMotion(true);
    EXPECT_TRUE(demo->playback().isPlaying);
    EXPECT_EQ(demo->clock()->rate(), 1);
}

TEST_F(DemoPlayerTest, AnotherPollerEndsAPause) {
    demo->setPlaying(false);
    LiveSettings settings = observerSettings(demo->joinAddress().toString());
    settings.mode = AccessMode::ObserveTcp;
    SessionHarness poller(settings);
    ASSERT_TRUE(pollUntil([this] { return demo->playback().isPlaying; }));
    EXPECT_TRUE(demo->playback().blockReason.english().contains("another program has polled"));
}

TEST_F(DemoPlayerTest, AddedNodeJoinsAndLeaves) {
    ASSERT_TRUE(demo->addNode());
    EXPECT_TRUE(awaitCaptions("api-2 starts.*api-2 joins.*api-2: alive.* has reached 7 of 7"));
    EXPECT_TRUE(awaitAlive(8));
    ASSERT_TRUE(demo->degrade("api-2", DemoNode::State::Left));
    EXPECT_TRUE(awaitCaptions("api-2 leaves gracefully.*api-2: left.* has reached 7 of 7"));
    EXPECT_TRUE(session->awaitNode<swim::NodeLeft>("api-2"));
    ASSERT_TRUE(demo->restart("api-2"));
    EXPECT_TRUE(awaitCaptions("api-2 starts.*api-2 joins.*api-2: alive.* has reached 7 of 7"));
    while (demo->canAddNode()) {
        ASSERT_TRUE(demo->addNode());
    }
    EXPECT_FALSE(demo->addNode());
    EXPECT_TRUE(awaitAlive(kDemoIdentities.size() + 1));
    EXPECT_TRUE(demo->playback().blockReason.empty());
}

TEST_F(DemoPlayerTest, ResumedNodeRefutes) {
    ASSERT_TRUE(demo->degrade("db-1", DemoNode::State::Frozen));
    EXPECT_FALSE(demo->degrade("db-1", DemoNode::State::Left));
    EXPECT_TRUE(awaitCaptions("db-1 is frozen.*suspects db-1"));
    ASSERT_TRUE(demo->resume("db-1"));
    EXPECT_TRUE(awaitCaptions("db-1 resumes.*db-1 refutes.*db-1: alive.* has reached 6 of 6"));
}

TEST_F(DemoPlayerTest, CaptionsFollowAPartition) {
    demo->partition();
    EXPECT_TRUE(awaitCaptions("is partitioned.*although api-1 is running.*rest are unreachable"));
    demo->heal();
    EXPECT_TRUE(awaitCaptions("All links work.*(api-1 refutes|No node suspects api-1)"));
}

TEST_F(DemoPlayerTest, CaptionsFollowAMessage) {
    send("hello", {});
    EXPECT_TRUE(awaitCaptions("me queues the broadcast.*me (sends|piggybacks).*6 of 6 nodes"));
    send("private", {"db-1"});
    EXPECT_TRUE(awaitCaptions("for db-1 only.*db-1 receives “private”"));
    ASSERT_TRUE(demo->degrade("db-2", DemoNode::State::Frozen));
    send("unread", {"db-2"});
    EXPECT_TRUE(awaitCaptions("db-2 has not received “unread”"));
}

}  // namespace
}  // namespace swimscope::session
