#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "engine/monitor/events/event_record.h"
#include "engine/monitor/events/journal_incidents.h"
#include "engine/monitor/events/journal_limiter.h"
#include "engine/monitor/events/journal_summarizer.h"

namespace swimscope::events {

/// Assigns increasing IDs and the times to the entries of one source.
class JournalSequence {
public:
    void stamp(JournalEntry& entry, base::WallTime time);

private:
    std::uint64_t m_nextId = 1;
};

/// Writes one journal entry for each thing that the events of a session report. A change of a node
/// can arrive from the local node, as piggybacked gossip and as a verdict. The writer keeps the
/// last state that it has written for each node, and uses no timer to find repetitions.
///
/// 1. While the local node is a member, its transition is the entry and has the callback. A verdict
///    is an entry only for a failure or removal of a node that the local node no longer probes.
/// 2. Otherwise the verdict is the entry. Gossip reports a suspicion first, because most suspicions
///    are refuted before they change a verdict.
/// 3. All other evidence is routine.
/// 4. The nodes that one dial or one mass join adds share an entry.
/// 5. JournalSummarizer and JournalIncidents make most entries of a mass failure routine.
///
/// Not thread-safe.
class JournalWriter {
public:
    JournalWriter();

    void setMember(bool isMember);
    /// Sets whether the local node is dialing seeds.
    void setDialing(bool isDialing);
    /// Sets the status to which the following changes lead, before its StatusEvaluated event.
    void setNextStatus(diagnosis::ClusterStatusRef status);

    void add(base::Instant now, const SessionEvent& event);
    /// Writes the summaries and the entries of incidents that are due. Call it periodically.
    void tick(base::Instant now);
    /// Tracks an entry that a remote engine has written; see finish().
    void follow(base::Instant now, const JournalEntry& entry) { m_remoteWaves.follow(now, entry); }
    /// Writes all entries that are held back, and the summaries that a remote engine has not
    /// delivered. A SessionEnded event has the same effect.
    void finish(base::Instant now);
    bool hasEntries() const { return !m_entries.empty(); }
    /// Returns the entries since the last call, with their IDs and the time `time`.
    std::vector<JournalEntry> take(base::WallTime time);

private:
    struct WrittenState {
        swim::State state = swim::State::Alive;
        std::uint32_t incarnation = 0;
        base::Instant writtenAt{};
    };

    /// Returns false if the event is no part of a join.
    bool addJoinEvent(const swim::Event* event);
    void addLocalJoins(std::vector<swim::Member> members);
    void addMassJoin(const diagnosis::Change& change);
    void addVerdict(JournalEntry entry);
    void addGossip(JournalEntry entry);
    void addStatus(const diagnosis::ClusterStatusRef& status);
    /// Distinguishes the meanings that one kind of diagnosis::Change can have.
    void refineVerdict(JournalEntry& entry) const;
    bool isRepeatedVerdict(const JournalEntry& entry) const;
    bool isProbedLocally(const std::string& node) const;
    WrittenState findState(const std::string& node) const;
    void storeState(const JournalEntry& entry);
    void clearState(std::string_view node);
    void writeSummaries(base::Instant now, bool isFinal);
    /// Appends `entry`, and the summaries or the entry of an incident that it causes.
    void write(JournalEntry entry);
    void append(JournalEntry entry);

    /// The time of the current event.
    base::Instant m_now{};
    std::string m_localName;
    bool m_isMember = false;
    /// The nodes that the current dial has added. Unset without a dial.
    std::optional<std::vector<swim::Member>> m_dialed;
    /// The statuses after and before the current changes. Never null.
    diagnosis::ClusterStatusRef m_status;
    diagnosis::ClusterStatusRef m_previousStatus;
    /// Omits the alive nodes.
    std::map<std::string, WrittenState, std::less<>> m_states;
    JournalLimiter m_limiter;
    JournalSummarizer m_summarizer;
    JournalSummarizer m_remoteWaves;
    JournalIncidents m_incidents;
    JournalSequence m_sequence;
    std::vector<JournalEntry> m_entries;
};

}  // namespace swimscope::events
