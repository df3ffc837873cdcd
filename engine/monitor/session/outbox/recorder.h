#pragma once

#include <condition_variable>
#include <deque>
#include <future>
#include <mutex>
#include <optional>
#include <thread>
#include <utility>
#include <vector>

#include "engine/monitor/recording/session_writer.h"
#include "engine/monitor/session/outbox/entry_queue.h"

namespace swimscope::session {

/// Runs a recording::SessionWriter on its own thread, so that a slow disk never delays the engine.
/// If the queue overflows, the recording has a gap. All methods are thread-safe.
class Recorder final : public recording::EntrySink {
public:
    /// Throws std::system_error if the thread cannot start.
    explicit Recorder(recording::RecordingSettings settings);
    /// Stores the queued entries.
    ~Recorder() override;

    void add(recording::Entry entry) override;
    /// See recording::SessionWriter::reconfigure(). Returns before the change takes effect.
    void reconfigure(recording::RecordingSettings settings, bool clear);
    recording::RecordingState state() const;
    /// Stores the queued entries as at the end of a session, and returns the resulting state.
    recording::RecordingState flush();
    /// Returns the next notice about the recording. It is persistent if a storage error has
    /// occurred or ended.
    std::optional<events::SessionNotice> takeNotice();
    /// See recording::SessionWriter::takeJournalHistory().
    std::optional<events::JournalHistory> takeJournalHistory();

private:
    void run(recording::RecordingSettings settings);
    /// Copies the state and the warnings of `writer`. Requires a lock on `m_mutex`.
    void publish(recording::SessionWriter& writer);

    mutable std::mutex m_mutex;
    std::condition_variable m_wakeUp;
    EntryQueue m_queue;
    std::optional<std::pair<recording::RecordingSettings, bool>> m_reconfiguration;
    std::vector<std::promise<recording::RecordingState>> m_flushes;
    bool m_isStopping = false;
    /// True if `m_queue` contains a diagnosis::Change.
    bool m_hasChange = false;
    std::uint32_t m_changeCommits = 0;
    recording::RecordingState m_state;
    std::deque<events::SessionNotice> m_notices;
    std::optional<events::JournalHistory> m_journalHistory;
    std::thread m_thread;
};

}  // namespace swimscope::session
