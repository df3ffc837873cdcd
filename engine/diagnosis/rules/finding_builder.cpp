#include "engine/diagnosis/rules/finding_builder.h"

#include <utility>

namespace swimscope::diagnosis {

FindingBuilder::FindingBuilder(CauseCode cause, Severity severity, std::string_view subject) {
    m_finding.cause = cause;
    m_finding.severity = severity;
    m_finding.subject = subject;
}

FindingBuilder::FindingBuilder(Finding finding) : m_finding(std::move(finding)) {
    m_nodeSet.insert(m_finding.nodes.begin(), m_finding.nodes.end());
}

FindingBuilder& FindingBuilder::severity(Severity severity) {
    m_finding.severity = severity;
    return *this;
}

FindingBuilder& FindingBuilder::text(base::Phrase text) {
    m_finding.text = std::move(text);
    return *this;
}

FindingBuilder& FindingBuilder::evidence(base::Phrase line) {
    m_finding.evidence.push_back(std::move(line));
    return *this;
}

FindingBuilder& FindingBuilder::evidence(const std::vector<base::Phrase>& lines) {
    m_finding.evidence.insert(m_finding.evidence.end(), lines.begin(), lines.end());
    return *this;
}

FindingBuilder& FindingBuilder::advice(base::Phrase advice) {
    m_finding.advice = std::move(advice);
    return *this;
}

FindingBuilder& FindingBuilder::candidate(Candidate candidate) {
    m_finding.candidates.push_back(std::move(candidate));
    return *this;
}

FindingBuilder& FindingBuilder::culprit(std::string_view name) {
    node(name);
    m_finding.culpritCount = m_finding.nodes.size();
    return *this;
}

FindingBuilder& FindingBuilder::node(std::string_view name) {
    if (m_nodeSet.emplace(name).second) {
        m_finding.nodes.emplace_back(name);
    }
    return *this;
}

FindingBuilder& FindingBuilder::nodes(const std::vector<std::string>& names) {
    for (const std::string& name : names) {
        node(name);
    }
    return *this;
}

FindingBuilder& FindingBuilder::since(base::Instant since, bool isStartTimeEstimated) {
    m_finding.since = since;
    m_finding.isStartTimeEstimated = isStartTimeEstimated;
    return *this;
}

FindingBuilder& FindingBuilder::setStartTimeIfEarlier(base::Instant since) {
    if (m_finding.since == base::Instant{} || since < m_finding.since) {
        m_finding.since = since;
    }
    return *this;
}

FindingBuilder& FindingBuilder::markRemovalAdvised() {
    m_finding.advisesRemoval = true;
    return *this;
}

FindingBuilder& FindingBuilder::markTentative() {
    m_isTentative = true;
    return *this;
}

Match FindingBuilder::build() {
    if (m_finding.culpritCount == 0 && !m_finding.nodes.empty()) {
        m_finding.culpritCount = 1;
    }
    return {std::move(m_finding), {}, m_isTentative};
}

}  // namespace swimscope::diagnosis
