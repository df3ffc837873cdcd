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
#include "engine/sim/frame/mark.h"
#include "engine/sim/frame/message_trace.h"
#include "engine/sim/script/script.h"
#include "engine/sim/timeline/lab_action.h"
#include "engine/sim/timeline/timeline.h"
#include "engine/sim/tracking/explain.h"
#include "engine/sim/tracking/recent_messages.h"
#include "engine/sim/tracking/run_log.h"
#include "engine/swim/member.h"

/// What there is to see of a lab, as immutable values.
namespace swimscope::sim {

struct LabIdentity {
    std::string name;
    base::Endpoint address;
};
struct LabNode {
    HostId id = kNoHost;
    HostStatus truth = HostStatus::NotStarted;
    /// Somebody else's program, which can be looked at and cut off, but not stopped.
    bool external = false;
    /// What the viewpoint believes; nothing when it has never heard of it. From everybody's view:
    /// the verdict of `common`.
    std::optional<swim::State> reportedState;
    /// What the running nodes say of it together, by the rule of every other table.
    diagnosis::NodeVerdict verdict;
    /// As the viewpoint knows it; from everybody's view, its own.
    std::uint32_t incarnation = 0;
    /// Its own health score and clock.
    std::uint32_t health = 0;
    std::optional<base::Instant> periodStart;
    std::optional<base::Instant> nextProbe;
    /// Whom it probes just now.
    HostId probeTarget = kNoHost;
    base::Instant probeDeadline{};
    LabKeys keys;
    /// The viewpoint's; from everybody's view, the one that ends first.
    std::optional<LabSuspicion> suspicion;
    /// How many nodes suspect it, hold it dead, hold it for left; by swim::State.
    std::array<std::uint32_t, 4> stateCounts{};
};
/// One message of a datagram, taken apart.
struct DecodedMessage {
    base::Phrase kind;
    std::vector<std::pair<base::Phrase, base::Phrase>> fields;
};
struct LabInspection {
    std::uint64_t serial = 0;
    /// It was not in the air any more.
    bool notInFlight = false;
    LabMessage message;
    std::vector<DecodedMessage> parts;
};
struct LabReportedState {
    HostId observer = kNoHost;
    HostId subject = kNoHost;
    /// Nothing: the observer has forgotten the subject and lists it no more.
    std::optional<swim::State> state = swim::State::Suspect;

    bool operator==(const LabReportedState&) const = default;
};
/// Programs from outside, as the lab finds them by asking them itself.
struct LabExternalNodes {
    /// Whose tables were read lately, and when each answered.
    std::map<HostId, base::Instant> lastPolled;
    /// What these hold for anything but alive, by observer.
    std::vector<LabReportedState> reportedStates;
    /// Whether those on different computers reach each other; empty while nobody knows.
    base::Phrase reachability;
    /// They do not, although the lab reaches them: the network keeps them apart.
    bool separated = false;

    bool operator==(const LabExternalNodes&) const = default;
};
/// Something that a node did, and why.
struct LabDecision {
    base::Instant at{};
    HostId observer = kNoHost;
    Explanation explanation;
    /// Whom it is about besides the observer; kNoHost for nobody else.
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
    /// Grows with every frame.
    std::uint64_t number = 0;
    /// Real sockets on loopback in wall time: nothing can be rewound, stepped or slowed, and nodes
    /// from outside may join. Else a simulation, which touches no network.
    bool live = false;
    base::Instant now{};
    std::uint64_t steps = 0;
    std::uint64_t hash = 0;
    bool running = false;
    double speed = 1;
    /// The machine is too slow for that speed: virtual seconds per second that it makes.
    std::optional<double> achievedSpeed;
    /// From 0 to 1 while a place is being sought.
    std::optional<double> seekProgress;
    HostId viewpoint = kNoHost;
    BranchId branch = kNoBranch;
    bool canUndo = false;
    bool canRedo = false;
    /// Of the present branch: the furthest time that is known.
    base::Instant end{};

    std::vector<LabNode> nodes;
    /// By node, in the same order. Changes only when a node comes or moves.
    std::shared_ptr<const std::vector<LabIdentity>> identities;
    std::vector<LabMessage> messages;
    /// The last datagrams that were sent, landed or not, oldest first: most land between two
    /// frames.
    std::vector<LabMessage> recent;
    /// The last ones that were lost or dropped, likewise.
    std::vector<LabMessage> lost;
    /// Messages that had no room.
    std::size_t omittedMessages = 0;
    /// Everything that somebody believes and that is not alive; shared while nothing changes.
    std::shared_ptr<const std::vector<LabReportedState>> reportedStates;
    bool statesTruncated = false;
    /// Never null; shared while nothing changes.
    std::shared_ptr<const LabLinks> links = std::make_shared<const LabLinks>();
    KindCounts counts;
    Traffic traffic;
    std::uint64_t falseDeaths = 0;
    std::uint64_t suspicions = 0;
    std::uint64_t refutations = 0;
    /// Of the present branch, those of a known future included.
    std::shared_ptr<const std::vector<Mark>> marks;
    std::shared_ptr<const std::vector<LabBranch>> branches;
    std::shared_ptr<const LabInspection> inspection;
    /// The last things that the viewpoint did, oldest first.
    std::shared_ptr<const std::vector<LabDecision>> decisions;
    /// Title, captions, questions and claims with their times.
    std::shared_ptr<const Script> script;
    /// What the script asks people to do at its end has been done.
    bool taskDone = false;
    /// Every node's options by the names that scripts use, with their values.
    std::shared_ptr<const LabOptions> options;
    /// Both null in a simulation; shared while nothing changes.
    std::shared_ptr<const LabJoinInfo> joinInfo;
    std::shared_ptr<const LabExternalNodes> externalNodes;
    /// Null unless one was asked for.
    std::shared_ptr<const LabComparison> comparison;
    std::shared_ptr<const LabDissemination> dissemination;
    std::shared_ptr<const MessageTrace> trace;
    /// Claims that did not hold, faults and interventions that could not be done.
    std::vector<base::Phrase> problems;
};

}  // namespace swimscope::sim
