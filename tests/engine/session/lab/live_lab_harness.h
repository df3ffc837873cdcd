#pragma once

#include <string>

#include "tests/engine/session/lab/lab_harness.h"
#include "tests/support/loopback_address.h"

namespace swimscope::session {

/// Four real nodes on loopback, with the quickest timing. News is retold so often that none misses
/// it, and what gossip misses all the same a push/pull soon makes up for.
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

/// A live lab under test, and what its pictures are asked about.
class LiveLabHarness : public LabHarness {
public:
    explicit LiveLabHarness(LabSettings settings = liveLabSettings())
        : LabHarness(std::move(settings)) {}

    /// True when all nodes know all others alive.
    bool awaitConverged(std::size_t nodes) {
        return control(SetViewpoint{sim::kNoHost}).ok && eventually([nodes](const LabFrame& frame) {
                   return frame.nodes.size() == nodes && frame.reportedStates->empty() &&
                          allAlive(frame);
               }) &&
               awaitAllViewsAlive(nodes);
    }
    /// Seen from each node in turn.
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
    /// Whether an observer holds that of a subject.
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
