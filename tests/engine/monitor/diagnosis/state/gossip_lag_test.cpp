#include <gtest/gtest.h>

#include "tests/support/analyzer_fixture.h"

namespace swimscope::diagnosis {
namespace {

using namespace std::chrono_literals;

/// Node a updates its metadata, or refutes, before each poll round. The nodes in `late` learn of
/// the updates in every `period`-th round.
std::string diagnoseLateUpdates(const std::string& late, std::uint32_t period,
                                bool isRefuting = false) {
    test::AnalyzerFixture scenario;
    if (isRefuting) {
        scenario.allowFindings({"flapping"});
    }
    for (std::uint32_t round = 0; round < 20; ++round) {
        scenario.wait(5s)
            .pollRound({"a", "b", "c", "d", "e"},
                       [&](test::ViewBuilder& view) {
                           const bool isLate =
                               late.find(view.build()->observer) != std::string::npos;
                           const std::uint32_t version = 1 + round - (isLate ? round % period : 0);
                           view.alive("a", version).meta(isRefuting ? "" : std::to_string(version));
                       })
            .status();
    }
    return scenario.text(CauseCode::GossipStalled);
}

TEST(GossipLag, ReportsOnlyASingleNodeThatDependsOnPushPull) {
    EXPECT_EQ(diagnoseLateUpdates("c", 5), "Gossip stalled: c (learns updates only by push/pull)");
    EXPECT_EQ(diagnoseLateUpdates("c", 2), "") << "the update was still spreading";
    EXPECT_EQ(diagnoseLateUpdates("bd", 5), "") << "no single node is at fault";
    EXPECT_EQ(diagnoseLateUpdates("c", 5, /*isRefuting=*/true), "") << "the origin is flapping";
}

}  // namespace
}  // namespace swimscope::diagnosis
