#pragma once

#include <QDialog>
#include <QString>

class QLineEdit;
class QPushButton;
class QVBoxLayout;

namespace swimscope::gui {

/// Contents of a confirmation dialog.
struct Confirmation {
    QString title;
    /// One sentence that describes what will happen.
    QString message;
    QString detail;
    /// Label of the confirm button; should be a verb. If empty, the dialog has only a Close button.
    QString confirmLabel;
    /// If not empty, the user must type this text to enable the confirm button.
    QString requiredInput;
    /// A shell command to show in full below the message, or an empty string.
    QString command = {};
    /// Label of the other button. If empty, it is Cancel.
    QString cancelLabel = {};
    /// Adds a password field, whose text ConfirmDialog::input() returns.
    bool asksForSecret = false;
    /// Secondary text below `detail`. If not empty, `detail` has the primary text color.
    QString footnote = {};
    /// Label of a harmless alternative, which becomes the default. It ends the dialog with
    /// ConfirmDialog::kAlternativeResult.
    QString alternativeLabel = {};
    /// If true, the confirm button is red, unless the dialog asks for a password.
    bool isDangerous = true;
};

/// Asks the user to confirm an irreversible action or to enter a password, or reports an error.
class ConfirmDialog : public QDialog {
    Q_OBJECT

public:
    static constexpr int kAlternativeResult = Accepted + 1;

    explicit ConfirmDialog(const Confirmation& question, QWidget* parent = nullptr);
    /// Shows the dialog modally and returns true if the user confirms.
    static bool confirm(const Confirmation& question, QWidget* parent);
    /// Shows an error modally. `title` names the failed action, and `reason` is plain text.
    static void showError(QWidget& parent, const QString& title, const QString& reason);
    QString input() const;

protected:
    /// Adds a widget below the detail text.
    void addForm(QWidget* form);
    /// Lets the next Enter confirm. Does nothing while the confirm button is disabled.
    void focusConfirmButton();
    /// Disables the confirm button unless `reason` is empty.
    void setBlockReason(const QString& reason);

private:
    void addAlternative(QLayout& footer, const QString& label);
    void updateConfirmButton();

    QString m_requiredInput;
    QString m_blockReason;
    QVBoxLayout* m_textLayout;
    QPushButton* m_confirmButton;
    QLineEdit* m_input = nullptr;
};

}  // namespace swimscope::gui
