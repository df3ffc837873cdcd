// The contact level changes while the session runs, and the session keeps its contact by itself.
#include <gtest/gtest.h>

#include "engine/dialect/dialect.h"
#include "engine/session/settings.h"
#include "tests/engine/session/live/watching.h"

namespace swimscope::session {
namespace {

using Kind = observe::ContactState::Kind;

bool reaches(Watched& session, Kind kind) {
    return session.awaitEvent<observe::ContactState>([kind](const observe::ContactState& state) {
        return state.kind == kind;
    }) != nullptr;
}

bool isAtLast(Watched& session, Kind kind) {
    return session.awaitLast<observe::ContactState>(
        [kind](const observe::ContactState& state) { return state.kind == kind; });
}

LiveSettings reader(Watched& at) {
    LiveSettings settings = watcher(addressOf(at));
    settings.name = "guest";
    settings.timing = swim::Timing::Local;
    return settings;
}

TEST(LiveSession, JoinsAndLeavesWhileItReads) {
    Watched host(member("host"));
    Watched guest(reader(host));
    ASSERT_TRUE(reaches(guest, Kind::Reading));
    ASSERT_TRUE(guest.awaitEvent<watch::Answered>());
    EXPECT_TRUE(guest.ask(SetContact{ContactLevel::Join}).ok);
    EXPECT_TRUE(host.awaitNode<swim::Joined>("guest"));
    EXPECT_TRUE(reaches(guest, Kind::Joined));
    EXPECT_TRUE(guest.ask(Send{"host", base::toBytes("hello")}).ok);
    guest.forget();
    EXPECT_TRUE(guest.ask(SetContact{ContactLevel::Tap}).ok);
    EXPECT_TRUE(host.awaitNode<swim::Left>("guest"));
    EXPECT_TRUE(reaches(guest, Kind::Reading));
    // What was learnt is still known, and reading goes on.
    EXPECT_TRUE(guest.awaitEvent<watch::Answered>());
    EXPECT_FALSE(guest.ask(Send{"host", base::toBytes("hello")}).ok);
}

TEST(LiveSession, SaysWhereItStandsWhenAsked) {
    Watched host(member("host"));
    Watched guest(reader(host));
    ASSERT_TRUE(reaches(guest, Kind::Reading));
    EXPECT_TRUE(guest.ask(SetContact{}).text.text().starts_with("peek, reading for "));
    ASSERT_TRUE(guest.ask(SetContact{ContactLevel::Join}).ok);
    ASSERT_TRUE(reaches(guest, Kind::Joined));
    const std::string joined = guest.ask(SetContact{}).text.text();
    EXPECT_TRUE(joined.starts_with("join, joined for ")) << joined;
    EXPECT_TRUE(joined.ends_with("list us as alive.") || joined.ends_with("lists us as alive.") ||
                joined.ends_with("is not measured."))
        << joined;
}

TEST(LiveSession, IsAliveAtItsNewAddressAsSoonAsItJoinsAgain) {
    Watched host(member("host"));
    Watched guest(reader(host));
    ASSERT_TRUE(guest.ask(SetContact{ContactLevel::Join}).ok);
    ASSERT_TRUE(reaches(guest, Kind::Joined));
    ASSERT_TRUE(guest.ask(SetContact{ContactLevel::Peek}).ok);
    ASSERT_TRUE(guest.awaitEvent<observe::Concluded>([](const observe::Concluded& now) {
        const diagnosis::MemberStatus* self = now.status->find("guest");
        return self && self->verdict() == diagnosis::Verdict::Left;
    }));
    guest.forget();
    ASSERT_TRUE(guest.ask(SetContact{ContactLevel::Join}).ok);
    const observe::Started* started = nullptr;
    const observe::Report* first = guest.await([&started](const observe::Report& report) {
        const auto* found = Watched::find<observe::Started>(report);
        started = found ? found : started;
        return started && Watched::find<observe::Concluded>(report);
    });
    ASSERT_TRUE(first);
    const auto* self = Watched::find<observe::Concluded>(*first)->status->find("guest");
    ASSERT_TRUE(self);
    EXPECT_EQ(self->verdict(), diagnosis::Verdict::Alive);
    EXPECT_EQ(self->address(), started->address);
}

TEST(LiveSession, TheLastChosenLevelHoldsThoughWeAreStillLeaving) {
    Watched host(member("host"));
    Watched guest(reader(host));
    ASSERT_TRUE(guest.ask(SetContact{ContactLevel::Join}).ok);
    ASSERT_TRUE(reaches(guest, Kind::Joined));
    guest.forget();
    guest.submit(SetContact{ContactLevel::Peek});
    EXPECT_TRUE(guest.ask(SetContact{ContactLevel::Tap}).ok);
    const auto reads = [](const observe::ContactState& state) {
        return state.kind == Kind::Reading && state.level == ContactLevel::Tap;
    };
    EXPECT_TRUE(guest.awaitEvent<observe::ContactState>(reads));
    ASSERT_TRUE(guest.ask(SetContact{ContactLevel::Join}).ok);
    ASSERT_TRUE(reaches(guest, Kind::Joined));
    host.forget();
    guest.submit(SetContact{ContactLevel::Peek});
    EXPECT_TRUE(guest.ask(SetContact{ContactLevel::Join}).ok);
    EXPECT_TRUE(host.awaitNode<swim::Left>("guest"));
    EXPECT_TRUE(host.awaitNode<swim::Joined>("guest"));
}

TEST(LiveSession, HearsThatItIsListedBeforeTheNextRound) {
    Watched host(member("host"));
    LiveSettings settings = member("guest");
    settings.seeds = {addressOf(host)};
    settings.every = std::chrono::hours(1);
    Watched guest(settings);
    EXPECT_TRUE(reaches(guest, Kind::Joined));
}

/// As an agent of somebody else's product: its metadata do not say that it is one of ours.
LiveSettings agent(const std::string& name) {
    LiveSettings settings = member(name);
    settings.meta = base::toBytes("agent");
    return settings;
}

TEST(LiveSession, AnnouncesNothingUnderANameThatIsTaken) {
    Watched twin(agent("twin"));
    LiveSettings settings = member("twin");
    settings.seeds = {addressOf(twin)};
    Watched another(settings);
    EXPECT_TRUE(another.awaitEvent<observe::Notice>([&](const observe::Notice& notice) {
        return notice.text == "We have not joined, and only read: the name twin is taken by " +
                                  addressOf(twin) + ": join under another name.";
    }));
    EXPECT_TRUE(reaches(another, Kind::Reading));
    const std::string holder = addressOf(twin);
    ASSERT_TRUE(another.awaitLast<observe::Concluded>([&holder](const observe::Concluded& now) {
        const diagnosis::MemberStatus* held = now.status->find("twin");
        return held && held->verdict() == diagnosis::Verdict::Alive && !held->judgement().unread &&
               held->address().toString() == holder;
    }));
    const swim::Outcome outcome = another.ask(SetContact{ContactLevel::Join});
    EXPECT_FALSE(outcome.ok);
    EXPECT_EQ(outcome.text,
              "the name twin is taken by " + addressOf(twin) + ": join under another name");
}

TEST(LiveSession, JoinsWhenAnEarlierStartOfItHasLeft) {
    Watched host(member("host"));
    LiveSettings settings = member("twin");
    settings.seeds = {addressOf(host)};
    Watched earlier(settings);
    ASSERT_TRUE(reaches(earlier, Kind::Joined));
    Watched later(settings);
    ASSERT_TRUE(reaches(later, Kind::Reading));
    earlier.end();
    EXPECT_TRUE(reaches(later, Kind::Joined));
}

TEST(LiveSession, AnnouncesItsTagsEachTimeItJoins) {
    Watched host(member("host"));
    Watched guest(reader(host));
    ASSERT_TRUE(guest.ask(SetContact{ContactLevel::Join}).ok);
    ASSERT_TRUE(reaches(guest, Kind::Joined));
    ASSERT_TRUE(guest.ask(SetTags{{{"role", "db"}}}).ok);
    ASSERT_TRUE(guest.ask(SetContact{ContactLevel::Peek}).ok);
    ASSERT_TRUE(host.awaitNode<swim::Left>("guest"));
    host.forget();
    ASSERT_TRUE(guest.ask(SetContact{ContactLevel::Join}).ok);
    EXPECT_TRUE(host.awaitEvent<swim::Joined>([](const swim::Joined& event) {
        return dialect::readTags(event.member.identity->meta()).contains("role");
    }));
}

TEST(LiveSession, AddsASuffixWhenTheDefaultNameIsInUse) {
    const std::string host = checkSettings(member(""))->given.name;
    Watched holder(agent(host));
    Watched seed(agent("seed"));
    ASSERT_TRUE(seed.ask(Join{{addressOf(holder)}}).ok);
    LiveSettings settings = member("");
    settings.seeds = {addressOf(seed)};
    Watched guest(settings);
    EXPECT_TRUE(holder.awaitNode<swim::Joined>(host + "-2"));
    EXPECT_TRUE(reaches(guest, Kind::Joined));
}

/// An agent of Serf that is alone with a namesake would end itself.
TEST(LiveSession, JoinsThroughNobodyWhoHasItsName) {
    Watched holder(agent("twin"));
    Watched guest(member("twin"));
    const swim::Outcome outcome = guest.ask(Join{{addressOf(holder)}});
    EXPECT_FALSE(outcome.ok);
    EXPECT_NE(outcome.text.find(addressOf(holder)), std::string::npos) << outcome.text;
}

TEST(LiveSession, WarnsAboutTheConsulClientRole) {
    const auto isWarning = [](const observe::Notice& notice) {
        return notice.text.find("serfHealth") != std::string::npos;
    };
    LiveSettings settings = member("tagged");
    settings.tags = {{"role", "node"}};
    Watched tagged(settings);
    ASSERT_TRUE(tagged.awaitEvent<observe::Notice>(isWarning));
    tagged.forget();
    ASSERT_TRUE(tagged.ask(SetTags{{{"role", "node"}}}).ok);
    EXPECT_TRUE(tagged.awaitEvent<observe::Notice>(isWarning));

    settings.dialect = "plain";
    EXPECT_FALSE(catalogWarning(settings));
    EXPECT_FALSE(catalogWarning(member("untagged")));
}

TEST(LiveSession, SpeaksWhatTheClusterSpeaks) {
    LiveSettings serf = member("agent");
    serf.dialect = "serf";
    Watched agent(serf);
    LiveSettings settings = member("guest");
    settings.seeds = {addressOf(agent)};
    Watched guest(settings);
    EXPECT_TRUE(guest.awaitEvent<observe::Started>(
        [](const observe::Started& started) { return started.dialect == "serf"; }));
    EXPECT_TRUE(agent.awaitNode<swim::Joined>("guest"));
}

TEST(LiveSession, ComesBackByItselfWhenEverybodyWasGone) {
    auto first = std::make_unique<Watched>(member("first"));
    const std::string address = addressOf(*first);
    LiveSettings settings = member("second");
    settings.seeds = {address};
    Watched second(settings);
    ASSERT_TRUE(reaches(second, Kind::Joined));
    first.reset();
    ASSERT_TRUE(isAtLast(second, Kind::Alone));
    LiveSettings again = member("first");
    again.bind = address;
    Watched back(again);
    ASSERT_EQ(back.error, "");
    EXPECT_TRUE(back.awaitNode<swim::Joined>("second"));
    EXPECT_TRUE(isAtLast(second, Kind::Joined));
}

}  // namespace
}  // namespace swimscope::session
