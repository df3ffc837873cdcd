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

/// A lab is a practice cluster that runs on its own engine thread. The user can inject faults and
/// view the cluster from any node. A simulated lab runs in virtual time and can be paused and
/// rewound. A live lab uses real sockets, so other programs (external nodes) can join it.
namespace swimscope::session {

struct LabSettings {
    /// Node count and random seed. If unset, the values come from the script. The defaults are 50
    /// nodes and seed 1.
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
    /// A run saved by the `SaveRun` command. It replaces all settings above. The lab replays the
    /// run to its end and compares the trace hash with the saved one to verify that the replay is
    /// identical.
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
    /// Makes the nodes of a live lab return messages and broadcasts to the external node that sent
    /// them, with the prefix "echo: ".
    bool echo = false;
    /// Returns the ID of the broadcast with this payload, or zero for a direct message. memberlist
    /// does not distinguish the two, so this replaces the message header of a real application.
    /// Optional. Called on the lab's thread if `echo` is set.
    std::function<std::uint64_t(base::BytesView)> findBroadcastId;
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
using sim::SwitchBranch;
using sim::TrackDissemination;
using sim::UndoAction;

class Lab : public Session {
public:
    /// Submits a lab command and returns its ID immediately. The result arrives as an event with
    /// that ID.
    virtual swim::CommandId submitLabCommand(LabCommand command) = 0;
    /// Returns the latest frame, which is a snapshot of the lab for display. Does not block and
    /// never returns null. Frame 0 has no nodes because the cluster is still being created. A frame
    /// is built after every command, and otherwise at most 60 times per second.
    virtual std::shared_ptr<const LabFrame> frame() const = 0;
};

/// Starts a lab on its own engine thread. An error in a script or saved run includes the line
/// number. `onWake` signals that events are available, as in startLive(). Session commands are
/// applied to the viewpoint node (the node from which the user views the lab) if a simulated node
/// supports them.
base::Result<std::unique_ptr<Lab>> startLab(LabSettings settings, std::function<void()> onWake);

/// Starts a live lab of `nodes` nodes on loopback and connects a live session to it, as to any
/// other cluster. The lab uses the timing, keys, label and application of `settings` and replaces
/// its seeds. Its nodes echo messages. The events are those of the live session. Lab commands,
/// KillNodeCommand and RestartNodeCommand go to the lab. Blocks until the lab's nodes have joined
/// each other, at most 5 s. Fails like startLab() and startLive(). Both engine threads call
/// `onWake`.
base::Result<std::unique_ptr<Lab>> startJoinedLab(std::size_t nodes, LiveSettings settings,
                                                  std::function<void()> onWake);

/// Checks the settings without starting a lab. Returns the same errors as startLab().
base::Status validateLab(const LabSettings& settings);

/// Generates a lab script that describes the same lab as `settings`. Intended for settings that
/// have no script of their own.
std::string makeLabScript(const LabSettings& settings);

}  // namespace swimscope::session
