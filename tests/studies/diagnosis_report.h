#pragma once

#include <string>
#include <vector>

#include "tests/studies/diagnosis_study.h"

namespace swimscope::sim {

/// Formats the results of a diagnosis study, which tests the diagnosis engine on simulated faults.
/// Prints a table of scores and their goals for each fault cause, worst first, and commands that
/// reproduce the wrong diagnoses.
std::string diagnosisText(const DiagnosisStudy& study);
/// Formats a diagnosis study as one JSON line. Ratios range from 0 to 1.
std::string diagnosisJson(const DiagnosisStudy& study);
/// Formats the transcript of one simulated fault (an incident), followed by the score that the
/// diagnosis engine got for it.
std::string incidentText(const IncidentResult& result, const std::vector<std::string>& transcript);

}  // namespace swimscope::sim
