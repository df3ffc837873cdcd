#pragma once

#include <memory>
#include <string_view>

#include "engine/products/products.h"

namespace swimscope::test {

/// Returns the code of any rule, including those of the products.
inline diagnosis::CauseCode findCause(std::string_view name) {
    return products::all().parseCause(name).value();
}

/// Returns null if no product recognizes the push/pull user state.
inline poller::DecodedStateRef decodeState(base::BytesView state) {
    poller::MemberView view;
    view.userState = base::toBytes(state);
    return products::all().decodeState(view);
}

/// Returns `view` as a session passes it on.
inline poller::MemberViewRef decodeView(const poller::MemberViewRef& view) {
    auto decoded = std::make_shared<poller::MemberView>(*view);
    decoded->state = products::all().decodeState(*view);
    if (decoded->state) {
        decoded->userState.clear();
    }
    return decoded;
}

}  // namespace swimscope::test
