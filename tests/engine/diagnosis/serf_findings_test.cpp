#include "engine/diagnosis/serf_findings.h"

#include <gtest/gtest.h>

#include "engine/dialect/serf_state_codec.h"
#include "tests/support/record_story.h"

namespace swimscope::diagnosis {
namespace {

using namespace std::chrono_literals;
using test::memberNames;
using test::Story;
using test::sweeps;

base::Bytes serf(std::uint64_t eventClock, std::vector<std::string> left = {},
                 std::vector<std::string> known = {}) {
    dialect::SerfPushPull state;
    state.ltime = 10;
    state.eventLTime = eventClock;
    state.queryLTime = 1;
    for (const std::string& name : left) {
        state.statusLTimes[name] = 5;
    }
    for (const std::string& name : known) {
        state.statusLTimes[name] = 5;
    }
    state.leftMembers = std::move(left);
    return encode(state);
}

TEST(SerfFindings, AClockThatLags) {
    Story story;
    sweeps(story, memberNames("s", 3), 4,
           [](const std::string& observer) { return serf(observer == "s-02" ? 40 : 100); });
    EXPECT_EQ(story.text(CauseCode::StateBehind),
              "s-02's event clock is 60 behind what s-01 had before: it misses user events");
    EXPECT_EQ(story.findings().size(), 1u) << story.all();
}

TEST(SerfFindings, AClockLagsStillWhenItsAgentMissesARound) {
    Story story;
    const auto all = memberNames("s", 3);
    const auto state = [](const std::string& observer) {
        return serf(observer == "s-02" ? 40 : 100);
    };
    sweeps(story, all, 4, state);
    for (int i = 0; i < 5; ++i) {
        sweeps(story, {"s-01", "s-03"}, 1, state);
        EXPECT_EQ(story.count(CauseCode::StateBehind), 1u) << i << story.all();
    }
}

TEST(SerfFindings, AClockLagsForWhoeverLooksSeldom) {
    Story story;
    for (int i = 0; i < 4; ++i) {
        sweeps(story.wait(5min), memberNames("s", 3), 1,
               [](const std::string& observer) { return serf(observer == "s-02" ? 40 : 100); });
    }
    EXPECT_EQ(story.count(CauseCode::StateBehind), 1u) << story.all();
}

TEST(SerfFindings, ClocksThatRunWhileWeAskDoNotLag) {
    Story story;
    std::uint64_t clock = 100;
    sweeps(story, memberNames("s", 3), 6, [&](const std::string&) { return serf(clock += 500); });
    EXPECT_TRUE(story.findings().empty()) << story.all();
}

TEST(SerfFindings, AClusterThatBeganAnewHasOtherClocks) {
    Story story;
    const auto all = memberNames("s", 3);
    sweeps(story, all, 4, [](const std::string&) { return serf(160); });
    sweeps(story, all, 4, [](const std::string&) { return serf(5); });
    EXPECT_EQ(story.count(CauseCode::StateBehind), 0u) << story.all();
}

TEST(SerfFindings, WhoIsRememberedByNobodyIsNoMoreTrouble) {
    Story story;
    const auto all = memberNames("s", 3);
    const auto rounds = [&](int count, const std::vector<std::string>& failed) {
        for (int i = 0; i < count; ++i) {
            story.wait(5s).round(all,
                                 [&](test::ViewBuilder& view) { view.state(serf(5, {}, failed)); });
            story.status();
        }
        return story.count(CauseCode::Dead);
    };
    EXPECT_EQ(rounds(20, {"db-3"}), 1u) << story.all();
    EXPECT_EQ(rounds(2, {}), 1u) << "it may be heard of again: " << story.all();
    EXPECT_EQ(rounds(20, {}), 0u) << story.all();
    EXPECT_EQ(story.status().find("db-3"), nullptr);
    EXPECT_TRUE(story.status().headline.healthy) << story.status().headline.text.english();
}

TEST(SerfFindings, AcknowledgedNodeStaysDeadUntilItReturns) {
    Story story;
    const auto all = memberNames("s", 3);
    const auto rounds = [&](int count) {
        for (int i = 0; i < count; ++i) {
            story.wait(5s).round(
                all, [](test::ViewBuilder& view) { view.state(serf(5, {}, {"db-3"})); });
            story.status();
        }
        return story.count(CauseCode::Dead);
    };
    ASSERT_EQ(rounds(10), 1u) << story.all();
    const auto saved = story.record().save().size();
    ASSERT_TRUE(story.record().acknowledge("db-3", true));
    EXPECT_EQ(rounds(10), 1u) << story.all();
    EXPECT_EQ(story.status().find("db-3")->verdict(), Verdict::Dead);
    EXPECT_EQ(story.status().counts.left, 0u);
    EXPECT_FALSE(story.status().headline.healthy);
    EXPECT_TRUE(story.status().headline.text.english().starts_with("Acknowledged: db-3 is dead"));
    EXPECT_EQ(story.record().save().size(), saved - 1);
    ASSERT_TRUE(story.record().acknowledge("db-3", false));
    EXPECT_EQ(story.status().headline.severity, Severity::Critical);
    EXPECT_FALSE(story.record().acknowledge("db-3", false));
    ASSERT_TRUE(story.record().acknowledge("db-3", true));
    // It is a member again, and is missed when it dies anew.
    const std::vector<std::string> four{"db-3", "s-01", "s-02", "s-03"};
    for (int i = 0; i < 3; ++i) {
        story.wait(5s).round(four).status();
    }
    for (int i = 0; i < 10; ++i) {
        story.wait(5s).silent("db-3", watch::NoAnswer::Refused);
        story.round(all, [](test::ViewBuilder& view) { view.dead("db-3", 2); }).status();
    }
    EXPECT_FALSE(story.status().find("db-3")->acknowledged());
    EXPECT_EQ(story.count(CauseCode::Dead), 1u) << story.all();
}

TEST(SerfFindings, AForceLeftMemberThatOneAgentStillListsAsFailed) {
    Story story;
    const auto all = memberNames("s", 4);
    const auto state = [](const std::string& observer) {
        return observer == "s-03" ? serf(5, {}, {"db-3"}) : serf(5, {"db-3"});
    };
    sweeps(story, all, 1, state);
    EXPECT_TRUE(story.findings().empty()) << "the intent may be on its way: " << story.all();
    sweeps(story, all, 2, state);
    EXPECT_EQ(story.text(CauseCode::Ghost),
              "db-3 has left for 3 agents; s-03 still lists it as failed");
    EXPECT_EQ(story.find(CauseCode::Ghost)->nodes, (std::vector<std::string>{"db-3", "s-03"}));
    EXPECT_EQ(story.find(CauseCode::Ghost)->advice.english(),
              "Check that db-3 is permanently gone. If it is, run force-leave for it on s-03.");
}

TEST(SerfFindings, WhoWasMadeToLeaveIsHeldByTheTablesForAWhile) {
    Story story;
    const auto all = memberNames("s", 3);
    story.sweep(all,
                [](test::ViewBuilder& view) { view.dead("db-3", 2).state(serf(5, {"db-3"})); });
    EXPECT_EQ(story.text(CauseCode::Ghost),
              "db-3 was made to leave; s-01, s-02 and s-03 still have it in the table as dead");
    EXPECT_EQ(story.find(CauseCode::Ghost)->severity, Severity::Info);
    EXPECT_EQ(story.findings().size(), 1u) << story.all();
    story.wait(5s).sweep(all, [](test::ViewBuilder& view) { view.state(serf(5, {"db-3"})); });
    EXPECT_TRUE(story.findings().empty()) << story.all();
}

TEST(SerfFindings, WhatIsLeftOfOurOwnNodeIsNobodysDeath) {
    const auto all = memberNames("s", 2);
    const auto state = [](const std::string&) { return serf(5, {}, {"laptop"}); };
    const auto at = [](const std::string& name, Verdict verdict) {
        return SavedMember{name, test::addressOf(name), verdict, {}, {}};
    };
    const std::chrono::system_clock::time_point wall(1h);
    UnheardNode laptop{at("laptop", Verdict::Dead), {at("s-02", Verdict::Alive)}};
    laptop.node.since = wall - 10min;
    Story story;
    story.record().wall(story.now(), wall);
    story.record().endedUnheard({laptop});
    sweeps(story, all, 2, state);
    const Finding* found = story.find(CauseCode::OwnRemains);
    ASSERT_TRUE(found) << story.all();
    EXPECT_EQ(found->severity, Severity::Info);
    EXPECT_EQ(found->since, base::Instant{} + 100s - 10min);
    EXPECT_EQ(found->advice.english().find("Join once as laptop, and it says its goodbye"), 0u);
    EXPECT_EQ(story.findings().size(), 1u) << story.all();
    EXPECT_TRUE(story.status().headline.healthy);
    Story elsewhere;
    laptop.company = {at("db-1", Verdict::Alive)};
    elsewhere.record().endedUnheard({laptop});
    sweeps(elsewhere, all, 2, state);
    EXPECT_EQ(elsewhere.count(CauseCode::Dead), 1u) << elsewhere.all();
}

}  // namespace
}  // namespace swimscope::diagnosis
