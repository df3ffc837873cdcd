#pragma once

#include <array>
#include <chrono>
#include <cstdint>
#include <string>
#include <variant>
#include <vector>

#include "engine/common/base/localized_text.h"
#include "engine/common/base/shared.h"
#include "engine/common/base/time.h"
#include "engine/common/base/variant.h"
#include "engine/monitor/diagnosis/endpoint_diagnosis.h"
#include "engine/monitor/diagnosis/status/change.h"
#include "engine/monitor/diagnosis/status/cluster_status_ref.h"
#include "engine/monitor/diagnosis/status/suspicion_record.h"
#include "engine/monitor/events/feed.h"
#include "engine/monitor/events/local_node_sample.h"
#include "engine/monitor/events/message_record.h"
#include "engine/monitor/poller/event.h"
#include "engine/node/app_protocols/event.h"
#include "engine/node/swim/counters.h"
#include "engine/node/swim/event.h"
#include "engine/node/swim/member.h"
#include "engine/node/swim/payload_limits.h"

namespace swimscope::events {

/// Identifies the node that an event comes from. 0 is the local node of a session. Simulated nodes
/// are numbered from 1.
using ObserverId = std::uint32_t;

/// A message about the session itself, such as a seed retry or an address warning.
struct SessionNotice {
    using Severity = JournalSeverity;
    Severity severity = Severity::Info;
    base::LocalizedText text;
    /// See JournalEntry::isPersistent and JournalEntry::isRoutine.
    bool persistent = false;
    bool isRoutine = false;
};
/// The complete local member list. Emitted in response to the members command.
struct MemberListing {
    std::vector<swim::Member> members;
    swim::CommandId id = 0;
};
/// The session has ended after a leave or a failure.
struct SessionEnded {
    base::LocalizedText reason;
};

/// The current cluster status, emitted on every change.
struct StatusEvaluated {
    diagnosis::ClusterStatusRef status;
};
/// Internal to the engine. Front ends receive the feed that FeedBuilder assembles from these
/// events.
struct SessionEvent
    : std::variant<swim::Event, app_protocols::AppEvent, SessionStarted, SessionNotice, NodeMetrics,
                   MemberListing, SessionEnded, poller::PollerEvent, StatusEvaluated,
                   diagnosis::Change, diagnosis::SuspectedNode, EndpointDiagnosed, PollerMetrics,
                   ConnectionState, PollingState, MessageRef, diagnosis::FindingEvent,
                   LocalNodeSample, JournalEntry, JournalHistory, CaptureState> {
    SWIMSCOPE_DECLARE_VARIANT(SessionEvent);
};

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

/// Estimates the heap memory of an event in bytes. Ignores small fields such as names.
std::size_t estimateSize(const SessionEvent& event);

}  // namespace swimscope::events
