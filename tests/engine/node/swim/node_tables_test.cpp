#include <gtest/gtest.h>

#include "engine/common/base/random.h"
#include "engine/node/swim/membership/member_table.h"
#include "tests/engine/node/swim/test_cluster.h"

namespace swimscope::swim {
namespace {

std::shared_ptr<SharedPools> makeTableExchangePools() {
    auto pools = std::make_shared<SharedPools>(IdentityPool::Retention::Always);
    pools->directTableExchange = true;
    return pools;
}

/// Runs joins, gossip, a failure, an update and a leave. Compression is off so that a push/pull
/// counts as the same number of bytes whether it is encoded or passed directly as a member table.
struct Scenario {
    VirtualNetwork network;
    std::vector<Host*> hosts;

    explicit Scenario(std::shared_ptr<SharedPools> pools) {
        network.pools = std::move(pools);
        for (const char* name : {"a", "b", "c", "d", "e"}) {
            HostConfig config = namedConfig(name);
            config.options.enableCompression = false;
            config.meta = name;
            hosts.push_back(&network.add(config));
            hosts.back()->delegate.state = base::toBytes(std::string_view(name));
            network.join(*hosts.back(), *hosts.front());
        }
        network.run(20s);
        network.kill(*hosts[2]);
        network.run(10s);
        hosts[1]->delegate.meta = base::toBytes(std::string_view("changed"));
        network.submit(*hosts[1], UpdateNode{});
        network.run(20s);
        network.submit(*hosts[3], Leave{});
        network.run(40s);
    }
    /// Returns the time and type of every event on every host.
    std::vector<std::pair<base::Instant, std::size_t>> eventTimeline() const {
        std::vector<std::pair<base::Instant, std::size_t>> all;
        for (const Host* host : hosts) {
            for (const auto& [when, event] : host->log) {
                all.emplace_back(when, event.index());
            }
        }
        return all;
    }
};

TEST(NodeTables, TableExchangeMatchesByteExchange) {
    const Scenario tables(makeTableExchangePools());
    const Scenario bytes(std::make_shared<SharedPools>(IdentityPool::Retention::Always));
    EXPECT_GT(tables.hosts[0]->node->counters().pushPullTimes.count, 1u);
    EXPECT_EQ(tables.eventTimeline(), bytes.eventTimeline());
    for (std::size_t i = 0; i < tables.hosts.size(); ++i) {
        EXPECT_EQ(tables.hosts[i]->delegate.merged, bytes.hosts[i]->delegate.merged) << i;
        EXPECT_EQ(tables.hosts[i]->node->counters().streamBytesOut,
                  bytes.hosts[i]->node->counters().streamBytesOut)
            << i;
        EXPECT_EQ(tables.hosts[i]->node->counters().streamBytesIn,
                  bytes.hosts[i]->node->counters().streamBytesIn)
            << i;
    }
}

struct TwoNodes {
    VirtualNetwork network;
    Host* a = nullptr;
    Host* b = nullptr;

    explicit TwoNodes(HostConfig first, HostConfig second) {
        network.pools = makeTableExchangePools();
        a = &network.add(std::move(first));
        b = &network.add(std::move(second));
    }
    bool joined() {
        const CommandId id = network.join(*a, *b);
        network.runUntil([&] { return a->result(id).has_value(); }, 60s);
        return a->result(id).has_value() && a->result(id)->ok;
    }
};

TEST(NodeTables, MergeVetoRejectsTable) {
    HostConfig config = namedConfig("b");
    config.options.vetoMerge = [](auto) { return "merge vetoed"; };
    TwoNodes two(namedConfig("a"), config);
    two.network.join(*two.a, *two.b);
    // Run only until node "b" rejects the merge. Node "a" has accepted the response and starts to
    // gossip, so a longer run would add "a" to the member list of "b" anyway.
    two.network.runUntil([&] { return two.b->hasEvent<PeerInputRejected>(); }, 30s);
    EXPECT_TRUE(two.b->hasEvent<PeerInputRejected>());
    EXPECT_FALSE(two.b->node->find("a"));
}

TEST(NodeTables, IncompatibleVersionsRejectTable) {
    HostConfig unusual = namedConfig("b");
    unusual.options.versions = {3, 5, 3, 0, 255, 0};
    TwoNodes two(namedConfig("a"), unusual);
    EXPECT_FALSE(two.joined());
    EXPECT_FALSE(two.a->node->find("b"));
}

TEST(NodeTables, LabelsAndKeysFallBackToBytes) {
    HostConfig first = namedConfig("a");
    first.label = "x";
    HostConfig second = namedConfig("b");
    second.label = "x";
    TwoNodes labeled(first, second);
    EXPECT_TRUE(labeled.joined());
    EXPECT_TRUE(labeled.b->node->find("a"));

    TwoNodes mismatched(first, namedConfig("b"));
    EXPECT_FALSE(mismatched.joined());
    EXPECT_FALSE(mismatched.b->node->find("a"));

    second.label = {};
    second.keys = {base::Bytes(16, 1)};
    TwoNodes keyed(namedConfig("a"), second);
    EXPECT_FALSE(keyed.joined());
    EXPECT_TRUE(keyed.b->hasEvent<PeerInputRejected>());
}

TEST(NodeTables, ReportsNameConflict) {
    TwoNodes two(namedConfig("a"), namedConfig("b"));
    ASSERT_TRUE(two.joined());
    two.network.kill(*two.a);
    HostConfig again = namedConfig("a");
    Host& second = two.network.add(again);
    two.network.join(second, *two.b);
    two.network.run(1s);
    EXPECT_TRUE(second.hasEvent<NameTaken>());
}

TEST(NodeTables, StartsFromExistingTable) {
    VirtualNetwork network;
    network.pools = makeTableExchangePools();
    const auto options = [](std::string name) {
        Options all = Options::preset(Timing::Local);
        all.name = std::move(name);
        all.advertise = {base::IpAddress::v4(10, 0, 0, 1), 7946};
        return all;
    };
    MemberTable table(network.pools);
    base::Random random(1);
    for (const char* name : {"a", "b", "c"}) {
        table.insert({name, options(name).advertise, {}, Versions{1, 5, 2, 0, 255, 0}}, 3,
                     State::Alive, base::Instant{}, random);
    }
    test::FakeDelegate delegate;
    Node node(options("b"), {}, delegate, 1, network.pools);
    node.start(base::Instant(5s), table);
    EXPECT_EQ(node.liveCount(), 3u);
    std::vector<Event> events;
    node.takeEvents(events);
    ASSERT_EQ(events.size(), 1u);
    EXPECT_EQ(std::get<NodeJoined>(events[0]).member.name(), "b");
    EXPECT_EQ(node.counters().queued, 0u);
    node.submitCommand(base::Instant(6s), 1, UpdateNode{});
    EXPECT_EQ(node.find("b")->incarnation, 4u);
}

}  // namespace
}  // namespace swimscope::swim
