#pragma once

#include <functional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "engine/monitor/events/message_record.h"

namespace swimscope::capture {

/// One captured packet with a copy of a message. The session's own end is empty.
struct CapturedCopy {
    /// Time since events::MessageRecord::time. Negative if a later copy was reported first.
    base::Duration elapsed{};
    base::Endpoint from{};
    base::Endpoint to{};
    bool isTcp = false;
};

/// The nodes of a cluster whose packets are visible.
struct CapturedCluster {
    /// Returns the name of the node at `address`, or an empty string.
    std::function<std::string(const base::Endpoint& address)> findName;
    /// Returns the live members that a message to `recipient` at `time` could have reached, sorted.
    /// The names must stay valid until the next call.
    std::function<std::vector<std::string_view>(const base::Endpoint& recipient,
                                                base::WallTime time)>
        listNodes;
    /// Returns events::MessageRecord::caveat.
    std::function<base::Phrase()> findCaveat;
};

/// Adds the transmissions and their evidence to `message`, and names its senders. `copies` must be
/// sorted by time and not be empty. A packet proves only that a copy was sent, so it never confirms
/// a node.
void addMessagePath(const CapturedCluster& cluster, std::span<const CapturedCopy> copies,
                    events::MessageRecord& message);

}  // namespace swimscope::capture
