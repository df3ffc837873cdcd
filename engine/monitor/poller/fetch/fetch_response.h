#pragma once

#include <string>
#include <vector>

#include "engine/common/base/bytes.h"
#include "engine/common/base/localized_text.h"
#include "engine/monitor/poller/fetch/identity_cache.h"
#include "engine/monitor/poller/fetch/view_budget.h"
#include "engine/monitor/poller/member_view.h"

namespace swimscope::poller {

/// The decodable part of a push/pull response.
struct FetchResponse {
    /// Sorted by name, without duplicates.
    std::vector<ViewRow> rows;
    base::Bytes userState;
    /// Size of the received state, even if `userState` does not keep it.
    std::size_t userStateBytes = 0;
    StateOmission omitted;
    /// True if some of the announced data is missing. `reason` describes what is missing.
    bool partial = false;
    base::LocalizedText reason;
    ViewBudget::Lease lease;
};

/// Parses a possibly truncated push/pull body (see StreamDecoder::partialPushPull). Keeps at most
/// kMaxRows rows and kMaxUserStateBytes bytes of user state, and drops what exceeds `budget`.
/// `port` is the default for rows without a port.
FetchResponse parseFetchResponse(base::BytesView body, IdentityCache& identities,
                                 ViewBudget& budget, std::uint16_t port, bool isOnDemand = false);

}  // namespace swimscope::poller
