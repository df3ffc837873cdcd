#pragma once

#include "engine/monitor/diagnosis/evidence/fact.h"
#include "engine/monitor/diagnosis/product/product_list.h"
#include "engine/monitor/diagnosis/state/path_tracker.h"
#include "engine/monitor/poller/doctor/endpoint_check_result.h"

namespace swimscope::diagnosis {

/// Returns the statistics of the check's ping series. The record has no series if none was sent.
PathRecord summarizePath(const poller::EndpointCheckResult& check);
/// Returns the facts that an endpoint check observed.
Facts collectObservations(const poller::EndpointCheckResult& check, const ProductList& products);

}  // namespace swimscope::diagnosis
