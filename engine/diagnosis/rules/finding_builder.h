#pragma once

#include <string>
#include <string_view>
#include <unordered_set>
#include <vector>

#include "engine/diagnosis/rules/match.h"

namespace swimscope::diagnosis {

/// Builds a Match. Its nodes and evidence are not limited here, because relating symptoms, matches
/// and findings needs the complete lists. FindingTracker truncates them.
class FindingBuilder {
public:
    FindingBuilder(CauseCode cause, Severity severity, std::string_view subject);
    /// Continues building an existing finding.
    explicit FindingBuilder(Finding finding);

    /// Overrides the severity of the rule.
    FindingBuilder& severity(Severity severity);
    FindingBuilder& text(base::Phrase text);
    FindingBuilder& evidence(base::Phrase line);
    FindingBuilder& evidence(const std::vector<base::Phrase>& lines);
    FindingBuilder& advice(base::Phrase advice);
    /// Adds a possible cause that the facts about single nodes do not suggest.
    FindingBuilder& candidate(Candidate candidate);
    /// Adds a node that causes the problem. Call it before node().
    FindingBuilder& culprit(std::string_view name);
    FindingBuilder& node(std::string_view name);
    FindingBuilder& nodes(const std::vector<std::string>& names);
    FindingBuilder& since(base::Instant since, bool isStartTimeEstimated = false);
    /// Sets the start time unless an earlier one is already set.
    FindingBuilder& setStartTimeIfEarlier(base::Instant since);
    /// Marks the finding as one that advises removing a node. Use this only if the node is proven
    /// to be gone.
    FindingBuilder& markRemovalAdvised();
    /// See Match::isTentative.
    FindingBuilder& markTentative();
    Match build();

private:
    Finding m_finding;
    bool m_isTentative = false;
    /// The names in `m_finding.nodes`, to detect duplicates.
    std::unordered_set<std::string> m_nodeSet;
};

}  // namespace swimscope::diagnosis
