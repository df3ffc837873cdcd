#pragma once

#include <memory>
#include <optional>
#include <string>

#include "engine/events/event_digest.h"
#include "engine/recording/codec/segment_codec.h"
#include "engine/recording/entry_sink.h"
#include "engine/recording/recording_settings.h"
#include "engine/recording/store/store_writer.h"

namespace swimscope::recording {

/// Writes the entries of one session to the database that its settings select.
///
/// The recording is in memory until the cluster is identified, and after a storage error. The
/// current segment moves to the new database in both cases. After an error, the file is retried
/// once a minute unless its contents are the cause. Blocks on I/O. Not thread-safe.
class SessionWriter final : public EntrySink {
public:
    explicit SessionWriter(RecordingSettings settings);

    /// Adds an entry. Entries are discarded while needsKeyframe() is true.
    void add(Entry entry) override;
    /// Stores the entries added so far and applies the retention limits.
    void commit();
    /// Returns true until the first Keyframe, and after interrupt() or reconfigure().
    bool needsKeyframe() const override { return !m_encoder; }
    /// Ends the segment because entries were lost.
    void interrupt();
    /// Closes the database and continues with `settings`. If `clear` is set, deletes the database.
    void reconfigure(RecordingSettings settings, bool clear);
    const RecordingState& state() const { return m_state; }

private:
    void beginSegment(Keyframe& keyframe);
    void handleStatus(const diagnosis::ClusterStatus& status);
    /// Moves to the file that the settings select for a cluster with these nodes.
    void openPersistent(std::vector<std::string> nodeNames);
    /// Moves to memory. `error` is the reason, or empty.
    void openInMemory(base::Phrase error);
    void setError(base::Phrase error);
    /// Moves to `location`. Keeps the current database on failure.
    base::Status open(const std::string& location);
    /// Copies the part of the current segment that `store` lacks, and commits it.
    base::Status carryOver(StoreWriter& store);

    RecordingSettings m_settings;
    RecordingState m_state;
    std::unique_ptr<StoreWriter> m_store;
    std::string m_location;
    std::uint32_t m_generation = 0;
    std::optional<SegmentEncoder> m_encoder;
    /// The encoded entries of the current segment.
    base::Bytes m_segment;
    WallTime m_segmentStart{};
    /// Time of the last entry. It does not follow the system clock backward.
    WallTime m_now{};
    WallTime m_lastRetention{};
    /// Earliest time of the next attempt to move from memory to the file.
    WallTime m_nextAttempt{};
    events::EventDigest m_digest;
};

}  // namespace swimscope::recording
