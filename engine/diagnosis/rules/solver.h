#pragma once

#include <optional>
#include <string>
#include <vector>

#include "engine/diagnosis/finding.h"
#include "engine/diagnosis/rules/symptom.h"

namespace swimscope::diagnosis {

/// A candidate explanation of the observed symptoms, proposed by a rule.
struct Hypothesis {
    /// The finding to report if the hypothesis is chosen.
    Finding finding;
    /// The members whose symptoms the hypothesis explains. Only symptoms that its cause can produce
    /// are covered. The hypothesis also explains broken links that have an end in this list, and
    /// suspicions started by the finding's culprits.
    std::vector<std::string> members;
    /// True if the evidence is conclusive, so the finding is always reported.
    bool isConfirmed = false;
    /// Extra cost on top of the cause's priorCost(). It lowers the rank but never excludes the
    /// hypothesis.
    double penalty = 0;
};

/// Collects the hypotheses that the rules propose.
class Hypotheses {
public:
    /// Adds a proven finding that explains the symptoms of its nodes.
    void addConfirmed(Finding finding);
    void addConfirmed(Finding finding, std::vector<std::string> members);
    /// Adds a proven finding that explains no symptoms. It is reported unless a chosen explanation
    /// has the same cause and subject.
    void addStandalone(Finding finding);
    /// Adds a candidate that is reported only if the solver chooses it.
    void addCandidate(Finding finding, double penalty = 0);
    void addCandidate(Finding finding, std::vector<std::string> members, double penalty = 0);

    std::vector<Hypothesis> takeAll() { return std::move(m_hypotheses); }

private:
    std::vector<Hypothesis> m_hypotheses;
};

struct Solution {
    /// The chosen findings, with the symptoms that they explain appended to their evidence.
    std::vector<Finding> findings;
    /// The symptoms that no finding explains.
    std::vector<Symptom> unexplained;
};

/// Selects a small set of likely causes that explains the symptoms (parsimonious covering, Peng and
/// Reggia 1990). It takes the proven hypotheses, greedily adds those with the lowest cost per
/// symptom, and then drops redundant ones. The result is deterministic, and the work is at most
/// symptoms times hypotheses.
Solution explainSymptoms(const std::vector<Symptom>& symptoms, std::vector<Hypothesis> hypotheses);

}  // namespace swimscope::diagnosis
