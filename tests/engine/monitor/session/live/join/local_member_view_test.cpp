#include "engine/monitor/session/live/join/local_member_view.h"

#include <set>

#include <gtest/gtest.h>

#include "engine/monitor/session/limits.h"
#include "engine/node/wire/message_codec.h"
#include "tests/support/simulated_host.h"

namespace swimscope::session {
namespace {

TEST(LocalMemberView, BatchesJoinsAndSortsRowsByName) {
    swim::Options options;
    options.name = "us";
    options.advertise = {base::IpAddress::v4(10, 0, 0, 1), 7946};
    options.bulkEvents = true;
    app_protocols::AppNode node(options, {}, app_protocols::makePlainProtocol({}), /*seed=*/1);
    node.start({});
    std::vector<swim::Event> events;
    LocalMemberView table;
    std::set<std::string> names{"us"};
    base::Random random(/*seed=*/1);
    const auto versions = options.versions.bytes();
    for (int wave = 0; wave < 3; ++wave) {
        const std::size_t before = names.size();
        for (int i = 0; i < 500; ++i) {
            // Generate names that share prefixes, end in zero bytes or are prefixes of other names.
            std::string name(1 + random.nextBelow(24), 'a');
            name[random.nextBelow(name.size())] = "\0b\xff"[random.nextBelow(3)];
            names.insert(name);
            node.node().datagram(
                {}, options.advertise,
                wire::encoded(wire::Alive{1, name, options.advertise.ip.bytes(), 1, {}, versions}));
        }
        node.node().takeEvents(events);
        ASSERT_EQ(events.size(), 1u);
        EXPECT_EQ(std::get<swim::NodeJoinBatch>(events[0]).members.size(), names.size() - before);
        const poller::MemberViewRef view = table.makeView({}, node, {});
        EXPECT_TRUE(std::equal(view->rows.begin(), view->rows.end(), names.begin(), names.end(),
                               [](const poller::ViewRow& row, const std::string& name) {
                                   return row.name() == name;
                               }));
    }
}

TEST(LocalMemberView, EvaluatesLargeListImmediately) {
    LiveSettings settings;
    settings.autoStart = false;
    sim::Cluster cluster({});
    SimulatedHost host(cluster);
    EventOutbox outbox(host);
    CurrentSettings current(*checkSettings(settings));
    ClusterMonitor monitor({}, current, host, outbox);
    ASSERT_TRUE(monitor.poller().bind());
    swim::Options options;
    options.name = "us";
    options.advertise = {base::IpAddress::v4(127, 0, 0, 1), 1};
    monitor.attachLocalNode({}, options.name, options.advertise, {});
    app_protocols::AppNode node(options, {}, app_protocols::makePlainProtocol({}), /*seed=*/1);
    node.start({});
    for (std::size_t i = 0; i < kSmallCluster; ++i) {
        node.node().datagram({}, options.advertise,
                             wire::encoded(wire::Alive{1,
                                                       std::to_string(i),
                                                       options.advertise.ip.bytes(),
                                                       2,
                                                       {},
                                                       options.versions.bytes()}));
    }
    LocalMemberView view;
    view.handleChange({}, node.node().table());
    view.publish(base::Instant(kLocalViewInterval), node, monitor);
    EXPECT_EQ(monitor.analyzer().status().members.size(), kSmallCluster + 1);
}

TEST(LocalMemberView, SharesRowsUntilTableOrNodeChanges) {
    const auto startNode = [](const std::string& name) {
        swim::Options options;
        options.name = name;
        options.advertise = {base::IpAddress::v4(10, 0, 0, 1), 7946};
        auto node = std::make_unique<app_protocols::AppNode>(options, wire::Security(),
                                                             app_protocols::makePlainProtocol({}),
                                                             /*seed=*/1);
        node->start({});
        return node;
    };
    LocalMemberView table;
    auto node = startNode("us");
    const poller::MemberViewRef first = table.makeView({}, *node, {});
    EXPECT_EQ(&table.makeView({}, *node, {})->rows[0], &first->rows[0]);
    node = startNode("another");
    EXPECT_EQ(table.makeView({}, *node, {})->rows[0].name(), "another");
    node->submitCommand({}, 1, swim::UpdateNode{});
    EXPECT_EQ(table.makeView({}, *node, {})->rows[0].incarnation, 2u);
    EXPECT_EQ(first->rows[0].name(), "us");
}

}  // namespace
}  // namespace swimscope::session
