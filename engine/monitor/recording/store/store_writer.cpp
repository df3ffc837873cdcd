#include "engine/monitor/recording/store/store_writer.h"

#include <algorithm>
#include <atomic>
#include <filesystem>
#include <optional>
#include <utility>

#include "engine/common/platform/file.h"
#include "engine/monitor/recording/store/database.h"
#include "engine/monitor/recording/store/export.h"
#include "engine/monitor/recording/store/files.h"
#include "engine/monitor/recording/store/journal_table.h"
#include "engine/monitor/recording/store/leader_table.h"
#include "engine/monitor/recording/store/schema.h"
#include "engine/monitor/recording/store/segments.h"
#include "engine/monitor/recording/store/summarizer.h"

namespace swimscope::recording {

namespace storage {
namespace {

/// Time that must be observed after a gap before the clock is trusted.
constexpr std::chrono::seconds kClockConfirmation = std::chrono::hours(1);

base::Status prepareFile(platform::FileLock& lock, const std::string& path) {
    std::error_code error;
    const auto file = std::filesystem::status(path, error);
    if (exists(file) && !is_regular_file(file)) {
        return makeNotRecordingError(path);
    }
    if (base::Status locked = lockDatabase(lock, path); !locked) {
        return locked;
    }
    const bool isNew = !exists(file) || std::filesystem::is_empty(path, error);
    error = isNew ? platform::createPrivateFile(path) : std::error_code();
    return error ? base::Status(makeWriteError(path, error)) : base::Status();
}

void checkIntegrity(Database& database) {
    database.run("PRAGMA quick_check(1)", {}, [&](const Row& row) {
        if (row.text(0) != "ok") {
            database.failAsDamaged();
        }
    });
}

std::uint64_t queryUsedBytes(Database& database) {
    return database.querySize() -
           static_cast<std::uint64_t>(database.queryInteger("PRAGMA freelist_count") *
                                      database.queryInteger("PRAGMA page_size"));
}

/// Deletes everything before the segment `first`. Rows that span its start are not rewritten,
/// because readers clip node states to the recording, and a finding keeps its start.
void deleteBefore(Database& database, const SegmentInfo& first) {
    database.run("DELETE FROM segments WHERE id < ?", {first.id});
    database.run("DELETE FROM journal WHERE segment_id < ?", {first.id});
    for (const char* sql :
         {"DELETE FROM periods WHERE until_ms < ?",
          "UPDATE periods SET from_ms = ?1 WHERE from_ms < ?1",
          "DELETE FROM node_states WHERE until_ms <= ?", "DELETE FROM findings WHERE until_ms <= ?",
          "DELETE FROM leaders WHERE until_ms <= ?", "DELETE FROM events WHERE at_ms < ?",
          "DELETE FROM suspicions WHERE at_ms < ?", "DELETE FROM cluster_rtt WHERE from_ms < ?",
          "DELETE FROM node_rtt WHERE from_ms < ?"}) {
        database.run(sql, {first.time.from});
    }
}

/// Deletes the rows after `time` and clips those that span it. No row may be open.
void deleteAfter(Database& database, base::WallTime time) {
    database.run("UPDATE findings SET is_resolved = 0 WHERE until_ms > ?", {time});
    for (const std::string table : {"segments", "periods", "node_states", "leaders", "findings"}) {
        database.run("DELETE FROM " + table + " WHERE from_ms > ?", {time});
        database.run("UPDATE " + table + " SET until_ms = ?1 WHERE until_ms > ?1", {time});
    }
    for (const char* sql :
         {"DELETE FROM journal WHERE from_ms > ?", "DELETE FROM events WHERE at_ms > ?",
          "DELETE FROM suspicions WHERE at_ms > ?", "DELETE FROM cluster_rtt WHERE until_ms >= ?",
          "DELETE FROM node_rtt WHERE until_ms >= ?"}) {
        database.run(sql, {time});
    }
}

/// Returns true if a segment was deleted.
bool deleteOldSegments(Database& database, base::WallTime now, const Retention& retention) {
    const auto isOverLimit = [&](const SegmentInfo& segment) {
        const auto age = std::chrono::ceil<std::chrono::seconds>(now - segment.time.until);
        const bool isExpired = retention.maxAge.count() > 0 && age > retention.maxAge;
        return isExpired ||
               (retention.maxBytes > 0 && queryUsedBytes(database) > retention.maxBytes);
    };
    const std::vector<SegmentInfo> segments = querySegments(database);
    std::size_t first = 0;
    while (first + 1 < segments.size() && isOverLimit(segments[first])) {
        deleteBefore(database, segments[++first]);
    }
    if (first > 0) {
        database.run("DELETE FROM nodes WHERE name NOT IN (SELECT node FROM node_states)");
        database.run("DELETE FROM node_tags WHERE node NOT IN (SELECT name FROM nodes)");
    }
    return first > 0;
}

}  // namespace
}  // namespace storage

std::string makeMemoryLocation() {
    static std::atomic<std::uint64_t> count = 0;
    return std::string(storage::kMemoryPrefix) + "history-" + std::to_string(++count);
}

/// Changes are collected in `batch` instead of an open transaction, which would block the readers
/// of a database in memory.
struct StoreWriter::Impl {
    base::Status open(const std::string& location, const std::string& clusterName);
    void runBatch();
    /// Moves `latest` forward to `time`, rounded down as it is stored, and returns `latest`.
    base::WallTime advance(base::WallTime time);
    /// Adds the appended entries and the end time of the current segment to the batch.
    void flushSegment();
    /// Fails if another program has deleted, moved or damaged the file. A commit would not notice
    /// that, because it only reads the cache and appends to the write-ahead log.
    void checkFile();
    std::filesystem::file_time_type readModificationTime() const;
    /// Does nothing after an earlier failure.
    base::Status write(const std::function<void()>& work);

    platform::FileLock lock;
    std::optional<storage::Database> database;
    storage::Batch batch;
    storage::Summarizer summarizer{batch};
    bool hasPayloads = false;
    /// The latest time in the recording.
    base::WallTime latest{};
    std::int64_t lastSegmentId = 0;
    /// All segments with a lower ID are compacted.
    std::int64_t firstUncompactedId = 0;
    /// The size of the current segment. Unset until the session's first segment.
    std::optional<std::size_t> segmentBytes;
    base::Bytes block;
    std::vector<events::JournalEntry> journal;
    std::uint64_t sizeBytes = 0;
    /// Modification time of the file after the last change by this writer.
    std::filesystem::file_time_type modifiedAt{};
};

base::Status StoreWriter::Impl::open(const std::string& location, const std::string& clusterName) {
    const bool isInMemory = storage::isMemoryLocation(location);
    if (base::Status prepared = isInMemory ? base::Status() : storage::prepareFile(lock, location);
        !prepared) {
        return prepared;
    }
    database.emplace(location, storage::Database::Access::Write, location);
    const bool isNew = database->queryInteger("PRAGMA schema_version") == 0;
    if (isNew) {
        database->run("PRAGMA auto_vacuum = INCREMENTAL");
    } else {
        storage::checkSchema(*database);
        storage::checkIntegrity(*database);
    }
    // With NORMAL, a power cut could lose all commits since the last checkpoint.
    database->run("PRAGMA synchronous = FULL");
    // In KiB. The writer rarely rereads a page, and the default cache of 2 MB fills over hours.
    database->run("PRAGMA cache_size = -256");
    database->run("PRAGMA secure_delete = FAST");
    database->run("PRAGMA journal_size_limit = 4194304");
    database->run(isInMemory ? "PRAGMA journal_mode = MEMORY" : "PRAGMA journal_mode = WAL");
    return write([&] {
        if (isNew) {
            storage::createSchema(*database);
        }
        storage::upgradeSchema(*database);
        database->run("INSERT OR REPLACE INTO recording VALUES (1, ?, ?)",
                      {clusterName, SWIMSCOPE_VERSION});
        latest = storage::queryExtent(*database).value_or(TimeRange{}).until;
        lastSegmentId = database->queryInteger("SELECT max(id) FROM segments");
        storage::compactSegments(*database, lastSegmentId + 1);
        summarizer.resume(*database);
        runBatch();
    });
}

base::Status StoreWriter::Impl::write(const std::function<void()>& work) {
    if (!database->status()) {
        return database->status();
    }
    if (database->transact(work)) {
        sizeBytes = database->querySize();
    }
    modifiedAt = readModificationTime();
    return database->status();
}

std::filesystem::file_time_type StoreWriter::Impl::readModificationTime() const {
    std::error_code ignored;
    return std::filesystem::last_write_time(database->displayName(), ignored);
}

void StoreWriter::Impl::checkFile() {
    if (storage::isMemoryLocation(database->displayName())) {
        return;
    }
    if (database->hasMoved()) {
        database->fail({base::phrase("Cannot write {0}: the file was deleted or moved",
                                     database->displayName())});
    } else if (!database->hasValidHeader()) {
        database->failAsDamaged();
    } else if (readModificationTime() != modifiedAt) {
        // Drop the cache, so that the check reads the file.
        database->run("PRAGMA shrink_memory");
        storage::checkIntegrity(*database);
    }
}

void StoreWriter::Impl::runBatch() {
    for (const storage::PendingStatement& statement : std::exchange(batch, {})) {
        database->run(statement.sql, statement.parameters);
    }
}

base::WallTime StoreWriter::Impl::advance(base::WallTime time) {
    latest = std::chrono::floor<std::chrono::milliseconds>(
        std::clamp(time, latest, storage::kLatestTime));
    return latest;
}

void StoreWriter::Impl::flushSegment() {
    storage::insertJournalRows(batch, lastSegmentId, std::exchange(journal, {}));
    if (!segmentBytes) {
        return;
    }
    if (!block.empty()) {
        batch.push_back({"INSERT INTO blocks (segment_id, data) VALUES (?, ?)",
                         {lastSegmentId, std::exchange(block, {})}});
    }
    batch.push_back({"UPDATE segments SET until_ms = ? WHERE id = ?", {latest, lastSegmentId}});
}

base::Result<std::unique_ptr<StoreWriter>> StoreWriter::open(const std::string& location,
                                                             const std::string& clusterName,
                                                             bool hasPayloads) {
    auto impl = std::make_unique<Impl>();
    impl->hasPayloads = hasPayloads;
    if (const base::Status opened = impl->open(location, clusterName); !opened) {
        return opened.error();
    }
    return std::unique_ptr<StoreWriter>(new StoreWriter(std::move(impl)));
}

StoreWriter::StoreWriter(std::unique_ptr<Impl> impl) : m_impl(std::move(impl)) {}

StoreWriter::~StoreWriter() {
    storage::Database& database = *m_impl->database;
    beginGap(m_impl->latest);
    if (commit(m_impl->latest) && m_impl->write([&] {
            storage::compactSegments(database, m_impl->lastSegmentId + 1);
            database.run("PRAGMA incremental_vacuum");
        })) {
        // Leave a single file that can be copied. A connected reader prevents the change of the
        // journal mode, but not the checkpoint.
        database.setWaitsForLocks(false);
        database.run("PRAGMA wal_checkpoint(TRUNCATE)");
        database.run("PRAGMA journal_mode = DELETE");
    }
}

void StoreWriter::setConnection(const StoredConnection& connection) {
    m_impl->batch.push_back(
        {"INSERT INTO connection VALUES (1, ?1, ?2) ON CONFLICT (id) DO UPDATE SET "
         "profile = coalesce(nullif(?1, ''), profile), requires_encryption = ?2",
         {connection.profileId, connection.requiresEncryption}});
    m_impl->batch.push_back({"DELETE FROM seeds", {}});
    for (const std::string& seed : connection.seeds) {
        m_impl->batch.push_back({"INSERT INTO seeds VALUES (?)", {seed}});
    }
}

void StoreWriter::setExceptions(ClusterNodes::Exceptions exceptions) {
    m_impl->summarizer.setExceptions(std::move(exceptions));
}

void StoreWriter::beginSegment(base::WallTime at) {
    // During a gap, the previous segment does not extend to the new one.
    if (m_impl->summarizer.isObserving()) {
        m_impl->advance(at);
    }
    m_impl->flushSegment();
    m_impl->batch.push_back({"INSERT INTO segments VALUES (?1, ?2, ?2, ?3, ?4, NULL)",
                             {++m_impl->lastSegmentId, m_impl->advance(at), !m_impl->segmentBytes,
                              m_impl->hasPayloads}});
    m_impl->segmentBytes = 0;
}

void StoreWriter::append(base::BytesView entries) {
    if (!m_impl->segmentBytes) {
        return;
    }
    *m_impl->segmentBytes += entries.size();
    if (*m_impl->segmentBytes > storage::kMaxSegmentBytes) {
        m_impl->database->fail(
            {base::phrase("Cannot write {0}: the recording exceeds the size limits",
                          m_impl->database->displayName())});
        return;
    }
    m_impl->block.insert(m_impl->block.end(), entries.begin(), entries.end());
}

void StoreWriter::summarize(const events::EventRecord& record) {
    const base::WallTime now = m_impl->advance(record.wallTime);
    m_impl->summarizer.add(now, record);
    const auto* entry = std::get_if<events::JournalEntry>(&record.event);
    if (entry && !entry->isRoutine) {
        m_impl->journal.push_back(*entry);
        m_impl->journal.back().time = record.wallTime;
    }
}

void StoreWriter::beginGap(base::WallTime at) {
    m_impl->summarizer.endPeriod(m_impl->advance(at));
}

void StoreWriter::continueLastPeriod() {
    m_impl->summarizer.continuePeriod(storage::queryObservedUntil(*m_impl->database));
}

base::Status StoreWriter::commit(base::WallTime now) {
    m_impl->summarizer.flush(m_impl->advance(now));
    m_impl->flushSegment();
    m_impl->checkFile();
    return m_impl->write([&] {
        m_impl->runBatch();
        const std::int64_t current = m_impl->lastSegmentId;
        if (m_impl->firstUncompactedId != current) {
            m_impl->firstUncompactedId = current;
            storage::compactSegments(*m_impl->database, current);
        }
    });
}

base::Status StoreWriter::applyRetention(const Retention& retention) {
    const base::WallTime now = confirmedTime(retention);
    storage::Database& database = *m_impl->database;
    bool hasShrunk = false;
    const base::Status applied = m_impl->write([&] {
        const bool hasDeleted = storage::deleteOldSegments(database, now, retention);
        if (hasDeleted || (retention.maxBytes > 0 && database.querySize() > retention.maxBytes)) {
            database.run("PRAGMA incremental_vacuum");
            hasShrunk = true;
        }
    });
    if (applied && hasShrunk) {
        // Only a checkpoint truncates the file.
        database.run("PRAGMA wal_checkpoint(PASSIVE)");
        m_impl->modifiedAt = m_impl->readModificationTime();
    }
    return database.status();
}

base::WallTime StoreWriter::confirmedTime(const Retention& retention) {
    const base::Duration required = std::min(storage::kClockConfirmation, retention.maxAge);
    base::WallTime confirmed{};
    base::Duration observedLater{};
    m_impl->database->run("SELECT from_ms, until_ms FROM periods ORDER BY id DESC", {},
                          [&](const storage::Row& row) {
                              const TimeRange period = row.range(0);
                              if (observedLater < required) {
                                  confirmed = period.until + observedLater;
                                  observedLater += period.length();
                              }
                          });
    return observedLater < required ? base::WallTime{} : confirmed;
}

bool StoreWriter::hasUnconfirmedFuture(base::WallTime now) {
    return m_impl->database->queryInteger(
               "SELECT min(until_ms) <= ?1 AND total((until_ms > ?1) * (until_ms - from_ms)) < ?2 "
               "FROM periods",
               {now, std::chrono::milliseconds(storage::kClockConfirmation).count()}) == 1;
}

base::Status StoreWriter::rewind(base::WallTime time, const std::string& path) {
    storage::Database& database = *m_impl->database;
    beginGap(m_impl->latest);
    base::Status saved = commit(m_impl->latest);
    if (saved && !path.empty()) {
        std::atomic<int> percent = 0;
        saved = storage::exportDatabase(database, {time, m_impl->latest}, path, {}, percent);
    }
    if (!saved) {
        return saved;
    }
    m_impl->segmentBytes.reset();
    m_impl->latest = std::chrono::floor<std::chrono::milliseconds>(time);
    return m_impl->write([&] {
        storage::compactSegments(database, m_impl->lastSegmentId + 1);
        storage::deleteAfter(database, time);
    });
}

std::uint64_t StoreWriter::sizeBytes() const {
    return m_impl->sizeBytes;
}

base::WallTime StoreWriter::endTime() const {
    return m_impl->latest;
}

}  // namespace swimscope::recording
