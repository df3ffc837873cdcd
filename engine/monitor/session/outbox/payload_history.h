#pragma once

#include <cstddef>
#include <unordered_set>
#include <utility>

#include "engine/monitor/session/limits.h"

namespace swimscope::session {

/// The hashes of the user messages that a session has sent or received. It keeps at least the last
/// kMinRememberedPayloads different ones, and at most twice as many.
class PayloadHistory {
public:
    bool contains(std::size_t hash) const {
        return m_newer.contains(hash) || m_older.contains(hash);
    }

    void add(std::size_t hash) {
        m_newer.insert(hash);
        if (m_newer.size() >= kMinRememberedPayloads) {
            m_older = std::exchange(m_newer, {});
        }
    }

private:
    std::unordered_set<std::size_t> m_newer;
    std::unordered_set<std::size_t> m_older;
};

}  // namespace swimscope::session
