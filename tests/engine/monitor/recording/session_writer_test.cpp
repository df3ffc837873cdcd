#include "engine/monitor/recording/session_writer.h"

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <random>

#include <gtest/gtest.h>

#include "engine/monitor/recording/store/history_folder.h"
#include "tests/support/file_size_limit.h"
#include "tests/support/recorded_cluster.h"

namespace swimscope::recording {
namespace {

using namespace std::chrono_literals;

class RecordedSession : public testing::Test, public test::RecordedCluster {
protected:
    RecordedSession() : RecordedCluster(5) { std::filesystem::create_directory(folder); }
    ~RecordedSession() override { std::filesystem::remove_all(folder); }

    Summary readAll() const { return *openReader()->readSummary({base::WallTime{}, now()}); }
    static bool hasEntry(const ReplayStep& step, events::JournalKind kind) {
        return std::ranges::any_of(step.records, [kind](const events::FeedRecord& record) {
            const auto* entry = record.as<events::JournalEntry>();
            return entry && entry->kind == kind;
        });
    }
    int countReplayedDeaths() const {
        int deaths = 0;
        const auto store = openReader();
        EXPECT_TRUE(Replayer(*store).play(now(), [&](const events::FeedRecord& record) {
            const auto* entry = record.as<events::JournalEntry>();
            if (entry && entry->kind == events::JournalKind::Died) {
                ++deaths;
            }
        }));
        return deaths;
    }
    /// Kills a node, and expects that the file has this death and all earlier ones, and ends now.
    void expectDeathIsSaved(sim::HostId host, std::size_t deaths) {
        ASSERT_TRUE(cluster.apply(sim::Kill{host}));
        run(50s);
        ASSERT_TRUE(writer->state().isPersistent) << writer->state().error.english();
        const auto store = openReader();
        const TimeRange extent = *store->readInfo()->extent;
        const auto end = now() + std::chrono::floor<std::chrono::seconds>(wallOffset);
        EXPECT_LE(std::chrono::abs(extent.until - end), 6s);
        EXPECT_EQ(std::ranges::count(store->readSummary(extent)->events,
                                     diagnosis::Change::Kind::Died, &SummaryEvent::kind),
                  static_cast<std::ptrdiff_t>(deaths));
        EXPECT_EQ(std::ranges::count(*store->readJournal(base::WallTime::max())->entries,
                                     events::JournalKind::Died, &events::JournalEntry::kind),
                  static_cast<std::ptrdiff_t>(deaths));
        Replayer replayer(*store);
        ASSERT_TRUE(replayer.seek(extent.until));
        EXPECT_GE(replayer.status()->counts.dead, 1u);
    }
    /// Starts a history of two segments that contains one death.
    void recordFirstDeath() {
        setWallOffset(kToday);
        connect({.folder = folder});
        run(10s);
        expectDeathIsSaved(3, 1);
        connect({.folder = folder});
        run(10s);
    }

    static constexpr std::chrono::days kToday{20'000};
    const std::string folder =
        testing::TempDir() + "swimscope-history-" + std::to_string(std::random_device()());
};

TEST_F(RecordedSession, ReconnectingContinuesTheHistoryAfterAGap) {
    connect({.folder = folder});
    run(20s);
    ASSERT_TRUE(writer->state().isPersistent) << writer->state().error.english();
    const base::WallTime killedAt = now();
    kill();
    cluster.runFor(60s);
    connect({.folder = folder});
    run(20s);

    EXPECT_EQ(listHistories(folder).size(), 1u);
    const Summary summary = readAll();
    ASSERT_EQ(summary.observed.size(), 2u);
    EXPECT_GE(summary.observed[0].until, killedAt - 2s);
    EXPECT_LE(summary.observed[0].until, killedAt);
    EXPECT_GE(summary.observed[1].from, killedAt + 60s);
}

TEST_F(RecordedSession, HealthyClusterIsEvaluatedLessOftenIfEvaluationsAreExpensive) {
    connect({});
    hosts.back()->readCpuTime = [time = base::Duration()]() mutable { return time += 2ms; };
    run(2min);
    int evaluations = 0;
    hosts.back()->onRecord = [&](const events::EventRecord& record) {
        evaluations += std::holds_alternative<events::StatusEvaluated>(record.event) ? 1 : 0;
    };
    run(100s);
    hosts.back()->onRecord = nullptr;

    EXPECT_GE(evaluations, 15);
    EXPECT_LE(evaluations, 45);
}

TEST_F(RecordedSession, SuspendAndPauseAreGaps) {
    connect({});
    run(20s);
    hosts.back()->suspend(2min, hosts.back()->address());
    run(40s);
    hosts.back()->submit(session::SetPollingCommand{.paused = true});
    run(10s);
    hosts.back()->submit(session::SetPollingCommand{.paused = false});
    run(20s);

    EXPECT_EQ(readAll().observed.size(), 3u);
}

TEST_F(RecordedSession, ACommandDuringALongPauseKeepsTheHistoryOnDisk) {
    connect({.folder = folder});
    run(20s);
    hosts.back()->submit(session::SetPollingCommand{.paused = true});
    run(40s);
    hosts.back()->submit(session::SetPollingCommand{.interval = 10s});
    run(20s);
    EXPECT_TRUE(writer->state().isPersistent) << writer->state().error.english();
    hosts.back()->submit(session::SetPollingCommand{.paused = false});
    run(20s);

    EXPECT_EQ(listHistories(folder).size(), 1u);
    EXPECT_EQ(readAll().observed.size(), 2u);
}

TEST_F(RecordedSession, SecondInstanceRecordsInMemory) {
    SessionWriter first({.file = folder + "/a.swimscope"});
    connect({.file = folder + "/a.swimscope"});
    run(10s);

    EXPECT_FALSE(writer->state().isPersistent);
    EXPECT_FALSE(writer->state().error.empty());
    EXPECT_EQ(readAll().nodes.size(), 5u);
}

TEST_F(RecordedSession, SecondInstanceDoesNotNameAFileInTheHistoryFolder) {
    connect({.folder = folder});
    run(10s);
    const std::string path = writer->state().location;
    writer->reconfigure({}, /*clear=*/false);
    const SessionWriter first({.file = path});
    writer->reconfigure({.folder = folder}, /*clear=*/false);
    run(20s);

    EXPECT_EQ(writer->state().error.english(),
              "Another Swimscope session is saving the history of this cluster.");
    EXPECT_TRUE(writer->state().isSavedElsewhere);
}

TEST_F(RecordedSession, SecondInstanceTakesOverWhenTheFirstQuits) {
    std::optional<SessionWriter> first(RecordingSettings{.file = folder + "/a.swimscope"});
    connect({.file = folder + "/a.swimscope"});
    run(10s);
    const RecordingState waiting = writer->state();
    run(70s);
    EXPECT_EQ(writer->state().generation, waiting.generation) << "a retry keeps the memory history";
    first.reset();
    run(70s);

    EXPECT_TRUE(writer->state().isPersistent);
    EXPECT_TRUE(writer->state().error.empty());
    EXPECT_GE(openReader()->readInfo()->extent->length(), 145s);
}

TEST_F(RecordedSession, SavingResumesAfterAFullDisk) {
    using Kind = diagnosis::Change::Kind;
    connect({.folder = folder});
    run(10s);
    ASSERT_TRUE(cluster.apply(sim::Kill{3}));
    run(50s);
    {
        const test::FileSizeLimit limit(1);
        ASSERT_TRUE(cluster.apply(sim::Kill{4}));
        run(80s);
    }
    ASSERT_FALSE(writer->state().isPersistent);
    run(70s);

    ASSERT_TRUE(writer->state().isPersistent);
    EXPECT_TRUE(writer->state().error.empty());
    EXPECT_EQ(listHistories(folder).size(), 1u);
    const Summary summary = readAll();
    EXPECT_EQ(summary.observed.size(), 1u);
    EXPECT_EQ(std::ranges::count(summary.events, Kind::Died, &SummaryEvent::kind), 2);
    EXPECT_EQ(countReplayedDeaths(), 2) << "no time is lost or replayed twice";
    const auto store = openReader();
    Replayer replayer(*store);
    ASSERT_TRUE(replayer.seek(now()));
    EXPECT_EQ(replayer.status()->counts.dead, 2u);
}

TEST_F(RecordedSession, ReportAndReplayAgreeAboutAnIncidentDuringAFullDisk) {
    // The second incident is in a segment that starts while the disk is full.
    for (const base::Duration delay : {0min, 10min}) {
        SCOPED_TRACE(delay.count());
        connect({.file = folder + "/" + std::to_string(delay.count())});
        run(10s);
        {
            const test::FileSizeLimit limit(1);
            run(delay + 10s);
            ASSERT_TRUE(cluster.apply(sim::Kill{3}));
            run(50s);
            ASSERT_TRUE(cluster.apply(sim::Restart{3}));
            run(90s);
        }
        run(40s);

        ASSERT_TRUE(writer->state().isPersistent);
        const Summary summary = readAll();
        ASSERT_FALSE(summary.findings.empty());
        for (const FindingSpan& span : summary.findings) {
            EXPECT_GE(span.time.from, summary.observed.back().from);
        }
        EXPECT_EQ(summary.observed.size(), delay == 0min ? 1u : 2u);
        EXPECT_EQ(countReplayedDeaths(), 1);
    }
}

TEST_F(RecordedSession, SuspendDuringAFullDiskRemainsAGap) {
    connect({.folder = folder});
    run(10s);
    {
        const test::FileSizeLimit limit(1);
        run(10s);
        hosts.back()->suspend(2min, hosts.back()->address());
        run(10s);
    }
    run(40s);

    ASSERT_TRUE(writer->state().isPersistent);
    EXPECT_EQ(readAll().observed.size(), 2u);
}

TEST_F(RecordedSession, ExitSavesWhatAFullDiskHasKeptInMemory) {
    const std::string path = folder + "/a.swimscope";
    connect({.file = path});
    run(10s);
    {
        const test::FileSizeLimit limit(1);
        ASSERT_TRUE(cluster.apply(sim::Kill{3}));
        run(50s);
    }
    writer->finish();
    kill();

    const auto store = *StoreReader::open(path);
    Replayer replayer(*store);
    ASSERT_TRUE(replayer.seek(now()));
    EXPECT_EQ(replayer.status()->counts.dead, 1u);
}

TEST_F(RecordedSession, ClockThatIsBrieflyAheadDeletesNothing) {
    const std::string other = folder + "/other.swimscope";
    recordFirstDeath();
    ASSERT_TRUE(openReader()->exportRange({base::WallTime{}, base::WallTime::max()}, other));
    setWallOffset(kToday + 720h);
    run(10s);
    setWallOffset(kToday);
    run(6s);

    EXPECT_TRUE(writer->state().isPersistent);
    EXPECT_EQ(writer->takeWarnings().size(), 1u);
    expectDeathIsSaved(4, 2);
    EXPECT_TRUE(std::filesystem::exists(other));
    const std::vector<StoredHistory> histories = listHistories(folder);
    ASSERT_EQ(histories.size(), 3u);
    EXPECT_GT(histories[0].info.extent->until, now() + kToday + 719h) << "the part that was ahead";
}

TEST_F(RecordedSession, ClockThatIsAheadForOneSessionDeletesNothing) {
    recordFirstDeath();
    for (const base::Duration error : {720h, 0h}) {
        kill();
        setWallOffset(kToday + error);
        connect({.folder = folder});
        run(10s);
        EXPECT_TRUE(writer->state().isPersistent);
    }
    expectDeathIsSaved(4, 2);
}

TEST_F(RecordedSession, ClockThatIsBrieflyBehindLeavesTheFileUnchanged) {
    recordFirstDeath();
    setWallOffset(kToday - 720h);
    run(10s);
    EXPECT_FALSE(writer->state().error.empty());
    setWallOffset(kToday);
    run(10s);

    expectDeathIsSaved(4, 2);
    EXPECT_EQ(listHistories(folder).size(), 1u);
}

TEST_F(RecordedSession, ClockThatStaysBehindSetsTheLaterHistoryAside) {
    recordFirstDeath();
    setWallOffset(kToday - 2h);
    expectDeathIsSaved(4, 1);

    const std::vector<StoredHistory> histories = listHistories(folder);
    ASSERT_EQ(histories.size(), 2u);
    EXPECT_GE(histories[0].info.extent->length(), 65s);
}

TEST_F(RecordedSession, HistoryInMemoryFollowsACorrectedClock) {
    connect({});
    run(20s);
    setWallOffset(2h);
    run(10s);
    setWallOffset(0h);
    run(20s);

    EXPECT_LE(openReader()->readInfo()->extent->until, now());
    EXPECT_EQ(readAll().observed.size(), 2u);
}

TEST_F(RecordedSession, DeletedFolderIsReportedAndCreatedAgain) {
    connect({.file = folder + "/a.swimscope", .folder = folder});
    run(10s);
    std::filesystem::remove_all(folder);
    run(2s);
    EXPECT_FALSE(writer->state().isPersistent);
    EXPECT_TRUE(writer->state().error.english().ends_with("deleted or moved"));

    expectDeathIsSaved(3, 1);
}

TEST_F(RecordedSession, DamagedFileIsSetAside) {
    const std::string path = folder + "/a.swimscope";
    connect({.file = path});
    run(10s);
    kill();
    std::filesystem::resize_file(path, 5000);
    connect({.file = path});
    run(10s);

    expectDeathIsSaved(3, 1);
    EXPECT_EQ(std::filesystem::file_size(folder + "/set-aside-1-a.swimscope"), 5000u);
    EXPECT_EQ(writer->takeWarnings().size(), 1u);
}

TEST_F(RecordedSession, OverwrittenFileIsReportedAndSetAside) {
    const std::string path = folder + "/a.swimscope";
    connect({.file = path});
    run(10s);
    std::ofstream(path) << std::string(5000, 'x');
    run(2s);
    EXPECT_FALSE(writer->state().isPersistent);
    EXPECT_TRUE(writer->state().error.english().ends_with("the file is damaged"));

    expectDeathIsSaved(3, 1);
}

TEST_F(RecordedSession, LiveCopyGetsTheEventsFromTheTimeOfItsTransfer) {
    const std::string copy = folder + "/copy.swimscope";
    connect({});
    run(10s);
    ASSERT_TRUE(openReader()->exportRange({base::WallTime{}, base::WallTime::max()}, copy));
    connect({});
    run(2s);
    ASSERT_TRUE(cluster.apply(sim::Kill{3}));
    run(20s);
    writer->reconfigure({.file = copy, .isLiveCopy = true}, /*clear=*/false);
    run(10s);

    EXPECT_EQ(writer->state().location, copy);
    const Summary summary = readAll();
    EXPECT_EQ(summary.observed.size(), 1u);
    EXPECT_EQ(
        std::ranges::count(summary.events, diagnosis::Change::Kind::Died, &SummaryEvent::kind), 1);
}

TEST_F(RecordedSession, OversizedEntryIsReportedOncePerSegment) {
    connect({});
    run(10s);
    const diagnosis::LocalAddressesFound input{std::vector(5'000'000, *hosts.back()->address())};
    for (int i = 0; i < 2; ++i) {
        writer->add({cluster.now(), now(), diagnosis::Input(input)});
    }
    run(10s);

    EXPECT_EQ(writer->takeWarnings().size(), 1u);
    EXPECT_TRUE(Replayer(*openReader()).seek(now()));
}

TEST_F(RecordedSession, ViaCommandIsNotStored) {
    connect({.folder = folder, .via = "sshpass -p confidential ssh host"});
    run(10s);
    const std::string path = writer->state().location;
    std::string contents = path;
    for (const char* suffix : {"", "-wal"}) {
        std::ifstream file(path + suffix);
        contents.append(std::istreambuf_iterator<char>(file), {});
    }

    EXPECT_NE(contents.find("zone"), std::string::npos);
    EXPECT_EQ(contents.find("confidential"), std::string::npos);
}

TEST_F(RecordedSession, NodesThatFailedBeforeTheSessionAreNoOutage) {
    ASSERT_TRUE(cluster.apply(sim::Kill{3}));
    cluster.runFor(15s);
    ASSERT_TRUE(cluster.apply(sim::Pause{4}));
    cluster.runFor(60s);
    connect({});
    run(60s);

    const Summary summary = readAll();
    ASSERT_FALSE(summary.findings.empty());
    for (const FindingSpan& span : summary.findings) {
        EXPECT_FALSE(span.finding.text.english().starts_with("Outage"));
    }
}

TEST_F(RecordedSession, ClusterOfSwimscopeNodesContinuesItsHistory) {
    sim::ClusterOptions options = makeOptions(3);
    options.meta = [](sim::HostId) {
        return app_protocols::encodeTagMap({{"swimscope", "0.1.0"}});
    };
    test::RecordedCluster classroom(std::move(options));
    classroom.connect({.folder = folder});
    classroom.run(10s);

    EXPECT_TRUE(classroom.writer->state().isPersistent);
    const std::string firstPath = classroom.writer->state().location;
    classroom.connect({.folder = folder});
    classroom.run(10s);
    EXPECT_TRUE(classroom.writer->state().isPersistent);
    EXPECT_EQ(classroom.writer->state().location, firstPath);
}

TEST_F(RecordedSession, ForeignFileIsNotOverwritten) {
    const std::string path = folder + "/notes.txt";
    std::ofstream(path) << std::string(5000, 'x');
    connect({.file = path});
    run(10s);

    EXPECT_FALSE(writer->state().error.empty());
    EXPECT_EQ(std::filesystem::file_size(path), 5000u);
    EXPECT_EQ(readAll().nodes.size(), 5u);
    std::filesystem::remove(path);
    run(70s);
    EXPECT_FALSE(std::filesystem::exists(path)) << "the file is not retried";
}

TEST_F(RecordedSession, ClearingStartsAnEmptyHistoryThatCanBeReplayed) {
    connect({.folder = folder});
    ASSERT_TRUE(cluster.apply(sim::Kill{3}));
    run(60s);
    const base::WallTime clearedAt = now();
    writer->reconfigure({.folder = folder}, /*clear=*/true);
    run(20s);

    EXPECT_TRUE(writer->state().isPersistent);
    const auto store = openReader();
    EXPECT_GE(store->readInfo()->extent->from, clearedAt);
    Replayer replayer(*store);
    ASSERT_TRUE(replayer.seek(now()));
    EXPECT_EQ(replayer.status()->counts.dead, 1u);
}

TEST_F(RecordedSession, SeekAfterAKeyframeKeepsDeadNodesAndFindings) {
    connect({});
    run(20s);
    const base::WallTime healthyAt = now();
    ASSERT_TRUE(cluster.apply(sim::Kill{3}));
    run(11min);
    const auto store = openReader();
    ASSERT_EQ(store->listSegments()->size(), 2u);
    Replayer replayer(*store);

    const auto late = replayer.seek(now());
    EXPECT_EQ(replayer.status()->counts.dead, 1u);

    EXPECT_EQ(late->records.front().as<events::StatusUpdate>()->status->findings.at(0).id,
              hosts.back()->status().findings.at(0).id);

    const auto early = replayer.seek(healthyAt);
    EXPECT_TRUE(early->isReset);
    EXPECT_EQ(replayer.status()->counts.alive, 5u);
    EXPECT_FALSE(hasEntry(*early, events::JournalKind::Died));

    const auto forward = replayer.seek(healthyAt + 60s);
    EXPECT_FALSE(forward->isReset);
    EXPECT_TRUE(hasEntry(*forward, events::JournalKind::Died));
}

TEST_F(RecordedSession, RestartKeepsFindingsAcknowledgmentsAndTags) {
    sim::HostId victim = 1;
    for (const RecordingSettings& settings : {RecordingSettings{.folder = folder},
                                              {.file = folder + "/same-seeds", .seeds = {"a"}},
                                              {.file = folder + "/other-seeds"}}) {
        SCOPED_TRACE(settings.file);
        const std::string name = cluster.host(++victim).name();
        connect(settings);
        run(20s);
        ASSERT_TRUE(cluster.apply(sim::Kill{victim}));
        run(30s);
        hosts.back()->submit(session::AcknowledgeCommand{name});
        run(4s);
        const std::vector<FindingSpan> before = readAll().findings;
        ASSERT_FALSE(before.empty());
        kill();
        cluster.runFor(2min);
        connect(settings);
        run(30s);

        const std::vector<FindingSpan> after = readAll().findings;
        ASSERT_EQ(after.size(), before.size());
        EXPECT_EQ(after.back().finding.id, before.back().finding.id);
        EXPECT_TRUE(std::ranges::any_of(after, [&](const FindingSpan& span) {
            return span.finding.subject == name && span.finding.isAcknowledged;
        }));
        const diagnosis::ClusterStatus& status = hosts.back()->status();
        const auto live =
            std::ranges::find(status.findings, before.back().finding.id, &diagnosis::Finding::id);
        ASSERT_NE(live, status.findings.end());
        EXPECT_EQ(live->since.time_since_epoch(), before.back().time.from.time_since_epoch());
        EXPECT_FALSE(status.find(name)->identity()->meta().empty());
    }
}

TEST_F(RecordedSession, RestartFindsTheOtherGroupOfAPartition) {
    connect({.folder = folder});
    run(20s);
    ASSERT_TRUE(cluster.apply(sim::Partition{{{1, 2, 3}, {4, 5}}}));
    run(2min);
    connect({.folder = folder});
    run(30s);
    for (const SummaryEvent& event : readAll().events) {
        EXPECT_NE(event.kind, diagnosis::Change::Kind::Died) << event.text.english();
    }
    EXPECT_EQ(hosts.back()->status().partitions.size(), 2u);
    ASSERT_EQ(readAll().findings.size(), 1u);
    EXPECT_FALSE(readAll().findings[0].isResolved);
}

TEST_F(RecordedSession, SuspendKeepsTheStartOfAFinding) {
    connect({});
    run(20s);
    ASSERT_TRUE(cluster.apply(sim::Kill{3}));
    run(30s);
    session::SimulatedHost& host = *hosts.back();
    const auto start = host.clocksAt(host.status().findings.at(0).since).wall;
    host.suspend(5min, host.address());
    run(30s);
    EXPECT_EQ(host.clocksAt(host.status().findings.at(0).since).wall, start);
    EXPECT_EQ(readAll().findings.size(), 1u);
}

TEST_F(RecordedSession, ReplayFollowsAGrowingRecording) {
    connect({});
    run(20s);
    const auto store = openReader();
    Replayer replayer(*store);
    ASSERT_TRUE(replayer.seek(now()));
    ASSERT_TRUE(cluster.apply(sim::Kill{3}));
    run(60s);

    EXPECT_FALSE(replayer.seek(now())->isReset);
    EXPECT_EQ(replayer.status()->counts.dead, 1u);
}

}  // namespace
}  // namespace swimscope::recording
