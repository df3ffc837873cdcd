#include "engine/session/console_poller.h"

#include <gtest/gtest.h>

#include "engine/session/console.h"

namespace swimscope::session {
namespace {

template <typename T>
T parsePollerAs(std::string_view line) {
    const auto parsed = parseConsoleLine(line);
    EXPECT_TRUE(parsed) << (parsed ? std::string() : parsed.error().text());
    return std::get<T>(std::get<poller::PollerCommand>(std::get<SessionCommand>(*parsed)));
}

std::string parseError(std::string_view line) {
    const auto parsed = parseConsoleLine(line);
    return parsed ? std::string() : parsed.error().text();
}

TEST(ConsolePoller, ParsesPollerCommands) {
    EXPECT_EQ(parsePollerAs<poller::FetchMembers>("peek db-1:7947").address, "db-1:7947");
    EXPECT_EQ(parsePollerAs<poller::PollCluster>("sweep a b:7").seeds,
              (std::vector<std::string>{"a", "b:7"}));
    EXPECT_FALSE(parsePollerAs<poller::PollCluster>("sweep a").anySubnet);
    EXPECT_TRUE(parsePollerAs<poller::PollCluster>("sweep").seeds.empty());
    EXPECT_TRUE(parsePollerAs<poller::PollCluster>("sweep everywhere").anySubnet);
    EXPECT_EQ(parsePollerAs<poller::SampleGossip>("tap").perSecond, 0);
    EXPECT_EQ(parsePollerAs<poller::SampleGossip>("tap on").perSecond, 0);
    EXPECT_LT(parsePollerAs<poller::SampleGossip>("tap off").perSecond, 0);
    EXPECT_EQ(parsePollerAs<poller::CheckEndpoint>("doctor a").name, "");
    EXPECT_EQ(parsePollerAs<poller::CheckEndpoint>("doctor a \"node one\"").name, "node one");
    parsePollerAs<poller::StopPolling>("stop");
}

TEST(ConsolePoller, ErrorsStateExpectedArguments) {
    EXPECT_NE(parseError("peek").find("one address"), std::string::npos);
    EXPECT_NE(parseError("peek a b").find("one address"), std::string::npos);
    EXPECT_NE(parseError("tap hard").find("on or off"), std::string::npos);
    EXPECT_NE(parseError("links all").find("--yes"), std::string::npos);
    EXPECT_NE(parseError("doctor").find("an address"), std::string::npos);
    EXPECT_NE(parseError("stop it").find("no arguments"), std::string::npos);
}

TEST(ConsolePoller, CompletesOnAndOff) {
    EXPECT_EQ(completeConsoleLine("tap o", {}).candidates, (std::vector<std::string>{"off", "on"}));
}

}  // namespace
}  // namespace swimscope::session
