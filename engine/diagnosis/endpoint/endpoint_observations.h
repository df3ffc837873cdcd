#pragma once

#include "engine/diagnosis/evidence/fact.h"
#include "engine/poller/doctor/endpoint_check_result.h"

namespace swimscope::diagnosis {

/// Returns the observations in `signs` that indicate a fault, which the diagnosis must explain.
Facts filterSymptoms(Facts signs);
Facts collectObservations(const poller::EndpointCheckResult& check);

}  // namespace swimscope::diagnosis
