#pragma once

#include "engine/monitor/diagnosis/product/product_tracker.h"
#include "engine/monitor/diagnosis/product/traits.h"
#include "engine/monitor/diagnosis/status/cluster_status_ref.h"
#include "engine/monitor/diagnosis/status/health.h"
#include "engine/monitor/diagnosis/status/member_status.h"

namespace swimscope::diagnosis {

/// Returns false for a node that left, was replaced or is gone while not observed. A dead node that
/// a Swimscope instance ran is not expected either, because it was never part of the service.
bool isExpectedToRespond(const ClusterStatus& status, const MemberStatus& member);

/// Number of nodes that respond and number that are expected to.
struct ResponseCount {
    std::size_t responding = 0;
    std::size_t expected = 0;
};
ResponseCount countResponses(const ClusterStatus& status);

/// Returns the page that best shows a finding with this cause.
Headline::Page pageForCause(CauseCode cause);

/// Computes the status that every front end shows. Does not read `status.headline`.
Headline makeHeadline(const ClusterStatus& status, const ProductTraits& traits = {},
                      const ProductSummary& product = {});

}  // namespace swimscope::diagnosis
