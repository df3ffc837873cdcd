#pragma once

#include <QCoreApplication>
#include <QPlainTextEdit>
#include <functional>

namespace swimscope::gui {

/// Multi-line text editor. Use it for all editable text, because a QPlainTextEdit of Qt 6.4 crashes
/// if the user pastes from an empty clipboard, and blocks for seconds on a large paste.
class TextEditor final : public QPlainTextEdit {
    Q_DECLARE_TR_FUNCTIONS(TextEditor)

public:
    /// A longer paste or drop is refused with an error. Qt needs about 1 s and 65 MB to lay out a
    /// million characters.
    static constexpr int kMaxPastedCharacters = 250'000;

    explicit TextEditor(QWidget* parent = nullptr);

    /// Sets a sentence that follows the error about a paste that is too long.
    void setLongTextAdvice(const QString& advice) { m_longTextAdvice = advice; }

    /// If set, returns what the clipboard receives for a copy of the whole `text`.
    std::function<QString(const QString& text)> convertWholeCopy;
    /// If set, receives a paste that would replace the whole text. Returns true if it has done so.
    std::function<bool(const QString& text)> handleWholePaste;

protected:
    QMimeData* createMimeDataFromSelection() const override;
    void insertFromMimeData(const QMimeData* source) override;

private:
    bool isWholeTextSelected() const;

    QString m_longTextAdvice;
};

}  // namespace swimscope::gui
