#pragma once

#include <memory>
#include <string>

#include "engine/sim/frame/lab_frame.h"

namespace swimscope::gui::test {

/// Builds a mutable frame with running nodes "n-01", "n-02", ... The first node is the viewpoint
/// and sees all nodes as alive. Each call returns a higher frame number.
inline std::shared_ptr<sim::LabFrame> labFrame(int nodes) {
    static std::uint64_t number = 0;
    auto frame = std::make_shared<sim::LabFrame>();
    auto identities = std::make_shared<std::vector<sim::LabIdentity>>();
    frame->number = ++number;
    frame->viewpoint = 1;
    frame->branch = 1;
    for (int i = 1; i <= nodes; ++i) {
        sim::LabNode node;
        node.id = static_cast<sim::HostId>(i);
        node.truth = sim::HostStatus::Running;
        node.reportedState = swim::State::Alive;
        node.incarnation = 1;
        frame->nodes.push_back(node);
        const std::string name = (i < 10 ? "n-0" : "n-") + std::to_string(i);
        identities->push_back({name, base::Endpoint{}});
    }
    frame->identities = identities;
    frame->reportedStates = std::make_shared<const std::vector<sim::LabReportedState>>();
    frame->marks = std::make_shared<const std::vector<sim::TimelineMark>>();
    frame->branches = std::make_shared<const std::vector<sim::LabBranch>>();
    frame->decisions = std::make_shared<const std::vector<sim::LabDecision>>();
    frame->script = std::make_shared<const sim::Script>();
    return frame;
}

}  // namespace swimscope::gui::test
