#pragma once

#include <QMimeData>
#include <QPlainTextEdit>

namespace swimscope::gui {

/// Multi-line text editor. Use it for all editable text, because a QPlainTextEdit of Qt 6.4 crashes
/// if the user pastes from an empty clipboard.
class TextEditor final : public QPlainTextEdit {
public:
    using QPlainTextEdit::QPlainTextEdit;

protected:
    void insertFromMimeData(const QMimeData* source) override {
        if (source != nullptr && !source->formats().isEmpty()) {
            QPlainTextEdit::insertFromMimeData(source);
        }
    }
};

}  // namespace swimscope::gui
