#include <algorithm>

#include <gtest/gtest.h>

#include "engine/products/products.h"
#include "tests/studies/diagnosis_study.h"
#include "tests/studies/incident_oracle.h"
#include "tests/studies/scenario.h"

namespace swimscope::sim {
namespace {

using diagnosis::CauseCode;
using namespace std::chrono_literals;

ClusterOptions fiveNodeOptions() {
    ClusterOptions options;
    options.nodes = 5;
    options.node = ClusterOptions::defaultNodeOptions(swim::Timing::Local);
    options.converged = true;
    return options;
}

diagnosis::Finding makeFinding(CauseCode cause, std::vector<std::string> nodes) {
    diagnosis::Finding found;
    found.cause = cause;
    found.nodes = std::move(nodes);
    return found;
}

TEST(Incident, IsDeterministic) {
    const Incident incident{"dead", 7, AccessMode::Observe, /*maxNodes=*/12};
    std::vector<std::string> first;
    std::vector<std::string> second;
    const IncidentResult one = runIncident(incident, &first);
    const IncidentResult other = runIncident(incident, &second);
    EXPECT_EQ(first, second);
    EXPECT_EQ(one.seconds, other.seconds);
    EXPECT_GT(one.seconds, 0);
}

TEST(IncidentOracle, DistinguishesTrueAndFalseFindings) {
    IncidentEnvironment env(fiveNodeOptions(), 1);
    IncidentOracle truth(env, AccessMode::ObserveTcp, 5s);
    truth.tick();
    env.cluster().runFor(10s);
    env.applyFault(Kill{3});
    env.beginCondition(CauseCode::Dead, {3});
    env.cluster().runFor(1s);
    truth.tick();
    EXPECT_TRUE(truth.isFindingAccurate(makeFinding(CauseCode::Dead, {"n-0003"})));
    EXPECT_TRUE(truth.isFindingAccurate(makeFinding(CauseCode::Unreachable, {"n-0003"})));
    EXPECT_FALSE(truth.isFindingAccurate(makeFinding(CauseCode::Dead, {"n-0002"})));
    EXPECT_FALSE(truth.isFindingAccurate(makeFinding(CauseCode::Hung, {"n-0003"})));
    EXPECT_FALSE(truth.isRunning("n-0003"));
    EXPECT_TRUE(truth.isRunning("n-0002"));
}

TEST(IncidentOracle, RequiresBothFaultsAndNoHealthyCulprit) {
    IncidentEnvironment env(fiveNodeOptions(), 1);
    IncidentOracle truth(env, AccessMode::Observe, 5s);
    env.beginCondition(CauseCode::Mtu, {2});
    env.beginCondition(CauseCode::Stalls, {3});
    truth.tick();
    std::vector findings{makeFinding(CauseCode::Stalls, {"n-0003"})};
    EXPECT_FALSE(truth.reportsAllConditions(findings));
    findings.push_back(makeFinding(CauseCode::Mtu, {"n-0002", "n-0004"}));
    EXPECT_FALSE(truth.reportsAllConditions(findings));
    findings.back() = makeFinding(CauseCode::Mtu, {"n-0002"});
    EXPECT_TRUE(truth.reportsAllConditions(findings));
}

TEST(IncidentOracle, AllowsDisruptiveAdviceOnlyForConfirmedProcessFault) {
    IncidentEnvironment env(fiveNodeOptions(), 1);
    IncidentOracle truth(env, AccessMode::Observe, 5s);
    env.beginCondition(CauseCode::Mtu, {2});
    env.beginCondition(CauseCode::Hung, {3});
    truth.tick();
    const auto isHarmful = [&truth](CauseCode cause, const char* node, const char* advice) {
        diagnosis::Finding finding = makeFinding(cause, {node});
        finding.advice = base::verbatim(advice);
        return truth.isAdviceHarmful(finding);
    };
    EXPECT_FALSE(isHarmful(CauseCode::Hung, "n-0003", "Restart n-0003."));
    EXPECT_TRUE(isHarmful(CauseCode::Unresponsive, "n-0003", "Restart n-0003."));
    EXPECT_TRUE(isHarmful(CauseCode::Mtu, "n-0002", "Check the link, then restart the node."));
    EXPECT_TRUE(isHarmful(CauseCode::Dead, "n-0004", "Run serf force-leave n-0004."));
    EXPECT_TRUE(isHarmful(CauseCode::DuplicateId, "n-0004", "Delete the node-id file."));
    EXPECT_FALSE(isHarmful(CauseCode::Mtu, "n-0002", "Check the link. Do not stop or restart it."));
}

TEST(Incident, AblationDisablesTheRuleOfTheInjectedCause) {
    Incident incident{"dead", 7, AccessMode::Observe, /*maxNodes=*/6};
    EXPECT_TRUE(runIncident(incident).timeToCause);
    incident.isAblation = true;
    const IncidentResult result = runIncident(incident);
    EXPECT_FALSE(result.timeToCause);
    EXPECT_LE(result.members, 6u);
    EXPECT_EQ(
        incident.reproCommand(),
        "swimscope-study ablation --explain --mode observe --cause dead --seed 7 --max-nodes 6");
}

TEST(IncidentOracle, ScoresVerdictAfterGracePeriod) {
    IncidentEnvironment env(fiveNodeOptions(), 1);
    IncidentOracle truth(env, AccessMode::ObserveTcp, 5s);
    env.seeds = {env.cluster().addressOf(1).toString()};
    truth.tick();
    env.applyFault(Kill{3});
    env.cluster().runFor(1s);
    truth.tick();
    diagnosis::MemberStatus status;
    const auto setVerdict = [&status](diagnosis::Verdict verdict) {
        diagnosis::NodeEvaluation evaluation;
        evaluation.nodeVerdict.verdict = verdict;
        status = {wire::Identity::create({}), evaluation};
    };
    setVerdict(diagnosis::Verdict::Alive);
    EXPECT_EQ(truth.scoreVerdict(3, &status), IncidentOracle::Score::NotCounted);
    env.cluster().runFor(10s);
    truth.tick();
    EXPECT_EQ(truth.scoreVerdict(3, &status), IncidentOracle::Score::Wrong);
    EXPECT_EQ(truth.scoreVerdict(3, nullptr), IncidentOracle::Score::Wrong);
    setVerdict(diagnosis::Verdict::Dead);
    EXPECT_EQ(truth.scoreVerdict(3, &status), IncidentOracle::Score::Correct);
}

TEST(IncidentOracle, IgnoresNodeThatWasReapedBeforeSessionStarted) {
    IncidentEnvironment env(fiveNodeOptions(), 1);
    IncidentOracle truth(env, AccessMode::ObserveTcp, 5s);
    env.seeds = {env.cluster().addressOf(1).toString()};
    env.markAffected(3);
    env.applyFault(Kill{3});
    for (const base::Duration wait : {2min, 1min}) {
        env.cluster().runFor(wait);
        truth.tick();
    }
    EXPECT_TRUE(truth.isFaultUnobservable());
    EXPECT_EQ(truth.scoreVerdict(3, nullptr), IncidentOracle::Score::NotCounted);
    EXPECT_EQ(truth.scoreVerdict(2, nullptr), IncidentOracle::Score::Wrong);
}

TEST(DiagnosisStudy, ListsUnmeasurableCauses) {
    DiagnosisStudyOptions options;
    options.incidents = 2;
    options.first = {"hung", 1, AccessMode::ObserveTcp, /*maxNodes=*/12};
    const DiagnosisStudy one = runDiagnosisStudy(options, [](double, const std::string&) {});
    ASSERT_EQ(one.byCause.size(), 1u);
    EXPECT_EQ(one.byCause.front().score.incidents, 2u);
    EXPECT_TRUE(one.notMeasured.empty());
    options.first.scenario = "link-broken";
    const DiagnosisStudy unseen = runDiagnosisStudy(options, [](double, const std::string&) {});
    EXPECT_EQ(unseen.all.incidents, 0u);
    EXPECT_EQ(unseen.notMeasured, std::vector<CauseCode>{CauseCode::LinkBroken});
}

/// The parameter is an index into scenarios().
using LateSession = testing::TestWithParam<std::size_t>;

TEST_P(LateSession, ClaimsNoMoreThanItsEvidenceShows) {
    const Scenario& scenario = scenarios()[GetParam()];
    Incident incident{scenario.name, 1, AccessMode::Observe, /*maxNodes=*/8};
    incident.isLate = scenario.whyOnlyEarly == nullptr;
    for (; incident.seed <= 2; ++incident.seed) {
        const IncidentResult result = runIncident(incident);
        SCOPED_TRACE(incident.reproCommand());
        EXPECT_FALSE(result.missed) << "Healthy during the fault";
        EXPECT_FALSE(result.contradictsVerdicts) << "Healthy without the required checks";
        EXPECT_FALSE(result.statesUnobservedStart);
        EXPECT_NE(result.wrongCause, "partition");
        EXPECT_EQ(result.harmfulAdvice, 0u);
    }
}

INSTANTIATE_TEST_SUITE_P(AllScenarios, LateSession,
                         testing::Range<std::size_t>(0, scenarios().size()));

TEST(Scenario, EachRunsAtMinimumClusterSize) {
    for (const Scenario& scenario : scenarios()) {
        ClusterOptions options = fiveNodeOptions();
        base::Random random(1);
        options.nodes = scenario.minNodes;
        if (scenario.configure != nullptr) {
            scenario.configure(options, random);
        }
        IncidentEnvironment env(options, 1);
        env.duration = 60s;
        std::string log;
        env.logAction = [&log](const std::string& value) { log += value + "\n"; };
        if (scenario.setUp != nullptr) {
            scenario.setUp(env);
        }
        env.cluster().runFor(20s);
        scenario.inject(env);
        env.cluster().runFor(150s);
        ASSERT_FALSE(env.conditions().empty()) << scenario.name;
        const CauseCode injected = env.conditions().front().cause;
        EXPECT_EQ(products::all().parseCause(scenario.name).value_or(injected), injected);
        EXPECT_TRUE(!scenario.producesSymptom || scenario.name == causeName(injected));
        EXPECT_EQ(log.find("failed: "), std::string::npos) << log;
    }
}

}  // namespace
}  // namespace swimscope::sim
