#include "engine/poller/peer_security.h"

#include <gtest/gtest.h>

#include "tests/support/scripted_peer.h"
#include "tests/support/securities.h"

namespace swimscope::poller {
namespace {

using test::makeSecurity;
using test::testKey;

/// Fetches the member list of `member` and returns the last view.
MemberViewRef fetchFrom(test::ScriptedPeer& peer, const test::FakeMember& member) {
    member.attachTo(peer);
    peer.events.clear();
    peer.command(1, FetchMembers{"10.0.0.1:7946"});
    peer.run();
    MemberViewRef view;
    for (const PollerEvent& event : peer.events) {
        EXPECT_FALSE(std::holds_alternative<FetchFailed>(event));
        if (const auto* fetched = std::get_if<FetchSucceeded>(&event)) {
            view = fetched->view;
        }
    }
    return view;
}

TEST(PeerSecurity, FollowsANodeThroughEveryEncryptionStage) {
    test::ScriptedPeer peer({}, makeSecurity({testKey('a'), testKey('b')}));
    test::FakeMember member;
    const auto expectReadable = [&](std::optional<std::size_t> key) {
        const MemberViewRef view = fetchFrom(peer, member);
        ASSERT_TRUE(view);
        EXPECT_EQ(view->observer, "a");
        EXPECT_EQ(view->key(), key);
    };
    expectReadable(std::nullopt);
    member.security = makeSecurity({testKey('a')});
    member.security.verifyOutgoing = false;
    expectReadable(std::nullopt);
    member.security.verifyOutgoing = true;
    expectReadable(0);
    member.security = makeSecurity({testKey('b')});
    expectReadable(1);
}

TEST(PeerSecurity, UnknownAddressGetsTheMostCommonSetting) {
    const wire::Security configured = makeSecurity({testKey('a')});
    PeerSecurity peers(configured);
    const auto at = [](const char* text) { return *base::Endpoint::parse(text); };
    peers.handleResponse(at("10.0.0.1:1"), 0, /*isError=*/false);
    peers.handleResponse(at("10.0.0.2:1"), 0, /*isError=*/false);
    EXPECT_TRUE(peers.handleResponse(at("10.0.0.3:1"), std::nullopt, /*isError=*/true));
    EXPECT_FALSE(peers.forRequests(at("10.0.0.3:1")).encryptionEnabled());
    EXPECT_TRUE(peers.forRequests(at("10.0.0.4:1")).encryptionEnabled());
    EXPECT_FALSE(peers.respondsInPlaintext(at("10.0.0.4:1")));
}

}  // namespace
}  // namespace swimscope::poller
