#pragma once

#include <array>
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "engine/base/address.h"
#include "engine/base/phrase.h"
#include "engine/base/time.h"
#include "engine/diagnosis/state/verdict.h"
#include "engine/sim/frame/host_status.h"
#include "engine/sim/frame/lab_comparison.h"
#include "engine/sim/frame/lab_dissemination.h"
#include "engine/sim/frame/lab_join_info.h"
#include "engine/sim/frame/lab_keys.h"
#include "engine/sim/frame/lab_links.h"
#include "engine/sim/frame/lab_suspicion.h"
#include "engine/sim/frame/message_trace.h"
#include "engine/sim/frame/timeline_mark.h"
#include "engine/sim/script/script.h"
#include "engine/sim/timeline/lab_action.h"
#include "engine/sim/timeline/timeline.h"
#include "engine/sim/tracking/explain.h"
#include "engine/sim/tracking/recent_messages.h"
#include "engine/sim/tracking/run_log.h"
#include "engine/swim/member.h"

/// Immutable snapshots of a lab for display.
namespace swimscope::sim {

struct LabIdentity {
    std::string name;
    base::Endpoint address;
};
struct LabNode {
    HostId id = kNoHost;
    HostStatus truth = HostStatus::NotStarted;
    /// True for an external node: a user's own program that has joined the lab cluster. The lab can
    /// observe and disconnect such a node but cannot stop its process.
    bool external = false;
    /// State of this node according to the viewpoint node, which is the node whose member list is
    /// displayed. The value is nullopt if the viewpoint node does not list this node. If no
    /// viewpoint is selected, the state is derived from `verdict`.
    std::optional<swim::State> reportedState;
    /// Overall state of this node, combined from the member lists of all running nodes in the same
    /// way as for a real cluster.
    diagnosis::NodeVerdict verdict;
    /// This node's incarnation according to the viewpoint node. If no viewpoint is selected, this
    /// is the node's own incarnation.
    std::uint32_t incarnation = 0;
    /// The node's own health score and probe timers.
    std::uint32_t health = 0;
    std::optional<base::Instant> periodStart;
    std::optional<base::Instant> nextProbe;
    /// The node currently being probed, or kNoHost.
    HostId probeTarget = kNoHost;
    base::Instant probeDeadline{};
    LabKeys keys;
    /// The viewpoint node's suspicion timer for this node. If no viewpoint is selected, this is the
    /// timer that expires first on any node.
    std::optional<LabSuspicion> suspicion;
    /// Number of nodes that report this node as suspect, dead or left, indexed by swim::State.
    std::array<std::uint32_t, 4> stateCounts{};
};
/// One decoded message of a packet.
struct DecodedMessage {
    base::Phrase kind;
    std::vector<std::pair<base::Phrase, base::Phrase>> fields;
};
struct LabInspection {
    std::uint64_t serial = 0;
    /// True if the packet selected for inspection could not be decoded because it was no longer in
    /// flight.
    bool notInFlight = false;
    LabMessage message;
    std::vector<DecodedMessage> parts;
};
struct LabReportedState {
    HostId observer = kNoHost;
    HostId subject = kNoHost;
    /// The reported state, or nullopt if the observer has reaped the subject.
    std::optional<swim::State> state = swim::State::Suspect;

    bool operator==(const LabReportedState&) const = default;
};
/// Information about external nodes (users' own programs that have joined the lab cluster). The lab
/// cannot access their state directly, so it fetches their member lists by push/pull.
struct LabExternalNodes {
    /// External nodes that were polled recently, with the time of each response.
    std::map<HostId, base::Instant> lastPolled;
    /// The suspect, dead and left states that the external nodes report, ordered by observer.
    std::vector<LabReportedState> reportedStates;
    /// Describes whether external nodes on different hosts can reach each other. Empty while
    /// unknown.
    base::Phrase reachability;
    /// True if the external nodes are reachable from the lab but cannot reach each other.
    bool separated = false;

    bool operator==(const LabExternalNodes&) const = default;
};
/// A protocol event of a node, such as a suspicion or refutation, with a text that explains why it
/// happened.
struct LabDecision {
    base::Instant at{};
    HostId observer = kNoHost;
    Explanation explanation;
    /// Up to two hosts that this protocol event is about, other than the node that emitted it.
    /// Unused entries are kNoHost.
    std::array<HostId, 2> subjects{};
};
struct LabBranch {
    BranchId id = kNoBranch;
    BranchId parent = kNoBranch;
    base::Instant fork{};
    base::Instant end{};
    std::string name;
    std::vector<RecordedAction> actions;
};

using LabOptions = std::vector<std::pair<std::string, std::string>>;

struct LabFrame {
    /// Increases with every frame.
    std::uint64_t number = 0;
    /// True for a live lab, which uses real loopback sockets and real time. It accepts external
    /// nodes but cannot be rewound, stepped or slowed. False for a simulation, which uses no
    /// network.
    bool live = false;
    base::Instant now{};
    std::uint64_t steps = 0;
    std::uint64_t hash = 0;
    bool running = false;
    double speed = 1;
    /// Actual speed in virtual seconds per real second. Set only if this host cannot sustain
    /// `speed`.
    std::optional<double> achievedSpeed;
    /// Progress from 0 to 1 while a seek is running.
    std::optional<double> seekProgress;
    HostId viewpoint = kNoHost;
    BranchId branch = kNoBranch;
    bool canUndo = false;
    bool canRedo = false;
    /// The furthest time simulated on the current timeline branch. It is later than the current
    /// time after a rewind.
    base::Instant end{};

    std::vector<LabNode> nodes;
    /// Names and addresses, in the same order as `nodes`. Replaced only when a node is added or
    /// changes its address.
    std::shared_ptr<const std::vector<LabIdentity>> identities;
    std::vector<LabMessage> messages;
    /// Recently sent UDP packets, oldest first. Includes delivered ones, because most arrive
    /// between two frames.
    std::vector<LabMessage> recent;
    /// Recently lost or dropped packets, oldest first.
    std::vector<LabMessage> lost;
    /// Number of messages omitted because of the size limit.
    std::size_t omittedMessages = 0;
    /// All reported states other than alive. Shared between frames while unchanged.
    std::shared_ptr<const std::vector<LabReportedState>> reportedStates;
    bool statesTruncated = false;
    /// The current cuts, partitions and changed link settings. Never null. Frames share the object
    /// until it changes.
    std::shared_ptr<const LabLinks> links = std::make_shared<const LabLinks>();
    Traffic traffic;
    std::uint64_t falseDeaths = 0;
    std::uint64_t suspicions = 0;
    /// Notable events, such as faults and first suspicions, to mark on the current timeline branch.
    /// After a rewind, the list still includes the events after the current position.
    std::shared_ptr<const std::vector<TimelineMark>> marks;
    std::shared_ptr<const std::vector<LabBranch>> branches;
    std::shared_ptr<const LabInspection> inspection;
    /// Recent protocol events, such as suspicions and refutations, of the node whose member list is
    /// displayed. Each has an explanation. Oldest first.
    std::shared_ptr<const std::vector<LabDecision>> decisions;
    /// The script, with its title and its timed captions, questions and assertions.
    std::shared_ptr<const Script> script;
    /// True once the user has completed the exercise at the end of the lesson script.
    bool taskDone = false;
    /// The default node options, as name-value pairs in script syntax.
    std::shared_ptr<const LabOptions> options;
    /// Instructions for joining the lab with a user's own program, and the results of polling such
    /// programs. Both pointers are null in a simulation, which has no real sockets to join. Frames
    /// share the objects until they change.
    std::shared_ptr<const LabJoinInfo> joinInfo;
    std::shared_ptr<const LabExternalNodes> externalNodes;
    /// Each of these analyses is null unless it was requested.
    std::shared_ptr<const LabComparison> comparison;
    std::shared_ptr<const LabDissemination> dissemination;
    std::shared_ptr<const MessageTrace> trace;
    /// Failed assertions, and faults and actions that could not be applied.
    std::vector<base::Phrase> problems;
};

}  // namespace swimscope::sim
