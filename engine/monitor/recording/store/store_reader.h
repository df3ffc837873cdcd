#pragma once

#include <atomic>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "engine/common/base/bytes.h"
#include "engine/common/base/result.h"
#include "engine/monitor/diagnosis/input/input.h"
#include "engine/monitor/events/feed.h"
#include "engine/monitor/recording/store/stored_connection.h"
#include "engine/monitor/recording/summary.h"

namespace swimscope::recording {

struct SegmentInfo {
    std::int64_t id = 0;
    TimeRange time;
    /// True if the segment is the first one of a session.
    bool startsSession = false;
};

/// Lets another thread follow and cancel the work of a StoreReader and its Replayers.
struct LoadProgress {
    /// While it is true, reads, replays and exports fail.
    std::atomic<bool> isCanceled = false;
    /// How much of an export or of the segment that a Replayer decodes is done, from 0 to 100.
    std::atomic<int> percent = 0;
};

/// Reads a history database or an exported recording, also while a StoreWriter appends to it. The
/// file is untrusted and is never modified. All methods block on I/O. Not thread-safe.
class StoreReader {
public:
    /// Fails if the file is missing, is not a recording or has a newer format.
    static base::Result<std::unique_ptr<StoreReader>> open(
        const std::string& location,
        std::shared_ptr<LoadProgress> progress = std::make_shared<LoadProgress>());
    ~StoreReader();

    LoadProgress& progress();

    base::Result<RecordingInfo> readInfo();
    base::Result<Summary> readSummary(TimeRange range);
    /// Like readSummary(), but fills only `range`, `observed` and `findings`.
    base::Result<Summary> readOutline(TimeRange range);
    /// Returns the time of the first event after `time`, or of the last one before it. The
    /// detection and the end of a finding count as events.
    base::Result<std::optional<base::WallTime>> findAdjacentEvent(base::WallTime time,
                                                                  bool forward);
    /// Returns the first instant whose replay shows the change that `entry` reports. The local node
    /// can report a change seconds before the verdict follows. Returns the time of the entry if no
    /// verdict follows within 10 seconds, as after a quickly refuted suspicion.
    base::Result<base::WallTime> findVerdictTime(const events::JournalEntry& entry);
    /// Returns the RTTs of one node in at most 720 buckets. A stored bucket covers 10 seconds to 5
    /// minutes, depending on the cluster size, and appears when it has ended.
    base::Result<std::vector<RttRollup>> readNodeRtt(const std::string& node, TimeRange range);

    /// Returns the state at the end of the last period that had nodes: the known nodes, the
    /// unresolved findings, the latest diagnosis::kMaxResolvedFindings resolved ones, and whether
    /// encryption was required.
    base::Result<diagnosis::HistoryRestored> readLastState();
    base::Result<StoredConnection> readConnection();
    /// Returns the saved nodes. Swimscope's nodes are among them only if there are no others.
    base::Result<std::vector<diagnosis::SavedMember>> readSavedNodes();

    /// Returns the last journal entries before `end`, of the segments before `endSegmentId`.
    base::Result<events::JournalHistory> readJournal(base::WallTime end,
                                                     std::int64_t endSegmentId = INT64_MAX);
    /// Returns all segments, oldest first.
    base::Result<std::vector<SegmentInfo>> listSegments();
    /// Returns the input for a SegmentDecoder. The result for the current segment grows with each
    /// commit, and earlier results are a prefix of it.
    base::Result<base::Bytes> readSegment(std::int64_t id);

    /// Writes `range` to one self-contained file (mode 0600 if new), replacing it atomically. The
    /// file contains whole segments, so it can start and end up to 10 minutes outside `range`.
    /// The messages that were recorded without their payloads get those in `payloads`.
    base::Status exportRange(TimeRange range, const std::string& path,
                             const events::MessagePayloads& payloads = {});

private:
    struct Impl;
    explicit StoreReader(std::unique_ptr<Impl> impl);
    std::unique_ptr<Impl> m_impl;
};

}  // namespace swimscope::recording
