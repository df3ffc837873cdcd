#include "engine/programs/cli/commands/time_limit.h"

#include <gtest/gtest.h>

namespace swimscope::cli {
namespace {

TEST(OneShotTimeLimit, WaitsOnlyForPendingChecks) {
    diagnosis::ClusterStatus status;
    status.checks = {{diagnosis::Check::Kind::Raft, diagnosis::Check::State::NotChecked, {}},
                     {diagnosis::Check::Kind::Udp, diagnosis::Check::State::Pending, {}}};
    EXPECT_EQ(oneShotTimeLimit(status), kCheckTimeLimit);
    status.checks.back().state = diagnosis::Check::State::Partial;
    EXPECT_EQ(oneShotTimeLimit(status), base::Duration{});
}

TEST(OneShotTimeLimit, WaitsForARecheckThatARuleRequested) {
    diagnosis::ClusterStatus status;
    status.undecidedUntil = status.at + std::chrono::seconds(20);
    EXPECT_EQ(oneShotTimeLimit(status), kDiagnosisTimeLimit);
}

TEST(OneShotTimeLimit, WaitsWhileTheClusterConverges) {
    diagnosis::ClusterStatus status;
    status.headline.health = diagnosis::Health::Converging;
    EXPECT_EQ(oneShotTimeLimit(status), kDiagnosisTimeLimit);
}

TEST(OneShotTimeLimit, WaitsForTheFindingAndThenForItsCause) {
    diagnosis::ClusterStatus status;
    status.failedPollCount = 1;
    EXPECT_EQ(oneShotTimeLimit(status), kCheckTimeLimit);
    status.headline.health = diagnosis::Health::Warning;
    status.findings.emplace_back().candidates = {{diagnosis::CauseCode::Hung, {}}};
    EXPECT_EQ(oneShotTimeLimit(status), kDiagnosisTimeLimit);
    status.findings.back().candidates.clear();
    EXPECT_EQ(oneShotTimeLimit(status), base::Duration{});
}

}  // namespace
}  // namespace swimscope::cli
