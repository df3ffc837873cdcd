#include <algorithm>
#include <filesystem>
#include <random>

#include <gtest/gtest.h>

#include "engine/session/live/record_file.h"
#include "tests/engine/session/live/watching.h"

namespace swimscope::session {
namespace {

/// Two members that know each other.
struct Two {
    Two() : a(member("one")), b(joining()) {
        EXPECT_TRUE(a.awaitNode<swim::Joined>("two"));
        EXPECT_TRUE(b.awaitNode<swim::Joined>("one"));
    }
    LiveSettings joining() {
        LiveSettings settings = member("two");
        settings.seeds = {addressOf(a)};
        return settings;
    }
    bool knowsOnlyTwo(Watched& session) {
        session.forget();
        session.ask(Members{});
        const auto* roster = session.awaitEvent<observe::Roster>();
        return roster && roster->members.size() == 2;
    }
    Watched a;
    Watched b;
};

bool saidBy(const watch::Answered& answer, const std::string& observer, std::size_t rows) {
    return answer.view->observer == observer && answer.view->rows.size() == rows &&
           !answer.view->partial;
}

TEST(WatchSession, ReadsEveryMembersTableAndIsListedByNobody) {
    Two two;
    Watched watching(watcher(addressOf(two.a)));
    for (const char* observer : {"one", "two"}) {
        EXPECT_TRUE(watching.awaitEvent<watch::Answered>([&](const watch::Answered& answer) {
            return saidBy(answer, observer, 2);
        })) << observer;
    }
    EXPECT_TRUE(two.knowsOnlyTwo(two.a));
    EXPECT_TRUE(two.knowsOnlyTwo(two.b));
}

TEST(WatchSession, ListsEverybodyByVerdict) {
    Two two;
    Watched watching(watcher(addressOf(two.a)));
    ASSERT_TRUE(watching.awaitEvent<observe::Concluded>(
        [](const observe::Concluded& now) { return now.status->counts.alive == 2; }));
    EXPECT_EQ(watching.ask(Members{}).text, "2 members: 2 alive");
    const auto* roster = watching.awaitEvent<observe::Roster>();
    ASSERT_TRUE(roster);
    EXPECT_EQ(roster->members.front().name(), "one");
    EXPECT_EQ(roster->members.front().state, swim::State::Alive);
}

/// A file in which a member was dead an hour ago.
struct EarlierRecord {
    EarlierRecord(const std::string& name, const std::string& address) {
        const auto then = std::chrono::system_clock::now() - std::chrono::hours(1);
        EXPECT_TRUE(RecordFile(path).write(
            {{name, *base::Endpoint::parse(address), diagnosis::Verdict::Dead, then, then}}));
    }
    ~EarlierRecord() { std::filesystem::remove(path); }
    const std::string path = std::filesystem::temp_directory_path() /
                             ("known-" + std::to_string(std::random_device()()));
};

TEST(WatchSession, AcknowledgesADeadNodeFromTheStateFile) {
    const EarlierRecord record("gone", "127.0.0.1:1");
    Watched stays(member("stays"));
    LiveSettings settings = watcher(addressOf(stays));
    settings.recordFile = record.path;
    Watched watching(settings);
    const auto isDead = [](bool acknowledged) {
        return [=](const observe::Concluded& now) {
            const diagnosis::MemberStatus* gone = now.status->find("gone");
            return now.status->find("stays") && gone &&
                   gone->verdict() == diagnosis::Verdict::Dead &&
                   gone->acknowledged() == acknowledged;
        };
    };
    EXPECT_TRUE(watching.awaitEvent<observe::Concluded>(isDead(false)));
    EXPECT_FALSE(watching.ask(Acknowledge{"stays"}).ok);
    EXPECT_TRUE(watching.ask(Acknowledge{"gone"}).ok);
    EXPECT_TRUE(watching.awaitEvent<observe::Concluded>(isDead(true)));
    EXPECT_TRUE(watching.ask(Acknowledge{"gone", /*acknowledged=*/false}).ok);
    watching.end();
}

TEST(WatchSession, FindsTheOtherSideOfASplitByItsRecord) {
    Watched here(member("here"));
    Watched there(member("there"));
    const EarlierRecord record("there", addressOf(there));
    LiveSettings settings = watcher(addressOf(here));
    settings.recordFile = record.path;
    Watched watching(settings);
    EXPECT_TRUE(watching.awaitEvent<observe::Concluded>([](const observe::Concluded& now) {
        const diagnosis::MemberStatus* member = now.status->find("there");
        return now.status->find("here") && member && member->verdict() == diagnosis::Verdict::Alive;
    }));
    watching.end();
}

TEST(WatchSession, RefusesWhatOnlyAMemberCanDo) {
    Two two;
    Watched watching(watcher(addressOf(two.a)));
    for (const Command& command :
         {Command(Send{"one", base::toBytes("x")}), Command(Broadcast{base::toBytes("x")}),
          Command(Ping{"one"}), Command(SetMeta{})}) {
        const swim::Outcome outcome = watching.ask(command);
        EXPECT_FALSE(outcome.ok);
        EXPECT_NE(outcome.text.find("only a member can do that"), std::string::npos);
    }
    EXPECT_TRUE(watching.ask(Leave{}).ok);
}

TEST(WatchSession, WhoOnlyPeeksIsAskedOnceBeforeLinksAreMeasured) {
    Two two;
    Watched watching(watcher(addressOf(two.a)));
    ASSERT_TRUE(watching.awaitEvent<observe::Concluded>(
        [](const observe::Concluded& now) { return now.status->counts.alive == 2; }));
    const swim::Outcome question = watching.ask(MeasureLinks{});
    EXPECT_FALSE(question.ok);
    EXPECT_NE(question.text.find("4 datagrams to 2 members"), std::string::npos) << question.text;
    EXPECT_TRUE(watching.ask(MeasureLinks{/*agreed=*/true}).ok);
    EXPECT_TRUE(watching.ask(MeasureLinks{}).ok);
}

TEST(WatchSession, SaysWhatIsSentWhileLinksAreMeasured) {
    Two two;
    Watched watching(watcher(addressOf(two.a)));
    ASSERT_TRUE(watching.awaitEvent<observe::Concluded>(
        [](const observe::Concluded& now) { return now.status->counts.alive == 2; }));
    watching.forget();
    EXPECT_TRUE(watching.ask(MeasureLinks{/*agreed=*/true}).ok);
    const auto measures = [](std::uint32_t members) {
        return [=](const observe::ContactState& state) { return state.measured == members; };
    };
    EXPECT_TRUE(watching.awaitEvent<observe::ContactState>(measures(2)));
    EXPECT_TRUE(watching.awaitEvent<observe::ContactState>(measures(0)));
}

TEST(WatchSession, WhoTapsByHandIsAtTap) {
    Watched one(member("one"));
    Watched watching(watcher(addressOf(one)));
    const auto isAt = [](ContactLevel level) {
        return [=](const observe::ContactState& state) { return state.level == level; };
    };
    EXPECT_TRUE(watching.ask(watch::Command(watch::Tap{})).ok);
    EXPECT_TRUE(watching.awaitEvent<observe::ContactState>(isAt(ContactLevel::Tap)));
    watching.forget();
    EXPECT_TRUE(watching.ask(watch::Command(watch::Tap{-1})).ok);
    EXPECT_TRUE(watching.awaitEvent<observe::ContactState>(isAt(ContactLevel::Peek)));
}

TEST(WatchSession, GoesOnWithTheKeyThatMembersReadAndSaysSoOnce) {
    LiveSettings locked = member("locked");
    locked.keys = {base::Bytes(16, 2)};
    Watched one(locked);
    LiveSettings settings = watcher(addressOf(one));
    settings.keys = {base::Bytes(16, 1), base::Bytes(16, 2)};
    Watched watching(settings);
    for (std::size_t rounds = 0; rounds < 3; ++rounds) {
        ASSERT_TRUE(watching.awaitEvent<watch::Answered>(
            [](const watch::Answered& answer) { return saidBy(answer, "locked", 1); }));
    }
    const auto notices =
        std::count_if(watching.reports.begin(), watching.reports.end(), [](const auto& report) {
            const auto* notice = Watched::find<observe::Notice>(report);
            return notice && notice->text.find("We go on with that key") != std::string::npos;
        });
    EXPECT_EQ(notices, 1);
    EXPECT_TRUE(watching.awaitEvent<observe::Diagnosed>()->mended);
}

TEST(WatchSession, SaysOnceWhyNobodyAnswers) {
    Watched gone(member("gone"));
    const std::string address = addressOf(gone);
    gone.end();
    Watched watching(watcher(address));
    const auto* told = watching.awaitEvent<observe::Diagnosed>();
    ASSERT_TRUE(told);
    EXPECT_EQ(told->finding->cause, diagnosis::CauseCode::NothingListens);
    EXPECT_FALSE(told->finding->text.empty());
}

TEST(WatchSession, AWrongSettingIsOneSentence) {
    LiveSettings settings = watcher("127.0.0.1:1");
    settings.dialect = "klingon";
    Watched refused(settings);
    EXPECT_NE(refused.error.find("klingon"), std::string::npos);
}

TEST(WatchSession, ExaminesASeedThatIsSilentWhileOthersAnswer) {
    Two two;
    Watched gone(member("gone"));
    const std::string nobody = addressOf(gone);
    gone.end();
    LiveSettings settings = watcher(addressOf(two.a));
    settings.seeds.push_back(nobody);
    Watched watching(settings);
    const auto* told = watching.awaitEvent<observe::Diagnosed>();
    ASSERT_TRUE(told);
    EXPECT_EQ(told->finding->address.toString(), nobody);
}

TEST(WatchSession, ReadsIpv6MembersAndIsReachableThere) {
    LiveSettings six = member("six");
    six.bind = "[::1]:0";
    Watched one(six);
    LiveSettings settings = watcher(addressOf(one));
    settings.bind.clear();
    settings.contact = ContactLevel::Tap;
    Watched watching(settings);
    EXPECT_EQ(watching.awaitEvent<observe::Started>()->address.ip.toString(), "::1");
    EXPECT_TRUE(watching.awaitEvent<watch::Pinged>(
        [](const watch::Pinged& pinged) { return pinged.node == "six" && pinged.rtt; }));
    EXPECT_TRUE(watching.ask(watch::Command(watch::Tap{-1})).ok);
}

}  // namespace
}  // namespace swimscope::session
