#include "engine/common/io/contact_policy.h"

#include <set>

#include <gtest/gtest.h>

#include "tests/support/scripted_peer.h"

namespace swimscope::poller {
namespace {

using AddressSet = std::set<std::string>;

/// Polls and probes through `seed`, whose node advertises `advertised` and lists an address of
/// every scope. Returns the other addresses that receive traffic.
AddressSet listContactedAddresses(const std::string& seed, const std::string& advertised) {
    test::FakeMember member;
    member.table = {{"a", advertised},          {"b", "127.0.0.1:11211"},
                    {"c", "[::1]:11211"},       {"d", "[::ffff:127.0.0.2]:11211"},
                    {"e", "0.0.0.0:11211"},     {"f", "[::]:11211"},
                    {"g", "224.0.0.251:5353"},  {"h", "[ff02::1]:5353"},
                    {"i", "255.255.255.255:9"}, {"j", "169.254.169.254:80"},
                    {"k", "[fe80::1]:80"},      {"l", "10.0.0.2:7946"}};
    test::ScriptedPeer peer;
    member.attachTo(peer);
    AddressSet contacted;
    peer.dial = [&](const base::Endpoint& to) {
        contacted.insert(to.toString());
        return to.toString() == seed ? "" : "refused";
    };
    peer.datagram = [&](const base::Endpoint& to, const base::Bytes&) {
        contacted.insert(to.toString());
        return std::vector<base::Bytes>{};
    };
    peer.poller.contacts().addSeed(seed, 7946);
    peer.command(1, PollCluster{{seed}, std::chrono::seconds(5)});
    peer.command(2, SampleGossip{});
    peer.command(3, SampleLinks{});
    peer.run(std::chrono::seconds(20));
    for (const PollerEvent& event : peer.events) {
        const auto* ping = std::get_if<PingCompleted>(&event);
        const auto* failed = std::get_if<FetchFailed>(&event);
        EXPECT_TRUE(!ping || contacted.contains(ping->address.toString())) << ping->node;
        EXPECT_TRUE(!failed || failed->error == FetchError::Skipped ||
                    contacted.contains(failed->address.toString()))
            << failed->name;
    }
    EXPECT_EQ(contacted.erase(seed), 1u);
    contacted.erase(advertised);
    return contacted;
}

TEST(ContactPolicy, RemoteClusterReachesOnlyRoutableAddresses) {
    EXPECT_EQ(listContactedAddresses("10.0.0.1:7946", "10.0.0.1:7946"),
              AddressSet{"10.0.0.2:7946"});
    EXPECT_EQ(listContactedAddresses("10.0.0.1:7946", "127.0.0.1:7946"),
              AddressSet{"10.0.0.2:7946"});
}

TEST(ContactPolicy, PortForwardDoesNotOpenLoopback) {
    EXPECT_EQ(listContactedAddresses("127.0.0.1:7946", "10.0.0.1:7946"),
              AddressSet{"10.0.0.2:7946"});
    EXPECT_EQ(listContactedAddresses("127.0.0.1:17946", "127.0.0.1:7946"),
              AddressSet{"10.0.0.2:7946"});
}

TEST(ContactPolicy, LocalClusterOpensOnlyItsOwnScope) {
    EXPECT_EQ(listContactedAddresses("127.0.0.1:7946", "127.0.0.1:7946"),
              (AddressSet{"10.0.0.2:7946", "127.0.0.1:11211", "127.0.0.2:11211", "[::1]:11211"}));
    EXPECT_EQ(listContactedAddresses("169.254.0.1:7946", "169.254.0.1:7946"),
              (AddressSet{"10.0.0.2:7946", "169.254.169.254:80", "[fe80::1]:80"}));
}

TEST(ContactPolicy, EndpointCheckDoesNotFollowALoopbackAddress) {
    test::FakeMember member;
    member.table = {{"a", "127.0.0.1:11211"}};
    test::ScriptedPeer peer;
    member.attachTo(peer);
    peer.dial = [](const base::Endpoint& to) {
        EXPECT_FALSE(to.ip.isLoopback());
        return "";
    };
    peer.command(1, CheckEndpoint{.address = "10.0.0.1", .name = {}, .scope = CheckScope::Node});
    peer.run();
    const auto result = peer.checkResult();
    ASSERT_TRUE(result && result->find(CheckKind::AdvertisedPing));
    EXPECT_NE(result->find(CheckKind::AdvertisedPing)->reply, CheckReply::Ack);
}

TEST(ContactPolicy, NodeWithControlCharactersIsIdentifiedAfterItResponds) {
    test::FakeMember member;
    member.name = "a\nb";
    member.table = {{member.name}, {"c", "10.0.0.2:7946"}};
    test::ScriptedPeer peer;
    member.attachTo(peer);
    peer.command(1, FetchMembers{"10.0.0.1:7946"});
    peer.run();
    EXPECT_EQ(std::get<FetchSucceeded>(peer.events.at(0)).view->observer, member.name);
}

}  // namespace
}  // namespace swimscope::poller
