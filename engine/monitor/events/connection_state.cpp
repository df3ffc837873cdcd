#include "engine/monitor/events/connection_state.h"

#include <array>

namespace swimscope::events {

namespace {

constexpr std::array kModeNames{"observe-tcp", "observe", "join"};

}  // namespace

const char* accessModeName(AccessMode mode) {
    return kModeNames[static_cast<std::size_t>(mode)];
}

std::optional<AccessMode> parseAccessMode(std::string_view name) {
    for (std::size_t i = 0; i < kModeNames.size(); ++i) {
        if (name == kModeNames[i]) {
            return static_cast<AccessMode>(i);
        }
    }
    return std::nullopt;
}

const char* connectionStateName(ConnectionState::Kind kind) {
    constexpr std::array kNames{"observing", "connecting",   "joining", "joined",
                                "refused",   "alone",        "offline", "leaving",
                                "left",      "reconnecting", "crashed", "frozen"};
    return kNames[static_cast<std::size_t>(kind)];
}

}  // namespace swimscope::events
