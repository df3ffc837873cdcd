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

/// An alive message of the compound in hand, read before its turn.
struct PredecodedAlive {
    /// Where its body begins.
    const std::uint8_t* body = nullptr;
    wire::Alive alive;
    /// Of its name, as the identity pool has it.
    std::uint32_t hash = 0;
};

/// Storage of datagrams that have been handled, for those who write the next. Whoever drives nodes
/// may give it back here; without that it stays empty.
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

/// A push/pull as it was last written, for as long as there is nothing else to tell.
struct EncodedState {
    /// MemberTable::lastChange of the table that it tells of.
    std::uint64_t change = 0;
    bool join = false;
    bool compressed = false;
    base::Bytes userState;
    base::Bytes bytes;
};

/// What a node needs while it handles one input and not after it. The nodes of one thread use the
/// same one after the other: thousands of simulated nodes then work in storage that stays in the
/// cache instead of each in its own.
struct ScratchBuffers {
    wire::PacketDecoder packets;
    wire::Scratch scratch;
    /// Of a datagram on its way out; borrowed from the queue, or from userBroadcasts.
    std::vector<base::BytesView> messages;
    std::vector<base::Bytes> userBroadcasts;
    BufferPool spare;
    EncodedState state;
    std::vector<BroadcastQueue::TicketUpdate> ticketUpdates;
    /// In order, up to predecodedEnd; those before predecodedNext have had their turn.
    std::vector<PredecodedAlive> predecoded;
    std::size_t predecodedNext = 0;
    std::size_t predecodedEnd = 0;
};

}  // namespace swimscope::swim
