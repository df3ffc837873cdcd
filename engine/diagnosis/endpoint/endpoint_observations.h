#pragma once

#include "engine/diagnosis/evidence/fact.h"
#include "engine/poller/doctor/endpoint_check_result.h"

namespace swimscope::diagnosis {

/// Returns the facts that an endpoint check observed.
Facts collectObservations(const poller::EndpointCheckResult& check);

}  // namespace swimscope::diagnosis
