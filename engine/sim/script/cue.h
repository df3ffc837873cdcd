#pragma once

#include <cstdint>
#include <optional>
#include <variant>

#include "engine/sim/ids.h"
#include "engine/swim/member.h"

/// Cues are script commands that control the GUI, for example by selecting a node. They are ignored
/// when a script runs without the GUI.
namespace swimscope::sim {

/// Selects a node.
struct SelectNodeCue {
    HostId host = kNoHost;
};
/// Displays the cluster as this node reports it. If `host` is kNoHost, displays the combined view
/// of all nodes.
struct ViewpointCue {
    HostId host = kNoHost;
};
struct ShowViewCue {
    enum class View : std::uint8_t { Map, SpaceTime, Compare, Dissemination, MemberViews };
    View view = View::Map;
};
/// Sets the playback speed, in virtual seconds per real second.
struct SpeedCue {
    double speed = 1;
};
/// Pauses playback until the user resumes it.
struct PauseCue {};
/// Starts highlighting the nodes that have received the latest update about `subject`.
struct HighlightCue {
    HostId subject = kNoHost;
};
using Cue =
    std::variant<SelectNodeCue, ViewpointCue, ShowViewCue, SpeedCue, PauseCue, HighlightCue>;

/// A condition that triggers a cue (a script command that controls the GUI). It fires the first
/// time any node reports `host` in the given state. Nodes start out alive, so the alive state
/// matches only if it follows a suspicion.
struct CueTrigger {
    HostId host = kNoHost;
    swim::State state = swim::State::Suspect;

    bool operator==(const CueTrigger&) const = default;
};

}  // namespace swimscope::sim
