#pragma once

#include <string>
#include <vector>

#include "engine/base/bytes.h"
#include "engine/base/localized_text.h"
#include "engine/poller/fetch/identity_cache.h"
#include "engine/poller/member_view.h"

namespace swimscope::poller {

/// What could be read of an answer to a peek.
struct FetchResponse {
    /// By name, each once.
    std::vector<ViewRow> rows;
    base::Bytes userState;
    /// Something that was announced is missing; `why` says what.
    bool partial = false;
    base::LocalizedText reason;
};

/// Reads the body of a push/pull, however much of it is there (see StreamDecoder::partialPushPull):
/// at most kMaxRows rows and kMaxUserStateBytes bytes. `port` stands in for rows that name none.
FetchResponse parseFetchResponse(base::BytesView body, IdentityCache& identities,
                                 std::uint16_t port);

}  // namespace swimscope::poller
