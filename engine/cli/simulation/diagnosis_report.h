#pragma once

#include <string>
#include <vector>

#include "engine/sim/studies/diagnosis_study.h"

namespace swimscope::cli {

/// A table by cause, the worst first, the figures beside their goals, and the commands that show
/// what went wrong.
std::string diagnosisText(const sim::DiagnosisStudy& study);
/// One object on one line: shares between 0 and 1, counts as numbers.
std::string diagnosisJson(const sim::DiagnosisStudy& study);
/// The file engine/diagnosis/learnt_likelihood.inc.
std::string likelihoodTable(const std::vector<sim::SymptomCounts>& counts);
/// What happened and what was said, line by line, and what came of it.
std::string incidentText(const sim::IncidentResult& result,
                         const std::vector<std::string>& transcript);

}  // namespace swimscope::cli
