#include "engine/session/live/member_host.h"

#include <gtest/gtest.h>

#include "engine/session/settings.h"

namespace swimscope::session {
namespace {

using namespace std::chrono_literals;

/// A host on a kernel-chosen port whose events are counted.
struct Host {
    Host(net::Loop& theLoop, const std::string& name,
         base::IpAddress at = base::IpAddress::v4(127, 0, 0, 1))
        : loop(theLoop) {
        auto sockets = net::Sockets::bind(loop, {at, 0});
        EXPECT_TRUE(sockets);
        address = {base::IpAddress::v4(127, 0, 0, 1), (*sockets)->local().port};
        swim::Options options = swim::Options::of(swim::Timing::Local);
        options.name = name;
        options.advertise = address;
        options.bindPort = address.port;
        dialect::DialectOptions words;
        words.nodeName = name;
        MemberHost::Callbacks callbacks{
            [this](base::Instant, const dialect::DialectNode::AnyEvent& event) {
                ++events;
                const auto* outcome = std::get_if<swim::Outcome>(std::get_if<swim::Event>(&event));
                if (outcome && onOutcome) {
                    onOutcome(*outcome);
                }
            },
            [this](bool problem, const std::string& text) {
                sentence = text;
                ++(problem ? problems : answers);
                loop.stop();
            }};
        host =
            std::make_unique<MemberHost>(loop, *std::move(sockets), options, *makeSecurity({}, ""),
                                         dialect::makePlain(words), 1, std::move(callbacks));
        host->start();
    }

    net::Loop& loop;
    base::Endpoint address;
    int events = 0;
    int problems = 0;
    int answers = 0;
    std::string sentence;
    std::function<void(const swim::Outcome&)> onOutcome;
    std::unique_ptr<MemberHost> host;
};

TEST(MemberHost, TellsWhenASeedHasAnswered) {
    net::Loop loop;
    Host a(loop, "a");
    Host b(loop, "b");
    b.host->joinSeeds({a.address.toString()});
    loop.run();
    EXPECT_EQ(b.answers, 1);
    EXPECT_EQ(b.problems, 0);
    EXPECT_GT(b.events, 0);
    EXPECT_EQ(b.host->dialectNode().node().members().size(), 2u);
}

TEST(MemberHost, IsAnsweredForWhenItsEngineMissesATick) {
    net::Loop busy;
    net::Loop loop;
    Host a(busy, "a");
    Host b(loop, "b");
    ASSERT_TRUE(a.host->answerWhileBusy());
    EXPECT_LE(a.host->restUntilTick(), 1100ms);
    // Its loop never runs.
    int answered = 0;
    b.onOutcome = [&](const swim::Outcome& outcome) {
        answered += outcome.ok ? 1 : 0;
        answered < 3 ? loop.post([&] {
            b.host->command(1, swim::Ping{"a", a.address});
        })
                     : loop.stop();
    };
    b.host->command(1, swim::Ping{"a", a.address});
    loop.after(30s, [&] { loop.stop(); });
    loop.run();
    EXPECT_EQ(answered, 3);
}

TEST(MemberHost, TellsWhenNoSeedHasAnswered) {
    net::Loop loop;
    Host a(loop, "a");
    a.host->joinSeeds({"127.0.0.1:1"});
    loop.run();
    EXPECT_EQ(a.problems, 1);
    EXPECT_NE(a.sentence.find("no seed could be joined"), std::string::npos);
}

/// A node that listens on every address is behind all of them, whatever it announces.
TEST(MemberHost, IsNoSeedOfItsOwn) {
    net::Loop loop;
    Host a(loop, "a", base::IpAddress::v4(0, 0, 0, 0));
    a.host->joinSeeds({"127.0.0.2:" + std::to_string(a.address.port)});
    loop.run();
    EXPECT_EQ(a.answers, 0);
    EXPECT_EQ(a.problems, 1);
    EXPECT_EQ(a.sentence, "no seed could be joined: it is our own address");
}

}  // namespace
}  // namespace swimscope::session
