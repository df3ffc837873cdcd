#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "engine/common/base/bytes.h"
#include "engine/common/base/phrase.h"

namespace swimscope::session {

/// One step of what follows from the user's latest action in the demo cluster.
struct DemoCaption {
    /// The part of the protocol that explains the step.
    enum class Topic : std::uint8_t {
        Crash,
        Probe,
        IndirectProbe,
        Piggybacking,
        Suspicion,
        Lifeguard,
        Spread,
        Join,
        Leave,
        Message,
        Loss,
        Partition,
    };

    Topic topic = Topic::Crash;
    base::Phrase text{};

    bool operator==(const DemoCaption&) const = default;
};

/// A message that the session is about to send.
struct DemoMessage {
    std::string sender;
    /// Empty for a broadcast.
    std::vector<std::string> recipients;
    /// Bytes that every copy contains.
    base::Bytes content;
};

struct DemoPlayback {
    /// False during a step.
    bool isPlaying = true;
    bool isStepping = false;
    bool isSlowMotion = false;
    /// Why the clock must follow real time, or empty.
    base::Phrase blockReason{};
    /// The captions since the latest action, oldest first.
    std::vector<DemoCaption> captions{};

    bool operator==(const DemoPlayback&) const = default;
};

}  // namespace swimscope::session
