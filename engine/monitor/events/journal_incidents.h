#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "engine/monitor/diagnosis/findings/incident.h"
#include "engine/monitor/events/journal_entry.h"

namespace swimscope::events {

/// Reduces the entries of findings to those of their incidents. An incident has an entry
///
/// 1. when it begins or becomes more severe;
/// 2. when it has stopped changing, if its heading or nodes differ from its last entry;
/// 3. when it ends.
///
/// The entry of a finding serves for 1 and 3 if the incident has no other nodes. All other entries
/// of findings become routine. The state is kept per finding, because incidents merge and change
/// their IDs. Not thread-safe.
class JournalIncidents {
public:
    /// Sets the status to which the following entries lead. It must not be null.
    void setStatus(diagnosis::ClusterStatusRef status);
    /// Applies the rules to the entry of a finding. Returns the incident's entry, if one follows.
    std::optional<JournalEntry> add(base::Instant now, JournalEntry& entry);
    /// Returns the entries of rule 2 that are due, or all of them if `isFinal` is set.
    std::vector<JournalEntry> takeSettled(base::Instant now, bool isFinal);

private:
    /// The last entry of an incident.
    struct Written {
        diagnosis::Severity severity = diagnosis::Severity::Info;
        base::Phrase heading;
        std::size_t nodeCount = 0;
    };

    const std::vector<diagnosis::Incident>& incidents();
    /// Returns null if no entry has covered an active finding of the incident.
    const Written* findWritten(const diagnosis::Incident& incident) const;
    void markWritten(const diagnosis::Incident& incident);
    std::optional<JournalEntry> addEnd(const diagnosis::Incident& incident, JournalEntry& entry);

    diagnosis::ClusterStatusRef m_status;
    /// The incidents of `m_status`, computed on demand.
    std::optional<std::vector<diagnosis::Incident>> m_incidents;
    /// The IDs of the incidents whose end has been written for `m_status`.
    std::set<std::string> m_ended;
    /// By the ID of an active finding.
    std::map<std::string, Written> m_written;
    /// The time of the first routine change that no entry has covered, and of the last one.
    struct Unsettled {
        base::Instant first{};
        base::Instant last{};
    };
    /// By the ID of an active finding.
    std::map<std::string, Unsettled> m_unsettled;
    base::Instant m_nextCheck{};
};

}  // namespace swimscope::events
