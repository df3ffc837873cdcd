// Tests what the analyzer reports and retains about nodes that the cluster no longer has.
#include <gtest/gtest.h>

#include "engine/monitor/diagnosis/limits.h"
#include "engine/monitor/diagnosis/state/address_history.h"
#include "engine/node/app_protocols/serf/serf_state_codec.h"
#include "engine/products/products.h"
#include "tests/support/allocated_bytes.h"
#include "tests/support/analyzer_fixture.h"

namespace swimscope::diagnosis {
namespace {

using namespace std::chrono_literals;

base::Bytes encodeSerfNames(const std::vector<std::string>& names,
                            const std::vector<std::string>& left = {}) {
    app_protocols::SerfPushPull state;
    state.leftMembers = left;
    for (const std::string& name : names) {
        state.statusLTimes[name] = 3;
    }
    return app_protocols::encode(state);
}

std::vector<std::string> takeChangeTexts(Analyzer& analyzer, Change::Kind kind) {
    std::vector<std::string> texts;
    for (const Change& change : analyzer.takeChanges()) {
        if (change.kind == kind) {
            texts.push_back(change.text.english());
        }
    }
    return texts;
}

/// Polls the nodes "a" and "b" without the checks of AnalyzerFixture, which are slow in long runs.
void pollPair(Analyzer& analyzer, base::Instant now,
              const std::function<void(test::ViewBuilder&)>& edit) {
    for (const char* observer : {"a", "b"}) {
        test::ViewBuilder view(observer);
        edit(view.at(now - 1ms - base::Instant{}).alive("a").alive("b"));
        analyzer.apply(now, view.buildEvent());
    }
    poller::PollProgress progress;
    progress.done = true;
    progress.interval = 5s;
    analyzer.apply(now, progress);
}

TEST(DepartedNodes, ReapIsReportedOnceAlthoughAStaleViewListsTheNode) {
    test::AnalyzerFixture scenario;
    const auto poll = [&](const std::vector<std::string>& running,
                          const std::vector<std::string>& known) {
        scenario.wait(5s).pollRound(running,
                                    [&](test::ViewBuilder& v) { v.state(encodeSerfNames(known)); });
        scenario.status();
    };
    poll({"a", "b", "c", "d"}, {"a", "b", "c", "d"});
    for (int round = 0; round < 30; ++round) {
        scenario.feedNoResponse("c", poller::FetchError::Refused);
        scenario.feedNoResponse("d", poller::FetchError::Refused);
        poll({"a", "b"}, {"a", "b", "d"});
    }
    EXPECT_EQ(takeChangeTexts(scenario.analyzer(), Change::Kind::Left),
              std::vector<std::string>{"c: reaped by all nodes"});
    EXPECT_EQ(scenario.status().find("c"), nullptr);
    EXPECT_EQ(scenario.status().counts.dead, 1u);
}

TEST(DepartedNodes, MemoryUseDoesNotDependOnTheNumberOfFormerNames) {
    Analyzer analyzer{products::all()};
    base::Instant now(100s);
    const auto nameOf = [](int number) { return "worker-" + std::to_string(number); };
    std::vector<std::size_t> sizes;
    for (int number = 100; number <= 1000; ++number) {
        now += 5s;
        const std::string name = nameOf(number);
        const auto edit = [&](test::ViewBuilder& view) {
            view.alive(name).left(nameOf(number - 1));
        };
        pollPair(analyzer, now, edit);
        test::ViewBuilder own(name);
        edit(own.at(now - 1ms - base::Instant{}).alive("a").alive("b"));
        analyzer.apply(now, own.buildEvent());
        analyzer.apply(now, test::aliveGossip(name, "a", 1));
        analyzer.apply(now, test::suspectGossip("a", "unlisted-" + name, "a"));
        poller::ReverseProbeReceived probe;
        probe.node = probe.advertisedName = name;
        probe.source = probe.advertisedAddress = test::addressForName(name);
        analyzer.apply(now, probe);
        // The poller keeps polling a node after the analyzer has removed it.
        for (const std::string& former : {nameOf(number - 1), nameOf(number - 50)}) {
            analyzer.apply(
                now, poller::FetchFailed{test::addressForName(former), former,
                                         base::verbatim("refused"), poller::FetchError::Refused});
        }
        analyzer.evaluate(now);
        analyzer.takeChanges();
        analyzer.takeFindingEvents();
        analyzer.takeSuspicionChanges();
        if (number == 640 || number == 1000) {
            sizes.push_back(test::allocatedBytes());
        }
    }
    // Only the set of former addresses, which has a fixed limit, may still grow.
    EXPECT_LT(sizes[1], sizes[0] + 360 * 150);
}

TEST(DepartedNodes, FormerSerfNodesLeaveRoomForANewNode) {
    Analyzer analyzer{products::all()};
    base::Instant now(100s);
    std::vector<std::string> names;
    const auto listNames = [&](test::ViewBuilder& view) {
        view.state(encodeSerfNames({"a", "b"}, names));
    };
    for (const std::size_t total : {kMaxTracked - kMaxMeasuredReapedNodes, kMaxTracked}) {
        now += 5s;
        while (names.size() + 2 < total) {
            const std::string& name = names.emplace_back("old-" + std::to_string(names.size()));
            analyzer.apply(
                now, poller::FetchFailed{test::addressForName(name), name,
                                         base::verbatim("refused"), poller::FetchError::Refused});
        }
        pollPair(analyzer, now, listNames);
        analyzer.evaluate(now);
    }
    now += 15min;
    pollPair(analyzer, now, listNames);
    analyzer.evaluate(now);
    test::ViewBuilder view("new");
    analyzer.apply(now, view.at(now - 1ms - base::Instant{}).alive("new").alive("a").buildEvent());
    EXPECT_TRUE(analyzer.evaluate(now)->find("new")->lastResponseTime());
}

TEST(DepartedNodes, UnidentifiedAddressIsKeptOnlyWhilePolled) {
    AddressHistory history;
    poller::MemberView view;
    for (const char* name : {"polled", "departed"}) {
        view.address = test::addressForName(name);
        history.handleView(view);
    }
    ASSERT_EQ(history.unidentified().size(), 2u);
    const base::Endpoint polled = test::addressForName("polled");
    history.pruneUnidentified([&](const base::Endpoint& address) { return address == polled; });
    EXPECT_EQ(history.unidentified().size(), 1u);
    EXPECT_TRUE(history.unidentified().contains(polled));
}

class RestoredNode : public testing::Test {
protected:
    RestoredNode() {
        const base::WallTime now(1000h);
        scenario.feed(WallClockSynced{now});
        scenario.feed(
            HistoryRestored{{{"d", test::addressForName("d"), Verdict::Alive, now - 1h}}});
        for (int round = 0; round < 4; ++round) {
            poll();
        }
    }
    void poll(const test::AnalyzerFixture::ViewEditor& edit = nullptr) {
        scenario.wait(5s).feedNoResponse("d", poller::FetchError::Refused);
        scenario.pollRound({"a", "b", "c"}, edit).status();
    }

    test::AnalyzerFixture scenario;
};

TEST_F(RestoredNode, IsAttributedToTheHistoryAndCanBeForgotten) {
    EXPECT_TRUE(scenario.status().find("d")->isOnlyInHistory());
    EXPECT_EQ(scenario.status().find("d")->agreeingObserverCount(), 0u);
    const Finding* finding = scenario.find(CauseCode::Dead);
    ASSERT_TRUE(test::evidenceContains(finding, "Known only from the history"));
    EXPECT_NE(finding->advice.english().find("Forget"), std::string::npos);

    scenario.feed(Acknowledged{"d"}).status();
    EXPECT_EQ(scenario.wait(1s).status().find("d"), nullptr);
    for (int round = 0; round < 4; ++round) {
        poll();
    }
    EXPECT_TRUE(scenario.status().findings.empty()) << scenario.dump();
    EXPECT_EQ(takeChangeTexts(scenario.analyzer(), Change::Kind::Left),
              std::vector<std::string>{"d: removed, because it was known only from the history"});
}

TEST_F(RestoredNode, IsAnOrdinaryDeadNodeOnceAMemberListHasIncludedIt) {
    poll([](test::ViewBuilder& view) { view.dead("d"); });
    poll();
    EXPECT_FALSE(scenario.status().find("d")->isOnlyInHistory());
    EXPECT_EQ(scenario.status().find("d")->agreeingObserverCount(), 3u);
    scenario.feed(Acknowledged{"d"}).status();
    poll();
    EXPECT_NE(scenario.status().find("d"), nullptr);
}

/// Observes a cluster whose history has nodes that no member list has.
struct Restart {
    using Names = std::vector<std::string>;
    static constexpr base::WallTime kNow{1000h};

    static HistoryRestored makeHistory(const Names& names, Verdict verdict = Verdict::Alive) {
        HistoryRestored history;
        for (const std::string& name : names) {
            history.members.push_back({name, test::addressForName(name), verdict, kNow - 1h});
        }
        return history;
    }
    Restart(const HistoryRestored& history, Names runningNodes,
            poller::FetchError error = poller::FetchError::Refused)
        : running(std::move(runningNodes)) {
        scenario.feed(WallClockSynced{kNow}).feed(history);
        for (int round = 0; round < 12; ++round) {
            scenario.wait(5s);
            for (const SavedMember& member : history.members) {
                if (!std::ranges::contains(running, member.name)) {
                    scenario.feedNoResponse(member.name, error);
                }
            }
            scenario.pollRound(running).status();
        }
    }
    /// Returns the severity and the title of each finding.
    Names listFindings() {
        Names lines;
        for (const Finding& finding : scenario.findings()) {
            lines.push_back(severityName(finding.severity) + (" " + finding.text.english()));
        }
        return lines;
    }

    Names running;
    test::AnalyzerFixture scenario;
};

TEST(GoneNodes, RaiseNoAlarmWhetherOrNotTheirHostsRespond) {
    for (const auto error : {poller::FetchError::Refused, poller::FetchError::TimedOut}) {
        Restart run(Restart::makeHistory({"x", "y"}), {"a", "b", "c", "d"}, error);
        EXPECT_EQ(run.listFindings(), Restart::Names{"info Gone while not observed: x and y"});
        EXPECT_EQ(run.scenario.status().headline.text.english(),
                  "Gossip healthy: all 4 nodes alive (not counting x and y, gone while not "
                  "observed)");
        for (const FindingEvent& event : run.scenario.analyzer().takeFindingEvents()) {
            EXPECT_EQ(event.finding->severity, Severity::Info) << event.finding->text.english();
        }
        for (const Change& change : run.scenario.analyzer().takeChanges()) {
            EXPECT_EQ(change.severity, Severity::Info) << change.text.english();
        }
    }
}

TEST(GoneNodes, StayGoneAfterAnotherRestart) {
    Restart first(Restart::makeHistory({"x"}), {"a", "b"});
    Restart second(first.scenario.saveHistory(Restart::kNow - 1min), {"a", "b"});
    EXPECT_EQ(second.listFindings(), Restart::Names{"info Gone while not observed: x"});
}

TEST(GoneNodes, AreAWarningIfTheyAreMoreThanAThird) {
    Restart run(Restart::makeHistory({"x", "y"}), {"a", "b", "c"});
    EXPECT_EQ(run.listFindings(), Restart::Names{"warning Gone while not observed: x and y"});
    EXPECT_TRUE(test::hasEvidence(run.scenario.find(CauseCode::Dead),
                                  "More than a third of the nodes are gone: 2 of 5"));
}

TEST(GoneNodes, AreAWarningIfFewerNodesRemainThanExpected) {
    Restart run(Restart::makeHistory({"x"}), {"a", "b", "c"});
    run.scenario.feed(NodeCountExpected{3});
    EXPECT_EQ(run.listFindings(), Restart::Names{"info Gone while not observed: x"});
    run.scenario.feed(NodeCountExpected{4});
    EXPECT_TRUE(std::ranges::contains(run.listFindings(), "warning Gone while not observed: x"));
}

TEST(GoneNodes, AreAWarningIfOneIsAServer) {
    HistoryRestored history = Restart::makeHistory({"x"});
    history.members[0].meta = app_protocols::encodeTagMap(
        {{"role", "consul"}, {"dc", "dc1"}, {"id", "1"}, {"port", "8300"}});
    Restart run(history, {"a", "b", "c"});
    EXPECT_TRUE(std::ranges::contains(run.listFindings(), "warning Gone while not observed: x"))
        << run.scenario.dump();
}

TEST(GoneNodes, DoNotIncludeANodeThatHadFailed) {
    for (const Verdict verdict : {Verdict::Suspect, Verdict::Dead}) {
        HistoryRestored history = Restart::makeHistory({"x", "y"});
        history.members[1].verdict = verdict;
        Restart run(history, {"a", "b", "c", "d"});
        EXPECT_EQ(run.listFindings(), (Restart::Names{"warning Node down: y (connection refused)",
                                                      "info Gone while not observed: x"}));
        EXPECT_EQ(run.scenario.status().headline.text.english(),
                  "Node down: y (connection refused)");
    }
}

TEST(GoneNodes, IncludeANodeThatDisappearedWhileThisHostWasSuspended) {
    Restart run({}, {"a", "b", "c", "x"});
    run.scenario.wait(8h).feed(SystemResumed{}).status();
    for (int round = 0; round < 12; ++round) {
        run.scenario.wait(5s).feedNoResponse("x", poller::FetchError::Refused);
        run.scenario.pollRound({"a", "b", "c"}).status();
    }
    EXPECT_EQ(run.listFindings(), Restart::Names{"info Gone while not observed: x"});
}

TEST(DepartedNodes, LoneNodeAtTheAddressOfADeadNodeReplacesItOnlyByJoining) {
    test::AnalyzerFixture scenario;
    scenario.pollRound({"a", "b", "c"}).status();
    for (int round = 0; round < 4; ++round) {
        scenario.wait(5s).feedNoResponse("c", poller::FetchError::Refused);
        scenario.pollRound({"a", "b"}, [](test::ViewBuilder& view) { view.dead("c"); }).status();
    }
    const std::string address = test::addressForName("c").toString();
    const auto listNewNode = [&](test::ViewBuilder& view) { view.alive("new").address(address); };
    const auto pollNewNode = [&](test::ViewBuilder view) {
        listNewNode(view.polledAddress(address));
        scenario.wait(5s).feedView(view);
    };
    const auto isAboutDeadNode = [](const Finding& finding) {
        return finding.isAlarm() && std::ranges::contains(finding.nodes, "c");
    };
    for (int round = 0; round < 30; ++round) {
        pollNewNode(test::ViewBuilder("new"));
        EXPECT_TRUE(scenario.pollRound({"a", "b"}).status().successors.empty());
        EXPECT_TRUE(std::ranges::any_of(scenario.findings(), isAboutDeadNode)) << scenario.dump();
    }

    pollNewNode(test::ViewBuilder("new").alive("a").alive("b"));
    EXPECT_EQ(scenario.pollRound({"a", "b"}, listNewNode).status().successors.at("c"), "new");
}

TEST(DepartedNodes, NewNodeIsNotDeadBecauseItsOnlyObserverHasStopped) {
    test::AnalyzerFixture scenario;
    scenario.pollRound({"a", "b", "c"}).status();
    scenario.wait(std::chrono::seconds(1));
    scenario.feedView(test::ViewBuilder("c").alive("a").alive("b").alive("c").alive("new"));
    scenario.feedNoResponse("c", poller::FetchError::Refused);
    EXPECT_EQ(scenario.status().find("new")->verdict(), Verdict::Alive);
    scenario.feedNoResponse("new", poller::FetchError::Refused);
    EXPECT_EQ(scenario.status().find("new")->verdict(), Verdict::Dead);
}

TEST(DepartedNodes, AgreementOmitsTheListsThatHaveReapedTheNode) {
    test::AnalyzerFixture scenario;
    scenario.pollRound({"a", "b", "c"}, [](test::ViewBuilder& view) {
        if (view.build()->observer == "a") {
            view.dead("d");
        }
    });
    const MemberStatus& dead = *scenario.status().find("d");
    ASSERT_EQ(dead.verdict(), Verdict::Dead);
    EXPECT_EQ(dead.agreeingObserverCount(), 1u);
    EXPECT_EQ(dead.observerCount(), 1u);
}

}  // namespace
}  // namespace swimscope::diagnosis
