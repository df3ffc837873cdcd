#include "engine/lab/experiment/experiment.h"

#include <algorithm>

#include <gtest/gtest.h>

#include "engine/lab/lesson/lesson_reader.h"
#include "engine/lab/play/free_lab.h"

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

/// Checks the answers in docs/guides/lab.md, which must not depend on the student's seed.
class Assignment : public testing::TestWithParam<int> {
protected:
    std::map<std::uint32_t, double> measure(ExperimentKind kind, const std::string& lines = {}) {
        const auto experiment =
            runExperiment(kind, "seed " + std::to_string(GetParam()) + "\n" + lines);
        std::map<std::uint32_t, double> means;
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
