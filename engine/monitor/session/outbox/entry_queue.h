#pragma once

#include <cstddef>
#include <utility>
#include <vector>

#include "engine/monitor/recording/entry.h"
#include "engine/monitor/session/limits.h"

namespace swimscope::session {

/// Recording entries that wait for another thread, within kMaxQueuedEntryBytes. An entry depends on
/// the earlier ones, so all entries after a lost one are discarded too. Not thread-safe.
class EntryQueue {
public:
    /// Returns false if the entry was discarded. An empty queue accepts an entry of any size.
    bool push(recording::Entry entry) {
        m_bytes += recording::estimateSize(entry);
        m_hasOverflowed = !m_entries.empty() && m_bytes > kMaxQueuedEntryBytes;
        if (!m_hasOverflowed) {
            m_entries.push_back(std::move(entry));
        }
        return !m_hasOverflowed;
    }
    /// Removes all entries and ends an overflow.
    std::vector<recording::Entry> take() { return std::exchange(*this, {}).m_entries; }
    bool hasOverflowed() const { return m_hasOverflowed; }
    /// Returns the size of the entries since the last take(), including the discarded ones.
    std::size_t bytes() const { return m_bytes; }

private:
    std::vector<recording::Entry> m_entries;
    std::size_t m_bytes = 0;
    bool m_hasOverflowed = false;
};

}  // namespace swimscope::session
