#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "engine/base/phrase.h"
#include "engine/diagnosis/status/check.h"

namespace swimscope::events {

/// To which nodes the UDP messages of a capture were sent. capture::BroadcastCheck has the rules.
/// A message counts about ten seconds after its last copy.
struct BroadcastResult {
    /// Messages that were sent to every node.
    std::uint64_t completeCount = 0;
    /// Messages with MessageReach::LostBroadcast.
    std::uint64_t lostCount = 0;
    /// Messages with MessageReach::SomeNodes.
    std::uint64_t partialCount = 0;
    /// Messages of which the capture can lack copies.
    std::uint64_t uncheckedCount = 0;
    /// True if a complete or lost broadcast had more than one sender.
    bool hasRelay = false;
    /// Two nodes between which the capture had no packet when the last message was checked.
    std::optional<std::pair<std::string, std::string>> missingLink{};

    std::uint64_t checkedCount() const { return completeCount + lostCount + partialCount; }
    bool operator==(const BroadcastResult&) const = default;
};

/// The words for a BroadcastResult. Front ends use no others.
struct BroadcastSummary {
    diagnosis::Check::State state = diagnosis::Check::State::Pending;
    /// A line such as "6 of 98 broadcasts were not sent to every node".
    base::Phrase title{};
    /// Sentences without periods.
    std::vector<base::Phrase> details{};
};

/// `droppedCount` is CaptureState::droppedCount, and is unset for a file.
BroadcastSummary describeBroadcasts(const BroadcastResult& result,
                                    std::optional<std::uint64_t> droppedCount);

/// The capture of the packets between other nodes in a live session. Emitted after each change, and
/// about once per second while only its numbers change. It is not recorded.
struct CaptureState {
    enum class Kind : std::uint8_t {
        Off,
        /// Waits for tcpdump, which can include a password dialog.
        Starting,
        Running,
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
    /// The result of all captures of the session.
    BroadcastResult broadcasts{};

    bool operator==(const CaptureState&) const = default;
};

}  // namespace swimscope::events
