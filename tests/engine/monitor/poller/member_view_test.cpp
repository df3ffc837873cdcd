#include "engine/monitor/poller/member_view.h"

#include <gtest/gtest.h>

namespace swimscope::poller {
namespace {

ViewRow row(const char* name) {
    return {wire::Identity::create({name}), 1, wire::NodeState::Alive};
}

TEST(MemberView, FindsRowByExactName) {
    MemberView view;
    view.rows.edit() = {row("a"), row("b-1"), row("b-2")};
    ASSERT_NE(view.find("b-1"), nullptr);
    EXPECT_EQ(view.find("b-1")->name(), "b-1");
    EXPECT_EQ(view.find("b"), nullptr);
    EXPECT_EQ(view.find("c"), nullptr);
}

}  // namespace
}  // namespace swimscope::poller
