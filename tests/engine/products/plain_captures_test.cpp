#include <gtest/gtest.h>

#include "tests/support/analyzer_fixture.h"
#include "tests/support/captured_response.h"

namespace swimscope::products {
namespace {

TEST(PlainCaptures, NoProductClaimsThem) {
    for (const std::string name : {"networkdb-converged-1", "gubernator-healthy", "gob-metadata",
                                   "prefixed-msgpack-state"}) {
        const poller::MemberView view = test::loadCapturedResponse("plain/" + name + ".bin");
        EXPECT_FALSE(all().decodeState(view)) << name;
        ASSERT_FALSE(view.rows.empty()) << name;
        for (const poller::ViewRow& row : view.rows) {
            EXPECT_EQ(all().describeMember(row.identity->meta()), app_protocols::MemberRole())
                << name;
        }
    }
}

TEST(PlainCaptures, DifferenceOfOpaqueStatesHasNoCauseAndNoEffectOnTheStatus) {
    test::AnalyzerFixture scenario;
    int poll = 0;
    for (int round = 0; round < 40; ++round) {
        // NetworkDB writes its maps in random order, so each response differs from the last one.
        scenario.wait(std::chrono::seconds(5)).pollRound({"a", "b"}, [&](test::ViewBuilder& view) {
            const std::string name = "networkdb-converged-" + std::to_string(1 + poll++ % 3);
            view.state(test::loadCapturedResponse("plain/" + name + ".bin").userState);
        });
        scenario.status();
    }
    const diagnosis::ClusterStatus& status = scenario.status();
    EXPECT_EQ(status.headline.text.english(), "Gossip healthy: all 2 nodes alive");
    const auto check = std::ranges::find(status.checks, diagnosis::Check::Kind::UserState,
                                         &diagnosis::Check::kind);
    ASSERT_NE(check, status.checks.end());
    EXPECT_EQ(check->text.english(),
              "Application state differs and keeps changing: no poll in 3.3 min found it equal "
              "on all nodes");
}

}  // namespace
}  // namespace swimscope::products
