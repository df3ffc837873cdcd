#pragma once

#include <QObject>
#include <optional>

#include "engine/diagnosis/endpoint/endpoint_diagnosis.h"

class QLabel;
class QLineEdit;
class QPushButton;

namespace swimscope::gui {

class ConnectionForm;
class DiagnosisPanel;

/// Tries a connection before it is made: the button for it, what goes on, and what was found, with
/// a way to the field that mends it. Its widgets stand where the dialog puts them.
class ConnectionCheck final : public QObject {
    Q_OBJECT

public:
    /// Reads `form`; both end with `parent`.
    ConnectionCheck(const ConnectionForm& form, QWidget* parent);
    DiagnosisPanel& panel() { return *m_panel; }
    QPushButton& button() { return *m_start; }
    QLabel& note() { return *m_note; }

    void showProgress(int done, int total);
    void showFindings(const diagnosis::EndpointDiagnoses& findings);
    void showError(const QString& message);
    /// What was found is no longer what stands in the form.
    void reset();
    /// Whether there is something to try.
    void updateButton();
    void retranslate();

Q_SIGNALS:
    void requested();
    void cancelled();
    /// To be scrolled to.
    void scrollRequested(QWidget* widget);

private:
    void endProgress();
    QLineEdit& fieldToFix() const;

    const ConnectionForm& m_form;
    DiagnosisPanel* m_panel;
    QPushButton* m_fixButton;
    QPushButton* m_stop;
    QPushButton* m_start;
    QLabel* m_note;
    std::optional<diagnosis::CauseCode> m_cause;
    bool m_running = false;
};

}  // namespace swimscope::gui
