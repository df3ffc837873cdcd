#pragma once

#include <optional>
#include <set>
#include <string>
#include <vector>

#include "engine/common/base/time.h"
#include "engine/monitor/diagnosis/status/cluster_status.h"
#include "engine/monitor/recording/codec/segment_codec.h"
#include "engine/monitor/recording/history_loader.h"
#include "engine/monitor/session/outbox/event_outbox.h"
#include "engine/monitor/session/remote/limits.h"

namespace swimscope::session::remote {

/// Turns the entries of a remote engine into the events and the recording of a local session. Only
/// the engine runs an analyzer.
///
/// For an engine that the session has started, time continues across connections, like a paused
/// session that resumes. The next engine restores the last status, and its own statuses are
/// reported from the end of its first poll round. For a service, each connection starts from the
/// service's status and time. The class has no socket, and the caller passes the time. Only the
/// limit on a block's CPU time reads a clock. Not thread-safe.
class StreamFollower final : public RecordingEnvironment {
public:
    /// `sink` receives the recording and may be null. It must outlive the follower.
    StreamFollower(const std::optional<recording::RecordingSettings>& settings, bool isAttached,
                   recording::EntrySink* sink, base::WallTime now);

    /// Prepares for the entries of a new connection. Returns the history that a new engine should
    /// restore.
    diagnosis::HistoryRestored beginConnection(base::WallTime now);
    /// Applies the content of an EntryBlock. After an error, the connection must end. A block
    /// that exceeds kMaxBlockExpansion or takes more than `maxCpuTime` is an error.
    base::Status applyBlock(base::BytesView block, base::WallTime now,
                            base::Duration maxCpuTime = kMaxBlockCpuTime);
    /// Returns the history of the cluster that the last block has identified, or an empty one. The
    /// engine waits for it; see HistoryRestorer.
    std::optional<diagnosis::HistoryRestored> takeLateHistory() {
        return std::exchange(m_lateHistory, std::nullopt);
    }
    /// Marks the last status as outdated, which starts a gap in the recording.
    void endConnection();
    /// Writes the summaries that the engine has not delivered. The client must do so, because
    /// Ctrl-C also terminates the command that carries the connection.
    void finishJournal() { m_outbox.finish(); }

    /// Reports an event of the session itself.
    void report(events::SessionEvent event, base::WallTime now);
    /// Returns the events reported since the last call.
    std::vector<events::EventRecord> takeEvents() { return m_outbox.take(); }
    const events::ConnectionState& connection() const { return m_outbox.connection(); }
    /// Returns the cluster status of the latest StatusEvaluated event.
    const diagnosis::ClusterStatus& status() const { return *m_status; }
    /// Returns the time of the latest entry.
    base::Instant entryTime() const { return m_now; }
    /// Returns the time that corresponds to `now`. It never precedes the last entry.
    base::Instant timeAt(base::WallTime now) const;

private:
    ClockReading clocksAt(base::Instant now) const override;
    recording::EntrySink* recorder() const override { return m_sink; }

    void applyKeyframe(recording::Entry entry, base::WallTime now);
    void applyInput(base::Instant at, diagnosis::Input input);
    void applyEvent(events::SessionEvent event);
    void reportStatus(diagnosis::ClusterStatusRef status);

    recording::HistoryLoader m_history;
    std::string m_localName;
    std::optional<diagnosis::HistoryRestored> m_lateHistory;
    /// The identified history until a status contains it, in case the connection breaks before
    /// that.
    std::optional<diagnosis::HistoryRestored> m_unreportedHistory;
    const bool m_isAttached;
    recording::EntrySink* const m_sink;
    /// The wall time at instant zero. This host's clock is used, because the remote one may differ.
    base::WallTime m_epoch;
    /// The lead of the remote wall clock over this host's.
    base::Duration m_clockLead{};
    /// Time of the latest entry or event.
    base::Instant m_now{};
    EventOutbox m_outbox{*this};
    std::optional<recording::SegmentDecoder> m_decoder;
    bool m_hasKeyframe = false;
    /// True once a member list of this connection has identified the cluster.
    bool m_isIdentified = false;
    /// The last reported status.
    diagnosis::ClusterStatusRef m_status = std::make_shared<diagnosis::ClusterStatus>();
    /// True from a reconnection to the end of the first poll round. `m_heldStatus` is the last
    /// status of that time, or null.
    bool m_isCatchingUp = false;
    diagnosis::ClusterStatusRef m_heldStatus;
    /// The nodes with reported suspicions, which the next engine does not know.
    std::set<std::string> m_suspectedNodes;
};

}  // namespace swimscope::session::remote
