#include "engine/sim/timeline/comparison.h"

#include <gtest/gtest.h>

#include "tests/support/lab_scripts.h"

namespace swimscope::sim {
namespace {

const char* const kBaselineScript =
    "nodes 8\nseed 7\ntiming local\nstart converged\noption gossipNodes 2\n"
    "option suspicionMult 5 for n-0002\n";

std::shared_ptr<const Script> baselineScript() {
    return std::make_shared<const Script>(*readScript(kBaselineScript));
}

std::shared_ptr<const Script> variantWith(const OptionMap& options) {
    auto script = parseScriptWithOptions(kBaselineScript, {}, options);
    EXPECT_TRUE(script) << script.error();
    return script ? *script : nullptr;
}

std::string errorFor(const OptionMap& options) {
    const auto script = parseScriptWithOptions(kBaselineScript, {}, options);
    return script ? std::string() : script.error().text();
}

void catchUp(Comparison& comparison, const Timeline& timeline) {
    comparison.syncWithTimeline(timeline);
    while (!comparison.advance(1000)) {
    }
}

TEST(Comparison, AppliesOptionsToEveryNode) {
    const auto script = variantWith({{"suspicionMult", "2"}, {"timing", "wan"}});
    EXPECT_EQ(script->cluster.node.suspicionMult, 2u);
    EXPECT_EQ(script->cluster.node.probeInterval, std::chrono::seconds(5));
    EXPECT_EQ(script->cluster.node.gossipNodes, 2u) << "options set by the script must be kept";
    EXPECT_EQ(script->cluster.nodeOverrides.at(2).suspicionMult, 2u);
}

TEST(Comparison, RejectsInvalidOptions) {
    EXPECT_EQ(errorFor({{"probeColour", "blue"}}), "unknown option \"probeColour\"");
    EXPECT_EQ(errorFor({{"suspicionMult", "0"}}), "the suspicion multipliers must be 1 to 100");
    EXPECT_EQ(errorFor({{"timing", "slow"}}), "invalid timing preset: expected lan, wan or local");
    EXPECT_FALSE(errorFor({{"gossipNodes", "many"}}).empty());
    EXPECT_FALSE(errorFor({{"gossipNodes", "2\nseed 9"}}).empty());
    EXPECT_FALSE(errorFor({}).empty());
}

TEST(Comparison, ListsDifferences) {
    Timeline timeline(baselineScript());
    Comparison comparison(variantWith({{"gossipNodes", "2"}, {"suspicionMult", "2"}}), {},
                          timeline);
    const auto snapshot = comparison.snapshot(timeline);
    EXPECT_EQ(snapshot->differences, (std::vector<OptionDifference>{{"suspicionMult", "3", "2"}}));
    Comparison same(variantWith({{"gossipNodes", "2"}}), {}, timeline);
    EXPECT_FALSE(same.hasDifferences());
}

TEST(Comparison, AppliesSameActionsAtSameTimes) {
    Timeline timeline(baselineScript());
    timeline.advance({atSecond(3)}, kNoLimit);
    ASSERT_TRUE(timeline.applyAction(Fault{Kill{3}}));
    timeline.advance({atSecond(40)}, kNoLimit);
    Comparison comparison(variantWith({{"suspicionMult", "9"}}), {}, timeline);
    catchUp(comparison, timeline);
    const auto snapshot = comparison.snapshot(timeline);
    EXPECT_EQ(snapshot->lag, base::Duration{});
    EXPECT_EQ(snapshot->variant.now.at, atSecond(40));
    ASSERT_EQ(snapshot->variant.detections.size(), 1u);
    EXPECT_EQ(snapshot->variant.detections[0].killed, atSecond(3));
    EXPECT_LT(*snapshot->baseline.detections[0].firstDead,
              *snapshot->variant.detections[0].firstDead);
    EXPECT_TRUE(snapshot->problems.empty());
}

TEST(Comparison, FollowsRewindsAndBranches) {
    Timeline timeline(baselineScript());
    timeline.advance({atSecond(20)}, kNoLimit);
    Comparison comparison(variantWith({{"suspicionMult", "9"}}), {}, timeline);
    catchUp(comparison, timeline);
    ASSERT_TRUE(timeline.seek(1, {atSecond(5)}));
    while (!timeline.advanceSeek(1000)) {
    }
    catchUp(comparison, timeline);
    EXPECT_EQ(comparison.snapshot(timeline)->variant.now.at, atSecond(5));
    ASSERT_TRUE(timeline.applyAction(Fault{Kill{4}}));
    timeline.advance({atSecond(12)}, kNoLimit);
    catchUp(comparison, timeline);
    const auto snapshot = comparison.snapshot(timeline);
    EXPECT_EQ(snapshot->variant.now.at, atSecond(12));
    ASSERT_EQ(snapshot->variant.detections.size(), 1u);
    EXPECT_EQ(snapshot->variant.detections[0].killed, atSecond(5));
}

TEST(Comparison, ReportsLag) {
    Timeline timeline(baselineScript());
    timeline.advance({atSecond(20)}, kNoLimit);
    Comparison comparison(variantWith({{"suspicionMult", "9"}}), {}, timeline);
    EXPECT_FALSE(comparison.advance(10));
    EXPECT_GT(comparison.snapshot(timeline)->lag, std::chrono::seconds(15));
}

TEST(Comparison, SkipsPacketActions) {
    Timeline timeline(baselineScript());
    timeline.advance({atSecond(3)}, kNoLimit);
    std::uint64_t serial = 0;
    while (serial == 0) {
        timeline.advance({base::Instant::max(), timeline.run().cluster().stepCount() + 1},
                         kNoLimit);
        timeline.run().cluster().forEachMessage(
            [&serial](const MessageView& message) { serial = message.serial; });
    }
    ASSERT_TRUE(timeline.applyAction(DropMessage{serial}));
    timeline.advance({atSecond(10)}, kNoLimit);
    Comparison comparison(variantWith({{"suspicionMult", "9"}}), {}, timeline);
    catchUp(comparison, timeline);
    EXPECT_EQ(comparison.snapshot(timeline)->skippedPacketActions, 1u);
    EXPECT_TRUE(comparison.snapshot(timeline)->problems.empty());
}

}  // namespace
}  // namespace swimscope::sim
