#pragma once

#include <QFrame>
#include <QString>

class QAction;
class QBoxLayout;
class QLabel;
class QPlainTextEdit;
class QPushButton;
class QToolButton;

namespace swimscope::gui {

class GlyphLabel;

/// Inline message, similar to KMessageWidget. Its buttons follow the text, visibility and enabled
/// state of their actions. The banner is hidden while it has no message.
class Banner final : public QFrame {
    Q_OBJECT

public:
    /// Replay marks data that does not come from a live cluster.
    enum class Severity { Ok, Info, Warning, Error, Replay };
    Q_ENUM(Severity)

    /// All strings are plain text. A message without a title and text is empty.
    struct Message {
        Severity severity = Severity::Info;
        /// Shown in bold before the text.
        QString title{};
        QString text{};
        /// Collapsed until the user expands them.
        QString details{};
        /// If true, the user can hide the banner until the title or text changes.
        bool isDismissible = false;

        bool operator==(const Message&) const = default;
    };

    Banner(const QString& objectName, QWidget* parent);

    const Message& message() const { return m_message; }
    void setMessage(const Message& message);
    /// Adds a button and returns its action. The button's object name is `name` + "Button".
    QAction* addButton(const char* name, const QString& text);
    /// Adds a widget after the buttons that exist so far.
    void addWidget(QWidget* widget);
    /// A single line elides the text and omits the details.
    void setSingleLine(bool singleLine);
    bool isSingleLine() const;
    /// Returns the width of everything but the text, in pixels.
    int controlsWidth() const;
    /// Returns true if a single line of `lineWidth` pixels would show the whole message.
    bool fitsOnLine(int lineWidth) const;

Q_SIGNALS:
    void messageChanged();

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    void updateText();
    int textWidth() const;
    void setDetailsVisible(bool visible);
    /// Moves the buttons below the text if they would take more than a third of the width and make
    /// the text wrap.
    void arrangeButtons();

    Message m_message;
    GlyphLabel* m_glyph;
    QLabel* m_text;
    QPushButton* m_toggle;
    QPlainTextEdit* m_details;
    QToolButton* m_dismiss;
    QBoxLayout* m_buttons;
    QBoxLayout* m_body;
};

}  // namespace swimscope::gui
