#include "gui/widgets/text_editor.h"

#include <QMimeData>

#include "gui/widgets/confirm_dialog.h"

namespace swimscope::gui {

TextEditor::TextEditor(QWidget* parent) : QPlainTextEdit(parent) {
    // Wrapping at word boundaries takes quadratic time in a long line without spaces.
    setWordWrapMode(QTextOption::WrapAnywhere);
}

bool TextEditor::isWholeTextSelected() const {
    const QTextCursor cursor = textCursor();
    return cursor.selectionEnd() - cursor.selectionStart() == document()->characterCount() - 1;
}

QMimeData* TextEditor::createMimeDataFromSelection() const {
    if (!convertWholeCopy || !isWholeTextSelected()) {
        return QPlainTextEdit::createMimeDataFromSelection();
    }
    auto* copy = new QMimeData;
    copy->setText(convertWholeCopy(toPlainText()));
    return copy;
}

void TextEditor::insertFromMimeData(const QMimeData* source) {
    if (source == nullptr || source->formats().isEmpty()) {
        return;
    }
    if (source->text().size() <= kMaxPastedCharacters) {
        const bool isHandled =
            handleWholePaste && isWholeTextSelected() && handleWholePaste(source->text());
        if (!isHandled) {
            QPlainTextEdit::insertFromMimeData(source);
        }
        return;
    }
    const auto showError = [this] {
        const QString reason =
            tr("The text has more than %L1 characters.").arg(kMaxPastedCharacters);
        ConfirmDialog::showError(*window(), tr("Cannot paste"),
                                 (reason + QLatin1Char('\n') + m_longTextAdvice).trimmed());
    };
    // Queued, because the source of a drop waits until this function returns.
    QMetaObject::invokeMethod(this, showError, Qt::QueuedConnection);
}

}  // namespace swimscope::gui
