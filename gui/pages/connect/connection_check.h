#pragma once

#include <QObject>

#include "engine/monitor/diagnosis/endpoint_diagnosis.h"
#include "gui/pages/connect/connection_form.h"

class QAction;
class QLabel;
class QPushButton;

namespace swimscope::gui {

class Banner;

/// Owns the widgets of the connection test: the test button, the progress and result panel, and a
/// button that jumps to the field to correct. The dialog places these widgets in its layout.
class ConnectionCheck final : public QObject {
    Q_OBJECT

public:
    /// Reads the settings from `form`, which must live as long as `parent`.
    ConnectionCheck(const ConnectionForm& form, QWidget* parent);
    Banner& panel() { return *m_panel; }
    QPushButton& testButton() { return *m_testButton; }
    QLabel& statusLabel() { return *m_statusLabel; }

    void showProgress(int done, int total);
    void showConnecting(const QString& text);
    void showDiagnoses(const diagnosis::EndpointDiagnoses& findings);
    void showError(const QString& message);
    /// Cancels a running test and clears the result. Called when the result no longer matches the
    /// form.
    void reset();
    /// Enables the test button if the form can be tested; otherwise shows the reason.
    void updateButton();

Q_SIGNALS:
    void testRequested();
    void testCancelled();
    /// Emitted when `widget` should be scrolled into view.
    void scrollRequested(QWidget* widget);

private:
    void scrollToPanel();
    void endProgress();

    const ConnectionForm& m_form;
    Banner* m_panel;
    QAction* m_fix;
    QPushButton* m_stopButton;
    QPushButton* m_testButton;
    QLabel* m_statusLabel;
    ConnectionForm::Field m_faultyField = ConnectionForm::Field::Seeds;
    /// The seeds that responded or failed in the last test, for the status label.
    QString m_resultNotes;
    bool m_running = false;
};

}  // namespace swimscope::gui
