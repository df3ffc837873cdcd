#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "engine/common/base/phrase.h"
#include "engine/monitor/events/traffic_summary.h"

namespace swimscope::events {

/// Number of addresses in the filter of a live capture. packaging/capture has the same limit.
inline constexpr std::size_t kMaxCapturedNodes = 512;

/// The capture of the packets between other nodes in a live session. Emitted after each change, and
/// about once per second while only its numbers change. It is not recorded.
struct CaptureState {
    enum class Kind : std::uint8_t {
        Off,
        /// Waits for tcpdump, which can include a password dialog.
        Starting,
        Running,
        /// Waits for the packets from before the stop, which takes about a second.
        Stopping,
    };

    Kind kind = Kind::Off;
    /// True if session::CaptureCommand has started the capture, and false for a pipe and the demo.
    bool canStop = false;
    /// Why the last capture has failed or ended, with the next step. Empty after a requested stop.
    base::Phrase error{};
    /// Packets that the kernel or Swimscope has dropped. Unset if the number is unknown, as for a
    /// pipe.
    std::optional<std::uint64_t> droppedCount{};
    /// Live nodes that the filter does not admit, such as one that has joined at a new address.
    std::vector<std::string> uncoveredNodes{};
    /// True while another tcpdump starts, whose filter admits those nodes too.
    bool isExtending = false;
    /// The result of all captures of the session. Empty in the demo.
    TrafficSummary traffic{};

    bool operator==(const CaptureState&) const = default;
};

}  // namespace swimscope::events
