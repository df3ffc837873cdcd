#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "engine/session/session.h"
#include "engine/sim/frame/lab_frame.h"
#include "engine/sim/network/link.h"
#include "engine/sim/timeline/lab_command.h"
#include "engine/swim/options.h"

/// Settings of a lab: a cluster of real nodes on its own engine thread that accepts lab actions and
/// can be viewed from any node. A simulated lab is paced by the wall clock and can be paused and
/// rewound. A live lab uses real sockets, so external nodes can join it.
namespace swimscope::session {

struct LabSettings {
    /// If unset, the script's values apply, or 50 nodes and seed 1 by default.
    std::optional<std::size_t> nodes;
    std::optional<std::uint64_t> seed;
    swim::Timing timing = swim::Timing::Lan;
    /// Raw gossip keys, primary key first, and the cluster label.
    std::vector<base::Bytes> keys;
    std::string label;
    bool converged = true;
    sim::Link link;
    /// Options for all nodes, with names and values in script syntax (docs/simulator.md):
    /// {"suspicionMult", "6"}, {"buddySystem", "no"}, {"gossipNodes", "2"}.
    std::map<std::string, std::string> options;
    /// Lab script. It replaces all settings above except `nodes` and `seed`.
    std::string script;
    /// A run produced by `SaveRun`. It replaces all settings above. The lab replays the run to its
    /// end and verifies the hash.
    std::string savedRun;
    /// Starts running immediately instead of paused.
    bool running = true;
    /// Runs nodes in real time on loopback sockets instead of simulating them (default: 10 nodes).
    /// External nodes can join. A live lab cannot be paused, rewound or saved, and its script may
    /// only describe the initial cluster.
    bool live = false;
    /// Application protocol of a live lab, "plain" or "serf". External nodes must use the same one.
    std::string app = "plain";
    /// Local address on which the nodes of a live lab listen. Any program that can reach it can
    /// join, so a non-loopback address opens the lab to the network.
    std::string bind = "127.0.0.1";
};

using sim::ApplyAction;
using sim::CancelSeek;
using sim::DecodedMessage;
using sim::ExampleProgram;
using sim::HostStatus;
using sim::InspectPacket;
using sim::LabBranch;
using sim::LabCommand;
using sim::LabDecision;
using sim::LabExternalNodes;
using sim::LabFrame;
using sim::LabIdentity;
using sim::LabInspection;
using sim::LabJoinInfo;
using sim::LabMessage;
using sim::LabNode;
using sim::LabOptions;
using sim::LabReportedState;
using sim::LabSuspicion;
using sim::PausePlayback;
using sim::RedoAction;
using sim::RenameBranch;
using sim::ResumePlayback;
using sim::SaveRun;
using sim::SeekSteps;
using sim::SeekTime;
using sim::SetSpeed;
using sim::SetViewpoint;
using sim::StartBroadcast;
using sim::StartComparison;
using sim::StartTrace;
using sim::StepPlayback;
using sim::StopComparison;
using sim::StopTrace;
using sim::StopTracking;
using sim::SwitchBranch;
using sim::TrackDissemination;
using sim::UndoAction;

class Lab : public Session {
public:
    /// Submits a lab command and returns its ID immediately. The result arrives as an event with
    /// that ID.
    virtual swim::CommandId submitLabCommand(LabCommand command) = 0;
    /// Returns the latest frame without blocking; never null. Frame 0 has no nodes because the
    /// cluster is still being created. Frames are built at most 60 times per second and after every
    /// command.
    virtual std::shared_ptr<const LabFrame> frame() const = 0;
};

/// Starts a lab on its own engine thread. An error in a script or saved run includes the line
/// number. `onWake` works as in a live session. Session commands that a simulated node supports are
/// applied to the viewpoint node as lab actions.
base::Result<std::unique_ptr<Lab>> startLab(LabSettings settings, std::function<void()> onWake);

/// Checks the settings without starting a lab. Returns the same errors as startLab().
base::Status validateLab(const LabSettings& settings);

/// Returns the lab script equivalent to settings that do not contain a script.
std::string makeLabScript(const LabSettings& settings);

}  // namespace swimscope::session
