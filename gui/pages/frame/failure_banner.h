#pragma once

#include <QWidget>

#include "engine/base/phrase.h"

class QPushButton;
class QScrollArea;
class QToolButton;

namespace swimscope::gui {

class SessionStatus;
class DiagnosisPanel;

/// Banner above the page that explains a connection failure: the diagnosis, its evidence, the
/// suggested fix and action buttons. It hides itself once the connection works.
class FailureBanner final : public QWidget {
    Q_OBJECT

public:
    explicit FailureBanner(const SessionStatus& status, QWidget* parent = nullptr);
    /// Sets whether a connection diagnosis is running.
    void setDiagnosing(bool diagnosing);

Q_SIGNALS:
    void retryRequested();
    void diagnoseRequested();
    void connectRequested();

private:
    void refresh();

    const SessionStatus& m_status;
    DiagnosisPanel* m_panel;
    QScrollArea* m_scroll;
    QPushButton* m_retry;
    QPushButton* m_diagnose;
    QPushButton* m_connect;
    QToolButton* m_dismiss;
    base::Phrase m_dismissed;
    bool m_diagnosing = false;
};

}  // namespace swimscope::gui
