#pragma once

#include <QDialog>
#include <QString>

class QLabel;
class QLineEdit;
class QPushButton;

namespace swimscope::gui {

/// What is to be decided before it is done.
struct Confirmation {
    QString title;
    /// What will happen, in one sentence.
    QString message;
    QString detail;
    /// The verb on the button that does it.
    QString confirmLabel;
    /// Not empty: this has to be typed first.
    QString requiredInput;
};

/// Asks before something that cannot be taken back.
class ConfirmDialog final : public QDialog {
    Q_OBJECT

public:
    explicit ConfirmDialog(const Confirmation& question, QWidget* parent = nullptr);
    /// True when it shall be done.
    static bool confirm(const Confirmation& question, QWidget* parent);

private:
    QPushButton* m_confirmButton;
    QLineEdit* m_input = nullptr;
};

}  // namespace swimscope::gui
