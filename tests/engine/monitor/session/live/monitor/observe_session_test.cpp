#include <algorithm>
#include <filesystem>
#include <random>

#include <gtest/gtest.h>

#include "engine/monitor/diagnosis/status/cluster_status.h"
#include "engine/monitor/diagnosis/status/member_status.h"
#include "tests/engine/monitor/session/live/session_harness.h"

namespace swimscope::session {
namespace {

/// Two nodes that have joined each other.
struct TwoNodes {
    TwoNodes() : a(memberSettings("one")), b(secondSettings()) {
        EXPECT_TRUE(a.awaitNode<swim::NodeJoined>("two"));
        EXPECT_TRUE(b.awaitNode<swim::NodeJoined>("one"));
    }
    LiveSettings secondSettings() {
        LiveSettings settings = memberSettings("two");
        settings.seeds = {addressOf(a)};
        return settings;
    }
    bool listsTwoMembers(SessionHarness& session) {
        session.clearEvents();
        session.execute(MembersCommand{});
        const auto* listing = session.awaitEvent<events::MemberListing>();
        return listing && listing->members.size() == 2;
    }
    SessionHarness a;
    SessionHarness b;
};

bool isViewOf(const poller::FetchSucceeded& answer, const std::string& observer, std::size_t rows) {
    return answer.view->observer == observer && answer.view->rows.size() == rows &&
           !answer.view->partial;
}

TEST(ObserveSession, PollsAllMembersWithoutBeingListed) {
    TwoNodes two;
    SessionHarness observing(observerSettings(addressOf(two.a)));
    for (const char* observer : {"one", "two"}) {
        EXPECT_TRUE(observing.awaitEvent<poller::FetchSucceeded>(
            [&](const poller::FetchSucceeded& answer) { return isViewOf(answer, observer, 2); }))
            << observer;
    }
    EXPECT_TRUE(two.listsTwoMembers(two.a));
    EXPECT_TRUE(two.listsTwoMembers(two.b));
}

TEST(ObserveSession, PingsANodeOnRequestUnlessTcpOnly) {
    TwoNodes two;
    SessionHarness observing(observerSettings(addressOf(two.a)));
    ASSERT_TRUE(observing.awaitEvent<events::StatusEvaluated>(
        [](const events::StatusEvaluated& now) { return now.status->counts.alive == 2; }));
    ASSERT_TRUE(observing.execute(SetModeCommand{AccessMode::Observe}).ok);
    const swim::CommandResult acked = observing.execute(PingCommand{"two"});
    EXPECT_TRUE(acked.ok);
    EXPECT_NE(acked.text.find("Ack from two (RTT "), std::string::npos);
    EXPECT_EQ(observing.execute(PingCommand{"three"}).text,
              "Cannot ping three: no node has this name");
    ASSERT_TRUE(observing.execute(SetModeCommand{AccessMode::ObserveTcp}).ok);
    EXPECT_NE(observing.execute(PingCommand{"two"}).text.find("TCP only mode"), std::string::npos);
}

TEST(ObserveSession, ListsMembersWithVerdicts) {
    TwoNodes two;
    SessionHarness observing(observerSettings(addressOf(two.a)));
    ASSERT_TRUE(observing.awaitEvent<events::StatusEvaluated>(
        [](const events::StatusEvaluated& now) { return now.status->counts.alive == 2; }));
    EXPECT_EQ(observing.execute(MembersCommand{}).text, "2 nodes: 2 alive");
    const auto* listing = observing.awaitEvent<events::MemberListing>();
    ASSERT_TRUE(listing);
    EXPECT_EQ(listing->members.front().name(), "one");
    EXPECT_EQ(listing->members.front().state, swim::State::Alive);
}

/// Returns a history in which one member has been dead for a minute.
diagnosis::HistoryRestored makeHistory(const std::string& name, const std::string& address) {
    const base::WallTime then = std::chrono::system_clock::now() - std::chrono::minutes(1);
    return {{{name, *base::Endpoint::parse(address), diagnosis::Verdict::Dead, then}}};
}

TEST(ObserveSession, AcknowledgesADeadNodeFromTheHistory) {
    SessionHarness survivor(memberSettings("stays"));
    LiveSettings settings = observerSettings(addressOf(survivor));
    SessionHarness observing(settings, {.history = makeHistory("gone", "127.0.0.1:1")});
    const auto isDead = [](bool acknowledged) {
        return [=](const events::StatusEvaluated& now) {
            const diagnosis::MemberStatus* stopped = now.status->find("gone");
            return now.status->find("stays") && stopped &&
                   stopped->verdict() == diagnosis::Verdict::Dead &&
                   stopped->isAcknowledged() == acknowledged;
        };
    };
    EXPECT_TRUE(observing.awaitEvent<events::StatusEvaluated>(isDead(false)));
    EXPECT_FALSE(observing.execute(AcknowledgeCommand{"stays"}).ok);
    EXPECT_TRUE(observing.execute(AcknowledgeCommand{"gone"}).ok);
    EXPECT_TRUE(observing.awaitEvent<events::StatusEvaluated>(isDead(true)));
    EXPECT_TRUE(observing.execute(AcknowledgeCommand{"gone", /*acknowledged=*/false}).ok);
    observing.end();
}

TEST(ObserveSession, RejectsCommandsThatNeedLocalNode) {
    TwoNodes two;
    SessionHarness observing(observerSettings(addressOf(two.a)));
    for (const SessionCommand& command :
         {SessionCommand(UserEventCommand{"deploy", base::toBytes("x")}),
          SessionCommand(BroadcastCommand{base::toBytes("x")}), SessionCommand(SetMetaCommand{})}) {
        const swim::CommandResult result = observing.execute(command);
        EXPECT_FALSE(result.ok);
        EXPECT_NE(result.text.find("requires Join mode"), std::string::npos);
    }
    EXPECT_TRUE(observing.execute(LeaveCommand{}).ok);
}

TEST(ObserveSession, TcpOnlyModeConfirmsMeasurementOnce) {
    TwoNodes two;
    SessionHarness observing(observerSettings(addressOf(two.a)));
    ASSERT_TRUE(observing.awaitEvent<events::StatusEvaluated>(
        [](const events::StatusEvaluated& now) { return now.status->counts.alive == 2; }));
    const swim::CommandResult question = observing.execute(ConnectivityCommand{});
    EXPECT_FALSE(question.ok);
    EXPECT_NE(question.text.find("4 UDP packets to 2 nodes"), std::string::npos) << question.text;
    EXPECT_TRUE(observing.execute(ConnectivityCommand{/*confirmed=*/true}).ok);
    EXPECT_TRUE(observing.execute(ConnectivityCommand{}).ok);
}

TEST(ObserveSession, ConnectionStateShowsRunningMeasurement) {
    TwoNodes two;
    SessionHarness observing(observerSettings(addressOf(two.a)));
    ASSERT_TRUE(observing.awaitEvent<events::StatusEvaluated>(
        [](const events::StatusEvaluated& now) { return now.status->counts.alive == 2; }));
    observing.clearEvents();
    EXPECT_TRUE(observing.execute(ConnectivityCommand{/*confirmed=*/true}).ok);
    const auto measures = [](std::uint32_t members) {
        return [=](const events::ConnectionState& state) { return state.measuredNodes == members; };
    };
    EXPECT_TRUE(observing.awaitEvent<events::ConnectionState>(measures(2)));
    EXPECT_TRUE(observing.awaitEvent<events::ConnectionState>(measures(0)));
}

TEST(ObserveSession, UsesTheKeyThatTheNodeAccepts) {
    LiveSettings locked = memberSettings("locked");
    locked.keys = {base::Bytes(16, 2)};
    SessionHarness node(locked);
    LiveSettings settings = observerSettings(addressOf(node));
    settings.keys = {base::Bytes(16, 1), base::Bytes(16, 2)};
    SessionHarness observing(settings);
    for (std::size_t rounds = 0; rounds < 3; ++rounds) {
        ASSERT_TRUE(observing.awaitEvent<poller::FetchSucceeded>(
            [](const poller::FetchSucceeded& answer) { return isViewOf(answer, "locked", 1); }));
    }
}

TEST(ObserveSession, DiagnosesUnresponsiveSeed) {
    SessionHarness stopped(memberSettings("gone"));
    const std::string address = addressOf(stopped);
    stopped.end();
    SessionHarness observing(observerSettings(address));
    const auto* event = observing.awaitEvent<events::EndpointDiagnosed>();
    ASSERT_TRUE(event);
    EXPECT_EQ(event->finding->cause, diagnosis::CauseCode::NothingListens);
    EXPECT_FALSE(event->finding->text.empty());
}

TEST(ObserveSession, RejectsInvalidSetting) {
    LiveSettings settings = observerSettings("127.0.0.1:1");
    settings.app = "klingon";
    SessionHarness refused(settings);
    EXPECT_NE(refused.error.find("klingon"), std::string::npos);
}

TEST(ObserveSession, PollsAndPingsOverIpv6) {
    LiveSettings six = memberSettings("six");
    six.bind = "[::1]:0";
    SessionHarness node(six);
    LiveSettings settings = observerSettings(addressOf(node));
    settings.bind.clear();
    settings.mode = AccessMode::Observe;
    SessionHarness observing(settings);
    EXPECT_EQ(observing.awaitEvent<events::SessionStarted>()->address.ip.toString(), "::1");
    EXPECT_TRUE(observing.awaitEvent<poller::PingCompleted>(
        [](const poller::PingCompleted& pinged) { return pinged.node == "six" && pinged.rtt; }));
}

}  // namespace
}  // namespace swimscope::session
