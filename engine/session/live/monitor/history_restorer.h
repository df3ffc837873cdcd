#pragma once

#include <optional>

#include "engine/recording/history_loader.h"
#include "engine/session/live/live_analyzer.h"
#include "engine/session/live/monitor/poll_schedule.h"

namespace swimscope::session {

/// Restores the saved history of a session, in the same way for a local and a remote engine.
///
/// The seeds of a known history may lead to another cluster now, and so may the addresses in that
/// history. The history is therefore *unconfirmed* until the first member list identifies a
/// cluster; see recording/history_lookup.h.
///
/// 1. An unconfirmed history never reaches the analyzer, so it cannot affect the status or the
///    recording of another cluster.
/// 2. If it requires encryption, plaintext is restricted from the first poll.
/// 3. Its nodes are polled only if no seed responds, so the seeds decide if both clusters run.
/// 4. The list of such a node is discarded unless it passes the identity check with addresses. A
///    discarded list never reaches the local node, so it cannot lead to a join.
/// 5. The first accepted list restores the history that it matches, and ends rules 3 and 4.
class HistoryRestorer {
public:
    /// All arguments must outlive the restorer.
    HistoryRestorer(const LiveSettings& settings, PollerHost& poller, PollSchedule& polls,
                    LiveAnalyzer& analyzer)
        : m_settings(settings),
          m_poller(poller),
          m_polls(polls),
          m_analyzer(analyzer),
          m_loader(settings.recording) {}

    /// Prepares the polls, and returns the history with which the analyzer starts. `received` is
    /// SessionContext::history.
    diagnosis::HistoryRestored start(const diagnosis::HistoryRestored& received);
    /// Call it after the analyzer has received `view` and before the next evaluation, which would
    /// begin new findings instead of continuing the saved ones.
    void handleView(base::Instant now, const poller::MemberView& view);
    /// Restores a history that a remote client has identified, unless one has been restored.
    void restore(base::Instant now, const diagnosis::HistoryRestored& history,
                 const poller::MemberView* view = nullptr);
    /// Returns true if a history has restricted plaintext.
    bool requiresEncryption() const { return m_requiresEncryption; }

private:
    void requireEncryption();

    const LiveSettings& m_settings;
    PollerHost& m_poller;
    PollSchedule& m_polls;
    LiveAnalyzer& m_analyzer;
    recording::HistoryLoader m_loader;
    std::optional<diagnosis::HistoryRestored> m_unconfirmed;
    bool m_isRestored = false;
    bool m_requiresEncryption = false;
};

}  // namespace swimscope::session
