#include "gui/bridge/event_feed.h"

#include <algorithm>
#include <iterator>
#include <utility>
#include <variant>

namespace swimscope::gui {

void EventFeed::fetchEvents(session::Session& session) {
    if (!session.takeEvents(m_fetched)) {
        return;
    }
    events::expandBulkJoins(m_fetched.records);
    for (const events::EventRecord& record : m_fetched.records) {
        if (std::holds_alternative<events::SessionEnded>(record.event)) {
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

std::vector<events::EventRecord> EventFeed::takeBatch() {
    const auto first = m_records.begin() + static_cast<std::ptrdiff_t>(m_next);
    const std::size_t count = std::min(kBatchSize, m_records.size() - m_next);
    m_next += count;
    return {std::make_move_iterator(first),
            std::make_move_iterator(first + static_cast<std::ptrdiff_t>(count))};
}

}  // namespace swimscope::gui
