#include "engine/node/wire/node_state.h"

#include <gtest/gtest.h>

namespace swimscope::wire {
namespace {

TEST(NodeState, WireValuesAndNamesMatchMemberlist) {
    EXPECT_STREQ(stateName(parseNodeState(0)), "alive");
    EXPECT_STREQ(stateName(parseNodeState(1)), "suspect");
    EXPECT_STREQ(stateName(parseNodeState(2)), "dead");
    EXPECT_STREQ(stateName(parseNodeState(3)), "left");
}

TEST(NodeState, UndefinedWireValuesAreUnknown) {
    for (const std::int64_t value : {-1, 4, 256}) {
        EXPECT_STREQ(stateName(parseNodeState(value)), "unknown") << value;
    }
}

}  // namespace
}  // namespace swimscope::wire
