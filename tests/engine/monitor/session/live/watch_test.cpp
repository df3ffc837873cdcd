#include <gmock/gmock.h>

#include "engine/common/base/redactor.h"
#include "engine/node/app_protocols/serf/serf_codec.h"
#include "tests/engine/monitor/session/live/laptop.h"

namespace swimscope::session {
namespace {

/// Returns every state of every sampled broadcast, as "TYPE CONTENT TRANSMITS/LIMIT".
Texts listSampledBroadcasts(const Laptop& laptop) {
    Texts texts;
    for (const auto& sample : laptop.all<events::LocalNodeSample>()) {
        for (const events::QueuedBroadcast& each : sample.queue) {
            texts.insert(each.type + " " + each.content.english() + " " +
                         std::to_string(each.transmits) + "/" + std::to_string(each.transmitLimit));
        }
    }
    return texts;
}

TEST(Watch, SamplesTheQueueOnlyOnRequest) {
    Laptop laptop;
    laptop.join();
    laptop.execute(BroadcastCommand{base::toBytes("before")});
    EXPECT_TRUE(laptop.all<events::LocalNodeSample>().empty());

    laptop.host.submit(WatchCommand{.localNode = true});
    laptop.execute(BroadcastCommand{base::toBytes("hello")});
    laptop.execute(SetMetaCommand{base::toBytes("new")});
    laptop.cluster.runFor(5s);
    const Texts sampled = listSampledBroadcasts(laptop);
    EXPECT_THAT(sampled, testing::Contains("user hello 0/4"));
    EXPECT_THAT(sampled, testing::Contains(testing::MatchesRegex(".* [1-3]/4")));
    EXPECT_THAT(sampled, testing::Contains(testing::StartsWith("alive laptop, incarnation")));
    const auto samples = laptop.all<events::LocalNodeSample>();
    EXPECT_EQ(samples.back().queueSize, 0U);
    EXPECT_EQ(samples.back().gossipInterval, 200ms);

    laptop.cluster.runFor(5s);
    laptop.host.submit(WatchCommand{});
    laptop.execute(BroadcastCommand{base::toBytes("after")});
    EXPECT_EQ(laptop.all<events::LocalNodeSample>().size(), samples.size());
}

TEST(Watch, CountsTheMessagesBeyondTheSample) {
    Laptop laptop;
    laptop.settings.seeds.clear();
    laptop.start();
    for (int i = 0; i < 80; ++i) {
        laptop.host.submit(BroadcastCommand{base::toBytes(std::to_string(i))});
    }
    laptop.host.submit(WatchCommand{.localNode = true});
    laptop.cluster.runFor(1s);
    const auto sample = laptop.all<events::LocalNodeSample>().at(0);
    EXPECT_EQ(sample.queue.size(), events::kMaxSampledBroadcasts);
    EXPECT_EQ(sample.queueSize, 81U) << "including the node's alive message";
}

TEST(Watch, ShowsSerfQueuesWithoutKeys) {
    const base::Bytes known = base::toBytes("secret-of-watch!");
    base::registerKeys({&known, 1});
    Laptop laptop;
    laptop.settings.seeds.clear();
    laptop.settings.app = "serf";
    laptop.start();
    laptop.host.submit(WatchCommand{.localNode = true});
    Program sender("", "");
    sender.start(laptop.cluster);
    app_protocols::SerfQuery install;
    install.ltime = 5;
    install.name = "_serf_install-key";
    install.payload = base::toBytes("secret-not-known");
    for (const base::Bytes& message :
         {encode(install), encode(app_protocols::SerfUserEvent{5, "deploy", base::toBytes("v2")}),
          encode(app_protocols::SerfUserEvent{6, "leak", known})}) {
        sender.submit(
            laptop.cluster,
            swim::SendToAddress{laptop.all<events::SessionStarted>().at(0).address, message});
    }
    laptop.cluster.runFor(1s);
    const Texts sampled = listSampledBroadcasts(laptop);
    EXPECT_THAT(sampled, testing::Contains(testing::StartsWith("user event deploy: v2")));
    EXPECT_THAT(sampled,
                testing::Contains(testing::StartsWith("user event leak: (gossip keys, withheld)")));
    EXPECT_THAT(sampled, testing::Contains(testing::StartsWith("query (gossip keys, withheld)")));
    EXPECT_THAT(sampled, testing::Each(testing::Not(testing::HasSubstr("secret"))));
}

/// Returns the nodes that a session pings in the 3 s after it receives `unmeasuredNodes`.
std::vector<std::string> listPingsAfterWatch(AccessMode mode, bool isPaused,
                                             const std::vector<std::string>& unmeasuredNodes) {
    sim::ClusterOptions options = smallCluster();
    options.nodes = 100;
    options.hasShortNames = true;
    Laptop laptop(options);
    laptop.settings.mode = mode;
    laptop.settings.allowAnySubnet = true;
    laptop.settings.alwaysPing = true;
    laptop.start();
    laptop.cluster.runFor(10s);
    laptop.execute(SetPollingCommand{.paused = isPaused});
    laptop.host.records.clear();
    laptop.host.submit(WatchCommand{.unmeasuredNodes = unmeasuredNodes});
    laptop.cluster.runFor(3s);
    std::vector<std::string> pinged;
    for (const auto& ping : laptop.all<poller::PingCompleted>()) {
        if (!ping.viaTcp) {
            pinged.push_back(ping.node);
        }
    }
    return pinged;
}

TEST(Watch, PingsUnmeasuredNodesFirstAtTheSameRate) {
    const std::vector<std::string> visible{"n97", "n8", "n71", "n85"};
    const auto pinged = listPingsAfterWatch(AccessMode::Observe, false, visible);
    for (const std::string& name : visible) {
        EXPECT_THAT(pinged, testing::Contains(name));
    }
    EXPECT_EQ(pinged.size(), listPingsAfterWatch(AccessMode::Observe, false, {}).size());
    EXPECT_THAT(listPingsAfterWatch(AccessMode::Join, false, {"laptop", "unknown", "n97", "n8"}),
                testing::ElementsAre("n97", "n8"));
    EXPECT_TRUE(listPingsAfterWatch(AccessMode::ObserveTcp, false, visible).empty());
    EXPECT_TRUE(listPingsAfterWatch(AccessMode::Observe, true, visible).empty());
}

}  // namespace
}  // namespace swimscope::session
