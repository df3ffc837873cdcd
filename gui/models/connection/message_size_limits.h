#pragma once

namespace swimscope::gui {

/// Maximum payload size of an outgoing message in bytes, for each delivery method. A limit is 0
/// while it is unknown, since it depends on the keys and label used to join.
struct MessageSizeLimits {
    /// Limit for a TCP message to one node. Peers close the connection if the declared size is
    /// larger.
    int reliable = 16 << 20;
    /// Limit for an unfragmented UDP packet to one node, after envelope, label and encryption
    /// overhead.
    int bestEffort = 1300;
    /// Limit for a gossip broadcast.
    int broadcast = 1300;
    /// True in a Serf cluster, where a broadcast is a user event with Serf's own size limit.
    bool broadcastIsUserEvent = false;

    bool operator==(const MessageSizeLimits&) const = default;
};

}  // namespace swimscope::gui
