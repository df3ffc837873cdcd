// Checks that the findings of the rules with a window of samples follow those samples.
#include <gtest/gtest.h>

#include "tests/support/analyzed_cluster.h"
#include "tests/support/analyzer_fixture.h"

namespace swimscope::diagnosis {
namespace {

using namespace std::chrono_literals;

struct SampledFault {
    const char* name;
    CauseCode cause;
    sim::Fault fault;
    sim::Fault repair = sim::Heal{};
};

const SampledFault kSampledFaults[] = {
    {"NodeLoss", CauseCode::PacketLoss, sim::SetLoss{{4}, 0.21}},
    {"NetworkLoss", CauseCode::NetworkPacketLoss, sim::SetLoss{{}, 0.12}},
    {"Latency", CauseCode::SlowNode, sim::SetLatency{{4}, sim::Latency::constant(700ms)}},
    {"Stalls", CauseCode::Stalls, sim::Stall{4, 2s, 3s}, sim::Stall{4}},
    {"Mtu", CauseCode::Mtu, sim::SetMtu{{4}, 240}},
    {"Udp", CauseCode::UdpBlocked, sim::Block{{4}, sim::Transport::Datagram}},
    {"Link", CauseCode::LinkBroken, sim::Block{{4, 6}, sim::Transport::Datagram}},
};

/// The second parameter is the random seed.
class SampledFindings : public testing::TestWithParam<std::tuple<SampledFault, unsigned>> {
protected:
    void SetUp() override {
        m_analysis.run(15s);
        ASSERT_TRUE(m_analysis.polled.cluster.apply(m_fault.fault));
        m_analysis.run(85s + m_seed * 7s);
        ASSERT_TRUE(m_analysis.find(m_fault.cause)) << m_analysis.dump();
        m_id = m_analysis.find(m_fault.cause)->id;
        m_analysis.findingEvents.clear();
    }
    /// Returns the finding of the fault if it has ended, and otherwise null.
    const Finding* findEnded() const {
        for (const FindingEvent& event : m_analysis.findingEvents) {
            if (event.finding->id == m_id && event.finding->until) {
                return &*event.finding;
            }
        }
        return nullptr;
    }

    const SampledFault m_fault = std::get<0>(GetParam());
    const unsigned m_seed = std::get<1>(GetParam());
    test::AnalyzedCluster m_analysis{test::convergedCluster(7, m_seed)};
    std::string m_id;
};

TEST_P(SampledFindings, EndAtTheLastBadSample) {
    const base::Instant repairedAt = m_analysis.polled.cluster.now();
    ASSERT_TRUE(m_analysis.polled.cluster.apply(m_fault.repair));
    m_analysis.run(3min);
    const Finding* ended = findEnded();
    ASSERT_TRUE(ended) << m_analysis.dump();
    EXPECT_TRUE(ended->isEndObserved());
    EXPECT_LE(base::toSeconds(*ended->until - repairedAt), 10);
    EXPECT_GE(base::toSeconds(*ended->until - repairedAt), -30);
    for (const FindingEvent& event : m_analysis.findingEvents) {
        EXPECT_TRUE(event.finding->until || !event.isNotable) << event.finding->text.english();
    }
}

TEST_P(SampledFindings, AreNoLongerCheckedAfterARestartWithoutUdp) {
    session::SimulatedHost& host = m_analysis.polled.host;
    host.context.history = saveHistory(host.status(), host.clocksAt(host.status().at).wall);
    session::LiveSettings settings = host.makeSettings(events::AccessMode::ObserveTcp);
    settings.seeds = {m_analysis.polled.addressOf(1)};
    host.crashAndStart(20s, settings);
    m_analysis.run(3min);
    ASSERT_TRUE(findEnded()) << m_analysis.dump();
    EXPECT_TRUE(findEnded()->isNoLongerChecked());
}

TEST_P(SampledFindings, ResolveIfRepairedDuringARestart) {
    ASSERT_TRUE(m_analysis.polled.cluster.apply(m_fault.repair));
    m_analysis.polled.host.restart(50s);
    m_analysis.run(1min);
    ASSERT_TRUE(findEnded()) << m_analysis.dump();
    EXPECT_FALSE(findEnded()->isNoLongerChecked());
}

INSTANTIATE_TEST_SUITE_P(Faults, SampledFindings,
                         testing::Combine(testing::ValuesIn(kSampledFaults),
                                          testing::Values(1u, 2u, 3u)),
                         [](const auto& each) {
                             return std::get<0>(each.param).name +
                                    std::to_string(std::get<1>(each.param));
                         });

TEST(RepairedUdpBlock, BlamesNoNodeThatAwaitsItsRetest) {
    for (unsigned seed = 1; seed <= 8; ++seed) {
        SCOPED_TRACE(testing::Message() << "seed " << seed);
        const sim::HostId size = 4 + seed;
        test::AnalyzedCluster analysis(test::convergedCluster(size, seed));
        analysis.run(15s);
        for (sim::HostId a = 1; a <= size; ++a) {
            if (seed % 2 == 0) {
                // This also blocks the path to Swimscope.
                ASSERT_TRUE(analysis.polled.cluster.apply(sim::Block{{a}}));
            }
            for (sim::HostId b = 1; b < a; ++b) {
                ASSERT_TRUE(analysis.polled.cluster.apply(sim::Block{{a, b}}));
            }
        }
        analysis.run(57s + seed * 1300ms);
        ASSERT_TRUE(analysis.find(CauseCode::UdpBlocked)) << analysis.dump();
        analysis.findingEvents.clear();
        ASSERT_TRUE(analysis.polled.cluster.apply(sim::Heal{}));
        analysis.run(2min);
        for (const FindingEvent& event : analysis.findingEvents) {
            EXPECT_NE(event.kind, FindingEvent::Kind::Began) << event.finding->text.english();
        }
        EXPECT_FALSE(analysis.find(CauseCode::UdpBlocked));
    }
}

/// Returns the time for which a warning is active in the three minutes after node 4 begins to
/// stall.
base::Duration measureWarningTime(unsigned seed, const sim::Stall& stall, base::Duration length) {
    test::AnalyzedCluster analysis(test::convergedCluster(5, seed));
    analysis.run(15s);
    base::Duration active{};
    const auto sample = [&] {
        if (analysis.status().headline.isAlarm()) {
            active += 250ms;
        }
        return false;
    };
    EXPECT_TRUE(analysis.polled.cluster.apply(stall));
    analysis.run(length, sample);
    EXPECT_TRUE(analysis.polled.cluster.apply(sim::Stall{4}));
    analysis.run(3min - length, sample);
    return active;
}

TEST(StallingNode, ReachesTheAlertDelayOnlyIfItKeepsStalling) {
    base::Duration longestSpike{};
    for (unsigned seed = 1; seed <= 6; ++seed) {
        SCOPED_TRACE(testing::Message() << "seed " << seed);
        longestSpike = std::max(longestSpike, measureWarningTime(seed, {4, 1500ms, 100ms}, 12s));
        EXPECT_GT(base::toSeconds(measureWarningTime(seed, {4, 1500ms, 100ms}, 3min)), 120);
        EXPECT_GT(base::toSeconds(measureWarningTime(seed, {4, 2s, 8s}, 3min)), 60);
    }
    EXPECT_GT(base::toSeconds(longestSpike), 0) << "no spike was detected";
    EXPECT_LT(base::toSeconds(longestSpike), 60);
}

TEST(StallingNode, FindingBeginsWithTheFirstStall) {
    test::AnalyzedCluster analysis(test::convergedCluster(5, 1));
    analysis.run(15s);
    ASSERT_TRUE(analysis.polled.cluster.apply(sim::Stall{4, 3s, 14s}));
    analysis.run(3min, [&] { return analysis.find(CauseCode::Stalls) != nullptr; });
    const Finding* stalls = analysis.find(CauseCode::Stalls);
    ASSERT_TRUE(stalls) << analysis.dump();
    EXPECT_GE(base::toSeconds(analysis.status().at - stalls->since), 17);
}

}  // namespace
}  // namespace swimscope::diagnosis
