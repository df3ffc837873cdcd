#pragma once

#include <array>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "engine/session/lab.h"

namespace swimscope::cli {

/// How the nodes of a lab stand, as lines: those that have changed since the last time, or all.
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
        /// The table of a program from outside was read lately, and whom it does not hold alive.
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
