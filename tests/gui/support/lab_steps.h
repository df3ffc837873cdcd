#pragma once

#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "engine/sim/frame/lab_frame.h"

namespace swimscope::gui::test {

/// Builds a protocol decision by `observer` about `subject`, as the simulator reports it.
inline sim::LabDecision labStep(int milliseconds, sim::HostId observer, sim::HostId subject,
                                sim::ProtocolRule rule = sim::ProtocolRule::Suspicion) {
    sim::LabDecision step;
    step.at = base::Instant(std::chrono::milliseconds(milliseconds));
    step.observer = observer;
    step.explanation.rule = rule;
    step.explanation.text = base::phrase("{0} marked {1} as left after a graceful leave.",
                                         std::string("n-01"), "n-0" + std::to_string(subject));
    step.subjects = {subject};
    return step;
}

inline std::shared_ptr<const std::vector<sim::LabDecision>> labSteps(
    std::vector<sim::LabDecision> steps) {
    return std::make_shared<const std::vector<sim::LabDecision>>(std::move(steps));
}

}  // namespace swimscope::gui::test
