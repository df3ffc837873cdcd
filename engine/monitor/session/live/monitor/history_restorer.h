#pragma once

#include <optional>
#include <string>
#include <vector>

#include "engine/monitor/recording/history_loader.h"
#include "engine/monitor/session/live/monitor/live_analyzer.h"
#include "engine/monitor/session/live/monitor/poll_schedule.h"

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
/// 3. Its nodes are polled only if no seed responds, so the seeds decide if both clusters run. The
///    user is then warned. A session that starts in Join mode never polls them.
/// 4. The list of a saved node is discarded unless it passes the identity check with addresses.
///    This also applies after a restore, where such a node counts as left.
/// 5. The first accepted list restores the history that it matches, and ends rule 3.
/// 6. The history of a remote engine is on the client, which responds to that list.
///    The analyzer is held until then, because it would begin new findings.
///
/// A local node without seeds starts a new cluster, and restores nothing.
class HistoryRestorer {
public:
    /// All arguments must outlive the restorer.
    HistoryRestorer(const SessionConfig& config, PollerHost& poller, PollSchedule& polls,
                    LiveAnalyzer& analyzer, EventOutbox& outbox)
        : m_config(config),
          m_poller(poller),
          m_polls(polls),
          m_analyzer(analyzer),
          m_outbox(outbox),
          m_loader(config.settings.recording),
          m_answer(config.isRemote ? Answer::Expected : Answer::None) {}

    /// Prepares the polls, and returns the history with which the analyzer starts. `received` is
    /// SessionContext::history.
    diagnosis::HistoryRestored start(const diagnosis::HistoryRestored& received);
    /// Call it after the analyzer has received `view` and before the next evaluation, which would
    /// begin new findings instead of continuing the saved ones.
    void handleView(base::Instant now, const poller::MemberView& view);
    /// Passes the nodes that rule 4 has found in another cluster to the analyzer. Call it before
    /// the poller's events are handled.
    void reportMovedNodes(base::Instant now);
    /// Restores a history that a remote client has identified, unless it is empty or one has been
    /// restored. Returns true if that has restarted the poll round.
    bool handleClientHistory(base::Instant now, const diagnosis::HistoryRestored& history);
    /// Returns true between the first accepted list and handleClientHistory().
    bool isAwaitingClient() const { return m_answer == Answer::Awaited; }
    /// Returns true if a history has restricted plaintext.
    bool requiresEncryption() const { return m_requiresEncryption; }

private:
    /// The state of the client's response in rule 6.
    enum class Answer : std::uint8_t { None, Expected, Awaited };

    /// Returns true if the poll round was restarted.
    bool restore(base::Instant now, const diagnosis::HistoryRestored& history,
                 const poller::MemberView* view);
    void confirm(base::Instant now, const poller::MemberView& view);
    /// Polls the restored nodes that `view`, if any, lacks. Returns true if there are any.
    bool pollRestoredNodes(const diagnosis::HistoryRestored& history,
                           const poller::MemberView* view);
    bool isSeed(const base::Endpoint& address) const;
    void requireEncryption();
    /// Returns an empty name outside Join mode.
    std::string_view localName() const;

    const SessionConfig& m_config;
    PollerHost& m_poller;
    PollSchedule& m_polls;
    LiveAnalyzer& m_analyzer;
    EventOutbox& m_outbox;
    recording::HistoryLoader m_loader;
    Answer m_answer;
    std::optional<diagnosis::HistoryRestored> m_unconfirmed;
    std::vector<diagnosis::SavedMember> m_movedNodes;
    /// True from the warning of rule 3 until a seed responds.
    bool m_hasWarnedAboutSeeds = false;
    /// True once a history has been restored, and for a new cluster.
    bool m_isRestored = false;
    bool m_requiresEncryption = false;
};

}  // namespace swimscope::session
