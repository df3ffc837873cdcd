#include "engine/simulator/sim/cluster/host.h"

#include <gtest/gtest.h>

#include "engine/simulator/sim/limits.h"
#include "engine/simulator/sim/network/network.h"

namespace swimscope::sim {
namespace {

using namespace std::chrono_literals;

class HostTest : public testing::Test {
protected:
    HostTest() : m_host(1, config(), makeSimAddress(1)) {
        m_host.boot(1, nullptr);
        m_host.node().start(base::Instant(0s));
    }
    static HostConfig config() {
        HostConfig config;
        config.name = "n-0001";
        config.meta = base::toBytes(std::string_view("role=db"));
        return config;
    }
    std::optional<base::Instant> queuePacket(base::Duration at, std::size_t bytes = 10) {
        return m_host.queueInput(base::Instant(at),
                                 DatagramInput{makeSimAddress(2), base::Bytes(bytes)}, m_random);
    }

    Host m_host;
    base::Random m_random{1};
};

TEST_F(HostTest, RunsNodeWithConfiguredMetadata) {
    EXPECT_TRUE(m_host.isRunning());
    ASSERT_EQ(m_host.node().members().size(), 1u);
    EXPECT_EQ(base::toBytes(m_host.node().members()[0].identity->meta()), config().meta);
    EXPECT_EQ(m_host.node().members()[0].identity->address(), makeSimAddress(1));
}

TEST_F(HostTest, SlowHostDelaysInputInOrder) {
    m_host.setInputDelay(Latency::constant(500ms));
    EXPECT_TRUE(m_host.mustQueueInput());
    EXPECT_EQ(queuePacket(1s), base::Instant(1500ms));
    m_host.setInputDelay(Latency::constant(1ms));
    EXPECT_EQ(queuePacket(1100ms), base::Instant(1500ms));
    EXPECT_FALSE(m_host.takeReadyInput(base::Instant(1400ms)));
    EXPECT_TRUE(m_host.takeReadyInput(base::Instant(1500ms)));
    m_host.setInputDelay({});
    EXPECT_TRUE(m_host.takeReadyInput(base::Instant(1100ms)));
    EXPECT_FALSE(m_host.mustQueueInput());
}

TEST_F(HostTest, PausedHostHandlesNoInput) {
    m_host.setPaused(true);
    queuePacket(1s);
    EXPECT_FALSE(m_host.takeReadyInput(base::Instant(9s)));
    m_host.setPaused(false);
    EXPECT_TRUE(m_host.takeReadyInput(base::Instant(9s)));
}

TEST_F(HostTest, SocketBufferIsBounded) {
    m_host.setPaused(true);
    EXPECT_TRUE(queuePacket(1s, kSocketBuffer));
    EXPECT_FALSE(queuePacket(1s, 1));
}

TEST_F(HostTest, HaltDiscardsQueuedInput) {
    m_host.setPaused(true);
    queuePacket(1s);
    m_host.halt();
    EXPECT_FALSE(m_host.isRunning());
    EXPECT_FALSE(m_host.takeReadyInput(base::Instant(9s)));
    m_host.boot(2, nullptr);
    EXPECT_EQ(m_host.generation(), 2u);
    EXPECT_FALSE(m_host.mustQueueInput());
}

TEST_F(HostTest, SecretsBuildKeyring) {
    const SecurityConfig secrets{{base::Bytes(16, 1), base::Bytes(16, 2), base::Bytes(5, 3)},
                                 "blue"};
    const wire::Security security = secrets.toWireSecurity();
    EXPECT_EQ(security.label, "blue");
    EXPECT_EQ(security.keyring.keys().size(), 2u);
    EXPECT_FALSE(SecurityConfig{}.toWireSecurity().encryptionEnabled());
}

TEST_F(HostTest, PrefetchIsSafeInAnyState) {
    const auto fetch = [this] {
        for (std::size_t step = 0; step < 2 + swim::Node::kPrefetchSteps; ++step) {
            m_host.prefetch(step, /*forTimeout=*/true);
            m_host.prefetch(step, /*forTimeout=*/false);
        }
    };
    fetch();
    EXPECT_EQ(m_host.node().members().size(), 1u);
    m_host.halt();
    fetch();
    EXPECT_FALSE(m_host.isRunning());
}

}  // namespace
}  // namespace swimscope::sim
