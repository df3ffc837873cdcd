#pragma once

#include <array>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "engine/session/lab.h"

namespace swimscope::cli {

/// Formats the state of lab nodes as lines, either for all nodes or for those that changed since
/// the last call.
class LabNodePrinter {
public:
    explicit LabNodePrinter(bool json) : m_json(json) {}

    std::string formatChanges(const session::LabFrame& frame);
    std::string formatAll(const session::LabFrame& frame) const;

private:
    struct NodeState {
        std::string name;
        std::string address;
        bool external = false;
        session::HostStatus truth{};
        std::optional<swim::State> reported;
        std::array<std::uint32_t, 4> votes{};
        /// These two fields apply only to external nodes, which are user programs that joined the
        /// lab. `polled` is true if the node's member list was fetched recently. `nonAlive`
        /// contains the members that this list does not show as alive.
        bool polled = false;
        std::map<std::string, std::string> nonAlive;

        bool operator==(const NodeState&) const = default;
    };

    static NodeState nodeState(const session::LabFrame& frame, std::size_t index);
    std::string formatLine(const session::LabFrame& frame, std::size_t index) const;

    bool m_json;
    std::vector<NodeState> m_printed;
};

}  // namespace swimscope::cli
