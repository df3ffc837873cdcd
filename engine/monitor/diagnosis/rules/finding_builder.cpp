#include "engine/monitor/diagnosis/rules/finding_builder.h"

#include <algorithm>
#include <utility>

#include "engine/monitor/diagnosis/limits.h"

namespace swimscope::diagnosis {

FindingBuilder::FindingBuilder(CauseCode cause, Severity severity, std::string_view subject) {
    m_match.finding.cause = cause;
    m_match.finding.severity = severity;
    m_match.finding.subject = subject;
}

FindingBuilder::FindingBuilder(Match match)
    : m_match(std::move(match)),
      m_culprits(m_match.finding.nodes.begin(), m_match.finding.nodes.end()),
      m_involved(m_match.involved.begin(), m_match.involved.end()) {}

FindingBuilder& FindingBuilder::severity(Severity severity) {
    m_match.finding.severity = severity;
    return *this;
}

FindingBuilder& FindingBuilder::text(base::Phrase text) {
    m_match.finding.text = std::move(text);
    return *this;
}

FindingBuilder& FindingBuilder::evidence(base::Phrase line) {
    m_match.finding.evidence.push_back(std::move(line));
    return *this;
}

FindingBuilder& FindingBuilder::evidence(const std::vector<base::Phrase>& lines) {
    m_match.finding.evidence.insert(m_match.finding.evidence.end(), lines.begin(), lines.end());
    return *this;
}

FindingBuilder& FindingBuilder::advice(base::Phrase advice) {
    m_match.finding.advice = std::move(advice);
    return *this;
}

FindingBuilder& FindingBuilder::link(BrokenLink link) {
    if (m_match.finding.links.size() < kMaxFindingNodes) {
        m_match.finding.links.push_back(std::move(link));
    }
    return *this;
}

FindingBuilder& FindingBuilder::candidate(Candidate candidate) {
    m_match.finding.candidates.push_back(std::move(candidate));
    return *this;
}

FindingBuilder& FindingBuilder::culprit(std::string_view name) {
    if (m_culprits.emplace(name).second) {
        m_match.finding.nodes.emplace_back(name);
    }
    return affected(name);
}

FindingBuilder& FindingBuilder::culprits(const std::vector<std::string>& names) {
    for (const std::string& name : names) {
        culprit(name);
    }
    return *this;
}

FindingBuilder& FindingBuilder::affected(std::string_view name) {
    if (m_involved.emplace(name).second) {
        m_match.involved.emplace_back(name);
    }
    return *this;
}

FindingBuilder& FindingBuilder::affected(const std::vector<std::string>& names) {
    for (const std::string& name : names) {
        affected(name);
    }
    return *this;
}

FindingBuilder& FindingBuilder::since(base::Instant since) {
    m_match.finding.since = since;
    return *this;
}

FindingBuilder& FindingBuilder::sinceVerdict(const MemberStatus& node) {
    since(node.verdictSince());
    if (node.isStartTimeEstimated()) {
        markStartUnobserved();
    }
    return *this;
}

FindingBuilder& FindingBuilder::markStartUnobserved() {
    m_match.finding.startMargin = kUnboundedMargin;
    return *this;
}

FindingBuilder& FindingBuilder::sampledAt(base::Instant time) {
    m_match.lastSampleAt = std::max(m_match.lastSampleAt.value_or(time), time);
    return *this;
}

FindingBuilder& FindingBuilder::eventAt(base::Instant time) {
    m_match.countsEvents = true;
    return sampledAt(time);
}

FindingBuilder& FindingBuilder::events(const std::vector<base::Instant>& times) {
    for (const base::Instant time : times) {
        eventAt(time);
    }
    return *this;
}

FindingBuilder& FindingBuilder::routineFor(base::Duration time) {
    m_match.routineTime = time;
    return *this;
}

FindingBuilder& FindingBuilder::setStartTimeIfEarlier(base::Instant since) {
    if (m_match.finding.since == base::Instant{} || since < m_match.finding.since) {
        m_match.finding.since = since;
    }
    return *this;
}

FindingBuilder& FindingBuilder::markRemovalAdvised() {
    m_match.finding.advisesRemoval = true;
    return *this;
}

FindingBuilder& FindingBuilder::markReportedByApi() {
    m_match.finding.isReportedByApi = true;
    return *this;
}

FindingBuilder& FindingBuilder::markTentative() {
    m_match.isTentative = true;
    return *this;
}

Match FindingBuilder::build() {
    std::stable_partition(m_match.involved.begin(), m_match.involved.end(),
                          [this](const std::string& name) { return m_culprits.contains(name); });
    return std::move(m_match);
}

}  // namespace swimscope::diagnosis
