#include "engine/monitor/recording/codec/upgrades.h"

#include <string_view>

namespace swimscope::recording::codec {

void upgrade(pb::Finding& stored) {
    if (stored.state() == pb::FINDING_STATE_RECOVERING) {
        stored.set_state(pb::FINDING_STATE_ACTIVE);
    }
}

void upgrade(pb::MessageRecord& stored) {
    if (stored.reach() == pb::MESSAGE_REACH_LOST_BROADCAST) {
        stored.set_reach(pb::MESSAGE_REACH_SOME_NODES);
    }
}

void deriveFlagsFromTexts(diagnosis::Finding& finding) {
    // The templates are those of the stored findings, so they must not follow a new wording.
    const std::string_view title = finding.text.key();
    finding.isReportedByApi =
        title == "No quorum in {0}: {1} reports no leader" ||
        title == "Quorum not confirmed in {0}: the HTTP API reports no leader";
    constexpr std::string_view kOutdated =
        "Not current: this evidence is from before the connection was lost";
    finding.isEvidenceOutdated =
        !finding.evidence.empty() && finding.evidence.front().key() == kOutdated;
}

void removeCliHint(std::string& text) {
    const std::size_t start = text.find(" (CLI: ");
    const std::size_t end = text.find(')', start);
    if (end != std::string::npos) {
        text.erase(start, end + 1 - start);
    }
}

}  // namespace swimscope::recording::codec
