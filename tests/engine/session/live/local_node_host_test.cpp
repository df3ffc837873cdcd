#include "engine/session/live/local_node_host.h"

#include <gtest/gtest.h>

#include "engine/session/settings.h"

namespace swimscope::session {
namespace {

using namespace std::chrono_literals;

/// A local node on an ephemeral port that counts its events.
struct Host {
    Host(net::Loop& eventLoop, const std::string& name,
         base::IpAddress at = base::IpAddress::v4(127, 0, 0, 1))
        : loop(eventLoop) {
        auto sockets = net::Sockets::bind(loop, {at, 0});
        EXPECT_TRUE(sockets);
        address = {base::IpAddress::v4(127, 0, 0, 1), (*sockets)->localEndpoint().port};
        swim::Options options = swim::Options::preset(swim::Timing::Local);
        options.name = name;
        options.advertise = address;
        options.bindPort = address.port;
        apps::AppOptions appOptions;
        appOptions.nodeName = name;
        LocalNodeHost::Callbacks callbacks{
            [this](base::Instant, const apps::AppNode::AnyEvent& event) {
                ++events;
                const auto* result =
                    std::get_if<swim::CommandResult>(std::get_if<swim::Event>(&event));
                if (result && onResult) {
                    onResult(*result);
                }
            },
            [this](bool problem, const std::string& text) {
                lastText = text;
                ++(problem ? problems : answers);
                loop.stop();
            }};
        host = std::make_unique<LocalNodeHost>(
            loop, *std::move(sockets), options, *makeSecurity({}, ""),
            apps::makePlainProtocol(appOptions), 1, std::move(callbacks));
        host->start();
    }

    net::Loop& loop;
    base::Endpoint address;
    int events = 0;
    int problems = 0;
    int answers = 0;
    std::string lastText;
    std::function<void(const swim::CommandResult&)> onResult;
    std::unique_ptr<LocalNodeHost> host;
};

TEST(LocalNodeHost, ReportsSuccessfulSeedJoin) {
    net::Loop loop;
    Host a(loop, "a");
    Host b(loop, "b");
    b.host->joinSeeds({a.address.toString()});
    loop.run();
    EXPECT_EQ(b.answers, 1);
    EXPECT_EQ(b.problems, 0);
    EXPECT_GT(b.events, 0);
    EXPECT_EQ(b.host->appNode().node().members().size(), 2u);
}

TEST(LocalNodeHost, FallbackAnswersPingsWhenEngineStalls) {
    net::Loop busy;
    net::Loop loop;
    Host a(busy, "a");
    Host b(loop, "b");
    ASSERT_TRUE(a.host->startFallbackResponder());
    EXPECT_LE(a.host->prepareNextTick(), 1100ms);
    // The event loop of node "a" never runs, so any ack must come from its fallback responder.
    int answered = 0;
    b.onResult = [&](const swim::CommandResult& result) {
        answered += result.ok ? 1 : 0;
        answered < 3 ? loop.post([&] {
            b.host->submitCommand(1, swim::SendPing{"a", a.address});
        })
                     : loop.stop();
    };
    b.host->submitCommand(1, swim::SendPing{"a", a.address});
    loop.after(30s, [&] { loop.stop(); });
    loop.run();
    EXPECT_EQ(answered, 3);
}

TEST(LocalNodeHost, ReportsFailedSeedJoin) {
    net::Loop loop;
    Host a(loop, "a");
    a.host->joinSeeds({"127.0.0.1:1"});
    loop.run();
    EXPECT_EQ(a.problems, 1);
    EXPECT_NE(a.lastText.find("Cannot join any seed"), std::string::npos);
}

/// A node that listens on all interfaces is reachable at every local address, not just the
/// advertised one.
TEST(LocalNodeHost, RejectsOwnAddressAsSeed) {
    net::Loop loop;
    Host a(loop, "a", base::IpAddress::v4(0, 0, 0, 0));
    a.host->joinSeeds({"127.0.0.2:" + std::to_string(a.address.port)});
    loop.run();
    EXPECT_EQ(a.answers, 0);
    EXPECT_EQ(a.problems, 1);
    EXPECT_EQ(a.lastText, "Cannot join any seed: the address belongs to the local node");
}

}  // namespace
}  // namespace swimscope::session
