#pragma once

#include "engine/base/phrase.h"
#include "engine/diagnosis/incident.h"

namespace swimscope::diagnosis {

/// Computes Incident::heading from the other fields. Thread-safe.
base::Phrase formatHeading(const Incident& incident);

}  // namespace swimscope::diagnosis
