#pragma once

#include <cstddef>
#include <cstdint>
#include <utility>
#include <vector>

#include "engine/base/bytes.h"
#include "engine/swim/gossip/broadcast_queue.h"
#include "engine/wire/message.h"
#include "engine/wire/message_codec.h"
#include "engine/wire/packet_codec.h"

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

/// Free list of packet buffers. A driver may recycle sent packets here to avoid allocations.
class BufferPool {
public:
    base::Bytes take() {
        if (m_spare.empty()) {
            return {};
        }
        base::Bytes bytes = std::move(m_spare.back());
        m_spare.pop_back();
        return bytes;
    }
    void recycle(base::Bytes bytes) {
        if (m_spare.size() < kMaxBuffers && bytes.capacity() <= kMaxBufferBytes) {
            m_spare.push_back(std::move(bytes));
        }
    }

private:
    static constexpr std::size_t kMaxBuffers = 256;
    static constexpr std::size_t kMaxBufferBytes = 4096;
    std::vector<base::Bytes> m_spare;
};

/// The most recently encoded push/pull message, cached until its inputs change.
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
    BufferPool spare;
    EncodedState state;
    std::vector<BroadcastQueue::TicketUpdate> ticketUpdates;
    /// Alive messages of the current packet that were decoded in advance. Entries from
    /// predecodedNext up to predecodedEnd are waiting to be handled, in order.
    std::vector<PredecodedAlive> predecoded;
    std::size_t predecodedNext = 0;
    std::size_t predecodedEnd = 0;
};

}  // namespace swimscope::swim
