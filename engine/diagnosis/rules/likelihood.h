#pragma once

#include <cstdint>
#include <optional>

#include "engine/diagnosis/cause_code.h"
#include "engine/diagnosis/rules/symptom.h"

namespace swimscope::diagnosis {

/// Simulated incidents of each cause from which the likelihoods are learnt.
inline constexpr std::uint32_t kTrainingRuns = 50;

/// In which share of its simulated incidents a cause brought a symptom; nothing for a cause that
/// cannot be simulated.
std::optional<double> likelihood(CauseCode cause, SymptomKind symptom);

/// Whether a cause can bring a symptom to the members that it names.
bool canExplain(CauseCode cause, SymptomKind symptom);

/// What it costs to explain a symptom by a cause, beside the cause's own rarity: nothing where it
/// always brings it, and the more the more seldom it does.
double symptomCost(CauseCode cause, SymptomKind symptom);

/// What a cause costs when causes compete to explain the same: the rarer, the more. It ranks causes
/// and never excludes one.
double priorCost(CauseCode cause);

}  // namespace swimscope::diagnosis
