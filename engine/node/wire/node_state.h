#pragma once

#include <cstdint>

namespace swimscope::wire {

/// The state of a node in one member list. The first four values are those of a push/pull message.
enum class NodeState : std::uint8_t {
    Alive = 0,
    Suspect = 1,
    Dead = 2,
    Left = 3,
    /// A received value that memberlist does not define. swim::Node never stores or sends it.
    Unknown,
};

/// Converts a wire value. Returns Unknown if it is out of range.
constexpr NodeState parseNodeState(std::int64_t value) {
    const bool isDefined = value >= 0 && value <= static_cast<int>(NodeState::Left);
    return isDefined ? static_cast<NodeState>(value) : NodeState::Unknown;
}

/// Returns true for alive and suspect, the states in which peers still probe a node.
constexpr bool isLiveState(NodeState state) {
    return state == NodeState::Alive || state == NodeState::Suspect;
}

/// Returns "alive", "suspect", "dead", "left" or "unknown".
constexpr const char* stateName(NodeState state) {
    constexpr const char* kNames[] = {"alive", "suspect", "dead", "left", "unknown"};
    return kNames[static_cast<int>(state)];
}

}  // namespace swimscope::wire
