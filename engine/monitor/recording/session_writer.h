#pragma once

#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "engine/monitor/events/event_digest.h"
#include "engine/monitor/recording/codec/segment_codec.h"
#include "engine/monitor/recording/entry_sink.h"
#include "engine/monitor/recording/recording_settings.h"
#include "engine/monitor/recording/store/store_writer.h"

namespace swimscope::recording {

/// Writes the entries of one session to the database that its settings select.
///
/// A file that the settings name is always continued. In a folder, the first member list that
/// identifies a cluster selects the file; see history_lookup.h. The recording is in memory until
/// then, and after a storage error. The current segment moves to the file in both cases. After an
/// error, the file is retried every 30 seconds. A file whose contents cannot be continued is set
/// aside and replaced, or is never retried if canSetAside() is false.
///
/// The whole session is recorded, but a later session restores only the cluster of that first list;
/// see ClusterNodes. A named file adopts another cluster once only that cluster responds.
///
/// Time never decreases within a database, and any reading of the wall clock can be wrong:
/// - A jump forward is a gap. Retention ignores it at first; see StoreWriter::confirmedTime().
/// - If the database ends in the future, the part after the present moves to another file, and the
///   recording continues with the present time. This happens at once if the clock was evidently
///   ahead (StoreWriter::hasUnconfirmedFuture()). Otherwise the clock may be behind now, so the
///   file stays unchanged until the clock has run for 30 seconds without a jump.
///
/// Blocks on I/O. Not thread-safe.
class SessionWriter final : public EntrySink {
public:
    explicit SessionWriter(RecordingSettings settings);

    /// Adds an entry. The writer starts the segments by itself; see canFollowKeyframe(). A Keyframe
    /// starts one at once, and its context is ignored.
    void add(Entry entry) override;
    /// Returns true if add() does nothing with `entry`, which is the case for a routine journal
    /// entry. A suspicion in a mass failure is routine too, but the summary tables count it.
    static bool isIgnored(const Entry& entry);
    /// Stores the entries added so far and applies the retention limits.
    void commit();
    /// Commits at the end of the session. Retries the file first if the recording is in memory.
    void finish();
    /// Ends the segment because entries were lost.
    void interrupt();
    /// Closes the database and continues with `settings`. If `clear` is set, deletes the database.
    void reconfigure(RecordingSettings settings, bool clear);
    const RecordingState& state() const { return m_state; }
    /// Returns the warnings since the last call about data that was set aside or not recorded.
    std::vector<base::Phrase> takeWarnings() { return std::exchange(m_warnings, {}); }
    /// Returns the journal entries from before this session, once for each database that state()
    /// names. Otherwise returns nullopt.
    std::optional<events::JournalHistory> takeJournalHistory();

private:
    /// Advances `m_now` to the time of an entry, and handles a jump of the clock.
    void followClock(base::WallTime time);
    /// Ensures that `store`, which is at `location`, does not end in the future. Fails if the clock
    /// is not trusted yet.
    base::Status rewindIfAhead(StoreWriter& store, const std::string& location);
    bool isAhead(const StoreWriter& store) const;
    void encode(const Entry& entry);
    bool isSegmentDue() const;
    /// Starts a segment with a keyframe at the monotonic time `at`.
    void beginSegment(base::Instant at);
    void handleInput(const diagnosis::Input& input);
    void handleView(const poller::MemberViewRef& view);
    /// Selects `m_path` if `m_lastView` is the first list that identifies the cluster.
    void identifyCluster();
    void handleStatus(const diagnosis::ClusterStatus& status);
    /// Moves to the file at `m_path`.
    void openPersistent();
    /// Moves to memory. `error` is the reason, or empty.
    void openInMemory(const base::Error& error);
    void setError(const base::Error& error);
    /// Sets the file aside if its contents are the cause of `error`. Returns true on success.
    bool setAside(const std::string& path, const base::Error& error);
    /// Moves to `location`. Keeps the current database on failure.
    base::Status open(const std::string& location);
    /// Copies the part of the current segment that `store` lacks, and commits it.
    base::Status carryOver(StoreWriter& store);

    RecordingSettings m_settings;
    RecordingState m_state;
    std::unique_ptr<StoreWriter> m_store;
    /// The file to write. Empty if there is none, or until the cluster is identified.
    std::string m_path;
    /// The file that is displayed, but not written, until the cluster is identified.
    std::string m_knownPath;
    /// The last member list that was not foreign.
    poller::MemberViewRef m_lastView;
    /// Unset until a list has identified the cluster.
    std::optional<ClusterNodes> m_cluster;
    ClusterNodes::Exceptions m_exceptions;
    std::string m_localName;
    bool m_isIdentified = false;
    bool m_requiresEncryption = false;
    /// True if `m_store` has the seeds and `m_requiresEncryption` of this session.
    bool m_isConnectionStored = false;
    std::string m_location;
    std::uint32_t m_generation = 0;
    std::unique_ptr<SegmentEncoder> m_encoder;
    /// The encoded entries of the current segment.
    base::Bytes m_segment;
    base::WallTime m_segmentStart{};
    /// True if an entry of the current segment was too large.
    bool m_hasDroppedEntry = false;
    /// Time of the last entry. It does not follow the clock backward within the tolerance.
    base::WallTime m_now{};
    /// Time of the first entry after the last jump of the clock.
    base::WallTime m_lastJump{};
    base::WallTime m_lastRetention{};
    /// Earliest time of the next attempt to move from memory to the file.
    base::WallTime m_nextAttempt{};
    /// The journal entries that wait for the next segment.
    std::vector<Entry> m_waitingEntries;
    /// Time of the session's first status or journal entry.
    std::optional<base::WallTime> m_journalStart;
    /// The location and generation of the last JournalHistory.
    std::pair<std::string, std::uint32_t> m_journalSource;
    events::EventDigest m_digest;
    std::vector<base::Phrase> m_warnings;
};

}  // namespace swimscope::recording
