#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <string>
#include <variant>

#include "engine/base/time.h"
#include "engine/sim/timeline/lab_action.h"
#include "engine/sim/timeline/timeline.h"

/// User commands for a lab, as plain values. Each produces one result with the command's ID.
namespace swimscope::sim {

struct ResumePlayback {};
struct PausePlayback {};
/// Advances by `count` units and then pauses.
struct StepPlayback {
    enum class Unit : std::uint8_t { Event, ProbePeriod, GossipTick };
    Unit unit = Unit::Event;
    std::uint32_t count = 1;
};
/// Sets the playback speed in virtual seconds per real second, from 0.1 to 100.
struct SetSpeed {
    double factor = 1;
};
/// Pauses playback and seeks forward or backward to a time on a timeline branch (kNoBranch means
/// the current one). Node events that occur during the seek are not emitted. Instead, the lab
/// reports the complete cluster state at the target time.
struct SeekTime {
    base::Instant to{};
    BranchId branch = kNoBranch;
};
/// Like SeekTime, but seeks to an event count, for example to step back one event.
struct SeekSteps {
    std::uint64_t steps = 0;
};
struct CancelSeek {};
/// Applies a user action, such as a fault, at the current position. If the run has been rewound,
/// the action starts a new timeline branch, and the original history is kept.
struct ApplyAction {
    LabAction action;
};
/// Selects the node from whose point of view the lab is displayed. Only its events are emitted,
/// with observer ID 0, as if it were Swimscope's own node in a real cluster. With kNoHost, all
/// nodes' events are emitted under their own IDs. After the switch, the lab reports the complete
/// cluster state from the new viewpoint.
struct SetViewpoint {
    HostId host = kNoHost;
};
/// Switches to a branch and seeks to its end.
struct SwitchBranch {
    BranchId branch = 1;
};
struct RenameBranch {
    BranchId branch = 1;
    std::string name;
};
struct UndoAction {};
struct RedoAction {};
/// Selects a packet whose decoded content is included in every following LabFrame (display
/// snapshot). Serial number 0 clears the selection.
struct InspectPacket {
    std::uint64_t serial = 0;
};
/// Serializes the current branch up to the current position. `done` is called on the engine thread.
struct SaveRun {
    std::function<void(std::string text)> done;
};
/// Starts a comparison run with the same script and seed but different options, replacing any
/// previous one. Keys are script option names or "timing", and values use script syntax.
struct StartComparison {
    std::map<std::string, std::string> options;
};
struct StopComparison {};
/// Tracks the spread of the update that started at a timeline mark on the current branch. The
/// update may be a state change, a broadcast or a metadata update. It replaces the previously
/// tracked update.
struct TrackDissemination {
    TimelineMark mark;
};
/// Broadcasts a user message from a node and tracks its spread. The broadcast is recorded as a lab
/// action.
struct StartBroadcast {
    HostId host = kNoHost;
};
/// Traces the messages and reported states concerning one host within a time window of the current
/// branch, up to the branch's end. Replaces the previous trace. Moving the window forward is fast.
struct StartTrace {
    base::Instant from{};
    base::Instant to{};
    HostId subject = kNoHost;
};
struct StopTrace {};

using LabCommand =
    std::variant<ResumePlayback, PausePlayback, StepPlayback, SetSpeed, SeekTime, SeekSteps,
                 CancelSeek, ApplyAction, SetViewpoint, SwitchBranch, RenameBranch, UndoAction,
                 RedoAction, InspectPacket, SaveRun, StartComparison, StopComparison,
                 TrackDissemination, StartBroadcast, StartTrace, StopTrace>;

}  // namespace swimscope::sim
