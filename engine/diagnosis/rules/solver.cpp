#include "engine/diagnosis/rules/solver.h"

#include <algorithm>
#include <string_view>
#include <tuple>
#include <unordered_map>
#include <utility>

#include "engine/diagnosis/rules/finding_tracker.h"
#include "engine/diagnosis/rules/likelihood.h"

namespace swimscope::diagnosis {

namespace {

class SetCoverSolver {
public:
    SetCoverSolver(const std::vector<Symptom>& symptoms, const std::vector<Hypothesis>& hypotheses)
        : m_symptoms(symptoms), m_hypotheses(hypotheses), m_explainedBy(symptoms.size(), 0) {
        std::unordered_map<std::string_view, std::vector<std::size_t>> bySubject;
        // Also index each suspicion by the node that raised it. A faulty node suspects healthy
        // peers, so a fault of that node can explain those suspicions.
        std::unordered_map<std::string_view, std::vector<std::size_t>> bySuspecter;
        for (std::size_t i = 0; i < symptoms.size(); ++i) {
            bySubject[symptoms[i].node].push_back(i);
            if (symptoms[i].kind == SymptomKind::LinkDown) {
                bySubject[symptoms[i].other].push_back(i);
            } else if (!symptoms[i].other.empty()) {
                bySuspecter[symptoms[i].other].push_back(i);
            }
        }
        for (const Hypothesis& hypothesis : hypotheses) {
            std::vector<std::size_t> explains;
            const auto add = [&](const auto& index, const std::string& member) {
                const auto known = index.find(member);
                if (known == index.end()) {
                    return;
                }
                for (const std::size_t symptom : known->second) {
                    if (canCauseSymptom(hypothesis.finding.cause, symptoms[symptom].kind)) {
                        explains.push_back(symptom);
                    }
                }
            };
            for (const std::string& member : hypothesis.members) {
                add(bySubject, member);
            }
            const Finding& finding = hypothesis.finding;
            const std::size_t blamed = hypothesis.members.empty() ? 0
                                       : finding.culpritCount > 0 ? finding.culpritCount
                                                                  : finding.nodes.size();
            for (std::size_t i = 0; i < std::min(blamed, finding.nodes.size()); ++i) {
                add(bySuspecter, finding.nodes[i]);
            }
            std::sort(explains.begin(), explains.end());
            explains.erase(std::unique(explains.begin(), explains.end()), explains.end());
            m_explainedSymptoms.push_back(std::move(explains));
            m_costs.push_back(priorCost(hypothesis.finding.cause) + hypothesis.penalty);
        }
    }

    std::vector<std::size_t> solve() {
        const auto chooseProven = [this](bool explaining) {
            for (std::size_t i = 0; i < m_hypotheses.size(); ++i) {
                if (m_hypotheses[i].isConfirmed && m_hypotheses[i].members.empty() != explaining) {
                    selectHypothesis(i);
                }
            }
        };
        chooseProven(/*explaining=*/true);
        while (const auto best = findCheapest()) {
            selectHypothesis(*best);
        }
        dropRedundant();
        // Add the findings that are proven but explain no symptom last. Of two findings with the
        // same cause and subject, only the first is kept, and the one that explains symptoms should
        // win.
        chooseProven(/*explaining=*/false);
        return m_chosen;
    }

    const std::vector<std::size_t>& explainedSymptoms(std::size_t hypothesis) const {
        return m_explainedSymptoms[hypothesis];
    }
    bool isExplained(std::size_t symptom) const { return m_explainedBy[symptom] > 0; }

private:
    void selectHypothesis(std::size_t hypothesis) {
        m_chosen.push_back(hypothesis);
        for (const std::size_t symptom : m_explainedSymptoms[hypothesis]) {
            ++m_explainedBy[symptom];
        }
    }

    /// Returns the cost per newly explained symptom, or nullopt if the hypothesis explains nothing
    /// new.
    std::optional<double> costPerSymptom(std::size_t hypothesis) const {
        std::size_t newlyExplained = 0;
        double cost = m_costs[hypothesis];
        for (const std::size_t symptom : m_explainedSymptoms[hypothesis]) {
            if (m_explainedBy[symptom] == 0) {
                ++newlyExplained;
                cost +=
                    symptomCost(m_hypotheses[hypothesis].finding.cause, m_symptoms[symptom].kind);
            }
        }
        return newlyExplained == 0 ? std::nullopt : std::optional(cost / double(newlyExplained));
    }

    /// Returns the hypothesis with the lowest cost per newly explained symptom.
    std::optional<std::size_t> findCheapest() const {
        std::optional<std::size_t> best;
        double least = 0;
        for (std::size_t i = 0; i < m_hypotheses.size(); ++i) {
            const auto cost = costPerSymptom(i);
            if (!cost) {
                continue;
            }
            const auto key = [this](std::size_t which) {
                const Finding& finding = m_hypotheses[which].finding;
                return std::tie(finding.cause, finding.subject);
            };
            if (!best || *cost < least || (*cost == least && key(i) < key(*best))) {
                best = i;
                least = *cost;
            }
        }
        return best;
    }

    void dropRedundant() {
        for (std::size_t i = m_chosen.size(); i-- > 0;) {
            const std::size_t hypothesis = m_chosen[i];
            const auto& all = m_explainedSymptoms[hypothesis];
            const bool needed = m_hypotheses[hypothesis].isConfirmed ||
                                std::any_of(all.begin(), all.end(), [this](auto symptom) {
                                    return m_explainedBy[symptom] == 1;
                                });
            if (!needed) {
                for (const std::size_t symptom : all) {
                    --m_explainedBy[symptom];
                }
                m_chosen.erase(m_chosen.begin() + static_cast<std::ptrdiff_t>(i));
            }
        }
    }

    const std::vector<Symptom>& m_symptoms;
    const std::vector<Hypothesis>& m_hypotheses;
    std::vector<std::vector<std::size_t>> m_explainedSymptoms;
    std::vector<double> m_costs;
    std::vector<std::uint32_t> m_explainedBy;
    std::vector<std::size_t> m_chosen;
};

/// Returns the finding of `hypothesis`, extended with the symptoms that it explains. Each symptom
/// is added as evidence, and the symptom's node is added as an affected node.
Finding buildFindingWithEvidence(const Hypothesis& hypothesis,
                                 const std::vector<std::size_t>& explains,
                                 const std::vector<Symptom>& symptoms) {
    FindingBuilder finding(hypothesis.finding);
    for (const std::size_t symptom : explains) {
        finding.evidence(symptoms[symptom].text);
        finding.node(symptoms[symptom].node);
        finding.setStartTimeIfEarlier(symptoms[symptom].since);
    }
    return finding.build();
}

}  // namespace

void Hypotheses::addConfirmed(Finding finding) {
    std::vector<std::string> members = finding.nodes;
    addConfirmed(std::move(finding), std::move(members));
}

void Hypotheses::addConfirmed(Finding finding, std::vector<std::string> members) {
    m_hypotheses.push_back({std::move(finding), std::move(members), /*isConfirmed=*/true, 0});
}

void Hypotheses::addStandalone(Finding finding) {
    m_hypotheses.push_back({std::move(finding), {}, /*isConfirmed=*/true, 0});
}

void Hypotheses::addCandidate(Finding finding, double penalty) {
    std::vector<std::string> members = finding.nodes;
    addCandidate(std::move(finding), std::move(members), penalty);
}

void Hypotheses::addCandidate(Finding finding, std::vector<std::string> members, double penalty) {
    m_hypotheses.push_back(
        {std::move(finding), std::move(members), /*isConfirmed=*/false, penalty});
}

Solution explainSymptoms(const std::vector<Symptom>& symptoms, std::vector<Hypothesis> hypotheses) {
    SetCoverSolver cover(symptoms, hypotheses);
    Solution explanation;
    for (const std::size_t chosen : cover.solve()) {
        explanation.findings.push_back(buildFindingWithEvidence(
            hypotheses[chosen], cover.explainedSymptoms(chosen), symptoms));
    }
    for (std::size_t i = 0; i < symptoms.size(); ++i) {
        if (!cover.isExplained(i)) {
            explanation.unexplained.push_back(symptoms[i]);
        }
    }
    return explanation;
}

}  // namespace swimscope::diagnosis
