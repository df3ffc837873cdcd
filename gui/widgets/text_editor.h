#pragma once

#include <QMimeData>
#include <QPlainTextEdit>

namespace swimscope::gui {

/// Multi-line text editor. Use it for all editable text, because a QPlainTextEdit of Qt 6.4 crashes
/// if the user pastes from an empty clipboard.
class TextEditor final : public QPlainTextEdit {
public:
    explicit TextEditor(QWidget* parent = nullptr) : QPlainTextEdit(parent) {
        // Wrapping at word boundaries takes quadratic time in a long line without spaces.
        setWordWrapMode(QTextOption::WrapAnywhere);
    }

protected:
    void insertFromMimeData(const QMimeData* source) override {
        if (source != nullptr && !source->formats().isEmpty()) {
            QPlainTextEdit::insertFromMimeData(source);
        }
    }
};

}  // namespace swimscope::gui
