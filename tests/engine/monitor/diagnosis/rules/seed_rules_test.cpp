#include <format>
#include <set>

#include <gtest/gtest.h>

#include "engine/common/base/random.h"
#include "tests/support/analyzed_cluster.h"
#include "tests/support/analyzer_fixture.h"

namespace swimscope::diagnosis {
namespace {

using namespace std::chrono_literals;

/// A session that polls the nodes a and b.
class SeedRules : public testing::Test {
protected:
    /// Runs rounds in which `seeds` have these results, and polls of `failing` are refused.
    void poll(const std::vector<poller::SeedAddresses>& seeds,
              const std::vector<base::Endpoint>& failing = {}, int rounds = 6) {
        for (int round = 0; round < rounds; ++round) {
            scenario.wait(5s).pollAll(nodes, editView);
            for (const base::Endpoint& address : failing) {
                scenario.feed(poller::FetchFailed{address, "", base::verbatim("refused"),
                                                  poller::FetchError::Refused});
            }
            scenario.feed(poller::PollProgress{
                .answered = nodes.size(), .done = true, .interval = 5s, .seeds = seeds});
            scenario.status();
        }
    }
    static poller::SeedAddresses makeUnresolved(const std::string& seed) {
        return {seed, {}, base::verbatim("no such host")};
    }
    bool isHealthy() { return scenario.status().headline.isHealthy(); }

    std::vector<std::string> nodes{"a", "b"};
    test::AnalyzerFixture::ViewEditor editView;
    test::AnalyzerFixture scenario;
};

TEST_F(SeedRules, ANameIsAWarningUntilItResolves) {
    poll({makeUnresolved("gossip.prod.svc:7946")});
    const Finding* finding = scenario.find(CauseCode::NameUnknown);
    ASSERT_TRUE(finding) << scenario.dump();
    EXPECT_EQ(finding->text.english(), "Cannot resolve gossip.prod.svc:7946");
    EXPECT_TRUE(finding->advice.english().contains("publishNotReadyAddresses"));
    EXPECT_FALSE(isHealthy());
    poll({{"gossip.prod.svc:7946", {test::addressForName("a")}}});
    EXPECT_TRUE(isHealthy()) << scenario.dump();
}

TEST_F(SeedRules, OneFailedLookupIsNoFinding) {
    const poller::SeedAddresses resolved{"a.example", {test::addressForName("a")}};
    poll({resolved});
    poll({makeUnresolved("a.example")}, {}, /*rounds=*/1);
    EXPECT_TRUE(scenario.wait(10s).findings().empty()) << scenario.dump();
    poll({resolved});
    EXPECT_TRUE(scenario.resolvedFindings().empty());
    poll({makeUnresolved("a.example")});
    EXPECT_EQ(scenario.count(CauseCode::NameUnknown), 1u) << scenario.dump();
}

TEST_F(SeedRules, TheNameOfAFailedNodeIsNoSecondFinding) {
    const base::Endpoint address = test::addressForName("c");
    nodes = {"a", "b", "c"};
    poll({{"c.example", {address}}});
    nodes = {"a", "b"};
    editView = [](test::ViewBuilder& view) { view.dead("c"); };
    poll({makeUnresolved("c.example")}, {address});
    ASSERT_EQ(scenario.findings().size(), 1u) << scenario.dump();
    EXPECT_EQ(scenario.findings()[0].cause, CauseCode::Dead);
}

TEST_F(SeedRules, TheOtherIpVersionFailsOnlyIfTheSeedHasNoAlternative) {
    const base::Endpoint v6 = *base::Endpoint::parse("[fd00::9]:7946");
    poll({{"a.example", {v6, test::addressForName("a")}}}, {v6});
    EXPECT_TRUE(isHealthy()) << scenario.dump();
    poll({{"a.example", {v6}}}, {v6});
    EXPECT_TRUE(test::hasEvidence(scenario.find(CauseCode::Unreachable),
                                  "a.example ([fd00::9]:7946): refused"));
}

TEST_F(SeedRules, OnlyAConfiguredAddressIsCalledAJoinAddress) {
    const base::Endpoint entered = *base::Endpoint::parse("10.0.0.8:8301");
    const base::Endpoint configured = *base::Endpoint::parse("10.0.0.9:8301");
    scenario.feed(ConfiguredAgent{.joinAddresses = {"n9/10.0.0.9:8301", "old:8301"}});
    poll({{"10.0.0.8:8301", {entered}},
          {"10.0.0.9:8301", {configured}},
          makeUnresolved("old:8301"),
          makeUnresolved("typo:8301")},
         {entered, configured});
    using Lines = std::vector<std::string>;
    ASSERT_EQ(scenario.findings().size(), 2u) << scenario.dump();
    EXPECT_EQ(base::english(scenario.find(CauseCode::Unreachable)->evidence),
              (Lines{"10.0.0.8:8301: refused", "The agent's join address 10.0.0.9:8301: refused"}));
    EXPECT_EQ(
        base::english(scenario.find(CauseCode::NameUnknown)->evidence),
        (Lines{"The agent's join address old:8301: no such host", "typo:8301: no such host"}));
}

/// Returns the cause and each node of the warnings of a session that arrives after a random fault.
std::set<std::string> listWarningsWithSeeds(std::uint64_t seed,
                                            const std::vector<std::string>& moreSeeds) {
    base::Random random(seed);
    const std::size_t size = seed % 3 == 0 ? 1 : 3 + random.nextBelow(3);
    sim::ClusterOptions options = test::convergedCluster(size, seed);
    options.simulateSerf = true;
    test::AnalyzedCluster analysis(options, [&](auto& cluster, session::LiveSettings& settings) {
        const std::vector<sim::Fault> faults{sim::Heal{}, sim::Kill{2}, sim::Pause{3}};
        if (size > 1) {
            EXPECT_TRUE(cluster.apply(faults[random.nextBelow(faults.size())]));
        }
        cluster.runFor(20s);
        settings.expectedNodes = random.nextBelow(3) == 0 ? 6 : 2;
        settings.seeds.append_range(moreSeeds);
    });
    analysis.run(45s);
    std::set<std::string> warnings;
    for (const Finding& finding : analysis.status().findings) {
        if (finding.isAlarm()) {
            const std::string cause = causeName(finding.cause);
            warnings.insert(cause);
            for (const std::string& node : finding.nodes) {
                warnings.emplace(std::format("{} {}", cause, node));
            }
        }
    }
    return warnings;
}

TEST(AddedAddress, RemovesNoWarningAndFailsAsItWouldAlone) {
    // Each address has the warning that it adds. The first node already is a seed by its address.
    const std::vector<std::pair<std::string, std::string>> addresses{
        {"n-0001", ""},
        {"10.0.0.99:7946", "unreachable"},
        {"[fd00::99]:7946", "unreachable"},
        {"unknown.example:7946", "name-unknown"},
        {"typo", "name-unknown"}};
    for (std::uint64_t seed = 1; seed <= 9; ++seed) {
        base::Random random(seed);
        std::vector<std::pair<std::string, std::string>> unused = addresses;
        std::vector<std::string> added;
        std::set<std::string> expected = listWarningsWithSeeds(seed, added);
        while (!unused.empty()) {
            std::swap(unused[random.nextBelow(unused.size())], unused.back());
            const auto [address, cause] = unused.back();
            unused.pop_back();
            added.push_back(address);
            if (!cause.empty()) {
                expected.insert({cause, std::format("{} {}", cause, address)});
            }
            ASSERT_EQ(listWarningsWithSeeds(seed, added), expected)
                << "seed " << seed << " with " << testing::PrintToString(added);
        }
    }
}

}  // namespace
}  // namespace swimscope::diagnosis
