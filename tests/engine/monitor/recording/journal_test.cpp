// Tests the journal of simulated sessions, and that every source returns the same entries.
#include <filesystem>
#include <random>
#include <set>

#include <gtest/gtest.h>

#include "engine/monitor/session/remote/stream_follower.h"
#include "tests/support/feed_source.h"
#include "tests/support/recorded_cluster.h"

namespace swimscope::recording::journal_test {
namespace {

using namespace std::chrono_literals;
using events::AccessMode;
using events::JournalEntry;
using Feed = std::vector<events::FeedRecord>;

/// Returns the entries that a front end shows by default.
std::vector<JournalEntry> listEntries(const Feed& feed) {
    std::vector<JournalEntry> entries;
    for (const events::FeedRecord& record : feed) {
        if (const auto* history = record.as<events::JournalHistory>()) {
            entries.insert(entries.begin(), history->entries->begin(), history->entries->end());
        } else if (const auto* entry = record.as<JournalEntry>(); entry && !entry->isRoutine) {
            entries.push_back(*entry);
        }
    }
    return entries;
}

std::string formatRows(const Feed& feed) {
    std::string rows;
    for (const JournalEntry& entry : listEntries(feed)) {
        rows +=
            std::to_string(entry.id) + " " + std::to_string(base::toUnixMilliseconds(entry.time)) +
            " " + describeKind(entry.kind).name + " " + entry.subject() + " | " +
            entry.text.english() + " | " + entry.source.english() + " | " + entry.callback + "\n";
    }
    return rows;
}

/// A session that is recorded and streamed to a remote client.
class SessionJournal : public testing::TestWithParam<AccessMode>, public EntrySink {
protected:
    explicit SessionJournal(sim::ClusterOptions options = test::RecordedCluster::makeOptions(6))
        : cluster(std::move(options)) {}

    void SetUp() override {
        follower.beginConnection({});
        stream({{}, {}, Keyframe{}});
        host.entrySink = this;
        session::LiveSettings settings = host.makeSettings(GetParam());
        settings.seeds = {cluster.addressOf(1).toString()};
        settings.allowAnySubnet = true;
        ASSERT_TRUE(host.start(settings));
        cluster.runFor(20s);
    }

    ~SessionJournal() override { std::filesystem::remove_all(folder); }

    void add(Entry entry) override {
        stream(entry);
        writer->add(std::move(entry));
    }

    void stream(const Entry& entry) {
        base::Bytes block;
        encoder.encode(entry, block);
        EXPECT_TRUE(follower.applyBlock(block, entry.wallTime));
    }

    /// Each fault has its own segment.
    void inject(const sim::Fault& fault, base::Duration time = 25s) {
        writer->add({cluster.now(), now(), Keyframe{}});
        ASSERT_TRUE(cluster.apply(fault));
        cluster.runFor(time);
        writer->commit();
    }

    base::WallTime now() const { return host.clocksAt(cluster.now()).wall; }
    Feed live() const { return test::buildFeed(host.records); }
    bool isJoined() const { return GetParam() == AccessMode::Join; }

    /// Returns the kinds and callbacks of the membership entries.
    std::string summarize() const {
        std::string text;
        for (const JournalEntry& entry : listEntries(live())) {
            if (entry.category() == events::JournalCategory::Members) {
                text += describeKind(entry.kind).name +
                        (entry.callback.empty() ? "" : ":" + entry.callback) + " ";
            }
        }
        return text;
    }

    std::ptrdiff_t count(events::JournalKind kind) const {
        return std::ranges::count(listEntries(live()), kind, &JournalEntry::kind);
    }

    const std::string folder =
        testing::TempDir() + "swimscope-journal-" + std::to_string(std::random_device()());
    std::optional<SessionWriter> writer{RecordingSettings{.folder = folder}};
    SegmentEncoder encoder{/*includePayloads=*/true, SegmentEncoder::Purpose::Stream};
    session::remote::StreamFollower follower{{}, /*isAttached=*/false, nullptr, {}};
    sim::Cluster cluster;
    session::SimulatedHost host{cluster};
};

TEST_P(SessionJournal, AnExportWithPayloadsChangesNothingElse) {
    inject(sim::Kill{3});
    for (const char* text : {"kept", "no longer in memory"}) {
        host.submit(session::SendCommand{"n-0002", base::toBytes(std::string_view(text))});
    }
    cluster.runFor(5s);
    inject(sim::LeaveGracefully{4});
    const std::string path = writer->state().location;
    writer.reset();
    const auto listMessages = [](const Feed& feed) {
        std::map<events::MessageId, events::MessageRecord> messages;
        for (const events::FeedRecord& record : feed) {
            if (const auto* message = record.as<events::MessageRecord>()) {
                messages[message->id] = *message;
            }
        }
        return messages;
    };
    const events::MessageRecord kept = listMessages(live()).begin()->second;
    const std::string exported = folder + "/export.swimscope";
    ASSERT_TRUE(
        (*StoreReader::open(path))->exportRange({{}, now()}, exported, {{kept.id, kept.payload}}));

    const auto play = [this](const std::string& file) {
        Feed feed;
        EXPECT_TRUE(Replayer(**StoreReader::open(file)).play(now(), [&](const auto& record) {
            feed.push_back(record);
        }));
        return feed;
    };
    const Feed original = play(path);
    const Feed copy = play(exported);
    EXPECT_EQ(copy.size(), original.size());
    EXPECT_EQ(formatRows(copy), formatRows(original));
    auto expected = listMessages(original);
    ASSERT_EQ(expected.size(), 2u);
    ASSERT_EQ(expected.at(kept.id).omitted, 4u);
    expected.at(kept.id).payload = kept.payload;
    expected.at(kept.id).omitted = 0;
    EXPECT_TRUE(listMessages(copy) == expected);
    EXPECT_FALSE((*StoreReader::open(path))->readInfo()->hasPayloads);
    EXPECT_TRUE((*StoreReader::open(exported))->readInfo()->hasPayloads);
}

TEST_P(SessionJournal, EverySourceHasTheSameEntries) {
    inject(sim::AddHost{});
    inject(sim::SetMeta{2, app_protocols::encodeTagMap({{"role", "db"}})});
    inject(sim::Kill{3});
    const base::WallTime middle = now() - 1ms;
    const std::string earlierRows = formatRows(live());
    inject(sim::LeaveGracefully{4});
    const std::string rows = formatRows(live());
    EXPECT_EQ(summarize(), isJoined() ? "clusterJoined:Join joined:NotifyJoin updated:NotifyUpdate "
                                        "suspected died:NotifyLeave left:NotifyLeave "
                                      : "joined updated suspected died left ")
        << rows;
    EXPECT_EQ(formatRows(test::buildFeed(follower.takeEvents())), rows);

    const std::string path = writer->state().location;
    EXPECT_EQ(formatRows(Replayer(**StoreReader::open(path)).seek(middle)->records), earlierRows);
    writer.reset();
    const std::string exported = folder + "/export.swimscope";
    ASSERT_TRUE((*StoreReader::open(path))->exportRange({{}, now()}, exported));
    for (const std::string& file : {path, exported}) {
        const auto store = *StoreReader::open(file);
        EXPECT_EQ(formatRows(Replayer(*store).seek(now())->records), rows);
        Feed played;
        EXPECT_TRUE(
            Replayer(*store).play(now(), [&](const auto& record) { played.push_back(record); }));
        EXPECT_EQ(formatRows(played), rows);
    }

    writer.emplace(RecordingSettings{.file = path});
    inject(sim::Kill{5});
    EXPECT_EQ(formatRows({{.value = writer->takeJournalHistory().value()}}), rows)
        << "after a restart";
    writer->reconfigure({.file = path}, /*clear=*/true);
    inject(sim::Kill{6});
    EXPECT_TRUE(writer->takeJournalHistory().value().entries->empty());
}

TEST_P(SessionJournal, EachOfRepeatedDeathsIsOneEntry) {
    for (int deaths = 1; deaths <= 3; ++deaths) {
        inject(sim::Kill{3}, deaths * 25s);
        EXPECT_EQ(count(events::JournalKind::Died), deaths) << formatRows(live());
        inject(sim::Restart{3}, 15s);
        EXPECT_EQ(count(events::JournalKind::Joined) + count(events::JournalKind::Recovered),
                  deaths)
            << formatRows(live());
    }
}

TEST_P(SessionJournal, EachRefutedSuspicionHasTwoEntries) {
    for (int pause = 0; pause < 4; ++pause) {
        inject(sim::Pause{3}, 4s);
        inject(sim::Resume{3});
    }
    EXPECT_GE(count(events::JournalKind::Suspected), 2) << formatRows(live());
    EXPECT_LE(count(events::JournalKind::Suspected), 4) << formatRows(live());
    EXPECT_EQ(count(events::JournalKind::Refuted), count(events::JournalKind::Suspected))
        << formatRows(live());
}

TEST_P(SessionJournal, ChangeOfTheModeNeitherRepeatsNorHidesADeath) {
    inject(sim::Kill{3});
    host.submit(session::SetModeCommand{isJoined() ? AccessMode::Observe : AccessMode::Join});
    cluster.runFor(20s);
    inject(sim::Kill{4}, 40s);
    EXPECT_EQ(count(events::JournalKind::Died), 2) << formatRows(live());
}

TEST_P(SessionJournal, PartitionIsNoRecovery) {
    host.separateLocalNode({5, 6});
    inject(sim::Partition{{{1, 2, 3, 4}, {5, 6}}}, 2min);
    EXPECT_GT(count(events::JournalKind::FindingBegan), 0);
    EXPECT_EQ(count(events::JournalKind::Recovered) + count(events::JournalKind::DisputeEnded), 0)
        << formatRows(live());
}

TEST_P(SessionJournal, LastStatusHasTheLeaveOfTheLocalNode) {
    host.finish();
    cluster.runFor(10s);
    EXPECT_EQ(follower.status().counts.alive, 6u);
    EXPECT_EQ(follower.status().counts.left, isJoined() ? 1u : 0u);
}

TEST_P(SessionJournal, MembershipEntryDoesNotRepeatItsNode) {
    inject(sim::AddHost{});
    inject(sim::SetMeta{2, app_protocols::encodeTagMap({{"role", "db"}})});
    inject(sim::Kill{3});
    inject(sim::Restart{3});
    inject(sim::LeaveGracefully{4});
    for (const JournalEntry& entry : listEntries(live())) {
        if (entry.category() == events::JournalCategory::Members && !entry.node().empty()) {
            EXPECT_EQ(entry.text.english().find(entry.node()), std::string::npos)
                << entry.text.english();
        }
    }
}

/// A cluster of four racks.
class RackJournal : public SessionJournal {
protected:
    static constexpr sim::HostId kRackSize = 40;

    RackJournal() : SessionJournal(makeOptions()) {}

    static sim::ClusterOptions makeOptions() {
        sim::ClusterOptions options = test::RecordedCluster::makeOptions(3 * kRackSize);
        options.meta = [](sim::HostId id) {
            return app_protocols::encodeTagMap(
                {{"rack", "r" + std::to_string((id - 1) / kRackSize)}});
        };
        return options;
    }

    /// Applies the fault to the second rack, and returns the entries that follow.
    template <typename Fault>
    Feed injectIntoRack(base::Duration time) {
        const std::ptrdiff_t start = std::ssize(live());
        for (sim::HostId id = kRackSize + 1; id <= 2 * kRackSize; ++id) {
            EXPECT_TRUE(cluster.apply(Fault{id}));
        }
        cluster.runFor(time);
        writer->commit();
        const Feed feed = live();
        return {feed.begin() + start, feed.end()};
    }

    /// Kills the second rack, and runs until a death has been shown that no summary lists yet.
    void failRackUntilASummaryIsPending() {
        injectIntoRack<sim::Kill>(0s);
        for (int step = 0; step < 120 && listShownDeaths() == listDeaths(live()); ++step) {
            cluster.runFor(500ms);
        }
        ASSERT_NE(listShownDeaths(), listDeaths(live()));
    }

    /// Returns the nodes with an entry of their death, including the routine entries.
    std::multiset<std::string> listShownDeaths() const {
        std::multiset<std::string> nodes;
        for (const events::FeedRecord& record : live()) {
            const auto* entry = record.as<JournalEntry>();
            if (entry && entry->kind == events::JournalKind::Died && entry->count > 0) {
                nodes.insert(entry->node());
            }
        }
        return nodes;
    }

    static std::multiset<std::string> listDeaths(const Feed& feed) {
        std::multiset<std::string> nodes;
        for (const JournalEntry& entry : listEntries(feed)) {
            if (entry.state == swim::State::Dead) {
                nodes.insert(entry.nodes.begin(), entry.nodes.end());
            }
        }
        return nodes;
    }

    std::multiset<std::string> listRecordedDeaths() {
        writer->finish();
        const auto store = *StoreReader::open(writer->state().location);
        return listDeaths(Replayer(*store).seek(now())->records);
    }
};

TEST_P(RackJournal, FailsInAboutTenRowsThatRecordAllNodes) {
    const Feed failure = injectIntoRack<sim::Kill>(50s);
    EXPECT_LE(listEntries(failure).size(), 12u) << formatRows(failure);
    EXPECT_NE(formatRows(failure).find("40 nodes down: all of rack=r1"), std::string::npos)
        << formatRows(failure);

    const auto deaths = std::ranges::count_if(failure, [](const events::FeedRecord& record) {
        const auto* entry = record.as<JournalEntry>();
        return entry && entry->kind == events::JournalKind::Died && entry->count > 0;
    });
    EXPECT_EQ(deaths, 40) << "scripts get each death";

    const auto store = *StoreReader::open(writer->state().location);
    const Feed replayed = Replayer(*store).seek(now())->records;
    std::set<std::string> recorded;
    for (const JournalEntry& entry : listEntries(replayed)) {
        if (entry.state == swim::State::Dead) {
            recorded.insert(entry.nodes.begin(), entry.nodes.end());
        }
    }
    EXPECT_EQ(recorded.size(), 40u) << formatRows(replayed);

    const Feed recovery = injectIntoRack<sim::Restart>(50s);
    // Each node recovers, restarts and is disputed for a while.
    EXPECT_LT(listEntries(recovery).size(), kRackSize) << formatRows(recovery);
    EXPECT_EQ(count(events::JournalKind::IncidentResolved), 1) << formatRows(recovery);

    std::set<std::string> awaitingSummary;
    for (const events::FeedRecord& record : recovery) {
        const auto* entry = record.as<JournalEntry>();
        if (!entry) {
            continue;
        }
        if (entry->kind == events::JournalKind::IncidentResolved) {
            EXPECT_TRUE(awaitingSummary.empty()) << formatRows(recovery);
        } else if (entry->kind == events::JournalKind::Restarted && entry->isRoutine) {
            awaitingSummary.insert(entry->node());
        } else if (entry->text.english().starts_with("Also restarted")) {
            awaitingSummary.clear();
        }
    }

    const std::ptrdiff_t earlierDeaths = count(events::JournalKind::Died);
    inject(sim::Kill{3}, 45s);
    EXPECT_EQ(count(events::JournalKind::Died), earlierDeaths + 1) << "a single death has its row";
}

TEST_P(RackJournal, ExitRecordsEachShownDeath) {
    failRackUntilASummaryIsPending();
    host.finish();
    cluster.runFor(10s);
    ASSERT_TRUE(host.hasEnded());
    EXPECT_EQ(listRecordedDeaths(), listShownDeaths());
}

TEST_P(RackJournal, ClientSummarizesWhatALostEngineHasNot) {
    failRackUntilASummaryIsPending();
    follower.endConnection();
    EXPECT_EQ(listDeaths(test::buildFeed(follower.takeEvents())), listShownDeaths());
}

TEST_P(RackJournal, ClientRepeatsNoSummaryOfALostEngine) {
    injectIntoRack<sim::Kill>(50s);
    injectIntoRack<sim::Restart>(50s);
    host.finish();
    cluster.runFor(10s);
    follower.takeEvents();
    follower.finishJournal();
    EXPECT_EQ(formatRows(test::buildFeed(follower.takeEvents())), "");
}

TEST_P(RackJournal, LosesPowerInAboutTenRows) {
    for (sim::HostId id = kRackSize + 1; id <= 2 * kRackSize; ++id) {
        ASSERT_TRUE(cluster.apply(sim::SetLoss{{id}, 1}));
    }
    const Feed failure = injectIntoRack<sim::Kill>(70s);
    EXPECT_LE(listEntries(failure).size(), 15u) << formatRows(failure);
    EXPECT_NE(formatRows(failure).find("rack=r1"), std::string::npos) << formatRows(failure);
}

INSTANTIATE_TEST_SUITE_P(Modes, RackJournal, testing::Values(AccessMode::Observe, AccessMode::Join),
                         [](const auto& mode) { return events::accessModeName(mode.param); });
INSTANTIATE_TEST_SUITE_P(Modes, SessionJournal,
                         testing::Values(AccessMode::Observe, AccessMode::Join),
                         [](const auto& mode) { return events::accessModeName(mode.param); });

}  // namespace
}  // namespace swimscope::recording::journal_test
