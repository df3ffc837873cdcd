#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "engine/monitor/events/capture_state.h"
#include "engine/monitor/events/connection_state.h"
#include "engine/node/swim/payload_limits.h"

namespace swimscope::events {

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
    /// True if no new node can join through the local node.
    bool isMembersOnly = false;
};
/// Whether and how fast a live session polls. Emitted at the start and after SetPollingCommand.
struct PollingState {
    bool isPaused = false;
    /// Interval between poll rounds. Zero means a single round.
    base::Duration interval{};
    /// Limit on the traffic of polls and probes in bytes per second.
    std::uint64_t rateLimit = 0;
};

/// The whole state of a session, after one of its parts has changed.
struct SessionUpdate {
    enum class Part : std::uint8_t { Start, Connection, Polling, Capture, End };

    Part changed = Part::Connection;
    /// Null until an engine runs. Replaced with each mode, local node and remote connection.
    std::shared_ptr<const SessionStarted> started{};
    ConnectionState connection{};
    /// Unset until an engine runs.
    std::optional<PollingState> polling{};
    /// Null until a capture has been requested, or a pipe or the demo supplies packets.
    std::shared_ptr<const CaptureState> capture{};
    /// Set once the session has ended. The reason can be empty.
    std::optional<base::Phrase> endReason{};
};

}  // namespace swimscope::events
