#include "engine/simulator/sim/cluster/statistics.h"

#include <gtest/gtest.h>

namespace swimscope::sim {
namespace {

using namespace std::chrono_literals;

swim::NodeDied makeDied(const char* name, const char* from) {
    return {{swim::Identity::create({name}), 1, swim::State::Dead, {}}, from};
}

class StatisticsTest : public testing::Test {
protected:
    StatisticsTest() {
        for (const char* name : {"n-0001", "n-0002", "n-0003"}) {
            m_truth.host(m_truth.add(name)).running = true;
        }
    }
    GroundTruth m_truth;
    Statistics m_statistics;
};

TEST_F(StatisticsTest, CountsRealDeathAsDetection) {
    m_truth.host(3).running = false;
    m_truth.host(3).diedAt = base::Instant(10s);
    m_statistics.handleEvent(m_truth, base::Instant(14s), makeDied("n-0003", "n-0001"));
    m_statistics.handleEvent(m_truth, base::Instant(15s), makeDied("n-0003", "n-0001"));
    ASSERT_EQ(m_statistics.detections().size(), 2u);
    EXPECT_EQ(m_statistics.detectionQuantile(0), 4s);
    EXPECT_EQ(m_statistics.detectionQuantile(0.99), 5s);
    EXPECT_EQ(m_statistics.falseDeaths(), 0u);
}

TEST_F(StatisticsTest, CountsDeathOfRunningHostAsFalse) {
    m_truth.host(2).affected = true;
    m_statistics.handleEvent(m_truth, base::Instant(1s), makeDied("n-0003", "n-0001"));
    m_statistics.handleEvent(m_truth, base::Instant(1s), makeDied("n-0002", "n-0003"));
    EXPECT_EQ(m_statistics.falseDeaths(), 2u);
    EXPECT_EQ(m_statistics.healthyNodeFalseDeaths(), 1u);
    EXPECT_FALSE(m_statistics.detectionQuantile(0.5));
}

TEST_F(StatisticsTest, IgnoresDeathOfLeavingHost) {
    m_truth.host(2).leaving = true;
    m_statistics.handleEvent(m_truth, base::Instant(1s), makeDied("n-0002", "n-0001"));
    EXPECT_EQ(m_statistics.falseDeaths(), 0u);
}

TEST_F(StatisticsTest, SubtractsTrafficCounters) {
    Traffic before;
    before.datagrams = 3;
    before.streamBytes = 5;
    Traffic after = before;
    after.datagrams = 10;
    after.datagramBytes = 70;
    EXPECT_EQ((after - before).messages(), 7u);
    EXPECT_EQ((after - before).bytes(), 70u);
}

}  // namespace
}  // namespace swimscope::sim
