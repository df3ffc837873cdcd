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
    EXPECT_EQ(parsePollerAs<poller::FetchMembers>("fetch db-1:7947").address, "db-1:7947");
    EXPECT_EQ(parsePollerAs<poller::PollCluster>("poll a b:7").seeds,
              (std::vector<std::string>{"a", "b:7"}));
    EXPECT_FALSE(parsePollerAs<poller::PollCluster>("poll a").anySubnet);
    EXPECT_TRUE(parsePollerAs<poller::PollCluster>("poll").seeds.empty());
    EXPECT_TRUE(parsePollerAs<poller::PollCluster>("poll --any-subnet").anySubnet);
    EXPECT_EQ(parsePollerAs<poller::SampleGossip>("gossip").perSecond, 0);
    EXPECT_EQ(parsePollerAs<poller::SampleGossip>("gossip on").perSecond, 0);
    EXPECT_LT(parsePollerAs<poller::SampleGossip>("gossip off").perSecond, 0);
    EXPECT_EQ(parsePollerAs<poller::CheckEndpoint>("doctor a").name, "");
    EXPECT_EQ(parsePollerAs<poller::CheckEndpoint>("doctor a \"node one\"").name, "node one");
    parsePollerAs<poller::StopPolling>("stop");
}

TEST(ConsolePoller, ErrorsStateExpectedArguments) {
    EXPECT_NE(parseError("fetch").find("Usage: fetch HOST[:PORT]"), std::string::npos);
    EXPECT_NE(parseError("fetch a b").find("Usage: fetch HOST[:PORT]"), std::string::npos);
    EXPECT_NE(parseError("gossip hard").find("Usage: gossip [on | off]"), std::string::npos);
    EXPECT_NE(parseError("connectivity all").find("Usage: connectivity [--yes]"),
              std::string::npos);
    EXPECT_NE(parseError("doctor").find("Usage: doctor HOST[:PORT]"), std::string::npos);
    EXPECT_NE(parseError("stop it").find("Usage: stop"), std::string::npos);
}

TEST(ConsolePoller, CompletesOnAndOff) {
    EXPECT_EQ(completeConsoleLine("gossip o", {}).candidates,
              (std::vector<std::string>{"off", "on"}));
}

}  // namespace
}  // namespace swimscope::session
