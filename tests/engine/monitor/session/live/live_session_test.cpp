// Tests for changing the access mode at run time and for automatic reconnection.
#include <gtest/gtest.h>

#include "engine/monitor/diagnosis/status/cluster_status.h"
#include "engine/monitor/diagnosis/status/member_status.h"
#include "engine/monitor/session/settings/settings.h"
#include "engine/node/app_protocols/app_protocol.h"
#include "tests/engine/monitor/session/live/session_harness.h"

namespace swimscope::session {
namespace {

using Kind = events::ConnectionState::Kind;

bool awaitState(SessionHarness& session, Kind kind) {
    return session.awaitEvent<events::ConnectionState>(
               [kind](const events::ConnectionState& state) { return state.kind == kind; }) !=
           nullptr;
}

bool awaitCurrentState(SessionHarness& session, Kind kind) {
    return session.awaitLast<events::ConnectionState>(
        [kind](const events::ConnectionState& state) { return state.kind == kind; });
}

LiveSettings observingSettings(SessionHarness& at) {
    LiveSettings settings = observerSettings(addressOf(at));
    settings.name = "guest";
    settings.timing = swim::Timing::Local;
    return settings;
}

TEST(LiveSession, JoinsAndLeavesWhilePolling) {
    SessionHarness host(memberSettings("host"));
    SessionHarness joiner(observingSettings(host));
    ASSERT_TRUE(awaitState(joiner, Kind::Observing));
    ASSERT_TRUE(joiner.awaitEvent<poller::FetchSucceeded>());
    EXPECT_TRUE(joiner.execute(SetModeCommand{AccessMode::Join}).ok);
    EXPECT_TRUE(host.awaitNode<swim::NodeJoined>("guest"));
    EXPECT_TRUE(awaitState(joiner, Kind::Joined));
    EXPECT_TRUE(joiner.execute(SendCommand{"host", base::toBytes("hello")}).ok);
    joiner.clearEvents();
    EXPECT_TRUE(joiner.execute(SetModeCommand{AccessMode::Observe}).ok);
    EXPECT_TRUE(host.awaitNode<swim::NodeLeft>("guest"));
    EXPECT_TRUE(awaitState(joiner, Kind::Observing));
    // The collected state is kept and polling continues.
    EXPECT_TRUE(joiner.awaitEvent<poller::FetchSucceeded>());
    EXPECT_FALSE(joiner.execute(BroadcastCommand{base::toBytes("hello")}).ok);
}

TEST(LiveSession, ReportsConnectionStateOnRequest) {
    SessionHarness host(memberSettings("host"));
    SessionHarness joiner(observingSettings(host));
    ASSERT_TRUE(awaitState(joiner, Kind::Observing));
    EXPECT_TRUE(joiner.execute(SetModeCommand{})
                    .text.text()
                    .starts_with("Mode: observe-tcp. State: observing for "));
    ASSERT_TRUE(joiner.execute(SetModeCommand{AccessMode::Join}).ok);
    ASSERT_TRUE(awaitState(joiner, Kind::Joined));
    const std::string joined = joiner.execute(SetModeCommand{}).text.text();
    EXPECT_TRUE(joined.starts_with("Mode: join. State: joined for ")) << joined;
    EXPECT_TRUE(joined.find("The local node is listed as alive by ") != std::string::npos ||
                joined.ends_with("but Swimscope cannot confirm that peers list it because their "
                                 "member lists are unavailable."))
        << joined;
}

TEST(LiveSession, IsAliveAtNewAddressAfterRejoin) {
    SessionHarness host(memberSettings("host"));
    SessionHarness joiner(observingSettings(host));
    ASSERT_TRUE(joiner.execute(SetModeCommand{AccessMode::Join}).ok);
    ASSERT_TRUE(awaitState(joiner, Kind::Joined));
    ASSERT_TRUE(joiner.execute(SetModeCommand{AccessMode::ObserveTcp}).ok);
    ASSERT_TRUE(joiner.awaitEvent<events::StatusEvaluated>([](const events::StatusEvaluated& now) {
        const diagnosis::MemberStatus* self = now.status->find("guest");
        return self && self->verdict() == diagnosis::Verdict::Left;
    }));
    joiner.clearEvents();
    ASSERT_TRUE(joiner.execute(SetModeCommand{AccessMode::Join}).ok);
    const events::SessionStarted* started = nullptr;
    const events::EventRecord* first = joiner.await([&started](const events::EventRecord& report) {
        const auto* found = findEvent<events::SessionStarted>(report);
        started = found && found->app != "auto" ? found : started;
        return started && findEvent<events::StatusEvaluated>(report);
    });
    ASSERT_TRUE(first);
    const auto* self = findEvent<events::StatusEvaluated>(*first)->status->find("guest");
    ASSERT_TRUE(self);
    EXPECT_EQ(self->verdict(), diagnosis::Verdict::Alive);
    EXPECT_EQ(self->address(), started->address);
}

TEST(LiveSession, LastModeRequestedDuringLeaveWins) {
    SessionHarness host(memberSettings("host"));
    SessionHarness joiner(observingSettings(host));
    ASSERT_TRUE(joiner.execute(SetModeCommand{AccessMode::Join}).ok);
    ASSERT_TRUE(awaitState(joiner, Kind::Joined));
    joiner.clearEvents();
    joiner.submit(SetModeCommand{AccessMode::ObserveTcp});
    EXPECT_TRUE(joiner.execute(SetModeCommand{AccessMode::Observe}).ok);
    const auto reads = [](const events::ConnectionState& state) {
        return state.kind == Kind::Observing && state.mode == AccessMode::Observe;
    };
    EXPECT_TRUE(joiner.awaitEvent<events::ConnectionState>(reads));
    ASSERT_TRUE(joiner.execute(SetModeCommand{AccessMode::Join}).ok);
    ASSERT_TRUE(awaitState(joiner, Kind::Joined));
    host.clearEvents();
    joiner.submit(SetModeCommand{AccessMode::ObserveTcp});
    EXPECT_TRUE(joiner.execute(SetModeCommand{AccessMode::Join}).ok);
    EXPECT_TRUE(host.awaitNode<swim::NodeLeft>("guest"));
    EXPECT_TRUE(host.awaitNode<swim::NodeJoined>("guest"));
}

TEST(LiveSession, ConfirmsJoinBeforeNextPollRound) {
    SessionHarness host(memberSettings("host"));
    LiveSettings settings = memberSettings("guest");
    settings.seeds = {addressOf(host)};
    settings.pollInterval = std::chrono::hours(1);
    SessionHarness joiner(settings);
    EXPECT_TRUE(awaitState(joiner, Kind::Joined));
}

/// Returns settings for a node whose metadata does not identify it as Swimscope.
LiveSettings agent(const std::string& name) {
    LiveSettings settings = memberSettings(name);
    settings.meta = base::toBytes("agent");
    settings.acceptedRisks = events::listProgramRisks();
    return settings;
}

TEST(LiveSession, DoesNotJoinUnderTakenName) {
    SessionHarness twin(agent("twin"), withoutClusterRole());
    LiveSettings settings = memberSettings("twin");
    settings.seeds = {addressOf(twin)};
    SessionHarness another(settings);
    EXPECT_TRUE(another.awaitEvent<events::SessionNotice>([&](const events::SessionNotice& notice) {
        return notice.text ==
               "Cannot join, observing instead: The name twin is in use by the node at " +
                   addressOf(twin) + ". Join with a different name.";
    }));
    EXPECT_TRUE(awaitState(another, Kind::Observing));
    const std::string holder = addressOf(twin);
    ASSERT_TRUE(
        another.awaitLast<events::StatusEvaluated>([&holder](const events::StatusEvaluated& now) {
            const diagnosis::MemberStatus* entry = now.status->find("twin");
            return entry && entry->verdict() == diagnosis::Verdict::Alive &&
                   !entry->nodeVerdict().indirect && entry->address().toString() == holder;
        }));
    const swim::CommandResult result = another.execute(SetModeCommand{AccessMode::Join});
    EXPECT_FALSE(result.ok);
    EXPECT_EQ(result.text, "The name twin is in use by the node at " + addressOf(twin) +
                               ". Join with a different name.");
}

TEST(LiveSession, JoinsAfterEarlierInstanceHasLeft) {
    SessionHarness host(memberSettings("host"));
    LiveSettings settings = memberSettings("twin");
    settings.seeds = {addressOf(host)};
    SessionHarness earlier(settings);
    ASSERT_TRUE(awaitState(earlier, Kind::Joined));
    SessionHarness second(settings);
    ASSERT_TRUE(awaitState(second, Kind::Observing));
    earlier.end();
    EXPECT_TRUE(awaitState(second, Kind::Joined));
}

TEST(LiveSession, AnnouncesTagsOnEveryJoin) {
    SessionHarness host(memberSettings("host"));
    SessionHarness joiner(observingSettings(host));
    ASSERT_TRUE(joiner.execute(SetModeCommand{AccessMode::Join}).ok);
    ASSERT_TRUE(awaitState(joiner, Kind::Joined));
    ASSERT_TRUE(joiner.execute(SetTagsCommand{{{"role", "db"}}}).ok);
    ASSERT_TRUE(joiner.execute(SetModeCommand{AccessMode::ObserveTcp}).ok);
    ASSERT_TRUE(host.awaitNode<swim::NodeLeft>("guest"));
    host.clearEvents();
    ASSERT_TRUE(joiner.execute(SetModeCommand{AccessMode::Join}).ok);
    EXPECT_TRUE(host.awaitEvent<swim::NodeJoined>([](const swim::NodeJoined& event) {
        return app_protocols::readTags(event.member.identity->meta()).contains("role");
    }));
}

TEST(LiveSession, AddsASuffixWhenTheDefaultNameIsInUse) {
    const std::string host = checkSettings(memberSettings(""))->settings.name;
    SessionHarness holder(agent(host));
    SessionHarness seed(agent("seed"));
    ASSERT_TRUE(seed.execute(JoinCommand{{addressOf(holder)}}).ok);
    LiveSettings settings = memberSettings("");
    settings.seeds = {addressOf(seed)};
    settings.acceptedRisks = events::listProgramRisks();
    SessionHarness joiner(settings);
    EXPECT_TRUE(holder.awaitNode<swim::NodeJoined>(host + "-2"));
    EXPECT_TRUE(awaitState(joiner, Kind::Joined));
}

/// The join must be refused, because a Serf agent without peers would shut itself down after the
/// name conflict.
TEST(LiveSession, DoesNotJoinSeedWithSameName) {
    SessionHarness holder(agent("twin"));
    SessionHarness joiner(memberSettings("twin"));
    const swim::CommandResult result = joiner.execute(JoinCommand{{addressOf(holder)}});
    EXPECT_FALSE(result.ok);
    EXPECT_NE(result.text.find(addressOf(holder)), std::string::npos) << result.text;
}

TEST(LiveSession, WarnsAboutTheConsulClientRole) {
    const auto isWarning = [](const events::SessionNotice& notice) {
        return notice.text.find("serfHealth") != std::string::npos;
    };
    LiveSettings settings = memberSettings("tagged");
    settings.tags = {{"role", "node"}};
    SessionHarness tagged(settings);
    ASSERT_TRUE(tagged.awaitEvent<events::SessionNotice>(isWarning));
    ASSERT_TRUE(tagged.execute(SetTagsCommand{{{"role", ""}}}).ok);
    tagged.clearEvents();
    ASSERT_TRUE(tagged.execute(SetTagsCommand{{{"role", "node"}}}).ok);
    EXPECT_TRUE(tagged.awaitEvent<events::SessionNotice>(isWarning));

    settings.app = "plain";
    EXPECT_FALSE(describeTagRisk(settings));
    EXPECT_FALSE(describeTagRisk(memberSettings("untagged")));
}

TEST(LiveSession, DetectsApplicationOfCluster) {
    LiveSettings serf = memberSettings("agent");
    serf.app = "serf";
    SessionHarness agent(serf);
    LiveSettings settings = memberSettings("guest");
    settings.seeds = {addressOf(agent)};
    SessionHarness joiner(settings);
    EXPECT_TRUE(joiner.awaitEvent<events::SessionStarted>(
        [](const events::SessionStarted& started) { return started.app == "serf"; }));
    EXPECT_TRUE(agent.awaitNode<swim::NodeJoined>("guest"));
}

TEST(LiveSession, RejoinsAfterAllPeersWereDown) {
    auto first = std::make_unique<SessionHarness>(memberSettings("first"));
    const std::string address = addressOf(*first);
    LiveSettings settings = memberSettings("second");
    settings.seeds = {address};
    SessionHarness second(settings);
    ASSERT_TRUE(awaitState(second, Kind::Joined));
    first.reset();
    ASSERT_TRUE(awaitCurrentState(second, Kind::Alone));
    LiveSettings again = memberSettings("first");
    again.bind = address;
    SessionHarness back(again);
    ASSERT_EQ(back.error, "");
    EXPECT_TRUE(back.awaitNode<swim::NodeJoined>("second"));
    EXPECT_TRUE(awaitCurrentState(second, Kind::Joined));
}

}  // namespace
}  // namespace swimscope::session
