#include "engine/simulator/sim/cluster/convergence_tracker.h"

#include <gtest/gtest.h>

namespace swimscope::sim {
namespace {

using namespace std::chrono_literals;

swim::Member makeMember(const char* name) {
    return {swim::Identity::create({name}), 1, swim::State::Alive, {}};
}

class ConvergenceTrackerTest : public testing::Test {
protected:
    ConvergenceTrackerTest() {
        m_agreement.addHost();
        m_agreement.addHost();
        m_agreement.addParticipant(1, "a", base::Instant(0s));
        m_agreement.addParticipant(2, "b", base::Instant(0s));
        m_agreement.handleEvent(1, base::Instant(0s), swim::NodeJoined{makeMember("a")});
        m_agreement.handleEvent(2, base::Instant(0s), swim::NodeJoined{makeMember("b")});
    }
    ConvergenceTracker m_agreement;
};

TEST_F(ConvergenceTrackerTest, ConvergesWhenAllListsAreComplete) {
    EXPECT_FALSE(m_agreement.isConverged());
    m_agreement.handleEvent(1, base::Instant(1s), swim::NodeJoined{makeMember("b")});
    EXPECT_FALSE(m_agreement.isConverged());
    m_agreement.handleEvent(2, base::Instant(2s), swim::NodeJoined{makeMember("a")});
    EXPECT_TRUE(m_agreement.isConverged());
    EXPECT_EQ(m_agreement.convergedSince(), base::Instant(2s));
}

TEST_F(ConvergenceTrackerTest, WrongNameWithRightCountDoesNotConverge) {
    m_agreement.handleEvent(1, base::Instant(1s), swim::NodeJoined{makeMember("c")});
    m_agreement.handleEvent(2, base::Instant(1s), swim::NodeJoined{makeMember("a")});
    EXPECT_FALSE(m_agreement.isConverged());
}

TEST_F(ConvergenceTrackerTest, ConvergesWhenSurvivorsDetectDeath) {
    m_agreement.handleEvent(1, base::Instant(1s), swim::NodeJoined{makeMember("b")});
    m_agreement.handleEvent(2, base::Instant(1s), swim::NodeJoined{makeMember("a")});
    m_agreement.removeParticipant(2, base::Instant(3s));
    EXPECT_FALSE(m_agreement.isConverged());
    EXPECT_FALSE(m_agreement.convergedSince());
    m_agreement.handleEvent(1, base::Instant(9s), swim::NodeDied{makeMember("b"), "a"});
    EXPECT_EQ(m_agreement.convergedSince(), base::Instant(9s));
}

TEST_F(ConvergenceTrackerTest, ConvergedParticipantsAgreeImmediately) {
    ConvergenceTracker agreement;
    agreement.addHost();
    agreement.addHost();
    agreement.addConvergedParticipant(1, "a");
    agreement.addConvergedParticipant(2, "b");
    agreement.markConverged(base::Instant(0s));
    EXPECT_TRUE(agreement.isConverged());
    EXPECT_EQ(agreement.participantCount(), 2u);
    EXPECT_EQ(agreement.convergedCount(), 2u);
}

}  // namespace
}  // namespace swimscope::sim
