#include <algorithm>

#include <gtest/gtest.h>

#include "engine/poller/poller.h"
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
    found.culpritCount = nodes.size();
    found.nodes = std::move(nodes);
    return found;
}

TEST(Incident, IsDeterministic) {
    const Incident incident{CauseCode::Dead, 7, AccessMode::Observe};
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

TEST(IncidentOracle, ScoresVerdictAfterGracePeriod) {
    IncidentEnvironment env(fiveNodeOptions(), 1);
    IncidentOracle truth(env, AccessMode::ObserveTcp, 5s);
    truth.tick();
    truth.markObserved("n-0003");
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
    EXPECT_EQ(truth.scoreVerdict(2, nullptr), IncidentOracle::Score::NotCounted);
}

TEST(DiagnosisStudy, ListsUnmeasurableCauses) {
    DiagnosisStudyOptions options;
    options.incidents = 2;
    options.cause = CauseCode::Hung;
    const DiagnosisStudy one = runDiagnosisStudy(options, [](double, const std::string&) {});
    ASSERT_EQ(one.byCause.size(), 1u);
    EXPECT_EQ(one.byCause.front().score.incidents, 2u);
    EXPECT_TRUE(one.notMeasured.empty());
    options.cause = CauseCode::LinkBroken;
    const DiagnosisStudy unseen = runDiagnosisStudy(options, [](double, const std::string&) {});
    EXPECT_EQ(unseen.all.incidents, 0u);
    EXPECT_EQ(unseen.notMeasured, std::vector{CauseCode::LinkBroken});
}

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
        poller::Poller poller({}, {}, 1);
        env.cluster().attach(poller, {base::IpAddress::v4(192, 0, 2, 1), kSimPort});
        env.cluster().runFor(20s);
        scenario.inject(env);
        env.cluster().runFor(30s);
        EXPECT_FALSE(env.conditions().empty()) << causeName(scenario.cause);
        EXPECT_EQ(env.conditions().front().cause, scenario.cause);
        EXPECT_EQ(log.find("failed: "), std::string::npos) << log;
    }
}

}  // namespace
}  // namespace swimscope::sim
