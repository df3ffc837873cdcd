#include "gui/pages/console/draft_history.h"

#include <QLineEdit>
#include <QPlainTextEdit>

#include "gui/pages/console/payload_editor.h"

namespace swimscope::gui {

void DraftHistory::add(const QString& name, const PayloadEditor& editor) {
    const auto& input = editor.input();
    if (!input) {
        return;
    }
    const Entry entry{name, *input};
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

bool DraftHistory::recall(Direction direction, QLineEdit& name, PayloadEditor& editor) const {
    QPlainTextEdit& field = editor.textEdit();
    const auto& input = editor.input();
    // textCursor() returns a copy, so the visible cursor does not move.
    const bool canMoveCursor = field.textCursor().movePosition(
        direction == Direction::Older ? QTextCursor::Up : QTextCursor::Down);
    if (!input || canMoveCursor) {
        return false;
    }
    const auto position = findNeighbor({name.text(), *input}, direction);
    if (!position) {
        return false;
    }
    if (*position < m_entries.size()) {
        name.setText(m_entries[*position].name);
        editor.setInput(m_entries[*position].payload);
        field.moveCursor(QTextCursor::End);
    } else {
        name.setText({});
        editor.clear();
    }
    return true;
}

}  // namespace swimscope::gui
