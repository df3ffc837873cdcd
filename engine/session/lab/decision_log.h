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

/// Collects the protocol decisions that nodes make, such as suspecting a peer, and generates a
/// textual explanation for each. Explanations are generated when a frame is built, and only for the
/// decisions that the frame displays.
class LabDecisionLog {
public:
    /// Information about the deciding node at the time the explanation is generated.
    struct NodeContext {
        std::string name;
        const swim::Options* options = nullptr;
        /// Returns the name of the host at an address, or an empty string if the address is
        /// unknown.
        std::function<std::string(const base::Endpoint&)> nameAt;
        /// The memberlist node name, if it differs from `name`.
        std::string nodeName = {};
    };
    using ContextLookup = std::function<NodeContext(sim::HostId observer)>;

    /// Stores the entry if its event is a protocol decision, and ignores it otherwise.
    void add(sim::Decision decision);
    void clear();
    /// Replaces the log with earlier decisions, after the user has chosen another node to view the
    /// lab from or has jumped to another time.
    void assign(std::vector<sim::Decision> decisions);
    /// Generates explanations for the decisions that have none yet. Returns the most recent
    /// explained decisions, oldest first.
    std::shared_ptr<const std::vector<sim::LabDecision>> explainPending(
        const ContextLookup& findContext);

    std::shared_ptr<const std::vector<sim::LabDecision>> decisions() const { return m_decisions; }

private:
    struct DecisionBuffer {
        void add(sim::Decision decision);
        bool explainPending(const ContextLookup& findContext);

        std::deque<sim::Decision> unexplained;
        /// Explained decisions with their sequence numbers, in increasing order.
        std::deque<std::pair<std::uint64_t, sim::LabDecision>> explained;
    };

    DecisionBuffer m_routine;
    DecisionBuffer m_rare;
    std::uint64_t m_lastNumber = 0;
    std::shared_ptr<const std::vector<sim::LabDecision>> m_decisions =
        std::make_shared<const std::vector<sim::LabDecision>>();
};

}  // namespace swimscope::session
