#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>
#include <functional>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "engine/sim/frame/lab_frame.h"
#include "engine/sim/tracking/recent_decisions.h"
#include "engine/swim/event.h"
#include "engine/swim/options.h"

namespace swimscope::session {

/// Keeps what was decided since the last picture and puts into words what the next one shows, and
/// no more than that.
class LabDecisionLog {
public:
    /// Who an observer is, at the time of explaining.
    struct NodeContext {
        std::string name;
        const swim::Options* options = nullptr;
        /// Who is found at an address; empty for strangers.
        std::function<std::string(const base::Endpoint&)> nameAt;
        /// What its node is called, where that is not `name`.
        std::string nodeName = {};
    };
    using ContextLookup = std::function<NodeContext(sim::HostId observer)>;

    /// Takes what is a decision.
    void add(sim::Decision decision);
    void clear();
    /// What was decided before instead of what is kept: from another viewpoint or after a jump.
    void assign(std::vector<sim::Decision> decisions);
    /// The last steps, oldest first.
    std::shared_ptr<const std::vector<sim::LabDecision>> explain(const ContextLookup& findContext);

    std::shared_ptr<const std::vector<sim::LabDecision>> steps() const { return m_steps; }

private:
    struct Store {
        void add(sim::Decision decision);
        bool explain(const ContextLookup& findContext);

        std::deque<sim::Decision> unexplained;
        /// By the number of each, which grows.
        std::deque<std::pair<std::uint64_t, sim::LabDecision>> steps;
    };

    Store m_routine;
    Store m_rare;
    std::uint64_t m_lastNumber = 0;
    std::shared_ptr<const std::vector<sim::LabDecision>> m_steps =
        std::make_shared<const std::vector<sim::LabDecision>>();
};

}  // namespace swimscope::session
