#include "engine/node/swim/stream/join_sequence.h"

#include <gtest/gtest.h>

#include "engine/node/swim/limits.h"

namespace swimscope::swim {
namespace {

const base::Endpoint kSelf{base::IpAddress::v4(10, 0, 0, 9), 7946};

JoinSequence::Dial dial(JoinSequence& config) {
    auto step = config.next();
    return std::get<JoinSequence::Dial>(step);
}

TEST(JoinSequence, TriesSeedsInOrderAndReportsFailures) {
    JoinSequence config({"10.0.0.1", "10.0.0.2:77"}, 7946, kSelf);
    EXPECT_EQ(dial(config).to.toString(), "10.0.0.1:7946");
    config.dialFailed({base::verbatim("connection refused")});
    EXPECT_EQ(dial(config).to.toString(), "10.0.0.2:77");
    config.dialSucceeded(3);
    EXPECT_TRUE(std::holds_alternative<JoinSequence::Finished>(config.next()));
    EXPECT_TRUE(config.ok());
    EXPECT_EQ(config.summary().english(),
              "Joined through 10.0.0.2:77 (member list has 3 nodes). Failed seeds: 10.0.0.1: "
              "connection refused");
}

TEST(JoinSequence, ListsAllReasonsWhenAllSeedsFail) {
    JoinSequence config({"10.0.0.1", "bad:port:x/", ":1"}, 7946, kSelf);
    dial(config);
    config.dialFailed({base::verbatim("timed out")});
    while (!std::holds_alternative<JoinSequence::Finished>(config.next())) {
        config.lookupFinished({}, base::verbatim("host not found"));
    }
    EXPECT_FALSE(config.ok());
    const std::string text = config.summary().english();
    EXPECT_EQ(text.find("Cannot join any seed"), 0u);
    EXPECT_NE(text.find("10.0.0.1: timed out"), std::string::npos);
    EXPECT_NE(text.find("bad:port:x/"), std::string::npos);
    EXPECT_NE(text.find(":1"), std::string::npos);
}

TEST(JoinSequence, TriesEveryResolvedAddress) {
    JoinSequence config({"web"}, 7946, kSelf);
    auto step = config.next();
    const auto* lookup = std::get_if<JoinSequence::Lookup>(&step);
    ASSERT_NE(lookup, nullptr);
    EXPECT_EQ(lookup->host, "web");
    const base::Endpoint addresses[] = {{base::IpAddress::v4(10, 0, 0, 1), 7946},
                                        {base::IpAddress::v4(10, 0, 0, 2), 7946}};
    config.lookupFinished(addresses, {});
    dial(config);
    config.dialFailed({base::verbatim("refused")});
    dial(config);
    config.dialSucceeded(1);
    EXPECT_TRUE(std::holds_alternative<JoinSequence::Finished>(config.next()));
    EXPECT_EQ(config.summary().english(), "Joined through web (member list has 1 node)");
}

TEST(JoinSequence, SkipsOwnAddress) {
    JoinSequence config({"10.0.0.9"}, 7946, kSelf);
    EXPECT_TRUE(std::holds_alternative<JoinSequence::Finished>(config.next()));
    EXPECT_EQ(config.summary().english(),
              "Cannot join any seed: 10.0.0.9: the address belongs to the local node");
}

TEST(JoinSequence, DoesNotRepeatAddressInSummary) {
    JoinSequence config({"10.0.0.1:7946", "n/10.0.0.2"}, 7946, kSelf);
    dial(config);
    config.dialFailed({base::verbatim("10.0.0.1:7946 does not use encryption")});
    dial(config);
    config.dialFailed({base::verbatim("cannot connect to 10.0.0.2:7946: refused")});
    EXPECT_TRUE(std::holds_alternative<JoinSequence::Finished>(config.next()));
    EXPECT_EQ(config.summary().english(),
              "Cannot join any seed: 10.0.0.1:7946 does not use encryption; n/10.0.0.2: cannot "
              "connect to 10.0.0.2:7946: refused");
}

TEST(JoinSequence, RejectsUnnamedSeedWhenNamesRequired) {
    JoinSequence config({"10.0.0.1", "n/10.0.0.2"}, 7946, kSelf, /*requireNames=*/true);
    EXPECT_EQ(dial(config).to.toString(), "10.0.0.2:7946");
    config.dialSucceeded(1);
    EXPECT_TRUE(std::holds_alternative<JoinSequence::Finished>(config.next()));
    EXPECT_NE(config.summary().english().find("10.0.0.1: a node name is required"),
              std::string::npos);
}

TEST(JoinSequence, ReportsEmptySeedList) {
    JoinSequence config({}, 7946, kSelf);
    EXPECT_TRUE(std::holds_alternative<JoinSequence::Finished>(config.next()));
    EXPECT_EQ(config.summary().english(), "Cannot join: no seed specified");
}

/// Lets every remaining dial succeed, and returns their number.
std::size_t countDials(JoinSequence& sequence) {
    std::size_t count = 0;
    for (; std::holds_alternative<JoinSequence::Dial>(sequence.next()); ++count) {
        sequence.dialSucceeded(1);
    }
    return count;
}

TEST(JoinSequence, SkipsAndReportsTheSeedsAboveTheLimit) {
    JoinSequence sequence(std::vector<std::string>(kMaxSeeds + 2, "10.0.0.1"), 7946, kSelf);
    EXPECT_EQ(countDials(sequence), kMaxSeeds);
    EXPECT_TRUE(sequence.ok());
    EXPECT_EQ(sequence.cause().text, "2 seeds skipped (at most 1024 per join)");
}

TEST(JoinSequence, LimitsTheAddressesOfAHostName) {
    JoinSequence sequence({"web"}, 7946, kSelf);
    sequence.next();
    const base::Endpoint address{base::IpAddress::v4(10, 0, 0, 1), 7946};
    sequence.lookupFinished(std::vector(kMaxAddressesPerSeed + 1, address), {});
    EXPECT_EQ(countDials(sequence), kMaxAddressesPerSeed);
}

}  // namespace
}  // namespace swimscope::swim
