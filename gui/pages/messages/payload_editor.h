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

/// Editor for a text or hexadecimal payload, with a status line for an error and the message size.
class PayloadEditor final : public QFrame {
    Q_OBJECT

public:
    explicit PayloadEditor(QWidget* parent);
    QPlainTextEdit& textEdit() const { return *m_text; }
    /// Returns the Text and Hex buttons, which the parent adds to its layout.
    const QList<QToolButton*>& formatButtons() const { return m_format; }
    bool isHex() const;
    /// Returns the payload, or nullopt for invalid hexadecimal input.
    std::optional<QByteArray> payload() const;
    void setPayload(const QByteArray& bytes);
    /// These set the two parts of the status line. `highlighted` selects the error color.
    void setError(const QString& text, bool highlighted);
    void setSize(const QString& text, bool highlighted);

Q_SIGNALS:
    void changed();

private:
    QPlainTextEdit* m_text;
    QList<QToolButton*> m_format;
    QLabel* m_errorLabel;
    QLabel* m_size;
};

}  // namespace swimscope::gui
