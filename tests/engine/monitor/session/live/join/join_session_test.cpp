#include <algorithm>
#include <atomic>

#include <gtest/gtest.h>

#include "engine/monitor/diagnosis/status/cluster_status.h"
#include "engine/node/app_protocols/app_protocol.h"
#include "tests/engine/monitor/session/live/session_harness.h"
#include "tests/support/loopback_address.h"

namespace swimscope::session {
namespace {

LiveSettings withSeed(LiveSettings settings, SessionHarness& other) {
    settings.seeds = {addressOf(other)};
    return settings;
}

bool isText(const events::MessageRecord& message, std::string_view text) {
    return base::asText(*message.payload) == text;
}

/// Two nodes that have joined each other.
struct Pair {
    explicit Pair(LiveSettings one = memberSettings("one"),
                  LiveSettings two = memberSettings("two"))
        : a(std::move(one)), b(withSeed(std::move(two), a)) {
        EXPECT_TRUE(a.awaitNode<swim::NodeJoined>("two"));
        EXPECT_TRUE(b.awaitNode<swim::NodeJoined>("one"));
    }
    SessionHarness a;
    SessionHarness b;
};

TEST(JoinSession, ReportsIdentityOnStart) {
    LiveSettings settings = memberSettings("solo");
    settings.label = "blue";
    SessionHarness session(settings);
    const auto* started = session.awaitEvent<events::SessionStarted>();
    ASSERT_TRUE(started);
    EXPECT_EQ(started->name, "solo");
    EXPECT_EQ(started->app, "plain");
    EXPECT_EQ(started->label, "blue");
    EXPECT_FALSE(started->encrypted);
    EXPECT_NE(started->address.port, 0);
    EXPECT_TRUE(session.awaitNode<swim::NodeJoined>("solo"));
}

TEST(JoinSession, TwoNodesJoinEachOther) {
    Pair pair;
}

TEST(JoinSession, StoppedPollingDoesNotResumeOnGossip) {
    using namespace std::chrono_literals;
    LiveSettings settings = memberSettings("one");
    settings.pollInterval = 100ms;
    Pair pair(settings);
    ASSERT_TRUE(pair.a.awaitEvent<poller::PollProgress>(
        [](const poller::PollProgress& round) { return round.done; }));
    ASSERT_TRUE(pair.a.execute(poller::PollerCommand(poller::StopPolling{})).ok);
    pair.a.clearEvents();
    pair.b.submit(SetMetaCommand{base::toBytes("updated")});
    ASSERT_TRUE(pair.a.awaitNode<swim::NodeUpdated>("two"));
    ASSERT_TRUE(pair.a.execute(PingCommand{"two"}).ok);
    EXPECT_TRUE(std::ranges::none_of(pair.a.reports, findEvent<poller::PollProgress>));
}

TEST(JoinSession, ReportsEveryProbeInOrderWhileIdle) {
    LiveSettings settings = memberSettings("one");
    settings.pollInterval = std::chrono::milliseconds(500);
    settings.emitMetrics = false;
    Pair pair(settings);
    // Wait for enough probes that the session becomes idle and defers their events. The checks
    // below verify that no deferred event is lost or reordered.
    std::size_t probes = 0;
    ASSERT_TRUE(
        pair.a.awaitEvent<swim::ProbeAnswered>([&](const auto&) { return ++probes == 12; }));
    pair.a.submit(HealthCommand{});
    const auto* metrics = pair.a.awaitEvent<events::NodeMetrics>(
        [](const events::NodeMetrics& event) { return event.id != 0; });
    ASSERT_TRUE(metrics);
    const std::uint64_t begun = metrics->counters->probes;
    auto& reports = pair.a.reports;
    // Exclude status events from the order check. They can be out of order, because a new status
    // replaces one that is still queued.
    std::erase_if(reports, findEvent<events::StatusEvaluated>);
    const auto ended = std::count_if(reports.begin(), reports.end(), [](const auto& report) {
        return findEvent<swim::ProbeAnswered>(report) || findEvent<swim::ProbeFailed>(report);
    });
    // Every started probe must have been reported, except one that may still be in progress.
    EXPECT_GE(static_cast<std::uint64_t>(ended) + 1, begun);
    EXPECT_TRUE(std::ranges::is_sorted(reports, {}, &events::EventRecord::instant));
}

TEST(JoinSession, JoinsOverIpv6) {
    LiveSettings one = memberSettings("one");
    one.bind = "[::1]:0";
    LiveSettings two = memberSettings("two");
    two.bind = "[::1]:0";
    Pair pair(one, two);
    EXPECT_TRUE(pair.a.execute(PingCommand{"two"}).ok);
    EXPECT_TRUE(pair.b.execute(SendCommand{"one", base::toBytes("hello")}).ok);
}

TEST(JoinSession, ListensOnSeveralAddresses) {
    LiveSettings one = memberSettings("one");
    one.bind += ", 127.0.0.3:0";
    SessionHarness a(one);
    ASSERT_EQ(a.error, "");
    const auto port = a.awaitEvent<events::SessionStarted>()->address.port;
    LiveSettings two = memberSettings("two");
    two.seeds = {"127.0.0.3:" + std::to_string(port)};
    SessionHarness b(two);
    EXPECT_TRUE(a.awaitNode<swim::NodeJoined>("two"));
    EXPECT_TRUE(b.awaitNode<swim::NodeJoined>("one"));
    EXPECT_TRUE(a.execute(PingCommand{"two"}).ok);
    EXPECT_TRUE(b.execute(PingCommand{"one"}).ok);
}

TEST(JoinSession, EnforcesAllowList) {
    LiveSettings one = memberSettings("one");
    one.allow = {test::loopbackHost(1) + "/32"};
    SessionHarness a(one);
    LiveSettings two = withSeed(memberSettings("two"), a);
    two.bind = test::anyPort(2);
    SessionHarness b(two);
    ASSERT_TRUE(a.awaitEvent<swim::PeerInputRejected>([](const swim::PeerInputRejected& r) {
        return r.reason.find(test::loopbackHost(2) + " is not in the allowlist") !=
               std::string::npos;
    }));
    EXPECT_EQ(a.execute(MembersCommand{}).text, "1 node: 1 alive");
    one = memberSettings("three");
    one.allow = {"10.0.0.0/8"};
    EXPECT_NE(SessionHarness(one).error.find("is not in the allowlist"), std::string::npos);
}

TEST(JoinSession, DeliversReliableBestEffortAndBroadcastMessages) {
    Pair pair;
    EXPECT_TRUE(pair.a.execute(SendCommand{"two", base::toBytes("over TCP")}).ok);
    const auto* first = pair.b.awaitEvent<events::MessageRecord>(
        [](const auto& m) { return isText(m, "over TCP"); });
    ASSERT_TRUE(first);
    EXPECT_FALSE(first->header->hasEnvelope);
    EXPECT_EQ(first->delivery, events::Delivery::Reliable);

    EXPECT_TRUE(
        pair.b.execute(SendCommand{"one", base::toBytes("over UDP"), "text/plain", false}).ok);
    const auto* second = pair.a.awaitEvent<events::MessageRecord>(
        [](const auto& m) { return isText(m, "over UDP"); });
    ASSERT_TRUE(second);
    EXPECT_EQ(second->delivery, events::Delivery::BestEffort);

    EXPECT_TRUE(pair.a.execute(BroadcastCommand{base::toBytes("to all")}).ok);
    EXPECT_TRUE(pair.b.awaitEvent<events::MessageRecord>(
        [](const auto& m) { return isText(m, "to all"); }));
}

TEST(JoinSession, DeliversOneMegabyteOverTcp) {
    // The local preset's TCP timeout of 1 s is too short for sanitizer builds on a loaded host.
    LiveSettings one = memberSettings("one");
    LiveSettings two = memberSettings("two");
    one.timing = two.timing = swim::Timing::Wan;
    Pair pair(one, two);
    const base::Bytes payload(1 << 20, 'x');
    ASSERT_TRUE(pair.a.execute(SendCommand{"two", payload}).ok);
    EXPECT_TRUE(pair.b.awaitEvent<events::MessageRecord>(
        [&](const auto& m) { return m.payload->size() == payload.size(); }));
}

TEST(JoinSession, UsesTheMeasuredTimingUnlessOneIsSet) {
    for (const std::optional<swim::Timing> chosen :
         {std::optional<swim::Timing>(), std::optional(swim::Timing::Wan)}) {
        Pair pair;
        LiveSettings settings = observerSettings(addressOf(pair.a));
        settings.mode = AccessMode::Observe;
        settings.timing = chosen;
        std::atomic<base::Duration> probeTimeout{};
        const auto readTimeout = [&](swim::Options& node) { probeTimeout = node.probeTimeout; };
        SessionHarness observer(settings, {.tuneNode = readTimeout});
        ASSERT_TRUE(observer.awaitEvent<poller::ReverseProbeReceived>(
            [](const auto& probe) { return probe.probeTimeout.has_value(); }));
        ASSERT_TRUE(observer.execute(SetModeCommand{AccessMode::Join}).ok);
        EXPECT_EQ(probeTimeout.load(),
                  swim::Options::preset(chosen.value_or(swim::Timing::Local)).probeTimeout);
    }
}

TEST(JoinSession, AddsTheEnvelopeOnRequest) {
    Pair pair;
    EXPECT_TRUE(
        pair.a.execute(SendCommand{"two", base::toBytes("hello"), "", true, /*envelope=*/true}).ok);
    const auto* message =
        pair.b.awaitEvent<events::MessageRecord>([](const auto& m) { return isText(m, "hello"); });
    ASSERT_TRUE(message);
    EXPECT_TRUE(message->header->hasEnvelope);
    EXPECT_EQ(message->origin(), "one");
}

TEST(JoinSession, PeerSeesGracefulLeave) {
    Pair pair;
    EXPECT_TRUE(pair.a.execute(LeaveCommand{}).ok);
    EXPECT_TRUE(pair.a.awaitEvent<events::SessionEnded>());
    EXPECT_TRUE(pair.b.awaitNode<swim::NodeLeft>("one"));
    EXPECT_FALSE(pair.a.execute(LeaveCommand{}).ok);
}

TEST(JoinSession, SeedWithoutPortUsesDefaultPort) {
    SessionHarness solo(memberSettings("solo"));
    const swim::CommandResult result = solo.execute(JoinCommand{{"127.0.0.9"}});
    EXPECT_NE(result.text.find("127.0.0.9:7946"), std::string::npos) << result.text;
}

TEST(JoinSession, LeavesWhenItIsDestroyed) {
    Pair pair;
    pair.a.end();
    EXPECT_TRUE(pair.b.awaitNode<swim::NodeLeft>("one"));
}

TEST(JoinSession, JoinsAndLeavesWithSerf) {
    LiveSettings one = memberSettings("one");
    one.app = "serf";
    one.tags = {{"role", "web"}};
    LiveSettings two = memberSettings("two");
    two.app = "serf";
    Pair pair(one, two);
    EXPECT_TRUE(pair.a.execute(UserEventCommand{"deploy", base::toBytes("7")}).ok);
    const auto* event = pair.b.awaitEvent<events::MessageRecord>();
    ASSERT_TRUE(event);
    EXPECT_EQ(event->header->name, "deploy");
    EXPECT_TRUE(pair.a.execute(SetTagsCommand{{{"role", "db"}}}).ok);
    EXPECT_TRUE(pair.b.awaitEvent<swim::NodeUpdated>([](const swim::NodeUpdated& e) {
        return app_protocols::readTags(e.member.identity->meta())["role"] == "db";
    }));
    pair.a.end();
    EXPECT_TRUE(pair.b.awaitNode<swim::NodeLeft>("one"));
}

TEST(JoinSession, CommunicatesWithEncryptionAndLabel) {
    LiveSettings one = memberSettings("one");
    one.keys = {base::Bytes(16, 7)};
    one.label = "blue";
    LiveSettings two = memberSettings("two");
    two.keys = one.keys;
    two.label = one.label;
    Pair pair(one, two);
    EXPECT_TRUE(pair.a.execute(SendCommand{"two", base::toBytes("secret")}).ok);
    EXPECT_TRUE(pair.b.awaitEvent<events::MessageRecord>());
}

TEST(JoinSession, SwitchesToAcceptedKeyWithWarning) {
    const base::Bytes oldKey(16, 7);
    const base::Bytes newKey(16, 8);
    LiveSettings one = memberSettings("one");
    one.keys = {newKey};
    SessionHarness a(one);
    LiveSettings two = withSeed(memberSettings("two"), a);
    two.keys = {oldKey, newKey};
    SessionHarness b(two);
    const auto* notice =
        b.awaitEvent<events::SessionNotice>([](const events::SessionNotice& event) {
            return event.severity == events::SessionNotice::Severity::Warning;
        });
    ASSERT_TRUE(notice);
    EXPECT_EQ(notice->text,
              "'one' accepts only the second of the 2 configured keys, but Swimscope encrypts with "
              "the first. Swimscope has switched to that key.");
    EXPECT_TRUE(b.awaitNode<swim::NodeJoined>("one"));
    EXPECT_TRUE(a.awaitNode<swim::NodeJoined>("two"));
}

TEST(JoinSession, RetriesSeedWithNoticeUntilItResponds) {
    const std::string address = test::closedAddress(2);
    LiveSettings settings = memberSettings("late");
    settings.seeds = {address};
    SessionHarness late(settings);
    const auto* notice = late.awaitEvent<events::SessionNotice>();
    ASSERT_TRUE(notice);
    EXPECT_EQ(notice->severity, events::SessionNotice::Severity::Warning);
    EXPECT_NE(notice->text.find("Join failed and will be retried"), std::string::npos)
        << notice->text;
    EXPECT_NE(notice->text.find("Connection refused at"), std::string::npos) << notice->text;
    LiveSettings seed = memberSettings("seed");
    seed.bind = address;
    SessionHarness answering(seed);
    ASSERT_EQ(answering.error, "");
    EXPECT_TRUE(late.awaitNode<swim::NodeJoined>("seed"));
}

/// Waits until `count` members are alive and each has been polled.
bool awaitAlive(SessionHarness& session, std::size_t count) {
    return session.awaitEvent<events::StatusEvaluated>([&](const events::StatusEvaluated& now) {
        const diagnosis::ClusterStatus& status = *now.status;
        return status.counts.alive == count && status.matrix.responderCount() == count;
    }) != nullptr;
}

TEST(JoinSession, PollsClusterInJoinMode) {
    Pair pair;
    EXPECT_TRUE(awaitAlive(pair.a, 2));
    EXPECT_TRUE(awaitAlive(pair.b, 2));
    EXPECT_TRUE(pair.a.execute(poller::PollerCommand(poller::FetchMembers{addressOf(pair.b)})).ok);
    EXPECT_TRUE(pair.a.execute(poller::PollerCommand(poller::StopPolling{})).ok);
}

TEST(JoinSession, KeepsPollingAfterKeyRotation) {
    LiveSettings one = memberSettings("one");
    one.keys = {base::Bytes(16, 7)};
    one.pollInterval = std::chrono::milliseconds(500);
    LiveSettings two = memberSettings("two");
    two.keys = one.keys;
    Pair pair(one, two);
    ASSERT_TRUE(awaitAlive(pair.a, 2));
    const base::Bytes fresh(32, 8);
    for (const KeysCommand::Action action : {KeysCommand::Action::Add, KeysCommand::Action::Use}) {
        EXPECT_TRUE(pair.b.execute(KeysCommand{action, fresh}).ok);
        EXPECT_TRUE(pair.a.execute(KeysCommand{action, fresh}).ok);
    }
    for (SessionHarness* session : {&pair.a, &pair.b}) {
        EXPECT_TRUE(
            session->execute(KeysCommand{KeysCommand::Action::Remove, one.keys.front()}).ok);
    }
    EXPECT_TRUE(pair.a.awaitEvent<events::NodeMetrics>());
    pair.a.clearEvents();
    EXPECT_TRUE(pair.a.awaitEvent<poller::PollProgress>([](const poller::PollProgress& progress) {
        return progress.done && progress.answered == 2;
    }));
}

TEST(JoinSession, RejectsInvalidSettings) {
    SessionHarness first(memberSettings("first"));
    LiveSettings taken = memberSettings("second");
    taken.bind = addressOf(first);
    EXPECT_EQ(SessionHarness(taken).error,
              "Cannot listen on " + taken.bind + ": address already in use");
    LiveSettings badKey = memberSettings("second");
    badKey.keys = {base::Bytes(5, 1)};
    EXPECT_EQ(SessionHarness(badKey).error,
              "Invalid gossip key: expected 16, 24 or 32 bytes, got 5");
}

TEST(JoinSession, ReportsTrafficMetrics) {
    Pair pair;
    const auto* metrics = pair.a.awaitEvent<events::NodeMetrics>(
        [](const events::NodeMetrics& t) { return t.counters->packetsIn > 0; });
    ASSERT_TRUE(metrics);
    EXPECT_EQ(metrics->dropped, 0u);
}

}  // namespace
}  // namespace swimscope::session
