#pragma once

#include <algorithm>
#include <vector>

#include "engine/common/base/bytes.h"
#include "engine/node/app_protocols/limits.h"

namespace swimscope::app_protocols {

/// Serf's duplicate filter for events and queries: a ring buffer indexed by Lamport time
/// (protocol.md 8.3). Messages older than the ring are dropped as possible duplicates.
class SeenRing {
public:
    SeenRing() : m_slots(kSeenSlots) {}

    /// Records a message with Lamport time `ltime`. Returns true if it is new. `now` is the current
    /// Lamport time.
    bool insert(std::uint64_t ltime, std::uint64_t now, const base::Bytes& identity) {
        if (now > kSeenSlots && ltime < now - kSeenSlots) {
            return false;
        }
        Slot& slot = m_slots[ltime % kSeenSlots];
        if (slot.ltime != ltime || slot.identities.empty()) {
            clearSlot(slot);
            slot.ltime = ltime;
        }
        const auto& known = slot.identities;
        if (known.size() >= kMaxSeenPerSlot || m_bytes + identity.size() > kMaxSeenBytes ||
            std::find(known.begin(), known.end(), identity) != known.end()) {
            return false;
        }
        m_bytes += identity.size();
        slot.identities.push_back(identity);
        return true;
    }

private:
    struct Slot {
        std::uint64_t ltime = 0;
        std::vector<base::Bytes> identities;
    };

    void clearSlot(Slot& slot) {
        for (const base::Bytes& identity : slot.identities) {
            m_bytes -= identity.size();
        }
        slot.identities.clear();
    }

    std::vector<Slot> m_slots;
    std::size_t m_bytes = 0;
};

}  // namespace swimscope::app_protocols
