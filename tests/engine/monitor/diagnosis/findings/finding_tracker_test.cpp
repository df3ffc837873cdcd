// Checks the account that a session gives of faults in a simulated cluster: the incidents,
// the starts and ends of their findings, and the status.
#include <algorithm>
#include <map>
#include <random>

#include <gtest/gtest.h>

#include "engine/monitor/diagnosis/findings/incident.h"
#include "engine/monitor/diagnosis/findings/refinement.h"
#include "engine/monitor/diagnosis/limits.h"
#include "engine/monitor/diagnosis/rules/registry.h"
#include "engine/monitor/diagnosis/status/formatting.h"
#include "engine/monitor/diagnosis/status/unreachable_node.h"
#include "engine/node/app_protocols/tags.h"
#include "tests/support/analyzed_cluster.h"
#include "tests/support/analyzer_fixture.h"

namespace swimscope::diagnosis {
namespace {

using namespace std::chrono_literals;

/// The parameter is the random seed.
class Account : public testing::TestWithParam<std::uint64_t> {
protected:
    void start(
        std::size_t nodes, const test::AnalyzedCluster::Prepare& prepare = [](auto&, auto&) {}) {
        m_analysis.emplace(test::convergedCluster(nodes, GetParam()), prepare);
        run(15s);
    }
    /// Also checks that the status is never healthy while a node is not.
    void run(base::Duration duration) {
        m_analysis->run(duration, [this] {
            const VerdictCounts& counts = status().counts;
            EXPECT_FALSE(status().headline.isHealthy() &&
                         counts.suspect + counts.dead + counts.disputed > 0);
            return false;
        });
    }
    /// Applies the fault, runs for `duration`, and returns the time of the fault.
    base::Instant inject(const sim::Fault& fault, base::Duration duration = {}) {
        const base::Instant at = now();
        EXPECT_TRUE(m_analysis->polled.cluster.apply(fault));
        run(duration);
        return at;
    }
    /// Drops all packets of the node, as a partition with this host on the other side does.
    void disconnect(sim::HostId node) {
        inject(sim::Block{{node}, sim::Transport::Datagram});
        inject(sim::Block{{node}, sim::Transport::Stream});
    }
    base::Instant now() const { return m_analysis->polled.cluster.now(); }
    session::SimulatedHost& host() { return m_analysis->polled.host; }
    const ClusterStatus& status() const { return m_analysis->status(); }
    /// Returns the incidents so far, oldest first. Also checks that no finding was reopened or
    /// changed its cause or start.
    std::vector<Incident> incidents() const {
        std::map<std::string, const Finding*> latest;
        for (const FindingEvent& event : m_analysis->findingEvents) {
            const Finding& finding = *event.finding;
            if (const Finding* before = std::exchange(latest[finding.id], &finding)) {
                EXPECT_EQ(before->state, FindingState::Active);
                EXPECT_EQ(before->cause, finding.cause);
                EXPECT_EQ(before->since, finding.since);
            }
        }
        std::vector<const Finding*> findings;
        for (const auto& [id, finding] : latest) {
            findings.push_back(finding);
        }
        std::vector<Incident> all = groupIncidents(findings);
        std::ranges::sort(all, {}, [](const Incident& each) { return each.findings[0]->since; });
        return all;
    }
    /// Returns the leading finding of each of those incidents.
    std::vector<Finding> account() const {
        std::vector<Finding> leads;
        for (const Incident& incident : incidents()) {
            leads.push_back(*incident.lead);
        }
        return leads;
    }
    /// Returns the findings with this cause, oldest first.
    std::vector<const Finding*> listPeriods(CauseCode cause) const {
        std::vector<const Finding*> findings;
        for (const Incident& incident : incidents()) {
            findings.insert(findings.end(), incident.findings.begin(), incident.findings.end());
        }
        std::erase_if(findings, [cause](const Finding* each) { return each->cause != cause; });
        return findings;
    }
    std::ptrdiff_t countEvents(FindingEvent::Kind kind) const {
        return std::ranges::count(m_analysis->findingEvents, kind, &FindingEvent::kind);
    }
    void TearDown() override {
        for (const Incident& incident : HasFailure() ? incidents() : std::vector<Incident>()) {
            for (const Finding* finding : incident.findings) {
                std::cout << incident.id << ' ' << finding->since.time_since_epoch() / 1s << " to "
                          << finding->until.value_or(now()).time_since_epoch() / 1s
                          << " s: " << finding->text.english() << '\n';
            }
        }
    }

    std::optional<test::AnalyzedCluster> m_analysis;
};

testing::AssertionResult isNear(base::Instant actual, base::Instant expected,
                                base::Duration tolerance = 8s) {
    return testing::AssertionResult(std::chrono::abs(actual - expected) <= tolerance)
           << "off by " << base::toSeconds(actual - expected) << " s";
}

TEST_P(Account, FreezeEndsWhenTheNodeResponds) {
    start(7);
    const base::Instant frozen = inject(sim::Pause{4}, 25s);
    EXPECT_EQ(status().headline.health, Health::Warning);
    const base::Instant resumed = inject(sim::Resume{4}, 60s);
    ASSERT_EQ(account().size(), 1u);
    const Finding finding = account().front();
    EXPECT_EQ(finding.cause, CauseCode::Hung);
    EXPECT_TRUE(isNear(finding.since, frozen));
    ASSERT_EQ(finding.state, FindingState::Resolved);
    EXPECT_TRUE(isNear(*finding.until, resumed));
    EXPECT_TRUE(finding.isStartObserved());
    EXPECT_TRUE(finding.isEndObserved());
    EXPECT_TRUE(m_analysis->findingEvents.front().trace.at(0).starts_with("Facts about n-0004: "));
    EXPECT_EQ(status().headline.health, Health::Healthy);
}

TEST_P(Account, OutageOfThisHostLeavesOtherFindingsAlone) {
    start(7);
    inject(sim::Kill{7}, 40s);
    inject(sim::Partition{{{4, 5, 6}}}, 50s);
    const std::vector<Finding> before = account();
    ASSERT_EQ(before.size(), 2u);
    EXPECT_EQ(status().findings.front().cause, CauseCode::Partition);
    const base::Instant cut = now();
    host().setCutOff(true);
    run(30s);
    EXPECT_TRUE(status().headline.text.english().starts_with("Connection lost"));
    for (const Finding& finding : status().findings) {
        EXPECT_EQ(finding.evidence.at(0).english().starts_with("Not current"),
                  finding.cause != CauseCode::ConnectionLost);
        EXPECT_EQ(finding.isEvidenceOutdated, finding.cause != CauseCode::ConnectionLost);
    }
    host().setCutOff(false);
    run(40s);
    EXPECT_FALSE(test::evidenceContains(&status().findings.at(0), "Not current"));
    const std::vector<Finding> after = account();
    ASSERT_EQ(after.size(), 3u);
    for (std::size_t i = 0; i < before.size(); ++i) {
        EXPECT_EQ(after[i].since, before[i].since);
        EXPECT_EQ(after[i].id, before[i].id);
        EXPECT_TRUE(after[i].isAlarm());
    }
    EXPECT_EQ(after[2].cause, CauseCode::ConnectionLost);
    EXPECT_TRUE(after[2].nodes.empty());
    EXPECT_FALSE(test::evidenceContains(&after[2], "nodes are down"));
    EXPECT_TRUE(isNear(after[2].since, cut));
    EXPECT_TRUE(isNear(after[2].until.value(), cut + 30s));
}

TEST_P(Account, RestartKeepsFindingsAndEstimatesAnUnobservedEnd) {
    start(7);
    inject(sim::Kill{7}, 30s);
    inject(sim::Kill{6}, 25s);
    const std::vector<Finding> before = account();
    ASSERT_EQ(before.size(), 2u);
    const base::Instant stopped = inject(sim::Restart{6});
    host().restart(5min);
    run(40s);
    const std::vector<Finding> after = account();
    ASSERT_EQ(after.size(), 2u);
    EXPECT_EQ(after[0].since, before[0].since);
    EXPECT_EQ(after[0].id, before[0].id);
    EXPECT_TRUE(after[0].isAlarm());
    EXPECT_TRUE(isNear(after[1].until.value() + after[1].endMargin, stopped + 5min));
    EXPECT_TRUE(isNear(after[1].until.value(), stopped));
}

TEST_P(Account, SimultaneousFailuresAreOneIncidentAndSeverityFollowsImpact) {
    start(8);
    inject(sim::Kill{2}, 3s);
    inject(sim::Kill{3}, 40s);
    ASSERT_EQ(account().size(), 1u);
    EXPECT_EQ(status().headline.text.english(), "2 nodes down: n-0002 and n-0003");
    EXPECT_EQ(status().headline.health, Health::Warning);
    const base::Instant third = inject(sim::Kill{4}, 30s);
    ASSERT_EQ(account().size(), 2u);
    EXPECT_EQ(status().headline.text.english(),
              "3 nodes down: n-0002, n-0003 and n-0004 (and 1 more incident)");
    EXPECT_EQ(status().headline.health, Health::Critical);
    EXPECT_TRUE(isNear(account()[1].since, third));
    const std::string id = incidents().at(1).id;
    inject(sim::Restart{2}, 20s);
    inject(sim::Restart{3}, 10min);
    host().restart(20s);
    run(30s);
    EXPECT_EQ(status().headline.text.english(), "Node down: n-0004 (connection refused)");
    EXPECT_EQ(status().headline.health, Health::Warning);
    EXPECT_EQ(listIncidents(status()).at(0).id, id);
    inject(sim::Restart{4}, 8min);
    EXPECT_TRUE(listIncidents(status()).empty());
}

TEST_P(Account, EachFaultOfANodeHasItsOwnPeriod) {
    start(6);
    const base::Instant frozen = inject(sim::Pause{3}, 47s);
    const base::Instant killed = inject(sim::Kill{3}, 40s);
    ASSERT_EQ(account().size(), 1u);
    EXPECT_EQ(status().headline.text.english(), "Node down: n-0003 (connection refused)");
    EXPECT_TRUE(isNear(listPeriods(CauseCode::Hung).at(0)->since, frozen));
    EXPECT_TRUE(isNear(listPeriods(CauseCode::Hung).at(0)->until.value(), killed, 15s));
    EXPECT_TRUE(isNear(listPeriods(CauseCode::Dead).at(0)->since, killed, 15s));
}

TEST_P(Account, NodeThatLosesMostPacketsIsOneIncident) {
    start(7);
    inject(sim::SetLoss{{4}, 0.75}, 3min);
    EXPECT_EQ(std::ranges::count(account(), "n-0004", &Finding::subject), 1);
}

TEST_P(Account, HungNodeBeginsNoLaterThanItsFirstSuspicion) {
    start(12);
    inject(sim::Pause{4}, 15s);
    const FirstSuspicion suspicion = status().find("n-0004")->history()->firstSuspicion.value();
    run(20s);
    EXPECT_LE(listPeriods(CauseCode::Hung).at(0)->since, suspicion.at);
}

TEST_P(Account, NodesBehindAPartitionAreUnreachableAndThenReachableAgain) {
    start(7);
    const base::Instant cut = now();
    for (sim::HostId node = 3; node <= 7; ++node) {
        disconnect(node);
    }
    run(100s);
    ASSERT_EQ(account().size(), 1u);
    EXPECT_TRUE(account()[0].advice.english().contains("a partition looks the same"));
    const std::string id = incidents()[0].id;
    inject(sim::Heal{}, 25s);
    for (sim::HostId node = 3; node <= 7; ++node) {
        inject(sim::JoinHosts{node, {1, 2}});
    }
    run(90s);
    ASSERT_EQ(account().size(), 1u) << "the repair is no new incident";
    EXPECT_EQ(incidents()[0].id, id);
    EXPECT_TRUE(isNear(account()[0].since, cut));
    std::string texts;
    for (const Change& change : m_analysis->takeChanges()) {
        texts += change.text.english() + "\n";
    }
    EXPECT_TRUE(texts.contains("n-0005: unreachable from here, marked dead by ")) << texts;
    EXPECT_TRUE(texts.contains("n-0005: reachable again")) << texts;
    EXPECT_FALSE(texts.contains("was dead")) << texts;
}

TEST_P(Account, SilentNodeIsStillOnlyUnreachableAfterARestart) {
    start(5);
    disconnect(5);
    run(3min);
    host().restart(1min);
    run(40s);
    int unreachable = 0;
    for (const MemberStatus& member : status().members) {
        unreachable += isOnlyUnreachable(member) ? 1 : 0;
    }
    EXPECT_EQ(unreachable, 1);
}

TEST_P(Account, LaterFaultsNeverChangeAResolvedFinding) {
    const unsigned seed = std::random_device()();
    SCOPED_TRACE(testing::Message() << "seed " << seed);
    std::mt19937 random(seed);
    start(7);
    std::map<std::string, std::pair<Finding, CauseCode>> history;
    const auto compareWithHistory = [&history](const std::vector<Incident>& current) {
        for (const Incident& incident : current) {
            const CauseCode cause = incident.lead->cause;
            // Only partitions and the causes of a single node can continue each other.
            const bool isAboutOneNode = incident.lead->nodes.size() == 1;
            for (const Finding* finding : incident.findings) {
                const bool mayContinue =
                    (isAboutOneNode && finding->nodes == incident.lead->nodes) ||
                    (isSeparation(cause) && isSeparation(finding->cause));
                EXPECT_TRUE(finding->cause == cause || isSymptom(finding->cause) || mayContinue);
                if (finding->until) {
                    const auto& [first, firstCause] =
                        history.try_emplace(finding->id, *finding, cause).first->second;
                    EXPECT_TRUE(first == *finding) << finding->text.english();
                    const bool mayBeRefined =
                        isSymptom(firstCause) || isSeparation(firstCause) || isAboutOneNode;
                    EXPECT_TRUE(firstCause == cause || mayBeRefined) << finding->text.english();
                }
            }
        }
    };
    sim::Cluster& cluster = m_analysis->polled.cluster;
    for (int step = 0; step < 25 && !HasFailure(); ++step) {
        const auto node = static_cast<sim::HostId>(2 + random() % 6);
        const std::pair<sim::Fault, sim::Fault> faults[] = {
            {sim::Kill{node}, sim::Restart{node}},
            {sim::Pause{node}, sim::Resume{node}},
            {sim::SetLoss{{node}, 0.37}, sim::SetLoss{{node}, 0}},
            {sim::Block{{node}}, sim::Heal{}},
            {sim::Partition{{{1, 2, 3, 4}, {5, 6, 7}}}, sim::Heal{}}};
        const auto& fault = faults[random() % std::size(faults)];
        // An overlapping fault can make either step fail, as for a node that is already down.
        (void)cluster.apply(fault.first);
        cluster.scheduleAt(now() + std::chrono::seconds(11 + random() % 110),
                           [&cluster, repair = fault.second] { (void)cluster.apply(repair); });
        for (auto checks = random() % 40; checks > 0; --checks) {
            m_analysis->run(3s, [] { return false; });
            compareWithHistory(listIncidents(status()));
            compareWithHistory(incidents());
        }
    }
    EXPECT_FALSE(history.empty());
}

TEST_P(Account, PowerLossIsNotRecordedAsTheRefusalsDuringTheBoot) {
    start(6);
    inject(sim::Block{{4}, sim::Transport::Datagram});
    inject(sim::Block{{4}, sim::Transport::Stream});
    inject(sim::Kill{4}, 97s);
    inject(sim::Heal{}, 33s);
    inject(sim::Restart{4}, 40s);
    ASSERT_EQ(account().at(0).state, FindingState::Resolved);
    EXPECT_EQ(account()[0].text.english(), "Node unreachable from here: n-0004 (marked dead)");
}

TEST_P(Account, MassFailureEndsNoFindingOfANodeThatIsDown) {
    start(150, [](auto&, session::LiveSettings& settings) { settings.allowAnySubnet = true; });
    inject(sim::Kill{150}, 60s);
    for (sim::HostId node = 60; node < 150; ++node) {
        inject(sim::Kill{node});
    }
    run(2min);
    ASSERT_EQ(account().size(), 2u);
    EXPECT_EQ(account()[1].nodes.size(), 91u);
    EXPECT_EQ(account()[1].severity, Severity::Critical);
    for (const Finding* finding : listPeriods(CauseCode::Dead)) {
        EXPECT_FALSE(finding->until) << finding->text.english();
    }
}

TEST_P(Account, ReturnOfAReapedNodeThatStaysCutOffIsAnIsolation) {
    start(6);
    inject(sim::Pause{4}, 30s);
    inject(sim::Partition{{{4}}}, 60s);
    inject(sim::Resume{4}, 105s);
    EXPECT_EQ(account().at(0).cause, CauseCode::Hung);
    ASSERT_EQ(status().findings.size(), 1u);
    EXPECT_EQ(status().findings[0].cause, CauseCode::Isolated);
}

TEST_P(Account, CrashDuringAPartitionIsItsOwnFinding) {
    start(8);
    inject(sim::Partition{{{6, 7, 8}}}, 50s);
    const base::Instant killed = inject(sim::Kill{6}, 40s);
    EXPECT_EQ(account().at(0).cause, CauseCode::Partition);
    ASSERT_NE(m_analysis->find(CauseCode::Dead), nullptr);
    EXPECT_TRUE(isNear(m_analysis->find(CauseCode::Dead)->since, killed));
}

TEST_P(Account, HealedPartitionIsOneResolvedIncident) {
    start(7);
    const base::Instant split = inject(sim::Partition{{{5, 6, 7}}}, 70s);
    inject(sim::Heal{});
    inject(sim::JoinHosts{1, {5}}, 100s);
    ASSERT_EQ(account().size(), 1u);
    EXPECT_EQ(account()[0].text.english(), "Network partition: 2 groups (4 + 3 nodes)");
    EXPECT_EQ(account()[0].nodes, (std::vector<std::string>{"n-0005", "n-0006", "n-0007"}));
    EXPECT_TRUE(isNear(account()[0].since, split));
    EXPECT_EQ(status().headline.health, Health::Healthy);
}

TEST_P(Account, ClusterWideStallBecomesOneFinding) {
    start(20);
    for (sim::HostId node = 1; node <= 20; ++node) {
        inject(sim::Stall{node, 1500ms + node * 100ms, 600ms});
    }
    run(70s);
    ASSERT_EQ(status().findings.size(), 1u);
    EXPECT_GE(status().findings[0].nodes.size(), 10u);
    EXPECT_LE(account().size(), 3u);
}

TEST_P(Account, PartitionIntoEqualGroupsListsAllNodes) {
    start(6);
    inject(sim::Partition{{{4, 5, 6}}}, 50s);
    ASSERT_EQ(account().size(), 1u);
    EXPECT_EQ(account()[0].nodes.size(), 6u);
}

TEST_P(Account, EarlierRestartsNeverDelayAWarning) {
    start(6);
    for (sim::HostId node = 2; node <= 5; ++node) {
        inject(sim::Kill{node}, 25s);
        EXPECT_EQ(status().headline.health, Health::Warning) << node;
        inject(sim::Restart{node}, 20s);
    }
    EXPECT_EQ(account().size(), 4u);
    const std::vector<Change> changes = m_analysis->takeChanges();
    EXPECT_EQ(std::ranges::count(changes, Change::Kind::Restarted, &Change::kind), 4);
}

TEST_P(Account, RepeatedGracefulRestartsAreOnlyEvents) {
    start(6);
    for (int restart = 0; restart < 8; ++restart) {
        inject(sim::LeaveGracefully{3}, 3s);
        inject(sim::Restart{3}, 30s);
    }
    EXPECT_TRUE(account().empty());
}

TEST_P(Account, CrashesWithReplacementAreOneIncidentThatIsInfoWhileTheCountHolds) {
    start(12);
    for (sim::HostId node = 2; node <= 9; ++node) {
        inject(sim::AddHost{});
        inject(sim::Kill{node});
        // Unlike run(), this allows a Healthy status beside dead nodes, because they are replaced.
        m_analysis->run(node == 2 ? 3s : 20s);
    }
    ASSERT_EQ(account().size(), 1u);
    EXPECT_EQ(account()[0].text.english(), "Nodes keep crashing and are replaced");
    EXPECT_EQ(status().headline.health, Health::Healthy);
    m_analysis->run(20s);
    inject(sim::Kill{10});
    m_analysis->run(20s);
    ASSERT_EQ(account().size(), 1u);
    EXPECT_EQ(account()[0].severity, Severity::Warning);
    EXPECT_EQ(account()[0].nodes.front(), "n-0010");
}

TEST_P(Account, DeathDuringAnOutageOfThisHostBeganWithinThatOutage) {
    start(6);
    const base::Instant cut = now();
    host().setCutOff(true);
    run(45s);
    inject(sim::Kill{5}, 45s);
    host().setCutOff(false);
    run(40s);
    ASSERT_EQ(status().findings.size(), 1u);
    const Finding& dead = status().findings[0];
    EXPECT_TRUE(isNear(dead.since, cut + 90s));
    EXPECT_TRUE(isNear(dead.since - dead.startMargin, cut));
}

TEST_P(Account, RackIsOneIncidentWheneverTheSessionStarts) {
    for (const base::Duration delay : {-15s, 5s, 20s, 300s}) {
        sim::ClusterOptions options = test::convergedCluster(60, GetParam());
        options.simulateSerf = true;
        options.meta = [](sim::HostId id) {
            return app_protocols::encodeTagMap({{"rack", "r" + std::to_string(id % 5)}});
        };
        const auto killRack = [](sim::Cluster& cluster) {
            for (sim::HostId id = 5; id <= 60; id += 5) {
                EXPECT_TRUE(cluster.apply(sim::Kill{id}));
            }
        };
        m_analysis.emplace(options, [&](sim::Cluster& cluster, session::LiveSettings&) {
            cluster.scheduleAt(cluster.now() + 15s, [&cluster, killRack] { killRack(cluster); });
            cluster.runFor(15s + delay);
        });
        run(75s);
        SCOPED_TRACE(base::toSeconds(delay));
        ASSERT_EQ(account().size(), 1u);
        // Unlike a real agent, a simulated one returns no tags for a reaped node.
        EXPECT_TRUE(status().headline.text.english().starts_with(
            delay < 1min ? "12 nodes down: all of rack=r0" : "12 nodes down: "));
        EXPECT_EQ(incidents()[0].nodes.size(), 12u);
        EXPECT_EQ(account()[0].isStartObserved(), delay < 0s);
    }
}

TEST_P(Account, IsolatedSeedDoesNotMakeItsPeersDead) {
    sim::ClusterOptions options = test::convergedCluster(7, GetParam());
    options.simulateSerf = true;
    m_analysis.emplace(options, [](sim::Cluster& cluster, session::LiveSettings&) {
        EXPECT_TRUE(cluster.apply(sim::Partition{{{1}}}));
        cluster.runFor(5min);
    });
    std::size_t mostDead = 0;
    host().onRecord = [&mostDead](const events::EventRecord& record) {
        if (const auto* update = std::get_if<events::StatusEvaluated>(&record.event)) {
            mostDead = std::max(mostDead, update->status->counts.dead);
        }
    };
    run(30s);
    EXPECT_EQ(mostDead, 0u);
    ASSERT_EQ(status().findings.size(), 1u);
    EXPECT_EQ(status().findings[0].cause, CauseCode::Isolated);
    EXPECT_EQ(status().findings[0].nodes, std::vector<std::string>{"n-0001"});
    EXPECT_EQ(status().findings[0].startMargin, kUnboundedMargin);
}

TEST_P(Account, AcknowledgedNodeIsGoneOnceItIsReaped) {
    start(5);
    inject(sim::Kill{5}, 3min);
    ASSERT_TRUE(account().at(0).isAlarm());
    host().apply(Acknowledged{"n-0005"});
    run(75s);
    EXPECT_EQ(account().at(0).state, FindingState::Resolved);
    EXPECT_EQ(status().headline.health, Health::Healthy);
}

TEST_P(Account, ExpectedCountReportsANodeThatNeverJoined) {
    start(5, [](sim::Cluster&, session::LiveSettings& settings) { settings.expectedNodes = 6; });
    EXPECT_EQ(status().headline.text.english(), "Too few nodes: 5 alive, 6 expected");
    inject(sim::AddHost{}, 3min);
    EXPECT_EQ(status().headline.health, Health::Healthy);
    inject(sim::Kill{3}, 40s);
    EXPECT_EQ(status().headline.text.english(),
              "Node down: n-0003 (connection refused) (and 1 more incident)");
    EXPECT_NE(m_analysis->find(CauseCode::TooFewNodes), nullptr);
}

TEST_P(Account, ShortfallIsNoLongerCheckedWithoutAnExpectedCount) {
    start(5, [](sim::Cluster&, session::LiveSettings& settings) { settings.expectedNodes = 7; });
    host().apply(NodeCountExpected{0});
    run(10s);
    EXPECT_TRUE(account().at(0).isNoLongerChecked());
}

TEST_P(Account, GivenAddressWithoutANodeIsAWarning) {
    start(3, [](sim::Cluster&, session::LiveSettings& settings) {
        settings.seeds.emplace_back("10.0.0.99:7946");
    });
    run(90s);
    ASSERT_EQ(account().size(), 1u);
    EXPECT_EQ(countEvents(FindingEvent::Kind::Ended), 0);
    EXPECT_EQ(status().headline.text.english(), "No node responds at 10.0.0.99:7946");
}

TEST_P(Account, ClusterThatStoppedDuringARestartIsCritical) {
    start(5);
    for (sim::HostId node = 1; node <= 5; ++node) {
        inject(sim::Kill{node});
    }
    host().restart(1min);
    run(30s);
    ASSERT_EQ(account().size(), 1u);
    EXPECT_EQ(account()[0].nodes.size(), 5u);
    EXPECT_EQ(status().headline.health, Health::Critical);
}

TEST_P(Account, HalfAnHourOfGracefulChurnRaisesNoWarning) {
    for (const bool isSerf : {false, true}) {
        const auto encodeTags = [isSerf](std::uint64_t build) {
            const app_protocols::Tags tags{{"build", std::to_string(build)}};
            return isSerf ? app_protocols::encodeTagMap(tags) : *app_protocols::encodeTagText(tags);
        };
        sim::ClusterOptions options = test::convergedCluster(8, GetParam());
        options.simulateSerf = isSerf;
        options.meta = encodeTags;
        m_analysis.emplace(
            options, [](auto&, session::LiveSettings& settings) { settings.expectedNodes = 8; });
        run(15s);
        base::Random random(GetParam());
        std::vector<sim::HostId> nodes{2, 3, 4, 5, 6, 7, 8};
        for (const base::Instant end = now() + 30min; now() < end;) {
            sim::HostId& node = nodes[random.nextBelow(nodes.size())];
            inject(sim::LeaveGracefully{node}, 10s);
            if (random.nextBelow(3) == 0) {
                inject(sim::AddHost{}, 5s);
                node = static_cast<sim::HostId>(m_analysis->polled.cluster.size());
            } else {
                inject(sim::Restart{node}, 5s);
            }
            // Setting the same tags again only raises the incarnation, as a refutation does.
            const sim::SetMeta change{nodes[random.nextBelow(nodes.size())],
                                      encodeTags(random.next())};
            inject(change, 10s);
            inject(change, 5s);
        }
        ASSERT_TRUE(std::ranges::none_of(m_analysis->findingEvents, [](const FindingEvent& event) {
            return event.finding->isAlarm();
        })) << m_analysis->dump();
        inject(sim::LeaveGracefully{nodes.front()}, 45s);
        EXPECT_NE(m_analysis->find(CauseCode::TooFewNodes), nullptr);
    }
}

TEST_P(Account, RepeatedFreezeIsCounted) {
    start(7);
    std::vector<base::Instant> freezes;
    for (const base::Duration pause : {25s, 200s, 120s}) {
        freezes.push_back(inject(sim::Pause{4}, 30s));
        EXPECT_EQ(status().headline.health, Health::Warning);
        inject(sim::Resume{4}, pause);
    }
    ASSERT_EQ(account().size(), 1u);
    const std::vector<const Finding*> periods = listPeriods(CauseCode::Hung);
    ASSERT_EQ(periods.size(), freezes.size());
    for (std::size_t i = 0; i < freezes.size(); ++i) {
        EXPECT_TRUE(isNear(periods[i]->since, freezes[i]));
        EXPECT_TRUE(isNear(periods[i]->until.value(), freezes[i] + 30s));
    }
    EXPECT_NE(incidents()[0].heading.english().find("3 times, about "), std::string::npos);

    run(4min);
    const base::Instant frozen = inject(sim::Pause{4}, 30s);
    ASSERT_EQ(account().size(), 2u);
    EXPECT_TRUE(isNear(account()[1].since, frozen));
}

TEST_P(Account, FlappingLinkBlamesNoPeer) {
    start(7);
    for (int episode = 0; episode < 5; ++episode) {
        inject(sim::Block{{4}, sim::Transport::Datagram});
        inject(sim::Block{{4}, sim::Transport::Stream}, 20s);
        inject(sim::Heal{}, 5s);
        inject(sim::JoinHosts{4, {1}}, 30s);
    }
    run(3min);
    EXPECT_EQ(listPeriods(CauseCode::Dead).size(), 5u);
    for (const Finding& lead : account()) {
        EXPECT_EQ(lead.nodes, std::vector<std::string>{"n-0004"});
    }
}

TEST_P(Account, OtherFaultDuringARecoveryIsReported) {
    start(8);
    for (int episode = 0; episode < 3; ++episode) {
        inject(sim::Block{{2}, sim::Transport::Datagram});
        inject(sim::Block{{2}, sim::Transport::Stream}, 25s);
        inject(sim::Heal{}, 5s);
        inject(sim::JoinHosts{2, {1}}, 20s);
    }
    const base::Instant split = inject(sim::Partition{{{6, 7, 8}}}, 35s);
    EXPECT_EQ(status().headline.health, Health::Critical);
    EXPECT_TRUE(isNear(status().findings.at(0).since, split));
}

TEST_P(Account, CrashLoopEndsAtItsLastRestart) {
    start(6);
    base::Instant restarted;
    for (int crash = 0; crash < 4; ++crash) {
        inject(sim::Kill{3}, 20s);
        restarted = inject(sim::Restart{3}, 20s);
    }
    run(3min);
    ASSERT_EQ(listPeriods(CauseCode::CrashLoop).size(), 1u);
    const Finding* loop = listPeriods(CauseCode::CrashLoop).front();
    EXPECT_TRUE(isNear(loop->until.value(), restarted));
    EXPECT_TRUE(test::evidenceContains(loop, "4 times"));
    for (const Incident& incident : incidents()) {
        EXPECT_EQ(incident.heading.english().find("down at least") != std::string::npos,
                  incident.lead->cause == CauseCode::Dead)
            << incident.heading.english();
    }
}

TEST_P(Account, LaterPartitionExtendsNoEarlierFinding) {
    const std::pair<sim::Fault, sim::Fault> faults[] = {{sim::Kill{5}, sim::Restart{5}},
                                                        {sim::Pause{5}, sim::Resume{5}}};
    for (const auto& [fault, repair] : faults) {
        for (const base::Duration delay : {23s, 50s, 110s}) {
            SCOPED_TRACE(testing::Message()
                         << fault.index() << ", " << base::toSeconds(delay) << " s");
            start(7);
            for (int episode = 0; episode < 3; ++episode) {
                run(13s);
                inject(fault, 32s);
                inject(repair, 1s);
                inject(sim::JoinHosts{5, {1, 2, 3, 4, 6, 7}});
            }
            run(delay);
            const std::size_t index = account().size() - 1;
            const base::Instant split = now();
            for (int episode = 0; episode < 2; ++episode) {
                inject(sim::Partition{{{2, 6}, {3, 7}}}, 35s);
                inject(sim::Heal{});
                inject(sim::JoinHosts{1, {2, 3}}, 25s);
            }
            run(2min);
            std::vector<const Finding*> findings = incidents().at(index).findings;
            std::erase_if(findings,
                          [&](const Finding* each) { return each->since > split - delay; });
            ASSERT_FALSE(findings.empty());
            const Finding earlier = *std::ranges::max(findings, {}, &Finding::until);
            EXPECT_EQ(earlier.nodes, std::vector<std::string>{"n-0005"});
            EXPECT_FALSE(test::evidenceContains(&earlier, "n-0006 is"));
            ASSERT_TRUE(isNear(earlier.until.value(), split - delay, 15s));
        }
    }
}

INSTANTIATE_TEST_SUITE_P(Seeds, Account, testing::Values(1, 2, 3));

using LargeAccount = Account;

TEST_P(LargeAccount, ClusterWideStallIsOneIncident) {
    constexpr sim::HostId kNodes = 200;
    start(kNodes, [](auto&, session::LiveSettings& settings) { settings.allowAnySubnet = true; });
    for (sim::HostId node = 1; node <= kNodes; ++node) {
        inject(sim::Stall{node, 4s, 6s}, node % (kNodes / 10) == 0 ? 1s : 0s);
    }
    run(40s);
    ASSERT_EQ(status().findings.size(), 1u);
    EXPECT_TRUE(status().headline.text.english().starts_with("Cluster unstable"));
}

INSTANTIATE_TEST_SUITE_P(Seeds, LargeAccount, testing::Values(1));

TEST(FindingTracker, OneMemberViewDoesNotShowAnOutage) {
    test::AnalyzerFixture scenario;
    scenario.allowFindings({"too-few-nodes"});
    scenario.feed(NodeCountExpected{3});
    for (int round = 0; round < 4; ++round) {
        scenario.wait(5s).feedNoResponse("b", poller::FetchError::TimedOut);
        scenario.feedNoResponse("c", poller::FetchError::TimedOut);
        scenario.pollRound({"a"}, [](test::ViewBuilder& view) { view.dead("b").dead("c"); })
            .status();
    }
    EXPECT_EQ(scenario.text(CauseCode::Suspected),
              "a cannot reach its peers (only one member view)");
    EXPECT_EQ(scenario.status().headline.health, Health::Warning);
}

TEST(FindingTracker, FailedPollsJoinTheOutageThatExplainsThem) {
    test::AnalyzerFixture scenario;
    scenario.pollRound({"a", "b", "c", "d", "e", "f"}).status();
    for (int round = 0; round < 12; ++round) {
        scenario.wait(5s).feedNoResponse("e", poller::FetchError::TimedOut);
        scenario.feedNoResponse("f", poller::FetchError::TimedOut);
        const auto state = round < 5 ? wire::NodeState::Alive : wire::NodeState::Dead;
        scenario.pollRound({"a", "b", "c", "d"}, [state](test::ViewBuilder& view) {
            view.row("e", state, 1).row("f", state, 1);
        });
        scenario.status();
    }
    const std::vector<Incident> all = listIncidents(scenario.status());
    ASSERT_EQ(all.size(), 1u) << scenario.dump();
    EXPECT_EQ(all[0].heading.english(), "Outage or partition of 2 nodes: e and f");
    ASSERT_EQ(all[0].findings.size(), 2u);
    EXPECT_TRUE(std::ranges::all_of(all[0].findings, &Finding::isStartObserved));
}

TEST(FindingTracker, MeasuredLossKeepsTheStartOfItsSymptom) {
    std::size_t refinedCount = 0;
    for (std::uint64_t seed = 1; seed <= 30 && refinedCount == 0; ++seed) {
        SCOPED_TRACE(seed);
        test::AnalyzedCluster analysis(test::convergedCluster(7, seed));
        analysis.run(30s);
        // Loss on the other paths hides at times that the node stands out.
        ASSERT_TRUE(analysis.polled.cluster.apply(sim::SetLoss{{}, 0.04}));
        ASSERT_TRUE(analysis.polled.cluster.apply(sim::SetLoss{{4}, 0.12}));
        if (!analysis.waitForFinding(CauseCode::Unresponsive, "n-0004", 3min) ||
            analysis.find(CauseCode::PacketLoss, "n-0004")) {
            continue;
        }
        const Finding symptom = *analysis.find(CauseCode::Unresponsive, "n-0004");
        ASSERT_TRUE(analysis.polled.cluster.apply(sim::SetLoss{{4}, 0.25}));
        ASSERT_TRUE(analysis.waitForFinding(CauseCode::PacketLoss, "n-0004", 1min));
        const Finding& loss = *analysis.find(CauseCode::PacketLoss, "n-0004");
        const std::vector<Incident> incidents = listIncidents(analysis.status());
        EXPECT_LE(loss.since, symptom.since);
        EXPECT_EQ(findIncident(incidents, loss.id), findIncident(incidents, symptom.id));
        ++refinedCount;
    }
    EXPECT_GT(refinedCount, 0u);
}

TEST(FindingTracker, NodeThatLeftBeforeARestartIsNotDead) {
    const base::WallTime now(1000h);
    test::AnalyzerFixture scenario;
    scenario.feed(WallClockSynced{now});
    scenario.feed(HistoryRestored{{{"c", test::addressForName("c"), Verdict::Left, now - 10s}}});
    for (int round = 0; round < 3; ++round) {
        scenario.wait(5s).feedNoResponse("c", poller::FetchError::Refused);
        scenario.pollRound({"a", "b"}, [](test::ViewBuilder& view) { view.dead("c", 3); });
        EXPECT_EQ(scenario.status().headline.health, Health::Healthy) << scenario.dump();
    }
}

TEST(FindingTracker, EveryPossibleCauseHasAName) {
    for (const Rule& rule : builtinRules()) {
        EXPECT_EQ(rule.candidate.name.empty(), rule.candidate.requiresAny.isEmpty()) << rule.code;
    }
}

TEST(FindingTracker, NodeThatRestartedWithoutJoiningIsNoNetworkPartition) {
    test::AnalyzerFixture scenario;
    for (int round = 0; round < 4; ++round) {
        scenario.wait(5s).feedView(test::ViewBuilder("a").alive("a"));
        scenario.feedView(test::ViewBuilder("b").dead("a").alive("b"));
        scenario.pollRound({}).status();
    }
    ASSERT_EQ(scenario.findings().size(), 1u) << scenario.dump();
    EXPECT_EQ(scenario.findings()[0].text.english(),
              "Disjoint member lists: 2 groups (1 + 1 nodes)");
    EXPECT_TRUE(scenario.findings()[0].advice.english().starts_with("Check the join addresses"));
}

TEST(FindingTracker, LimitsAndRepairsFindingsFromADamagedHistory) {
    Finding damaged;
    damaged.id = "0badf00d";
    damaged.state = FindingState::Resolved;
    damaged.nodes = test::memberNames("n", 2 * kMaxFindingNodes);
    for (int i = 0; i < 100; ++i) {
        damaged.evidence.push_back(base::verbatim(std::to_string(i)));
    }
    test::AnalyzerFixture scenario;
    scenario.feed(WallClockSynced{base::WallTime(1000h)});
    const SavedFinding saved{damaged, base::WallTime::max(), base::WallTime::min()};
    scenario.feed(HistoryRestored{{}, {saved, saved}});
    ASSERT_EQ(scenario.findings().size(), 1u);
    const Finding finding = scenario.findings().front();
    EXPECT_EQ(finding.since, scenario.now());
    EXPECT_EQ(finding.nodes.size(), kMaxFindingNodes);
    EXPECT_LE(finding.evidence.size(), kMaxEvidenceLines);
    for (int round = 0; round < 4; ++round) {
        scenario.wait(5s).pollRound({"a", "b"}).status();
    }
    EXPECT_EQ(scenario.status().headline.health, Health::Healthy);
}

}  // namespace
}  // namespace swimscope::diagnosis
