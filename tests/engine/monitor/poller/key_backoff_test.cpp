#include "engine/monitor/poller/key_backoff.h"

#include <gtest/gtest.h>

#include "tests/support/scripted_peer.h"
#include "tests/support/securities.h"

namespace swimscope::poller {
namespace {

using namespace std::chrono_literals;

TEST(KeyBackoff, EndsWhenTheKeysChange) {
    test::ScriptedPeer peer({}, test::makeSecurity({test::testKey('a')}));
    test::FakeMember member;
    member.security = test::makeSecurity({test::testKey('b')});
    member.attachTo(peer);
    peer.command(1, PollCluster{{"10.0.0.1"}, 1s});
    peer.run(100s);
    EXPECT_EQ(peer.streams, 4u) << "after 0, 10, 30 and 70 seconds";

    peer.poller.setSecurity(test::makeSecurity({test::testKey('a'), test::testKey('b')}));
    peer.events.clear();
    peer.run(3s);
    EXPECT_TRUE(std::ranges::any_of(peer.events, [](const PollerEvent& event) {
        return std::holds_alternative<FetchSucceeded>(event);
    }));
}

TEST(KeyBackoff, NewIncarnationEndsTheDelay) {
    const base::Endpoint address = *base::Endpoint::parse("10.0.0.1:7946");
    KeyBackoff backoff;
    backoff.add({}, address, {}, /*incarnation=*/3);
    EXPECT_TRUE(backoff.findDelay({}, address, 3));
    EXPECT_FALSE(backoff.findDelay({}, address, 4));
}

}  // namespace
}  // namespace swimscope::poller
