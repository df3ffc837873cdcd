#pragma once

#include <optional>
#include <string>
#include <vector>

#include "engine/base/time.h"
#include "engine/recording/codec/segment_codec.h"
#include "engine/recording/history_loader.h"
#include "engine/session/live/live_analyzer.h"
#include "engine/session/remote/limits.h"

namespace swimscope::session::remote {

/// Turns the entries of a remote engine into the events of a local session, with its own analyzer.
///
/// For an engine that the session has started, the analyzer and its time continue across
/// connections, like a paused session that resumes. For a service, each connection starts from the
/// service's analyzer state and time. The analyzer evaluates at the same instants as the
/// engine's, so that their findings agree. The class has no socket or clock. Not thread-safe.
class StreamFollower final : public AnalyzerEnvironment {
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
    /// Returns a history that the last block has identified. The engine should restore it too.
    std::optional<diagnosis::HistoryRestored> takeLateHistory() {
        return std::exchange(m_lateHistory, std::nullopt);
    }
    /// Pauses the status as of the last entry, which starts a gap in the recording.
    void endConnection();
    /// Stops the analyzer.
    void close();

    /// Reports an event of the session itself.
    void report(events::SessionEvent event, base::WallTime now);
    /// Returns the events reported since the last call, and adds them to the recording.
    std::vector<events::EventRecord> takeEvents() { return m_outbox.take(); }
    const events::ConnectionState& connection() const { return m_outbox.connection(); }
    /// Returns the time of the latest entry.
    base::Instant entryTime() const { return m_now; }
    /// Returns the time that corresponds to `now`. It never precedes the last entry.
    base::Instant timeAt(base::WallTime now) const;
    events::MemberListing memberListing() const;

private:
    ClockReading clocksAt(base::Instant now) const override;
    base::Duration cpuTime() const override;
    recording::EntrySink* recorder() const override { return m_sink; }

    base::Status applyKeyframe(const recording::Entry& entry, base::WallTime now);
    void applyInput(base::Instant at, const diagnosis::Input& input);

    recording::HistoryLoader m_history;
    std::optional<diagnosis::HistoryRestored> m_lateHistory;
    const bool m_isAttached;
    recording::EntrySink* const m_sink;
    /// The wall time at instant zero. This host's clock is used, because the remote one may differ.
    base::WallTime m_epoch;
    /// The lead of the remote wall clock, which the analyzer uses, over this host's.
    base::Duration m_clockLead{};
    /// Time of the latest entry or event.
    base::Instant m_now{};
    EventOutbox m_outbox{*this};
    std::optional<LiveAnalyzer> m_analyzer;
    std::optional<recording::SegmentDecoder> m_decoder;
    /// True until the engine has restored `m_lateHistory`. Its rounds omit the restored nodes until
    /// then, so an evaluation would report those nodes as down.
    bool m_awaitsRestore = false;
    bool m_hasKeyframe = false;
    /// Advertised address of the remote engine's local node, while it runs one.
    std::string m_localNodeAddress;
};

}  // namespace swimscope::session::remote
