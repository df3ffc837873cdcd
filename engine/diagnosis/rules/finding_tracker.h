#pragma once

#include <map>
#include <optional>
#include <string>
#include <unordered_set>
#include <utility>
#include <vector>

#include "engine/diagnosis/cluster_status.h"
#include "engine/diagnosis/finding.h"

namespace swimscope::diagnosis {

/// Remembers since when each finding lasts, puts those of a moment in order, and keeps those that
/// are over. One that is back within half a minute has never been away; what shows only now and
/// then, as lost packets do, stands until it was not seen for so long. Where one trouble follows
/// the other, the last doubt stays for a while as a remark: a lull is no health.
class FindingTracker {
public:
    /// Takes the place of the findings before. Of two with one kind and subject the first counts. A
    /// finding that was there before keeps its `since`; a new one whose `since` is not set begins
    /// now.
    void update(base::Instant now, std::vector<Finding> findings);
    /// The gravest first, causes before what nothing explains, then the oldest.
    const std::vector<Finding>& findings() const { return m_findings; }
    /// Those that are over, the last one first.
    const std::vector<Finding>& resolved() const { return m_resolved; }
    /// Beginnings and ends since the last call.
    std::vector<Change> takeChanges() { return std::exchange(m_changes, {}); }

private:
    using Key = std::pair<CauseCode, std::string>;

    struct Tracking {
        /// When it was last found.
        base::Instant lastSeen{};
        /// As it was last found, while only a remark is left of it.
        std::optional<Finding> dormant;
    };

    /// It was not seen this time, and is no less so.
    bool shouldLinger(base::Instant now, const Tracking& tracking, const Finding& finding) const;
    /// Its culprit has another cause by now, or who was said to live is in trouble.
    bool isSuperseded(const Finding& finding) const;
    void resolve(base::Instant at, Finding finding);
    /// One that was over a moment ago, which is not past any more.
    std::optional<Finding> reopen(base::Instant now, const Key& key);

    std::vector<Finding> m_findings;
    std::map<Key, Tracking> m_tracking;
    std::vector<Finding> m_resolved;
    std::vector<Change> m_changes;
};

/// A finding put together step by step; keeps to the limit of evidence. It names everybody whom it
/// explains, of whom the ledger keeps as many as anybody reads.
class FindingBuilder {
public:
    FindingBuilder(CauseCode cause, Severity severity, std::string_view subject);
    /// More of one that was built.
    explicit FindingBuilder(Finding finding);

    FindingBuilder& text(base::Phrase text);
    FindingBuilder& evidence(base::Phrase line);
    FindingBuilder& advice(base::Phrase advice);
    /// Who is to blame; before node().
    FindingBuilder& culprit(std::string_view name);
    FindingBuilder& node(std::string_view name);
    FindingBuilder& nodes(const std::vector<std::string>& names);
    FindingBuilder& since(base::Instant since, bool sinceIsUpperBound = false);
    /// The earliest of several beginnings.
    FindingBuilder& sinceEarliest(base::Instant since);
    /// The advice removes a member from the cluster: its absence is proven.
    FindingBuilder& markAsRemoval();
    Finding build();

private:
    Finding m_finding;
    std::size_t m_lines = 0;
    /// It was built before and has no room for more lines.
    bool m_evidenceFull = false;
    /// The nodes, once there are many.
    std::unordered_set<std::string> m_nodeSet;
};

/// Streams pass, and no ping reaches it: one finding, whoever pinged it.
FindingBuilder makeUdpBlockedFinding(std::string_view name);

}  // namespace swimscope::diagnosis
