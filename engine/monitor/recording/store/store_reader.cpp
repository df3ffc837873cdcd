#include "engine/monitor/recording/store/store_reader.h"

#include <algorithm>
#include <filesystem>
#include <utility>

#include "engine/monitor/recording/store/database.h"
#include "engine/monitor/recording/store/export.h"
#include "engine/monitor/recording/store/files.h"
#include "engine/monitor/recording/store/journal_table.h"
#include "engine/monitor/recording/store/schema.h"
#include "engine/monitor/recording/store/segments.h"
#include "engine/monitor/recording/store/summary_queries.h"

namespace swimscope::recording {

namespace storage {
namespace {

/// Callers may pass base::WallTime::min() and base::WallTime::max(), which overflow in arithmetic.
TimeRange clampRange(TimeRange range) {
    const base::WallTime earliest = base::fromUnixMilliseconds(-1);
    return {std::clamp(range.from, earliest, kLatestTime),
            std::clamp(range.until, earliest, kLatestTime)};
}

MemberState toMemberState(swim::State state) {
    switch (state) {
        case swim::State::Alive:
            return MemberState::Alive;
        case swim::State::Suspect:
            return MemberState::Suspect;
        case swim::State::Dead:
            return MemberState::Dead;
        case swim::State::Left:
            return MemberState::Left;
        case swim::State::Unknown:
            break;
    }
    return MemberState::Unknown;
}

/// Returns when the nodes of `entry`, which must have a state, have entered that state.
base::WallTime findStateTime(const Summary& summary, const events::JournalEntry& entry) {
    std::vector<base::WallTime> starts;
    for (const NodeLane& lane : summary.nodes) {
        const auto interval =
            std::ranges::find(lane.intervals, toMemberState(*entry.state), &StateInterval::state);
        const bool isSubject =
            entry.nodes.empty() || std::ranges::count(entry.nodes, lane.name) > 0;
        if (isSubject && interval != lane.intervals.end() && interval->time.from >= entry.time) {
            starts.push_back(interval->time.from);
        }
    }
    if (starts.empty()) {
        return entry.time;
    }
    // An entry without names reports a join of several nodes, which all appear at the same time.
    return entry.nodes.empty() ? std::ranges::min(starts) : std::ranges::max(starts);
}

}  // namespace
}  // namespace storage

struct StoreReader::Impl {
    base::Status open(const std::string& location, storage::Database::Access access) {
        database.emplace(location, access, location);
        return database->status() ? database->transact([this] { storage::checkSchema(*database); })
                                  : database->status();
    }

    /// Returns the result of `query`, which reads one consistent snapshot.
    template <typename Query>
    auto read(Query query) -> base::Result<decltype(query(std::declval<storage::Database&>()))> {
        decltype(query(*database)) result{};
        database->setCancellationFlag(&progress->isCanceled);
        const base::Status status = database->transact([&] { result = query(*database); });
        database->setCancellationFlag(nullptr);
        if (!status) {
            return status.error();
        }
        return result;
    }

    std::shared_ptr<LoadProgress> progress;
    std::optional<storage::Database> database;
    storage::FindingCache findings;
};

base::Result<std::unique_ptr<StoreReader>> StoreReader::open(
    const std::string& location, std::shared_ptr<LoadProgress> progress) {
    const bool isFile = !storage::isMemoryLocation(location);
    // Opening a pipe would block.
    if (std::error_code error; isFile && !std::filesystem::is_regular_file(location, error)) {
        return error ? storage::makeReadError(location, error)
                     : storage::makeNotRecordingError(location);
    }
    auto impl = std::make_unique<Impl>();
    impl->progress = std::move(progress);
    const base::Status opened = impl->open(location, storage::Database::Access::Read);
    if (!opened) {
        // In a read-only folder, SQLite cannot create the index of a database in WAL mode.
        const bool canOpenImmutable = isFile && storage::isCheckpointed(location);
        if (!canOpenImmutable) {
            return opened.error();
        }
        if (!impl->open(location, storage::Database::Access::ReadImmutable)) {
            return opened.error();
        }
    }
    return std::unique_ptr<StoreReader>(new StoreReader(std::move(impl)));
}

StoreReader::StoreReader(std::unique_ptr<Impl> impl) : m_impl(std::move(impl)) {}
StoreReader::~StoreReader() = default;

LoadProgress& StoreReader::progress() {
    return *m_impl->progress;
}

base::Result<RecordingInfo> StoreReader::readInfo() {
    return m_impl->read([](storage::Database& database) {
        RecordingInfo info;
        database.run("SELECT cluster_name, writer_version FROM recording LIMIT 1", {},
                     [&](const storage::Row& row) {
                         info.clusterName = row.text(0);
                         info.writerVersion = row.text(1);
                     });
        info.extent = storage::queryExtent(database);
        info.sizeBytes = database.querySize();
        info.hasPayloads =
            database.queryInteger("SELECT 1 FROM segments WHERE has_payloads LIMIT 1") == 1;
        return info;
    });
}

base::Result<Summary> StoreReader::readSummary(TimeRange range) {
    return m_impl->read([&](storage::Database& database) {
        Summary summary;
        summary.range = range;
        storage::queryOutline(database, storage::clampRange(range), m_impl->findings, summary);
        storage::queryDetails(database, storage::clampRange(range), summary);
        return summary;
    });
}

base::Result<Summary> StoreReader::readOutline(TimeRange range) {
    return m_impl->read([&](storage::Database& database) {
        Summary summary;
        summary.range = range;
        storage::queryOutline(database, storage::clampRange(range), m_impl->findings, summary);
        return summary;
    });
}

base::Result<std::optional<base::WallTime>> StoreReader::findAdjacentEvent(base::WallTime time,
                                                                           bool forward) {
    return m_impl->read([&](storage::Database& database) {
        std::optional<base::WallTime> found;
        const std::string select =
            "SELECT at_ms FROM (SELECT at_ms FROM events UNION ALL SELECT detected_ms FROM "
            "findings UNION ALL SELECT until_ms FROM findings WHERE is_resolved) WHERE at_ms ";
        database.run(select + (forward ? "> ? ORDER BY 1 LIMIT 1" : "< ? ORDER BY 1 DESC LIMIT 1"),
                     {time}, [&](const storage::Row& row) { found = row.time(0); });
        return found;
    });
}

base::Result<base::WallTime> StoreReader::findVerdictTime(const events::JournalEntry& entry) {
    constexpr auto kMaxVerdictDelay = std::chrono::seconds(10);
    const auto summary = readSummary({entry.time, entry.time + kMaxVerdictDelay});
    if (!summary) {
        return summary.error();
    }
    if (entry.state) {
        return storage::findStateTime(*summary, entry);
    }
    if (entry.kind == events::JournalKind::Updated) {
        for (const SummaryEvent& event : summary->events) {
            if (event.kind == diagnosis::Change::Kind::TagsChanged && event.node == entry.node()) {
                return event.at;
            }
        }
    }
    return entry.time;
}

base::Result<std::vector<RttRollup>> StoreReader::readNodeRtt(const std::string& node,
                                                              TimeRange range) {
    return m_impl->read([&](storage::Database& database) {
        return storage::queryNodeRtt(database, node, storage::clampRange(range));
    });
}

base::Result<std::vector<diagnosis::SavedMember>> StoreReader::readSavedNodes() {
    return m_impl->read(storage::querySavedNodes);
}

base::Result<diagnosis::HistoryRestored> StoreReader::readLastState() {
    return m_impl->read(storage::queryLastState);
}

base::Result<StoredConnection> StoreReader::readConnection() {
    return m_impl->read(storage::queryConnection);
}

base::Result<events::JournalHistory> StoreReader::readJournal(base::WallTime end,
                                                              std::int64_t endSegmentId) {
    return m_impl->read([&](storage::Database& database) {
        return storage::queryJournal(database, end, endSegmentId);
    });
}

base::Result<std::vector<SegmentInfo>> StoreReader::listSegments() {
    return m_impl->read(storage::querySegments);
}

base::Result<base::Bytes> StoreReader::readSegment(std::int64_t id) {
    return m_impl->read(
        [id](storage::Database& database) { return storage::loadSegment(database, id); });
}

base::Status StoreReader::exportRange(TimeRange range, const std::string& path,
                                      const events::MessagePayloads& payloads) {
    storage::Database& database = *m_impl->database;
    database.setCancellationFlag(&progress().isCanceled);
    base::Status exported =
        storage::exportDatabase(database, range, path, payloads, progress().percent);
    database.setCancellationFlag(nullptr);
    return exported;
}

}  // namespace swimscope::recording
