#include "gui/pages/console/draft_history.h"

namespace swimscope::gui {

void DraftHistory::add(const Entry& entry) {
    m_entries.removeAll(entry);
    m_entries << entry;
    if (m_entries.size() > kMaxEntries) {
        m_entries.removeFirst();
    }
}

std::optional<qsizetype> DraftHistory::findNeighbor(const Entry& shown, Direction direction) const {
    const bool isEmpty = shown.name.isEmpty() && shown.payload.text.empty();
    const qsizetype current = isEmpty ? m_entries.size() : m_entries.indexOf(shown);
    const qsizetype next = direction == Direction::Older ? current - 1 : current + 1;
    if (current < 0 || next < 0) {
        return std::nullopt;
    }
    return next;
}

const DraftHistory::Entry* DraftHistory::entryAt(qsizetype position) const {
    return position < m_entries.size() ? &m_entries[position] : nullptr;
}

}  // namespace swimscope::gui
