#pragma once

#include <optional>
#include <string>
#include <vector>

#include "engine/diagnosis/finding.h"
#include "engine/diagnosis/rules/symptom.h"

namespace swimscope::diagnosis {

/// A candidate explanation of the observed symptoms, produced by a diagnosis rule.
struct Hypothesis {
    /// The finding to report if the hypothesis is chosen.
    Finding finding;
    /// The members whose symptoms the hypothesis explains, as far as its cause can produce those
    /// symptoms. The hypothesis also explains broken links to or from these members, and suspicions
    /// raised by the nodes that the finding blames.
    std::vector<std::string> members;
    /// True if the evidence is conclusive, so the finding is always reported.
    bool isConfirmed = false;
    /// Extra cost on top of the cause's priorCost(). It lowers the rank but never excludes the
    /// hypothesis.
    double penalty = 0;
};

/// Collects the hypotheses that the diagnosis rules produce.
class Hypotheses {
public:
    /// Adds a finding with conclusive evidence. It is always reported and explains the symptoms of
    /// its nodes.
    void addConfirmed(Finding finding);
    void addConfirmed(Finding finding, std::vector<std::string> members);
    /// Adds a finding with conclusive evidence that explains no symptoms. It is reported unless the
    /// solver chooses another finding with the same cause and subject.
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
/// Reggia 1990). It starts with the confirmed hypotheses, greedily adds those with the lowest cost
/// per symptom, and then drops redundant ones. The result is deterministic. The work is at most the
/// number of symptoms times the number of hypotheses.
Solution explainSymptoms(const std::vector<Symptom>& symptoms, std::vector<Hypothesis> hypotheses);

}  // namespace swimscope::diagnosis
