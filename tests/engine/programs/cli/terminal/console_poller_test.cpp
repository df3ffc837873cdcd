#include <gtest/gtest.h>

#include "engine/programs/cli/terminal/console.h"

namespace swimscope::cli {
namespace {

template <typename T>
T parsePollerAs(std::string_view line) {
    const auto parsed = parseConsoleLine(line);
    EXPECT_TRUE(parsed) << (parsed ? std::string() : parsed.error().english());
    return std::get<T>(std::get<poller::PollerCommand>(std::get<session::SessionCommand>(*parsed)));
}

std::string parseError(std::string_view line) {
    const auto parsed = parseConsoleLine(line);
    return parsed ? std::string() : parsed.error().english();
}

TEST(ConsolePoller, ParsesPollerCommands) {
    EXPECT_EQ(parsePollerAs<poller::CheckEndpoint>("doctor a").name, "");
    EXPECT_EQ(parsePollerAs<poller::CheckEndpoint>("doctor a \"node one\"").name, "node one");
}

TEST(ConsolePoller, ErrorsStateExpectedArguments) {
    EXPECT_NE(parseError("connectivity all").find("Usage: connectivity [--yes]"),
              std::string::npos);
    EXPECT_NE(parseError("doctor").find("Usage: doctor HOST[:PORT]"), std::string::npos);
}

}  // namespace
}  // namespace swimscope::cli
