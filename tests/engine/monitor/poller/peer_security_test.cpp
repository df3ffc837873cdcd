#include "engine/monitor/poller/peer_security.h"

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

TEST(PeerSecurity, PlaintextMajorityDoesNotChangeTheDefault) {
    const wire::Security configured = makeSecurity({testKey('a')});
    PeerSecurity peers(configured);
    const auto at = [](const char* text) { return *base::Endpoint::parse(text); };
    peers.handleResponse(at("10.0.0.1:1"), std::nullopt, /*isError=*/true);
    EXPECT_FALSE(peers.forRequests(at("10.0.0.2:1")).encryptionEnabled());
    peers.recordEncryptedList();
    EXPECT_TRUE(peers.forRequests(at("10.0.0.2:1")).encryptionEnabled());
    peers.reset();
    peers.handleResponse(at("10.0.0.1:1"), std::nullopt, /*isError=*/true);
    EXPECT_TRUE(peers.forRequests(at("10.0.0.2:1")).encryptionEnabled());
}

/// Node "a" encrypts. The host at the address of "b" has no key.
class PlaintextPolicy : public ::testing::Test {
protected:
    PlaintextPolicy() {
        m_encrypted.security = makeSecurity({testKey('a')});
        m_encrypted.table = {{"a"}, {"b", "10.0.0.2:7946"}, {"c", "10.0.0.3:7946"}};
        m_plaintext.name = "b";
        m_plaintext.table = m_encrypted.table;
    }
    /// Polls both hosts. Returns the list that is accepted from the second one, or null.
    MemberViewRef pollBoth() {
        EXPECT_TRUE(fetchFrom(m_peer, m_encrypted));
        m_plaintext.attachTo(m_peer);
        m_peer.events.clear();
        m_peer.command(2, FetchMembers{"10.0.0.2:7946"});
        m_peer.run();
        MemberViewRef view;
        for (const PollerEvent& event : m_peer.events) {
            if (const auto* fetched = std::get_if<FetchSucceeded>(&event)) {
                view = fetched->view;
            }
        }
        return view;
    }

    test::ScriptedPeer m_peer{{}, makeSecurity({testKey('a')})};
    test::FakeMember m_encrypted;
    test::FakeMember m_plaintext;
};

TEST_F(PlaintextPolicy, ListAddsNoNodeOrAddress) {
    m_plaintext.table[2].address = "10.0.0.9:7946";
    m_plaintext.table.push_back({"ghost", "10.0.0.2:8001"});
    const MemberViewRef view = pollBoth();
    ASSERT_TRUE(view);
    EXPECT_EQ(view->observer, "b");
    EXPECT_EQ(view->rows.size(), 2u);
    EXPECT_FALSE(view->find("c") || view->find("ghost"));
}

TEST_F(PlaintextPolicy, ListChangesNoIdentityOrIncarnation) {
    m_plaintext.table[2].versions = {9, 9, 9, 9, 9, 9};
    m_plaintext.table[2].incarnation = UINT32_MAX;
    m_plaintext.table[2].state = wire::NodeState::Suspect;
    const MemberViewRef view = pollBoth();
    ASSERT_TRUE(view && view->find("c"));
    EXPECT_EQ(view->find("c")->identity->versionBytes()[0], 1);
    EXPECT_EQ(view->find("c")->incarnation, 1u);
    EXPECT_EQ(view->find("c")->state, wire::NodeState::Suspect);
}

TEST_F(PlaintextPolicy, FirstEncryptedListOverridesEarlierPlaintext) {
    m_plaintext.table[2].address = "10.0.0.9:7946";
    m_plaintext.table[2].incarnation = UINT32_MAX;
    m_plaintext.table.push_back({"ghost", "10.0.0.2:8001"});
    m_plaintext.attachTo(m_peer);
    m_peer.command(3, FetchMembers{"10.0.0.2:7946"});
    m_peer.run();
    const MemberViewRef view = pollBoth();
    ASSERT_TRUE(view);
    EXPECT_FALSE(view->find("c") || view->find("ghost"));
}

TEST_F(PlaintextPolicy, CountsOnlyWhileAnEncryptedListHasTheSenderAlive) {
    EXPECT_TRUE(pollBoth());
    m_encrypted.table[1].state = wire::NodeState::Dead;
    EXPECT_FALSE(pollBoth());
    for (const PollerEvent& event : m_peer.events) {
        const auto* ping = std::get_if<PingCompleted>(&event);
        EXPECT_FALSE(ping && ping->rtt) << "a plaintext ack does not count either";
    }
    m_encrypted.table[1] = {"b", "10.0.0.4:7946"};
    EXPECT_FALSE(pollBoth());
}

TEST_F(PlaintextPolicy, SenderCannotTakeTheNameOfAnotherNode) {
    m_plaintext.name = "a";
    const MemberViewRef view = pollBoth();
    ASSERT_TRUE(view);
    EXPECT_EQ(view->observer, "");
    m_plaintext.table = {{"a"}};
    EXPECT_FALSE(pollBoth());
}

}  // namespace
}  // namespace swimscope::poller
