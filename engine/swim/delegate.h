#pragma once

#include <cstddef>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "engine/base/bytes.h"
#include "engine/swim/member.h"

namespace swimscope::swim {

/// What a peer claims about a node, before we believe it.
struct PeerInfo {
    IdentityRef identity;
    std::uint32_t incarnation = 0;
    State state = State::Alive;
};

/// The questions a node asks its application and needs answered at once (protocol.md 7). Everything
/// that only tells is an event. An application answers those that it has an answer to; by default
/// nothing is said and everybody is welcome. Called on the thread that drives the node; must not
/// call back.
class Delegate {
public:
    virtual ~Delegate() = default;

    /// Our metadata, at most `limit` bytes (512); longer is cut off by the node with a rejection.
    virtual base::Bytes nodeMeta(std::size_t limit) {
        static_cast<void>(limit);
        return {};
    }
    /// Application messages to piggyback: their lengths plus `overhead` each must fit `limit`.
    virtual void broadcasts(std::size_t overhead, std::size_t limit,
                            std::vector<base::Bytes>& out) {
        static_cast<void>(overhead);
        static_cast<void>(limit);
        static_cast<void>(out);
    }
    /// True while broadcasts() might return something, so that gossip keeps its timer running.
    virtual bool hasBroadcasts() const { return false; }
    /// What a push/pull tells a peer of the application's own state; `join` when one of the two
    /// joins by it.
    virtual base::Bytes localState(bool join) {
        static_cast<void>(join);
        return {};
    }
    /// What a peer told of its state; borrowed for the call.
    virtual void mergeRemoteState(base::BytesView state, bool join) {
        static_cast<void>(state);
        static_cast<void>(join);
    }
    /// Carried by our acks; nothing is nil on the wire.
    virtual std::optional<base::Bytes> ackPayload() { return std::nullopt; }
    /// A reason vetoes a join merge; nothing of it is applied. Only asked when checksMerge() is
    /// true.
    virtual std::optional<std::string> vetoMerge(std::span<const PeerInfo> peers) {
        static_cast<void>(peers);
        return std::nullopt;
    }
    /// A reason vetoes one alive claim. Only asked when checksAlive() is true.
    virtual std::optional<std::string> vetoAlive(const PeerInfo& peer) {
        static_cast<void>(peer);
        return std::nullopt;
    }
    virtual bool checksAlive() const { return false; }
    virtual bool checksMerge() const { return false; }
};

}  // namespace swimscope::swim
