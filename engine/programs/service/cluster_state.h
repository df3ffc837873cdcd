#pragma once

#include <array>
#include <chrono>
#include <cstdint>
#include <deque>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "engine/common/base/time.h"
#include "engine/common/logging/log.h"
#include "engine/monitor/diagnosis/status/cluster_status.h"
#include "engine/monitor/events/feed.h"
#include "engine/monitor/recording/recording_settings.h"

namespace swimscope::service {

/// Receives one line of the service log, without a newline. The text is not escaped and may contain
/// any bytes from a peer. Called on the thread of the service's loop.
using LogHandler = std::function<void(logging::Level level, const std::string& text)>;

/// The data behind the metrics of one cluster.
struct ClusterState {
    struct Round {
        base::WallTime end;
        base::Duration duration{};
    };

    std::string name;
    bool isSessionRunning = false;
    std::uint64_t sessionFailures = 0;
    recording::RecordingState history;
    std::map<diagnosis::CauseCode, std::uint64_t> incidentsStarted;
    std::map<diagnosis::Change::Kind, std::uint64_t> changes;

    // The remaining fields belong to the current session.

    /// Never null.
    diagnosis::ClusterStatusRef status = std::make_shared<const diagnosis::ClusterStatus>();
    /// Wall-clock time of the session's base::Instant zero.
    base::WallTime epoch;
    std::optional<Round> lastRound;
    /// True after the first poll round in which a node responded.
    bool hasResponded = false;
    events::PollerMetrics traffic;
    /// The results of the pings within kRttWindow, oldest first.
    std::deque<diagnosis::PingResult> pings;
    std::optional<base::Instant> lastPingTimeout;
    /// All pings up to this time have their result.
    base::Instant pingsSettledUntil{};

    /// Returns true if `status` describes the present state of the cluster.
    bool isUp() const { return hasResponded && !status->connectionLostSince && !status->isPaused; }
    /// Updates the state from a record of the session, and logs findings and notices.
    void handle(const events::FeedRecord& record, const LogHandler& log);
    /// Discards the data of a session that has ended.
    void resetSession();
};

}  // namespace swimscope::service
