#pragma once

#include <functional>
#include <string_view>
#include <utility>
#include <vector>

#include "engine/monitor/session/demo/relay_policy.h"
#include "engine/node/app_protocols/app_node.h"

namespace swimscope::session {

/// Handles the user messages of one demo node.
/// A guest is a live member that is not a demo node, such as Swimscope's local node.
///
/// 1. A raw broadcast is gossiped again as the RelayPolicy decides. The protocol relays envelopes
///    and Serf messages.
/// 2. memberlist does not mark broadcasts, so a UDP message without an envelope counts as one,
///    unless the session has announced it as a direct message.
/// 3. Any other message is returned with the prefix "echo: ", unless it has that prefix. A raw TCP
///    message names no sender, so all guests get its echo.
class DemoMessenger {
public:
    /// `node` must emit raw messages. Both references must outlive the messenger.
    DemoMessenger(app_protocols::AppNode& node, RelayPolicy& relays,
                  std::function<base::WallTime()> wallTime)
        : m_node(node), m_relays(relays), m_wallTime(std::move(wallTime)) {}

    void handleMessage(base::Instant now, const app_protocols::AppNode::RawMessage& message,
                       bool isFromGuest);
    /// Broadcasts `payload`. In a Serf cluster, it becomes a user event named `eventName`.
    void broadcast(base::Instant now, std::string_view eventName, base::BytesView payload);

private:
    /// Returns at most kMaxDemoGuests.
    std::vector<swim::Member> listGuests() const;
    void relay(base::Instant now, const base::Bytes& bytes, bool isFromGuest);
    void echo(base::Instant now, const app_protocols::AppMessage& message);
    void submit(base::Instant now, swim::Command command);

    app_protocols::AppNode& m_node;
    RelayPolicy& m_relays;
    const std::function<base::WallTime()> m_wallTime;
};

}  // namespace swimscope::session
