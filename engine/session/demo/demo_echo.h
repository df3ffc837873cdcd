#pragma once

#include <cstdint>
#include <deque>
#include <string>
#include <string_view>

#include "engine/app_protocols/event.h"
#include "engine/base/time.h"

namespace swimscope::session {

inline constexpr std::string_view kEchoPrefix = "echo: ";

/// Decides which nodes of the demo cluster return a received message.
///
/// memberlist does not mark a message as a broadcast, and gossip delivers several copies of it to
/// random nodes. The demo nodes therefore share one record of the messages that they received:
///
/// 1. The first receiver of a message returns it.
/// 2. A copy at a second node shows that the message is a broadcast. All other nodes return it.
/// 3. Further copies and echoes get no echo.
///
/// Copies have the same envelope ID. Without an envelope, they are UDP messages with the same
/// sender and payload within the copy window. The same raw UDP payload, sent directly to two nodes
/// at once, is indistinguishable from a broadcast.
class DemoEcho {
public:
    enum class Responders : std::uint8_t { None, Receiver, Others };
    struct Decision {
        Responders responders = Responders::None;
        /// The node that `responders` refers to.
        std::string firstReceiver{};
    };

    /// `copyWindow` is the time in which a sender transmits all copies of a broadcast.
    explicit DemoEcho(base::Duration copyWindow) : m_copyWindow(copyWindow) {}

    Decision handleMessage(base::Instant now, const std::string& receiver,
                           const app_protocols::AppMessage& message);

private:
    struct SeenMessage {
        std::string key;
        base::Instant expiry;
        std::string firstReceiver;
        bool isBroadcast = false;
    };

    base::Duration m_copyWindow;
    /// Oldest first, at most kMaxDemoMessages.
    std::deque<SeenMessage> m_seen;
};

}  // namespace swimscope::session
