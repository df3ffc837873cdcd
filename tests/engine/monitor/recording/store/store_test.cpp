#include <atomic>
#include <csignal>
#include <thread>

#ifdef __linux__
#include <linux/capability.h>
#include <sys/syscall.h>
#endif
#include <unistd.h>

#include "engine/monitor/recording/store/history_folder.h"
#include "tests/engine/monitor/recording/store/store_fixture.h"
#include "tests/support/file_size_limit.h"

namespace swimscope::recording::store_test {

namespace {

namespace fs = std::filesystem;

/// Makes a folder read-only for the current thread, even if the test runs as root.
class ReadOnlyFolder {
public:
    explicit ReadOnlyFolder(std::string folder) : m_folder(std::move(folder)) {
        fs::permissions(m_folder, fs::perms::owner_read | fs::perms::owner_exec);
#ifdef __linux__
        syscall(SYS_capget, &m_header, m_capabilities);
        __user_cap_data_struct reduced[2] = {m_capabilities[0], m_capabilities[1]};
        reduced[0].effective = 0;
        syscall(SYS_capset, &m_header, reduced);
#endif
    }
    ~ReadOnlyFolder() {
#ifdef __linux__
        syscall(SYS_capset, &m_header, m_capabilities);
#endif
        fs::permissions(m_folder, fs::perms::owner_all);
    }

private:
    std::string m_folder;
#ifdef __linux__
    __user_cap_header_struct m_header{_LINUX_CAPABILITY_VERSION_3, 0};
    __user_cap_data_struct m_capabilities[2] = {};
#endif
};

constexpr fs::perms kOwnerOnly = fs::perms::owner_read | fs::perms::owner_write;
constexpr const char* kDamaged = "the file is damaged";
constexpr const char* kNotRecording = "the file is not a Swimscope recording";
constexpr const char* kHasWriter = "another Swimscope session is recording to it";

}  // namespace

class Store : public StoreFixture {
protected:
    /// Expects that neither a reader nor a writer opens or changes the file.
    void expectRefused(const std::string& reason) {
        const std::string before = contentsOf(path);
        EXPECT_EQ(reasonOf(StoreReader::open(path)), reason);
        EXPECT_EQ(reasonOf(StoreWriter::open(path, "prod", false)), reason);
        EXPECT_TRUE(contentsOf(path) == before);
    }
    /// Records segments of 10 minutes. Each has its own node, finding and event named "only-N".
    void recordSegments(int count) {
        startSession();
        for (int i = 0; i < count; ++i) {
            const std::string name = "only-" + std::to_string(i);
            if (i > 0) {
                writer->beginSegment(kStart + i * 10min);
            }
            auto status =
                makeStatus({makeMember("always"), makeMember(name, Verdict::Dead, "k=v")});
            status.findings = {makeFinding("always", 0s), makeFinding(name, i * 10min)};
            for (diagnosis::Finding& finding : status.findings) {
                finding.advice = base::verbatim(name);
                finding.evidence = {finding.advice};
            }
            emit(i * 10min, status);
            emit(i * 10min + 1s, makeDeath(name));
            emit(i * 10min + 1s, makePing(name, 1ms));
            writer->append(makeNoise(100'000));
            resolve((i + 1) * 10min, status.findings[1], (i + 1) * 10min);
            commit((i + 1) * 10min);
        }
    }
};

TEST_F(Store, SegmentGrowsWithEachCommitAndIsCompacted) {
    startSession(0s, /*hasPayloads=*/true);
    const auto reader = openReader();
    writer->append(base::asBytes("ab"));
    EXPECT_FALSE(valueOf(reader->readInfo()).extent);
    commit(2s);
    writer->append(base::asBytes("cd"));
    EXPECT_EQ(valueOf(reader->readSegment(1)), base::toBytes("ab"));
    commit(4s);
    writer->append(base::asBytes("e"));
    writer->beginSegment(kStart + 5s);
    writer->append(base::asBytes("f"));
    commit(6s);
    EXPECT_EQ(valueOf(reader->readSegment(1)), base::toBytes("abcde"));
    EXPECT_EQ(valueOf(reader->readSegment(2)), base::toBytes("f"));
    EXPECT_FALSE(reader->readSegment(3));
    EXPECT_EQ(runSql(path, "SELECT segment_id FROM blocks; PRAGMA journal_mode"), "2;wal;");
    const auto segments = valueOf(reader->listSegments());
    ASSERT_EQ(segments.size(), 2U);
    EXPECT_TRUE(segments[0].startsSession && !segments[1].startsSession);
    EXPECT_EQ(segments[1].time, between(5s, 6s));
    const RecordingInfo info = valueOf(reader->readInfo());
    EXPECT_EQ(info.clusterName, "prod");
    EXPECT_EQ(info.extent, between(0s, 6s));
    EXPECT_EQ(info.sizeBytes, writer->sizeBytes());
    EXPECT_TRUE(info.hasPayloads);
    for (const auto& file : fs::directory_iterator(folder)) {
        EXPECT_EQ(file.status().permissions(), kOwnerOnly) << file;
    }
}

TEST_F(Store, ClosedRecordingIsOneFile) {
    recordSample();
    EXPECT_EQ(readAll().nodes.size(), 1U);
    EXPECT_EQ(countFiles(), 1U);
}

TEST_F(Store, ReaderFollowsALaterSession) {
    recordSample();
    const auto reader = openReader();
    for (const Offset start : {20s, 40s}) {
        startSession(start);
        commit(start + 5s);
        EXPECT_EQ(valueOf(reader->readInfo()).extent, between(0s, start + 5s));
    }
    writer.reset();
    const std::string copy = folder + "/copy/a.swimscope";
    fs::create_directory(folder + "/copy");
    fs::copy_file(path, copy);
    const ReadOnlyFolder readOnly(folder + "/copy");
    EXPECT_EQ(valueOf(valueOf(StoreReader::open(copy))->readInfo()).extent, between(0s, 45s));
}

TEST_F(Store, KilledSessionEndsAtItsLastCommit) {
    auto status = makeStatus({makeMember("a")});
    status.findings = {makeFinding("a", 0s)};
    const auto recordUntilKilled = [&] {
        startSession();
        emit(0s, status);
        writer->append(base::asBytes("kept"));
        commit(10s);
        writer->append(base::asBytes("lost"));
        emit(11s, makeStatus({makeMember("a", Verdict::Dead)}));
        std::raise(SIGKILL);
    };
    EXPECT_EXIT(recordUntilKilled(), testing::KilledBySignal(SIGKILL), "");
    EXPECT_EQ(readAll().nodes.at(0).intervals, std::vector{StateInterval{between(0s, 10s)}});

    startSession(60s);
    emit(60s, status);
    commit(70s);
    const Summary summary = readAll();
    EXPECT_EQ(summary.observed, (std::vector{between(0s, 10s), between(60s, 70s)}));
    EXPECT_EQ(summary.nodes.at(0).intervals,
              (std::vector<StateInterval>{{between(0s, 10s)}, {between(60s, 70s)}}));
    EXPECT_EQ(summary.findings.at(0).time, between(0s, 70s));
    EXPECT_EQ(runSql(path, "SELECT count(*) FROM findings WHERE until_ms IS NULL"), "1;");
    EXPECT_FALSE(summary.findings.at(0).isResolved);
    EXPECT_EQ(valueOf(openReader()->readSegment(1)), base::toBytes("kept"));
    EXPECT_EQ(runSql(path, "SELECT count(*) FROM blocks"), "0;");
}

TEST_F(Store, HistoryThatIsSetAsideKeepsEveryCommit) {
    const auto record = [&](const std::string& text) {
        startSession();
        writer->append(base::asBytes(text));
        commit(10s);
    };
    record("closed");
    EXPECT_EQ(reasonOf(setHistoryAside(path)), kHasWriter);
    writer.reset();
    const std::string closed = valueOf(setHistoryAside(path));

    // The last commits of a killed session exist only in the write-ahead log.
    const auto recordUntilKilled = [&] {
        record("killed");
        std::raise(SIGKILL);
    };
    EXPECT_EXIT(recordUntilKilled(), testing::KilledBySignal(SIGKILL), "");
    const std::string killed = valueOf(setHistoryAside(path));

    record("current");
    for (const auto& [file, text] :
         {std::pair(closed, "closed"), std::pair(killed, "killed"), std::pair(path, "current")}) {
        SCOPED_TRACE(text);
        const auto reader = StoreReader::open(file);
        ASSERT_TRUE(reader) << reasonOf(reader);
        EXPECT_EQ(valueOf((*reader)->readSegment(1)), base::toBytes(std::string_view(text)));
    }
}

TEST_F(Store, TimeNeverDecreases) {
    recordSample();
    startSession(5s);
    emit(5s, makeStatus({makeMember("n1")}));
    commit(20s);
    EXPECT_EQ(readAll().observed, (std::vector{between(0s, 10s), between(10s, 20s)}));
}

TEST_F(Store, ReaderOnAnotherThreadSeesWholeCommits) {
    for (const std::string& location : {makeMemoryLocation(), std::string(path)}) {
        path = location;
        startSession();
        emit(0s, makeHealthyStatus(200));
        commit(0s);
        std::atomic<bool> isDone = false;
        std::thread thread([&, reader = openReader()] {
            for (int read = 0; read < 1000 && !isDone; ++read) {
                const auto summary = reader->readSummary(kAllTime);
                ASSERT_EQ(reasonOf(summary), "");
                ASSERT_EQ(summary->events.size() * 1s, summary->observed.at(0).length());
            }
        });
        for (Offset at = 1s; at <= 100s; at += 1s) {
            emit(at, makeDeath("a"));
            commit(at);
        }
        isDone = true;
        thread.join();
    }
}

TEST_F(Store, MemoryDatabaseExistsWhileItIsOpen) {
    path = makeMemoryLocation();
    startSession();
    commit(1s);
    auto reader = openReader();
    writer.reset();
    EXPECT_EQ(valueOf(reader->listSegments()).size(), 1U);
    EXPECT_EQ(reasonOf(reader->exportRange(kAllTime, folder + "/export.swimscope")), "");
    reader.reset();
    EXPECT_FALSE(StoreReader::open(path));
}

TEST_F(Store, FullDiskKeepsEarlierCommits) {
    recordSegments(2);
    {
        const test::FileSizeLimit limit(2'000'000);
        writer->append(makeNoise(3'000'000));
        EXPECT_EQ(reasonOf(writer->commit(kStart + 21min)),
                  "the disk is full or a quota is exceeded");
        writer.reset();
    }
    {
        const auto reader = openReader();
        const test::FileSizeLimit limit(100'000);
        EXPECT_EQ(reasonOf(reader->exportRange(kAllTime, folder + "/export")),
                  "the disk is full or a quota is exceeded");
    }
    startSession(30min);
    EXPECT_EQ(readAll().observed, std::vector{between(0s, 20min)});
    writer.reset();
    EXPECT_EQ(countFiles(), 1U);
}

TEST_F(Store, CommitDetectsThatAnotherProgramHasOverwrittenTheFile) {
    for (const std::streamoff offset : {0, 8192}) {
        SCOPED_TRACE(offset);
        path = folder + "/" + std::to_string(offset) + ".swimscope";
        recordSample();
        startSession(1min);
        // A change of the time alone is no damage.
        const auto modifiedAt = fs::last_write_time(path) - 1h;
        fs::last_write_time(path, modifiedAt);
        commit(2min);
        const std::string garbage(fs::file_size(path) - static_cast<std::size_t>(offset), 'x');
        std::fstream(path, std::ios::in | std::ios::out).seekp(offset) << garbage;

        EXPECT_EQ(reasonOf(writer->commit(kStart + 3min)), kDamaged);
    }
}

TEST_F(Store, ReportsAReadOnlyFolder) {
    const ReadOnlyFolder readOnly(folder);
    const std::string reason = "the file or its folder is read-only";
    EXPECT_EQ(reasonOf(StoreWriter::open(path, "prod", false)), reason);
    EXPECT_EQ(reasonOf(createHistoryFolder(folder + "/history")), reason);
}

TEST_F(Store, ReportsALogInAReadOnlyFolder) {
    startSession();
    commit(5s);
    const std::string copy = folder + "/copy/a.swimscope";
    fs::create_directory(folder + "/copy");
    fs::copy_file(path, copy);
    fs::copy_file(path + "-wal", copy + "-wal");
    {
        const ReadOnlyFolder readOnly(folder + "/copy");
        EXPECT_TRUE(reasonOf(StoreReader::open(copy)).contains("needs a writable folder"))
            << reasonOf(StoreReader::open(copy));
    }
    EXPECT_EQ(valueOf(valueOf(StoreReader::open(copy))->readInfo()).extent, between(0s, 5s));
}

TEST_F(Store, ReportsAReadOnlyFile) {
    recordSample();
    fs::permissions(path, fs::perms::owner_read);
    fs::create_directory(folder + "/other");
    const ReadOnlyFolder withoutPrivileges(folder + "/other");
    EXPECT_EQ(reasonOf(StoreWriter::open(path, "prod", false)),
              "the file or its folder is read-only");
}

TEST_F(Store, RefusesASecondWriter) {
    startSession();
    fs::create_symlink(path, folder + "/link");
    EXPECT_EQ(reasonOf(StoreWriter::open(path, "prod", false)), kHasWriter);
    EXPECT_EQ(reasonOf(StoreWriter::open(folder + "/link", "prod", false)), kHasWriter);
    EXPECT_EQ(reasonOf(deleteHistory(path)), kHasWriter);
    commit(1s);
}

TEST_F(Store, RefusesOtherFiles) {
    EXPECT_EQ(reasonOf(StoreReader::open(path)), "No such file or directory");
    EXPECT_EQ(reasonOf(StoreReader::open(folder)), kNotRecording);
    std::ofstream(path) << "some text";
    expectRefused(kNotRecording);
    fs::remove(path);
    runSql(path, "CREATE TABLE notes (text)");
    expectRefused(kNotRecording);
}

TEST_F(Store, RefusesOtherFormatVersions) {
    recordSample();
    runSql(path, "PRAGMA user_version = 4");
    expectRefused("the file requires an older version of Swimscope");
    runSql(path, "PRAGMA user_version = 6");
    expectRefused("the file requires a newer version of Swimscope");
}

TEST_F(Store, RefusesATruncatedFile) {
    recordSample();
    fs::resize_file(path, fs::file_size(path) / 2);
    expectRefused(kDamaged);
}

TEST_F(Store, RefusesAViewInPlaceOfATable) {
    recordSample();
    runSql(path,
           "DROP TABLE periods; CREATE VIEW periods (id, from_ms, until_ms) AS WITH RECURSIVE "
           "n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n) SELECT i, i, i FROM n");
    expectRefused(kDamaged);
}

TEST_F(Store, RefusesAModifiedOptionalTable) {
    for (const std::string table : {"connection", "journal", "leaders"}) {
        fs::remove(path);
        recordSample();
        runSql(path, ("ALTER TABLE " + table + " ADD COLUMN note").c_str());
        expectRefused(kDamaged);
    }
}

TEST_F(Store, ReadsAndUpgradesAFileWithoutOptionalTables) {
    recordSample();
    runSql(path, "DROP TABLE connection; DROP TABLE journal; DROP TABLE leaders");
    EXPECT_EQ(readAll().events.size(), 1U);
    startSession(20s);
    commit(21s);
    EXPECT_EQ(readAll().events.size(), 1U);
    runSql(path, "SELECT * FROM connection, journal, leaders");
}

TEST_F(Store, DoesNotRunTriggers) {
    recordSample();
    runSql(path, "CREATE TRIGGER t AFTER INSERT ON segments BEGIN DELETE FROM events; END");
    startSession(20s);
    commit(21s);
    EXPECT_EQ(readAll().events.size(), 1U);
}

TEST_F(Store, RejectsInvalidValues) {
    for (const char* sql :
         {"UPDATE node_states SET state = 'x'", "UPDATE node_states SET from_ms = -1",
          "UPDATE node_states SET from_ms = until_ms + 1",
          "INSERT INTO node_states SELECT * FROM node_states",
          "UPDATE periods SET until_ms = 9223372036854775807", "UPDATE events SET kind = 3",
          "UPDATE events SET severity = NULL", "UPDATE events SET data = x'ff'",
          "UPDATE findings SET data = x'ff'", "UPDATE cluster_rtt SET p99_us = 1e300"}) {
        fs::remove(path);
        recordSample();
        runSql(path, sql);
        EXPECT_EQ(reasonOf(openReader()->readSummary(kAllTime)), kDamaged) << sql;
    }
}

TEST_F(Store, RejectsADamagedOrOversizedSegment) {
    recordSegments(3);
    writer.reset();
    // The second frame announces one terabyte.
    runSql(path,
           "UPDATE segments SET data = substr(data, 1, 5000) WHERE id = 1;"
           "UPDATE segments SET data = x'28b52ffde00000000000010000010000' WHERE id = 2");
    const auto reader = openReader();
    EXPECT_EQ(reasonOf(reader->readSegment(1)), kDamaged);
    EXPECT_EQ(reasonOf(reader->readSegment(2)), kDamaged);
    EXPECT_TRUE(valueOf(reader->readSegment(3)) == makeNoise(100'000));
}

TEST_F(Store, DamageInAnyPageIsReportedOrHarmless) {
    recordSample();
    const std::string original = contentsOf(path);
    const base::Bytes noise = makeNoise(24);
    int refusals = 0;
    for (std::size_t page = 0; page < original.size(); page += 4096) {
        for (const std::size_t offset : {0U, 8U, 4040U, 4072U}) {
            std::ofstream(path) << std::string(original).replace(page + offset, noise.size(),
                                                                 base::asText(noise));
            if (const auto reader = StoreReader::open(path)) {
                static_cast<void>((*reader)->readSummary(kAllTime));
                static_cast<void>((*reader)->readNodeRtt("n1", kAllTime));
                static_cast<void>((*reader)->readSegment(1));
                static_cast<void>((*reader)->exportRange(kAllTime, folder + "/export"));
            }
            refusals += reasonOf(StoreWriter::open(path, "prod", false)) == kDamaged;
        }
    }
    EXPECT_GE(refusals, static_cast<int>(original.size() / 4096));
}

TEST_F(Store, RetentionByAgeDeletesSegmentsAndSummaryRows) {
    recordSegments(6);
    ASSERT_EQ(reasonOf(writer->applyRetention({0s, 0})), "");
    EXPECT_EQ(readAll().nodes.size(), 7U);
    ASSERT_EQ(reasonOf(writer->applyRetention({15min, 0})), "");
    const Summary summary = readAll();
    EXPECT_EQ(valueOf(openReader()->readInfo()).extent, between(40min, 1h));
    EXPECT_EQ(summary.observed, std::vector{between(40min, 1h)});
    EXPECT_EQ(summary.nodes.at(0).intervals.at(0).time, between(40min, 1h));
    EXPECT_EQ(summary.findings.size(), 3U);
    EXPECT_EQ(summary.findings.at(0).time.from, kStart);
    EXPECT_EQ(summary.events.size(), 2U);
    EXPECT_EQ(summary.rtt.size(), 2U);
    EXPECT_EQ(runSql(path, "SELECT count(*) FROM nodes; SELECT count(*) FROM node_tags"), "3;2;");
}

TEST_F(Store, RetentionCountsAGapOnlyAfterAnHourOfRecording) {
    recordSegments(8);
    const auto recordAndCountSegments = [&](Offset from, Offset length) {
        startSession(from);
        emit(from, makeHealthyStatus(1));
        commit(from + length);
        EXPECT_TRUE(writer->applyRetention({24h, 0}));
        return valueOf(openReader()->listSegments()).size();
    };
    EXPECT_EQ(recordAndCountSegments(720h, 30min), 9U);
    EXPECT_EQ(recordAndCountSegments(721h, 29min), 10U);
    EXPECT_EQ(recordAndCountSegments(722h, 2min), 3U);
}

TEST_F(Store, RetentionBySizeShrinksTheFileAndKeepsTheCurrentSegment) {
    recordSegments(12);
    ASSERT_EQ(reasonOf(writer->applyRetention({0s, 600'000})), "");
    EXPECT_LE(fs::file_size(path), 600'000U);
    EXPECT_GT(fs::file_size(path), 450'000U);
    EXPECT_EQ(writer->sizeBytes(), fs::file_size(path));
    ASSERT_EQ(reasonOf(writer->applyRetention({0s, 1})), "");
    EXPECT_EQ(valueOf(openReader()->listSegments()).at(0).id, 12);
}

TEST_F(Store, MemoryStaysFlatOverAWeek) {
    path = makeMemoryLocation();
    startSession();
    std::int64_t afterTwoDays = 0;
    for (int hour = 1; hour <= 168; ++hour) {
        const std::string name = numberedName(static_cast<std::size_t>(hour));
        auto status = makeStatus({makeMember(name, Verdict::Dead, "k=v")});
        status.findings = {makeFinding(name, hour * 1h)};
        writer->beginSegment(kStart + hour * 1h);
        writer->append(makeNoise(10'000));
        emit(hour * 1h, status);
        emit(hour * 1h, makePing(name, 1ms));
        resolve(hour * 1h, status.findings[0], hour * 1h);
        commit(hour * 1h);
        ASSERT_TRUE(writer->applyRetention({24h, 0}));
        afterTwoDays = hour == 48 ? sqlite3_memory_used() : afterTwoDays;
    }
    EXPECT_LE(sqlite3_memory_used(), afterTwoDays + afterTwoDays / 10);
}

TEST_F(Store, ExportContainsOnlyTheSegmentsOfTheRange) {
    recordSegments(4);
    fs::create_directory(folder + "/out");
    const std::string exported = folder + "/out/export.swimscope";
    ASSERT_EQ(reasonOf(openReader()->exportRange(between(10min, 25min), exported)), "");
    EXPECT_EQ(fs::status(exported).permissions(), kOwnerOnly);
    EXPECT_EQ(std::distance(fs::directory_iterator(folder + "/out"), {}), 1);
    const std::string contents = contentsOf(exported);
    EXPECT_EQ(contents.find("only-0"), std::string::npos);
    EXPECT_EQ(runSql(exported, "PRAGMA journal_mode; PRAGMA freelist_count"), "delete;0;");
    EXPECT_EQ(contents.find("only-3"), std::string::npos);

    const ReadOnlyFolder readOnly(folder + "/out");
    const auto reader = valueOf(StoreReader::open(exported));
    EXPECT_EQ(valueOf(reader->readInfo()).extent, between(10min, 30min));
    const Summary summary = valueOf(reader->readSummary(kAllTime));
    ASSERT_EQ(summary.nodes.size(), 3U);
    EXPECT_EQ(summary.nodes[0].intervals.at(0).time, between(10min, 30min));
    EXPECT_EQ(summary.nodes[1].tags.size(), 1U);
    EXPECT_EQ(summary.findings.size(), 3U);
    EXPECT_EQ(summary.findings.at(0).time.from, kStart);
    EXPECT_EQ(valueOf(reader->readNodeRtt("only-2", kAllTime)).size(), 1U);
    EXPECT_TRUE(valueOf(reader->readSegment(2)) == makeNoise(100'000));
}

TEST_F(Store, ExportIncludesTheCurrentSegment) {
    recordSegments(2);
    ASSERT_EQ(reasonOf(openReader()->exportRange(between(20min, 20min), folder + "/export")), "");
    const auto reader = valueOf(StoreReader::open(folder + "/export"));
    EXPECT_TRUE(valueOf(reader->readSegment(2)) == makeNoise(100'000));
    EXPECT_FALSE(valueOf(reader->readOutline(kAllTime)).findings.at(0).isResolved);
}

TEST_F(Store, ExportOmitsLaterEvidenceAndAdvice) {
    recordSegments(3);
    ASSERT_EQ(reasonOf(openReader()->exportRange(between(12min, 16min), folder + "/export")), "");
    const auto reader = valueOf(StoreReader::open(folder + "/export"));
    const std::vector<FindingSpan> spans = valueOf(reader->readOutline(kAllTime)).findings;
    ASSERT_EQ(spans.size(), 2U);
    EXPECT_TRUE(spans[0].finding.evidence.empty() && spans[0].finding.advice.empty());
    EXPECT_EQ(spans[1].finding.advice.english(), "only-1");
}

TEST_F(Store, LastStateHasResolvedFindingsOfAnyAge) {
    recordSegments(3);
    EXPECT_EQ(valueOf(openReader()->readLastState()).findings.size(), 4U);
}

TEST_F(Store, ExportReplacesAnEarlierOneOnlyOnSuccess) {
    recordSegments(2);
    const auto reader = openReader();
    const std::string earlier = folder + "/earlier";
    const std::string link = folder + "/link";
    ASSERT_EQ(reasonOf(reader->exportRange(between(1min, 2min), earlier)), "");
    fs::permissions(earlier, kOwnerOnly | fs::perms::group_read);
    fs::create_symlink(earlier, link);
    const std::string before = contentsOf(earlier);
    const auto exportAll = [&] { return reasonOf(reader->exportRange(kAllTime, link)); };
    EXPECT_EQ(test::withFileSizeLimit(100'000, exportAll),
              "the disk is full or a quota is exceeded");
    EXPECT_TRUE(contentsOf(earlier) == before);

    EXPECT_EQ(exportAll(), "");
    EXPECT_GT(contentsOf(earlier).size(), before.size());
    EXPECT_TRUE(fs::is_symlink(link));
    EXPECT_EQ(fs::status(earlier).permissions(), kOwnerOnly | fs::perms::group_read);
}

TEST_F(Store, ExportRefusesAnEmptyRangeAndAnOpenDatabase) {
    recordSample();
    const auto reader = openReader();
    const std::string other = folder + "/other";
    EXPECT_EQ(reasonOf(reader->exportRange(between(1h, 2h), other)),
              "nothing was recorded in this time range");
    EXPECT_EQ(reasonOf(reader->exportRange(kAllTime, path)), "it is the open recording");
    EXPECT_EQ(countFiles(), 1U);
    writer = valueOf(StoreWriter::open(other, "other", false));
    EXPECT_EQ(reasonOf(reader->exportRange(kAllTime, other)), kHasWriter);
}

TEST_F(Store, CancellationStopsReadsAndExports) {
    recordSample();
    const auto reader = openReader();
    reader->progress().isCanceled = true;
    EXPECT_FALSE(reader->readSummary(kAllTime));
    EXPECT_FALSE(reader->exportRange(kAllTime, folder + "/export"));
    EXPECT_FALSE(fs::exists(folder + "/export"));
    reader->progress().isCanceled = false;
    EXPECT_TRUE(reader->readSummary(kAllTime));
}

TEST_F(Store, DeletesExpiredHistoriesWithoutAWriter) {
    const std::string history = folder + "/history";
    ASSERT_TRUE(createHistoryFolder(history));
    EXPECT_EQ(fs::status(history).permissions(), fs::perms::owner_all);
    const auto record = [&](const std::string& name, Offset at) {
        path = history + "/" + name + ".swimscope";
        startSession(at);
        commit(at + 1s);
        return path;
    };
    const std::string recent = record("recent", 47h);
    record("expired", 1h);
    const std::string inUse = record("in use", 0h);
    deleteExpiredHistories(history, kStart + 48h, {0s, 0});
    EXPECT_EQ(listHistories(history).size(), 3U);
    deleteExpiredHistories(history, kStart + 48h, {24h, 0});
    const auto remaining = listHistories(history);
    ASSERT_EQ(remaining.size(), 2U);
    EXPECT_EQ(remaining[0].path, recent);
    EXPECT_EQ(remaining[1].path, inUse);
    writer.reset();
    EXPECT_TRUE(deleteHistory(recent));
    EXPECT_TRUE(deleteHistory(inUse));
    EXPECT_TRUE(fs::is_empty(history));
}

}  // namespace swimscope::recording::store_test
