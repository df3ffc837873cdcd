#include <algorithm>

#include <gtest/gtest.h>

#include "engine/sim/studies/diagnosis_study.h"
#include "engine/sim/studies/incident_truth.h"
#include "engine/sim/studies/scenario.h"
#include "engine/watch/watcher.h"

namespace swimscope::sim {
namespace {

using diagnosis::CauseCode;
using namespace std::chrono_literals;

ClusterOptions five() {
    ClusterOptions options;
    options.nodes = 5;
    options.node = ClusterOptions::simulated(swim::Timing::Local);
    options.converged = true;
    return options;
}

diagnosis::Finding finding(CauseCode cause, std::vector<std::string> nodes) {
    diagnosis::Finding found;
    found.cause = cause;
    found.culprits = nodes.size();
    found.nodes = std::move(nodes);
    return found;
}

TEST(Incident, FollowsFromItsSeed) {
    const Incident incident{CauseCode::Dead, 7, ContactLevel::Tap};
    std::vector<std::string> first;
    std::vector<std::string> second;
    const IncidentResult one = playIncident(incident, &first);
    const IncidentResult other = playIncident(incident, &second);
    EXPECT_EQ(first, second);
    EXPECT_EQ(one.seconds, other.seconds);
    EXPECT_GT(one.seconds, 0);
}

TEST(IncidentTruth, KnowsWhatIsSoAndWhatIsNot) {
    IncidentStage stage(five(), 1);
    IncidentTruth truth(stage, ContactLevel::Peek, 5s);
    truth.look();
    stage.cluster().runFor(10s);
    stage.act(Kill{3});
    stage.begin(CauseCode::Dead, {3});
    stage.cluster().runFor(1s);
    truth.look();
    EXPECT_TRUE(truth.isSo(finding(CauseCode::Dead, {"n-0003"})));
    EXPECT_TRUE(truth.isSo(finding(CauseCode::Unread, {"n-0003"})));
    EXPECT_FALSE(truth.isSo(finding(CauseCode::Dead, {"n-0002"})));
    EXPECT_FALSE(truth.isSo(finding(CauseCode::Hung, {"n-0003"})));
    EXPECT_FALSE(truth.lives("n-0003"));
    EXPECT_TRUE(truth.lives("n-0002"));
}

TEST(IncidentTruth, CountsAVerdictOnceItCanBeKnown) {
    IncidentStage stage(five(), 1);
    IncidentTruth truth(stage, ContactLevel::Peek, 5s);
    truth.look();
    truth.heardOf("n-0003");
    stage.act(Kill{3});
    stage.cluster().runFor(1s);
    truth.look();
    diagnosis::MemberStatus said;
    const auto say = [&said](diagnosis::Verdict verdict) {
        diagnosis::Assessment assessment;
        assessment.judgement.verdict = verdict;
        said = {wire::Identity::of({}), assessment};
    };
    say(diagnosis::Verdict::Alive);
    EXPECT_EQ(truth.judge(3, &said), IncidentTruth::Judgement::NotCounted);
    stage.cluster().runFor(10s);
    truth.look();
    EXPECT_EQ(truth.judge(3, &said), IncidentTruth::Judgement::Wrong);
    EXPECT_EQ(truth.judge(3, nullptr), IncidentTruth::Judgement::Wrong);
    say(diagnosis::Verdict::Dead);
    EXPECT_EQ(truth.judge(3, &said), IncidentTruth::Judgement::Right);
    EXPECT_EQ(truth.judge(2, nullptr), IncidentTruth::Judgement::NotCounted);
}

TEST(DiagnosisStudy, CountsWhatItCanMakeAndNamesTheRest) {
    DiagnosisStudyOptions options;
    options.incidents = 2;
    options.cause = CauseCode::Hung;
    const DiagnosisStudy one = studyDiagnosis(options, [](double, const std::string&) {});
    ASSERT_EQ(one.byCause.size(), 1u);
    EXPECT_EQ(one.byCause.front().score.incidents, 2u);
    EXPECT_TRUE(one.notMeasured.empty());
    options.cause = CauseCode::LinkBroken;
    const DiagnosisStudy unseen = studyDiagnosis(options, [](double, const std::string&) {});
    EXPECT_EQ(unseen.all.incidents, 0u);
    EXPECT_EQ(unseen.notMeasured, std::vector{CauseCode::LinkBroken});
}

TEST(Scenario, EachStrikesInTheSmallestClusterThatItTakes) {
    for (const Scenario& scenario : scenarios()) {
        ClusterOptions options = five();
        base::Random random(1);
        options.nodes = scenario.fewest;
        if (scenario.prepare != nullptr) {
            scenario.prepare(options, random);
        }
        IncidentStage stage(options, 1);
        stage.lasts = 60s;
        std::string story;
        stage.tell = [&story](const std::string& what) { story += what + "\n"; };
        if (scenario.arrange != nullptr) {
            scenario.arrange(stage);
        }
        watch::Watcher watcher({}, {}, 1);
        stage.cluster().attach(watcher, {base::IpAddress::v4(192, 0, 2, 1), kSimPort});
        stage.cluster().runFor(20s);
        scenario.strike(stage);
        stage.cluster().runFor(30s);
        EXPECT_FALSE(stage.conditions().empty()) << causeName(scenario.cause);
        EXPECT_EQ(stage.conditions().front().cause, scenario.cause);
        EXPECT_EQ(story.find("refused"), std::string::npos) << story;
    }
}

}  // namespace
}  // namespace swimscope::sim
