#pragma once

#include "engine/common/base/phrase.h"
#include "engine/monitor/diagnosis/findings/incident.h"

namespace swimscope::diagnosis {

/// Computes Incident::advice from the findings. Thread-safe.
base::Phrase selectAdvice(const Incident& incident);

/// Computes Incident::heading from the other fields. Thread-safe.
/// `crashLoops` are the findings with that cause in all incidents.
base::Phrase formatHeading(const Incident& incident, const std::vector<const Finding*>& crashLoops);

}  // namespace swimscope::diagnosis
