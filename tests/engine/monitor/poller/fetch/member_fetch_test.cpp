#include "engine/monitor/poller/fetch/member_fetch.h"

#include <array>

#include <gtest/gtest.h>

#include "tests/support/polled_cluster.h"
#include "tests/support/scripted_peer.h"

namespace swimscope::poller {
namespace {

using test::convergedCluster;
using test::FakeMember;
using test::PolledCluster;
using test::ScriptedPeer;
using test::StreamResponse;
using namespace std::chrono_literals;

template <typename T>
std::vector<T> eventsOfType(const ScriptedPeer& peer) {
    std::vector<T> found;
    for (const PollerEvent& event : peer.events) {
        if (const T* entry = std::get_if<T>(&event)) {
            found.push_back(*entry);
        }
    }
    return found;
}

void configureMember(FakeMember& member, const std::string& name) {
    member.name = name;
    member.table = {{"a", "10.0.0.1:7946"}, {"b", "10.0.0.2:7946"}};
}

TEST(MemberFetch, IdentifiesObserverByPingsBeforeAndAfter) {
    PolledCluster polled(convergedCluster(3));
    polled.run(PollCluster{{polled.addressOf(1)}, {}});
    for (const FetchSucceeded& response : polled.all<FetchSucceeded>()) {
        EXPECT_EQ(response.view->observer, response.view->expectedName);
        EXPECT_EQ(response.view->nameBefore, response.view->observer);
        EXPECT_EQ(response.view->nameAfter, response.view->observer);
    }
    EXPECT_EQ(polled.all<FetchSucceeded>().size(), 3u);
}

TEST(MemberFetch, ObserverIsUnknownBehindLoadBalancer) {
    for (const std::size_t backendCount : {2u, 3u}) {
        ScriptedPeer peer;
        std::array<FakeMember, 3> members;
        configureMember(members[0], "a");
        configureMember(members[1], "b");
        configureMember(members[2], "c");
        std::size_t turn = 0;
        peer.stream = [&](const base::Bytes& request) {
            return members[turn++ % backendCount].stream(request);
        };
        for (PollerCommandId round = 1; round <= 6; ++round) {
            peer.command(round, FetchMembers{"10.0.0.99"});
            peer.run(5s);
        }
        const auto responses = eventsOfType<FetchSucceeded>(peer);
        EXPECT_GE(responses.size(), 6u);
        for (const FetchSucceeded& response : responses) {
            EXPECT_EQ(response.view->observer, "") << backendCount << " members";
            EXPECT_EQ(response.view->rows.size(), 2u);
        }
    }
}

TEST(MemberFetch, IdentifiesUnexpectedNodeAtAddress) {
    ScriptedPeer peer;
    FakeMember crossed;
    configureMember(crossed, "b");
    crossed.attachTo(peer);
    peer.command(1, FetchMembers{"10.0.0.1"});
    peer.run(5s);
    const auto responses = eventsOfType<FetchSucceeded>(peer);
    ASSERT_EQ(responses.size(), 1u);
    EXPECT_EQ(responses[0].view->expectedName, "a");
    EXPECT_EQ(responses[0].view->observer, "b");
}

TEST(MemberFetch, DetectsRestartUnderNewName) {
    ScriptedPeer peer;
    FakeMember member;
    configureMember(member, "a");
    member.attachTo(peer);
    for (PollerCommandId round = 1; round <= 5; ++round) {
        peer.command(round, FetchMembers{"10.0.0.1"});
        peer.run(5s);
    }
    EXPECT_EQ(eventsOfType<FetchSucceeded>(peer).back().view->observer, "a");
    member.name = "a2";
    member.table = {{"a2", "10.0.0.1:7946"}, {"b", "10.0.0.2:7946"}};
    peer.command(6, FetchMembers{"10.0.0.1"});
    peer.run(5s);
    EXPECT_EQ(eventsOfType<FetchSucceeded>(peer).back().view->observer, "a2");
}

TEST(MemberFetch, NameSearchResumesInLaterRounds) {
    ScriptedPeer peer;
    FakeMember member;
    member.name = "n-149";
    member.table.clear();
    for (int i = 0; i < 150; ++i) {
        member.table.push_back({"n-" + std::to_string(100 + i), "10.1.0.1:7946"});
    }
    member.attachTo(peer);
    peer.poller.contacts().addSeed("127.0.0.1", 17946);
    peer.command(1, FetchMembers{"127.0.0.1:17946"});
    peer.run(20s);
    ASSERT_FALSE(eventsOfType<FetchSucceeded>(peer).empty());
    EXPECT_EQ(eventsOfType<FetchSucceeded>(peer)[0].view->rows.size(), 150u);
    EXPECT_EQ(eventsOfType<FetchSucceeded>(peer).back().view->observer, "n-149");
    member.name = "n-249";
    for (PollerCommandId round = 2; round <= 4; ++round) {
        peer.command(round, FetchMembers{"127.0.0.1:17946"});
        peer.run(20s);
    }
    EXPECT_EQ(eventsOfType<FetchSucceeded>(peer).back().view->observer, "n-249");
}

TEST(MemberFetch, RedialsImmediatelyAfterAck) {
    ScriptedPeer peer;
    FakeMember member;
    member.attachTo(peer);
    peer.dial = [&](const auto&) { return peer.streams == 1 ? "silence" : ""; };
    const base::Instant began = peer.now;
    peer.command(1, FetchMembers{"10.0.0.1"});
    peer.run(30s);
    const auto responses = eventsOfType<FetchSucceeded>(peer);
    ASSERT_EQ(responses.size(), 1u);
    EXPECT_LE(responses[0].view->receivedAt, began + 1500ms);
    EXPECT_TRUE(eventsOfType<FetchFailed>(peer).empty());
}

TEST(MemberFetch, StopsRedialingAtTimeout) {
    ScriptedPeer peer;
    FakeMember member;
    member.attachTo(peer);
    peer.dial = [](const auto&) { return "silence"; };
    peer.command(1, FetchMembers{"10.0.0.1"});
    peer.run(30s);
    const std::size_t dialed = peer.streams;
    EXPECT_LE(dialed, 4u);
    peer.run(60s);
    EXPECT_EQ(peer.streams, dialed);
    ASSERT_FALSE(eventsOfType<FetchFailed>(peer).empty());
    EXPECT_EQ(eventsOfType<FetchFailed>(peer).back().error, FetchError::TimedOut);
}

TEST(MemberFetch, HungNodeIsReportedWithoutDelayingPeers) {
    PolledCluster polled(convergedCluster(4));
    ASSERT_TRUE(polled.cluster.apply(sim::Pause{2}));
    const base::Instant began = polled.cluster.now();
    polled.run(PollCluster{{polled.addressOf(2), polled.addressOf(1)}, {}});
    std::size_t responses = 0;
    for (const auto& [when, event] : polled.eventLog) {
        if (std::holds_alternative<FetchSucceeded>(event)) {
            ++responses;
            EXPECT_LE(when - began, 500ms);
        } else if (const auto* silent = std::get_if<FetchFailed>(&event)) {
            EXPECT_EQ(silent->error, FetchError::Unresponsive);
            EXPECT_EQ(silent->name, "n-0002") << "the name comes from the peers' member lists";
            EXPECT_LE(when - began, 3100ms);
        } else if (const auto* ping = std::get_if<PingCompleted>(&event)) {
            EXPECT_FALSE(ping->rtt);
        }
    }
    EXPECT_EQ(responses, 3u);
    EXPECT_EQ(polled.all<FetchFailed>().size(), 1u);
    // The unresponsive node is pinged once over UDP and once over TCP.
    EXPECT_EQ(polled.all<PingCompleted>().size(), 2u);
    EXPECT_LE(polled.cluster.now() - began, 3500ms);
    EXPECT_EQ(polled.all<PollProgress>().back().answered, 3u);
    EXPECT_EQ(polled.all<PollProgress>().back().failed, 1u);
}

/// Emulates dskit's transport, which resets streams without its type byte and ignores UDP.
void emulateDskit(const FakeMember& member, ScriptedPeer& peer) {
    peer.stream = [&member](const base::Bytes& request) {
        return request.front() == 0x02 ? member.stream({request.begin() + 1, request.end()})
                                       : StreamResponse{{}, false, "connection reset by peer"};
    };
}

TEST(MemberFetch, UsesOnlyTcpWithDskitTransport) {
    ScriptedPeer peer;
    FakeMember member;
    configureMember(member, "a");
    emulateDskit(member, peer);
    std::size_t datagrams = 0;
    peer.datagram = [&](const auto&, const auto&) {
        ++datagrams;
        return std::vector<base::Bytes>{};
    };
    peer.command(1, FetchMembers{"10.0.0.1"});
    peer.run(5s);
    auto responses = eventsOfType<FetchSucceeded>(peer);
    ASSERT_EQ(responses.size(), 1u);
    EXPECT_EQ(responses[0].view->observer, "a");
    EXPECT_TRUE(responses[0].view->tcpOnly);

    // The poller remembers the dskit transport and uses it for the second node on the first
    // attempt.
    const std::size_t before = peer.written.size();
    member.name = "b";
    peer.command(2, FetchMembers{"10.0.0.2"});
    peer.run(5s);
    responses = eventsOfType<FetchSucceeded>(peer);
    ASSERT_EQ(responses.size(), 2u);
    EXPECT_EQ(responses[1].view->observer, "b");
    EXPECT_EQ(peer.written[before], base::Bytes{0x02});

    peer.command(3, SampleGossip{});
    peer.run(5s);
    peer.command(4, MeasureConnectivity{});
    peer.run(5s);
    EXPECT_FALSE(eventsOfType<PollerResult>(peer).back().ok);
    peer.dial = [](const auto&) { return "refused"; };
    peer.command(5, FetchMembers{"10.0.0.2"});
    peer.run(5s);
    EXPECT_EQ(eventsOfType<FetchFailed>(peer).size(), 1u);
    EXPECT_TRUE(eventsOfType<PingCompleted>(peer).empty());
    EXPECT_EQ(datagrams, 0u);
}

TEST(MemberFetch, TriesDskitTransportOnlyOnce) {
    ScriptedPeer peer;
    std::size_t dskits = 0;
    peer.stream = [&](const base::Bytes& request) {
        dskits += request.front() == 0x02 ? 1 : 0;
        return StreamResponse{{}, true, {}};
    };
    for (PollerCommandId round = 1; round <= 3; ++round) {
        peer.command(round, FetchMembers{"10.0.0.1"});
        peer.run(10s);
    }
    EXPECT_EQ(dskits, 1u);
    EXPECT_EQ(eventsOfType<FetchFailed>(peer).back().error, FetchError::Closed);
    // After both transports have failed, a regular memberlist node that starts at the address must
    // still be reachable.
    FakeMember member;
    configureMember(member, "a");
    member.attachTo(peer);
    peer.command(4, FetchMembers{"10.0.0.1"});
    peer.run(5s);
    ASSERT_FALSE(eventsOfType<FetchSucceeded>(peer).empty());
    EXPECT_FALSE(eventsOfType<FetchSucceeded>(peer).back().view->tcpOnly);
}

TEST(MemberFetch, AcceptsLateResponse) {
    PolledCluster polled(convergedCluster(3));
    ASSERT_TRUE(polled.cluster.apply(sim::Pause{2}));
    polled.command(PollCluster{{polled.addressOf(1)}, 20s});
    polled.cluster.runFor(5s);
    EXPECT_EQ(polled.view("n-0002"), nullptr);
    ASSERT_TRUE(polled.cluster.apply(sim::Resume{2}));
    polled.cluster.runFor(1s);
    EXPECT_NE(polled.view("n-0002"), nullptr);
}

TEST(MemberFetch, ReportsUdpAndTcpPingsSeparately) {
    struct Case {
        bool datagrams;
        bool streamPings;
    };
    for (const Case& entry : {Case{true, false}, {false, true}, {true, true}}) {
        ScriptedPeer peer;
        FakeMember member;
        configureMember(member, "a");
        peer.stream = [&](const base::Bytes& request) {
            const wire::Security plain;
            wire::StreamDecoder decoder(plain, wire::StreamDecoder::Role::Acceptor);
            const bool complete = decoder.feed(request) == wire::StreamDecoder::Progress::Done;
            const bool ping = complete && std::holds_alternative<wire::Ping>(decoder.message());
            return ping && entry.streamPings ? member.stream(request) : StreamResponse{};
        };
        if (entry.datagrams) {
            peer.datagram = [&](const auto&, const base::Bytes& bytes) {
                return member.datagram(bytes);
            };
        }
        peer.command(1, FetchMembers{"a/10.0.0.1"});
        peer.run(30s);
        for (const PingCompleted& ping : eventsOfType<PingCompleted>(peer)) {
            EXPECT_EQ(ping.rtt.has_value(), ping.viaTcp ? entry.streamPings : entry.datagrams);
            EXPECT_EQ(ping.node, "a");
        }
        EXPECT_EQ(eventsOfType<PingCompleted>(peer).size(), 2u);
    }
}

TEST(MemberFetch, RetriesLostNamedPing) {
    ScriptedPeer peer;
    FakeMember member;
    configureMember(member, "a");
    bool read = false;
    bool lost = false;
    peer.stream = [&](const base::Bytes& request) {
        const wire::Security plain;
        wire::StreamDecoder decoder(plain, wire::StreamDecoder::Role::Acceptor);
        const bool whole = decoder.feed(request) == wire::StreamDecoder::Progress::Done;
        const bool ping = whole && std::holds_alternative<wire::Ping>(decoder.message());
        read = read || (whole && !ping);
        return read && ping && !std::exchange(lost, true) ? StreamResponse{}
                                                          : member.stream(request);
    };
    peer.command(1, FetchMembers{"10.0.0.1"});
    peer.run(5s);
    EXPECT_TRUE(lost);
    const auto responses = eventsOfType<FetchSucceeded>(peer);
    ASSERT_FALSE(responses.empty());
    EXPECT_EQ(responses.back().view->observer, "a");
}

TEST(MemberFetch, FindsRunningNodeMarkedDead) {
    PolledCluster polled(convergedCluster(6));
    polled.cluster.runFor(1s);
    for (const sim::HostId from : {1u, 2u, 3u}) {
        for (const sim::HostId to : {4u, 5u, 6u}) {
            ASSERT_TRUE(polled.cluster.apply(sim::Cut{from, to}));
        }
    }
    polled.cluster.runFor(20s);
    polled.run(PollCluster{{polled.addressOf(1)}, {}});
    EXPECT_EQ(polled.view("n-0001")->find("n-0005")->state, wire::NodeState::Dead);
    for (sim::HostId host = 1; host <= 6; ++host) {
        EXPECT_NE(polled.view(polled.cluster.host(host).name()), nullptr) << host;
    }
}

}  // namespace
}  // namespace swimscope::poller
