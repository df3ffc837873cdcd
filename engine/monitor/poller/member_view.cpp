#include "engine/monitor/poller/member_view.h"

#include <algorithm>

namespace swimscope::poller {

const ViewRow* MemberView::find(std::string_view name) const {
    const auto found = std::lower_bound(
        rows.begin(), rows.end(), name,
        [](const ViewRow& row, std::string_view target) { return row.name() < target; });
    return found != rows.end() && found->name() == name ? &*found : nullptr;
}

}  // namespace swimscope::poller
