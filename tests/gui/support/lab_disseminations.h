#pragma once

#include <memory>

#include "engine/sim/frame/lab_dissemination.h"
#include "tests/gui/support/lab_comparisons.h"

namespace swimscope::gui::test {

/// Builds the dissemination record of a broadcast in a 40-node cluster. Node 3 sends the message at
/// 5 s, and it reaches all nodes within a second.
inline std::shared_ptr<sim::LabDissemination> labDissemination() {
    static std::uint64_t number = 0;
    auto dissemination = std::make_shared<sim::LabDissemination>();
    dissemination->revision = ++number;
    dissemination->mark = {labSecond(5), 100, sim::TimelineMarkKind::OtherFault, 3, sim::kNoHost};
    dissemination->origin = 3;
    dissemination->text = "hello";
    dissemination->startedAt = labSecond(5);
    dissemination->until = labSecond(15);
    dissemination->finished = true;
    auto samples = std::make_shared<std::vector<sim::CoverageSample>>();
    for (std::uint32_t i = 1; i <= 40; ++i) {
        samples->push_back({std::chrono::milliseconds(20 * (i - 1)), i, 40});
    }
    dissemination->samples = samples;
    dissemination->informed = 40;
    dissemination->members = 40;
    dissemination->timeToHalf = std::chrono::milliseconds(380);
    dissemination->timeTo99Percent = std::chrono::milliseconds(780);
    dissemination->timeToAll = std::chrono::milliseconds(780);
    dissemination->transmissions = 320;
    dissemination->prediction.members = 40;
    dissemination->prediction.fanOut = 3;
    dissemination->prediction.interval = std::chrono::milliseconds(200);
    dissemination->prediction.retransmitLimit = 8;
    dissemination->prediction.timeToHalf = std::chrono::milliseconds(244);
    dissemination->prediction.timeTo99Percent = std::chrono::milliseconds(550);
    dissemination->prediction.curve = {{0, 0.025}, {0.25, 0.5}, {0.85, 1}};
    return dissemination;
}

}  // namespace swimscope::gui::test
