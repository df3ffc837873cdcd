#pragma once

#include <deque>
#include <set>

#include "engine/common/base/bytes.h"
#include "engine/node/app_protocols/limits.h"

namespace swimscope::app_protocols {

/// Bounded set of recent message IDs, used to drop duplicates. Evicts the oldest ID first.
class SeenIds {
public:
    explicit SeenIds(std::size_t capacity = kMaxSeenIds) : m_capacity(capacity) {}

    /// Records an ID. Returns true if it is new.
    bool insert(const base::Bytes& id) {
        if (m_capacity == 0 || !m_ids.insert(id).second) {
            return m_capacity == 0;
        }
        m_order.push_back(id);
        if (m_order.size() > m_capacity) {
            m_ids.erase(m_order.front());
            m_order.pop_front();
        }
        return true;
    }

    std::size_t size() const { return m_ids.size(); }

private:
    std::size_t m_capacity;
    std::set<base::Bytes> m_ids;
    std::deque<base::Bytes> m_order;
};

}  // namespace swimscope::app_protocols
