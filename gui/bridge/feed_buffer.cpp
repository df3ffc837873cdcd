#include "gui/bridge/feed_buffer.h"

#include <algorithm>
#include <iterator>
#include <utility>

namespace swimscope::gui {

void FeedBuffer::fetchFeed(session::Session& session) {
    if (!session.takeFeed(m_fetched)) {
        return;
    }
    for (const events::FeedRecord& record : m_fetched.records) {
        if (record.asChangeOf(events::SessionUpdate::Part::End)) {
            m_ended = true;
        }
    }
    if (isEmpty()) {
        m_next = 0;
        std::swap(m_records, m_fetched.records);
    } else {
        m_records.insert(m_records.end(), std::make_move_iterator(m_fetched.records.begin()),
                         std::make_move_iterator(m_fetched.records.end()));
    }
}

std::vector<events::FeedRecord> FeedBuffer::takeBatch() {
    const auto first = m_records.begin() + static_cast<std::ptrdiff_t>(m_next);
    const std::size_t count = std::min(kBatchSize, m_records.size() - m_next);
    m_next += count;
    return {std::make_move_iterator(first),
            std::make_move_iterator(first + static_cast<std::ptrdiff_t>(count))};
}

}  // namespace swimscope::gui
