#pragma once

#include <chrono>
#include <optional>
#include <string>
#include <variant>
#include <vector>

#include "engine/common/base/address.h"
#include "engine/common/base/bytes.h"
#include "engine/common/base/time.h"
#include "engine/common/base/variant.h"
#include "engine/monitor/diagnosis/input/configured_agent.h"
#include "engine/monitor/diagnosis/status/finding.h"
#include "engine/monitor/diagnosis/status/verdict.h"
#include "engine/monitor/poller/event.h"
#include "engine/node/app_protocols/serf/serf_address_lookup.h"
#include "engine/node/swim/event.h"

namespace swimscope::diagnosis {

/// The state of a member that is saved between program runs. It contains no encryption keys or
/// message payloads.
struct SavedMember {
    std::string name;
    base::Endpoint address;
    Verdict verdict = Verdict::Unknown;
    /// When the member entered the state in `verdict`.
    base::WallTime since;
    /// True if the state may have begun before `since`.
    bool isStartTimeEstimated = false;
    /// The member's last metadata, which contains its tags.
    base::Bytes meta = {};
    bool isAcknowledged = false;
    /// See ClusterStatus::successors. Empty if the member was not replaced.
    std::string successor = {};

    bool operator==(const SavedMember&) const = default;
};

/// A finding that was unresolved at the end of an earlier run, or that had ended recently.
struct SavedFinding {
    /// The times in its `since` and `until` are ignored.
    Finding finding;
    /// The start of the finding, and its end or the last time at which the cluster was observed.
    base::WallTime since;
    base::WallTime observedUntil;

    bool operator==(const SavedFinding&) const = default;
};

/// The wall-clock time at which this input is applied. Apply it at startup and whenever the system
/// clock changes.
struct WallClockSynced {
    base::WallTime time;
};
/// Monitoring continues after a suspend, a pause or a reconnection, so all earlier data is stale.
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
/// The members and findings of an earlier run, from an untrusted file. Apply it after
/// WallClockSynced. Members that are already known and findings with a known `id` are ignored.
struct HistoryRestored {
    std::vector<SavedMember> members;
    std::vector<SavedFinding> findings = {};
    /// True if the cluster has sent an encrypted member list. The analyzer ignores it.
    bool requiresEncryption = false;
    /// True if only the seeds have selected this history, so it may belong to another cluster. A
    /// session does not apply it until a member list passes the identity check.
    bool isUnconfirmed = false;

    bool operator==(const HistoryRestored&) const = default;
};
/// The number of nodes that the user expects to be alive, not counting the nodes that Swimscope
/// runs. Zero turns the check off.
struct NodeCountExpected {
    std::uint32_t count = 0;
};
/// A running Kubernetes pod.
struct Pod {
    std::string name;
    /// The pod's IP address and gossip port.
    base::Endpoint address;
    /// True if the pod has been running for long enough to have joined.
    bool isExpected = false;

    bool operator==(const Pod&) const = default;
};
/// The pods that should form the cluster. Replaces the previous list. Empty outside Kubernetes.
struct PodsListed {
    std::vector<Pod> pods;
    /// If not empty, the reason why `pods` could not be refreshed.
    base::Phrase error = {};
    /// The name of the pod in which the engine runs.
    std::string enginePod = {};

    bool operator==(const PodsListed&) const = default;
};
/// Swimscope has started a local node. No finding ever blames the local node.
struct LocalNodeStarted {
    std::string name;
};
/// The local node has announced its leave. It still runs, and its peers may not know yet.
struct LocalNodeLeft {};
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
    /// See ClusterStatus::isUdpWithheld.
    bool isUdpWithheld = false;
};
/// The user has set or cleared the acknowledgment of an incident or a dead node. An incident
/// includes its active findings and their dead culprits. The acknowledgment of a node ends when the
/// node returns or leaves. See Finding::isAcknowledged and MemberStatus::isOnlyInHistory().
struct Acknowledged {
    /// The ID of any finding of the incident, or a node name. Any other subject is ignored.
    std::string subject;
    bool acknowledged = true;
};

/// Whether the session queries the HTTP API of Consul and Nomad. Until this input is applied, it
/// does not.
struct RaftQueryingChanged {
    bool isEnabled = false;
    /// True until the first queries have ended.
    bool isStarting = false;
};
/// The result of a query to the HTTP API of Consul or Nomad.
struct RaftQueried {
    /// The agent's advertised IP address and the port of its API. Empty for the user's URL.
    base::Endpoint agent = {};
    /// If set, there is no answer, and the remaining fields are empty.
    std::optional<base::Phrase> error = {};
    bool isFromLoopback = false;
    /// Raft addresses, as "HOST:PORT". `leader` is empty if the server has no leader.
    std::string leader = {};
    std::vector<std::string> peers = {};
    /// True if `error` is a timeout after the API had accepted the connection.
    bool isStalled = false;
    /// For an answer from the user's URL, the address that answered, or for loopback the gossip
    /// address of the agent on this host. Otherwise empty.
    base::Endpoint urlHost = {};

    bool isFromUrl() const { return agent.ip.empty(); }
};

/// Turns off a rule. The ablation study uses this input to measure how the diagnosis handles a
/// fault for which it has no rule.
struct RuleDisabled {
    CauseCode code = CauseCode::Dead;
};

/// A fact that changes the state of the Analyzer. Each alternative is a self-contained value that
/// refers to no mutable object, so a sequence of inputs can be stored and replayed.
struct Input
    : std::variant<
          // Events of the poller. The local node's member list also arrives as FetchSucceeded.
          poller::FetchSucceeded, poller::FetchFailed, poller::PollProgress, poller::GossipReceived,
          poller::PingCompleted, poller::PingSeriesCompleted, poller::PaddedPingsCompleted,
          poller::LinkProbed, poller::ReverseProbeReceived, poller::EndpointChecked,
          // Events of the local node.
          swim::NodeJoined, swim::NodeJoinBatch, swim::NodeSuspected, swim::SuspicionConfirmed,
          swim::NodeRefuted, swim::NodeDied, swim::NameTaken, swim::ProbeAnswered,
          swim::ProbeFailed,
          // Facts from the session.
          app_protocols::SerfMemberAddress, WallClockSynced, SystemResumed, PollingPaused,
          LocalAddressesFound, HistoryRestored, LocalNodeStarted, LocalNodeStopped,
          InboundUdpChecked, UdpProbingChanged, Acknowledged, RuleDisabled, NodeCountExpected,
          PodsListed, RaftQueryingChanged, RaftQueried, ConfiguredAgent, LocalNodeLeft> {
    SWIMSCOPE_DECLARE_VARIANT(Input);
};

/// Returns the event as an input, or nullopt if the analyzer does not use events of its type.
std::optional<Input> toInput(const poller::PollerEvent& event);
std::optional<Input> toInput(const swim::Event& event);

}  // namespace swimscope::diagnosis
