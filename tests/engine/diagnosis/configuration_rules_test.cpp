#include <gtest/gtest.h>

#include "tests/support/analyzer_fixture.h"

namespace swimscope::diagnosis {
namespace {

using namespace std::chrono_literals;
using test::AnalyzerFixture;
using test::makeLinkResult;
using test::memberNames;
using test::ViewBuilder;

poller::LinkProbed makeNack(const std::string& from, base::Duration probeTimeout) {
    poller::LinkProbed probe = makeLinkResult(from, "nobody", /*reaches=*/false);
    probe.probeTimeout = probeTimeout;
    return probe;
}

/// Creates a reverse probe event that reports `probes` probes in five seconds.
poller::ReverseProbeReceived makeReverseProbe(const std::string& node, double probes) {
    poller::ReverseProbeReceived probe;
    probe.node = probe.advertisedName = node;
    probe.advertisedAddress = probe.source = test::addressForName(node);
    probe.probeCount = poller::ProbeCount{probes, 5s};
    return probe;
}

TEST(ConfigurationRules, ReportsMemberWithDifferentProfile) {
    AnalyzerFixture scenario;
    const auto all = memberNames("a", 8);
    scenario.pollAll(all);
    for (int i = 0; i < 3; ++i) {
        for (const std::string& name : all) {
            scenario.feed(makeNack(name, name == "a-03" ? 3010ms : 502ms));
        }
    }
    EXPECT_EQ(scenario.text(CauseCode::SettingDiffers),
              "Timing mismatch: a-03 uses WAN timing, most nodes use LAN");
    EXPECT_TRUE(
        test::hasEvidence(scenario.find(CauseCode::SettingDiffers), "Probe timeout of a-03: 3 s"));
    EXPECT_EQ(scenario.findings().size(), 1u) << scenario.dump();
}

TEST(ConfigurationRules, IgnoresNackDelaysThatALoadedHostDistorts) {
    AnalyzerFixture scenario;
    const auto all = memberNames("a", 8);
    scenario.pollAll(all);
    for (const base::Duration delay : {310ms, 330ms, 505ms, 320ms, 510ms}) {
        for (const std::string& name : all) {
            scenario.feed(makeNack(name, name == "a-03" ? delay : 502ms));
        }
        EXPECT_EQ(scenario.count(CauseCode::SettingDiffers), 0u) << scenario.dump();
    }
}

TEST(ConfigurationRules, IgnoresOneNackThatSeemsEarly) {
    AnalyzerFixture scenario;
    const auto all = memberNames("a", 4);
    scenario.pollAll(all);
    scenario.feed(makeNack("a-03", 150ms));
    for (const std::string& name : all) {
        scenario.feed(makeNack(name, 502ms));
        scenario.feed(makeNack(name, 510ms));
    }
    EXPECT_TRUE(scenario.findings().empty()) << scenario.dump();
}

TEST(ConfigurationRules, IgnoresSingleNack) {
    AnalyzerFixture scenario;
    const auto all = memberNames("a", 4);
    scenario.pollAll(all);
    for (const std::string& name : all) {
        scenario.feed(makeNack(name, name == "a-03" ? 3010ms : 502ms));
    }
    EXPECT_TRUE(scenario.findings().empty()) << scenario.dump();
}

TEST(ConfigurationRules, ReportsLowProbeRate) {
    AnalyzerFixture scenario;
    const auto all = memberNames("a", 4);
    scenario.pollAll(all);
    for (int i = 0; i < 5; ++i) {
        for (const std::string& name : all) {
            scenario.feed(makeReverseProbe(name, name == "a-02" ? 1 : 5));
        }
    }
    EXPECT_EQ(scenario.text(CauseCode::SettingDiffers), "Low probe rate: a-02");
}

/// While a node is unreachable, members send indirect pings at uneven rates.
TEST(ConfigurationRules, IgnoresRatesDistortedByIndirectPings) {
    for (const double probes : {1.0, 8.75}) {
        AnalyzerFixture scenario;
        const auto all = memberNames("a", 5);
        for (int i = 0; i < 40; ++i) {
            for (const std::string& name : all) {
                scenario.feed(makeReverseProbe(name, name == "a-02" ? probes / 2.3 : probes));
            }
            scenario.feed(poller::PingCompleted{"a-04", test::addressForName("a-04"), {}, {}});
            scenario.wait(5s).pollRound(all);
            EXPECT_EQ(scenario.count(CauseCode::SettingDiffers), 0u) << i << scenario.dump();
        }
    }
}

/// A member that probes every 10 s sends zero or one ping between two reverse probes. Indirect
/// probes on behalf of peers add more pings, so a single sample does not show the probe rate.
TEST(ConfigurationRules, AveragesRateOverManySamples) {
    AnalyzerFixture scenario;
    const auto all = memberNames("a", 4);
    scenario.pollAll(all);
    for (int i = 0; i < 60; ++i) {
        for (const std::string& name : all) {
            const int indirectPings = i % 12 == 5 ? 2 : 0;
            scenario.feed(makeReverseProbe(name, (name == "a-02" ? i % 2 : 1) + indirectPings));
        }
        if (i > 12) {
            EXPECT_EQ(scenario.count(CauseCode::SettingDiffers), 1u) << i << scenario.dump();
        }
    }
}

TEST(ConfigurationRules, SingleLinkFailureDoesNotHideLowRate) {
    AnalyzerFixture scenario;
    const auto all = memberNames("a", 9);
    scenario.pollAll(all);
    scenario.feed(makeLinkResult("a-03", "a-04", /*reaches=*/false));
    for (int i = 0; i < 5; ++i) {
        for (const std::string& name : all) {
            scenario.feed(makeReverseProbe(name, name == "a-02" ? 1 : 5));
        }
    }
    EXPECT_EQ(scenario.count(CauseCode::SettingDiffers), 1u) << scenario.dump();
}

/// A restart of any node makes probes fail, and Lifeguard then slows the nodes that sent them.
TEST(ConfigurationRules, IgnoresProbeRatesUntilLifeguardHasRecovered) {
    AnalyzerFixture scenario;
    const auto all = memberNames("a", 4);
    poller::ReverseProbeReceived restart = makeReverseProbe("a-04", 0);
    restart.restarted = true;
    scenario.pollRound(all).feed(restart);
    for (int i = 0; i < 20; ++i) {
        scenario.wait(5s).pollRound(all);
        for (const std::string& name : all) {
            scenario.feed(makeReverseProbe(name, name == "a-02" && i < 8 ? 1 : 5));
        }
        EXPECT_EQ(scenario.count(CauseCode::SettingDiffers), 0u) << i << scenario.dump();
    }
}

TEST(ConfigurationRules, ReportsPartialEncryption) {
    AnalyzerFixture scenario;
    scenario.pollAll(memberNames("a", 3), [](ViewBuilder& view) {
        if (view.build()->observer != "a-02") {
            view.encrypted();
        }
    });
    EXPECT_EQ(scenario.text(CauseCode::PartlyEncrypted),
              "Encryption partly enabled: plaintext from a-02");
    EXPECT_TRUE(
        test::hasEvidence(scenario.find(CauseCode::PartlyEncrypted), "Encrypted: a-01 and a-03"));
}

TEST(ConfigurationRules, ReportsDifferentPrimaryKeyWithoutGuessingItsAge) {
    AnalyzerFixture scenario;
    scenario.pollAll(memberNames("a", 3), [](ViewBuilder& view) {
        view.encrypted(view.build()->observer == "a-03" ? 1 : 0);
    });
    EXPECT_EQ(scenario.text(CauseCode::KeyMismatch), "Key mismatch: different primary key on a-03");
    EXPECT_EQ(scenario.find(CauseCode::KeyMismatch)->severity, Severity::Info);
}

TEST(ConfigurationRules, ReportsWrongLocalKeyOrder) {
    const auto poll = [](std::size_t local) {
        AnalyzerFixture scenario;
        scenario.pollAll(memberNames("a", 3), [local](ViewBuilder& view) {
            view.alive("a-03").tags({{"swimscope", "0.1.0"}});
            view.encrypted(view.build()->observer == "a-03" ? local : 1);
        });
        return scenario.text(CauseCode::KeyOrder);
    };
    EXPECT_EQ(poll(0), "Key order mismatch: a-03 uses key #1, its peers use key #2");
    EXPECT_EQ(poll(2), "Key order mismatch: a-03 uses key #3, its peers use key #2");
    EXPECT_EQ(poll(1), "");
}

TEST(ConfigurationRules, ReportsMinorityVersions) {
    AnalyzerFixture scenario;
    scenario.pollAll(memberNames("a", 4),
                     [](ViewBuilder& view) { view.alive("a-04").versions({1, 5, 2, 2, 5, 5}); });
    EXPECT_EQ(scenario.text(CauseCode::VersionDiffers), "Different protocol version on a-04");
    EXPECT_TRUE(test::hasEvidence(
        scenario.find(CauseCode::VersionDiffers),
        "Protocol 2 (supports 1 to 5), delegate protocol 5 (supports 2 to 5): a-04"));
    EXPECT_TRUE(test::hasEvidence(scenario.find(CauseCode::VersionDiffers),
                                  "Protocol 2 (supports 1 to 5), delegate protocol 4 (supports 2 "
                                  "to 5): a-01, a-02 and a-03"));
    EXPECT_EQ(scenario.find(CauseCode::VersionDiffers)->severity, Severity::Info);
}

TEST(ConfigurationRules, IgnoresNodeThatAcceptsAllVersions) {
    AnalyzerFixture scenario;
    scenario.pollAll(memberNames("a", 4),
                     [](ViewBuilder& view) { view.alive("a-04").versions({1, 5, 2, 0, 255, 4}); });
    EXPECT_TRUE(scenario.findings().empty()) << scenario.dump();
}

TEST(ConfigurationRules, PartialEncryptionExplainsTheSymptomsOfBothGroups) {
    AnalyzerFixture scenario;
    for (int round = 0; round < 8; ++round) {
        scenario.wait(std::chrono::seconds(5));
        scenario.pollAll({"a", "b"}, [](ViewBuilder& view) { view.dead("c").dead("d"); });
        scenario.pollRound({"c", "d"}, [](ViewBuilder& view) { view.encrypted(0); }).status();
    }
    ASSERT_EQ(scenario.findings().size(), 1u) << scenario.dump();
    EXPECT_EQ(scenario.findings()[0].cause, CauseCode::PartlyEncrypted);
}

}  // namespace
}  // namespace swimscope::diagnosis
