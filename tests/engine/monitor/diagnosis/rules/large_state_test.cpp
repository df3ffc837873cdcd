#include <cstddef>
#include <memory>
#include <string>

#include <gtest/gtest.h>

#include "tests/support/analyzer_fixture.h"

namespace swimscope::diagnosis {
namespace {

constexpr std::size_t kStateLimit = std::size_t{20} << 20U;

struct ResponseSizes {
    bool isEncrypted = false;
    std::size_t wireBytes = 0;
    std::size_t userStateBytes = 0;
};

/// Polls a and b. Only the response of b has these sizes.
void pollWithSizes(test::AnalyzerFixture& scenario, const ResponseSizes& sizes) {
    for (const std::string observer : {"a", "b"}) {
        test::ViewBuilder builder(observer);
        builder.alive("a").alive("b").at(scenario.wait(std::chrono::seconds(2)).now() -
                                         base::Instant{});
        const auto view = std::make_shared<poller::MemberView>(*builder.build());
        view->encrypted = sizes.isEncrypted;
        if (observer == "b") {
            view->wireBytes = sizes.wireBytes;
            view->userStateBytes = sizes.userStateBytes;
        }
        scenario.wait(std::chrono::seconds(1)).feed(poller::FetchSucceeded{view});
    }
    scenario.pollRound({}).status();
}

std::string describeSizeFinding(const ResponseSizes& sizes) {
    test::AnalyzerFixture scenario;
    pollWithSizes(scenario, sizes);
    const Finding* finding = scenario.find(CauseCode::LargeState);
    if (finding == nullptr) {
        return "";
    }
    EXPECT_TRUE(test::hasEvidence(finding, "Measured on b"));
    return std::string(severityName(finding->severity)) + ": " + finding->text.english();
}

TEST(LargeStateRule, ComparesTheEncryptedBlockWithTheLimit) {
    constexpr std::size_t kHeader = 5;
    constexpr std::size_t kWarningSize = (kStateLimit * 6 / 10) + kHeader;
    EXPECT_EQ(describeSizeFinding({true, kWarningSize, 0}), "");
    EXPECT_EQ(describeSizeFinding({true, kWarningSize + 1, 0}),
              "warning: Push/pull near the 20 MiB limit: mostly the member list");
    EXPECT_EQ(describeSizeFinding({true, kStateLimit + kHeader, kStateLimit - 200}),
              "warning: Push/pull near the 20 MiB limit: mostly application data");
    EXPECT_EQ(describeSizeFinding({true, kStateLimit + kHeader + 1, kStateLimit - 200}),
              "critical: Push/pull above the 20 MiB limit: mostly application data");
}

TEST(LargeStateRule, LimitOfNewerVersionsIsInfoAndCoversOnlyApplicationData) {
    EXPECT_EQ(describeSizeFinding({false, kStateLimit + 100, 0}), "");
    EXPECT_EQ(describeSizeFinding({false, kStateLimit + 200, kStateLimit + 1}),
              "info: Application data above the 20 MiB limit of newer memberlist versions");
    EXPECT_EQ(describeSizeFinding({true, 1000, kStateLimit}),
              "info: Application data near the 20 MiB limit of newer memberlist versions");
}

TEST(LargeStateRule, ResolvesWhenTheStateShrinks) {
    test::AnalyzerFixture scenario;
    pollWithSizes(scenario, {true, kStateLimit, 0});
    EXPECT_EQ(scenario.status().headline.health, Health::Warning);
    for (int round = 0; round < 12; ++round) {
        pollWithSizes(scenario, {true, 1000, 0});
    }
    EXPECT_TRUE(scenario.findings().empty()) << scenario.dump();
}

}  // namespace
}  // namespace swimscope::diagnosis
