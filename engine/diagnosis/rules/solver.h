#pragma once

#include <optional>
#include <string>
#include <vector>

#include "engine/diagnosis/finding.h"
#include "engine/diagnosis/rules/symptom.h"

namespace swimscope::diagnosis {

/// One possible explanation of what is seen. A cause proposes it unless something excludes it.
struct Hypothesis {
    /// What would be told.
    Finding finding;
    /// It explains the symptoms of these members that its cause can bring, a broken link when it
    /// names either end, and the doubts that began with its culprits.
    std::vector<std::string> members;
    /// The evidence leaves no doubt: it is told whatever else is.
    bool proven = false;
    /// How much speaks against it beside its cause's own rarity; 0 is nothing. Ranks, and never
    /// excludes.
    double penalty = 0;
};

/// Collects what the causes propose.
class Hypotheses {
public:
    /// It is so; explains the symptoms of the members that it names.
    void prove(Finding finding);
    void prove(Finding finding, std::vector<std::string> members);
    /// It is so and explains nothing. Told unless an explanation has its cause and subject.
    void note(Finding finding);
    /// It may be so.
    void propose(Finding finding, double penalty = 0);
    void propose(Finding finding, std::vector<std::string> members, double penalty = 0);

    std::vector<Hypothesis> take() { return std::move(m_hypotheses); }

private:
    std::vector<Hypothesis> m_hypotheses;
};

struct Solution {
    /// What explains the symptoms, with the symptoms as evidence behind its own.
    std::vector<Finding> findings;
    /// What nothing explains.
    std::vector<Symptom> unexplained;
};

/// The fewest, likeliest causes that explain all symptoms: what is proven first, then always the
/// one that explains most for its cost, and at last without those that the others made needless.
/// Deterministic; costs symptoms times hypotheses at most. (Parsimonious covering, Peng and Reggia
/// 1990.)
Solution explain(const std::vector<Symptom>& symptoms, std::vector<Hypothesis> hypotheses);

}  // namespace swimscope::diagnosis
