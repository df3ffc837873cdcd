#pragma once

#include "engine/products/serf/serf_status_tracker.h"

namespace swimscope::products {

Rule makeStaleLeaveIntentRule();
/// Serf's part of state-diverged.
void reportLaggingClocks(const RuleContext& context, const SerfStatusTracker& serf, Reporter& out);

}  // namespace swimscope::products
