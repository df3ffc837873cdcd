#pragma once

#include <cstddef>
#include <cstdint>
#include <vector>

#include "engine/base/time.h"
#include "engine/sim/cluster/run_listener.h"
#include "engine/sim/ids.h"
#include "engine/sim/limits.h"
#include "engine/sim/network/packet_pool.h"

namespace swimscope::sim {

struct LabMessage {
    /// Serial number of the UDP packet. It is 0 for messages that the user cannot drop or delay:
    /// TCP segments and packets already dropped at send time.
    std::uint64_t serial = 0;
    MessageKind kind = MessageKind::Opaque;
    HostId from = kNoHost;
    HostId to = kNoHost;
    base::Instant sent{};
    base::Instant arrival{};
    std::uint32_t size = 0;
};

LabMessage toLabMessage(const MessageView& message);

/// Ring buffer of recently sent messages. The GUI displays periodic snapshots, and most messages
/// are sent and delivered between two snapshots, so they would otherwise never be displayed.
class RecentMessages {
public:
    void add(const LabMessage& message);
    /// Returns the messages, oldest first.
    std::vector<LabMessage> all() const;

private:
    std::vector<LabMessage> m_messages;
    /// Index of the oldest message once the buffer holds kMaxRecentMessages.
    std::size_t m_oldest = 0;
};

}  // namespace swimscope::sim
