#pragma once

#include <chrono>
#include <cstdint>
#include <memory>
#include <string>

#include "engine/common/base/bytes.h"
#include "engine/common/base/result.h"
#include "engine/monitor/events/event_record.h"
#include "engine/monitor/recording/cluster_nodes.h"
#include "engine/monitor/recording/recording_settings.h"
#include "engine/monitor/recording/store/stored_connection.h"
#include "engine/monitor/recording/summary.h"

namespace swimscope::recording {

/// Returns a new location for a database in memory. It exists while a writer or reader has it open.
std::string makeMemoryLocation();

/// Appends one session to a SQLite database. Nothing is stored until commit() or destruction. A
/// time before an earlier one, also of an earlier session, is replaced by that time. Not
/// thread-safe.
class StoreWriter {
public:
    /// Opens or creates the database at `location`, which is a file path or the result of
    /// makeMemoryLocation(). A new file has mode 0600. Fails without changing the file if it is not
    /// writable, is damaged, is not a recording, has a newer format or already has a writer.
    static base::Result<std::unique_ptr<StoreWriter>> open(const std::string& location,
                                                           const std::string& clusterName,
                                                           bool hasPayloads);
    /// Ends the observed period, stores the remaining data and compacts the last segment.
    ~StoreWriter();

    /// Replaces the connection of the previous session. An empty profile keeps the stored one.
    void setConnection(const StoredConnection& connection);
    /// Sets which nodes of the following statuses a later session does not restore as they are.
    void setExceptions(ClusterNodes::Exceptions exceptions);
    /// Starts a segment, and compacts the previous one.
    void beginSegment(base::WallTime at);
    /// Appends the output of a SegmentEncoder to the current segment.
    void append(base::BytesView entries);
    /// Updates the summary tables from an event of the session, in the order of emission.
    void summarize(const events::EventRecord& record);
    /// Ends the observed period at `at`, for example because polling is paused or this host was
    /// suspended. The next cluster status that is not paused starts a new period.
    void beginGap(base::WallTime at);
    /// Lets the first cluster status extend the last stored period, if that has just ended.
    void continueLastPeriod();
    /// Stores everything in one transaction and extends the recording to `now`. After a failure,
    /// such as a full disk or a deleted or overwritten file, the writer must not be used again. A
    /// failure never invalidates earlier commits.
    base::Status commit(base::WallTime now);
    /// Deletes old segments and their summary rows. Their age is measured from confirmedTime(). The
    /// current segment is always kept.
    base::Status applyRetention(const Retention& retention);
    /// Returns the end of the recording, but ignores a gap until an hour has been observed after
    /// that gap, or `retention.maxAge` if that is shorter. A clock error looks like a gap, so it
    /// does not affect the result unless it lasts that long. Returns the epoch if less was
    /// observed.
    base::WallTime confirmedTime(const Retention& retention);
    /// Returns true if a period has ended by `now`, and the other periods cover less than an hour.
    /// A clock that was briefly ahead leaves such a recording.
    bool hasUnconfirmedFuture(base::WallTime now);
    /// Ends the current segment and moves everything after `time` to a new file at `path`, so that
    /// the recording can continue at `time`. Discards that data if `path` is empty.
    base::Status rewind(base::WallTime time, const std::string& path);
    /// Returns the size after the last commit, without the write-ahead log.
    std::uint64_t sizeBytes() const;
    /// Returns the latest time in the recording, or the epoch if the recording is empty.
    base::WallTime endTime() const;

private:
    struct Impl;
    explicit StoreWriter(std::unique_ptr<Impl> impl);
    std::unique_ptr<Impl> m_impl;
};

}  // namespace swimscope::recording
