#include <gtest/gtest.h>

#include "engine/simulator/sim/cluster/cluster.h"

namespace swimscope::sim {
namespace {

using namespace std::chrono_literals;

/// Fixture with a converged cluster of eight nodes.
class ClusterActions : public testing::Test {
protected:
    static ClusterOptions options() {
        ClusterOptions options;
        options.nodes = 8;
        options.node = ClusterOptions::defaultNodeOptions(swim::Timing::Local);
        options.converged = true;
        return options;
    }
    void apply(const Fault& fault) {
        const auto status = m_cluster.apply(fault);
        ASSERT_TRUE(status) << status.error();
    }
    bool runUntilConverged(base::Duration timeout) {
        return m_cluster.runUntil([this] { return m_cluster.convergence().isConverged(); },
                                  timeout);
    }

    Cluster m_cluster{options()};
};

TEST_F(ClusterActions, AddsHost) {
    apply(AddHost{"newcomer"});
    EXPECT_EQ(m_cluster.find("newcomer"), 9u);
    EXPECT_TRUE(runUntilConverged(30s));
    EXPECT_FALSE(m_cluster.apply(AddHost{"newcomer"}));
}

TEST_F(ClusterActions, DuplicateNameIsNotListed) {
    m_cluster.runFor(5s);
    apply(AddHost{"twin", 3});
    m_cluster.runFor(20s);
    EXPECT_EQ(m_cluster.size(), 9u);
    EXPECT_EQ(m_cluster.host(9).node().options().name, "n-0003");
    for (HostId id = 1; id <= 8; ++id) {
        EXPECT_FALSE(m_cluster.host(id).node().find("twin"));
        EXPECT_EQ(m_cluster.host(id).node().find("n-0003")->identity->address(),
                  m_cluster.host(3).address());
    }
    EXPECT_FALSE(m_cluster.apply(AddHost{"third", 77}));
}

/// Records the last user message that each host received.
class MessageRecorder : public RunListener {
public:
    void onEvent(const HostEvent& report) override {
        if (const auto* message = std::get_if<swim::MessageReceived>(&report.event)) {
            received[report.observer] = std::string(base::asText(message->bytes));
        }
    }
    std::map<HostId, std::string> received;
};

TEST_F(ClusterActions, AnnouncesMetadataChange) {
    apply(SetMeta{2, base::toBytes(std::string_view("role=web"))});
    m_cluster.runFor(10s);
    for (const swim::Member& member : m_cluster.host(1).node().members()) {
        if (member.name() == "n-0002") {
            EXPECT_EQ(base::asText(member.identity->meta()), "role=web");
        }
    }
}

TEST(SimulatedMessages, ReachTheirRecipients) {
    ClusterOptions options;
    options.nodes = 8;
    options.node = ClusterOptions::defaultNodeOptions(swim::Timing::Local);
    // Raise the retransmit multiplier so that the broadcast is practically certain to reach every
    // node. Otherwise the test could fail by chance.
    options.node.retransmitMult = 20;
    options.converged = true;
    Cluster cluster(options);
    MessageRecorder recorder;
    cluster.addListener(&recorder);
    const auto apply = [&](const Fault& fault) { EXPECT_TRUE(cluster.apply(fault)); };
    const auto bytes = [](std::string_view text) { return base::toBytes(text); };
    apply(SendText{1, 2, bytes("over TCP"), true});
    apply(SendText{1, 3, bytes("over UDP"), false});
    cluster.runFor(5s);
    EXPECT_EQ(recorder.received[2], "over TCP");
    EXPECT_EQ(recorder.received[3], "over UDP");
    apply(BroadcastText{1, bytes("to all")});
    cluster.runFor(10s);
    EXPECT_EQ(recorder.received[4], "to all");
}

TEST_F(ClusterActions, KeyRotationKeepsClusterConnected) {
    auto encrypted = options();
    encrypted.security.keys = {base::Bytes(16, 1)};
    Cluster cluster(encrypted);
    using Step = RotateKey::Step;
    for (const auto& [step, key] : {std::pair(Step::Add, 2), {Step::Use, 2}, {Step::Remove, 1}}) {
        for (HostId id = 1; id <= cluster.size(); ++id) {
            EXPECT_TRUE(cluster.apply(
                RotateKey{id, step, base::Bytes(16, static_cast<std::uint8_t>(key))}));
            cluster.runFor(500ms);
        }
    }
    cluster.runFor(20s);
    EXPECT_TRUE(cluster.convergence().isConverged());
    EXPECT_EQ(cluster.statistics().falseDeaths(), 0u);
}

TEST_F(ClusterActions, UnsharedPrimaryKeyMarksHostAffected) {
    auto encrypted = options();
    encrypted.security.keys = {base::Bytes(16, 1)};
    Cluster cluster(encrypted);
    const base::Bytes unsharedKey(16, 9);
    ASSERT_TRUE(cluster.apply(RotateKey{3, RotateKey::Step::Add, unsharedKey}));
    EXPECT_FALSE(cluster.truth().host(3).affected);
    ASSERT_TRUE(cluster.apply(RotateKey{3, RotateKey::Step::Use, unsharedKey}));
    EXPECT_TRUE(cluster.truth().host(3).affected);
    EXPECT_TRUE(cluster.truth().degraded);
}

}  // namespace
}  // namespace swimscope::sim
