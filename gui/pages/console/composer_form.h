#pragma once

#include <QWidget>

class QBoxLayout;
class QComboBox;
class QPushButton;

namespace swimscope::gui {

class PayloadEditor;

/// Lays out the fields of a MessageComposer, with the buttons beside the payload. The address and
/// the payload share one row, and wrap if the payload would be too narrow or is a document.
class ComposerForm final : public QWidget {
    Q_OBJECT

public:
    /// The form becomes the parent of these widgets.
    struct Fields {
        QComboBox* delivery;
        QWidget* recipients;
        QWidget* name;
        PayloadEditor* editor;
    };

    ComposerForm(const Fields& fields, QWidget* parent);

    bool isExpanded() const;
    /// Checked while the row of options is shown.
    QPushButton& optionsButton() const { return *m_showOptions; }
    QPushButton& savedMessagesButton() const { return *m_showSaved; }
    /// The button is hidden until the owner shows it.
    QPushButton& newMessageButton() const { return *m_newMessage; }
    void expand();
    /// Call this after a field has changed its visibility or its content.
    void updateWrapping();

Q_SIGNALS:
    /// Emitted when the editor is expanded or collapsed, or the options are shown or hidden.
    void toggled(bool isOpened);

private:
    void makeButtons();
    void refreshPlaceholder();

    QComboBox* m_delivery;
    PayloadEditor* m_editor;
    QPushButton* m_expand = nullptr;
    QPushButton* m_newMessage = nullptr;
    QPushButton* m_showSaved = nullptr;
    QPushButton* m_showOptions = nullptr;
    QBoxLayout* m_addressRow = nullptr;
    QBoxLayout* m_payloadRow = nullptr;
    /// Contains the two rows, side by side or one above the other.
    QBoxLayout* m_rows = nullptr;
};

}  // namespace swimscope::gui
