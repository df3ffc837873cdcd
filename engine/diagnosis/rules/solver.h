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
    /// The members affected by this cause. The hypothesis explains each of their symptoms that the
    /// cause can produce, including broken links to or from them. It also explains suspicions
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
    /// Adds a finding that is proven but is not used to explain any symptom. It is reported unless
    /// a finding with the same cause and subject is chosen to explain symptoms.
    void addStandalone(Finding finding);
    /// Adds a possible cause. It is reported only if explainSymptoms() selects it as the best
    /// explanation of some symptoms.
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
