#pragma once

namespace swimscope::gui {

/// How many bytes of payload a message of ours may have, by the way it is sent; 0 where that is not
/// known, because it depends on the keys and the label that we join with.
struct MessageSizeLimits {
    /// To one node by stream; peers close a stream that says more.
    int reliable = 16 << 20;
    /// To one node in a packet that networks carry whole, beside envelope, label and encryption.
    int bestEffort = 1300;
    /// To everybody by gossip.
    int broadcast = 1300;
    /// In a Serf cluster what goes to everybody is a user event, with Serf's own limit.
    bool broadcastIsUserEvent = false;

    bool operator==(const MessageSizeLimits&) const = default;
};

}  // namespace swimscope::gui
