#pragma once

#include <string>
#include <string_view>
#include <unordered_set>
#include <vector>

#include "engine/monitor/diagnosis/rules/match.h"
#include "engine/monitor/diagnosis/status/member_status.h"

namespace swimscope::diagnosis {

/// Builds a Match. Its nodes and evidence are not limited here, because relating symptoms, matches
/// and findings needs the complete lists. FindingTracker truncates them.
class FindingBuilder {
public:
    FindingBuilder(CauseCode cause, Severity severity, std::string_view subject);
    /// Continues building an existing match.
    explicit FindingBuilder(Match match);

    /// Overrides the severity of the rule.
    FindingBuilder& severity(Severity severity);
    FindingBuilder& text(base::Phrase text);
    FindingBuilder& evidence(base::Phrase line);
    FindingBuilder& evidence(const std::vector<base::Phrase>& lines);
    FindingBuilder& advice(base::Phrase advice);
    /// Adds a possible cause that the facts about single nodes do not suggest.
    FindingBuilder& candidate(Candidate candidate);
    /// Adds nodes that are at fault.
    FindingBuilder& culprit(std::string_view name);
    FindingBuilder& culprits(const std::vector<std::string>& names);
    /// Adds nodes whose symptoms the fault explains. The finding does not list them.
    FindingBuilder& affected(std::string_view name);
    FindingBuilder& affected(const std::vector<std::string>& names);
    /// Adds an entry to Finding::links unless that list is full.
    FindingBuilder& link(BrokenLink link);
    FindingBuilder& since(base::Instant since);
    /// Sets the start to that of the node's verdict.
    FindingBuilder& sinceVerdict(const MemberStatus& node);
    /// States that the condition may be older than its evidence, however long monitoring has run.
    FindingBuilder& markStartUnobserved();
    /// Sets Match::lastSampleAt unless a later time is already set.
    FindingBuilder& sampledAt(base::Instant time);
    /// Like sampledAt(), and also sets Match::countsEvents.
    FindingBuilder& eventAt(base::Instant time);
    /// Calls eventAt() for each of the times.
    FindingBuilder& events(const std::vector<base::Instant>& times);
    /// See Match::routineTime.
    FindingBuilder& routineFor(base::Duration time);
    /// Sets the start time unless an earlier one is already set.
    FindingBuilder& setStartTimeIfEarlier(base::Instant since);
    /// Marks the finding as one that advises removing a node. Use this only if the node is proven
    /// to be gone.
    FindingBuilder& markRemovalAdvised();
    /// See Finding::isReportedByApi.
    FindingBuilder& markReportedByApi();
    /// See Match::isTentative.
    FindingBuilder& markTentative();
    Match build();

private:
    Match m_match;
    /// The names in the match's lists, to detect duplicates.
    std::unordered_set<std::string> m_culprits;
    std::unordered_set<std::string> m_involved;
};

}  // namespace swimscope::diagnosis
