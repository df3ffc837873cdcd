#pragma once

#include <string>
#include <vector>

#include "engine/sim/studies/diagnosis_study.h"

namespace swimscope::cli {

/// Formats a diagnosis study: a table of scores by cause, worst first, with their goals, and
/// commands that reproduce the failures.
std::string diagnosisText(const sim::DiagnosisStudy& study);
/// Formats a diagnosis study as one JSON line. Ratios range from 0 to 1.
std::string diagnosisJson(const sim::DiagnosisStudy& study);
/// Generates the content of engine/diagnosis/learned_likelihood.inc.
std::string likelihoodTable(const std::vector<sim::SymptomCounts>& counts);
/// Formats the transcript of one incident, followed by its diagnosis score.
std::string incidentText(const sim::IncidentResult& result,
                         const std::vector<std::string>& transcript);

}  // namespace swimscope::cli
