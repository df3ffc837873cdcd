// What an operator is told in situations that clusters really get into.
#include "engine/diagnosis/cluster_record.h"

#include <map>

#include <gtest/gtest.h>

#include "engine/dialect/serf_state_codec.h"
#include "engine/swim/transition.h"
#include "tests/support/record_story.h"

namespace swimscope::diagnosis {
namespace {

using namespace std::chrono_literals;
using test::memberNames;
using test::Story;
using test::ViewBuilder;

const std::vector<std::string> kLeft = {"db-1", "db-2", "db-3", "db-4"};
const std::vector<std::string> kRight = {"web-1", "web-2", "web-3"};

/// Four and three that lost each other; `change` is how one side holds the other.
void split(Story& story, const std::function<void(ViewBuilder&, const std::string&)>& change) {
    for (const auto* side : {&kLeft, &kRight}) {
        const auto& others = side == &kLeft ? kRight : kLeft;
        story.round(*side, [&](ViewBuilder& view) {
            for (const std::string& other : others) {
                change(view, other);
            }
        });
    }
}

TEST(ClusterRecord, AHealthyClusterAnswersAndAgrees) {
    Story story;
    story.round(memberNames("a", 7));
    EXPECT_TRUE(story.findings().empty()) << story.all();
    EXPECT_EQ(story.status().counts.alive, 7u);
    EXPECT_TRUE(story.status().headline.healthy);
    EXPECT_EQ(story.status().headline.text.english(), "All 7 members answer and agree.");
}

TEST(ClusterRecord, AMemberThatWasAlwaysAliveForAllIsDoubtedAsSoonAsSomebodyDoes) {
    Story story;
    const auto verdictWhen = [&story](watch::Belief belief) {
        story.wait(5s).round({"a"}, [belief](ViewBuilder& view) { view.row("b", belief, 1); });
        return story.status().find("b")->verdict();
    };
    for (int i = 0; i < 5; ++i) {
        EXPECT_EQ(verdictWhen(watch::Belief::Alive), Verdict::Alive);
    }
    EXPECT_EQ(verdictWhen(watch::Belief::Suspect), Verdict::Suspect);
    EXPECT_GT(story.status().find("b")->since(), story.now() - 1s);
    EXPECT_EQ(verdictWhen(watch::Belief::Alive), Verdict::Alive);
}

TEST(ClusterRecord, AmongManyWhomAllHoldAliveNewsOfOneAreHeard) {
    Story story;
    story.record().joinedAs("us");
    const auto everybody = [](ViewBuilder& view) {
        for (const std::string& name : memberNames("m", 200)) {
            view.alive(name);
        }
    };
    const auto wait = [&] { story.wait(5s).round({"us"}, everybody); };
    for (int i = 0; i < 3; ++i) {
        wait();
        story.status();
    }
    const MemberStatus calm = story.status().members[7];
    wait();
    EXPECT_EQ(story.status().members[7], calm);

    story.hear(test::suspicion("m-20", "m-50", "m-20"));
    EXPECT_EQ(story.status().find("m-50")->accusers(), std::vector<std::string>{"m-20"});
    story.hear(watch::Pinged{"m-60", test::addressOf("m-60"), 1ms, {}});
    EXPECT_TRUE(story.status().find("m-60")->lastAnswer());
    story.wait(5s).round({"us"}, [&](ViewBuilder& view) {
        everybody(view);
        view.row("m-70", watch::Belief::Suspect, 1).alive("new");
    });
    EXPECT_EQ(story.status().find("m-70")->verdict(), Verdict::Suspect);
    EXPECT_EQ(story.status().find("new")->verdict(), Verdict::Alive);
    EXPECT_TRUE(story.status().find("new")->came());
    EXPECT_EQ(story.status().find("m-60")->verdict(), Verdict::Alive);
    wait();
    EXPECT_EQ(story.status().find("m-70")->verdict(), Verdict::Alive);
}

TEST(ClusterRecord, ASwimscopeThatEndedIsCountedAndNobodyMissesIt) {
    Story story;
    story.round(memberNames("a", 3), [](ViewBuilder& view) {
        view.dead("watcher").tags({{"swimscope", "1"}});
    });
    EXPECT_TRUE(story.findings().empty()) << story.all();
    EXPECT_TRUE(story.status().headline.healthy);
    EXPECT_EQ(story.status().counts.dead, 1u);
    EXPECT_EQ(story.status().headline.text.english(),
              "All 3 members answer and agree. watcher, a Swimscope, ended without leaving.");
}

TEST(ClusterRecord, ADeathThatNobodyCanRefuteIsSaid) {
    Story story;
    const auto all = memberNames("a", 4);
    story.round(all);
    story.wait(5s).round(
        all, [](ViewBuilder& view) { view.row("a-04", watch::Belief::Dead, 0xffffffff); });
    const bool said = story.all().find("no refutation is possible") != std::string::npos;
    EXPECT_TRUE(said) << story.all();
}

TEST(ClusterRecord, WhoHasJustAnsweredIsNeverDead) {
    Story story;
    const auto hold = [](watch::Belief belief) {
        return
            [belief](ViewBuilder& view, const std::string& other) { view.row(other, belief, 1); };
    };
    const auto forget = [](ViewBuilder&, const std::string&) {};
    const std::vector<std::function<void(ViewBuilder&, const std::string&)>> stages = {
        hold(watch::Belief::Suspect), hold(watch::Belief::Dead), forget};
    for (const auto& stage : stages) {
        split(story.wait(5s), stage);
        EXPECT_EQ(story.status().counts.dead, 0u);
        EXPECT_EQ(story.status().counts.all(), 7u);
        ASSERT_EQ(story.findings().size(), 1u) << story.all();
        EXPECT_EQ(story.findings()[0].cause, CauseCode::Split);
        EXPECT_EQ(story.status().islands.size(), 2u);
        EXPECT_EQ(story.status().headline.text.english(),
                  "split in two: db-1, db-2, db-3 and db-4 | web-1, web-2 and web-3");
    }
}

TEST(ClusterRecord, AMemberThatTheClusterHasForgottenIsStillDead) {
    Story story;
    const auto all = memberNames("a", 4);
    story.round(all);
    const std::vector<std::string> rest = memberNames("a", 3);
    for (int i = 0; i < 20; ++i) {
        story.wait(5s).silent("a-04", watch::NoAnswer::Refused).round(rest, [&](ViewBuilder& view) {
            i < 8 ? view.dead("a-04") : view;
        });
        ASSERT_EQ(story.findings().size(), 1u) << i << "\n" << story.all();
        // At first it may be a restart.
        EXPECT_EQ(story.findings()[0].cause, i < 3 ? CauseCode::Restarting : CauseCode::Dead) << i;
        EXPECT_EQ(story.status().counts.dead, 1u) << i;
    }
    EXPECT_TRUE(story.status().find("a-04")->forgottenSince());
}

base::Bytes serfState(const std::vector<std::string>& known) {
    dialect::SerfPushPull state;
    for (const std::string& name : known) {
        state.statusLTimes[name] = 3;
    }
    return dialect::encode(state);
}

TEST(ClusterRecord, SerfsOwnListGivesARowToWhomMemberlistHasForgotten) {
    Story story;
    story.sweep({"n1", "n2"}, [](ViewBuilder& view) { view.state(serfState({"n1", "n2", "n3"})); });
    ASSERT_NE(story.status().find("n3"), nullptr);
    EXPECT_EQ(story.status().find("n3")->verdict(), Verdict::Dead);
    EXPECT_EQ(story.status().find("n3")->serfStatus(), "failed");
    EXPECT_EQ(story.count(CauseCode::Dead), 1u) << story.all();
}

TEST(ClusterRecord, SeveralWhomOnlySerfsListNamesAreDeadAndNoSplit) {
    Story story;
    story.round({"n1", "n2"}, [](ViewBuilder& view) {
        view.state(serfState({"n1", "n2", "n3", "n4", "n5"}));
    });
    EXPECT_EQ(story.count(CauseCode::Split), 0u) << story.all();
    EXPECT_EQ(story.count(CauseCode::Dead), 3u) << story.all();
    EXPECT_EQ(story.status().headline.text.english(), "3 members are dead: n3, n4 and n5");
}

TEST(ClusterRecord, AnAnswerWithoutANameIsNoObserverOnceItsPlaceHasOne) {
    Story story;
    const auto all = memberNames("a", 3);
    const std::string place = "10.9.9.9:7946";
    story.round(all).status();
    story.sees(ViewBuilder("").asked(place).alive("a-01").alive("a-02").alive("a-03"));
    EXPECT_TRUE(story.status().opinions.findObserver(place));
    story.wait(1s).sees(ViewBuilder("a-03").asked(place).alive("a-01").alive("a-02").alive("a-03"));
    EXPECT_FALSE(story.status().opinions.findObserver(place));
    EXPECT_EQ(story.status().opinions.observers().size(), 3u);
}

TEST(ClusterRecord, WhoeverHasOurNameIsTold) {
    Story story;
    story.record().joinedAs("twin");
    story.round({"a", "twin"});
    story.record().hear(story.now(), swim::Event(swim::NameTaken{test::addressOf("twin")}));
    EXPECT_EQ(story.count(CauseCode::SameName), 0u) << "it may be the one that we were before";
    story.record().hear(story.now(), swim::Event(swim::ProbeAnswered{
                                         "twin", swim::ProbeKind::Application, {}, {}}));
    EXPECT_EQ(
        story.text(CauseCode::SameName),
        "the name twin is taken by " + test::addressOf("twin").toString() + ", so nobody lists us");
    story.record().hear(story.now(), swim::Event(swim::NameTaken{}));
    EXPECT_EQ(story.status().counts.all(), 2u);
}

TEST(ClusterRecord, NamesWhatNobodyHereReadsOfAMembersState) {
    Story story;
    story.sweep({"n1", "n2"}, [](ViewBuilder& view) {
        view.state(view.build()->observer == "n1" ? base::toBytes("hello") : base::Bytes());
    });
    EXPECT_EQ(story.status().find("n1")->unreadParts(),
              (std::vector<dialect::UnreadPart>{{"", 5}}));
    EXPECT_TRUE(story.status().find("n2")->unreadParts().empty());
}

TEST(ClusterRecord, TwoClustersAreNoSplitThoughOneOfThemHasADeadMember) {
    Story story;
    story.round({"a1", "a2", "a3"}, [](ViewBuilder& view) {
        view.state(serfState({"a1", "a2", "a3", "a4"}));
    });
    story.round({"b1", "b2"}, [](ViewBuilder& view) { view.state(serfState({"b1", "b2"})); });
    EXPECT_EQ(story.text(CauseCode::Split), "these are 2 clusters that know nothing of each other");
    EXPECT_EQ(story.count(CauseCode::Dead), 1u) << story.all();
}

TEST(ClusterRecord, WhomOneSideOfASplitLostIsNotDeadUntilItWasAsked) {
    Story story;
    story.sweep(kLeft, [](ViewBuilder& view) { view.dead("web-1").dead("web-2"); });
    story.sees(ViewBuilder("web-1")
                   .alive("web-1")
                   .alive("web-2")
                   .dead("db-1")
                   .dead("db-2")
                   .dead("db-3")
                   .dead("db-4"));
    EXPECT_EQ(story.count(CauseCode::Dead), 0u) << story.all();
    EXPECT_GE(story.count(CauseCode::Split) + story.count(CauseCode::CutOff), 1u) << story.all();
}

TEST(ClusterRecord, OurNodeThatNobodyListsYetHidesNobodysAbsence) {
    Story story;
    story.record().joinedAs("us");
    const std::vector<std::string> here = {"n1", "n2", "n3"};
    story.round(here, [](ViewBuilder& view) {
        view.state(serfState({"n1", "n2", "n3", "n4", "n5"}));
    });
    story.sees(ViewBuilder("us").alive("us"));
    EXPECT_EQ(story.findings().size(), 2u) << story.all();
    EXPECT_EQ(story.count(CauseCode::Dead), 2u) << story.all();
    EXPECT_EQ(story.status().headline.nodes, (std::vector<std::string>{"n4", "n5"}));
}

TEST(ClusterRecord, WhoHasJustComeIsNotDeadForThoseWhoHaveNotHeardOfIt) {
    Story story;
    const auto all = memberNames("a", 8);
    story.round(all);
    story.status();
    story.wait(5s).round(all, [](ViewBuilder& view) {
        if (view.build()->observer == "a-01") {
            view.alive("new");
        }
    });
    EXPECT_EQ(story.status().find("new")->verdict(), Verdict::Alive);
    EXPECT_TRUE(story.findings().empty()) << story.all();
}

TEST(ClusterRecord, OneWhoDoubtsManyIsTheCulpritAndTheVictimsAreEvidence) {
    Story story;
    const auto all = memberNames("a", 43);
    story.round(all);
    story.wait(5s).round(all, [&](ViewBuilder& view) {
        if (view.build()->observer == "a-01") {
            for (std::size_t i = 1; i < all.size(); ++i) {
                view.suspect(all[i]);
            }
        }
    });
    ASSERT_EQ(story.findings().size(), 1u) << story.all();
    EXPECT_EQ(story.findings()[0].cause, CauseCode::FalseAccuser);
    EXPECT_EQ(story.findings()[0].nodes[0], "a-01");
    EXPECT_EQ(story.status().counts.alive, 43u);
}

TEST(ClusterRecord, WhenNobodyAnswersWeAreBlindAndNobodyIsDead) {
    Story story;
    const auto all = memberNames("a", 5);
    story.round(all);
    story.wait(5s);
    for (int i = 0; i < 2; ++i) {
        for (const std::string& member : all) {
            story.silent(member, watch::NoAnswer::TimedOut);
        }
    }
    EXPECT_EQ(story.status().counts.unknown, 5u);
    EXPECT_TRUE(story.status().blindSince);
    ASSERT_EQ(story.findings().size(), 1u) << story.all();
    EXPECT_EQ(story.findings()[0].cause, CauseCode::WeAreCutOff);
    story.wait(5s).round(all);
    EXPECT_TRUE(story.findings().empty()) << story.all();
    EXPECT_EQ(story.status().counts.alive, 5u);
    EXPECT_EQ(story.status().past.size(), 1u);
}

TEST(ClusterRecord, WhoSharesOurComputerIsNoWitnessWhileItsNetworkIsDown) {
    Story story;
    const auto all = memberNames("a", 5);
    story.record().liveAt({test::addressOf("a-01").ip});
    story.round(all);
    EXPECT_EQ(story.status().counts.alive, 5u);
    for (int i = 0; i < 4; ++i) {
        story.wait(5s);
        for (const std::string& member : all) {
            if (member != "a-01") {
                story.silent(member, watch::NoAnswer::TimedOut);
            }
        }
        story.round({"a-01"}, [&](ViewBuilder& view) {
            for (std::size_t other = 1; other < all.size(); ++other) {
                view.dead(all[other]);
            }
        });
        story.status();
    }
    EXPECT_TRUE(story.status().blindSince);
    EXPECT_EQ(story.status().counts.dead, 0u);
    ASSERT_EQ(story.findings().size(), 1u) << story.all();
    EXPECT_EQ(story.findings()[0].cause, CauseCode::WeAreCutOff);
    story.wait(5s).round(all);
    EXPECT_EQ(story.status().counts.alive, 5u);
}

TEST(ClusterRecord, WhenTheClustersKeyHasChangedWeAreNotCutOff) {
    Story story;
    const auto all = memberNames("a", 3);
    story.round(all);
    for (int i = 0; i < 3; ++i) {
        story.wait(5s);
        for (const std::string& member : all) {
            story.silent(member, watch::NoAnswer::KeyDiffers);
        }
    }
    ASSERT_EQ(story.findings().size(), 1u) << story.all();
    EXPECT_EQ(story.findings()[0].cause, CauseCode::WrongKey);
    story.wait(5s).round(all);
    EXPECT_TRUE(story.findings().empty()) << story.all();
}

TEST(ClusterRecord, OurOwnFirewallIsNamedAndNobodyElse) {
    Story story;
    story.silent("10.0.0.1:7946", watch::NoAnswer::Forbidden);
    ASSERT_EQ(story.findings().size(), 1u) << story.all();
    EXPECT_EQ(story.findings()[0].cause, CauseCode::OwnFirewall);
}

TEST(ClusterRecord, AFirewallOfOursIsKnownByThePingThatItRefuses) {
    Story story;
    story.sweep({"a", "b"}, [](ViewBuilder& view) { view.alive("c"); });
    story.silent("c", watch::NoAnswer::TimedOut);
    watch::Pinged pinged;
    pinged.node = "c";
    pinged.refused = machine::Failure::Forbidden;
    story.hear(pinged);
    EXPECT_EQ(story.count(CauseCode::OwnFirewall), 1u) << story.all();
    EXPECT_EQ(story.findings().size(), 1u) << story.all();
}

TEST(ClusterRecord, WhatASeedHadBeforeItMovedSaysNothingOfIt) {
    const std::vector<std::string> all{"a", "b", "c"};
    Story story;
    story.round(all);
    story.wait(5s).silent("c", watch::NoAnswer::Refused);
    story.round({"a", "b"}, [](ViewBuilder& view) { view.left("c"); });
    for (int i = 0; i < 20; ++i) {
        story.wait(3s).hear(watch::Unanswered{test::addressOf("c"), "c", base::verbatim("refused"),
                                              watch::NoAnswer::Refused});
        story.round(all, [](ViewBuilder& view) {
            view.alive("c", 3).address("10.9.9.9:7946");
            if (view.build()->observer == "c") {
                view.asked("10.9.9.9:7946");
            }
        });
        EXPECT_EQ(story.count(CauseCode::CrashLoop), 0u) << story.all();
        EXPECT_EQ(story.status().find("c")->verdict(), Verdict::Alive);
    }
    EXPECT_TRUE(story.findings().empty()) << story.all();
}

/// It was restarted before, and that is no news any more.
TEST(ClusterRecord, WhoDiesAfterARestartIsDead) {
    const std::vector<std::string> all = memberNames("k", 5);
    const std::vector<std::string> one{all.front()};
    Story story;
    for (int i = 0; i < 4; ++i) {
        story.wait(5s).round(all);
    }
    story.wait(2s).silent("k-02", watch::NoAnswer::Refused).status();
    for (int i = 0; i < 8; ++i) {
        story.wait(5s).round(all).status();
    }
    for (int i = 0; i < 8; ++i) {
        story.wait(5s);
        for (std::size_t dead = 1; dead < all.size(); ++dead) {
            story.silent(all[dead], watch::NoAnswer::Refused);
        }
        story.round(one, [&](ViewBuilder& view) {
            for (std::size_t dead = 1; dead < all.size(); ++dead) {
                view.dead(all[dead]);
            }
        });
        EXPECT_EQ(story.count(CauseCode::Restarting), 0u) << story.all();
        EXPECT_GT(story.count(CauseCode::Dead), 0u) << story.all();
    }
}

/// Everybody is silent at the same time, again and again.
TEST(ClusterRecord, ThatThisComputersLinkComesAndGoesIsNobodysFault) {
    const std::vector<std::string> all = memberNames("db", 3);
    const auto isUp = [](int second) { return second < 0 || second > 80 || second / 4 % 2 == 0; };
    Story story;
    for (int second = 0; second < 100; ++second) {
        story.wait(1s);
        for (const std::string& name : all) {
            watch::Pinged ping{name, test::addressOf(name), {}, {}};
            if (!isUp(second - 2)) {
                story.hear(ping);
            }
            if (isUp(second)) {
                ping.rtt = 1ms;
                story.hear(ping);
            } else if (second % 5 == 0) {
                story.silent(name, watch::NoAnswer::Unreachable);
            }
        }
        if (isUp(second) && second % 5 == 0) {
            story.round(all);
        }
        story.status();
    }
    for (const diagnosis::Finding& finding : story.findings()) {
        EXPECT_STREQ(diagnosis::causeName(finding.cause), "we-are-cut-off") << story.all();
    }
    for (const std::string& name : all) {
        EXPECT_TRUE(story.status().find(name)->past()->absences.empty()) << name;
        EXPECT_EQ(story.status().find(name)->loss(), 0) << name;
    }
}

TEST(ClusterRecord, WhoWasAwayTwiceLosesNoPings) {
    Story story;
    const auto pings = [&story](int count, bool answered) {
        for (int i = 0; i < count; ++i) {
            watch::Pinged ping{"c", test::addressOf("c"), {}, {}};
            if (answered) {
                ping.rtt = 1ms;
            }
            story.hear(ping);
        }
    };
    story.round({"a", "b", "c"});
    pings(12, /*answered=*/true);
    pings(15, /*answered=*/false);
    pings(12, /*answered=*/true);
    pings(15, /*answered=*/false);
    pings(3, /*answered=*/true);
    story.round({"a", "b", "c"});
    EXPECT_EQ(story.count(CauseCode::Lossy), 0u) << story.all();
    EXPECT_TRUE(story.status().headline.healthy);
}

/// We had joined under a name that somebody else has, and gave up at once.
TEST(ClusterRecord, NothingOfOurNodeIsHeldAgainstWhoeverHasItsName) {
    Story story;
    const auto all = memberNames("a", 3);
    story.round(all);
    story.record().joinedAs("a-01");
    ViewBuilder ours("a-01");
    story.sees(ours.asked("10.9.9.9:7946").alive("a-01", 1).address("10.9.9.9:7946").meta("ours"));
    story.record().left("10.9.9.9:7946");
    for (int i = 0; i < 4; ++i) {
        EXPECT_TRUE(story.findings().empty()) << story.all();
        EXPECT_EQ(story.status().counts.alive, 3u);
        story.wait(5s).round(all);
    }
}

TEST(ClusterRecord, WhoeverCanRefuteIsToldToJoinAndNobodyElse) {
    const auto advice = [](std::uint32_t incarnation) {
        Story story;
        for (int i = 0; i < 12; ++i) {
            story.wait(5s).sees(ViewBuilder("y").alive("a").dead("x", incarnation).alive("y"));
            story.round({"a", "x"}, [](ViewBuilder& view) { view.alive("y"); });
        }
        const diagnosis::Finding* finding = story.find(CauseCode::NeverLearnt);
        return finding ? finding->advice.english() : story.all();
    };
    EXPECT_EQ(advice(100), "Let x join y: it then hears of its death and refutes it.");
    EXPECT_EQ(advice(swim::kLastIncarnation).find("No refutation is possible"), 0u);
}

TEST(ClusterRecord, StreamsOnlyHasABeginningThoughItsTableFailedMeanwhile) {
    Story story;
    const auto losePings = [&story](int count) {
        for (int i = 0; i < count; ++i) {
            story.wait(1s).hear(watch::Pinged{"c", test::addressOf("c"), {}, {}});
        }
    };
    story.round({"a", "b", "c"});
    losePings(8);
    story.round({"a", "b", "c"});
    losePings(8);
    story.silent("c", watch::NoAnswer::TimedOut);
    story.round({"a", "b", "c"});
    EXPECT_EQ(story.count(CauseCode::UdpBlocked), 1u) << story.all();
    EXPECT_NE(story.find(CauseCode::UdpBlocked)->since, base::Instant{});
}

/// Our node is a member beside a, b and c; each round it probes them all, and `probe` says how that
/// of c went.
class JoinedStory : public Story {
public:
    JoinedStory() {
        round({"a", "b", "c"});
        record().joinedAs("us");
    }
    void rounds(int count, const swim::Event& probe) {
        const auto withUs = [](ViewBuilder& view) { view.alive("us"); };
        for (int i = 0; i < count; ++i) {
            wait(5s).round({"a", "b", "c"}, withUs);
            sees(ViewBuilder("us").alive("a").alive("b").alive("c").alive("us"));
            hear(answered("a")).hear(answered("b")).hear(probe);
            if (const auto* how = std::get_if<swim::ProbeAnswered>(&probe);
                how != nullptr && how->kind == swim::ProbeKind::Stream) {
                hear(swim::UdpBlocked{how->node});
            }
        }
    }
    static swim::Event answered(const std::string& node) {
        return swim::ProbeAnswered{node, swim::ProbeKind::Direct, 1ms, {}};
    }
    static swim::Event answered(const std::string& node, swim::ProbeKind kind) {
        return swim::ProbeAnswered{node, kind, std::nullopt, {}};
    }
    std::optional<double> loss() { return status().find("c")->loss(); }
};

TEST(ClusterRecord, OurNodesProbesShowThatUdpIsBlocked) {
    JoinedStory story;
    story.rounds(40, JoinedStory::answered("c"));
    EXPECT_TRUE(story.findings().empty()) << story.all();
    EXPECT_EQ(story.loss(), 0.0);
    story.rounds(8, JoinedStory::answered("c", swim::ProbeKind::Stream));
    EXPECT_EQ(story.text(CauseCode::UdpBlocked),
              "c answers over TCP, but no ping reaches it: UDP is blocked");
    EXPECT_EQ(story.findings().size(), 1u) << story.all();
    EXPECT_EQ(story.loss(), 1.0);
    story.rounds(8, JoinedStory::answered("c"));
    EXPECT_TRUE(story.findings().empty()) << story.all();
    EXPECT_EQ(story.loss(), 0.0);
}

TEST(ClusterRecord, WhenOurOwnUdpOpensAgainThoseNotYetPingedAreNotBlamed) {
    Story story;
    const auto ping = [&story](const std::string& node, std::optional<base::Duration> rtt) {
        story.wait(1s).hear(watch::Pinged{node, test::addressOf(node), rtt, {}});
    };
    const std::vector<std::string> all{"a", "b", "c"};
    for (int i = 0; i < 12; ++i) {
        for (const std::string& node : all) {
            ping(node, i < 2 ? std::optional<base::Duration>(1ms) : std::nullopt);
        }
        story.round(all);
    }
    ASSERT_EQ(story.count(CauseCode::UdpBlocked), 1u) << story.all();
    for (const std::string& node : all) {
        ping(node, 1ms);
        story.round(all);
        EXPECT_EQ(story.all().find("no ping reaches it"), std::string::npos) << story.all();
    }
}

TEST(ClusterRecord, OfThoseWhoAnsweredAndNowRefuseTheProcessesAreToBeLookedAt) {
    const auto advice = [](bool readBefore, watch::NoAnswer how) {
        Story story;
        const auto others = [](ViewBuilder& view) { view.alive("c").alive("d"); };
        readBefore ? story.round({"a", "b", "c", "d"}) : story.round({"a", "b"}, others);
        story.status();
        for (int i = 0; i < 4; ++i) {
            story.wait(5s).silent("c", how).silent("d", how);
            story.round({"a", "b"}, others);
        }
        const Finding* unread = story.find(CauseCode::Unread);
        return unread ? unread->advice.english() : story.all();
    };
    using watch::NoAnswer;
    EXPECT_TRUE(advice(true, NoAnswer::Refused).starts_with("Where 2 of them answered before"));
    EXPECT_TRUE(advice(false, NoAnswer::Refused).starts_with("What they say is not known"));
    EXPECT_TRUE(advice(true, NoAnswer::TimedOut).starts_with("What they say is not known"));
}

TEST(ClusterRecord, WhoseHostRefusesIsNotCalledSilentWhileSomeStillListIt) {
    Story story;
    for (int i = 0; i < 30; ++i) {
        story.wait(5s).silent("c", watch::NoAnswer::Refused);
        story.round({"a", "b"}, [](ViewBuilder& view) { view.row("c", watch::Belief::Dead, 1); });
        story.status();
    }
    story.wait(1s).round(
        {"a"}, [](ViewBuilder& view) { view.alive("b").row("c", watch::Belief::Alive, 2); });
    const Finding* dead = story.find(CauseCode::Dead);
    ASSERT_TRUE(dead) << story.all();
    EXPECT_TRUE(dead->advice.english().starts_with("Start c again, unless it is coming back"));
}

TEST(ClusterRecord, WhoIsReachedByOthersTakesDatagrams) {
    JoinedStory story;
    story.rounds(20, JoinedStory::answered("c", swim::ProbeKind::Indirect));
    EXPECT_EQ(story.count(CauseCode::UdpBlocked), 0u) << story.all();
    EXPECT_EQ(story.loss(), 1.0);
}

/// What a tap has found goes on being measured once we have joined.
TEST(ClusterRecord, JoiningFreezesNoLoss) {
    JoinedStory story;
    for (int i = 0; i < 64; ++i) {
        const auto rtt = i % 3 == 0 ? std::nullopt : std::optional<base::Duration>(1ms);
        story.wait(1s).hear(watch::Pinged{"c", test::addressOf("c"), rtt, {}});
    }
    story.rounds(1, JoinedStory::answered("c"));
    EXPECT_EQ(story.count(CauseCode::Lossy), 1u) << story.all();
    story.rounds(64, JoinedStory::answered("c"));
    EXPECT_TRUE(story.findings().empty()) << story.all();
    EXPECT_EQ(story.loss(), 0.0);
}

TEST(ClusterRecord, WhomNobodyPingsAnyMoreHasNoLoss) {
    Story story;
    const auto pings = [&story](std::optional<base::Duration> rtt) {
        for (int i = 0; i < 40; ++i) {
            story.wait(1s).hear(watch::Pinged{"c", test::addressOf("c"), rtt, {}});
            story.round({"a", "b", "c"});
        }
    };
    const auto peek = [&story] {
        for (int i = 0; i < 130; ++i) {
            story.wait(5s).round({"a", "b", "c"});
        }
    };
    pings(1ms);
    EXPECT_EQ(story.status().find("c")->loss(), 0.0);
    peek();
    EXPECT_FALSE(story.status().find("c")->loss());
    pings(std::nullopt);
    EXPECT_EQ(story.count(CauseCode::UdpBlocked), 1u) << story.all();
    peek();
    EXPECT_TRUE(story.findings().empty()) << story.all();
}

/// The links of a member are shown while its tables come, however many of its pings are lost.
TEST(ClusterRecord, WhoLosesItsPingsHasNotBeenAway) {
    Story story;
    for (int i = 0; i < 10; ++i) {
        for (int ping = 0; ping < 5; ++ping) {
            story.wait(1s).hear(watch::Pinged{"c", test::addressOf("c"), {}, {}});
        }
        story.round({"a", "b", "c"});
    }
    EXPECT_EQ(story.count(CauseCode::UdpBlocked), 1u) << story.all();
    EXPECT_FALSE(story.status().find("c")->linksFrom());
}

/// Whoever joins knows nobody for a moment.
TEST(ClusterRecord, OurOwnEmptyTableMissesNobody) {
    Story story;
    story.round({"a"});
    story.record().joinedAs("us");
    for (int i = 0; i < 5; ++i) {
        story.wait(10s).round({"a"});
        story.sees(ViewBuilder("us").alive("us"));
        EXPECT_EQ(story.status().counts.disputed, 0u) << story.all();
        EXPECT_EQ(story.status().find("a")->past()->denials.size(), 0u);
        EXPECT_FALSE(story.status().find("a")->past()->deniedSince);
        story.sees(ViewBuilder("us").alive("us").alive("a"));
    }
}

/// A process that is let go on answers what waited for it, a ping by stream first.
TEST(ClusterRecord, OneStreamPingAfterAHangIsNoStuckCallback) {
    Story story;
    story.round({"a", "b", "c"});
    const auto ackByStream = [] {
        watch::Pinged ping{"c", test::addressOf("c"), 1ms, {}};
        ping.byStream = true;
        return ping;
    };
    const auto rounds = [&story](int count) {
        for (int i = 0; i < count; ++i) {
            story.wait(5s).round({"a", "b"}, [](ViewBuilder& view) { view.alive("c"); });
            story.silent("c", watch::NoAnswer::Unresponsive);
        }
    };
    rounds(4);
    EXPECT_EQ(story.count(CauseCode::Hung), 1u) << story.all();
    story.hear(ackByStream());
    EXPECT_EQ(story.count(CauseCode::StuckCallback), 0u) << story.all();
    rounds(1);
    story.hear(ackByStream());
    EXPECT_EQ(story.count(CauseCode::StuckCallback), 1u) << story.all();
}

TEST(ClusterRecord, WhoseHostAcceptsConnectionsHangsThoughAllHoldItDead) {
    Story story;
    story.round({"a", "b", "c"});
    for (int i = 0; i < 3; ++i) {
        story.wait(5s)
            .silent("c", watch::NoAnswer::Unresponsive)
            .round({"a", "b"}, [](ViewBuilder& view) { view.dead("c"); });
    }
    ASSERT_EQ(story.findings().size(), 1u) << story.all();
    EXPECT_EQ(story.findings()[0].cause, CauseCode::Hung);
}

TEST(ClusterRecord, SilenceIsNoHealth) {
    Story story;
    story.sweep({"n1", "n2"}, [](ViewBuilder& view) { view.alive("n3"); });
    story.silent("n3", watch::NoAnswer::TimedOut);
    EXPECT_EQ(story.count(CauseCode::Unread), 1u) << story.all();
    EXPECT_FALSE(story.status().headline.healthy);
    EXPECT_TRUE(story.status().find("n3")->judgement().unread);
}

TEST(ClusterRecord, WhoAnswersPingsAndNoStreamsIsNotDead) {
    for (const auto& [how, cause] :
         {std::pair(watch::NoAnswer::Unresponsive, CauseCode::OutOfHandles),
          std::pair(watch::NoAnswer::TimedOut, CauseCode::TcpBlocked)}) {
        Story story;
        story.sweep({"n1", "n2"}, [](ViewBuilder& view) { view.alive("n3"); });
        story.silent("n3", how).wait(1ms);
        story.hear(watch::Pinged{"n3", test::addressOf("n3"), 1ms, {}});
        ASSERT_EQ(story.findings().size(), 1u) << story.all();
        EXPECT_EQ(story.findings()[0].cause, cause);
        EXPECT_FALSE(story.findings()[0].removes);
    }
}

TEST(ClusterRecord, AnAnswerThatNobodyCanNameStandsUnderItsAddress) {
    Story story;
    ViewBuilder view("");
    view.asked("127.0.0.1:9000").alive("m1").alive("m2");
    story.sees(view);
    EXPECT_EQ(story.status().opinions.observers(), std::vector<std::string>{"127.0.0.1:9000"});
    EXPECT_EQ(story.status().counts.alive, 2u);
}

TEST(ClusterRecord, WhatIsOverStaysReadableWithItsEnd) {
    Story story;
    const auto all = memberNames("a", 4);
    story.round(all);
    story.wait(5s).silent("a-04", watch::NoAnswer::Refused).round(memberNames("a", 3));
    EXPECT_EQ(story.count(CauseCode::Dead), 1u) << story.all();
    story.record().takeChanges();
    story.wait(5s).round(all);
    EXPECT_EQ(story.count(CauseCode::Dead), 0u) << story.all();
    ASSERT_EQ(story.status().past.size(), 1u);
    EXPECT_TRUE(story.status().past[0].until);
    std::vector<Change::Kind> kinds;
    for (const Change& change : story.record().takeChanges()) {
        kinds.push_back(change.kind);
    }
    EXPECT_NE(std::find(kinds.begin(), kinds.end(), Change::Kind::FindingEnded), kinds.end());
}

TEST(ClusterRecord, WhoLeftOnPurposeIsNoFinding) {
    Story story;
    story.round(memberNames("a", 4));
    for (int i = 0; i < 30; ++i) {
        story.wait(5s).round(memberNames("a", 3),
                             [&](ViewBuilder& view) { i < 10 ? view.left("a-04") : view; });
        EXPECT_TRUE(story.findings().empty()) << i << "\n" << story.all();
    }
    EXPECT_EQ(story.status().find("a-04"), nullptr);
}

TEST(ClusterRecord, WhoLeftHasLeftThoughNobodyIsThereToTell) {
    Story story;
    const auto all = memberNames("a", 3);
    story.round(all);
    story.wait(5s)
        .silent("a-02", watch::NoAnswer::Refused)
        .silent("a-03", watch::NoAnswer::Refused);
    story.round({"a-01"}, [](ViewBuilder& view) { view.left("a-02").left("a-03"); });
    ASSERT_EQ(story.status().counts.left, 2u);
    for (int i = 0; i < 8; ++i) {
        for (const std::string& gone : all) {
            story.silent(gone, watch::NoAnswer::Refused);
        }
        story.wait(5s).round({});
        EXPECT_EQ(story.status().counts.left, 2u) << i;
        EXPECT_EQ(story.status().counts.dead, 0u) << i;
    }
}

TEST(ClusterRecord, ACrashIsNoRestartThatNeedsNothing) {
    Story story;
    const auto all = memberNames("a", 4);
    story.round(all);
    story.wait(5s).silent("a-04", watch::NoAnswer::Refused);
    story.round(memberNames("a", 3), [](ViewBuilder& view) { view.suspect("a-04"); });
    ASSERT_EQ(story.findings().size(), 1u) << story.all();
    EXPECT_EQ(story.findings()[0].advice.english().find("Nothing needs to be done"),
              std::string::npos);
}

TEST(ClusterRecord, ADoubtAboutWhoHasNotAnsweredSinceDoesNotSayThatItRuns) {
    Story story;
    const auto all = memberNames("a", 4);
    story.round(all).wait(1s).hear(test::suspicion("a-01", "a-04", "a-01"));
    const Finding* doubt = story.find(CauseCode::Doubted);
    ASSERT_NE(doubt, nullptr) << story.all();
    EXPECT_EQ(doubt->advice.english().find("It runs"), std::string::npos);
}

TEST(ClusterRecord, ChangedTagsAreToldFromWhatToWhat) {
    Story story;
    const auto tagged = [](const std::string& version) {
        return [version](ViewBuilder& view) { view.alive("a-01").tags({{"version", version}}); };
    };
    story.round(memberNames("a", 2), tagged("1.2"));
    story.status();
    story.record().takeChanges();
    story.wait(5s).round(memberNames("a", 2), tagged("1.3"));
    story.status();
    const std::vector<Change> changes = story.record().takeChanges();
    ASSERT_EQ(changes.size(), 1u);
    EXPECT_EQ(changes[0].text.english(), "a-01 changed its tags: version from 1.2 to 1.3");
}

TEST(ClusterRecord, WhatAnEarlierStartKnewIsStillKnown) {
    Story story;
    const auto now = std::chrono::system_clock::time_point(1000h);
    story.record().wall(story.now(), now);
    story.record().restore(story.now(),
                           {{"a-02", test::addressOf("a-02"), Verdict::Alive, now - 2h, now - 1h},
                            {"a-03", test::addressOf("a-03"), Verdict::Alive, now - 2h, now - 1h}});
    const base::Instant begun = story.now();
    story.round(memberNames("a", 2));
    EXPECT_GE(story.status().find("a-02")->since(), begun) << "nobody watched before";
    EXPECT_TRUE(story.status().find("a-02")->sinceBefore());
    ASSERT_NE(story.status().find("a-03"), nullptr);
    EXPECT_EQ(story.status().find("a-03")->verdict(), Verdict::Dead);
    EXPECT_EQ(story.count(CauseCode::Dead), 1u) << story.all();
}

TEST(ClusterRecord, OurNodeThatKnowsNobodyCallsNobodyDead) {
    Story story;
    const auto now = std::chrono::system_clock::time_point(1000h);
    story.record().wall(story.now(), now);
    story.record().restore(story.now(),
                           {{"a-01", test::addressOf("a-01"), Verdict::Alive, now - 2h, now - 1h},
                            {"a-02", test::addressOf("a-02"), Verdict::Alive, now - 2h, now - 1h}});
    story.record().joinedAs("us");
    for (int i = 0; i < 4; ++i) {
        story.wait(5s).sees(ViewBuilder("us").alive("us"));
        story.silent("a-01", watch::NoAnswer::KeyDiffers);
        story.silent("a-02", watch::NoAnswer::KeyDiffers);
        EXPECT_EQ(story.status().counts.dead, 0u) << story.all();
        EXPECT_EQ(story.count(CauseCode::Dead), 0u) << story.all();
    }
}

TEST(ClusterRecord, WhoWasNotAskedIsNotSilent) {
    Story story;
    story.sweep({"a-01"}, [](ViewBuilder& view) { view.alive("a-02").alive("a-03"); });
    EXPECT_EQ(story.status().headline.text.english(),
              "1 of 3 members were asked: they answer and agree; the others are not measured.");
}

TEST(ClusterRecord, WhatWasSoWhenWeCameBeganBefore) {
    Story story;
    const auto rest = memberNames("a", 3);
    const auto gone = [](ViewBuilder& view) { view.dead("a-04"); };
    for (int i = 0; i < 12; ++i) {
        story.wait(5s).silent("a-04", watch::NoAnswer::Refused).round(rest, gone);
        const MemberStatus& found = *story.status().find("a-04");
        ASSERT_EQ(found.verdict(), Verdict::Dead) << i;
        EXPECT_TRUE(found.sinceBefore()) << i;
        EXPECT_EQ(found.since(), story.status().find("a-01")->since()) << i;
        EXPECT_TRUE(story.status().find("a-01")->sinceBefore()) << i;
        ASSERT_FALSE(story.findings().empty()) << i;
        EXPECT_TRUE(story.findings()[0].sinceBefore) << i;
        EXPECT_TRUE(story.status().headline.sinceBefore) << i;
    }
}

TEST(ClusterRecord, WhatHappensBeforeOurEyesHasItsTime) {
    Story story;
    const auto rest = memberNames("a", 3);
    story.round(memberNames("a", 4)).status();
    story.wait(5s);
    const base::Instant died = story.now();
    for (int i = 0; i < 12; ++i) {
        story.silent("a-04", watch::NoAnswer::Refused).round(rest, [](ViewBuilder& view) {
            view.dead("a-04");
        });
        const MemberStatus& dead = *story.status().find("a-04");
        EXPECT_FALSE(dead.sinceBefore()) << i;
        EXPECT_LT(dead.since(), died + 1s) << i;
        EXPECT_FALSE(story.status().headline.sinceBefore) << i;
        story.wait(5s);
    }
    story.round(memberNames("a", 5));
    EXPECT_FALSE(story.status().find("a-05")->sinceBefore()) << "it came just now";
    EXPECT_FALSE(story.status().find("a-04")->sinceBefore()) << "it is back since just now";
}

TEST(ClusterRecord, WhatBeganWhileNobodyAnsweredBeganBefore) {
    Story story;
    const auto all = memberNames("a", 4);
    story.round(all).status();
    for (int i = 0; i < 10; ++i) {
        for (const std::string& name : all) {
            story.silent(name, watch::NoAnswer::TimedOut);
        }
        story.wait(5s).round({});
        story.status();
    }
    ASSERT_TRUE(story.status().blindSince);
    story.silent("a-04", watch::NoAnswer::Refused).round(memberNames("a", 3), [](ViewBuilder& v) {
        v.dead("a-04");
    });
    ASSERT_EQ(story.status().find("a-04")->verdict(), Verdict::Dead);
    EXPECT_TRUE(story.status().find("a-04")->sinceBefore());
    EXPECT_FALSE(story.findings().empty());
    EXPECT_TRUE(story.status().headline.sinceBefore);
}

TEST(ClusterRecord, AnEarlierStartKnowsTheTrueTime) {
    for (const bool before : {false, true}) {
        Story story;
        const std::chrono::system_clock::time_point now(1'700'000'000s);
        story.record().wall(story.now(), now);
        story.record().restore(story.now(), {{"a-03", test::addressOf("a-03"), Verdict::Dead,
                                              now - 2h, now - 1h, before}});
        const base::Instant died = story.now() - 2h;
        story.round(memberNames("a", 2), [](ViewBuilder& view) { view.dead("a-03"); });
        EXPECT_EQ(story.status().find("a-03")->since(), died);
        EXPECT_EQ(story.status().find("a-03")->sinceBefore(), before);
        EXPECT_EQ(story.status().headline.since, died);
        EXPECT_EQ(story.status().headline.sinceBefore, before);
        EXPECT_EQ(story.record().save().back().sinceBefore, before);
    }
}

TEST(ClusterRecord, ARollingRestartIsOneInfoWithItsProgress) {
    Story story;
    const auto all = memberNames("a", 20);
    story.round(all);
    for (const std::string& away : all) {
        std::vector<std::string> rest = all;
        std::erase(rest, away);
        story.wait(5s).silent(away, watch::NoAnswer::Refused).round(rest, [&](ViewBuilder& view) {
            view.suspect(away);
        });
        ASSERT_EQ(story.findings().size(), 1u) << story.all();
        EXPECT_EQ(story.findings()[0].cause, CauseCode::Restarting);
        EXPECT_EQ(story.findings()[0].severity, Severity::Info);
        story.wait(5s).round(all);
        ASSERT_EQ(story.findings().size(), 1u) << story.all();
        EXPECT_EQ(story.findings()[0].cause, CauseCode::Restarting);
    }
}

TEST(ClusterRecord, ARollingRestartWithGoodbyesIsOneInfoToo) {
    Story story;
    const auto all = memberNames("a", 6);
    story.round(all);
    std::map<std::string, std::uint32_t> incarnations;
    for (const std::string& one : all) {
        const auto others = [&](ViewBuilder& view) {
            for (const std::string& name : all) {
                view.row(name, name == one ? watch::Belief::Left : watch::Belief::Alive,
                         1 + incarnations[name]);
            }
        };
        std::vector<std::string> rest = all;
        std::erase(rest, one);
        story.wait(5s).silent(one, watch::NoAnswer::Refused).round(rest, others);
        EXPECT_EQ(story.status().counts.left, 1u) << one;
        ++incarnations[one];
        story.wait(5s).round(all, [&](ViewBuilder& view) {
            for (const std::string& name : all) {
                view.alive(name, 1 + incarnations[name]);
            }
        });
        ASSERT_EQ(story.findings().size(), 1u) << one << "\n" << story.all();
        EXPECT_EQ(story.findings()[0].cause, CauseCode::Restarting);
        EXPECT_EQ(story.findings()[0].severity, Severity::Info);
    }
    EXPECT_EQ(story.text(CauseCode::Restarting).rfind("6 members were restarted", 0), 0u)
        << story.all();
}

/// `away` are silent for `rounds` of five seconds, and held dead by the others.
void awayFor(Story& story, const std::vector<std::string>& all,
             const std::vector<std::string>& away, int rounds) {
    std::vector<std::string> rest = all;
    std::erase_if(rest, [&](const std::string& one) {
        return std::find(away.begin(), away.end(), one) != away.end();
    });
    for (int i = 0; i < rounds; ++i) {
        story.wait(5s);
        for (const std::string& one : away) {
            story.silent(one, watch::NoAnswer::Refused);
        }
        story.round(rest, [&](ViewBuilder& view) {
            for (const std::string& one : away) {
                view.dead(one);
            }
        });
        story.status();
    }
}

TEST(ClusterRecord, WhoWereAwayTogetherWereNotRestartedInTurn) {
    Story story;
    const auto all = memberNames("a", 5);
    story.round(all);
    awayFor(story, all, {"a-03", "a-04"}, 8);
    story.wait(5s).round(all).wait(5s).round(all).status();
    awayFor(story, all, {"a-02"}, 5);
    ASSERT_FALSE(story.findings().empty());
    EXPECT_EQ(story.findings()[0].cause, CauseCode::Dead) << story.all();
    EXPECT_EQ(story.findings()[0].nodes[0], "a-02");
}

TEST(ClusterRecord, TheDeadComeBeforeOneThatFlapped) {
    Story story;
    const auto all = memberNames("a", 5);
    story.round(all);
    for (std::uint32_t i = 1; i < 12; ++i) {
        story.wait(5s).round(all, [&](ViewBuilder& view) {
            i % 2 == 1 ? view.suspect("a-05", i) : view.alive("a-05", i);
        });
        story.status();
    }
    ASSERT_EQ(story.count(CauseCode::Flapping), 1u) << story.all();
    awayFor(story, all, {"a-02", "a-03", "a-04", "a-05"}, 4);
    EXPECT_EQ(story.status().headline.text.english().rfind("4 members are dead", 0), 0u)
        << story.all();
    EXPECT_EQ(story.count(CauseCode::Flapping), 0u) << story.all();
    // What is there now is another process.
    for (int i = 0; i < 3; ++i) {
        story.wait(5s).round(all, [](ViewBuilder& view) { view.alive("a-05", 20); });
        EXPECT_EQ(story.count(CauseCode::Flapping), 0u) << story.all();
    }
}

/// Alertmanager takes a new name with each start.
TEST(ClusterRecord, WhoIsListedAnewWhereADeadOneWasIsTheLaterOne) {
    Story story;
    const auto others = memberNames("a", 3);
    const std::string place = "10.9.0.7:9094";
    const auto round = [&](const std::function<void(ViewBuilder&)>& change) {
        story.wait(5s).round(others, change);
    };
    story.sees(ViewBuilder("z-old").asked(place).alive("z-old").address(place).alive("a-01"));
    round([&](ViewBuilder& view) { view.alive("z-old").address(place); });
    story.hear(watch::Unanswered{*base::Endpoint::parse(place), "z-old", base::verbatim("refused"),
                                 watch::NoAnswer::Refused});
    round([&](ViewBuilder& view) { view.dead("z-old").address(place); });
    round([&](ViewBuilder& view) {
        view.dead("z-old").address(place).alive("b-new").address(place);
    });
    EXPECT_NE(story.all().find("z-old was started anew as b-new"), std::string::npos)
        << story.all();
    EXPECT_EQ(story.all().find("b-new was started anew"), std::string::npos) << story.all();
}

/// One computer looks in now and then, each time under another name.
TEST(ClusterRecord, WhoHasLeftSharesNoAddress) {
    const auto others = memberNames("a", 3);
    const std::string place = "10.9.0.9:7946";
    Story story;
    std::uint32_t incarnation = 1;
    for (const char* name : {"alice", "bob", "alice"}) {
        incarnation += 2;
        const auto list = [&](bool here) {
            return [&, here](ViewBuilder& view) {
                for (const char* one : {"alice", "bob"}) {
                    const bool lives = here && std::string_view(one) == name;
                    (lives ? view.alive(one, incarnation) : view.left(one, incarnation - 1))
                        .address(place);
                }
            };
        };
        story.wait(5s);
        ViewBuilder own(name);
        own.asked(place).alive(name, incarnation).address(place).alive("a-01");
        story.sees(own).round(others, list(true));
        EXPECT_EQ(story.count(CauseCode::OneAddressTwoHosts), 0u) << story.all();
        story.wait(5s).round(others, list(false));
    }
}

TEST(ClusterRecord, ANewMachineUnderTheNameOfADeadOneIsRefusedForAWhile) {
    Story story;
    for (int i = 0; i < 3; ++i) {
        story.wait(5s);
        for (const char* one : {"a", "b", "c"}) {
            ViewBuilder view(one);
            view.alive("a").alive("b").alive("c").dead("w").address("10.9.0.5:7946");
            story.sees(view);
        }
        ViewBuilder view("w");
        view.asked("10.9.0.6:7946")
            .alive("a")
            .alive("b")
            .alive("c")
            .alive("w")
            .address("10.9.0.6:7946");
        story.sees(view);
    }
    EXPECT_EQ(story.text(CauseCode::SameName),
              "w runs at 10.9.0.6:7946, and 3 observers refuse it there: they still know its name "
              "at 10.9.0.5:7946, where it is dead")
        << story.all();
    EXPECT_EQ(story.findings().size(), 1u) << story.all();
}

TEST(ClusterRecord, WhoAnswersWhereTheOthersKnowItIsNoNewMachine) {
    Story story;
    for (int i = 0; i < 3; ++i) {
        story.wait(5s);
        for (const char* one : {"a", "b", "c"}) {
            ViewBuilder view(one);
            view.alive("a").alive("b").alive("c").dead("w").address("10.9.0.5:7946");
            story.sees(view);
        }
        ViewBuilder view("w");
        view.asked("10.9.0.5:7946")
            .alive("a")
            .alive("b")
            .alive("c")
            .alive("w")
            .address("192.168.0.6:7946");
        story.sees(view);
    }
    EXPECT_EQ(story.all().find("refuse it there"), std::string::npos) << story.all();
}

TEST(ClusterRecord, RefusesToAcknowledgeALiveNode) {
    Story story;
    const auto all = memberNames("a", 3);
    const auto rounds = [&](watch::Belief belief) {
        for (int i = 0; i < 6; ++i) {
            story.wait(5s).round(all, [&](ViewBuilder& view) { view.row("x", belief, 1); });
            story.status();
        }
    };
    rounds(watch::Belief::Alive);
    EXPECT_FALSE(story.record().acknowledge("x", true));
    EXPECT_FALSE(story.record().acknowledge("unknown", true));
    rounds(watch::Belief::Dead);
    EXPECT_FALSE(story.status().find("x")->acknowledged());
    EXPECT_EQ(story.count(CauseCode::Dead), 1u) << story.all();
}

TEST(ClusterRecord, FindingIsAcknowledgedOnlyWithAllItsDeadNodes) {
    Story story;
    const auto all = memberNames("a", 5);
    for (int i = 0; i < 6; ++i) {
        story.wait(5s).round(all, [](ViewBuilder& view) { view.dead("x", 1).dead("y", 1); });
        story.status();
    }
    ASSERT_EQ(story.findings().size(), 1u) << story.all();
    ASSERT_TRUE(story.record().acknowledge("x", true));
    EXPECT_FALSE(story.status().isAcknowledged(story.findings()[0]));
    ASSERT_TRUE(story.record().acknowledge("y", true));
    EXPECT_TRUE(story.status().isAcknowledged(story.findings()[0]));
}

TEST(ClusterRecord, UnacknowledgedFindingTakesTheHeadline) {
    Story story;
    const auto all = memberNames("a", 5);
    for (int i = 0; i < 6; ++i) {
        story.wait(5s).silent("x", watch::NoAnswer::Refused);
        story.silent("y", watch::NoAnswer::Refused);
        story.round(all, [](ViewBuilder& view) { view.dead("x", 1).dead("y", 1); });
        story.status();
    }
    ASSERT_TRUE(story.record().acknowledge("x", true));
    const Headline headline = story.status().headline;
    EXPECT_EQ(headline.severity, Severity::Critical);
    EXPECT_EQ(headline.nodes, std::vector<std::string>{"y"});
    EXPECT_NE(headline.text.english().find("1 more finding"), std::string::npos);
}

TEST(ClusterRecord, ARestartThatTakesLongIsAWarning) {
    Story story;
    const auto all = memberNames("a", 5);
    story.round(all);
    for (const char* one : {"a-01", "a-02"}) {
        awayFor(story, all, {one}, 6);
        story.wait(5s).round(all).status();
    }
    awayFor(story, all, {"a-03"}, 2);
    EXPECT_EQ(story.findings()[0].severity, Severity::Info) << story.all();
    awayFor(story, all, {"a-03"}, 4);
    EXPECT_EQ(story.findings()[0].cause, CauseCode::Restarting) << story.all();
    EXPECT_EQ(story.findings()[0].severity, Severity::Warning);
    awayFor(story, all, {"a-03"}, 8);
    EXPECT_EQ(story.findings()[0].cause, CauseCode::Dead) << story.all();
}

TEST(ClusterRecord, WhoDoesNotComeBackIsDead) {
    Story story;
    const auto all = memberNames("a", 5);
    story.round(all);
    for (int i = 0; i < 6; ++i) {
        story.wait(5s).silent("a-05", watch::NoAnswer::Refused);
        story.round(memberNames("a", 4), [](ViewBuilder& view) { view.dead("a-05"); });
        story.status();
    }
    ASSERT_EQ(story.findings().size(), 1u) << story.all();
    EXPECT_EQ(story.findings()[0].cause, CauseCode::Dead);
}

TEST(ClusterRecord, OneAddressIsGivenToTwoHosts) {
    Story story;
    for (int i = 0; i < 4; ++i) {
        ViewBuilder view(i % 2 == 0 ? "x" : "y");
        view.asked("10.0.0.7:7946").alive("p");
        view.alive("x").address("10.0.0.7:7946").alive("y").address("10.0.0.7:7946");
        story.wait(2s).sees(view);
    }
    ASSERT_EQ(story.count(CauseCode::OneAddressTwoHosts), 1u) << story.all();
    EXPECT_FALSE(story.find(CauseCode::OneAddressTwoHosts)->removes);
}

TEST(ClusterRecord, TwoThatAdvertiseEachOthersAddressAreNamed) {
    Story story;
    for (const auto& [name, asked] : {std::pair("a", "10.0.0.2:7946"), {"b", "10.0.0.1:7946"}}) {
        ViewBuilder view(name);
        view.asked(asked).alive("a").address("10.0.0.1:7946").alive("b").address("10.0.0.2:7946");
        story.sees(view);
    }
    EXPECT_EQ(story.text(CauseCode::CrossedAddresses),
              "a and b advertise each other's address: swap them");
}

TEST(ClusterRecord, WhoIsDoubtedForItsWrongAddressIsNotCutOff) {
    const std::vector<std::pair<std::string, std::string>> places{
        {"a", "10.0.0.2:7946"}, {"b", "10.0.0.1:7946"}, {"c", "10.0.0.3:7946"}};
    Story story;
    for (const auto& [name, asked] : places) {
        ViewBuilder view(name);
        view.asked(asked);
        for (const auto& [member, address] :
             {std::pair("a", "10.0.0.1:7946"), {"b", "10.0.0.2:7946"}, {"c", "10.0.0.3:7946"}}) {
            const bool apart = (name == "b") != (member == std::string("b"));
            (apart ? view.dead(member) : view.alive(member)).address(address);
        }
        story.sees(view);
    }
    EXPECT_EQ(story.count(CauseCode::CrossedAddresses), 1u) << story.all();
    EXPECT_EQ(story.findings().size(), 1u) << story.all();
}

TEST(ClusterRecord, OneNodeIdAndNamesThatOnlyBytesTellApart) {
    Story story;
    story.sweep({"web-1", "WEB-1"}, [](ViewBuilder& view) {
        for (const char* name : {"web-1", "WEB-1"}) {
            view.alive(name).tags({{"role", "node"}, {"dc", "dc1"}, {"id", "1111-2222"}});
        }
    });
    EXPECT_EQ(story.count(CauseCode::NamesAlike), 1u) << story.all();
    EXPECT_EQ(story.count(CauseCode::SameId), 1u) << story.all();
}

TEST(ClusterRecord, NamesAreComparedByAllThatCanBeSeen) {
    Story different;
    different.sweep({"北京-1", "上海-1"});
    EXPECT_EQ(different.count(CauseCode::NamesAlike), 0u) << different.all();
    Story alike;
    alike.sweep({"北京-1", "北京\u200b-1"});
    EXPECT_EQ(alike.count(CauseCode::NamesAlike), 1u) << alike.all();
}

TEST(ClusterRecord, AnOldOrderToLeaveIsSeenInSerfsTimes) {
    const auto state = [](std::uint64_t timeOfN2) {
        dialect::SerfPushPull made;
        made.statusLTimes = {{"n1", 2}, {"n2", timeOfN2}};
        return dialect::encode(made);
    };
    Story story;
    for (int i = 0; i < 3; ++i) {
        story.wait(5s).sweep({"n1", "n2"}, [&](ViewBuilder& view) {
            view.state(state(view.build()->observer == "n2" ? 3 : 7));
        });
    }
    EXPECT_EQ(story.text(CauseCode::OldOrder),
              "n1 holds an old order that n2 should leave, and calls it leaving though it lives");
}

TEST(ClusterRecord, AnOldOrderStandsWhenATableExchangeHasBroughtItsTime) {
    std::uint64_t atN1 = 7;
    std::uint64_t atN2 = 3;
    Story story;
    const auto rounds = [&] {
        for (int i = 0; i < 3; ++i) {
            story.wait(5s).sweep({"n1", "n2"}, [&](ViewBuilder& view) {
                dialect::SerfPushPull made;
                made.statusLTimes = {{"n1", 2},
                                     {"n2", view.build()->observer == "n2" ? atN2 : atN1}};
                view.state(dialect::encode(made));
            });
        }
        return story.count(CauseCode::OldOrder);
    };
    EXPECT_EQ(rounds(), 1u) << story.all();
    atN2 = 7;
    EXPECT_EQ(rounds(), 1u) << story.all();
    // It joined again.
    atN1 = atN2 = 9;
    EXPECT_EQ(rounds(), 0u) << story.all();
}

TEST(ClusterRecord, AnOldOrderIsSeenInWhateverOrderTheAgentsAnswer) {
    const auto look = [](Story& story) {
        story.sweep({"n1", "n2"}, [](ViewBuilder& view) {
            dialect::SerfPushPull made;
            made.statusLTimes = {{"n1", 2}, {"n2", view.build()->observer == "n2" ? 3u : 7u}};
            view.state(dialect::encode(made));
        });
    };
    Story story;
    look(story);
    // Whoever looks once is told to look again, and then it is plain.
    ASSERT_TRUE(story.status().undecidedUntil);
    look(story.wait(*story.status().undecidedUntil - story.status().at));
    EXPECT_EQ(story.count(CauseCode::OldOrder), 1u) << story.all();
}

TEST(ClusterRecord, AProcessThatComesBackUnderNewNamesIsOneLoop) {
    Story story;
    story.round({"a", "b"});
    for (int life = 0; life < 6; ++life) {
        const std::vector<std::string> now = {"a", "b"};
        story.wait(5s).round(now, [&](ViewBuilder& view) {
            for (int old = 0; old <= life; ++old) {
                view.row("web-" + std::to_string(old),
                         old < life ? watch::Belief::Dead : watch::Belief::Alive, 1);
                view.address("10.0.0.9:7946");
            }
        });
        story.status();
    }
    ASSERT_EQ(story.findings().size(), 1u) << story.all();
    EXPECT_EQ(story.findings()[0].cause, CauseCode::CrashLoop);
}

/// a2 is gone, and at its address sits b3, which came with b1; `more` adds to their tables.
void meetAtTheAddressOfA2(Story& story, const std::function<void(ViewBuilder&)>& more) {
    const auto placed = [](ViewBuilder& view, const char* name, const char* address) {
        view.alive(name).address(address);
    };
    const auto before = [&](ViewBuilder& view) {
        placed(view, "a1", "10.0.0.1:7946");
        placed(view, "a2", "10.0.0.2:7946");
    };
    story.round({"a1", "a2"}, before);
    story.status();
    story.wait(5s).silent("a2", watch::NoAnswer::Refused);
    story.round({"a1"}, before);
    story.status();
    story.wait(5s).round({"a1", "b1", "b3"}, [&](ViewBuilder& view) {
        placed(view, "a1", "10.0.0.1:7946");
        placed(view, "b1", "10.0.0.7:7946");
        placed(view, "b3", "10.0.0.2:7946");
        more(view);
    });
}

TEST(ClusterRecord, TwoClustersThatMeetAtAReusedAddressAreNamed) {
    Story story;
    meetAtTheAddressOfA2(story, [](ViewBuilder& view) {
        view.row("b2", watch::Belief::Dead, 1).address("10.0.0.8:7946");
    });
    EXPECT_EQ(story.text(CauseCode::Merged), "two clusters have become one: a1 and b1 and b3")
        << story.all();
    EXPECT_EQ(story.find(CauseCode::Merged)->severity, Severity::Critical);
}

TEST(ClusterRecord, ANewNameAndAnotherNewcomerAreOnlyPerhapsACluster) {
    Story story;
    meetAtTheAddressOfA2(story, [](ViewBuilder&) {});
    EXPECT_EQ(story.text(CauseCode::Merged),
              "two clusters have probably become one: a1 and b1 and b3")
        << story.all();
    EXPECT_EQ(story.find(CauseCode::Merged)->severity, Severity::Info);
}

TEST(ClusterRecord, WhoRefusesUsAndLivesForTheOthersIsNotDead) {
    Story story;
    const auto listed = [](ViewBuilder& view) { view.alive("c"); };
    for (int i = 0; i < 6; ++i) {
        story.wait(5s).silent("c", watch::NoAnswer::Refused).round({"a", "b"}, listed);
        story.status();
    }
    EXPECT_EQ(story.count(CauseCode::Dead), 0u) << story.all();
    EXPECT_EQ(story.count(CauseCode::Unread), 1u) << story.all();
}

TEST(ClusterRecord, HostsThatRefuseAreReachedSoWeAreNotCutOff) {
    Story story;
    const std::vector<std::string> all = {"a", "b", "c"};
    story.round(all);
    story.status();
    for (int i = 0; i < 4; ++i) {
        story.wait(5s);
        for (const std::string& name : all) {
            story.silent(name, watch::NoAnswer::Refused);
        }
        story.round({});
    }
    EXPECT_EQ(story.count(CauseCode::WeAreCutOff), 0u) << story.all();
    EXPECT_EQ(story.count(CauseCode::Dead), 3u) << story.all();
}

TEST(ClusterRecord, WhoAnswersAndHasLeftForTheOthersIsAFinding) {
    Story story;
    for (int i = 0; i < 4; ++i) {
        story.wait(5s).round({"a", "b", "c"}, [](ViewBuilder& view) {
            view.row("c",
                     view.build()->observer == "c" ? watch::Belief::Alive : watch::Belief::Left, 1);
        });
    }
    EXPECT_EQ(story.text(CauseCode::Doubted), "c answers us, and has left for 2 of 2 observers")
        << story.all();
    EXPECT_FALSE(story.status().headline.healthy);
}

TEST(ClusterRecord, WhoCallsItselfLeftHasLeftThoughAllTookItBack) {
    Story story;
    for (int i = 0; i < 4; ++i) {
        story.wait(5s).round({"a", "b", "c"}, [](ViewBuilder& view) {
            view.row("c",
                     view.build()->observer == "c" ? watch::Belief::Left : watch::Belief::Alive, 1);
        });
    }
    EXPECT_EQ(story.text(CauseCode::LeftButRuns),
              "c has left the cluster, and its process goes on running")
        << story.all();
}

TEST(ClusterRecord, WhoForgotItselfHasLeftThoughAllTookItBack) {
    Story story;
    for (int i = 0; i < 4; ++i) {
        story.wait(5s).round({"a", "b"}, [](ViewBuilder& view) { view.alive("c"); });
        story.sees(ViewBuilder("c").alive("a").alive("b"));
    }
    EXPECT_EQ(story.text(CauseCode::LeftButRuns),
              "c has left the cluster, and its process goes on running")
        << story.all();
}

TEST(ClusterRecord, WhoAnswersBehindABalancerIsThereThoughItsOwnAddressIsSilent) {
    Story story;
    for (int i = 0; i < 4; ++i) {
        story.wait(5s);
        ViewBuilder door("a");
        story.sees(door.asked("192.0.2.50:7946").alive("a").alive("b"));
        story.round({"b"}, [](ViewBuilder& view) { view.alive("a"); });
        story.silent("a", watch::NoAnswer::TimedOut);
    }
    EXPECT_EQ(story.status().counts.alive, 2u);
    EXPECT_TRUE(story.findings().empty()) << story.all();
}

TEST(ClusterRecord, TwoProcessesWithOneNameAreSeenWhenEachIsAskedOnce) {
    Story story;
    for (const char* address : {"10.0.0.1:7946", "10.0.0.2:7946"}) {
        ViewBuilder view("twin");
        story.sees(view.asked(address).alive("twin").address(address));
    }
    EXPECT_NE(story.text(CauseCode::SameName).find("twin answers at 10.0.0.1:7946 and 10.0.0.2:"),
              std::string::npos)
        << story.all();
    EXPECT_FALSE(story.status().headline.healthy);
}

TEST(ClusterRecord, AnAddressWhereNobodyAnswersIsSaidAboveAllThatIsWell) {
    Story story;
    story.round(memberNames("a", 3));
    watch::Unanswered silent;
    silent.asked = *base::Endpoint::parse("10.9.9.9:7946");
    silent.how = watch::NoAnswer::Refused;
    story.hear(silent);
    EXPECT_EQ(story.status().headline.text.english(),
              "3 members answer, and nobody could be read at 10.9.9.9:7946.");
    EXPECT_FALSE(story.status().headline.healthy);
    EXPECT_TRUE(story.findings().empty()) << story.all();
}

TEST(ClusterRecord, WhoMissesSeveralIsNamedAndNotThey) {
    Story story;
    for (int i = 0; i < 40; ++i) {
        story.wait(5s);
        for (const std::string observer : {"a", "b", "c", "d"}) {
            ViewBuilder view(observer);
            for (const std::string member : {"a", "b", "c", "d"}) {
                if (observer != "d" || member == "d" || member == "a") {
                    view.alive(member);
                }
            }
            story.sees(view);
        }
        story.round({});
    }
    ASSERT_EQ(story.findings().size(), 1u) << story.all();
    EXPECT_EQ(story.findings()[0].text.english(),
              "d does not list b and c, whom the others hold alive");
    EXPECT_EQ(story.findings()[0].nodes[0], "d");
}

TEST(ClusterRecord, OurNodeLivesWhateverWasLeftUnderItsNameBefore) {
    Story story;
    const auto others = memberNames("a", 3);
    story.sweep(others, [](ViewBuilder& view) { view.left("us", 5); });
    EXPECT_EQ(story.status().find("us")->verdict(), Verdict::Left);
    story.record().joinedAs("us");
    story.wait(5s).sweep(others, [](ViewBuilder& view) { view.alive("us", 2); });
    EXPECT_EQ(story.status().find("us")->verdict(), Verdict::Alive);
}

TEST(ClusterRecord, ManyWhoComeAtOnceAreOneChangeAndShareOnlyWhatIsTheSame) {
    Story story;
    for (int i = 0; i < 3; ++i) {
        story.wait(5s).round({"a", "b"}).status();
    }
    story.record().takeChanges();
    story.wait(5s).round({"a", "b"}, [](ViewBuilder& view) {
        for (int i = 100; i < 500; ++i) {
            view.alive("m-" + std::to_string(i)).address("10.9.0.1:" + std::to_string(i));
        }
        view.row("m-200", watch::Belief::Alive, 7).address("10.9.0.1:200");
        view.row("m-300", watch::Belief::Suspect, 1).address("10.9.0.1:300");
        view.alive("m-400").tags({{"swimscope", "1"}}).address("10.9.0.1:400");
    });
    const ClusterStatusRef status = story.record().conclude(story.now());
    EXPECT_TRUE(status->find("m-100")->assessment() == status->find("m-199")->assessment());
    for (int i = 100; i < 500; ++i) {
        const MemberStatus& member = *status->find("m-" + std::to_string(i));
        EXPECT_EQ(member.address().port, i);
        EXPECT_EQ(member.incarnation(), i == 200 ? 7u : 1u) << i;
        EXPECT_EQ(member.verdict(), i == 300 ? Verdict::Suspect : Verdict::Alive) << i;
        EXPECT_EQ(member.swimscope(), i == 400) << i;
    }
    const std::vector<Change> changes = story.record().takeChanges();
    ASSERT_FALSE(changes.empty());
    EXPECT_EQ(changes.front().newcomers.size(), 400u);
    EXPECT_NE(story.all().find("399 members came at once"), std::string::npos) << story.all();
}

TEST(ClusterRecord, ReportsTheSameFindingOnDay400AsOnTheFirstDay) {
    const auto all = memberNames("a", 4);
    const auto suspicionAfter = [&all](base::Duration uptime) {
        Story story;
        story.round(all).status();
        story.wait(uptime).round(all).status();
        const base::Instant began = story.wait(5s).now();
        for (int i = 0; i < 3; ++i) {
            story.round(all, [](ViewBuilder& view) {
                if (view.build()->observer != "a-04") {
                    view.suspect("a-04");
                }
            });
            story.wait(5s).status();
        }
        EXPECT_FALSE(story.findings().empty());
        for (const Finding& finding : story.findings()) {
            EXPECT_GE(finding.since, began) << story.all();
        }
        return story.all();
    };
    EXPECT_EQ(suspicionAfter(400 * 24h), suspicionAfter(1h));
}

TEST(ClusterRecord, TheLanAndWanNamesOfAConsulServerAreNoDuplicateId) {
    const auto duplicates = [](const std::vector<std::string>& names) {
        Story story;
        story.sweep(names, [&names](ViewBuilder& view) {
            for (const std::string& name : names) {
                view.alive(name).tags({{"role", "consul"}, {"dc", "dc1"}, {"id", "1111-2222"}});
            }
        });
        const Finding* finding = story.find(CauseCode::SameId);
        return finding ? finding->nodes : std::vector<std::string>();
    };
    EXPECT_TRUE(duplicates({"n1", "n1.dc1"}).empty());
    EXPECT_EQ(duplicates({"n1", "n1.dc1", "n2", "n2.dc1"}), (std::vector<std::string>{"n1", "n2"}));
}

/// Polls n1 and n2, which list n3 as dead at `ip`. This host has that address and refuses.
void refuseAtLocalAddress(Story& story, const std::string& ip) {
    const base::Endpoint address = *base::Endpoint::parse(ip + ":4648");
    story.record().liveAt({address.ip});
    for (int i = 0; i < 6; ++i) {
        story.wait(5s).round({"n1", "n2"}, [&](ViewBuilder& view) {
            view.dead("n3").address(address.toString());
            view.tags({{"role", "nomad"}, {"region", "global"}});
        });
        story.hear(
            watch::Unanswered{address, "n3", base::verbatim("refused"), watch::NoAnswer::Refused});
        story.status();
    }
}

TEST(ClusterRecord, ARefusalByThisHostOutsideTheClusterNetworkIsNoProofOfDeath) {
    Story story;
    refuseAtLocalAddress(story, "172.17.0.1");
    EXPECT_EQ(story.count(CauseCode::Dead), 0u) << story.all();
    EXPECT_FALSE(story.findings().empty());
    for (const Finding& finding : story.findings()) {
        EXPECT_FALSE(finding.removes) << story.all();
    }
}

TEST(ClusterRecord, ARefusalByThisHostInTheClusterNetworkIsProofOfDeath) {
    Story story;
    const std::string peer = test::addressOf("n1").ip.toString();
    refuseAtLocalAddress(story, peer.substr(0, peer.rfind('.')) + ".0");
    ASSERT_EQ(story.count(CauseCode::Dead), 1u) << story.all();
    EXPECT_TRUE(story.find(CauseCode::Dead)->removes);
}

}  // namespace
}  // namespace swimscope::diagnosis
