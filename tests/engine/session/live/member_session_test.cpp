#include <algorithm>

#include <gtest/gtest.h>

#include "engine/dialect/dialect.h"
#include "tests/engine/session/live/watching.h"
#include "tests/support/own_host.h"

namespace swimscope::session {
namespace {

LiveSettings joining(LiveSettings settings, Watched& other) {
    settings.seeds = {addressOf(other)};
    return settings;
}

bool isText(const dialect::Message& message, std::string_view text) {
    return base::asText(message.bytes) == text;
}

/// Two members that know each other.
struct Pair {
    explicit Pair(LiveSettings one = member("one"), LiveSettings two = member("two"))
        : a(std::move(one)), b(joining(std::move(two), a)) {
        EXPECT_TRUE(a.awaitNode<swim::Joined>("two"));
        EXPECT_TRUE(b.awaitNode<swim::Joined>("one"));
    }
    Watched a;
    Watched b;
};

TEST(MemberSession, SaysWhoItIsWhenItIsUp) {
    LiveSettings settings = member("solo");
    settings.label = "blue";
    Watched session(settings);
    const auto* started = session.awaitEvent<observe::Started>();
    ASSERT_TRUE(started);
    EXPECT_EQ(started->name, "solo");
    EXPECT_EQ(started->dialect, "plain");
    EXPECT_EQ(started->label, "blue");
    EXPECT_FALSE(started->encrypted);
    EXPECT_NE(started->address.port, 0);
    EXPECT_TRUE(session.awaitNode<swim::Joined>("solo"));
}

TEST(MemberSession, MeetsAnotherAndBothSeeIt) {
    Pair pair;
}

TEST(MemberSession, ReadsLessOftenOnlyWhileNothingIsWrong) {
    using namespace std::chrono_literals;
    LiveSettings settings = member("one");
    settings.every = 100ms;
    settings.restsWhenQuiet = true;
    // With metadata of their own they do not pass for Swimscopes, which are never a finding.
    const auto other = [](const std::string& name) {
        LiveSettings made = member(name);
        made.meta = base::toBytes("other");
        return made;
    };
    Pair pair(settings, other("two"));
    const auto rests = [](const watch::SweepProgress& round) { return round.every == 600ms; };
    ASSERT_TRUE(pair.a.awaitEvent<watch::SweepProgress>(rests));
    // It changes no table any more once it has joined, and answers.
    Watched alike(joining(other("Two"), pair.a));
    ASSERT_TRUE(pair.a.awaitEvent<observe::Concluded>([](const observe::Concluded& concluded) {
        return concluded.status->headline.severity == diagnosis::Severity::Warning;
    }));
    int inARow = 0;
    pair.a.forget();
    EXPECT_TRUE(pair.a.awaitEvent<watch::SweepProgress>([&](const watch::SweepProgress& round) {
        inARow = round.every == 100ms ? inARow + (round.done ? 1 : 0) : 0;
        return inARow == 10;
    }));
    alike.end();
    pair.a.forget();
    EXPECT_TRUE(pair.a.awaitEvent<watch::SweepProgress>(rests));
}

TEST(MemberSession, RoundsThatWereStoppedAtRestDoNotBeginAgainWithNews) {
    using namespace std::chrono_literals;
    LiveSettings settings = member("one");
    settings.every = 100ms;
    settings.restsWhenQuiet = true;
    Pair pair(settings);
    ASSERT_TRUE(pair.a.awaitEvent<watch::SweepProgress>(
        [](const watch::SweepProgress& round) { return round.every == 600ms; }));
    ASSERT_TRUE(pair.a.ask(watch::Command(watch::Stop{})).ok);
    pair.a.forget();
    pair.b.submit(SetMeta{base::toBytes("news")});
    ASSERT_TRUE(pair.a.awaitNode<swim::Updated>("two"));
    ASSERT_TRUE(pair.a.ask(Ping{"two"}).ok);
    EXPECT_TRUE(std::ranges::none_of(pair.a.reports, Watched::find<watch::SweepProgress>));
}

TEST(MemberSession, AtRestItTellsEveryProbeAndAllInOrder) {
    LiveSettings settings = member("one");
    settings.every = std::chrono::milliseconds(500);
    settings.restsWhenQuiet = true;
    Pair pair(settings);
    // Most of these come during the rest.
    std::size_t probes = 0;
    ASSERT_TRUE(
        pair.a.awaitEvent<swim::ProbeAnswered>([&](const auto&) { return ++probes == 12; }));
    pair.a.submit(Health{});
    const auto* figures = pair.a.awaitEvent<observe::NodeFigures>(
        [](const observe::NodeFigures& told) { return told.id != 0; });
    ASSERT_TRUE(figures);
    const std::uint64_t begun = figures->counters->probes;
    auto& reports = pair.a.reports;
    // A status takes the place of one that waits.
    std::erase_if(reports, Watched::find<observe::Concluded>);
    const auto ended = std::count_if(reports.begin(), reports.end(), [](const auto& report) {
        return Watched::find<swim::ProbeAnswered>(report) ||
               Watched::find<swim::ProbeFailed>(report);
    });
    // One may be under way.
    EXPECT_GE(static_cast<std::uint64_t>(ended) + 1, begun);
    EXPECT_TRUE(std::ranges::is_sorted(reports, {}, &observe::Report::instant));
}

TEST(MemberSession, MeetsAnotherOverIpv6) {
    LiveSettings one = member("one");
    one.bind = "[::1]:0";
    LiveSettings two = member("two");
    two.bind = "[::1]:0";
    Pair pair(one, two);
    EXPECT_TRUE(pair.a.ask(Ping{"two"}).ok);
    EXPECT_TRUE(pair.b.ask(Send{"one", base::toBytes("hello")}).ok);
}

TEST(MemberSession, ListensOnSeveralAddresses) {
    LiveSettings one = member("one");
    one.bind += ", 127.0.0.3:0";
    Watched a(one);
    ASSERT_EQ(a.error, "");
    const auto port = a.awaitEvent<observe::Started>()->address.port;
    LiveSettings two = member("two");
    two.seeds = {"127.0.0.3:" + std::to_string(port)};
    Watched b(two);
    EXPECT_TRUE(a.awaitNode<swim::Joined>("two"));
    EXPECT_TRUE(b.awaitNode<swim::Joined>("one"));
    EXPECT_TRUE(a.ask(Ping{"two"}).ok);
    EXPECT_TRUE(b.ask(Ping{"one"}).ok);
}

TEST(MemberSession, KeepsOutWhoeverIsNotAllowed) {
    LiveSettings one = member("one");
    one.allow = {test::ownHost(1) + "/32"};
    Watched a(one);
    LiveSettings two = joining(member("two"), a);
    two.bind = test::anyPort(2);
    Watched b(two);
    ASSERT_TRUE(a.awaitEvent<swim::Rejected>([](const swim::Rejected& r) {
        return r.reason.find(test::ownHost(2) + " is not an allowed address") != std::string::npos;
    }));
    EXPECT_EQ(a.ask(Members{}).text, "1 member: 1 alive");
    one = member("three");
    one.allow = {"10.0.0.0/8"};
    EXPECT_NE(Watched(one).error.find("not in the list of allowed"), std::string::npos);
}

TEST(MemberSession, CarriesMessagesBothWaysReliablyBestEffortAndByGossip) {
    Pair pair;
    EXPECT_TRUE(pair.a.ask(Send{"two", base::toBytes("by stream")}).ok);
    const auto* first =
        pair.b.awaitEvent<dialect::Message>([](const auto& m) { return isText(m, "by stream"); });
    ASSERT_TRUE(first);
    EXPECT_FALSE(first->ours);
    EXPECT_EQ(first->via, swim::Via::Stream);

    EXPECT_TRUE(pair.b.ask(Send{"one", base::toBytes("by packet"), "text/plain", false}).ok);
    const auto* second =
        pair.a.awaitEvent<dialect::Message>([](const auto& m) { return isText(m, "by packet"); });
    ASSERT_TRUE(second);
    EXPECT_EQ(second->via, swim::Via::Packet);

    EXPECT_TRUE(pair.a.ask(Broadcast{base::toBytes("to all")}).ok);
    EXPECT_TRUE(
        pair.b.awaitEvent<dialect::Message>([](const auto& m) { return isText(m, "to all"); }));
}

TEST(MemberSession, CarriesAMegabyteByStream) {
    Pair pair;
    const base::Bytes much(1 << 20, 'x');
    EXPECT_TRUE(pair.a.ask(Send{"two", much}).ok);
    EXPECT_TRUE(pair.b.awaitEvent<dialect::Message>(
        [&](const auto& m) { return m.bytes.size() == much.size(); }));
}

TEST(MemberSession, AddsTheEnvelopeOnRequest) {
    Pair pair;
    EXPECT_TRUE(pair.a.ask(Send{"two", base::toBytes("hello"), "", true, /*envelope=*/true}).ok);
    const auto* message =
        pair.b.awaitEvent<dialect::Message>([](const auto& m) { return isText(m, "hello"); });
    ASSERT_TRUE(message);
    EXPECT_TRUE(message->ours);
    EXPECT_EQ(message->sender, "one");
}

TEST(MemberSession, LeavesSoThatTheOtherSeesItAsLeft) {
    Pair pair;
    EXPECT_TRUE(pair.a.ask(Leave{}).ok);
    EXPECT_TRUE(pair.a.awaitEvent<observe::Ended>());
    EXPECT_TRUE(pair.b.awaitNode<swim::Left>("one"));
    EXPECT_FALSE(pair.a.ask(Leave{}).ok);
}

TEST(MemberSession, LooksForASeedAtTheUsualPortWhateverItsOwnIs) {
    Watched solo(member("solo"));
    const swim::Outcome outcome = solo.ask(Join{{"127.0.0.9"}});
    EXPECT_NE(outcome.text.find("127.0.0.9:7946"), std::string::npos) << outcome.text;
}

TEST(MemberSession, LeavesWhenItIsDestroyed) {
    Pair pair;
    pair.a.end();
    EXPECT_TRUE(pair.b.awaitNode<swim::Left>("one"));
}

TEST(MemberSession, MeetsAnotherInTheSerfDialectAndLeavesPolitely) {
    LiveSettings one = member("one");
    one.dialect = "serf";
    one.tags = {{"role", "web"}};
    LiveSettings two = member("two");
    two.dialect = "serf";
    Pair pair(one, two);
    EXPECT_TRUE(pair.a.ask(UserEvent{"deploy", base::toBytes("7")}).ok);
    const auto* event = pair.b.awaitEvent<dialect::UserEvent>();
    ASSERT_TRUE(event);
    EXPECT_EQ(event->name, "deploy");
    EXPECT_TRUE(pair.a.ask(SetTags{{{"role", "db"}}}).ok);
    EXPECT_TRUE(pair.b.awaitEvent<swim::Updated>([](const swim::Updated& e) {
        return dialect::readTags(e.member.identity->meta())["role"] == "db";
    }));
    pair.a.end();
    EXPECT_TRUE(pair.b.awaitNode<swim::Left>("one"));
}

TEST(MemberSession, TalksEncryptedAndWithALabel) {
    LiveSettings one = member("one");
    one.keys = {base::Bytes(16, 7)};
    one.label = "blue";
    LiveSettings two = member("two");
    two.keys = one.keys;
    two.label = one.label;
    Pair pair(one, two);
    EXPECT_TRUE(pair.a.ask(Send{"two", base::toBytes("secret")}).ok);
    EXPECT_TRUE(pair.b.awaitEvent<dialect::Message>());
}

TEST(MemberSession, JoinsWithTheKeyThatIsReadAndSaysSo) {
    const base::Bytes oldKey(16, 7);
    const base::Bytes newKey(16, 8);
    LiveSettings one = member("one");
    one.keys = {newKey};
    Watched a(one);
    LiveSettings two = joining(member("two"), a);
    two.keys = {oldKey, newKey};
    Watched b(two);
    const auto* notice = b.awaitEvent<observe::Notice>([](const observe::Notice& said) {
        return said.severity == observe::Notice::Severity::Warning;
    });
    ASSERT_TRUE(notice);
    EXPECT_EQ(notice->text,
              "'one' reads only the second of our 2 keys, and we encrypt with the first. We go on "
              "with that key.");
    EXPECT_TRUE(b.awaitNode<swim::Joined>("one"));
    EXPECT_TRUE(a.awaitNode<swim::Joined>("two"));
}

TEST(MemberSession, RetriesASeedVisiblyUntilItAnswers) {
    const std::string address = test::closedAddress(2);
    LiveSettings settings = member("late");
    settings.seeds = {address};
    Watched late(settings);
    const auto* notice = late.awaitEvent<observe::Notice>();
    ASSERT_TRUE(notice);
    EXPECT_EQ(notice->severity, observe::Notice::Severity::Warning);
    EXPECT_NE(notice->text.find("Still alone"), std::string::npos) << notice->text;
    EXPECT_NE(notice->text.find("Nothing listens"), std::string::npos) << notice->text;
    LiveSettings seed = member("seed");
    seed.bind = address;
    Watched answering(seed);
    ASSERT_EQ(answering.error, "");
    EXPECT_TRUE(late.awaitNode<swim::Joined>("seed"));
}

/// Waits until the session holds so many members alive, each read by itself.
bool awaitAlive(Watched& session, std::size_t count) {
    return session.awaitEvent<observe::Concluded>([&](const observe::Concluded& now) {
        const diagnosis::ClusterStatus& status = *now.status;
        return status.counts.alive == count && status.opinions.presentObservers() == count;
    }) != nullptr;
}

TEST(MemberSession, KnowsWhatAWatcherKnows) {
    Pair pair;
    EXPECT_TRUE(awaitAlive(pair.a, 2));
    EXPECT_TRUE(awaitAlive(pair.b, 2));
    EXPECT_TRUE(pair.a.ask(watch::Command(watch::Peek{addressOf(pair.b)})).ok);
    EXPECT_TRUE(pair.a.awaitEvent<observe::Roster>(
        [](const observe::Roster& table) { return table.id != 0 && table.members.size() == 2; }));
    EXPECT_TRUE(pair.a.ask(watch::Command(watch::Stop{})).ok);
}

TEST(MemberSession, ReadsOnWhenTheKeysChange) {
    LiveSettings one = member("one");
    one.keys = {base::Bytes(16, 7)};
    one.every = std::chrono::milliseconds(500);
    LiveSettings two = member("two");
    two.keys = one.keys;
    Pair pair(one, two);
    ASSERT_TRUE(awaitAlive(pair.a, 2));
    const base::Bytes fresh(32, 8);
    for (const Keys::Action action : {Keys::Action::Add, Keys::Action::Use}) {
        EXPECT_TRUE(pair.b.ask(Keys{action, fresh}).ok);
        EXPECT_TRUE(pair.a.ask(Keys{action, fresh}).ok);
    }
    for (Watched* session : {&pair.a, &pair.b}) {
        EXPECT_TRUE(session->ask(Keys{Keys::Action::Remove, one.keys.front()}).ok);
    }
    EXPECT_TRUE(pair.a.awaitEvent<observe::NodeFigures>());
    pair.a.forget();
    EXPECT_TRUE(pair.a.awaitEvent<watch::SweepProgress>([](const watch::SweepProgress& progress) {
        return progress.done && progress.answered == 2;
    }));
}

TEST(MemberSession, RefusesWhatCannotWorkInOneSentence) {
    Watched first(member("first"));
    LiveSettings taken = member("second");
    taken.bind = addressOf(first);
    EXPECT_EQ(Watched(taken).error, taken.bind + " is in use by another program");
    LiveSettings badKey = member("second");
    badKey.keys = {base::Bytes(5, 1)};
    EXPECT_EQ(Watched(badKey).error, "a gossip key has 16, 24 or 32 bytes, this one has 5");
}

TEST(MemberSession, ReportsTrafficWhileThereIsSome) {
    Pair pair;
    const auto* traffic = pair.a.awaitEvent<observe::NodeFigures>(
        [](const observe::NodeFigures& t) { return t.counters->packetsIn > 0; });
    ASSERT_TRUE(traffic);
    EXPECT_EQ(traffic->dropped, 0u);
}

}  // namespace
}  // namespace swimscope::session
