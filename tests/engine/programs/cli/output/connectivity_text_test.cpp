#include "engine/programs/cli/output/connectivity_text.h"

#include <gtest/gtest.h>

namespace swimscope::cli {
namespace {

using namespace std::chrono_literals;
using LinkVerdict = poller::LinkProbed::Verdict;

LinkMap makeLinkMap(const std::vector<poller::LinkProbed>& links) {
    LinkMap map;
    for (const poller::LinkProbed& link : links) {
        map[{link.from, link.to}] = link;
    }
    return map;
}

TEST(ConnectivityText, PrintsRoundTripMatrix) {
    const std::string text =
        connectivityText(makeLinkMap({{"a", "b", LinkVerdict::Reachable, 2ms, {}, {}},
                                      {"b", "a", LinkVerdict::HelperUnresponsive, {}, {}, {}}}));
    EXPECT_EQ(text,
              "1 of 2 directed pairs are reachable, 1 could not be measured\n"
              "FROM \\ TO (ms)  a  b\n"
              "a               -  2.0\n"
              "b               ?  -\n"
              "b -> a: b did not respond to the probe request\n");
}

TEST(ConnectivityText, SortsNumbersInNamesByValue) {
    const std::string text =
        connectivityText(makeLinkMap({{"n10", "n2", LinkVerdict::Reachable, 2ms, {}, {}}}));
    EXPECT_LT(text.find("n2"), text.find("n10")) << text;
}

TEST(ConnectivityText, DoesNotBlameTheDirectionThatDelivers) {
    const std::string text =
        connectivityText(makeLinkMap({{"a", "b", LinkVerdict::Unreachable, {}, {}, true},
                                      {"b", "a", LinkVerdict::Unreachable, {}, {}, false}}));
    EXPECT_NE(text.find("a               -     no ack\n"), std::string::npos) << text;
    EXPECT_NE(text.find("b -> a: packets do not arrive"), std::string::npos) << text;
    EXPECT_NE(text.find("b               FAIL  -\n"), std::string::npos) << text;
}

TEST(ConnectivityText, OmitsMatrixForLargeCluster) {
    LinkMap map;
    for (int i = 0; i < 200; ++i) {
        const std::string name = "n" + std::to_string(i);
        map[{name, "x"}] = {name, "x", LinkVerdict::Unreachable, {}, {}, {}};
    }
    const std::string text = connectivityText(map);
    EXPECT_EQ(text.find("FROM"), std::string::npos);
    EXPECT_NE(text.find("and 100 more pairs"), std::string::npos);
}

}  // namespace
}  // namespace swimscope::cli
