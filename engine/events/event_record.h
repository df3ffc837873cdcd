#pragma once

#include <array>
#include <chrono>
#include <cstdint>
#include <string>
#include <variant>
#include <vector>

#include "engine/app_protocols/event.h"
#include "engine/base/localized_text.h"
#include "engine/base/shared.h"
#include "engine/base/time.h"
#include "engine/diagnosis/change.h"
#include "engine/diagnosis/cluster_status_ref.h"
#include "engine/diagnosis/endpoint/endpoint_diagnosis.h"
#include "engine/diagnosis/suspicion_record.h"
#include "engine/events/connection_state.h"
#include "engine/events/local_node_sample.h"
#include "engine/events/recipients.h"
#include "engine/events/spread.h"
#include "engine/poller/event.h"
#include "engine/swim/counters.h"
#include "engine/swim/event.h"
#include "engine/swim/member.h"
#include "engine/swim/payload_limits.h"

namespace swimscope::events {

/// Identifies the node that an event comes from. 0 is the local node of a session. Simulated nodes
/// are numbered from 1.
using ObserverId = std::uint32_t;

/// Maximum payload sizes in bytes per delivery method, after the overhead of the application
/// protocol, label and encryption.
struct PayloadLimitsByKind {
    swim::PayloadLimits raw;
    /// Limits for a payload in Swimscope's message wrapper, which adds the sender, timestamp and
    /// content type. They assume the longest content type that Swimscope sends.
    swim::PayloadLimits envelope;

    bool operator==(const PayloadLimitsByKind&) const = default;
};

/// The session has started. Contains the local node's name and advertised address.
struct SessionStarted {
    std::string name;
    base::Endpoint address;
    std::string app;
    std::string label;
    bool encrypted = false;
    PayloadLimitsByKind payloadLimits{};
    /// The addresses that Observe mode starts with. Empty in Join mode.
    std::vector<std::string> seeds{};
};
/// A message about the session itself, such as a seed retry or an address warning.
struct SessionNotice {
    enum class Severity : std::uint8_t { Info, Warning, Error };
    Severity severity = Severity::Info;
    base::LocalizedText text;
    /// If true, a warning applies until the session ends, even after a successful join. A
    /// persistent error reports that the session has aborted Join mode to protect the cluster, and
    /// applies until the next join.
    bool persistent = false;
};
/// Metrics of the local node. Emitted about once per second while they change, and in response to
/// the health command.
struct NodeMetrics {
    base::Shared<swim::Counters> counters;
    /// Number of events dropped because the event queue was not drained in time.
    std::uint64_t dropped = 0;
    /// Number of UDP packets dropped by the kernel.
    std::uint64_t lost = 0;
    /// Number of nodes in the local member list, indexed by swim::State.
    std::array<std::uint64_t, 4> members{};
    /// ID of the requesting command, or 0 for a periodic update.
    swim::CommandId id = 0;
    /// Whether encryption is currently enabled. Keys can be added and removed during a session.
    bool encrypted = false;
    PayloadLimitsByKind payloadLimits{};
};
/// The complete local member list. Emitted in response to the members command and after an event
/// queue overflow.
struct MemberListing {
    std::vector<swim::Member> members;
    swim::CommandId id = 0;
    /// True if the listing replaces events that were dropped.
    bool lost = false;
};
/// The session has ended after a leave or a failure.
struct SessionEnded {
    base::LocalizedText reason;
};

/// The current cluster status, emitted on every change. The event queue keeps only the latest one.
struct StatusUpdated {
    diagnosis::ClusterStatusRef status;
};
/// Diagnosis from an endpoint check. `id` is the ID of the requesting command.
struct EndpointDiagnosed {
    poller::PollerCommandId id = 0;
    base::Shared<diagnosis::EndpointDiagnosis> finding;
};
/// Whether and how fast a live session polls. Emitted at the start and after SetPollingCommand.
struct PollingState {
    bool isPaused = false;
    /// Interval between poll rounds. Zero means a single round.
    base::Duration interval{};
    /// Limit on the traffic of polls and probes in bytes per second.
    std::uint64_t rateLimit = 0;
};
/// Cumulative traffic counters of the poller. Emitted about once per second while they change.
struct PollerMetrics {
    std::uint64_t fetches = 0;
    std::uint64_t failed = 0;
    std::uint64_t pings = 0;
    std::uint64_t indirectProbes = 0;
    std::uint64_t gossip = 0;
    std::uint64_t datagramsSent = 0;
    std::uint64_t bytesSent = 0;
    std::uint64_t bytesReceived = 0;
    std::uint64_t rejected = 0;
    /// All bytes that the session has caused: TCP and UDP of the poller and of the local node, with
    /// an estimate of the IP, TCP and UDP headers. They never decrease during a session.
    std::uint64_t totalBytesSent = 0;
    std::uint64_t totalBytesReceived = 0;
};

/// The session has accepted a command that sends a message. Precedes the command's results, which
/// report whether the message was sent.
struct MessageSent {
    swim::CommandId id = 0;
    /// ID of the first command of a send to several nodes, which has one command per node.
    /// Otherwise equal to `id`. Only the first event of a group contains the payload.
    swim::CommandId group = 0;
    Delivery delivery = Delivery::Reliable;
    /// The recipient of a direct message, or the node filter of a query. Empty for all nodes.
    std::vector<std::string> nodes{};
    /// The tag filter of a query.
    base::Shared<app_protocols::Tags> tags{};
    /// Name of the user event or query.
    std::string name{};
    base::Bytes payload{};
    /// Number of payload bytes that were truncated or withheld.
    std::size_t omitted = 0;
    bool envelope = false;
    bool coalesce = false;
};

using SessionEvent =
    std::variant<swim::Event, app_protocols::AppEvent, SessionStarted, SessionNotice, NodeMetrics,
                 MemberListing, SessionEnded, poller::PollerEvent, StatusUpdated, diagnosis::Change,
                 diagnosis::SuspectedNode, EndpointDiagnosed, PollerMetrics, ConnectionState,
                 PollingState, MessageSent, diagnosis::FindingEvent, RecipientsUpdated,
                 CopyReceived, LocalNodeSample, SpreadUpdated>;

/// An event with its timestamp and the ID of the node that it comes from. Thousands may be queued,
/// so large, rare payloads are stored out of line (base::Shared).
struct EventRecord {
    ObserverId observer = 0;
    base::Instant instant{};
    /// Wall-clock time that corresponds to `instant`.
    base::WallTime wallTime;
    SessionEvent event;
};
static_assert(sizeof(EventRecord) <= 272);

}  // namespace swimscope::events
