#include "gui/widgets/text_editor.h"

#include <QMimeData>

#include "gui/widgets/confirm_dialog.h"

namespace swimscope::gui {

TextEditor::TextEditor(QWidget* parent) : QPlainTextEdit(parent) {
    // Wrapping at word boundaries takes quadratic time in a long line without spaces.
    setWordWrapMode(QTextOption::WrapAnywhere);
}

void TextEditor::insertFromMimeData(const QMimeData* source) {
    if (source == nullptr || source->formats().isEmpty()) {
        return;
    }
    if (source->text().size() <= kMaxPastedCharacters) {
        QPlainTextEdit::insertFromMimeData(source);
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
