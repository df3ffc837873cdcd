#include "engine/programs/cli/output/state_output.h"

#include <gtest/gtest.h>

#include "tests/support/view_builder.h"

namespace swimscope::cli {
namespace {

TEST(StateOutput, PrintsTheMostCommonStateAndTheDifferencesOfTheOthers) {
    const auto view = [](const std::string& node, std::string_view state) {
        return test::ViewBuilder(node).state(base::toBytes(state)).build();
    };
    const std::string text = stateReportText(
        events::describeState({{view("a", R"({"k":1,"v":3})"), view("b", R"({"v":2,"k":1})"),
                                view("c", R"({"k":1,"v":2})"), view("d", "text")}}),
        {});
    EXPECT_TRUE(text.ends_with(R"(
State of b and c:
    {"k":1,"v":2}

State of d:
    text

State of a (+), compared with b and c (-):
    - v: 2
    + v: 3
)")) << text;
}

TEST(StateOutput, DecodesALargeState) {
    std::string state;
    for (int i = 0; i < 5000; ++i) {
        state += "\x0a\x08\x0a\x01k\x12\x03red";
    }
    const std::string text = stateReportText(
        events::describeState({{test::ViewBuilder("a").state(base::toBytes(state)).build()}}), {});
    EXPECT_NE(text.find(R"(protobuf({"1":[{"1":"k","2":"red"},)"), std::string::npos) << text;
}

}  // namespace
}  // namespace swimscope::cli
