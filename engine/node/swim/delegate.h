#pragma once

#include <cstddef>
#include <optional>
#include <vector>

#include "engine/common/base/bytes.h"

namespace swimscope::swim {

/// Synchronous callbacks from a node to its application (protocol.md 7). Notifications are
/// delivered as events instead. The default implementations provide no data.
/// Methods are called on the thread that drives the node and must not call back into the node.
class Delegate {
public:
    virtual ~Delegate() = default;

    /// Returns the local node's metadata, at most `limit` (512) bytes. The node truncates longer
    /// data and emits Rejected.
    virtual base::Bytes nodeMeta(std::size_t limit) {
        static_cast<void>(limit);
        return {};
    }
    /// Appends user messages to piggyback. Their total size, counting `overhead` bytes for each,
    /// must not exceed `limit`.
    virtual void broadcasts(std::size_t overhead, std::size_t limit,
                            std::vector<base::Bytes>& out) {
        static_cast<void>(overhead);
        static_cast<void>(limit);
        static_cast<void>(out);
    }
    /// Returns false if broadcasts() has nothing to append. Overriding it is an optimization that
    /// stops the gossip timer of an idle node.
    virtual bool hasBroadcasts() const { return true; }
    /// Returns the application state to send in a push/pull. `join` is true if the exchange is part
    /// of a join.
    virtual base::Bytes localState(bool join) {
        static_cast<void>(join);
        return {};
    }
    /// Returns the part of localState() that concerns only the local node. Replaces localState() in
    /// the push/pulls that the node starts, if Options::peerFilter withholds the member list.
    virtual base::Bytes ownState() { return {}; }
    /// Merges the application state of a peer. `state` is valid only during the call.
    virtual void mergeRemoteState(base::BytesView state, bool join) {
        static_cast<void>(state);
        static_cast<void>(join);
    }
    /// Returns the payload to attach to acks. Nullopt is encoded as nil.
    virtual std::optional<base::Bytes> ackPayload() { return std::nullopt; }
};

}  // namespace swimscope::swim
