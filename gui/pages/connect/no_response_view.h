#pragma once

#include <QFrame>
#include <optional>

#include "gui/pages/connect/connection_form.h"
#include "gui/widgets/banner.h"

class QAction;
class QBoxLayout;
class QLabel;
class QLineEdit;
class QPlainTextEdit;
class QPushButton;

namespace swimscope::gui {

class GlyphLabel;

/// Replaces the pages while no node has responded. It has one centered explanation, the field that
/// needs a correction, and the buttons of the connection banner.
class NoResponseView final : public QFrame {
    Q_OBJECT

public:
    explicit NoResponseView(QWidget* parent = nullptr);

    const Banner::Message& message() const { return m_message; }
    /// `isRetrying` adds a note that the user does not need to retry.
    void setMessage(const Banner::Message& message, bool isRetrying);

    std::optional<ConnectionForm::Field> editedField() const { return m_editedField; }
    /// Shows the value of `field` in `settings` for editing, or hides the editor. Keeps the user's
    /// input if the field is already shown.
    void setEditedField(std::optional<ConnectionForm::Field> field,
                        const ConnectionSettings& settings);
    bool isEdited() const;
    /// Writes the user's input to `settings`. Returns an error message if the input is invalid.
    QString applyEdit(ConnectionSettings& settings) const;
    void setEditInvalid(bool isInvalid);
    void focusEditor();

    /// Adds a button that follows the text, visibility and enabled state of `action`. The first
    /// button is beside the editor. The object name is "noResponse" + `name`.
    void addButton(const char* name, QAction& action);

Q_SIGNALS:
    void edited();
    void retryRequested();

private:
    void setDetailsVisible(bool visible);

    Banner::Message m_message;
    std::optional<ConnectionForm::Field> m_editedField;
    GlyphLabel* m_glyph;
    QLabel* m_title;
    QLabel* m_text;
    QLineEdit* m_editor;
    QLabel* m_retryNote;
    QPushButton* m_toggle;
    QPlainTextEdit* m_details;
    QBoxLayout* m_editorRow;
    QBoxLayout* m_buttonRow;
};

}  // namespace swimscope::gui
