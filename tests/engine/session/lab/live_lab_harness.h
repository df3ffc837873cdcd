#pragma once

#include <string>

#include "tests/engine/session/lab/lab_harness.h"
#include "tests/support/loopback_address.h"

namespace swimscope::session {

/// Returns settings for a live lab on loopback with the fastest timing. Extra retransmits and
/// frequent push/pulls make convergence reliable.
inline LabSettings liveLabSettings(std::size_t nodes = 4) {
    LabSettings settings;
    settings.live = true;
    settings.nodes = nodes;
    settings.bind = test::loopbackHost();
    settings.timing = swim::Timing::Local;
    settings.options["pushPullInterval"] = "500ms";
    settings.options["retransmitMult"] = "16";
    return settings;
}

/// LabHarness for a live lab, with helpers that check its frames.
class LiveLabHarness : public LabHarness {
public:
    explicit LiveLabHarness(LabSettings settings = liveLabSettings())
        : LabHarness(std::move(settings)) {}

    /// Waits until every node lists all nodes as alive.
    bool awaitConverged(std::size_t nodes) {
        return control(SetViewpoint{sim::kNoHost}).ok && eventually([nodes](const LabFrame& frame) {
                   return frame.nodes.size() == nodes && frame.reportedStates->empty() &&
                          allAlive(frame);
               }) &&
               awaitAllViewsAlive(nodes);
    }
    /// Checks from each lab node's viewpoint in turn that all nodes are alive.
    bool awaitAllViewsAlive(std::size_t nodes) {
        for (sim::HostId host = 1; host <= nodes; ++host) {
            if (lab->frame()->nodes[sim::indexOf(host)].external) {
                continue;
            }
            if (!control(SetViewpoint{host}).ok ||
                !eventually([](const LabFrame& frame) { return allAlive(frame); })) {
                return false;
            }
        }
        return control(SetViewpoint{sim::kNoHost}).ok;
    }
    template <typename Predicate>
    bool eventually(Predicate predicate) {
        return predicate(*awaitFrame(predicate));
    }
    swim::CommandResult apply(sim::Fault fault) { return control(ApplyAction{std::move(fault)}); }

    static bool allAlive(const LabFrame& frame) {
        for (const LabNode& node : frame.nodes) {
            if (node.reportedState != swim::State::Alive) {
                return false;
            }
        }
        return true;
    }
    /// Returns true if `observer` reports `subject` in the given state.
    static bool reportsState(const LabFrame& frame, sim::HostId observer, sim::HostId subject,
                             swim::State state) {
        for (const LabReportedState& entry : *frame.reportedStates) {
            if (entry.observer == observer && entry.subject == subject) {
                return entry.state == state;
            }
        }
        return state == swim::State::Alive;
    }
};

inline const LabNode& nodeAt(const LabFrame& frame, sim::HostId id) {
    return frame.nodes[sim::indexOf(id)];
}

}  // namespace swimscope::session
