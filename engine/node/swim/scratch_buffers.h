#pragma once

#include <cstddef>
#include <cstdint>
#include <vector>

#include "engine/common/base/bytes.h"
#include "engine/node/swim/gossip/broadcast_queue.h"
#include "engine/node/wire/message.h"
#include "engine/node/wire/message_codec.h"
#include "engine/node/wire/packet_codec.h"

namespace swimscope::swim {

/// An alive message of the current compound packet. It is decoded in advance so that its member
/// table row can be prefetched into the CPU cache.
struct PredecodedAlive {
    /// Start of the message body, used to match the entry to its message.
    const std::uint8_t* body = nullptr;
    wire::Alive alive;
    /// Hash of the node name, as used for lookups in IdentityPool.
    std::uint32_t hash = 0;
};

/// The most recently encoded push/pull message, cached until its inputs change. The benchmark
/// mergeUnchangedState takes 2.6 times as long without the cache.
struct EncodedState {
    /// MemberTable::revision() of the table when it was encoded.
    std::uint64_t revision = 0;
    bool join = false;
    bool compressed = false;
    base::Bytes userState;
    base::Bytes bytes;
};

/// Temporary buffers that a node uses while it handles one input. Nodes on the same thread share
/// them, which keeps them in the CPU cache when thousands of nodes are simulated.
struct ScratchBuffers {
    wire::PacketDecoder packets;
    wire::Scratch scratch;
    /// Messages of the packet being built. The views point into the broadcast queue or
    /// userBroadcasts.
    std::vector<base::BytesView> messages;
    std::vector<base::Bytes> userBroadcasts;
    EncodedState state;
    std::vector<BroadcastQueue::TicketUpdate> ticketUpdates;
    /// Alive messages of the current packet that were decoded in advance. Entries from
    /// predecodedNext up to predecodedEnd are waiting to be handled, in order.
    std::vector<PredecodedAlive> predecoded;
    std::size_t predecodedNext = 0;
    std::size_t predecodedEnd = 0;
};

}  // namespace swimscope::swim
