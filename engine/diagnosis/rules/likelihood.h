#pragma once

#include <cstdint>
#include <optional>

#include "engine/diagnosis/cause_code.h"
#include "engine/diagnosis/rules/symptom.h"

namespace swimscope::diagnosis {

/// Number of simulated incidents per cause from which the likelihoods are learned.
inline constexpr std::uint32_t kTrainingRuns = 50;

/// Returns the fraction of simulated incidents of `cause` that showed `symptom`, or nullopt if the
/// cause cannot be simulated.
std::optional<double> likelihood(CauseCode cause, SymptomKind symptom);

/// Returns true if `cause` can produce `symptom` on the nodes that it affects.
bool canCauseSymptom(CauseCode cause, SymptomKind symptom);

/// Returns the cost of explaining `symptom` by `cause`, in addition to priorCost(). It is zero for
/// a typical symptom and grows as the symptom gets rarer.
double symptomCost(CauseCode cause, SymptomKind symptom);

/// Returns the cost of choosing `cause` over competing explanations. Rarer causes cost more. The
/// cost ranks causes and never excludes one.
double priorCost(CauseCode cause);

}  // namespace swimscope::diagnosis
