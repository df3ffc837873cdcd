#include <gtest/gtest.h>

#include "tests/engine/node/swim/test_cluster.h"

namespace swimscope::swim {
namespace {

/// Joins `newcomer` to `seed` and returns the text of the result.
std::string joinResultText(const HostConfig& seed, const HostConfig& newcomer) {
    VirtualNetwork network;
    HostConfig first = seed;
    first.name = "a";
    HostConfig second = newcomer;
    second.name = "b";
    Host& a = network.add(first);
    Host& b = network.add(second);
    const auto id = network.join(b, a);
    network.run(5s);
    const auto result = b.result(id);
    EXPECT_EQ(result && result->ok, b.node->liveCount() == 2);
    return result ? result->text.text() : "no result";
}

HostConfig configWithKey(std::uint8_t fill) {
    HostConfig config;
    config.keys = {base::Bytes(16, fill)};
    return config;
}

HostConfig configWithLabel(std::string label) {
    HostConfig config;
    config.label = std::move(label);
    return config;
}

bool mentions(const std::string& text, std::string_view part) {
    return text.find(part) != std::string::npos;
}

TEST(Joining, BothNodesLearnEachOther) {
    EXPECT_TRUE(
        mentions(joinResultText({}, {}), "Joined through 10.0.0.1:7946 (member list has 1 node)"));
}

TEST(Joining, SucceedsWithMatchingKeyAndLabel) {
    HostConfig config = configWithKey(3);
    config.label = "blue";
    EXPECT_TRUE(mentions(joinResultText(config, config), "Joined through"));
}

TEST(Joining, ExplainsKeyMismatches) {
    EXPECT_TRUE(mentions(joinResultText(configWithKey(1), configWithKey(2)), "key mismatch"));
    EXPECT_TRUE(mentions(joinResultText(configWithKey(1), {}),
                         "uses encryption, but no gossip key is configured"));
    EXPECT_TRUE(mentions(joinResultText({}, configWithKey(2)),
                         "does not use encryption, but a gossip key is configured"));
}

TEST(Joining, RejectsDifferentLabel) {
    EXPECT_TRUE(mentions(joinResultText(configWithLabel("blue"), configWithLabel("green")),
                         "Cannot join any seed"));
    EXPECT_TRUE(mentions(joinResultText(configWithLabel("blue"), {}), "label mismatch"));
}

TEST(Joining, SucceedsPartiallyAndListsFailedSeeds) {
    VirtualNetwork network;
    Host& a = network.add(namedConfig("a"));
    Host& b = network.add(namedConfig("b"));
    const auto id =
        network.submit(b, Join{{"10.99.0.1:7946", a.address.toString(), "missing.example"}});
    network.run(10s);
    const auto result = b.result(id);
    ASSERT_TRUE(result);
    EXPECT_TRUE(result->ok);
    EXPECT_TRUE(mentions(result->text, "cannot connect to 10.99.0.1:7946"));
    EXPECT_TRUE(mentions(result->text, "missing.example: host not found"));
    EXPECT_EQ(b.node->liveCount(), 2u);
}

TEST(Joining, PassesNameHintToTransport) {
    VirtualNetwork network;
    Host& a = network.add(namedConfig("a"));
    a.node->submitCommand(network.now(), 1, Join{{"n7/10.0.0.9:1"}});
    std::vector<io::Action> actions;
    a.node->takeActions(actions);
    ASSERT_EQ(actions.size(), 1u);
    EXPECT_EQ(std::get<io::OpenStream>(actions[0]).node, "n7");
}

TEST(Joining, ResolvesHostName) {
    VirtualNetwork network;
    Host& a = network.add(namedConfig("a"));
    Host& b = network.add(namedConfig("b"));
    network.names["seed.example"] = {a.address};
    const auto id = network.submit(b, Join{{"a/seed.example"}});
    network.run(2s);
    EXPECT_TRUE(b.result(id)->ok);
}

TEST(Joining, UnresponsiveSeedTimesOut) {
    VirtualNetwork network;
    Host& a = network.add(namedConfig("a"));
    Host& b = network.add(namedConfig("b"));
    network.freeze(a);
    const auto id = network.join(b, a);
    network.run(10s);
    ASSERT_TRUE(b.result(id));
    EXPECT_FALSE(b.result(id)->ok);
    EXPECT_TRUE(mentions(b.result(id)->text, "no response within 1000 ms"));
}

TEST(Joining, ReportsRefusedConnection) {
    VirtualNetwork network;
    Host& a = network.add(namedConfig("a"));
    Host& b = network.add(namedConfig("b"));
    network.kill(a);
    const auto id = network.join(b, a);
    network.run(10s);
    EXPECT_TRUE(mentions(b.result(id)->text, "connection refused"));
}

TEST(Joining, FailsAfterLeave) {
    TestCluster pair(2);
    pair.await(pair.b(), pair.network.submit(pair.b(), Leave{}));
    const auto result = pair.await(pair.b(), pair.network.join(pair.b(), pair.a()));
    ASSERT_TRUE(result);
    EXPECT_FALSE(result->ok);
}

TEST(Joining, SupportsConcurrentJoins) {
    VirtualNetwork network;
    Host& a = network.add(namedConfig("a"));
    Host& b = network.add(namedConfig("b"));
    Host& c = network.add(namedConfig("c"));
    const auto one = network.join(c, a);
    const auto other = network.join(c, b);
    EXPECT_TRUE(network.runUntil([&] { return network.converged(3); }, 10s));
    EXPECT_TRUE(c.result(one)->ok);
    EXPECT_TRUE(c.result(other)->ok);
}

}  // namespace
}  // namespace swimscope::swim
