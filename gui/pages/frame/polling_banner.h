#pragma once

#include <QFrame>
#include <QTimer>

class QLabel;
class QPushButton;

namespace swimscope::gui {

class SessionStatus;

/// Banner above the page while polling is paused or skips nodes, with the action that ends the
/// condition. It cannot be dismissed, because the data on the page is incomplete until then.
class PollingBanner final : public QFrame {
    Q_OBJECT

public:
    explicit PollingBanner(const SessionStatus& status, QWidget* parent = nullptr);

Q_SIGNALS:
    void resumeRequested();
    /// Emitted to poll the nodes outside the seeds' subnets too.
    void includeSkippedRequested();

private:
    void refresh();
    QString pausedText() const;

    const SessionStatus& m_status;
    QLabel* m_text;
    QPushButton* m_action;
    /// Updates the age of the data while polling is paused.
    QTimer m_ageTimer;
};

}  // namespace swimscope::gui
