#include "engine/cli/output/lab_node_printer.h"

#include "engine/cli/output/event_text.h"
#include "engine/cli/output/json_line.h"

namespace swimscope::cli {

namespace {

const char* actualStateName(session::HostStatus truth) {
    switch (truth) {
        case session::HostStatus::NotStarted:
            return "not started";
        case session::HostStatus::Running:
            return "running";
        case session::HostStatus::Killed:
            return "killed";
        case session::HostStatus::Paused:
            return "paused";
        case session::HostStatus::Slow:
            return "slow";
        case session::HostStatus::Left:
            return "left";
        case session::HostStatus::Isolated:
            return "isolated";
    }
    return "";
}

const char* reportedStateName(const std::optional<swim::State>& state) {
    return swim::stateName(state.value_or(swim::State::Unknown));
}

std::uint32_t countForState(const std::array<std::uint32_t, 4>& votes, swim::State state) {
    return votes[static_cast<std::size_t>(state)];
}

}  // namespace

LabNodePrinter::NodeState LabNodePrinter::nodeState(const session::LabFrame& frame,
                                                    std::size_t index) {
    const session::LabNode& node = frame.nodes[index];
    const session::LabIdentity& identity = (*frame.identities)[index];
    NodeState result{identity.name,
                     identity.address.toString(),
                     node.external,
                     node.truth,
                     node.reportedState,
                     node.stateCounts,
                     {},
                     {}};
    if (node.external && frame.externalNodes != nullptr) {
        const session::LabExternalNodes& externalNodes = *frame.externalNodes;
        result.polled = externalNodes.lastPolled.contains(node.id);
        for (const session::LabReportedState& entry : externalNodes.reportedStates) {
            if (entry.observer == node.id) {
                result.nonAlive[(*frame.identities)[sim::indexOf(entry.subject)].name] =
                    reportedStateName(entry.state);
            }
        }
    }
    return result;
}

std::string LabNodePrinter::formatChanges(const session::LabFrame& frame) {
    std::string text;
    for (std::size_t i = 0; i < frame.nodes.size(); ++i) {
        const NodeState now = nodeState(frame, i);
        if (i < m_printed.size() && m_printed[i] == now) {
            continue;
        }
        if (i >= m_printed.size()) {
            m_printed.resize(i + 1);
        }
        m_printed[i] = now;
        text += formatLine(frame, i);
    }
    return text;
}

std::string LabNodePrinter::formatAll(const session::LabFrame& frame) const {
    std::string text;
    for (std::size_t i = 0; i < frame.nodes.size(); ++i) {
        text += formatLine(frame, i);
    }
    return text;
}

std::string LabNodePrinter::formatLine(const session::LabFrame& frame, std::size_t index) const {
    const NodeState now = nodeState(frame, index);
    if (!m_json) {
        std::string text = "node       " + printableName(now.name) + " (" + now.address + ") ";
        text += now.external ? "external, " : "";
        text += std::string(actualStateName(now.truth)) + ", reported as " +
                reportedStateName(now.reported);
        const std::uint32_t dead = countForState(now.votes, swim::State::Dead);
        const std::uint32_t suspect = countForState(now.votes, swim::State::Suspect);
        text += ", suspected by " + std::to_string(suspect) + ", marked dead by " +
                std::to_string(dead);
        for (const auto& [name, state] : now.nonAlive) {
            text += ", reports " + printableName(name) + " " + state;
        }
        return text + "\n";
    }
    JsonLine json = JsonLine::record();
    json.add("event", "labNode").add("at", base::toSeconds(frame.now.time_since_epoch()));
    json.add("number", frame.nodes[index].id).add("node", now.name).add("address", now.address);
    json.add("live", frame.live).add("external", now.external);
    json.add("actualState", actualStateName(now.truth))
        .add("reportedState", reportedStateName(now.reported));
    json.add("incarnation", frame.nodes[index].incarnation);
    json.add("health", frame.nodes[index].health);
    json.add("suspect", countForState(now.votes, swim::State::Suspect));
    json.add("dead", countForState(now.votes, swim::State::Dead));
    json.add("left", countForState(now.votes, swim::State::Left));
    if (now.polled) {
        json.add("notAlive", now.nonAlive);
    }
    return json.finish();
}

}  // namespace swimscope::cli
