#pragma once

#include <QWidget>

#include "engine/base/phrase.h"

class QPushButton;
class QScrollArea;
class QToolButton;

namespace swimscope::gui {

class SessionStatus;
class DiagnosisPanel;

/// Why a contact fails, above the view: the doctor's sentence, its evidence, the fix, and what one
/// can do about it. Goes by itself when the contact works.
class FailureBanner final : public QWidget {
    Q_OBJECT

public:
    explicit FailureBanner(const SessionStatus& status, QWidget* parent = nullptr);
    /// The doctor is at work.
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
