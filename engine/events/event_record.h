#pragma once

#include <array>
#include <chrono>
#include <cstdint>
#include <string>
#include <variant>
#include <vector>

#include "engine/apps/event.h"
#include "engine/base/localized_text.h"
#include "engine/base/shared.h"
#include "engine/base/time.h"
#include "engine/diagnosis/cluster_status.h"
#include "engine/diagnosis/endpoint/endpoint_diagnosis.h"
#include "engine/diagnosis/suspicion_record.h"
#include "engine/events/connection_state.h"
#include "engine/poller/event.h"
#include "engine/swim/counters.h"
#include "engine/swim/event.h"
#include "engine/swim/member.h"
#include "engine/swim/payload_limits.h"

namespace swimscope::events {

/// Which node's opinion a report is. 0 is the session's own member; demo nodes count from 1.
using ObserverId = std::uint32_t;

/// The largest payloads in bytes that our dialect can send each way, after everything that it, the
/// label and encryption put around them.
struct PayloadLimitsByKind {
    swim::PayloadLimits raw;
    /// In the Swimscope envelope, with the longest content type that Swimscope sends.
    swim::PayloadLimits envelope;

    bool operator==(const PayloadLimitsByKind&) const = default;
};

/// The session is up: who we are and where others find us.
struct SessionStarted {
    std::string name;
    base::Endpoint address;
    std::string app;
    std::string label;
    bool encrypted = false;
    PayloadLimitsByKind payloadLimits{};
};
/// A sentence about the session itself: a seed that is retried, a warning about an address.
struct SessionNotice {
    enum class Severity : std::uint8_t { Info, Warning, Error };
    Severity severity = Severity::Info;
    base::LocalizedText text;
    /// A successful join does not resolve this warning; it applies until the session ends.
    bool persistent = false;
};
/// About once a second while anything changes, and as the answer to the health command.
struct NodeMetrics {
    base::Shared<swim::Counters> counters;
    /// Packets the mailbox dropped because nobody took them.
    std::uint64_t dropped = 0;
    /// Datagrams the kernel dropped before we saw them.
    std::uint64_t lost = 0;
    /// Rows of our table, by swim::State.
    std::array<std::uint64_t, 4> members{};
    /// Of the command that asked; 0 for the schedule.
    swim::CommandId id = 0;
    /// Now: keys may come and go while the session runs.
    bool encrypted = false;
    PayloadLimitsByKind payloadLimits{};
};
/// The whole table; answers the members command and repairs a mailbox that overflowed.
struct MemberListing {
    std::vector<swim::Member> members;
    swim::CommandId id = 0;
    /// True when it replaces whatever was known of the table.
    bool resync = false;
    /// True when that is because reports before it were lost.
    bool lost = false;
};
/// A lab is seen from elsewhere or stands at another instant; the whole table follows.
struct ViewpointChanged {
    enum class Reason : std::uint8_t { OtherView, Jump };
    Reason reason = Reason::OtherView;
    /// Who tells from here on; empty when everybody does, each under its own number.
    std::string name;
    base::Endpoint address;
    /// What was told to have happened at this instant or later did not happen.
    base::Instant undoneFrom = base::Instant::max();
    /// The lab's time begins at its start, and is not the clock's.
    bool simulated = false;
};
/// A node of the embedded demo came up or went down.
struct DemoNode {
    std::string name;
    base::Endpoint address;
    bool running = false;
};
/// The session has ended, after a leave or a failure.
struct SessionEnded {
    base::LocalizedText reason;
};

/// What is known of the cluster now, whenever that has changed; of several that wait only the last
/// one is kept.
struct StatusUpdated {
    diagnosis::ClusterStatusRef status;
};
/// What the examination of a contact led to; `id` is that of the command that asked.
struct EndpointDiagnosed {
    poller::PollerCommandId id = 0;
    base::Shared<diagnosis::EndpointDiagnosis> finding;
    /// The session goes on without what was wrong, and says how.
    bool autoFixed = false;
};
/// What watching has cost so far; about once a second while anything changes.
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
};

using SessionEvent =
    std::variant<swim::Event, apps::AppEvent, SessionStarted, SessionNotice, NodeMetrics,
                 MemberListing, DemoNode, SessionEnded, poller::PollerEvent, StatusUpdated,
                 diagnosis::Change, diagnosis::SuspectedNode, EndpointDiagnosed, PollerMetrics,
                 ViewpointChanged, ConnectionState>;

/// One thing that one observer learned at one moment. Thousands may wait for a reader: what is
/// large and rare stands elsewhere (base::Shared).
struct EventRecord {
    ObserverId observer = 0;
    base::Instant instant{};
    /// The same moment on the wall.
    std::chrono::system_clock::time_point wallTime;
    SessionEvent event;
};
static_assert(sizeof(EventRecord) <= 256);

}  // namespace swimscope::events
