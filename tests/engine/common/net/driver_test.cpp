#include "engine/common/net/driver.h"

#include <gtest/gtest.h>

#include "engine/common/net/bound_socket.h"
#include "engine/common/net/limits.h"
#include "tests/engine/common/net/run_until.h"

namespace swimscope::net {
namespace {

using io::ExchangeId;

/// State machine that records its input and optionally echoes packets and stream data.
struct EchoMachine final : io::StateMachine {
    void datagram(base::Instant, const base::Endpoint& from, base::BytesView bytes) override {
        lastDatagram = std::string(base::asText(bytes));
        lastFrom = from;
        if (onDatagram) {
            onDatagram();
        }
        if (echoes) {
            actions.push_back(io::SendDatagram{from, base::toBytes(bytes)});
        }
    }
    void datagramFailed(base::Instant, const base::Endpoint&,
                        const io::NetworkError& error) override {
        failure = error.reason;
    }
    void streamOpened(base::Instant, ExchangeId) override { ++opened; }
    void streamAccepted(base::Instant, ExchangeId, const base::Endpoint&) override { ++accepted; }
    void streamData(base::Instant, ExchangeId id, base::BytesView bytes) override {
        streamed += base::asText(bytes);
        if (onStreamData) {
            onStreamData();
        }
        if (echoes) {
            actions.push_back(io::SendOnStream{id, base::toBytes(bytes)});
        }
    }
    void streamEnded(base::Instant, ExchangeId id) override {
        ended = true;
        actions.push_back(io::CloseStream{id});
    }
    void streamFailed(base::Instant, ExchangeId, const io::NetworkError& error) override {
        streamFailure = error.reason;
    }
    void resolved(base::Instant, io::ResolveId, std::span<const base::Endpoint> found,
                  const base::LocalizedText&) override {
        addresses.assign(found.begin(), found.end());
    }
    void expire(base::Instant now) override {
        if (due && now >= *due) {
            due.reset();
            ++expired;
        }
    }
    std::optional<base::Instant> deadline() const override { return due; }
    void takeActions(std::vector<io::Action>& out) override {
        out.clear();
        std::swap(out, actions);
    }

    std::vector<io::Action> actions;
    std::function<void()> onDatagram;
    std::function<void()> onStreamData;
    bool echoes = false;
    std::string lastDatagram;
    base::Endpoint lastFrom;
    std::string failure;
    int opened = 0;
    int accepted = 0;
    std::string streamed;
    bool ended = false;
    std::string streamFailure;
    std::vector<base::Endpoint> addresses;
    std::optional<base::Instant> due;
    int expired = 0;
};

struct Host {
    explicit Host(Loop& loop, const base::Endpoint& at = kAnyLoopbackPort) {
        auto sockets = Sockets::bind(loop, at);
        EXPECT_TRUE(sockets);
        address = (*sockets)->localEndpoint();
        driver = std::make_unique<Driver>(loop, *std::move(sockets), machine,
                                          [this](base::Instant) { ++drained; });
        driver->start();
    }
    void perform(io::Action action) {
        machine.actions.push_back(std::move(action));
        driver->flush();
    }

    EchoMachine machine;
    base::Endpoint address;
    int drained = 0;
    std::unique_ptr<Driver> driver;
};

struct DriverTest : testing::Test {
    Loop loop;
};

TEST_F(DriverTest, EchoesPacket) {
    Host a(loop);
    Host b(loop);
    b.machine.echoes = true;
    a.perform(io::SendDatagram{b.address, base::toBytes("ping")});
    ASSERT_TRUE(runUntil(loop, [&] { return a.machine.lastDatagram == "ping"; }));
    EXPECT_GT(a.drained, 0);
    EXPECT_GT(b.drained, 0);
}

TEST_F(DriverTest, PacketWaitsForOnlyOneSlowStream) {
    constexpr std::uint64_t kStreams = 8;
    Host a(loop);
    Host b(loop);
    for (std::uint64_t id = 1; id <= kStreams; ++id) {
        a.perform(io::OpenStream{ExchangeId{id}, b.address, std::chrono::minutes(1)});
    }
    ASSERT_TRUE(runUntil(
        loop, [&] { return a.machine.opened == kStreams && b.machine.accepted == kStreams; }));
    // A packet arrives during each slow input, which stands for a decompression.
    std::vector<std::string> packetBeforeInput;
    b.machine.onStreamData = [&] {
        packetBeforeInput.push_back(b.machine.lastDatagram);
        a.perform(
            io::SendDatagram{b.address, base::toBytes(std::to_string(packetBeforeInput.size()))});
        const base::Instant end = loop.now() + 5 * kMaxPacketDelay;
        while (loop.now() < end) {
        }
    };
    for (std::uint64_t id = 1; id <= kStreams; ++id) {
        a.perform(io::SendOnStream{ExchangeId{id}, base::toBytes("x")});
    }
    ASSERT_TRUE(runUntil(loop, [&] { return packetBeforeInput.size() == kStreams; }));
    EXPECT_EQ(packetBeforeInput, (std::vector<std::string>{"", "1", "2", "3", "4", "5", "6", "7"}));
}

TEST_F(DriverTest, AcceptsEmptyDrainCallback) {
    Host a(loop);
    EchoMachine machine;
    Driver driver(loop, *Sockets::bind(loop, kAnyLoopbackPort), machine, {});
    driver.start();
    machine.actions.push_back(io::SendDatagram{a.address, base::toBytes("ping")});
    driver.flush();
    EXPECT_TRUE(runUntil(loop, [&] { return a.machine.lastDatagram == "ping"; }));
}

TEST_F(DriverTest, EchoesStreamAndBecomesIdle) {
    Host a(loop);
    Host b(loop);
    b.machine.echoes = true;
    a.perform(io::OpenStream{{1}, b.address, std::chrono::seconds(60)});
    a.perform(io::SendOnStream{{1}, base::toBytes("over TCP")});
    ASSERT_TRUE(runUntil(loop, [&] { return a.machine.streamed == "over TCP"; }));
    EXPECT_EQ(a.machine.opened, 1);
    EXPECT_EQ(b.machine.accepted, 1);
    EXPECT_FALSE(a.driver->isIdle());
    a.perform(io::CloseStream{{1}});
    EXPECT_TRUE(runUntil(loop, [&] { return a.driver->isIdle() && b.driver->isIdle(); }));
    EXPECT_TRUE(b.machine.ended);
}

TEST_F(DriverTest, ReportsSendAndDialFailures) {
    Host a(loop);
    a.perform(io::SendDatagram{{*base::IpAddress::parse("::1"), 9}, base::toBytes("x")});
    EXPECT_FALSE(a.machine.failure.empty());
    a.perform(io::OpenStream{{1}, {base::IpAddress(), 9}, std::chrono::seconds(60)});
    EXPECT_TRUE(runUntil(loop, [&] { return !a.machine.streamFailure.empty(); }));
}

TEST_F(DriverTest, FiresTimerAtLatestDeadline) {
    Host a(loop);
    a.machine.due = loop.now() + std::chrono::hours(1);
    a.driver->flush();
    a.machine.due = loop.now() + std::chrono::milliseconds(5);
    a.driver->flush();
    ASSERT_TRUE(runUntil(loop, [&] { return a.machine.expired == 1; }));
    EXPECT_FALSE(a.machine.due);
}

TEST_F(DriverTest, FiresTimerThatAPacketSchedules) {
    Host a(loop);
    Host b(loop);
    b.machine.onDatagram = [&] { b.machine.due = loop.now(); };
    a.perform(io::SendDatagram{b.address, base::toBytes("ping")});
    EXPECT_TRUE(runUntil(loop, [&] { return b.machine.expired == 1; }));
}

TEST_F(DriverTest, ResolvesAddresses) {
    Host a(loop);
    a.perform(io::Resolve{{1}, "127.0.0.5", 99});
    ASSERT_TRUE(runUntil(loop, [&] { return !a.machine.addresses.empty(); }));
    EXPECT_EQ(a.machine.addresses[0].toString(), "127.0.0.5:99");
}

TEST_F(DriverTest, DestructionCancelsPendingWork) {
    Host b(loop);
    {
        Host a(loop);
        a.machine.due = loop.now() + std::chrono::milliseconds(1);
        a.perform(io::OpenStream{{1}, b.address, std::chrono::seconds(60)});
        a.perform(io::Resolve{{1}, "localhost", 99});
    }
    bool later = false;
    loop.after(std::chrono::milliseconds(50), [&] { later = true; });
    EXPECT_TRUE(runUntil(loop, [&] { return later; }));
}

TEST_F(DriverTest, ReportsAddressInUse) {
    Host a(loop);
    EXPECT_NE(a.address.port, 0);
    const auto second = Sockets::bind(loop, a.address);
    ASSERT_FALSE(second);
    EXPECT_EQ(second.error().text,
              "Cannot listen on " + a.address.toString() + ": address already in use");
}

TEST_F(DriverTest, ServesMultipleAddresses) {
    const base::Endpoint both[] = {{base::IpAddress::v4(127, 0, 0, 1), 0},
                                   {*base::IpAddress::parse("::1"), 0}};
    auto sockets = Sockets::bind(loop, both);
    ASSERT_TRUE(sockets) << sockets.error();
    const auto& bound = (*sockets)->boundSockets();
    const base::Endpoint locals[] = {bound[0].local, bound[1].local};
    EchoMachine machine;
    Driver driver(loop, *std::move(sockets), machine, [](base::Instant) {});
    driver.start();
    Host v4(loop);
    Host v6(loop, {*base::IpAddress::parse("::1"), 0});
    v4.perform(io::OpenStream{{1}, locals[0], std::chrono::seconds(60)});
    v6.perform(io::OpenStream{{1}, locals[1], std::chrono::seconds(60)});
    ASSERT_TRUE(runUntil(loop, [&] { return machine.accepted == 2; }));
    // Outgoing packets use the first socket that can reach the destination.
    v4.machine.echoes = true;
    v6.machine.echoes = true;
    for (const Host* to : {&v4, &v6}) {
        machine.lastDatagram.clear();
        machine.actions.push_back(io::SendDatagram{to->address, base::toBytes("hello")});
        driver.flush();
        ASSERT_TRUE(runUntil(loop, [&] { return machine.lastDatagram == "hello"; }));
    }
    EXPECT_EQ(v6.machine.lastFrom, locals[1]);
    EXPECT_EQ(v4.machine.lastFrom, locals[0]);
}

TEST_F(DriverTest, ReportsNonLocalAddress) {
    const auto foreign = Sockets::bind(loop, {base::IpAddress::v4(192, 0, 2, 1), 0});
    ASSERT_FALSE(foreign);
    EXPECT_EQ(foreign.error().text, "Cannot listen on 192.0.2.1: not an address of this host");
    EXPECT_FALSE(Sockets::bind(loop, {base::IpAddress(), 0}));
}

TEST_F(DriverTest, RebindsSamePortImmediately) {
    base::Endpoint address;
    {
        Host a(loop);
        Host b(loop);
        address = b.address;
        a.perform(io::OpenStream{{1}, b.address, std::chrono::seconds(60)});
        ASSERT_TRUE(runUntil(loop, [&] { return b.machine.accepted == 1; }));
    }
    Host again(loop, address);
    EXPECT_EQ(again.address, address);
}

}  // namespace
}  // namespace swimscope::net
