#pragma once

#include <chrono>
#include <optional>
#include <string>
#include <variant>
#include <vector>

#include "engine/apps/serf/serf_address_lookup.h"
#include "engine/base/address.h"
#include "engine/diagnosis/cause_code.h"
#include "engine/diagnosis/state/verdict.h"
#include "engine/poller/event.h"
#include "engine/swim/event.h"

namespace swimscope::diagnosis {

/// The state of a member that is saved between program runs. It contains no encryption keys or
/// message payloads.
struct SavedMember {
    std::string name;
    base::Endpoint address;
    Verdict verdict = Verdict::Unknown;
    /// When the member entered the state in `verdict`, and when that state was last confirmed.
    std::chrono::system_clock::time_point since;
    std::chrono::system_clock::time_point confirmed;
    /// True if the state may have begun before `since`.
    bool isStartTimeEstimated = false;

    bool operator==(const SavedMember&) const = default;
};

/// The wall-clock time at which this input is applied. Apply it at startup and whenever the system
/// clock changes.
struct WallClockSynced {
    std::chrono::system_clock::time_point time;
};
/// This host has resumed from suspend, so all earlier data is stale.
struct SystemResumed {};
/// Polling has been paused or resumed. The caller does not advance the time during a pause.
struct PollingPaused {
    bool isPaused = true;
};
/// IP addresses of this host, in addition to those reported earlier. Nodes on this host respond
/// even when the network is down, so their responses are ignored during an outage.
struct LocalAddressesFound {
    std::vector<base::IpAddress> addresses;
};
/// The members saved by an earlier run. Apply it after WallClockSynced and before the first event.
struct MembersRestored {
    std::vector<SavedMember> members;
};
/// Swimscope has started a local node. No finding ever blames the local node.
struct LocalNodeStarted {
    std::string name;
};
/// The local node has shut down. Another node with the same name does not inherit its history.
struct LocalNodeStopped {
    /// The address that the local node advertised, as "host:port".
    std::string address;
};
/// Whether UDP packets from nodes reach this host. Apply it only if that was tested and TCP works.
struct InboundUdpChecked {
    bool reachable = true;
};
/// Whether the session sends UDP probes by itself. Until this input is applied, it sends none.
struct UdpProbingChanged {
    bool isEnabled = false;
};
/// The user has set or cleared the acknowledgment that a node is dead. Ignored unless the node is
/// dead or already acknowledged. The acknowledgment changes neither the verdict nor the findings
/// (see ClusterStatus::isAcknowledged()), and it ends when the node returns or leaves.
struct NodeAcknowledged {
    std::string node;
    bool acknowledged = true;
};

/// Turns off a rule. The ablation study uses this input to measure how the diagnosis handles a
/// fault for which it has no rule.
struct RuleDisabled {
    CauseCode code = CauseCode::Dead;
};

/// A fact that changes the state of the Analyzer. Each alternative is a self-contained value that
/// refers to no mutable object, so a sequence of inputs can be stored and replayed.
using Input = std::variant<
    // Events of the poller. The local node's member list also arrives as FetchSucceeded.
    poller::FetchSucceeded, poller::FetchFailed, poller::PollProgress, poller::GossipReceived,
    poller::PingCompleted, poller::PingSeriesCompleted, poller::PaddedPingsCompleted,
    poller::LinkProbed, poller::ReverseProbeReceived, poller::EndpointChecked,
    // Events of the local node.
    swim::NodeJoined, swim::NodeJoinBatch, swim::NodeSuspected, swim::SuspicionConfirmed,
    swim::NodeRefuted, swim::NodeDied, swim::NameTaken, swim::ProbeAnswered, swim::ProbeFailed,
    // Facts from the session.
    apps::SerfMemberAddress, WallClockSynced, SystemResumed, PollingPaused, LocalAddressesFound,
    MembersRestored, LocalNodeStarted, LocalNodeStopped, InboundUdpChecked, UdpProbingChanged,
    NodeAcknowledged, RuleDisabled>;

/// Returns the event as an input, or nullopt if the analyzer does not use events of its type.
std::optional<Input> toInput(const poller::PollerEvent& event);
std::optional<Input> toInput(const swim::Event& event);

}  // namespace swimscope::diagnosis
