#include "engine/session/lab/decision_log.h"

#include <gtest/gtest.h>

#include "engine/session/limits.h"

namespace swimscope::session {
namespace {

swim::Event healthEvent(std::uint32_t score) {
    return swim::HealthChanged{score};
}

class LabDecisionLogTest : public testing::Test {
protected:
    std::shared_ptr<const std::vector<sim::LabDecision>> explainSteps() {
        return decisions.explainPending([this](sim::HostId) {
            return LabDecisionLog::NodeContext{"a", &options, {}};
        });
    }

    LabDecisionLog decisions;
    swim::Options options = swim::Options::preset(swim::Timing::Local);
};

TEST_F(LabDecisionLogTest, ExplainsDecisionsInOrder) {
    decisions.add({0, base::Instant(std::chrono::seconds(1)), 4, 3, healthEvent(1)});
    decisions.add({0, base::Instant(std::chrono::seconds(2)), 5, 3, healthEvent(2)});
    const auto steps = explainSteps();
    ASSERT_EQ(steps->size(), 2u);
    EXPECT_EQ((*steps)[0].observer, 4u);
    EXPECT_EQ((*steps)[1].observer, 5u);
    EXPECT_EQ((*steps)[1].explanation.rule, sim::ProtocolRule::LocalHealth);
    EXPECT_EQ(explainSteps(), steps) << "unchanged steps must be shared";
}

TEST_F(LabDecisionLogTest, IgnoresUserMessages) {
    decisions.add({0, {}, 1, 3, swim::MessageReceived{}});
    EXPECT_TRUE(explainSteps()->empty());
}

TEST_F(LabDecisionLogTest, KeepsMostRecentSteps) {
    for (std::uint32_t i = 0; i < kMaxFrameDecisions + 20; ++i) {
        decisions.add({0, base::Instant(std::chrono::seconds(i)), 1, 3, healthEvent(1)});
        if (i % 50 == 0) {
            explainSteps();
        }
    }
    const auto steps = explainSteps();
    EXPECT_EQ(steps->size(), kMaxFrameDecisions);
    EXPECT_EQ(steps->back().at, base::Instant(std::chrono::seconds(kMaxFrameDecisions + 19)));
    decisions.clear();
    EXPECT_TRUE(explainSteps()->empty());
}

TEST_F(LabDecisionLogTest, RoutineStepsDoNotEvictRareOnes) {
    decisions.add({0, base::Instant(std::chrono::seconds(1)), 1, 3, healthEvent(1)});
    for (std::uint32_t i = 0; i < kMaxFrameDecisions + 20; ++i) {
        swim::ProbeAnswered answered;
        answered.node = "b";
        answered.rtt = std::chrono::milliseconds(1);
        decisions.add({0, base::Instant(std::chrono::seconds(2 + i)), 1, 3, answered, {}, {2}});
    }
    decisions.add({0, base::Instant(std::chrono::seconds(900)), 1, 3, healthEvent(0)});
    const auto steps = explainSteps();
    ASSERT_EQ(steps->size(), kMaxFrameDecisions + 2);
    EXPECT_EQ(steps->front().explanation.rule, sim::ProtocolRule::LocalHealth);
    EXPECT_EQ((*steps)[1].subjects[0], 2u);
    EXPECT_EQ(steps->back().explanation.rule, sim::ProtocolRule::LocalHealth);
}

}  // namespace
}  // namespace swimscope::session
