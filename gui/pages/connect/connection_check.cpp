#include "gui/pages/connect/connection_check.h"

#include <QAction>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QTimer>
#include <algorithm>

#include "gui/models/common/engine_text.h"
#include "gui/pages/connect/diagnosis_message.h"
#include "gui/widgets/disabled_reason.h"
#include "gui/widgets/widget_kit.h"

namespace swimscope::gui {

ConnectionCheck::ConnectionCheck(const ConnectionForm& form, QWidget* parent)
    : QObject(parent), m_form(form) {
    m_panel = new Banner(QStringLiteral("testBanner"), parent);
    m_fix = m_panel->addButton("fix", {});
    m_stopButton = makeButton(m_panel, QStringLiteral("stopTestButton"));
    m_stopButton->setText(tr("Cancel"));
    m_stopButton->setAccessibleName(tr("Cancel test"));
    m_panel->addWidget(m_stopButton);
    m_testButton =
        makeButton(parent, QStringLiteral("testButton"), nullptr, QStringLiteral("diagnose"));
    m_testButton->setText(tr("Test connection"));
    m_statusLabel = makeParagraph(parent, QStringLiteral("testNote"), FontRole::Small, "secondary");
    connect(m_testButton, &QPushButton::clicked, this, [this] {
        m_running = true;
        Q_EMIT testRequested();
    });
    connect(m_stopButton, &QPushButton::clicked, this, &ConnectionCheck::reset);
    connect(m_fix, &QAction::triggered, this, [this] {
        QLineEdit& field = m_form.lineEdit(m_faultyField);
        field.setFocus();
        field.selectAll();
        Q_EMIT scrollRequested(&field);
    });
}

void ConnectionCheck::showProgress(int done, int total) {
    m_running = true;
    m_panel->setMessage(
        {.title = total < 2 ? tr("Testing connection…")
                            : tr("Testing connection (%1 of %2 seeds)…").arg(done).arg(total)});
    m_fix->setVisible(false);
    m_stopButton->show();
    // Move the focus to the stop button before the test button is disabled. Otherwise Qt would move
    // the focus to the button that closes the dialog.
    if (m_testButton->window()->focusWidget() == m_testButton) {
        m_stopButton->setFocus();
    }
    updateButton();
}

void ConnectionCheck::showConnecting(const QString& text) {
    m_panel->setMessage({.title = tr("Testing connection…"), .text = text});
    scrollToPanel();
}

void ConnectionCheck::showDiagnoses(const diagnosis::EndpointDiagnoses& findings) {
    endProgress();
    if (findings.empty()) {
        return;
    }
    const diagnosis::EndpointDiagnosis& worst = diagnosis::worstDiagnosis(findings);
    const ConnectionSettings settings = m_form.settings();
    m_faultyField = findFaultyField(worst, settings);
    // One healthy seed is enough to connect. If there is one, show a healthy seed's diagnosis as
    // the result and list the failed seeds below it.
    diagnosis::EndpointDiagnoses good;
    QStringList notes;
    for (diagnosis::EndpointDiagnosis finding : findings) {
        // The dskit transport prevents only joining, so it is not a problem in Observe mode.
        if (finding.cause == diagnosis::CauseCode::OtherTransport && finding.responds &&
            settings.mode != AccessMode::Join) {
            finding.cause.reset();
            finding.advice = base::Phrase();
        }
        if (finding.isHealthy()) {
            good.push_back(finding);
        } else {
            notes += translatePhrase(finding.text);
        }
    }
    if (good.empty()) {
        notes.clear();
    }
    m_panel->setMessage(
        makeDiagnosisMessage(good.empty() ? worst : diagnosis::worstDiagnosis(good)));
    const auto answering = std::count_if(findings.begin(), findings.end(),
                                         [](const auto& finding) { return finding.responds; });
    if (findings.size() > 1) {
        const QString summary = settings.kube() ? tr("%1 of %2 sampled pods responded")
                                                : tr("%1 of %2 seeds responded");
        notes.prepend(summary.arg(answering).arg(findings.size()));
    }
    m_resultNotes = notes.join(QLatin1Char('\n'));
    updateButton();
    if (m_faultyField == ConnectionForm::Field::Keys) {
        m_fix->setText(tr("Edit keys"));
    } else {
        m_fix->setText(m_faultyField == ConnectionForm::Field::Label ? tr("Edit label")
                                                                     : tr("Edit address"));
    }
    m_fix->setVisible(!worst.responds || m_faultyField == ConnectionForm::Field::Keys);
    scrollToPanel();
}

void ConnectionCheck::scrollToPanel() {
    // Defer scrolling until the layout has positioned the panel.
    QTimer::singleShot(0, m_panel, [this] { Q_EMIT scrollRequested(m_panel); });
}

void ConnectionCheck::showError(const QString& message) {
    endProgress();
    m_fix->setVisible(false);
    m_panel->setMessage({Banner::Severity::Error, message});
    scrollToPanel();
}

void ConnectionCheck::endProgress() {
    m_running = false;
    m_resultNotes.clear();
    updateButton();
    if (m_stopButton->window()->focusWidget() == m_stopButton) {
        m_testButton->setFocus();
    }
    m_stopButton->hide();
}

void ConnectionCheck::reset() {
    const bool wasRunning = m_running;
    endProgress();
    m_panel->setMessage({});
    if (wasRunning) {
        Q_EMIT testCancelled();
    }
}

void ConnectionCheck::updateButton() {
    QString reason = m_running ? tr("A test is in progress") : m_form.validationError();
    if (reason.isEmpty() && m_form.settings().attach()) {
        reason = tr("A connection to a service cannot be tested");
    } else if (reason.isEmpty() && !m_form.settings().hasSeeds()) {
        reason = tr("Enter a seed address to test");
    }
    m_testButton->setEnabled(reason.isEmpty());
    m_testButton->setToolTip(reason.isEmpty() ? tr("Test each seed without joining the cluster")
                                              : reason);
    m_testButton->setAccessibleDescription(m_testButton->toolTip());
    m_statusLabel->setText(m_running ? QString() : firstReason({reason, m_resultNotes}));
}

}  // namespace swimscope::gui

#include "moc_connection_check.cpp"
