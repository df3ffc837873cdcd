#include "engine/session/remote/stream_follower.h"

#include <tuple>

#include <gtest/gtest.h>

#include "engine/session/remote/entry_feed.h"
#include "tests/support/recorded_cluster.h"

namespace swimscope::session::remote {
namespace {

using namespace std::chrono_literals;

/// Returns the time, kind and finding of each finding event.
template <typename Records>
auto listFindingEvents(const Records& records) {
    std::vector<std::tuple<base::Instant, diagnosis::FindingEvent::Kind, diagnosis::Finding>> all;
    for (const events::EventRecord& record : records) {
        if (const auto* event = std::get_if<diagnosis::FindingEvent>(&record.event)) {
            all.emplace_back(record.instant, event->kind, *event->finding);
        }
    }
    return all;
}

TEST(StreamFollower, ReportsTheFindingsOfTheEngine) {
    sim::Cluster cluster(test::RecordedCluster::makeOptions(6));
    EntryFeed feed;
    const auto fromStart = feed.subscribe();
    SimulatedHost host(cluster);
    host.entrySink = &feed;
    LiveSettings settings = host.makeSettings(AccessMode::Observe);
    settings.seeds = {cluster.addressOf(1).toString()};
    settings.allowAnySubnet = true;
    ASSERT_TRUE(host.start(settings));
    cluster.runFor(20s);
    ASSERT_TRUE(cluster.apply(sim::Kill{2}));
    cluster.runFor(40s);
    const auto fromMiddle = feed.subscribe();
    cluster.runFor(10s);
    host.submit(SetPollingCommand{.paused = true});
    ASSERT_TRUE(cluster.apply(sim::Kill{3}));
    cluster.runFor(30s);
    host.submit(SetPollingCommand{.paused = false});
    cluster.runFor(40s);
    const auto expected = listFindingEvents(host.records);
    ASSERT_EQ(host.status().findings.size(), 2U);

    const auto follow = [&](EntryFeed::Subscription& subscription, bool isAttached) {
        // The clock of this host is an hour ahead.
        StreamFollower follower({}, isAttached, nullptr, host.bootTime + 1h);
        follower.beginConnection(host.bootTime + 1h);
        recording::SegmentEncoder encoder(true, recording::SegmentEncoder::Purpose::Stream);
        const auto entries = feed.take(subscription);
        for (const recording::Entry& entry : *entries) {
            base::Bytes block;
            encoder.encode(entry, block);
            EXPECT_TRUE(follower.applyBlock(block, entry.wallTime + 1h));
        }
        return listFindingEvents(follower.takeEvents());
    };
    EXPECT_TRUE(follow(*fromStart, /*isAttached=*/false) == expected);

    const auto attached = follow(*fromMiddle, /*isAttached=*/true);
    ASSERT_GE(attached.size(), 2U);
    ASSERT_LE(attached.size(), expected.size());
    EXPECT_EQ(std::get<1>(attached[0]), diagnosis::FindingEvent::Kind::Restored);
    EXPECT_EQ(std::get<2>(attached[0]).id, std::get<2>(expected[0]).id);
    EXPECT_TRUE(std::equal(attached.rbegin(), attached.rend() - 1, expected.rbegin()));
}

}  // namespace
}  // namespace swimscope::session::remote
