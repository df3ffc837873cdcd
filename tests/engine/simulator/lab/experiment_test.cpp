#include "engine/simulator/lab/experiment/experiment.h"

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <sstream>

#include <gtest/gtest.h>

#include "engine/simulator/lab/lesson/lesson_reader.h"
#include "engine/simulator/lab/play/free_lab.h"
#include "engine/simulator/lab/scene/member_entries.h"
#include "tests/engine/simulator/lab/lab_support.h"

namespace swimscope::lab {
namespace {

/// Runs an experiment in the default free lab with further script lines.
std::unique_ptr<Experiment> runExperiment(ExperimentKind kind, const std::string& lines,
                                          std::uint64_t budget = 10'000) {
    const auto lesson = readLesson(makeFreeLab()->source + lines);
    auto experiment = std::make_unique<Experiment>(kind, lesson->script.cluster);
    while (!experiment->advance(budget)) {
    }
    return experiment;
}

Lesson readCourseLesson(const std::filesystem::path& file) {
    std::stringstream text;
    text << std::ifstream(SWIMSCOPE_DEMOS / file).rdbuf();
    return mustReadLesson(text.str());
}

using Means = std::map<std::uint32_t, double>;

/// A sentence of a lesson about the experiment that it offers, and the check of that sentence.
struct ExperimentClaim {
    const char* file;
    const char* sentence;
    bool (*isTrue)(const Means& means);
};

constexpr ExperimentClaim kExperimentClaims[] = {
    {"06-suspicion.demo",
     "The setting SuspicionMult determines how many protocol periods a timer runs, here 8.",
     [](const Means& times) { return std::abs(times.at(8) - times.at(1) - 7) < 0.35; }},
    {"07-spread.demo", "The time grows with the logarithm of the cluster size.",
     [](const Means& times) {
         // Each factor of 4 adds about the same time. With linear growth, the ratio would be 4.
         const double ratio = (times.at(128) - times.at(32)) / (times.at(32) - times.at(8));
         return ratio > 0.4 && ratio < 2;
     }},
    {"12-loss.demo",
     "In the experiment, the SWIM subset has its first false positives at about 20% loss.",
     [](const Means& deaths) {
         const auto first =
             std::ranges::find_if(deaths, [](const auto& point) { return point.second > 0; });
         return first != deaths.end() && first->first >= 15 && first->first <= 25;
     }},
};

/// Checks the answers in docs/guides/lab.md, which must not depend on the student's seed.
class Assignment : public testing::TestWithParam<int> {
protected:
    Means measure(ExperimentKind kind, const std::string& lines = {}) {
        const auto experiment =
            runExperiment(kind, "seed " + std::to_string(GetParam()) + "\n" + lines);
        Means means;
        for (const ExperimentPoint& point : experiment->points()) {
            means[point.value] = point.summarize().value().mean;
        }
        return means;
    }
};
INSTANTIATE_TEST_SUITE_P(Seeds, Assignment, testing::Values(1, 47, 80'311));

TEST_P(Assignment, SixteenTimesAsManyNodesTakeAboutTwiceAsLong) {
    const auto times = measure(ExperimentKind::SpreadTime);
    EXPECT_NEAR(times.at(128) / times.at(8), 2, 0.5);
}

TEST_P(Assignment, IndirectProbesPreventMostFalsePositivesAtTwentyPercentLoss) {
    const auto indirect = measure(ExperimentKind::FalsePositives);
    const auto direct = measure(ExperimentKind::FalsePositives, "option indirectChecks 0\n");
    EXPECT_EQ(direct.at(0), 0);
    EXPECT_LT(indirect.at(20), 2);
    EXPECT_GT(direct.at(20), 10);
}

TEST_P(Assignment, ALongerSuspicionTimeoutPreventsFalsePositives) {
    const auto measureWith = [this](const std::string& multiplier) {
        return measure(ExperimentKind::FalsePositives, "option suspicionMult " + multiplier + "\n")
            .at(20);
    };
    EXPECT_GT(measureWith("2"), 5);
    EXPECT_LT(measureWith("8"), 1);
}

TEST_P(Assignment, EachStepOfSuspicionMultAddsOneProbeInterval) {
    const auto fast = measure(ExperimentKind::DetectionTime);
    const auto slow = measure(ExperimentKind::DetectionTime, "option probeInterval 2s\n");
    EXPECT_NEAR((fast.at(8) - fast.at(2)) / 6, 1, 0.05);
    EXPECT_NEAR((slow.at(8) - slow.at(2)) / 6, 2, 0.05);
}

TEST_P(Assignment, EachClaimOfALessonHoldsInItsExperiment) {
    for (const ExperimentClaim& claim : kExperimentClaims) {
        const Lesson lesson = readCourseLesson(claim.file);
        EXPECT_TRUE(lesson.source.contains(claim.sentence)) << claim.sentence;
        const Means means = measure(lesson.experiment.value());
        EXPECT_TRUE(claim.isTrue(means)) << claim.sentence << testing::PrintToString(means);
    }
}

TEST_P(Assignment, MemberlistHasFewerFalsePositivesThanItsSwimSubset) {
    EXPECT_LT(measure(ExperimentKind::FalsePositives, "protocol memberlist\n").at(30),
              measure(ExperimentKind::FalsePositives).at(30));
}

TEST_P(Assignment, AThousandNodesTakeAboutSixPeriodsAsInTheLesson) {
    sim::ClusterOptions options = readCourseLesson("07-spread.demo").script.cluster;
    options.nodes = 999;
    options.seed = static_cast<std::uint64_t>(GetParam());
    sim::Cluster cluster(options);
    cluster.runUntil(atSecond(2));
    ASSERT_TRUE(cluster.apply(sim::AddHost{}));
    const auto countInformed = [&cluster](int periods) {
        cluster.runUntil(atSecond(2.2 + periods));
        int count = 0;
        for (HostId host = 1; host <= 1000; ++host) {
            count += findEntry(cluster, host, 1000) ? 1 : 0;
        }
        return count;
    };
    EXPECT_LT(countInformed(5), 1000);
    EXPECT_EQ(countInformed(7), 1000);
}

TEST(Experiment, AnAssignmentThatChangesAParameterNamesThePlaceInBothFrontEnds) {
    for (const ExperimentKind kind : kExperimentKinds) {
        const std::string text = describeExperiment(kind).assignment.english();
        EXPECT_EQ(text.contains("File > New free lab"), text.contains("Repeat")) << text;
        EXPECT_EQ(text.contains("Set parameters"), text.contains("Repeat")) << text;
    }
}

TEST(Experiment, EachSentenceOfALessonThatMentionsAnExperimentIsAClaim) {
    for (const auto& entry : std::filesystem::directory_iterator(SWIMSCOPE_DEMOS)) {
        if (entry.path().extension() != ".demo") {
            continue;
        }
        std::string text = readCourseLesson(entry.path()).source;
        for (const ExperimentClaim& claim : kExperimentClaims) {
            if (entry.path().filename() == claim.file && text.contains(claim.sentence)) {
                text.erase(text.find(claim.sentence), std::string_view(claim.sentence).size());
            }
        }
        // The statement "experiment" starts its line.
        EXPECT_FALSE(text.contains(" experiment")) << entry.path();
    }
}

TEST(Experiment, AnotherProtocolChangesNoParameter) {
    const auto readValues = [](sim::Protocol protocol) {
        return readFreeLabSettings(makeFreeLab({protocol})->script.cluster).values;
    };
    for (const sim::Protocol protocol : sim::kProtocols) {
        EXPECT_EQ(readValues(protocol), readValues(sim::Protocol::Swim));
    }
}

TEST(Experiment, TheLabOfALessonContributesOnlyItsProtocol) {
    const Lesson lesson = readCourseLesson("19-alertmanager.demo");
    const lab::Run run(lesson, sim::Protocol::Memberlist);
    const FreeLabSettings settings = readFreeLabSettings(chooseExperimentCluster(run));
    EXPECT_EQ(settings.protocol, sim::Protocol::Memberlist);
    EXPECT_EQ(settings.values, readFreeLabSettings(makeFreeLab()->script.cluster).values);
}

TEST(Experiment, StatusExplainsASpreadThatWaitedForAPushPull) {
    const auto isExplained = [](const std::string& lines) {
        return runExperiment(ExperimentKind::SpreadTime, "protocol lifeguard\n" + lines)
            ->describeStatus()
            .english()
            .contains("waited for a push/pull");
    };
    EXPECT_TRUE(isExplained("option retransmitMult 3\noption pushPullInterval 60s\nseed 2\n"));
    EXPECT_FALSE(isExplained(""));
}

TEST(Experiment, ResultsDoNotDependOnTheSlices) {
    for (const ExperimentKind kind : kExperimentKinds) {
        EXPECT_EQ(runExperiment(kind, "", 7)->formatCsv(), runExperiment(kind, "")->formatCsv());
    }
}

TEST(Experiment, ARunWithoutAResultHasAnEmptyFieldAndNoMean) {
    const auto experiment =
        runExperiment(ExperimentKind::DetectionTime, "seed 5\noption probeInterval 0s\n");
    const std::string csv = experiment->formatCsv();
    EXPECT_TRUE(csv.starts_with("suspicion_mult,seed,detection_time_s\n1,5,\n1,6,\n")) << csv;
    EXPECT_EQ(std::ranges::count(csv, '\n'), 61);
    EXPECT_FALSE(experiment->points().front().summarize());
}

TEST(Experiment, ALessonNamesAKnownExperiment) {
    EXPECT_EQ(readLesson("nodes 3\nrun 1s\nexperiment false-positives\n")->experiment,
              ExperimentKind::FalsePositives);
    EXPECT_FALSE(readLesson("nodes 3\nrun 1s\nexperiment speed\n"));
}

}  // namespace
}  // namespace swimscope::lab
