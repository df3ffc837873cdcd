#pragma once

#include <QDialog>

class QPlainTextEdit;
class QPushButton;

namespace swimscope::gui {

/// Shows how the state of a message's recipients has changed since the send.
class EffectDialog final : public QDialog {
    Q_OBJECT

public:
    /// `subject` names the message and the checked nodes.
    EffectDialog(const QString& subject, QWidget* parent);
    void showPolling();
    void showResult(const QString& text);

Q_SIGNALS:
    void checkRequested();

private:
    QPlainTextEdit* m_result;
    QPushButton* m_again;
};

}  // namespace swimscope::gui
