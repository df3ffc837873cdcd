#include "engine/diagnosis/accusations.h"

#include <gtest/gtest.h>

#include "tests/support/record_story.h"

namespace swimscope::diagnosis {
namespace {

using namespace std::chrono_literals;
using test::aliveNews;
using test::death;
using test::memberNames;
using test::Story;
using test::suspicion;
using test::ViewBuilder;

const MemberStatus& statusOf(Story& story, const std::string& name) {
    return *story.status().find(name);
}

TEST(Accusations, TablesShowWhoNoticedFirst) {
    Story story;
    const auto all = memberNames("a", 4);
    story.sweep(all).wait(2s);
    story.sees(ViewBuilder("a-01").alive("a-01").alive("a-02").alive("a-03").alive("a-04"));
    story.sees(ViewBuilder("a-02").alive("a-01").alive("a-02").alive("a-03").suspect("a-04"));
    ASSERT_TRUE(statusOf(story, "a-04").past()->noticedFirst);
    EXPECT_EQ(statusOf(story, "a-04").past()->noticedFirst->who, "a-02");
    EXPECT_FALSE(statusOf(story, "a-04").past()->noticedFirst->told);
}

TEST(Accusations, NobodyKnowsWhoWasFirstWhenItWasSoBefore) {
    Story story;
    story.sweep(memberNames("a", 3), [](ViewBuilder& view) { view.dead("x"); });
    EXPECT_FALSE(statusOf(story, "x").past()->noticedFirst);
}

TEST(Accusations, GossipNamesTheAccuserBeforeAnyTable) {
    Story story;
    story.sweep(memberNames("a", 4)).wait(1s);
    story.hear(suspicion("a-02", "a-04", "a-02"));
    story.hear(suspicion("a-03", "a-04", "a-01"));
    EXPECT_EQ(story.text(CauseCode::Doubted),
              "a-04 is suspected by a-02 and a-03, as gossip has it");
    EXPECT_EQ(statusOf(story, "a-04").accusers(), (std::vector<std::string>{"a-02", "a-03"}));
}

TEST(Accusations, WhoBeganAnewAccusesNobodyOfWhatItSaidBefore) {
    Story story;
    const auto all = memberNames("a", 4);
    story.sweep(all).wait(1s);
    story.hear(suspicion("a-02", "a-04", "a-02"));
    story.hear(suspicion("a-03", "a-04", "a-03"));
    ASSERT_EQ(statusOf(story, "a-04").accusers().size(), 2u);
    story.wait(1s);
    story.sees(ViewBuilder("a-02").alive("a-01").alive("a-02").alive("a-03").alive("a-04"));
    EXPECT_EQ(statusOf(story, "a-04").accusers(), std::vector<std::string>{"a-03"});
    story.sees(ViewBuilder("a-03").alive("a-01").alive("a-02").alive("a-03").alive("a-04"));
    EXPECT_TRUE(statusOf(story, "a-04").accusers().empty());
}

std::string standingText(const Accused& accused) {
    std::string text = accused.node + ":";
    for (const Accusation& one : accused.accusations) {
        const char* hand = one.hand == Hand::First    ? " first"
                           : one.hand == Hand::Retold ? " retold"
                                                      : " second";
        text += " " + one.accuser + hand + (one.dead ? " dead" : "");
    }
    return text;
}

TEST(Accusations, WhatStandsIsToldWhenItChangesFirstHandFirst) {
    Story story;
    story.sweep(memberNames("a", 4)).wait(1s);
    EXPECT_TRUE(story.record().takeAccused().empty());
    story.hear(suspicion("a-03", "a-04", "a-01"));
    story.hear(suspicion("a-02", "a-04", "a-02"));
    auto accused = story.record().takeAccused();
    ASSERT_EQ(accused.size(), 1u);
    EXPECT_EQ(standingText(accused[0]), "a-04: a-02 first a-03 retold");
    story.hear(suspicion("a-02", "a-04", "a-01"));
    EXPECT_TRUE(story.record().takeAccused().empty());
    story.hear(death("a-03", "a-04", "a-03"));
    accused = story.record().takeAccused();
    ASSERT_EQ(accused.size(), 1u);
    EXPECT_EQ(standingText(accused[0]), "a-04: a-03 first dead a-02 first");
    story.hear(aliveNews("a-04", "a-01", 2));
    accused = story.record().takeAccused();
    ASSERT_EQ(accused.size(), 1u);
    EXPECT_EQ(standingText(accused[0]), "a-04:");
}

TEST(Accusations, OfManyWhoArriveInOneEventThoseWhoAreBackAreAccusedNoMore) {
    Story story;
    story.sweep(memberNames("a", 4)).wait(1s);
    for (const char* victim : {"a-02", "a-03", "a-04"}) {
        story.hear(death("a-01", victim, "a-01"));
    }
    const auto alive = [](const std::string& name, std::uint32_t incarnation) {
        return swim::Member{swim::Identity::of({name}), incarnation, swim::State::Alive, {}};
    };
    const auto isNews = [&](swim::Event event) {
        story.status();
        return story.record().hear(story.now(), event);
    };
    swim::Arrived crowd;
    for (const std::string& name : memberNames("new", 1000)) {
        crowd.members.push_back(alive(name, 1));
    }
    crowd.members.push_back(alive("a-02", 1));
    EXPECT_FALSE(isNews(crowd));
    crowd.members.push_back(alive("a-03", 2));
    EXPECT_TRUE(isNews(crowd));
    EXPECT_TRUE(isNews(swim::Joined{alive("a-04", 2)}));
    EXPECT_EQ(statusOf(story, "a-02").accusers(), std::vector<std::string>{"a-01"});
    EXPECT_TRUE(statusOf(story, "a-03").accusers().empty());
    EXPECT_TRUE(statusOf(story, "a-04").accusers().empty());
}

TEST(Accusations, ARefutedOneIsOver) {
    Story story;
    story.sweep(memberNames("a", 4)).wait(1s);
    story.hear(suspicion("a-02", "a-04", "a-02"));
    story.hear(aliveNews("a-04", "a-01", 2));
    EXPECT_TRUE(story.findings().empty()) << story.all();
    EXPECT_TRUE(statusOf(story, "a-04").accusers().empty());
    story.hear(suspicion("a-03", "a-04", "a-03"));
    EXPECT_TRUE(story.findings().empty()) << "it is older than the refutation";
}

TEST(Accusations, TablesThatWereReadLaterKnowBetter) {
    Story story;
    const auto all = memberNames("a", 4);
    story.sweep(all).wait(1s);
    story.hear(suspicion("a-02", "a-04", "a-02"));
    EXPECT_EQ(story.count(CauseCode::Doubted), 1u);
    story.wait(10s).sweep(all);
    EXPECT_TRUE(story.findings().empty()) << story.all();
}

TEST(Accusations, LeavingIsNone) {
    Story story;
    story.sweep(memberNames("a", 3));
    story.hear(death("a-03", "a-03", "a-01"));
    EXPECT_TRUE(story.findings().empty()) << story.all();
}

TEST(Accusations, OneThatAccusesManyWhoAreAliveIsTheSuspect) {
    Story story;
    const auto all = memberNames("a", 8);
    story.sweep(all).wait(1s);
    for (const char* victim : {"a-02", "a-03", "a-04"}) {
        story.hear(suspicion("a-01", victim, "a-05"));
        story.hear(aliveNews(victim, "a-05", 2));
    }
    story.hear(suspicion("a-07", "a-06", "a-05"));
    story.hear(aliveNews("a-06", "a-05", 2));
    EXPECT_EQ(story.text(CauseCode::FalseAccuser),
              "a-01 doubts members that live: 3 members so far");
    EXPECT_EQ(story.find(CauseCode::FalseAccuser)->nodes[0], "a-01");
}

TEST(Accusations, WhoAccusesTheDeadIsNoSuspect) {
    Story story;
    const auto all = memberNames("a", 8);
    story.sweep(all).wait(1s);
    for (const char* victim : {"a-02", "a-03", "a-04"}) {
        story.hear(suspicion("a-01", victim, "a-05"));
    }
    story.wait(10s);
    for (const char* victim : {"a-02", "a-03", "a-04"}) {
        story.silent(victim, watch::NoAnswer::Refused);
    }
    story.sweep({"a-01", "a-05", "a-06", "a-07", "a-08"},
                [](ViewBuilder& view) { view.dead("a-02").dead("a-03").dead("a-04"); });
    EXPECT_EQ(story.count(CauseCode::FalseAccuser), 0u) << story.all();
    EXPECT_EQ(story.count(CauseCode::Dead), 3u);
}

TEST(Accusations, WhoDoubtedSomebodyWhoWasAwayWasRight) {
    Story story;
    const auto all = memberNames("a", 5);
    story.sweep(all).wait(1s);
    const std::vector<std::string> others{"a-01", "a-02", "a-03", "a-04"};
    const auto doubtful = [](ViewBuilder& view) {
        view.build()->observer == "a-01" ? view.suspect("a-05") : view.alive("a-05");
    };
    for (int round = 0; round < 3; ++round) {
        story.silent("a-05", watch::NoAnswer::TimedOut);
        story.sweep(others, doubtful).wait(5s);
        EXPECT_TRUE(story.status().find("a-05")->past()->away);
    }
    for (int round = 0; round < 4; ++round) {
        story.sweep(all, doubtful).wait(5s);
        EXPECT_EQ(story.count(CauseCode::FalseAccuser), 0u) << story.all();
    }
}

}  // namespace
}  // namespace swimscope::diagnosis
