#include <gtest/gtest.h>

#include "tests/support/analyzer_fixture.h"

namespace swimscope::diagnosis {
namespace {

using namespace std::chrono_literals;
using test::AnalyzerFixture;
using test::isBetween;
using test::memberNames;
using test::probeAllLinks;

TEST(SlowLink, ReportsSlowLink) {
    AnalyzerFixture scenario;
    const auto all = memberNames("a", 6);
    scenario.pollAll(all);
    for (int i = 0; i < 3; ++i) {
        probeAllLinks(scenario, all, [](poller::LinkProbed& probe) {
            if (isBetween(probe, "a-01", "a-02")) {
                probe.rtt = 85ms;
            }
        });
    }
    EXPECT_EQ(scenario.text(CauseCode::SlowLink), "Slow link between a-01 and a-02");
    EXPECT_EQ(scenario.findings().size(), 1u) << scenario.dump();
}

TEST(SlowLink, OneFastSampleClearsLink) {
    AnalyzerFixture scenario;
    const auto all = memberNames("a", 6);
    scenario.pollAll(all);
    for (int i = 0; i < 3; ++i) {
        probeAllLinks(scenario, all, [i](poller::LinkProbed& probe) {
            if (isBetween(probe, "a-01", "a-02")) {
                probe.rtt = i == 1 ? 2ms : 85ms;
            }
        });
    }
    EXPECT_TRUE(scenario.findings().empty()) << scenario.dump();
}

TEST(SlowLink, LinkFastFromOneEndIsNotSlow) {
    AnalyzerFixture scenario;
    const auto all = memberNames("a", 6);
    scenario.pollAll(all);
    for (int i = 0; i < 3; ++i) {
        probeAllLinks(scenario, all, [](poller::LinkProbed& probe) {
            if (probe.from == "a-01" && probe.to == "a-02") {
                probe.rtt = 85ms;
            }
        });
    }
    EXPECT_TRUE(scenario.findings().empty()) << scenario.dump();
}

TEST(SlowLink, RemoteSiteIsNotAnOutlier) {
    AnalyzerFixture scenario;
    const auto all = memberNames("a", 9);
    scenario.pollAll(all);
    for (int i = 0; i < 3; ++i) {
        probeAllLinks(scenario, all, [](poller::LinkProbed& probe) {
            const bool there = probe.from >= "a-08";
            const bool here = probe.to < "a-08";
            probe.rtt = there == here ? 140ms : 1ms;
        });
    }
    EXPECT_TRUE(scenario.findings().empty()) << scenario.dump();
}

TEST(SlowLink, SlowMemberIsOneFinding) {
    AnalyzerFixture scenario;
    const auto all = memberNames("a", 6);
    scenario.pollAll(all);
    for (int i = 0; i < 3; ++i) {
        probeAllLinks(scenario, all, [](poller::LinkProbed& probe) {
            if (probe.from == "a-03" || probe.to == "a-03") {
                probe.rtt = 300ms;
            }
        });
    }
    EXPECT_EQ(scenario.text(CauseCode::SlowLink), "High latency: a-03 (to all of its peers)");
    EXPECT_EQ(scenario.findings().size(), 1u) << scenario.dump();
}

TEST(SlowLink, ComparesSerfEstimateWithMeasurement) {
    AnalyzerFixture scenario;
    const auto all = memberNames("a", 6);
    scenario.pollAll(all);
    for (const std::string& name : all) {
        apps::Coordinate coordinate;
        coordinate.error = 0.1;
        coordinate.vec[0] = name == "a-01" ? 0.5 : 0.0;
        poller::PingCompleted pinged;
        pinged.node = name;
        pinged.rtt = 1ms;
        pinged.payload = apps::encodeAckPayload(coordinate);
        scenario.feed(pinged);
    }
    for (int i = 0; i < 3; ++i) {
        probeAllLinks(scenario, all);
    }
    EXPECT_EQ(scenario.count(CauseCode::SlowLink), 5u) << scenario.dump();
    EXPECT_EQ(scenario.text(CauseCode::SlowLink), "Inaccurate Serf coordinates: a-01 and a-02");
    EXPECT_EQ(scenario.find(CauseCode::SlowLink)->severity, Severity::Info);
}

}  // namespace
}  // namespace swimscope::diagnosis
