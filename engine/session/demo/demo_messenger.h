#pragma once

#include <string_view>
#include <vector>

#include "engine/app_protocols/app_node.h"
#include "engine/app_protocols/envelope/seen_ids.h"

namespace swimscope::session {

/// Handles the user messages of one demo node, using only that node's input and member list.
/// A guest is a live member that is not a demo node, such as Swimscope's local node.
///
/// 1. A broadcast is gossiped again on first receipt. Each guest also gets one copy directly,
///    because gossip targets are random, and only a copy confirms the receipt.
/// 2. memberlist does not mark broadcasts, so every UDP message without an envelope counts as one.
/// 3. Any other message is returned with the prefix "echo: ", unless it has that prefix. A raw TCP
///    message names no sender, so all guests get its echo.
class DemoMessenger {
public:
    /// `node` must emit raw messages and outlive the messenger.
    explicit DemoMessenger(app_protocols::AppNode& node) : m_node(node) {}

    void handleMessage(base::Instant now, const app_protocols::AppNode::RawMessage& message);
    /// Broadcasts `payload`. In a Serf cluster, it becomes a user event named `eventName`.
    void broadcast(base::Instant now, std::string_view eventName, base::BytesView payload);

private:
    /// Returns at most kMaxDemoGuests.
    std::vector<swim::Member> listGuests() const;
    void relay(base::Instant now, const base::Bytes& bytes);
    void copyToGuests(base::Instant now, const base::Bytes& bytes);
    void echo(base::Instant now, const app_protocols::AppMessage& message);
    void submit(base::Instant now, swim::Command command);

    app_protocols::AppNode& m_node;
    /// A raw broadcast has no ID, so its bytes identify it.
    app_protocols::SeenIds m_relayed;
};

}  // namespace swimscope::session
