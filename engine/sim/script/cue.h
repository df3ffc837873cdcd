#pragma once

#include <cstdint>
#include <optional>
#include <variant>

#include "engine/sim/ids.h"
#include "engine/swim/member.h"

/// What a script does with the eyes of its audience. A run without an audience passes over it.
namespace swimscope::sim {

/// Selects a node.
struct SelectNodeCue {
    HostId host = kNoHost;
};
/// Shows what this node believes; kNoHost: what all say together.
struct ViewpointCue {
    HostId host = kNoHost;
};
struct ShowViewCue {
    enum class View : std::uint8_t { Map, SpaceTime, Compare, Dissemination, MemberViews };
    View view = View::Map;
};
/// Virtual seconds per second.
struct SpeedCue {
    double speed = 1;
};
/// Stops the run until a person goes on.
struct PauseCue {};
/// Marks from now on who has heard the last news about this node.
struct HighlightInformedCue {
    HostId subject = kNoHost;
};
using Cue = std::variant<SelectNodeCue, ViewpointCue, ShowViewCue, SpeedCue, PauseCue,
                         HighlightInformedCue>;

/// The first time that somebody comes to hold a node for this state; alive: after a doubt.
struct CueTrigger {
    HostId host = kNoHost;
    swim::State state = swim::State::Suspect;

    bool operator==(const CueTrigger&) const = default;
};

}  // namespace swimscope::sim
