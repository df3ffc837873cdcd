#include "engine/monitor/session/remote/stream_follower.h"

#include <deque>
#include <filesystem>
#include <random>
#include <tuple>

#include <gtest/gtest.h>

#include "engine/monitor/session/remote/entry_feed.h"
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

TEST(StreamFollower, WaitsUntilTheEnginePollsTheRestoredNodes) {
    const recording::RecordingSettings history{.folder = testing::TempDir() + "swimscope-late-" +
                                                         std::to_string(std::random_device()())};
    test::RecordedCluster earlier(5);
    earlier.connect(history);
    earlier.run(20s);
    ASSERT_TRUE(earlier.cluster.apply(sim::Partition{{{1, 2, 3}, {4, 5}}}));
    earlier.run(2min);
    earlier.kill();

    EntryFeed feed;
    const auto subscription = feed.subscribe();
    SimulatedHost host(earlier.cluster);
    host.setAddress(base::IpAddress::v4(10, 9, 0, 2));
    host.isRemote = true;
    host.entrySink = &feed;
    LiveSettings settings = host.makeSettings(AccessMode::Observe);
    settings.seeds = {earlier.cluster.addressOf(1).toString()};
    settings.allowAnySubnet = true;
    ASSERT_TRUE(host.start(settings));
    StreamFollower follower(history, /*isAttached=*/false, nullptr, host.bootTime);
    follower.beginConnection(host.bootTime);
    recording::SegmentEncoder encoder(true, recording::SegmentEncoder::Purpose::Stream);
    for (int batch = 0; batch < 100; ++batch) {
        earlier.cluster.runFor(kBatchInterval);
        const auto entries = feed.take(*subscription);
        base::Bytes block;
        for (const recording::Entry& entry : *entries) {
            encoder.encode(entry, block);
        }
        EXPECT_TRUE(follower.applyBlock(block, earlier.now()));
        if (const auto restored = follower.takeLateHistory()) {
            host.restore(*restored);
        }
    }
    std::filesystem::remove_all(history.folder);
    const auto reported = listFindingEvents(follower.takeEvents());
    EXPECT_FALSE(reported.empty());
    for (const auto& [at, kind, finding] : reported) {
        EXPECT_EQ(finding.id, earlier.hosts[0]->status().findings.at(0).id);
        EXPECT_TRUE(finding.isAlarm());
    }
}

TEST(StreamFollower, KeepsTheHistoryIfTheConnectionBreaksBeforeTheFirstStatus) {
    const recording::RecordingSettings history{.folder = testing::TempDir() + "swimscope-break-" +
                                                         std::to_string(std::random_device()())};
    test::RecordedCluster earlier(5);
    earlier.connect(history);
    earlier.run(20s);
    earlier.kill();

    StreamFollower follower(history, /*isAttached=*/false, nullptr, earlier.now());
    follower.beginConnection(earlier.now());
    recording::SegmentEncoder encoder(true, recording::SegmentEncoder::Purpose::Stream);
    base::Bytes block;
    encoder.encode({{}, {}, recording::Keyframe{}}, block);
    const poller::FetchSucceeded fetch{earlier.hosts[0]->status().matrix.view(0)};
    encoder.encode({{}, {}, diagnosis::Input(fetch)}, block);
    ASSERT_TRUE(follower.applyBlock(block, earlier.now()));
    follower.endConnection();
    std::filesystem::remove_all(history.folder);

    EXPECT_EQ(follower.beginConnection(earlier.now()).members.size(), 5U);
}

TEST(StreamFollower, FindingContinuesAcrossAReconnection) {
    sim::Cluster cluster(test::RecordedCluster::makeOptions(5));
    const base::WallTime start(std::chrono::years(55));
    const auto wallNow = [&] { return start + cluster.now().time_since_epoch(); };
    StreamFollower follower({}, /*isAttached=*/false, nullptr, start);
    std::vector<events::EventRecord> records;
    // The simulator cannot detach a host.
    std::deque<SimulatedHost> hosts;
    std::deque<EntryFeed> feeds;
    const auto connectFor = [&](base::Duration duration) {
        SimulatedHost& host = hosts.emplace_back(cluster);
        host.setAddress(base::IpAddress::v4(10, 9, 0, static_cast<std::uint8_t>(hosts.size())));
        host.bootTime = start;
        host.isRemote = true;
        host.entrySink = &feeds.emplace_back();
        const auto subscription = feeds.back().subscribe();
        LiveSettings settings = host.makeSettings(AccessMode::Observe);
        settings.seeds = {cluster.addressOf(1).toString()};
        settings.allowAnySubnet = true;
        // The clock of a simulated engine does not start at zero, so the follower's does not run.
        host.context.history = follower.beginConnection(start);
        ASSERT_TRUE(host.start(settings));
        recording::SegmentEncoder encoder(true, recording::SegmentEncoder::Purpose::Stream);
        for (const base::Instant end = cluster.now() + duration; cluster.now() < end;) {
            cluster.runFor(kBatchInterval);
            const auto entries = feeds.back().take(*subscription);
            base::Bytes block;
            for (const recording::Entry& entry : *entries) {
                encoder.encode(entry, block);
            }
            ASSERT_TRUE(follower.applyBlock(block, wallNow()));
            if (const auto restored = follower.takeLateHistory()) {
                host.restore(*restored);
            }
        }
        host.entrySink = nullptr;
        follower.endConnection();
        std::ranges::move(follower.takeEvents(), std::back_inserter(records));
    };
    ASSERT_TRUE(cluster.apply(sim::Kill{3}));
    connectFor(40s);
    const std::size_t firstCount = records.size();
    const auto first = listFindingEvents(records);
    ASSERT_FALSE(first.empty());
    connectFor(20s);

    for (const auto& [at, kind, finding] :
         listFindingEvents(std::span(records).subspan(firstCount))) {
        EXPECT_EQ(kind, diagnosis::FindingEvent::Kind::Changed) << finding.text.english();
    }
    std::size_t statusCount = 0;
    for (const events::EventRecord& record : std::span(records).subspan(firstCount)) {
        if (const auto* updated = std::get_if<events::StatusEvaluated>(&record.event)) {
            ++statusCount;
            EXPECT_EQ(updated->status->counts.alive, 4U);
            ASSERT_EQ(updated->status->findings.size(), 1U);
            EXPECT_TRUE(std::ranges::any_of(first, [&](const auto& event) {
                return std::get<2>(event).id == updated->status->findings[0].id;
            }));
        }
    }
    EXPECT_GT(statusCount, 1U);
}

}  // namespace
}  // namespace swimscope::session::remote
