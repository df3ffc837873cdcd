#include <gtest/gtest.h>

#include "tests/support/polled_cluster.h"

namespace swimscope::poller {
namespace {

/// Returns the number of member lists that the poller reports after a guess at the address of a
/// node in an unknown cluster.
std::size_t countViewsAfterGuess(bool hasExpectedName) {
    sim::ClusterOptions options;
    options.nodes = 3;
    test::PolledCluster polled(options);
    polled.cluster.runFor(std::chrono::seconds(10));
    const auto& host = polled.cluster.host(1);
    polled.command(AddFormerMember{hasExpectedName ? std::string(host.name()) : "ingester-0",
                                   host.address(), /*isGuess=*/true});
    polled.cluster.runFor(std::chrono::seconds(10));
    return polled.all<FetchSucceeded>().size();
}

TEST(GuessedAddress, ResponseOfAnotherClusterIsDiscarded) {
    EXPECT_EQ(countViewsAfterGuess(/*hasExpectedName=*/false), 0u);
    EXPECT_GT(countViewsAfterGuess(/*hasExpectedName=*/true), 0u);
}

}  // namespace
}  // namespace swimscope::poller
