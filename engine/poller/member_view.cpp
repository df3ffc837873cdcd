#include "engine/poller/member_view.h"

#include <algorithm>

namespace swimscope::poller {

const char* reportedStateName(ReportedState state) {
    switch (state) {
        case ReportedState::Alive:
            return "alive";
        case ReportedState::Suspect:
            return "suspect";
        case ReportedState::Dead:
            return "dead";
        case ReportedState::Left:
            return "left";
        case ReportedState::Unknown:
            break;
    }
    return "unknown";
}

const ViewRow* MemberView::find(std::string_view name) const {
    const auto found = std::lower_bound(
        rows.begin(), rows.end(), name,
        [](const ViewRow& row, std::string_view target) { return row.name() < target; });
    return found != rows.end() && found->name() == name ? &*found : nullptr;
}

}  // namespace swimscope::poller
