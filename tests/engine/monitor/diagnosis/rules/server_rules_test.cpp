#include <map>
#include <set>

#include <gtest/gtest.h>

#include "engine/common/base/redactor.h"
#include "engine/monitor/diagnosis/thresholds.h"
#include "engine/node/app_protocols/serf/serf_state_codec.h"
#include "engine/products/products.h"
#include "tests/support/analyzer_fixture.h"
#include "tests/support/path_probes.h"

namespace swimscope::diagnosis {
namespace {

using namespace std::chrono_literals;
using test::findCause;

/// One Consul pool. Nodes in `failed` and `left` are only names in Serf's state.
struct ConsulPool {
    std::map<std::string, app_protocols::Tags> running;
    std::vector<std::string> failed = {};
    std::vector<std::string> left = {};
    std::vector<std::string> leaders = {};
    std::vector<RaftQueried> answers = {};
    std::map<std::string, poller::FetchError> errors = {};

    void feed(test::AnalyzerFixture& scenario) const {
        app_protocols::SerfPushPull state;
        state.eventLTime = 1;
        for (const std::string& leader : leaders) {
            state.events.emplace_back(app_protocols::SerfEventSlot{
                state.eventLTime++,
                {{"consul:new-leader", base::toBytes(std::string_view(leader))}}});
        }
        state.leftMembers = left;
        for (const auto* names : {&failed, &left}) {
            for (const std::string& name : *names) {
                state.statusLTimes[name] = 1;
            }
        }
        for (const auto& observer : running) {
            test::ViewBuilder view(observer.first);
            for (const auto& [name, tags] : running) {
                view.alive(name).tags(tags);
            }
            scenario.feedView(view.state(app_protocols::encode(state)));
        }
        for (const auto& [name, error] : errors) {
            scenario.feedNoResponse(name, error);
        }
        for (const RaftQueried& answer : answers) {
            scenario.feed(answer);
        }
    }
    void depart(const std::string& name, std::vector<std::string>& list) {
        running.erase(name);
        std::erase(failed, name);
        list.push_back(name);
    }
};

ConsulPool makeConsulServers(int count, const std::string& suffix = {}) {
    ConsulPool pool{.running = {}, .leaders = {"s1"}};
    for (int i = 1; i <= count; ++i) {
        const std::string name = "s" + std::to_string(i);
        pool.running[name + suffix] = {
            {"role", "consul"}, {"dc", "dc1"}, {"expect", "3"}, {"id", name}, {"port", "8300"}};
    }
    return pool;
}

/// Polls the pools every 5 seconds, by default for long enough that earlier views are stale.
void pollConsul(test::AnalyzerFixture& scenario, const std::vector<ConsulPool>& pools,
                int rounds = 8) {
    for (int round = 0; round < rounds; ++round) {
        scenario.wait(5s);
        for (const ConsulPool& pool : pools) {
            pool.feed(scenario);
        }
        scenario.pollRound({}).status();
    }
}

RaftQueried makeRaftAnswer(const std::string& agent, const std::string& leader,
                           const std::vector<std::string>& peers = {"s1", "s2", "s3"}) {
    const auto toAddress = [](const std::string& name) {
        return base::Endpoint{test::addressForName(name).ip, 8300}.toString();
    };
    RaftQueried answer{.agent = {test::addressForName(agent).ip, 18500},
                       .leader = leader.empty() ? "" : toAddress(leader)};
    std::ranges::transform(peers, std::back_inserter(answer.peers), toAddress);
    return answer;
}

std::vector<std::string> takeServerChanges(test::AnalyzerFixture& scenario, Change::Kind kind) {
    std::vector<std::string> texts;
    for (const Change& change : scenario.analyzer().takeChanges()) {
        if (change.kind == kind) {
            texts.push_back(change.text.english());
        }
    }
    return texts;
}

std::string describeLeader(test::AnalyzerFixture& scenario) {
    const RaftSummary& raft = scenario.status().pools.at(0).raft.at(0);
    if (raft.isLeaderless) {
        return "none" + raft.leader;
    }
    return raft.leader.empty() ? "unknown" : raft.leader;
}

// Seen with Consul: on the minority side of a partition, the advice led to peers.json.
TEST(ServerRules, LostQuorumAllowsForAPartitionUnlessTheServersHaveExited) {
    for (const auto error : {poller::FetchError::TimedOut, poller::FetchError::Refused}) {
        test::AnalyzerFixture scenario;
        scenario.allowFindings({"dead s2", "dead s3", "dead whole cluster", "server-lost s2",
                                "server-lost s3", "suspected"});
        ConsulPool pool = makeConsulServers(3);
        pollConsul(scenario, {pool});
        for (const std::string name : {"s2", "s3"}) {
            pool.depart(name, pool.failed);
            pool.errors[name] = error;
        }
        pollConsul(scenario, {pool});
        const Finding* finding = scenario.find(findCause("no-quorum"));
        ASSERT_TRUE(finding) << scenario.dump();
        const std::string advice = finding->advice.english();
        EXPECT_EQ(advice.find("rule out a partition") < advice.find("estart"),
                  error == poller::FetchError::TimedOut)
            << advice;
        EXPECT_EQ(finding->text.english(),
                  error == poller::FetchError::TimedOut
                      ? "No reachable quorum in dc1: too few Consul servers respond"
                      : "No quorum in dc1: too few Consul servers respond");

        // The API of a server in the minority does not know the leader of the majority.
        pool.answers = {makeRaftAnswer("s1", "")};
        pollConsul(scenario, {pool});
        EXPECT_EQ(scenario.text(findCause("no-quorum")),
                  error == poller::FetchError::TimedOut
                      ? "No reachable quorum in dc1: too few Consul servers respond"
                      : "No quorum in dc1: Consul reports no leader");
        EXPECT_EQ(describeLeader(scenario),
                  error == poller::FetchError::TimedOut ? "unknown" : "none");
    }
}

/// Returns a pool in which autopilot has removed s3, and s2 has failed afterward.
ConsulPool loseQuorumAfterRemoval(test::AnalyzerFixture& scenario) {
    ConsulPool pool = makeConsulServers(3);
    pollConsul(scenario, {pool});
    for (auto* list : {&pool.failed, &pool.left}) {
        pool.depart("s3", *list);
        pollConsul(scenario, {pool});
    }
    pool.depart("s2", pool.failed);
    pollConsul(scenario, {pool});
    return pool;
}

TEST(ServerRules, OnlyTheApiShowsAQuorumThatWasLostThroughRemovals) {
    test::AnalyzerFixture scenario;
    scenario.allowFindings({"server-lost s2", "server-lost s3", "suspected s2", "suspected s3"});
    ConsulPool pool = loseQuorumAfterRemoval(scenario);
    EXPECT_TRUE(test::evidenceContains(scenario.find(findCause("no-quorum")),
                                       "The leader was not checked"));
    pool = makeConsulServers(3);
    pool.depart("s2", pool.failed);
    pollConsul(scenario, {pool});
    EXPECT_EQ(scenario.count(findCause("no-quorum")), 0u) << scenario.dump();

    pollConsul(scenario, {pool}, /*rounds=*/130);
    const base::Instant queriedAt = scenario.now();
    pool.answers = {makeRaftAnswer("s1", "", {"s1", "s2"})};
    pollConsul(scenario, {pool});
    ASSERT_TRUE(scenario.find(findCause("no-quorum"))) << scenario.dump();
    EXPECT_EQ(scenario.find(findCause("no-quorum"))->nodes, std::vector<std::string>{"s2"});
    EXPECT_GE(scenario.find(findCause("no-quorum"))->since, queriedAt)
        << "not the start of the first outage";
}

TEST(ServerRules, OutageInAPartitionNamesTheServerThatDoesNotRespond) {
    for (const bool hasApi : {true, false}) {
        test::AnalyzerFixture scenario;
        scenario.allowFindings({"partition cluster", "server-lost s2", "suspected s2"});
        ConsulPool first = makeConsulServers(3);
        ConsulPool second = first;
        pollConsul(scenario, {first});
        first.depart("s3", first.failed);
        first.depart("s2", first.failed);
        second.depart("s1", second.failed);
        second.depart("s2", second.failed);
        if (hasApi) {
            first.answers = {makeRaftAnswer("s1", "", {"s1", "s2"}), makeRaftAnswer("s3", "")};
        }
        pollConsul(scenario, {first, second});
        const Finding* outage = scenario.find(findCause("no-quorum"));
        ASSERT_TRUE(outage) << scenario.dump();
        EXPECT_EQ(outage->nodes, std::vector<std::string>{"s2"});
        EXPECT_TRUE(outage->advice.english().starts_with(
            "Check s2 from another host, to rule out a partition."));
    }
}

TEST(ServerRules, RemovedServerThatWasCutOffHasNotRestarted) {
    test::AnalyzerFixture scenario;
    loseQuorumAfterRemoval(scenario);
    EXPECT_EQ(takeServerChanges(scenario, Change::Kind::Left),
              std::vector<std::string>{"s3: marked as left after it failed"});
    pollConsul(scenario, {makeConsulServers(3)});
    EXPECT_TRUE(takeServerChanges(scenario, Change::Kind::Restarted).empty());
}

TEST(ServerRules, OneAnswerWithALeaderOutweighsTheOthers) {
    test::AnalyzerFixture scenario;
    ConsulPool pool = makeConsulServers(3);
    pool.answers = {makeRaftAnswer("s1", "s2"), makeRaftAnswer("s3", "")};
    pollConsul(scenario, {pool}, /*rounds=*/2);
    EXPECT_EQ(scenario.status().pools.at(0).raft,
              (std::vector<RaftSummary>{{"dc1", "s2", {"s1", "s2", "s3"}}}));
    pool.answers[1] = makeRaftAnswer("s3", "s2");
    pollConsul(scenario, {pool});
    EXPECT_EQ(scenario.status().headline.text.english(),
              "Gossip healthy: all 3 nodes alive, leader s2");
}

TEST(ServerRules, ServerWithoutALeaderIsOutOfRaftAfter30Seconds) {
    test::AnalyzerFixture scenario;
    scenario.feed(RaftQueryingChanged{.isEnabled = true});
    ConsulPool pool = makeConsulServers(3);
    pool.answers = {makeRaftAnswer("s1", "s2"), makeRaftAnswer("s3", "")};
    pollConsul(scenario, {pool}, /*rounds=*/6);
    EXPECT_TRUE(scenario.findings().empty()) << scenario.dump();
    EXPECT_NE(scenario.status().headline.health, Health::Healthy);
    pollConsul(scenario, {pool}, /*rounds=*/1);
    ASSERT_EQ(scenario.findings().size(), 1u) << scenario.dump();
    EXPECT_EQ(scenario.text(findCause("out-of-raft")), "Consul server out of Raft in dc1: s3");
    EXPECT_EQ(scenario.findings()[0].nodes, std::vector<std::string>{"s3"});
    EXPECT_EQ(scenario.status().headline.health, Health::Warning);
    EXPECT_EQ(describeLeader(scenario), "s2");

    pool.answers[1] = {.agent = pool.answers[1].agent, .error = base::verbatim("HTTP status 500")};
    pollConsul(scenario, {pool});
    EXPECT_EQ(scenario.count(findCause("out-of-raft")), 1u) << "an error is no recovery";
    pool.answers[1] = makeRaftAnswer("s3", "s2");
    pollConsul(scenario, {pool}, /*rounds=*/1);
    EXPECT_EQ(scenario.status().headline.health, Health::Healthy) << scenario.dump();
}

TEST(ServerRules, OutOfRaftStatesOnlyThatNoFurtherServerCanBeLost) {
    const auto describe = [](int count, const std::vector<std::string>& detached, bool hasPeers) {
        test::AnalyzerFixture scenario;
        scenario.allowFindings({"bootstrap-mismatch dc1"});
        ConsulPool pool = makeConsulServers(count);
        std::vector<std::string> peers;
        for (const auto& server : pool.running) {
            peers.push_back(server.first);
        }
        pool.answers = {makeRaftAnswer("s1", "s1", peers)};
        peers.resize(hasPeers ? peers.size() : 0);
        for (const std::string& name : detached) {
            pool.answers.push_back(makeRaftAnswer(name, "", peers));
        }
        pollConsul(scenario, {pool});
        EXPECT_EQ(scenario.count(findCause("out-of-raft")), detached.size()) << scenario.dump();
        const Finding* finding = scenario.find(findCause("out-of-raft"));
        const std::string line = finding ? finding->evidence.at(0).english() : "";
        return line.find("lose") == std::string::npos ? "" : line;
    };
    EXPECT_EQ(describe(3, {"s3"}, true),
              "dc1 cannot lose another server: 2 of 3 Raft peers remain");
    EXPECT_EQ(describe(5, {"s4", "s5"}, true),
              "dc1 cannot lose another server: 3 of 5 Raft peers remain");
    EXPECT_EQ(describe(5, {"s5"}, true), "");
    EXPECT_EQ(describe(4, {"s4"}, /*hasPeers=*/false), "") << "s4 has never been a voter";
}

TEST(ServerRules, LeadersOwnAnswerOutweighsItsFollowers) {
    test::AnalyzerFixture scenario;
    ConsulPool pool = makeConsulServers(3);
    pool.answers = {makeRaftAnswer("s1", "s1"), makeRaftAnswer("s2", "s1")};
    pollConsul(scenario, {pool});
    pool.answers[0] = makeRaftAnswer("s1", "");
    pollConsul(scenario, {pool}, /*rounds=*/1);
    EXPECT_EQ(describeLeader(scenario), "unknown");

    pool.answers = {makeRaftAnswer("s2", "s1")};
    pollConsul(scenario, {pool}, /*rounds=*/2);
    EXPECT_EQ(describeLeader(scenario), "s1") << "its own answer is from the previous query";

    scenario.wait(1s).feed(makeRaftAnswer("s1", ""));
    ASSERT_EQ(describeLeader(scenario), "unknown");
    pool.leaders.emplace_back("s1");
    pool.feed(scenario.wait(1s));
    EXPECT_EQ(describeLeader(scenario), "s1") << "it has announced its reelection since";
}

TEST(ServerRules, AnswerFromBeforeTheLeadersRestartNamesNoLeader) {
    test::AnalyzerFixture scenario;
    ConsulPool pool = makeConsulServers(3);
    pool.answers = {makeRaftAnswer("s2", "s1")};
    pollConsul(scenario, {pool});
    scenario.wait(1s).feedNoResponse("s1", poller::FetchError::Refused).status();
    pollConsul(scenario, {makeConsulServers(3)}, /*rounds=*/1);
    ASSERT_EQ(takeServerChanges(scenario, Change::Kind::Restarted).size(), 1u);
    EXPECT_EQ(describeLeader(scenario), "unknown");
    pollConsul(scenario, {pool}, /*rounds=*/1);
    EXPECT_EQ(describeLeader(scenario), "s1");
}

// Gossip suspects the servers behind a partition one by one, and they return in the same way.
TEST(ServerRules, MinoritySideNeverShowsTheLeaderAsAbsent) {
    test::AnalyzerFixture scenario;
    scenario.allowFindings({"bootstrap-mismatch dc1"});
    const std::vector<std::string> peers{"s1", "s2", "s3", "s4", "s5"};
    const auto makePool = [&](const std::vector<std::string>& unreached,
                              const std::string& leader) {
        ConsulPool pool = makeConsulServers(5);
        pool.answers = {makeRaftAnswer("s1", leader, peers), makeRaftAnswer("s2", leader, peers)};
        for (const std::string& name : unreached) {
            pool.depart(name, pool.failed);
            pool.errors[name] = poller::FetchError::TimedOut;
        }
        return pool;
    };
    pollConsul(scenario, {makePool({}, "s3")});
    for (const auto& [unreached, rounds] :
         std::vector<std::pair<std::vector<std::string>, int>>{{{"s3"}, 1},
                                                               {{"s3", "s4"}, 1},
                                                               {{"s3", "s4", "s5"}, 12},
                                                               {{"s4", "s5"}, 2},
                                                               {{}, 1}}) {
        for (int round = 0; round < rounds; ++round) {
            pollConsul(scenario, {makePool(unreached, "")}, /*rounds=*/1);
            EXPECT_EQ(describeLeader(scenario), "unknown") << scenario.dump();
            for (const Finding& finding : scenario.findings()) {
                const bool isCritical = finding.severity == Severity::Critical;
                EXPECT_EQ(finding.cause == findCause("no-quorum"),
                          isCritical && finding.text.english().starts_with("No reachable quorum"))
                    << scenario.dump();
                EXPECT_FALSE(finding.text.english().contains("server lost")) << scenario.dump();
            }
        }
    }
    pollConsul(scenario, {makePool({}, "s3")});
    EXPECT_EQ(describeLeader(scenario), "s3");
    const std::vector<Finding> resolved = scenario.resolvedFindings();
    EXPECT_EQ(std::ranges::count(resolved, findCause("no-quorum"), &Finding::cause), 1);
}

TEST(ServerRules, OneServerWithoutALeaderIsAWarning) {
    test::AnalyzerFixture scenario;
    ConsulPool pool = makeConsulServers(3);
    pool.answers = {makeRaftAnswer("s3", "")};
    pollConsul(scenario, {pool});
    EXPECT_EQ(scenario.status().headline.health, Health::Warning) << scenario.dump();
    EXPECT_EQ(scenario.text(findCause("no-quorum")),
              "Quorum not confirmed in dc1: the HTTP API reports no leader");
}

TEST(ServerRules, ReportsAnOutageAfter15SecondsWithoutALeader) {
    test::AnalyzerFixture scenario;
    ConsulPool pool = makeConsulServers(3);
    pollConsul(scenario, {pool});
    pool.answers = {makeRaftAnswer("s1", ""), makeRaftAnswer("s2", "")};
    pool.answers[0].peers.emplace_back("10.9.9.8:8300");
    pool.answers[1].peers.emplace_back("10.9.9.9:8300");
    pollConsul(scenario, {pool}, /*rounds=*/3);
    EXPECT_TRUE(scenario.findings().empty()) << scenario.dump();
    pollConsul(scenario, {pool}, /*rounds=*/1);
    ASSERT_EQ(scenario.text(findCause("no-quorum")), "No quorum in dc1: Consul reports no leader");
    EXPECT_NE(scenario.findings()[0].advice.english().find("10.9.9.8:8300 and 10.9.9.9:8300"),
              std::string::npos);

    for (RaftQueried& answer : pool.answers) {
        answer = {.agent = answer.agent, .error = base::verbatim("HTTP status 500")};
    }
    pollConsul(scenario, {pool});
    EXPECT_EQ(scenario.count(findCause("no-quorum")), 1u) << "an error is no recovery";
    pool.answers = {makeRaftAnswer("s1", "s1")};
    pollConsul(scenario, {pool});
    EXPECT_TRUE(scenario.findings().empty()) << scenario.dump();
}

RaftQueried makeRaftFailure(const std::string& agent, bool isStalled) {
    return {.agent = makeRaftAnswer(agent, "").agent,
            .error = base::verbatim("timed out"),
            .isStalled = isStalled};
}

/// Returns three servers and the client c1, whose API has named s1 as the leader.
ConsulPool observeLeaderThroughClient(test::AnalyzerFixture& scenario) {
    ConsulPool pool = makeConsulServers(3);
    pool.running["c1"] = {{"role", "node"}, {"dc", "dc1"}};
    pool.answers = {makeRaftAnswer("c1", "s1")};
    pool.answers[0].isFromLoopback = true;
    scenario.feed(RaftQueryingChanged{.isEnabled = true});
    pollConsul(scenario, {pool});
    return pool;
}

TEST(ServerRules, WarnsIfTheApiStopsAnsweringFor30Seconds) {
    for (const bool isStalled : {true, false}) {
        test::AnalyzerFixture scenario;
        ConsulPool pool = observeLeaderThroughClient(scenario);
        const auto answers = std::exchange(pool.answers, {makeRaftFailure("c1", isStalled)});
        pollConsul(scenario, {pool}, /*rounds=*/5);
        EXPECT_EQ(scenario.status().headline.health, Health::Incomplete) << scenario.dump();
        EXPECT_EQ(describeLeader(scenario), "unknown");
        pollConsul(scenario, {pool}, /*rounds=*/2);
        EXPECT_EQ(scenario.status().headline.health, Health::Warning) << scenario.dump();
        EXPECT_TRUE(test::hasEvidence(scenario.find(findCause("leader-unknown")),
                                      "Last reported leader: s1"));
        pool.answers = answers;
        pollConsul(scenario, {pool}, /*rounds=*/1);
        EXPECT_EQ(scenario.status().headline.health, Health::Healthy) << scenario.dump();
    }
}

TEST(ServerRules, SilentApiOfAStoppedAgentIsNoSecondIncident) {
    for (const bool isUrl : {false, true}) {
        for (const bool hasLeft : {false, true}) {
            test::AnalyzerFixture scenario;
            scenario.allowFindings({"suspected c1"});
            ConsulPool pool = observeLeaderThroughClient(scenario);
            RaftQueried failure = makeRaftFailure("c1", /*isStalled=*/false);
            if (isUrl) {
                pool.answers[0].urlHost = std::exchange(pool.answers[0].agent, {});
                failure.agent = {};
                pollConsul(scenario, {pool});
            }
            pool.answers = {failure};
            pool.depart("c1", hasLeft ? pool.left : pool.failed);
            pollConsul(scenario, {pool}, /*rounds=*/20);
            EXPECT_EQ(describeLeader(scenario), "unknown");
            EXPECT_EQ(scenario.count(findCause("leader-unknown")), 0u) << scenario.dump();
        }
    }
}

TEST(ServerRules, ApiThatNeverAnsweredIsNormalUnlessItStallsOrWasNamed) {
    const auto observe = [](const RaftQueried& failure) {
        test::AnalyzerFixture scenario;
        ConsulPool pool = makeConsulServers(3);
        pool.answers = {failure};
        scenario.feed(RaftQueryingChanged{.isEnabled = true});
        pollConsul(scenario, {pool}, /*rounds=*/20);
        return scenario.status().headline.health;
    };
    EXPECT_EQ(observe(makeRaftFailure("s1", /*isStalled=*/false)), Health::Healthy);
    EXPECT_EQ(observe(makeRaftFailure("s1", /*isStalled=*/true)), Health::Incomplete);
    EXPECT_EQ(observe({.error = base::verbatim("connection refused")}), Health::Incomplete);
}

TEST(ServerRules, OnlyAFailedLeaderLeavesTheSiteWithoutALeader) {
    for (const std::string failed : {"s1", "s2"}) {
        test::AnalyzerFixture scenario;
        ConsulPool pool = observeLeaderThroughClient(scenario);
        pool.depart(failed, pool.failed);
        pool.errors = {{failed, poller::FetchError::Refused}};
        pollConsul(scenario, {pool}, /*rounds=*/3);
        EXPECT_EQ(describeLeader(scenario), failed == "s1" ? "none" : "s1") << scenario.dump();
        EXPECT_NE(scenario.status().findRaftRole(failed), RaftRole::Leader);

        pool.answers[0].leader = makeRaftAnswer("c1", "s3").leader;
        pollConsul(scenario, {pool});
        EXPECT_EQ(describeLeader(scenario), "s3");
        ASSERT_TRUE(scenario.find(CauseCode::Dead)) << scenario.dump();
        EXPECT_EQ(test::evidenceContains(scenario.find(CauseCode::Dead), "was the leader of dc1"),
                  failed == "s1");
    }
}

TEST(ServerRules, AnnouncementSupersedesAnOlderAnswer) {
    for (const bool hasFailed : {false, true}) {
        test::AnalyzerFixture scenario;
        ConsulPool pool = observeLeaderThroughClient(scenario);
        if (hasFailed) {
            pool.depart("s1", pool.failed);
            pool.errors = {{"s1", poller::FetchError::Refused}};
            pollConsul(scenario, {pool}, /*rounds=*/3);
        }
        ASSERT_EQ(describeLeader(scenario), hasFailed ? "none" : "s1");

        const auto answers = std::exchange(pool.answers, {});
        pool.leaders.emplace_back("s2");
        pollConsul(scenario, {pool}, /*rounds=*/1);
        EXPECT_EQ(takeServerChanges(scenario, Change::Kind::LeaderChanged),
                  std::vector<std::string>{"s2: became the leader of dc1"});
        EXPECT_EQ(describeLeader(scenario), "s2");

        pool.answers = answers;
        pool.answers[0].leader.clear();
        pollConsul(scenario, {pool}, /*rounds=*/1);
        EXPECT_EQ(describeLeader(scenario), "s2") << "one agent has not learned of the election";

        pool.answers[0].leader = makeRaftAnswer("c1", "s3").leader;
        pollConsul(scenario, {pool}, /*rounds=*/1);
        EXPECT_EQ(describeLeader(scenario), "s3");
    }
}

TEST(ServerRules, LeaderIsUnknownIfTheEvidenceDoesNotShowItsLoss) {
    test::AnalyzerFixture restart;
    ConsulPool pool = observeLeaderThroughClient(restart);
    pool.answers[0].leader.clear();
    pollConsul(restart, {pool}, /*rounds=*/1);
    EXPECT_EQ(describeLeader(restart), "unknown") << "one agent knows no leader";

    test::AnalyzerFixture leave;
    pool = observeLeaderThroughClient(leave);
    pool.depart("s1", pool.left);
    for (int round = 0; round < 8; ++round) {
        pollConsul(leave, {pool}, /*rounds=*/1);
        EXPECT_NE(describeLeader(leave), "none") << "a graceful leave transfers the leadership";
    }
    EXPECT_EQ(describeLeader(leave), "unknown");

    test::AnalyzerFixture blocked;
    pool = observeLeaderThroughClient(blocked);
    pool.depart("s1", pool.failed);
    pollConsul(blocked, {pool}, /*rounds=*/20);
    EXPECT_EQ(describeLeader(blocked), "unknown") << "only gossip may be blocked";
}

TEST(ServerRules, RemovedServerThatRunsAtTheFirstContactHasNoExactStartTime) {
    test::AnalyzerFixture scenario;
    ConsulPool majority = makeConsulServers(3);
    ConsulPool minority = majority;
    majority.depart("s3", majority.left);
    minority.depart("s1", minority.failed);
    minority.depart("s2", minority.failed);
    scenario.feed(UdpProbingChanged{true});
    pollConsul(scenario, {majority}, /*rounds=*/1);
    ASSERT_EQ(scenario.status().find("s3")->verdict(), Verdict::Left);
    for (int round = 0; round < 8; ++round) {
        pollConsul(scenario, {majority, minority}, /*rounds=*/1);
        EXPECT_TRUE(scenario.status().find("s3")->isStartTimeEstimated()) << round;
    }
    EXPECT_TRUE(scenario.status().find("s3")->nodeVerdict().disputed) << scenario.dump();
}

TEST(ServerRules, PartitionNamesTheGroupOfTheLeader) {
    test::AnalyzerFixture scenario;
    ConsulPool first = makeConsulServers(5);
    ConsulPool second = first;
    pollConsul(scenario, {first});
    for (const char* name : {"s1", "s2", "s3"}) {
        second.depart(name, second.failed);
    }
    first.depart("s4", first.failed);
    first.depart("s5", first.failed);
    first.answers = {makeRaftAnswer("s1", "s2"), makeRaftAnswer("s4", "")};
    pollConsul(scenario, {first, second});
    EXPECT_TRUE(
        test::hasEvidence(scenario.find(CauseCode::Partition), "Group 1 has the leader of dc1: s2"))
        << scenario.dump();
    EXPECT_EQ(scenario.count(findCause("out-of-raft")), 0u) << "the partition reports s4";
}

TEST(ServerRules, ServersLostWithTheQuorumBelongToItsIncidentUntilItEnds) {
    test::AnalyzerFixture scenario;
    scenario.allowFindings({"no-quorum dc1"});
    ConsulPool pool = makeConsulServers(3);
    pollConsul(scenario, {pool});
    pool.depart("s2", pool.left);
    pool.depart("s3", pool.left);
    pollConsul(scenario, {pool});
    ASSERT_EQ(scenario.count(findCause("server-lost")), 2u) << scenario.dump();
    std::vector<Incident> incidents = listIncidents(scenario.status());
    ASSERT_EQ(incidents.size(), 1u) << scenario.dump();
    EXPECT_EQ(incidents[0].lead->cause, findCause("no-quorum"));
    EXPECT_EQ(incidents[0].id, incidents[0].lead->id);
    EXPECT_EQ(incidents[0].findings.size(), 3u);

    pool = makeConsulServers(3);
    pool.depart("s2", pool.left);
    pollConsul(scenario, {pool});
    incidents = listIncidents(scenario.status());
    ASSERT_EQ(incidents.size(), 2u) << scenario.dump();
    EXPECT_TRUE(incidents[0].isActive());
    EXPECT_EQ(incidents[0].nodes, std::vector<std::string>{"s2"});
    EXPECT_FALSE(incidents[1].isActive());
}

TEST(ServerRules, DiscardsUnknownPeersOnlyFromLoopback) {
    for (const bool isFromLoopback : {false, true}) {
        test::AnalyzerFixture scenario;
        ConsulPool pool = makeConsulServers(3);
        pool.answers = {makeRaftAnswer("s1", "", {"old1", "old2", "old3"})};
        pool.answers[0].isFromLoopback = isFromLoopback;
        pollConsul(scenario, {pool});
        EXPECT_EQ(scenario.status().headline.health,
                  isFromLoopback ? Health::Healthy : Health::Critical)
            << scenario.dump();
    }
}

TEST(ServerRules, AdvisesAnotherHostOnlyIfNoApiResponds) {
    test::AnalyzerFixture scenario;
    const auto describeChecks = [&scenario] {
        std::string text;
        for (const Check& check : scenario.status().checks) {
            text += check.text.english() + '\n';
        }
        return text;
    };
    ConsulPool pool = makeConsulServers(3);
    scenario.feed(RaftQueryingChanged{.isEnabled = true});
    pollConsul(scenario, {pool});
    EXPECT_NE(describeChecks().find("connect through"), std::string::npos) << describeChecks();

    pool.answers = {makeRaftAnswer("s1", "", {})};
    pool.answers[0].isFromLoopback = true;
    pollConsul(scenario, {pool});
    EXPECT_NE(describeChecks().find("lists none of these servers"), std::string::npos)
        << describeChecks();
}

TEST(ServerRules, LeaderFromTheApiOutweighsTheServerCount) {
    test::AnalyzerFixture scenario;
    scenario.allowFindings({"server-lost s2", "server-lost s3"});
    ConsulPool pool = makeConsulServers(3);
    pollConsul(scenario, {pool});
    pool.answers = {makeRaftAnswer("s1", "s1", {"s1"})};
    pool.depart("s2", pool.left);
    pool.depart("s3", pool.left);
    pollConsul(scenario, {pool}, /*rounds=*/20);
    EXPECT_EQ(scenario.count(findCause("no-quorum")), 0u) << scenario.dump();
    const base::Instant ledAt = scenario.now();
    pool.answers.clear();
    pollConsul(scenario, {pool});
    ASSERT_TRUE(scenario.find(findCause("no-quorum"))) << scenario.dump();
    EXPECT_GE(scenario.find(findCause("no-quorum"))->since, ledAt);
}

TEST(ServerRules, ElectionInAGapHasNoExactTime) {
    test::AnalyzerFixture scenario;
    ConsulPool pool = makeConsulServers(3);
    pollConsul(scenario, {pool});
    pool.leaders.emplace_back("s2");
    pollConsul(scenario.wait(40s), {pool});
    EXPECT_EQ(takeServerChanges(scenario, Change::Kind::LeaderChanged),
              std::vector<std::string>{"s2: became the leader of dc1; may have occurred earlier"});
}

TEST(ServerRules, ReportsEachLeaderChangeOnce) {
    test::AnalyzerFixture scenario;
    ConsulPool pool = makeConsulServers(3);
    pool.answers = {makeRaftAnswer("s1", "s1")};
    pollConsul(scenario, {pool});
    pool.answers.clear();
    pool.leaders.emplace_back("s2");
    pollConsul(scenario, {pool}, /*rounds=*/2);
    for (const char* leader : {"s2", "s3"}) {
        pool.answers = {makeRaftAnswer("s1", leader)};
        pollConsul(scenario, {pool});
    }
    pool.leaders.emplace_back("s3");
    pollConsul(scenario, {pool});
    EXPECT_EQ(
        takeServerChanges(scenario, Change::Kind::LeaderChanged),
        (std::vector<std::string>{"s2: became the leader of dc1", "s3: became the leader of dc1"}));
}

TEST(ServerRules, ReportsTheReelectionOfALeader) {
    test::AnalyzerFixture scenario;
    ConsulPool pool = makeConsulServers(3);
    pool.answers = {makeRaftAnswer("s1", "s1")};
    pollConsul(scenario, {pool});
    pool.leaders.emplace_back("s1");
    pollConsul(scenario, {pool});
    EXPECT_EQ(takeServerChanges(scenario, Change::Kind::LeaderChanged).size(), 1u);
}

TEST(ServerRules, OutageSurvivesARestartOfTheObserver) {
    for (const bool hasApi : {true, false}) {
        test::AnalyzerFixture before;
        ConsulPool pool = makeConsulServers(3);
        if (hasApi) {
            pool.answers = {makeRaftAnswer("s1", ""), makeRaftAnswer("s2", "")};
        } else {
            pool = loseQuorumAfterRemoval(before);
        }
        pollConsul(before, {pool});
        test::AnalyzerFixture after;
        after.allowFindings({"server-lost s2", "server-lost s3", "suspected s2", "suspected s3"});
        after.wait(before.now() - after.now()).feed(before.saveHistory());
        after.feed(RaftQueryingChanged{.isEnabled = true, .isStarting = true});
        const std::vector<RaftQueried> answers = std::exchange(pool.answers, {});
        for (int round = 0; round < 6; ++round) {
            pollConsul(after, {pool}, /*rounds=*/1);
            for (const Finding& ended : after.resolvedFindings()) {
                ASSERT_NE(ended.cause, findCause("no-quorum")) << hasApi << round;
            }
            pool.answers = answers;
            after.feed(RaftQueryingChanged{.isEnabled = true});
        }
        EXPECT_EQ(after.count(findCause("no-quorum")), 1u) << hasApi << after.dump();
    }
}

TEST(ServerRules, OutageIsNoLongerCheckedAfterARestartWithoutTheApi) {
    test::AnalyzerFixture before;
    ConsulPool pool = makeConsulServers(3);
    pool.answers = {makeRaftAnswer("s1", ""), makeRaftAnswer("s2", "")};
    pollConsul(before, {pool});
    test::AnalyzerFixture after;
    pollConsul(after.feed(before.saveHistory()), {makeConsulServers(3)});
    EXPECT_TRUE(after.resolvedFindings().at(0).isNoLongerChecked());
}

TEST(ServerRules, RestoredOutageDoesNotDependOnItsWording) {
    test::AnalyzerFixture before;
    ConsulPool pool = makeConsulServers(3);
    pool.answers = {makeRaftAnswer("s1", ""), makeRaftAnswer("s2", "")};
    pollConsul(before, {pool});
    HistoryRestored history = before.saveHistory();
    Finding& saved = history.findings.at(0).finding;
    const std::vector<base::Phrase> evidence = saved.evidence;
    saved.text = base::verbatim("Another title");
    saved.evidence.insert(saved.evidence.begin(), base::verbatim("Another note"));
    saved.isEvidenceOutdated = true;

    test::AnalyzerFixture after;
    pollConsul(after.feed(history), {makeConsulServers(3)});
    const Finding ended = after.resolvedFindings().at(0);
    EXPECT_TRUE(ended.isNoLongerChecked());
    EXPECT_EQ(ended.evidence, evidence);
    EXPECT_FALSE(ended.isEvidenceOutdated);
}

TEST(ServerRules, ReportsALiveServerThatStaysOutsideRaft) {
    test::AnalyzerFixture scenario;
    ConsulPool pool = makeConsulServers(3);
    pollConsul(scenario, {pool});
    pool.answers = {makeRaftAnswer("s1", "s1", {"s1", "s3"})};
    pollConsul(scenario, {pool});
    EXPECT_TRUE(scenario.findings().empty()) << "s2 may be leaving: " << scenario.dump();
    pollConsul(scenario, {pool});
    EXPECT_TRUE(scenario.status().headline.text.english().starts_with("Gossip healthy: "));
    EXPECT_EQ(scenario.text(findCause("server-lost")),
              "Alive, but not in the Raft peer set of dc1: s2");
}

TEST(ServerRules, AdvisesOnTheRegionIfEachServerHasItsOwn) {
    test::AnalyzerFixture scenario;
    const std::vector<std::string> servers{"s1.a", "s2.b", "s3.c"};
    scenario.pollRound(servers, [&servers](test::ViewBuilder& view) {
        for (const std::string& name : servers) {
            view.alive(name).tags({{"role", "nomad"}, {"region", name.substr(3)}, {"expect", "3"}});
        }
    });
    EXPECT_TRUE(scenario.findings().at(0).advice.english().starts_with("Check the region setting"));
}

TEST(ServerRules, LostQuorumHasItsOwnStartEndAndNodes) {
    test::AnalyzerFixture scenario;
    ConsulPool pool = makeConsulServers(3);
    pollConsul(scenario, {pool});
    EXPECT_TRUE(scenario.status().headline.text.english().starts_with("Gossip healthy: "));
    pool.depart("s2", pool.failed);
    pollConsul(scenario, {pool});
    const base::Instant second = scenario.now();
    pool.depart("s3", pool.failed);
    pollConsul(scenario, {pool});
    const Finding outage = scenario.findings().at(0);
    EXPECT_EQ(outage.cause, findCause("no-quorum")) << scenario.dump();
    EXPECT_EQ(outage.nodes, (std::vector<std::string>{"s2", "s3"}));
    EXPECT_GE(outage.since, second);

    const base::Instant restored = scenario.now();
    pool.running["s3"] = makeConsulServers(3).running["s3"];
    pool.failed = {"s2"};
    pollConsul(scenario, {pool});
    const std::vector<Finding> resolved = scenario.resolvedFindings();
    const auto ended = std::ranges::find(resolved, outage.id, &Finding::id);
    ASSERT_NE(ended, resolved.end()) << scenario.dump();
    EXPECT_LE(ended->until, restored + 10s);
    EXPECT_EQ(scenario.status().headline.health, Health::Warning) << "s2 is still down";
}

TEST(ServerRules, SuspectServerThatWasNeverReachedDoesNotCount) {
    test::AnalyzerFixture scenario;
    const ConsulPool pool = makeConsulServers(3);
    for (int round = 0; round < 3; ++round) {
        test::ViewBuilder view("s1");
        view.alive("s1").tags(pool.running.at("s1"));
        scenario.wait(5s);
        for (const char* name : {"s2", "s3"}) {
            view.suspect(name).tags(pool.running.at(name));
            scenario.feedNoResponse(name, poller::FetchError::TimedOut);
        }
        scenario.feedView(view).pollRound({}).status();
    }
    EXPECT_EQ(scenario.findings().at(0).cause, findCause("no-quorum")) << scenario.dump();
}

TEST(ServerRules, MoreServersThanExpectedAreInfo) {
    test::AnalyzerFixture scenario;
    pollConsul(scenario, {makeConsulServers(6)});
    ASSERT_EQ(scenario.text(findCause("bootstrap-mismatch")),
              "More servers than expected in dc1: 6 instead of 3");
    EXPECT_EQ(scenario.status().headline.health, Health::Healthy);
}

TEST(ServerRules, LookupsRevealTheTagOfNodesThatFailedLongAgo) {
    test::AnalyzerFixture scenario;
    ConsulPool pool = makeConsulServers(3);
    pool.failed = {"c1", "c2", "c3"};
    pool.feed(scenario);
    for (const std::string& name : pool.failed) {
        const app_protocols::Tags tags{{"role", "node"}, {"dc", "dc1"}, {"segment", "edge"}};
        scenario.feed(app_protocols::SerfMemberAddress{name, test::addressForName(name), false,
                                                       app_protocols::encodeTagMap(tags)});
        scenario.feedNoResponse(name, poller::FetchError::Refused);
    }
    pollConsul(scenario, {pool});
    EXPECT_EQ(scenario.status().headline.text.english(), "3 nodes down: all of segment=edge")
        << scenario.dump();
}

TEST(ServerRules, SummarizesLanAndWanPools) {
    test::AnalyzerFixture scenario;
    ConsulPool lan = makeConsulServers(3);
    lan.running["c1"] = {{"role", "node"}, {"dc", "dc1"}};
    lan.running["replica"] = {{"role", "consul"}, {"dc", "dc1"}, {"read_replica", "1"}};
    lan.leaders = {"s1", "s3"};
    ConsulPool wan = makeConsulServers(3, ".dc1");
    wan.leaders = {};
    pollConsul(scenario, {lan, wan});
    EXPECT_EQ(scenario.status().pools,
              (std::vector<PoolSummary>{{"Consul", "LAN", {"dc1"}, 5, 3, 3, "s3", 2, true},
                                        {"Consul", "WAN", {"dc1"}, 3, 3, 3, "", 0, true}}));
    EXPECT_EQ(scenario.count(findCause("no-quorum")) + scenario.count(findCause("server-lost")),
              0u);
}

TEST(ServerRules, PoolsAreNotExpectedToListEachOther) {
    const ConsulPool secondDatacenter{
        .running = {{"x1", {{"role", "node"}, {"dc", "dc2"}}},
                    {"x2", {{"role", "consul"}, {"dc", "dc2"}, {"bootstrap", "1"}}}},
        .leaders = {"x2"}};
    for (const ConsulPool& other : {makeConsulServers(3, ".dc1"), secondDatacenter}) {
        test::AnalyzerFixture scenario;
        // Long enough for push/pull to complete the member lists of one pool.
        pollConsul(scenario, {makeConsulServers(3), other}, /*rounds=*/60);
        EXPECT_TRUE(scenario.findings().empty()) << scenario.dump();
    }
}

TEST(ServerRules, FailedServerStaysLostAfterAutopilotRemovesIt) {
    test::AnalyzerFixture scenario;
    scenario.allowFindings({"bootstrap-mismatch dc1", "suspected s4"});
    ConsulPool pool = makeConsulServers(5);
    pollConsul(scenario, {pool});
    pool.depart("s5", pool.left);
    pollConsul(scenario, {pool});
    EXPECT_EQ(scenario.count(findCause("server-lost")), 0u)
        << "a graceful leave: " << scenario.dump();
    for (auto* list : {&pool.failed, &pool.left}) {
        pool.depart("s4", *list);
        pollConsul(scenario, {pool});
        EXPECT_EQ(scenario.text(findCause("server-lost")), "Consul server lost in dc1: s4");
    }
    EXPECT_TRUE(test::hasEvidence(scenario.find(findCause("server-lost")),
                                  "Servers responding: 3 of 3 expected"));
    pool.running["s6"] = makeConsulServers(6).running["s6"];
    pollConsul(scenario, {pool});
    EXPECT_EQ(scenario.count(findCause("server-lost")), 0u) << scenario.dump();
}

const std::map<poller::FetchError, std::string> kServerFailureTitles{
    {poller::FetchError::Refused, "Consul server down: s3 (connection refused)"},
    {poller::FetchError::TimedOut, "Consul server unreachable from here: s3 (marked dead)"},
    {poller::FetchError::Unresponsive,
     "Consul server hung: s3 (accepts TCP connections, no response)"}};

/// Returns the titles of the active and the resolved findings, except for symptoms.
std::vector<std::string> listCauseTitles(test::AnalyzerFixture& scenario) {
    std::vector<std::string> titles;
    for (const std::vector<Finding>& findings :
         {scenario.findings(), scenario.resolvedFindings()}) {
        for (const Finding& finding : findings) {
            if (!isSymptom(finding.cause)) {
                titles.push_back(finding.text.english());
            }
        }
    }
    return titles;
}

bool requestsAddressPoll(test::AnalyzerFixture& scenario, const std::string& name) {
    return std::ranges::count(scenario.status().probeRequests,
                              ProbeRequest{Probe::AddressPoll, name, test::addressForName(name)}) >
           0;
}

TEST(ServerRules, FailedServerIsOneFindingThroughRemovalRestartAndReturn) {
    for (const auto& [error, title] : kServerFailureTitles) {
        for (const int roundsUntilRemoval : {1, 8}) {
            test::AnalyzerFixture scenario;
            ConsulPool pool = makeConsulServers(3);
            pollConsul(scenario, {pool});
            pool.errors["s3"] = error;
            pool.depart("s3", pool.failed);
            pollConsul(scenario, {pool}, roundsUntilRemoval);
            pool.depart("s3", pool.left);
            pollConsul(scenario, {pool}, /*rounds=*/30);
            ASSERT_EQ(scenario.findings().size(), 1u) << scenario.dump();
            const Finding finding = scenario.findings()[0];
            EXPECT_TRUE(test::hasEvidence(&finding, "Remaining servers in dc1: s1 and s2"));
            EXPECT_FALSE(finding.advisesRemoval);

            test::AnalyzerFixture restarted;
            const base::WallTime now(1000h);
            restarted.feed(WallClockSynced{now}).feed(scenario.saveHistory(now));
            ConsulPool unpolled = pool;
            unpolled.errors.clear();
            pollConsul(restarted, {unpolled}, /*rounds=*/2);
            EXPECT_TRUE(requestsAddressPoll(restarted, "s3"));
            pollConsul(restarted, {pool});
            EXPECT_EQ(listCauseTitles(restarted), std::vector{title});
            EXPECT_EQ(restarted.findings().at(0).id, finding.id);

            pollConsul(scenario, {makeConsulServers(3)});
            EXPECT_TRUE(scenario.findings().empty()) << scenario.dump();
            EXPECT_EQ(listCauseTitles(scenario), std::vector{title});
        }
    }
}

TEST(ServerRules, LateObserverExaminesARemovedServer) {
    for (const auto& [error, title] : kServerFailureTitles) {
        test::AnalyzerFixture scenario;
        ConsulPool pool = makeConsulServers(3);
        const base::Bytes meta = app_protocols::encodeTagMap(pool.running["s3"]);
        pool.depart("s3", pool.left);
        pool.left.emplace_back("c1");
        pollConsul(scenario.feed(UdpProbingChanged{true}), {pool}, /*rounds=*/1);
        scenario.feed(
            app_protocols::SerfMemberAddress{"s3", test::addressForName("s3"), false, meta});
        EXPECT_TRUE(requestsAddressPoll(scenario, "s3"));
        pool.errors["s3"] = error;
        pollConsul(scenario, {pool});
        EXPECT_EQ(listCauseTitles(scenario), std::vector{title});
        EXPECT_FALSE(scenario.findings().at(0).isStartObserved());
    }
}

TEST(ServerRules, LostQuorumRefersToAKnownFaultOnlyIfThatCoversItsServers) {
    using enum poller::FetchError;
    for (const auto error : {Unresponsive, Refused}) {
        test::AnalyzerFixture scenario;
        scenario.allowFindings({"dead s3", "hung s2", "hung s3", "hung whole cluster"});
        ConsulPool pool = makeConsulServers(3);
        pollConsul(scenario, {pool});
        pool.errors = {{"s2", Unresponsive}, {"s3", error}};
        pool.depart("s2", pool.failed);
        pool.depart("s3", pool.failed);
        pollConsul(scenario, {pool});
        const Finding* outage = scenario.find(findCause("no-quorum"));
        ASSERT_TRUE(outage) << scenario.dump();
        const char* part =
            error == Refused ? "Check s2 and s3, and restart" : "cause: Consul server hung: s2";
        EXPECT_NE(outage->advice.english().find(part), std::string::npos) << scenario.dump();
    }
}

TEST(ServerRules, OnlyTheSettingMakesAServerCountExpected) {
    test::AnalyzerFixture scenario;
    ConsulPool pool = makeConsulServers(5);
    for (const char* name : {"s2", "s3", "s4"}) {
        pool.running[name].erase("expect");
    }
    pollConsul(scenario, {pool});
    pool.errors["s5"] = poller::FetchError::Refused;
    pool.depart("s5", pool.failed);
    pollConsul(scenario, {pool});
    EXPECT_TRUE(
        test::hasEvidence(scenario.find(CauseCode::Dead), "Servers responding: 4 of 5 known"));
    EXPECT_TRUE(test::hasEvidence(scenario.find(findCause("bootstrap-mismatch")),
                                  "s1: bootstrap_expect is 3"));
}

TEST(ServerRules, RemovedServerDoesNotProlongAMassFailure) {
    test::AnalyzerFixture scenario;
    ConsulPool pool = makeConsulServers(3);
    pool.running["c1"] = pool.running["c2"] = {{"role", "node"}, {"dc", "dc1"}};
    ConsulPool later = pool;
    pollConsul(scenario, {pool});
    pool.depart("s3", pool.failed);
    pool.depart("c1", pool.failed);
    pollConsul(scenario, {pool});
    EXPECT_EQ(scenario.status().headline.health, Health::Critical) << scenario.dump();
    later.depart("s3", later.left);
    pollConsul(scenario, {later});
    EXPECT_EQ(scenario.status().headline.health, Health::Warning) << scenario.dump();
}

TEST(ServerRules, MassFailureOutlastsTheRemovalOfACrashedServer) {
    test::AnalyzerFixture scenario;
    ConsulPool pool = makeConsulServers(3);
    pool.running["c1"] = pool.running["c2"] = {{"role", "node"}, {"dc", "dc1"}};
    pollConsul(scenario, {pool});
    for (const char* name : {"s3", "c1"}) {
        pool.depart(name, pool.failed);
        pool.errors[name] = poller::FetchError::Refused;
    }
    pollConsul(scenario, {pool});
    EXPECT_EQ(scenario.status().headline.health, Health::Critical) << scenario.dump();
    pool.depart("s3", pool.left);
    pollConsul(scenario, {pool}, /*rounds=*/6);
    EXPECT_EQ(scenario.status().headline.health, Health::Critical) << scenario.dump();
}

TEST(ServerRules, RemovedServerCountsAsDownOnlyIfItCrashed) {
    for (const bool hasCrashed : {true, false}) {
        test::AnalyzerFixture scenario;
        ConsulPool pool = makeConsulServers(3);
        pool.running["c1"] = pool.running["c2"] = {{"role", "node"}, {"dc", "dc1"}};
        pollConsul(scenario, {pool});
        if (hasCrashed) {
            pool.depart("s3", pool.failed);
            pollConsul(scenario, {pool});
        }
        pool.depart("s3", pool.left);
        pollConsul(scenario, {pool});
        // A server that left gracefully may be restarting.
        EXPECT_EQ(scenario.status().headline.health,
                  hasCrashed ? Health::Warning : Health::Converging);
        pollConsul(scenario, {pool});
        EXPECT_EQ(scenario.status().headline.health, Health::Warning) << scenario.dump();
        const std::vector<Finding> before = scenario.findings();
        EXPECT_EQ(before.size(), hasCrashed ? 2u : 1u) << scenario.dump();

        test::AnalyzerFixture restarted;
        const base::WallTime now(1000h);
        restarted.feed(WallClockSynced{now}).feed(scenario.saveHistory(now));
        for (int round = 0; round < 4; ++round) {
            pollConsul(restarted, {pool});
        }
        EXPECT_TRUE(
            std::ranges::equal(restarted.findings(), before, {}, &Finding::id, &Finding::id))
            << restarted.dump();
    }
}

TEST(ServerRules, ForceLeaveDoesNotRestoreQuorum) {
    test::AnalyzerFixture scenario;
    scenario.allowFindings({"server-lost s2", "server-lost s3", "suspected"});
    ConsulPool pool = makeConsulServers(3);
    for (auto* list : {&pool.failed, &pool.left}) {
        pool.depart("s2", *list);
        pool.depart("s3", *list);
        pollConsul(scenario, {pool});
        EXPECT_EQ(scenario.text(findCause("no-quorum")),
                  "No reachable quorum in dc1: too few Consul servers respond");
    }
}

TEST(ServerRules, AdvisesNoRemovalWithoutQuorum) {
    test::AnalyzerFixture scenario;
    ConsulPool pool = makeConsulServers(3);
    pollConsul(scenario, {pool});
    pool.depart("s2", pool.failed);
    pool.depart("s3", pool.failed);
    for (int i = 0; i < 3; ++i) {
        pollConsul(scenario.feedNoResponse("s2", poller::FetchError::Refused), {pool});
    }
    scenario.feedNoResponse("s2", poller::FetchError::Refused);
    ASSERT_TRUE(scenario.find(findCause("no-quorum"))) << scenario.dump();
    EXPECT_TRUE(std::ranges::none_of(scenario.findings(), &Finding::advisesRemoval));
}

TEST(ServerRules, AdvisesNoRemovalIfNoLeaderWasAnnounced) {
    test::AnalyzerFixture scenario;
    scenario.allowFindings({"server-lost s3", "suspected s3"});
    ConsulPool pool = makeConsulServers(3);
    pool.leaders = {};
    pollConsul(scenario, {pool});
    pool.depart("s2", pool.failed);
    pool.depart("s3", pool.failed);
    for (int i = 0; i < 3; ++i) {
        pollConsul(scenario.feedNoResponse("s2", poller::FetchError::Refused), {pool});
    }
    scenario.feedNoResponse("s2", poller::FetchError::Refused);
    ASSERT_TRUE(scenario.find(findCause("no-quorum"))) << scenario.dump();
    ASSERT_TRUE(scenario.find(CauseCode::Dead)) << scenario.dump();
    EXPECT_FALSE(scenario.find(CauseCode::Dead)->advisesRemoval);
}

TEST(ServerRules, NoFindingAdvisesForceLeaveWithoutQuorum) {
    for (const bool hasQuorum : {true, false}) {
        test::AnalyzerFixture scenario;
        scenario.allowFindings({"server-lost s2", "server-lost s3", "suspected s2", "suspected s3",
                                "suspected whole cluster"});
        ConsulPool pool = makeConsulServers(3);
        pool.running["watcher"] = {{"swimscope", "1.0"}};
        pollConsul(scenario, {pool});
        pool.depart("watcher", pool.failed);
        if (!hasQuorum) {
            pool.depart("s2", pool.failed);
            pool.depart("s3", pool.failed);
        }
        for (int i = 0; i < 3; ++i) {
            pollConsul(scenario.feedNoResponse("watcher", poller::FetchError::Refused), {pool});
        }
        scenario.feedNoResponse("watcher", poller::FetchError::Refused);
        ASSERT_TRUE(scenario.find(CauseCode::StaleSelfEntry)) << scenario.dump();
        EXPECT_EQ(scenario.count(findCause("no-quorum")), hasQuorum ? 0u : 1u);
        EXPECT_EQ(scenario.find(CauseCode::StaleSelfEntry)->advisesRemoval, hasQuorum);
    }
}

TEST(ServerRules, LookupShowsThatReapedNodeWasClient) {
    test::AnalyzerFixture scenario;
    ConsulPool pool = makeConsulServers(2);
    pool.left = {"c1", "s3"};
    pollConsul(scenario, {pool});
    EXPECT_EQ(scenario.text(findCause("server-lost")), "Fewer Consul servers than expected in dc1");
    const app_protocols::Tags client{{"role", "node"}, {"dc", "dc1"}};
    scenario.feed(app_protocols::SerfMemberAddress{
        .name = "c1", .address = {}, .meta = app_protocols::encodeTagMap(client)});
    EXPECT_EQ(scenario.text(findCause("server-lost")), "Consul server lost in dc1: s3");
}

TEST(ServerRules, RemovedServerIsOneLostServerAfterARestart) {
    test::AnalyzerFixture before;
    ConsulPool pool = makeConsulServers(3);
    pollConsul(before, {pool});
    pool.depart("s3", pool.left);
    pollConsul(before, {pool});
    before.status();
    test::AnalyzerFixture after;
    after.allowFindings({"too-few-nodes"});
    after.feed(HistoryRestored{before.saveHistory().members}).feed(NodeCountExpected{3});
    pollConsul(after.pollRound({}), {pool});
    EXPECT_EQ(after.text(findCause("server-lost")), "Consul server lost in dc1: s3");
    EXPECT_EQ(after.count(findCause("server-lost")), 1u);
    EXPECT_FALSE(requestsAddressPoll(after, "s3")) << "a graceful leave must not become a failure";
}

TEST(ServerRules, ServerOutsideTheMajorityIsOneIncident) {
    test::AnalyzerFixture scenario;
    ConsulPool majority = makeConsulServers(3);
    ConsulPool minority = majority;
    majority.depart("s3", majority.failed);
    minority.depart("s1", minority.failed);
    minority.depart("s2", minority.failed);
    pollConsul(scenario, {majority, minority});
    EXPECT_EQ(scenario.count(findCause("no-quorum")), 0u) << scenario.dump();
    ASSERT_EQ(scenario.findings().size(), 1u) << scenario.dump();
    EXPECT_EQ(scenario.findings().front().nodes, std::vector<std::string>{"s3"});
}

TEST(ServerRules, GuessesAtNoCauseWhileReturnedServersElectALeader) {
    test::AnalyzerFixture scenario;
    ConsulPool pool = makeConsulServers(3);
    pollConsul(scenario, {pool});
    pool.depart("s2", pool.failed);
    pool.depart("s3", pool.failed);
    pool.answers = {makeRaftAnswer("s1", "")};
    pollConsul(scenario, {pool});
    pool = makeConsulServers(3);
    pool.answers = {makeRaftAnswer("s1", ""), makeRaftAnswer("s2", "")};
    pollConsul(scenario, {pool}, /*rounds=*/2);
    const Finding* outage = scenario.find(findCause("no-quorum"));
    ASSERT_TRUE(outage) << scenario.dump();
    EXPECT_TRUE(outage->advice.english().starts_with("Check whether s1, s2 and s3 have a leader"))
        << outage->advice.english();
}

TEST(ServerRules, AdviceForADeadClientDuringAnOutageIsARestart) {
    test::AnalyzerFixture scenario;
    ConsulPool pool = makeConsulServers(3);
    pool.running["c1"] = {{"role", "node"}, {"dc", "dc1"}, {"id", "c1"}};
    pollConsul(scenario, {pool});
    for (const std::string name : {"s2", "s3", "c1"}) {
        pool.depart(name, pool.failed);
    }
    pool.errors["c1"] = poller::FetchError::Refused;
    pollConsul(scenario, {pool});
    const auto findings = scenario.findings();
    const auto client = std::ranges::find(findings, "c1", &Finding::subject);
    ASSERT_NE(client, findings.end()) << scenario.dump();
    EXPECT_EQ(client->advice.english(),
              "Restart c1, and check its log and the system log for why it exited.");
}

/// Polls the servers s1 to s3 and the clients c1 to c3. Only s1 and c1 are a separate group in the
/// member views.
void pollTwoConsulGroups(test::AnalyzerFixture& scenario, int rounds) {
    ConsulPool large = makeConsulServers(3);
    for (const std::string name : {"c1", "c2", "c3"}) {
        large.running[name] = {{"role", "node"}, {"dc", "dc1"}, {"id", name}};
    }
    ConsulPool small = large;
    for (const std::string name : {"s1", "c1"}) {
        large.depart(name, large.failed);
    }
    for (const std::string name : {"s2", "c2", "s3", "c3"}) {
        small.depart(name, small.failed);
    }
    pollConsul(scenario, {large, small}, rounds);
}

void cutLargeConsulGroup(test::AnalyzerFixture& scenario) {
    test::probeAllLinks(scenario.wait(1s), {"s2", "c2", "s3", "c3"}, [](poller::LinkProbed& probe) {
        probe = test::makeLinkResult(probe.from, probe.to, probe.from.back() == probe.to.back());
    });
}

TEST(ServerRules, ProbesShowAThirdGroupBeforeTheMemberViews) {
    test::AnalyzerFixture scenario;
    pollTwoConsulGroups(scenario, 3);
    cutLargeConsulGroup(scenario);
    ASSERT_EQ(scenario.text(CauseCode::Partition), "Network partition: 3 groups (2 + 2 + 2 nodes)");
    EXPECT_EQ(scenario.text(findCause("no-quorum")),
              "No quorum in dc1: no group has a majority of the servers");

    test::probeAllLinks(scenario.wait(1s), {"s2", "c2", "s3", "c3"});
    pollTwoConsulGroups(scenario, 2);
    EXPECT_EQ(scenario.count(findCause("no-quorum")), 0u) << scenario.dump();
}

TEST(ServerRules, FailedProbeBetweenServersIsNoOutage) {
    test::AnalyzerFixture scenario;
    pollTwoConsulGroups(scenario, 3);
    scenario.feed(test::makeLinkResult("s2", "s3", /*reaches=*/false));
    pollTwoConsulGroups(scenario, 1);
    EXPECT_EQ(scenario.text(CauseCode::Partition), "Network partition: 2 groups (4 + 2 nodes)");
    EXPECT_EQ(scenario.count(findCause("no-quorum")), 0u) << scenario.dump();
}

TEST(ServerRules, ReportsClusterThatIsStillBootstrapping) {
    test::AnalyzerFixture scenario;
    ConsulPool pool = makeConsulServers(2);
    pool.leaders = {};
    pollConsul(scenario, {pool});
    EXPECT_EQ(scenario.text(findCause("no-quorum")),
              "No quorum in dc1: Consul has never elected a leader");
    EXPECT_EQ(scenario.findings().size(), 1u) << scenario.dump();
}

TEST(ServerRules, ReportsConflictingBootstrapSettings) {
    test::AnalyzerFixture scenario;
    ConsulPool pool = makeConsulServers(3);
    pool.running["s2"]["expect"] = "5";
    pollConsul(scenario, {pool});
    ASSERT_EQ(scenario.text(findCause("bootstrap-mismatch")),
              "Bootstrap mismatch: bootstrap_expect differs in dc1");
    EXPECT_EQ(scenario.find(findCause("bootstrap-mismatch"))->nodes[0], "s2");
    pool.running["s1"]["bootstrap"] = pool.running["s3"]["bootstrap"] = "1";
    pollConsul(scenario, {pool});
    EXPECT_EQ(scenario.text(findCause("bootstrap-mismatch")),
              "Bootstrap mismatch: several servers in dc1 bootstrap alone");
}

TEST(ServerRules, ReportsAgentOfAnotherDatacenterUnlessThatHasALeader) {
    test::AnalyzerFixture scenario;
    ConsulPool other{.running = {{"x1", {{"role", "node"}, {"dc", "dc2"}}}}};
    pollConsul(scenario, {makeConsulServers(3), other});
    EXPECT_EQ(scenario.text(findCause("datacenter-mismatch")),
              "Datacenter mismatch: x1 is in dc2, not dc1");
    EXPECT_EQ(scenario.count(findCause("no-quorum")), 0u) << scenario.dump();
    other.running["x2"] = {{"role", "consul"}, {"dc", "dc2"}, {"bootstrap", "1"}};
    other.leaders = {"x2"};
    pollConsul(scenario, {makeConsulServers(3), other});
    EXPECT_EQ(scenario.count(findCause("datacenter-mismatch")), 0u) << scenario.dump();
}

TEST(ServerRules, ChangedNodeIdIsOnlyAnEvent) {
    test::AnalyzerFixture scenario;
    ConsulPool pool = makeConsulServers(3);
    pollConsul(scenario, {pool});
    pool.running["s2"]["id"] = "new";
    pollConsul(scenario, {pool});
    EXPECT_TRUE(scenario.findings().empty()) << scenario.dump();
    EXPECT_EQ(takeServerChanges(scenario, Change::Kind::TagsChanged),
              std::vector<std::string>{"s2: changed id from s2 to new"});
}

TEST(ServerRules, KeyThatWasMaskedInTheHistoryIsNotAChangedTag) {
    const std::string key = "key in a tag 001";
    const std::string nextKey = "key in a tag 002";
    base::registerKeys(std::vector{base::toBytes(key), base::toBytes(nextKey)});
    test::AnalyzerFixture scenario;
    ConsulPool pool = makeConsulServers(3);
    pool.running["s1"]["secret"] = base::maskKnownKeys(key);
    pool.running["s2"]["secret"] = base::maskKnownKeys(key);
    pool.running["s3"]["secret"] = key;
    pollConsul(scenario, {pool});
    pool.running["s1"]["secret"] = key;
    pool.running["s2"]["secret"] = key;
    pool.running["s2"]["id"] = "new";
    pool.running["s3"]["secret"] = nextKey;
    pollConsul(scenario, {pool});
    EXPECT_EQ(takeServerChanges(scenario, Change::Kind::TagsChanged),
              (std::vector<std::string>{"s2: changed id from s2 to new",
                                        "s3: changed secret from " + key + " to " + nextKey}));
}

TEST(ServerRules, HungNomadServerCountsAgainstTheQuorum) {
    test::AnalyzerFixture scenario;
    scenario.allowFindings({"unresponsive s3.eu"});
    const auto poll = [&](const std::vector<std::string>& observers, wire::NodeState second) {
        scenario.wait(5s).pollRound(observers, [second](test::ViewBuilder& view) {
            for (const std::string name : {"s1.eu", "s2.eu", "s3.eu"}) {
                view.row(name, name == "s2.eu" ? second : wire::NodeState::Alive, 1)
                    .tags({{"role", "nomad"}, {"region", "eu"}, {"expect", "3"}, {"id", name}});
            }
        });
        scenario.status();
    };
    poll({"s1.eu", "s2.eu", "s3.eu"}, wire::NodeState::Alive);
    for (int round = 0; round < 3; ++round) {
        scenario.feedNoResponse("s2.eu", poller::FetchError::Refused);
        scenario.feedNoResponse("s3.eu", poller::FetchError::Unresponsive);
        poll({"s1.eu"}, wire::NodeState::Dead);
    }
    EXPECT_EQ(scenario.text(CauseCode::Dead), "Nomad server down: s2.eu (connection refused)");
    EXPECT_EQ(scenario.count(findCause("no-quorum")), 0u) << scenario.dump();
    scenario.feed(test::makeSilentSeries(scenario.now(), "s3.eu"));
    EXPECT_EQ(scenario.count(CauseCode::Hung), 1u) << scenario.dump();
    EXPECT_EQ(scenario.count(findCause("no-quorum")), 1u) << scenario.dump();
}

/// Polls three servers, of which `dead` are marked dead and refuse connections.
void pollWithDeadServers(test::AnalyzerFixture& scenario, const std::vector<std::string>& dead,
                         const std::string& suspect = {}) {
    const ConsulPool pool = makeConsulServers(3);
    std::vector<std::string> observers{"s1", "s2", "s3"};
    std::erase_if(observers, [&](const std::string& name) {
        return name == suspect || std::ranges::count(dead, name) > 0;
    });
    for (int round = 0; round < 8; ++round) {
        scenario.wait(5s);
        for (const std::string& name : dead) {
            scenario.feedNoResponse(name, poller::FetchError::Refused);
        }
        scenario
            .pollRound(observers,
                       [&](test::ViewBuilder& view) {
                           for (const auto& [name, tags] : pool.running) {
                               (name == suspect                      ? view.suspect(name)
                                : std::ranges::count(dead, name) > 0 ? view.dead(name)
                                                                     : view.alive(name))
                                   .tags(tags);
                           }
                       })
            .status();
    }
}

TEST(ServerRules, AdvisesForceLeaveOfAServerOnlyWithALeaderAndStablePeers) {
    test::AnalyzerFixture scenario;
    scenario.allowFindings({"suspected s2"});
    pollWithDeadServers(scenario, {});
    pollWithDeadServers(scenario, {"s3"});
    ASSERT_TRUE(scenario.find(CauseCode::Dead)) << scenario.dump();
    EXPECT_FALSE(scenario.find(CauseCode::Dead)->advisesRemoval);
    scenario.feed(makeRaftAnswer("s1", "s1"));
    EXPECT_TRUE(scenario.find(CauseCode::Dead)->advisesRemoval);
    pollWithDeadServers(scenario, {"s3"}, "s2");
    scenario.feed(makeRaftAnswer("s1", "s1"));
    ASSERT_TRUE(scenario.find(CauseCode::Dead)) << scenario.dump();
    EXPECT_FALSE(scenario.find(CauseCode::Dead)->advisesRemoval);
}

TEST(ServerRules, LostQuorumIsAFindingBesideThoseOfTheDeadServers) {
    test::AnalyzerFixture scenario;
    scenario.allowFindings({"dead s3"});
    pollWithDeadServers(scenario, {});
    pollWithDeadServers(scenario, {"s3"});
    scenario.wait(1s).feedNoResponse("s2", poller::FetchError::Refused);
    EXPECT_EQ(scenario.count(findCause("server-lost")), 0u) << scenario.dump();
    pollWithDeadServers(scenario, {"s2", "s3"});
    const ClusterStatus& status = scenario.status();
    EXPECT_EQ(status.findings.at(0).cause, findCause("no-quorum"));
    EXPECT_TRUE(status.headline.text.english().starts_with("No quorum"));
    EXPECT_EQ(listIncidents(status).size(), 3u) << "two failures, and the outage";
}

TEST(ServerRules, ReportsNoQuorumOnlyAfterContactingServersThatFailedBeforeMonitoring) {
    ConsulPool pool = makeConsulServers(1);
    pool.failed = {"s2", "s3"};
    for (const bool isAddressKnown : {true, false}) {
        test::AnalyzerFixture scenario;
        scenario.allowFindings({"dead s2", "dead s3", "dead whole cluster", "suspected s3"});
        scenario.feed(UdpProbingChanged{true});
        pool.feed(scenario);
        scenario.pollRound({});
        EXPECT_EQ(scenario.count(findCause("no-quorum")), 0u) << scenario.dump();
        scenario.feedNoResponse("s2", poller::FetchError::Refused);
        EXPECT_EQ(scenario.count(findCause("no-quorum")), 0u) << scenario.dump();
        if (isAddressKnown) {
            scenario.feedNoResponse("s3", poller::FetchError::Refused);
        } else {
            scenario.wait(kCheckDuration);
        }
        EXPECT_EQ(scenario.count(findCause("no-quorum")), 1u) << scenario.dump();
    }
}

/// Polls three Nomad servers for `rounds` rounds. Connections to the `silent` servers time out.
void pollWithSilentServers(test::AnalyzerFixture& scenario, int rounds,
                           const std::set<std::string>& silent,
                           const std::set<std::string>& suspect) {
    const std::set<std::string> all{"s1.eu", "s2.eu", "s3.eu"};
    std::vector<std::string> observers;
    std::ranges::set_difference(all, silent, std::back_inserter(observers));
    for (int round = 0; round < rounds; ++round) {
        scenario.wait(5s);
        for (const std::string& name : silent) {
            scenario.feedNoResponse(name, poller::FetchError::TimedOut);
        }
        scenario.pollRound(observers, [&](test::ViewBuilder& view) {
            for (const std::string& name : all) {
                (suspect.contains(name) ? view.suspect(name) : view.alive(name))
                    .tags({{"role", "nomad"}, {"region", "eu"}, {"expect", "3"}, {"id", name}});
            }
        });
        scenario.status();
    }
}

TEST(ServerRules, SilentServersCountAgainstTheQuorumOnceSuspect) {
    test::AnalyzerFixture scenario;
    scenario.allowFindings({"unreachable"});
    pollWithSilentServers(scenario, 1, {}, {});
    pollWithSilentServers(scenario, 2, {"s2.eu", "s3.eu"}, {"s2.eu"});
    EXPECT_EQ(scenario.count(findCause("no-quorum")), 0u) << scenario.dump();
    pollWithSilentServers(scenario, 1, {"s2.eu", "s3.eu"}, {"s2.eu", "s3.eu"});
    EXPECT_EQ(scenario.count(findCause("no-quorum")), 1u) << scenario.dump();
}

TEST(ServerRules, ServerThatOnlyThisHostCannotReachCountsAsAlive) {
    test::AnalyzerFixture scenario;
    scenario.allowFindings({"suspected s2.eu", "unreachable"});
    pollWithSilentServers(scenario, 1, {}, {});
    pollWithSilentServers(scenario, 14, {"s2.eu", "s3.eu"}, {"s2.eu"});
    EXPECT_EQ(scenario.count(findCause("no-quorum")), 0u) << scenario.dump();
    EXPECT_EQ(scenario.text(findCause("server-lost")), "Nomad server lost in eu: s2.eu");
}

TEST(ServerRules, ReportsScaleInAsAGracefulLeave) {
    test::AnalyzerFixture scenario;
    ConsulPool pool = makeConsulServers(3);
    pollConsul(scenario, {pool});
    pool.depart("s3", pool.left);
    pollConsul(scenario, {pool}, /*rounds=*/16);
    EXPECT_EQ(scenario.text(findCause("server-lost")), "Consul server left gracefully in dc1: s3");
    EXPECT_EQ(scenario.findings().size(), 1u) << scenario.dump();
}

TEST(ServerRules, UnjoinedServerDoesNotGetItsOwnServerCount) {
    test::AnalyzerFixture scenario;
    scenario.allowFindings({"partition cluster"});
    const ConsulPool alone{.running = {{"s3", makeConsulServers(3).running["s3"]}}};
    pollConsul(scenario, {makeConsulServers(2), alone});
    EXPECT_EQ(scenario.count(findCause("no-quorum")), 0u) << scenario.dump();
    const Finding* finding = scenario.find(findCause("server-lost"));
    EXPECT_TRUE(test::hasEvidence(finding, "Servers responding: 2 of 3 expected"));
    EXPECT_TRUE(test::hasEvidence(finding, "Servers that are running but have not joined: s3"));
}

TEST(ServerRules, SerfStatusesAreSampledAndNeedUdp) {
    test::AnalyzerFixture scenario;
    const auto findState = [&scenario] {
        const std::vector<Check>& checks = scenario.status().checks;
        const auto check = std::ranges::find(checks, std::string("serf-statuses"), &Check::name);
        return check == checks.end() ? std::nullopt : std::optional(check->state);
    };
    pollConsul(scenario, {makeConsulServers(3)});
    EXPECT_EQ(findState(), Check::State::NotChecked);
    scenario.feed(UdpProbingChanged{true});
    EXPECT_EQ(findState(), Check::State::Partial);
}

TEST(ServerRules, CountsAgreementAndLinksWithinEachPool) {
    test::AnalyzerFixture scenario;
    scenario.feed(UdpProbingChanged{true});
    pollConsul(scenario, {makeConsulServers(4), makeConsulServers(3, ".dc1")});
    const ClusterStatus& status = scenario.status();
    for (const auto& [name, count] : {std::pair("s1", 4u), std::pair("s1.dc1", 3u)}) {
        EXPECT_EQ(status.find(name)->agreeingObserverCount(), count);
        EXPECT_EQ(status.find(name)->observerCount(), count);
    }
    const auto links = std::ranges::find(status.checks, Check::Kind::Links, &Check::kind);
    ASSERT_NE(links, status.checks.end());
    EXPECT_EQ(links->text.english(), "Links: 0 of 18 tested with indirect probes");
}

TEST(ServerRules, AdvisesNoRestartOfAServerThatRunsInAnotherRegion) {
    test::AnalyzerFixture scenario;
    const auto makeTags = [](const char* id, const char* region) -> app_protocols::Tags {
        return {{"role", "nomad"}, {"region", region}, {"dc", "dc1"},
                {"expect", "3"},   {"id", id},         {"port", "4647"}};
    };
    for (int round = 0; round < 8; ++round) {
        scenario.wait(5s).feedNoResponse("s2.global", poller::FetchError::Refused);
        scenario
            .pollRound({"s1.global", "s3.eu"},
                       [&](test::ViewBuilder& view) {
                           view.alive("s1.global").tags(makeTags("1", "global"));
                           view.dead("s2.global").tags(makeTags("2", "global"));
                           view.dead("s3.global")
                               .tags(makeTags("3", "global"))
                               .address(test::addressForName("s3.eu").toString());
                           view.alive("s3.eu").tags(makeTags("3", "eu"));
                           view.state(app_protocols::encode(app_protocols::SerfPushPull{}));
                       })
            .status();
    }
    const std::string renamed =
        "Check the name and region settings of s3.eu, which is running with the ID and address of "
        "s3.global.";
    std::map<std::string, std::string> advice;
    for (const Finding& finding : scenario.findings()) {
        advice[finding.code() + (" " + finding.subject)] = finding.advice.english();
    }
    EXPECT_EQ(advice["server-lost s3.global"], renamed) << scenario.dump();
    EXPECT_EQ(advice["no-quorum eu"], renamed);
    EXPECT_TRUE(advice["no-quorum global"].starts_with(renamed + " Check s2.global, and restart"))
        << advice["no-quorum global"] << scenario.dump();
}

TEST(ServerRules, ServersThatNeverMetAreNoSurplus) {
    std::vector<ConsulPool> pools;
    for (auto [name, tags] : makeConsulServers(3).running) {
        tags["expect"] = "1";
        pools.push_back({.running = {{name, tags}}, .leaders = {name}});
    }
    test::AnalyzerFixture scenario;
    scenario.allowFindings({"no-quorum dc1"});
    pollConsul(scenario, pools);
    EXPECT_EQ(scenario.count(CauseCode::Partition), 1u) << scenario.dump();
    EXPECT_EQ(scenario.count(findCause("bootstrap-mismatch")), 0u) << scenario.dump();
}

TEST(ServerRules, EachProductStatesOneThingThatGossipDoesNotShow) {
    const auto listUntested = [](test::AnalyzerFixture& scenario) {
        std::vector<std::string> names;
        for (const Check& check : scenario.status().checks) {
            if (check.kind == Check::Kind::Product && check.name != "serf-statuses") {
                names.push_back(check.name);
            }
        }
        EXPECT_EQ(scenario.status().headline.health, Health::Healthy);
        return names;
    };
    test::AnalyzerFixture consul;
    pollConsul(consul, {makeConsulServers(3)});
    EXPECT_EQ(listUntested(consul), std::vector<std::string>{"rpc"});
    test::AnalyzerFixture serf;
    pollConsul(serf, {{.running = {{"a", {{"role", "web"}}}, {"b", {{"role", "web"}}}}}});
    EXPECT_EQ(listUntested(serf), std::vector<std::string>{"event-handlers"});
    test::AnalyzerFixture plain;
    EXPECT_EQ(listUntested(plain.pollRound({"a", "b"})), std::vector<std::string>{"broadcasts"});
}

}  // namespace
}  // namespace swimscope::diagnosis
