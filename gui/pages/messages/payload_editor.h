#pragma once

#include <QFrame>
#include <optional>

class QLabel;
class QPlainTextEdit;
class QToolButton;

namespace swimscope::gui {

/// Parses pairs of hexadecimal digits, ignoring spaces between them. Returns nullopt for any other
/// input.
std::optional<QByteArray> parseHex(const QString& text);

/// Editor for a payload from text, hexadecimal digits or a file, with a line for an error. The
/// typed text is kept while a file is selected.
class PayloadEditor final : public QFrame {
    Q_OBJECT

public:
    explicit PayloadEditor(QWidget* parent);
    QPlainTextEdit& textEdit() const { return *m_text; }
    /// Returns the Text, Hex and File buttons, which the parent adds to its layout.
    const QList<QToolButton*>& formatButtons() const { return m_format; }
    bool isText() const;
    /// Returns the payload, or nullopt if the input is invalid. inputError() then gives the reason.
    std::optional<QByteArray> payload() const;
    QString inputError() const;
    void setPayload(const QByteArray& bytes);
    /// Reads the payload from a regular file. Later changes of the file have no effect.
    void loadFile(const QString& path);
    /// Shows `text` below the payload. `highlighted` selects the error color.
    void setError(const QString& text, bool highlighted);

Q_SIGNALS:
    void changed();

private:
    enum Format { Text, Hex, File };

    void chooseFile();
    void refresh();

    QPlainTextEdit* m_text;
    QLabel* m_fileLabel;
    QList<QToolButton*> m_format;
    QLabel* m_errorLabel;
    /// The format to restore if the user cancels the file dialog.
    Format m_lastFormat = Text;
    QString m_fileName;
    QByteArray m_fileContent;
    QString m_fileError;
};

}  // namespace swimscope::gui
