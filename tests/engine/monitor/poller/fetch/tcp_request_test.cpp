#include "engine/monitor/poller/fetch/tcp_request.h"

#include <gtest/gtest.h>

#include "tests/support/polled_cluster.h"
#include "tests/support/securities.h"
#include "tests/support/vectors.h"

namespace swimscope::poller {
namespace {

using test::convergedCluster;
using test::PolledCluster;
using namespace std::chrono_literals;

TEST(TcpRequest, FetchesCompleteMemberList) {
    PolledCluster polled(convergedCluster(5));
    const auto result = polled.run(FetchMembers{polled.addressOf(2)});
    ASSERT_TRUE(result && result->ok) << result->text;
    const auto responses = polled.all<FetchSucceeded>();
    ASSERT_EQ(responses.size(), 1u);
    const MemberView& view = *responses[0].view;
    EXPECT_EQ(view.observer, "n-0002");
    EXPECT_EQ(view.rows.size(), 5u);
    EXPECT_FALSE(view.partial);
    EXPECT_FALSE(view.encrypted);
    EXPECT_GT(view.wireBytes, 0u);
    EXPECT_GT(view.elapsed(), base::Duration{});
    for (sim::HostId host = 1; host <= 5; ++host) {
        const ViewRow* row = view.find(polled.cluster.host(host).name());
        ASSERT_NE(row, nullptr);
        EXPECT_EQ(row->state, wire::NodeState::Alive);
        EXPECT_EQ(row->incarnation, 1u);
        EXPECT_EQ(row->identity->address(), polled.cluster.host(host).address());
        EXPECT_EQ(row->identity->versionBytes().size(), 6u);
    }
}

struct SecurityCase {
    const char* description;
    std::vector<base::Bytes> keys;
    std::string label;
    std::uint8_t protocolVersion;
    bool compressed;
};

TEST(TcpRequest, SupportsAllSecuritySettings) {
    for (const SecurityCase& entry :
         {SecurityCase{"plain", {}, "", 2, false}, SecurityCase{"compressed", {}, "", 2, true},
          SecurityCase{"label", {}, "lab", 2, false},
          SecurityCase{"key", {test::testKey('A')}, "", 2, true},
          SecurityCase{"key and label", {test::testKey('A')}, "lab", 2, false}}) {
        SCOPED_TRACE(entry.description);
        auto options = convergedCluster(3);
        options.security.keys = entry.keys;
        options.security.label = entry.label;
        options.node.enableCompression = entry.compressed;
        PolledCluster polled(options);
        const auto result = polled.run(FetchMembers{polled.addressOf(1)});
        ASSERT_TRUE(result);
        ASSERT_TRUE(result->ok) << result->text;
        const MemberView& view = *polled.all<FetchSucceeded>().at(0).view;
        EXPECT_EQ(view.rows.size(), 3u);
        EXPECT_EQ(view.encrypted, !entry.keys.empty());
        EXPECT_EQ(view.compressed, entry.compressed);
    }
}

TEST(TcpRequest, IdentifiesObserverBehindPortForward) {
    PolledCluster polled(convergedCluster(9));
    const base::Endpoint forwardedAddress{base::IpAddress::v4(127, 0, 0, 1), 17946};
    polled.cluster.forwardPort(forwardedAddress, 6);
    polled.poller().contacts().addSeed(forwardedAddress);
    const auto result = polled.run(FetchMembers{forwardedAddress.toString()});
    ASSERT_TRUE(result && result->ok);
    const auto responses = polled.all<FetchSucceeded>();
    ASSERT_EQ(responses.size(), 1u);
    EXPECT_EQ(responses[0].view->observer, "n-0006");
    EXPECT_EQ(responses[0].view->address, forwardedAddress);

    // The counter is cumulative. The first fetch took 7 pings: 6 to find the name n-0006 and one to
    // confirm it. The second fetch takes 3: one before the fetch and two after it. The same node
    // has then responded twice, so the third fetch takes only one.
    for (const std::uint64_t pings : {7u, 7u + 3u, 7u + 3u + 1u}) {
        EXPECT_EQ(polled.poller().counters().pings, pings);
        polled.run(FetchMembers{forwardedAddress.toString()});
    }
}

TEST(TcpRequest, ReportsFailureReason) {
    struct FailureCase {
        const char* expected;
        FetchError error;
        std::string clusterLabel;
        std::vector<base::Bytes> clusterKeys;
        std::vector<base::Bytes> localKeys;
    };
    const std::vector<FailureCase> failureCases = {
        {"closed without a response (missing or wrong label", FetchError::Closed, "lab", {}, {}},
        {"is encrypted, but no gossip key is configured",
         FetchError::KeyMismatch,
         "",
         {test::testKey('A')},
         {}},
        {"none of the configured gossip keys decrypts the response",
         FetchError::KeyMismatch,
         "",
         {test::testKey('A')},
         {test::testKey('B')}},
    };
    for (const FailureCase& entry : failureCases) {
        SCOPED_TRACE(entry.expected);
        auto options = convergedCluster(3);
        options.security.keys = entry.clusterKeys;
        options.security.label = entry.clusterLabel;
        sim::Cluster cluster(options);
        Poller poller({}, test::makeSecurity(entry.localKeys), /*seed=*/1);
        const auto id = cluster.attach(poller, test::kPollerAddress);
        poller.submitCommand(cluster.now(), 1, FetchMembers{cluster.host(1).address().toString()});
        cluster.drainActions(id);
        cluster.runFor(30s);
        std::vector<PollerEvent> events;
        poller.takeEvents(events);
        ASSERT_GE(events.size(), 2u);
        EXPECT_NE(std::get<FetchFailed>(events[0]).reason.find(entry.expected), std::string::npos)
            << std::get<FetchFailed>(events[0]).reason;
        EXPECT_EQ(std::get<FetchFailed>(events[0]).error, entry.error);
        EXPECT_FALSE(std::get<PollerResult>(events[1]).ok);
        EXPECT_EQ(poller.counters().failed, 1u);
    }
}

TEST(TcpRequest, DeadHostIsRefusedOrTimesOut) {
    PolledCluster polled(convergedCluster(3));
    ASSERT_TRUE(polled.cluster.apply(sim::Kill{2}));
    const auto refused = polled.run(FetchMembers{polled.addressOf(2)});
    ASSERT_TRUE(refused);
    EXPECT_FALSE(refused->ok);
    EXPECT_NE(refused->text.find("connection refused"), std::string::npos) << refused->text;
    const auto lost = polled.run(FetchMembers{"198.51.100.7"});
    ASSERT_TRUE(lost);
    EXPECT_NE(lost->text.find("connection timed out"), std::string::npos) << lost->text;
    const auto events = polled.all<FetchFailed>();
    ASSERT_EQ(events.size(), 2u);
    EXPECT_EQ(events[0].error, FetchError::Refused);
    EXPECT_EQ(events[1].error, FetchError::TimedOut);
}

TEST(TcpRequest, StoppedProcessIsUnresponsive) {
    PolledCluster polled(convergedCluster(3));
    ASSERT_TRUE(polled.cluster.apply(sim::Pause{2}));
    const auto result = polled.run(FetchMembers{polled.addressOf(2)});
    ASSERT_TRUE(result);
    EXPECT_NE(result->text.find("connected, but no response within 10 s"), std::string::npos)
        << result->text;
}

/// Accepts all of the poller's connection attempts and returns them.
std::vector<io::OpenStream> acceptDials(Poller& poller) {
    std::vector<io::Action> actions;
    std::vector<io::OpenStream> opened;
    do {
        poller.takeActions(actions);
        for (const io::Action& action : actions) {
            if (const auto* open = std::get_if<io::OpenStream>(&action)) {
                opened.push_back(*open);
                poller.streamOpened({}, open->id);
            }
        }
    } while (!actions.empty());
    return opened;
}

MemberViewRef takeView(Poller& poller) {
    std::vector<PollerEvent> events;
    poller.takeEvents(events);
    for (const PollerEvent& event : events) {
        if (const auto* answered = std::get_if<FetchSucceeded>(&event)) {
            return answered->view;
        }
    }
    return nullptr;
}

TEST(TcpRequest, DecodesAllMemberlistVersions) {
    int read = 0;
    for (const std::string& generation : test::vectorVersions()) {
        for (const test::Json& vector : test::loadCases(generation + "/streams.json")) {
            if (vector.at("kind") != "push-pull" || vector.at("label") != "") {
                continue;
            }
            SCOPED_TRACE(generation + ": " + vector.dump());
            const auto key = vector.at("key_hex").get<std::string>();
            Poller poller(
                {},
                test::makeSecurity(key.empty() ? std::vector<base::Bytes>{}
                                               : std::vector<base::Bytes>{test::hexBytes(key)}),
                /*seed=*/1);
            poller.submitCommand({}, 1, FetchMembers{"10.0.0.1"});
            auto streams = acceptDials(poller);
            ASSERT_EQ(streams.size(), 1u);
            poller.streamData({}, streams[0].id, test::hexBytes(vector.at("stream_hex")));
            for (int i = 0; i < 10; ++i) {
                for (const auto& guess : acceptDials(poller)) {
                    poller.streamEnded({}, guess.id);
                }
            }
            const MemberViewRef view = takeView(poller);
            if (vector.at("nodes").empty()) {
                EXPECT_EQ(view, nullptr);
                continue;
            }
            ASSERT_NE(view, nullptr);
            EXPECT_FALSE(view->partial) << view->reason;
            EXPECT_EQ(view->rows.size(), vector.at("nodes").size());
            EXPECT_EQ(view->encrypted, !key.empty());
            ++read;
        }
    }
    EXPECT_GE(read, 4);
}

TEST(TcpRequest, DialsIpv4AndIpv6) {
    for (const char* text : {"[2001:db8::7]:8301", "10.0.0.7:8301"}) {
        Poller poller({}, {}, /*seed=*/1);
        poller.submitCommand({}, 1, FetchMembers{text});
        const auto streams = acceptDials(poller);
        ASSERT_EQ(streams.size(), 1u);
        EXPECT_EQ(streams[0].to.toString(), text);
        const base::Endpoint address = streams[0].to;
        const wire::PushNodeState self{"self", address.ip.bytes(), address.port, {}, 1, 0, {}};
        poller.streamData({}, streams[0].id, wire::encodePushPull(false, std::span(&self, 1), {}));
        for (const auto& guess : acceptDials(poller)) {
            poller.streamEnded({}, guess.id);
        }
        const MemberViewRef view = takeView(poller);
        ASSERT_NE(view, nullptr);
        EXPECT_EQ(view->expectedName, "self");
        EXPECT_EQ(view->rows[0].identity->address(), address);
    }
}

}  // namespace
}  // namespace swimscope::poller
