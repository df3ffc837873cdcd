#include <gtest/gtest.h>

#include "tests/support/analyzer_fixture.h"
#include "tests/support/ring_state.h"

namespace swimscope::diagnosis {
namespace {

/// Returns a pod "pod-NODE" at the address of each node.
PodsListed makePods(const std::vector<std::string>& nodes) {
    PodsListed list;
    for (const std::string& node : nodes) {
        list.pods.push_back({"pod-" + node, test::addressForName(node), /*isExpected=*/true});
    }
    return list;
}

/// Lists a pod for each node, and places the engine in the first one.
PodsListed runEngineInFirstPod(test::AnalyzerFixture& scenario,
                               const std::vector<std::string>& nodes) {
    PodsListed list = makePods(nodes);
    list.enginePod = list.pods.front().name;
    scenario.feed(LocalAddressesFound{{list.pods.front().address.ip}}).feed(list);
    return list;
}

std::string podCheckText(test::AnalyzerFixture& scenario) {
    const std::vector<Check>& checks = scenario.status().checks;
    const auto check = std::ranges::find(checks, Check::Kind::Pods, &Check::kind);
    return check == checks.end() ? "" : check->text.english();
}

/// Polls groups of nodes that list only each other, for three minutes.
void pollPodGroups(test::AnalyzerFixture& scenario,
                   const std::vector<std::vector<std::string>>& groups) {
    for (int round = 0; round < 36; ++round) {
        for (const std::vector<std::string>& group : groups) {
            scenario.pollAll(group);
        }
        scenario.pollRound({}).status();
        scenario.wait(std::chrono::seconds(5));
    }
}

TEST(PodRules, LonePodIsOneWarningUntilItJoins) {
    test::AnalyzerFixture scenario;
    scenario.feed(makePods({"a", "b", "c"}));
    pollPodGroups(scenario, {{"a", "b"}, {"c"}});
    ASSERT_EQ(scenario.findings().size(), 1u) << scenario.dump();
    EXPECT_EQ(scenario.status().headline.text.english(), "Pod not joined: pod-c");
    EXPECT_EQ(scenario.findings()[0].severity, Severity::Warning);
    EXPECT_EQ(scenario.status().counts.disputed, 0u);
    EXPECT_EQ(podCheckText(scenario), "Pods: 2 of 3 running pods are members");

    pollPodGroups(scenario, {{"a", "b", "c"}});
    EXPECT_TRUE(scenario.status().findings.empty());
    EXPECT_EQ(scenario.resolvedFindings().size(), 1u);
}

/// Polls for three minutes from pod-a, which reaches only its own node. That node lists `dead`.
void pollFromIsolatedPod(test::AnalyzerFixture& scenario, const PodsListed& list,
                         const std::vector<std::string>& dead) {
    for (int round = 0; round < 36; ++round) {
        for (const Pod& pod : std::span(list.pods).subspan(1)) {
            scenario.feed(poller::FetchFailed{pod.address, dead.empty() ? "" : pod.name.substr(4),
                                              base::verbatim("timeout"),
                                              poller::FetchError::TimedOut});
        }
        scenario.pollRound({"a"}, [&](test::ViewBuilder& view) {
            for (const std::string& node : dead) {
                view.dead(node);
            }
        });
        scenario.status();
        scenario.wait(std::chrono::seconds(5));
    }
}

TEST(PodRules, EnginePodThatReachesNoOtherPodIsTheOnlySuspect) {
    for (const bool wasMember : {false, true}) {
        SCOPED_TRACE(wasMember);
        test::AnalyzerFixture scenario;
        const PodsListed list = runEngineInFirstPod(scenario, {"a", "b", "c", "d"});
        std::vector<std::string> formerPeers;
        if (wasMember) {
            pollPodGroups(scenario, {{"a", "b", "c", "d"}});
            EXPECT_EQ(podCheckText(scenario),
                      "Pods: 4 of 4 running pods are members, checked from pod pod-a");
            formerPeers = {"b", "c", "d"};
        }
        pollFromIsolatedPod(scenario, list, formerPeers);
        ASSERT_EQ(scenario.findings().size(), 1u) << scenario.dump();
        EXPECT_EQ(scenario.status().headline.text.english(),
                  "Swimscope runs in an isolated pod: pod-a");
        EXPECT_EQ(scenario.findings()[0].nodes, std::vector<std::string>{"pod-a"});
        EXPECT_TRUE(scenario.status().isEnginePodIsolated);

        pollPodGroups(scenario, {{"a", "b", "c", "d"}});
        EXPECT_TRUE(scenario.status().findings.empty()) << scenario.dump();
    }
}

/// The node in the engine's pod responds at once, and the polls of the other pods time out later.
TEST(PodRules, EngineThatStartsInAnIsolatedPodReportsNoNodeAsDead) {
    for (const bool hasHistory : {false, true}) {
        SCOPED_TRACE(hasHistory);
        test::AnalyzerFixture scenario;
        const PodsListed list = runEngineInFirstPod(scenario, {"a", "b", "c", "d"});
        test::ViewBuilder view("a");
        view.alive("a");
        HistoryRestored history;
        for (const char* node : {"b", "c", "d"}) {
            if (hasHistory) {
                history.members.push_back(
                    {node, test::addressForName(node), Verdict::Alive, base::WallTime()});
            } else {
                view.dead(node);
            }
        }
        scenario.feed(history).feedView(view);
        for (int second = 0; second < 3; ++second) {
            EXPECT_EQ(scenario.wait(std::chrono::seconds(1)).status().counts.dead, 0u);
            EXPECT_EQ(scenario.dump(), "");
        }
        pollFromIsolatedPod(
            scenario, list,
            hasHistory ? std::vector<std::string>() : std::vector<std::string>{"b", "c", "d"});
        ASSERT_EQ(scenario.findings().size(), 1u) << scenario.dump();
        EXPECT_EQ(scenario.status().headline.text.english(),
                  "Swimscope runs in an isolated pod: pod-a");
        EXPECT_EQ(scenario.status().counts.dead, 0u);
    }
}

TEST(PodRules, LoneEnginePodThatRespondsFirstIsNotJoined) {
    test::AnalyzerFixture scenario;
    runEngineInFirstPod(scenario, {"a", "b", "c"});
    scenario.pollAll({"a"}).status();
    scenario.pollRound({"b", "c"});
    ASSERT_EQ(scenario.findings().size(), 1u) << scenario.dump();
    EXPECT_EQ(scenario.status().headline.text.english(), "Pod not joined: pod-a");
}

TEST(PodRules, EnginePodIsAliveIfTheOtherPodsRefuseConnections) {
    test::AnalyzerFixture scenario;
    runEngineInFirstPod(scenario, {"a", "b"});
    scenario.feed(poller::FetchFailed{test::addressForName("b"), "", base::verbatim("refused"),
                                      poller::FetchError::Refused});
    EXPECT_EQ(scenario.pollAll({"a"}).status().counts.alive, 1u);
}

TEST(PodRules, NodeThatWasDownBeforeTheIsolationIsNotReportedAsRecovered) {
    test::AnalyzerFixture scenario;
    const PodsListed list = runEngineInFirstPod(scenario, {"a", "b", "c", "d"});
    pollPodGroups(scenario, {{"a", "b", "c", "d"}});
    for (int round = 0; round < 12; ++round) {
        scenario.wait(std::chrono::seconds(5)).feedNoResponse("d", poller::FetchError::TimedOut);
        scenario.pollRound({"a", "b", "c"}, [](test::ViewBuilder& view) { view.dead("d"); })
            .status();
    }
    ASSERT_EQ(scenario.count(CauseCode::Dead), 1u) << scenario.dump();
    pollFromIsolatedPod(scenario, list, {"b", "c", "d"});
    EXPECT_EQ(scenario.count(CauseCode::ConnectionLost), 1u) << scenario.dump();
    EXPECT_TRUE(scenario.resolvedFindings().empty()) << scenario.dump();
}

TEST(PodRules, FailureOfTheOnlyOtherPodDoesNotBlameTheEnginePod) {
    test::AnalyzerFixture scenario;
    PodsListed list = makePods({"a", "b"});
    list.enginePod = "pod-a";
    pollPodGroups(scenario.feed(list), {{"a", "b"}});
    pollFromIsolatedPod(scenario, list, {"b"});
    ASSERT_EQ(scenario.findings().size(), 1u) << scenario.dump();
    EXPECT_EQ(scenario.findings()[0].nodes, std::vector<std::string>{"b"});
}

TEST(PodRules, PodsThatRefuseConnectionsDoNotBlameTheEnginePod) {
    test::AnalyzerFixture scenario;
    PodsListed list = makePods({"a", "b"});
    list.enginePod = "pod-a";
    scenario.feed(list).pollRound({"a"});
    scenario.feed(poller::FetchFailed{test::addressForName("b"), "", base::verbatim("refused"),
                                      poller::FetchError::Refused});
    EXPECT_FALSE(scenario.status().isEnginePodIsolated);
}

TEST(PodRules, AnotherPodDoesNotReopenAResolvedFinding) {
    test::AnalyzerFixture scenario;
    pollPodGroups(scenario.feed(makePods({"a", "b", "c"})), {{"a", "b"}, {"c"}});
    const std::string first = scenario.findings().at(0).id;
    for (int round = 0; round < 36 && !scenario.status().findings.empty(); ++round) {
        scenario.wait(std::chrono::seconds(5)).pollRound({"a", "b", "c"});
    }
    pollPodGroups(scenario.feed(makePods({"a", "b", "c", "d"})), {{"a", "b", "c"}, {"d"}});
    ASSERT_EQ(scenario.findings().size(), 1u) << scenario.dump();
    EXPECT_NE(scenario.findings()[0].id, first);
}

TEST(PodRules, PodThatClosesConnectionsAwaitsItsProtocolCheck) {
    test::AnalyzerFixture scenario;
    scenario.feed(makePods({"a", "b", "c"})).pollRound({"a", "b"});
    scenario.feed(poller::FetchFailed{test::addressForName("c"), "", base::verbatim("closed"),
                                      poller::FetchError::Closed});
    EXPECT_EQ(scenario.count(CauseCode::PodNotJoined), 0u) << scenario.dump();
}

TEST(PodRules, RescheduledPodThatCannotJoinIsLone) {
    test::AnalyzerFixture scenario;
    PodsListed list = makePods({"a", "b", "c"});
    pollPodGroups(scenario.feed(list), {{"a", "b", "c"}});
    const std::string address = "10.9.9.9:7946";
    list.pods.back().address = *base::Endpoint::parse(address);
    scenario.feed(list);
    for (int round = 0; round < 12; ++round) {
        scenario.wait(std::chrono::seconds(5))
            .feedView(test::ViewBuilder("c").polledAddress(address).alive("c").address(address))
            .pollRound({"a", "b"}, [](test::ViewBuilder& view) { view.left("c"); })
            .status();
    }
    ASSERT_EQ(scenario.findings().size(), 1u) << scenario.dump();
    EXPECT_EQ(scenario.findings()[0].text.english(), "Pod not joined: pod-c");
    EXPECT_EQ(scenario.status().counts.disputed, 0u);
}

TEST(PodRules, LoneIngesterIsNotInTheRing) {
    test::AnalyzerFixture scenario;
    scenario.feed(makePods({"a", "b", "c"}));
    for (const std::vector<std::string>& group : {std::vector<std::string>{"a", "b"}, {"c"}}) {
        test::RingBuilder ring("collectors/ring");
        for (const std::string& node : group) {
            ring.instance(node, test::addressForName(node).toString(), 0, "", 1'800'000'000);
        }
        scenario.pollAll(group, [&ring](test::ViewBuilder& view) { view.state(ring.build()); });
    }
    EXPECT_EQ(test::readRings(scenario.status()).at(0).rows.size(), 2u);
}

TEST(PodRules, DeletedLonePodIsNotADeadNode) {
    test::AnalyzerFixture scenario;
    scenario.feed(makePods({"a", "b", "c"}));
    pollPodGroups(scenario, {{"a", "b"}, {"c"}});
    scenario.feed(makePods({"a", "b"})).feedNoResponse("c", poller::FetchError::Refused);
    pollPodGroups(scenario, {{"a", "b"}});
    EXPECT_TRUE(scenario.status().findings.empty()) << scenario.dump();
    EXPECT_EQ(scenario.status().members.size(), 2u);
}

TEST(PodRules, PodsThatAreAllAloneAreOneFinding) {
    test::AnalyzerFixture scenario;
    scenario.feed(makePods({"a", "b", "c"}));
    pollPodGroups(scenario, {{"a"}, {"b"}, {"c"}});
    ASSERT_EQ(scenario.findings().size(), 1u) << scenario.dump();
    EXPECT_EQ(scenario.text(CauseCode::PodNotJoined), "3 pods not joined: pod-a, pod-b and pod-c");
}

TEST(PodRules, FormerMemberAndSeparateGroupsAreNotUnjoinedPods) {
    test::AnalyzerFixture former;
    former.feed(makePods({"a", "b", "c"}));
    pollPodGroups(former, {{"a", "b", "c"}});
    pollPodGroups(former, {{"a", "b"}, {"c"}});
    EXPECT_FALSE(former.findings().empty());
    EXPECT_EQ(former.count(CauseCode::PodNotJoined), 0u);

    test::AnalyzerFixture split;
    split.allowFindings({"pod-not-joined pods"});
    split.feed(makePods({"a", "b", "c", "d", "e"}));
    pollPodGroups(split, {{"a", "b"}, {"c", "d"}, {"e"}});
    EXPECT_EQ(split.count(CauseCode::Partition), 1u) << split.dump();
}

TEST(PodRules, NewPodsAndOtherMembersAreOnlyListed) {
    test::AnalyzerFixture scenario;
    PodsListed list = makePods({"a", "b", "new"});
    list.pods.back().isExpected = false;
    scenario.feed(list);
    pollPodGroups(scenario, {{"a", "b", "vm"}});
    EXPECT_EQ(scenario.dump(), "");
    EXPECT_EQ(podCheckText(scenario),
              "Pods: 2 of 3 running pods are members; started less than a minute ago: pod-new; "
              "members outside these pods: vm");

    list.pods.back().isExpected = true;
    scenario.feed(list).feed(poller::FetchFailed{
        test::addressForName("new"), "", base::verbatim("refused"), poller::FetchError::Refused});
    ASSERT_EQ(scenario.findings().size(), 1u) << scenario.dump();
    EXPECT_EQ(scenario.text(CauseCode::PodNotJoined), "Pod not joined: pod-new");

    list.error = base::verbatim("Forbidden");
    EXPECT_EQ(podCheckText(scenario.feed(list)), "Pod list not refreshed: Forbidden");
}

TEST(PodRules, PodDeletedBetweenPollsIsNotDescribedAsMarkedDead) {
    test::AnalyzerFixture scenario;
    pollPodGroups(scenario.feed(makePods({"a", "b", "c"})), {{"a", "b", "c"}});
    scenario.wait(std::chrono::minutes(2)).feed(makePods({"a", "b"}));
    pollPodGroups(scenario.feedNoResponse("c", poller::FetchError::Refused), {{"a", "b"}});
    const auto changes = scenario.analyzer().takeChanges();
    const auto death = std::ranges::find(changes, Change::Kind::Died, &Change::kind);
    ASSERT_NE(death, changes.end());
    EXPECT_EQ(death->text.english(), "c: reaped; no leave was observed");
    EXPECT_EQ(scenario.text(CauseCode::Dead), "Node down: c (pod not running)");
}

TEST(PodRules, PodDeletedDuringAGapHasAnEstimatedStart) {
    test::AnalyzerFixture scenario;
    pollPodGroups(scenario.feed(makePods({"a", "b", "c"})), {{"a", "b", "c"}});
    scenario.wait(std::chrono::minutes(2)).feed(SystemResumed{}).feed(makePods({"a", "b"}));
    scenario.wait(std::chrono::seconds(20)).feedNoResponse("c", poller::FetchError::Refused);
    pollPodGroups(scenario, {{"a", "b"}});
    ASSERT_EQ(scenario.findings().size(), 1u) << scenario.dump();
    EXPECT_FALSE(scenario.findings()[0].isStartObserved());
    EXPECT_TRUE(scenario.status().find("c")->isStartTimeEstimated());
    const auto changes = scenario.analyzer().takeChanges();
    const auto death = std::ranges::find(changes, Change::Kind::Died, &Change::kind);
    ASSERT_NE(death, changes.end());
    EXPECT_TRUE(death->text.english().ends_with("; may have occurred earlier"));
}

TEST(PodRules, DeadNodeKeepsItsPodIfItsAddressIsReused) {
    test::AnalyzerFixture scenario;
    PodsListed list = makePods({"a", "b", "c"});
    scenario.feed(list).pollRound({"a", "b", "c"}).status();
    scenario.wait(std::chrono::minutes(1)).feedNoResponse("c", poller::FetchError::Refused);
    scenario.pollRound({"a", "b"}, [](test::ViewBuilder& view) { view.dead("c"); });
    list.pods.back().name = "successor";
    EXPECT_EQ(scenario.feed(list).status().podNames.at("c"), "pod-c");
}

}  // namespace
}  // namespace swimscope::diagnosis
