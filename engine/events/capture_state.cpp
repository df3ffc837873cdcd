#include "engine/events/capture_state.h"

namespace swimscope::events {

namespace {

base::Phrase formatBroadcastTitle(const BroadcastResult& result) {
    const std::uint64_t total = result.completeCount + result.lostCount;
    if (result.lostCount == 1 && total == 1) {
        return base::phrase("1 broadcast was not sent to every node");
    }
    if (result.lostCount == 1) {
        return base::phrase("1 of {0} broadcasts was not sent to every node", total);
    }
    if (result.lostCount > 1) {
        return base::phrase("{0} of {1} broadcasts were not sent to every node", result.lostCount,
                            total);
    }
    if (total > 0) {
        return base::counted(total, "{0} broadcast was sent to every node",
                             "All {0} broadcasts were sent to every node");
    }
    if (result.partialCount > 0) {
        return base::counted(result.partialCount, "{0} message went to only some nodes",
                             "{0} messages went to only some nodes");
    }
    const bool hasCandidates = result.uncheckedCount > 0;
    return hasCandidates ? base::phrase("Broadcasts not tested")
                         : base::phrase("No broadcast has been checked");
}

diagnosis::Check::State findBroadcastState(const BroadcastResult& result) {
    using State = diagnosis::Check::State;
    if (result.checkedCount() == 0) {
        return result.missingLink ? State::NotChecked : State::Pending;
    }
    const bool isUncertain = result.uncheckedCount + result.partialCount > 0;
    return isUncertain ? State::Partial : State::Checked;
}

}  // namespace

BroadcastSummary describeBroadcasts(const BroadcastResult& result,
                                    std::optional<std::uint64_t> droppedCount) {
    BroadcastSummary summary{findBroadcastState(result), formatBroadcastTitle(result)};
    std::vector<base::Phrase>& details = summary.details;
    if (result.lostCount > 0 && !result.hasRelay) {
        details.push_back(base::phrase("No relay was seen"));
    }
    if (result.partialCount > 0 && result.partialCount == result.checkedCount()) {
        details.push_back(
            base::phrase("A broadcast that no node relays can look like a direct message"));
    } else if (result.partialCount > 0) {
        details.push_back(base::counted(
            result.partialCount, "{0} message went to only some nodes, and may be a direct message",
            "{0} messages went to only some nodes, and may be direct messages"));
    }
    if (result.missingLink) {
        details.push_back(base::phrase("The capture has no packets between {0} and {1}",
                                       result.missingLink->first, result.missingLink->second));
    }
    const bool hasOtherReason = result.missingLink && result.checkedCount() == 0;
    if (result.uncheckedCount > 0 && !hasOtherReason) {
        details.push_back(base::counted(result.uncheckedCount, "{0} message could not be checked",
                                        "{0} messages could not be checked"));
    }
    if (droppedCount > 0) {
        details.push_back(base::counted(*droppedCount, "The capture has dropped {0} packet",
                                        "The capture has dropped {0} packets"));
    } else if (!droppedCount && result.lostCount + result.partialCount > 0) {
        details.push_back(
            base::phrase("The number of packets that the capture has dropped is unknown"));
    }
    return summary;
}

}  // namespace swimscope::events
