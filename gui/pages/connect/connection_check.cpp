#include "gui/pages/connect/connection_check.h"

#include <QHBoxLayout>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QTimer>
#include <algorithm>
#include <iterator>
#include <utility>

#include "gui/models/common/engine_text.h"
#include "gui/pages/connect/connection_form.h"
#include "gui/pages/diagnosis_panel.h"
#include "gui/widgets/widget_kit.h"

namespace swimscope::gui {

ConnectionCheck::ConnectionCheck(const ConnectionForm& form, QWidget* parent)
    : QObject(parent), m_form(form) {
    m_panel = new DiagnosisPanel(parent);
    m_fixButton = makeButton(m_panel, QStringLiteral("fixButton"));
    m_stop = makeButton(m_panel, QStringLiteral("stopTestButton"));
    m_panel->actions().addWidget(m_fixButton);
    m_panel->actions().addWidget(m_stop);
    m_panel->hide();
    m_start = makeButton(parent, QStringLiteral("testButton"), nullptr, QStringLiteral("diagnose"));
    m_note = makeLabel(parent, QStringLiteral("testNote"), TypeRole::Small, "secondary");
    m_note->setWordWrap(true);
    connect(m_start, &QPushButton::clicked, this, [this] {
        m_running = true;
        Q_EMIT requested();
    });
    connect(m_stop, &QPushButton::clicked, this, &ConnectionCheck::reset);
    connect(m_fixButton, &QPushButton::clicked, this, [this] {
        QLineEdit& field = fieldToFix();
        field.setFocus();
        field.selectAll();
        Q_EMIT scrollRequested(&field);
    });
}

void ConnectionCheck::showProgress(int done, int total) {
    m_running = true;
    m_panel->showProgress(total < 2
                              ? tr("Testing connection…")
                              : tr("Testing connection (%1 of %2 seeds)…").arg(done).arg(total));
    m_fixButton->hide();
    m_stop->show();
    m_note->clear();
    m_panel->show();
    // Disabling the focused test button would move the focus to the button that closes the dialog.
    if (m_start->window()->focusWidget() == m_start) {
        m_stop->setFocus();
    }
    updateButton();
}

void ConnectionCheck::showFindings(const diagnosis::EndpointDiagnoses& findings) {
    endProgress();
    if (findings.empty()) {
        return;
    }
    const diagnosis::EndpointDiagnosis& worst = diagnosis::worstDiagnosis(findings);
    m_cause = worst.cause;
    // One healthy seed is enough to connect, so it determines the result. Failed seeds are listed
    // below the result.
    diagnosis::EndpointDiagnoses good;
    std::copy_if(findings.begin(), findings.end(), std::back_inserter(good),
                 [](const auto& finding) { return finding.healthy(); });
    m_panel->showFinding(good.empty() ? worst : diagnosis::worstDiagnosis(good));
    const auto answering = std::count_if(findings.begin(), findings.end(),
                                         [](const auto& finding) { return finding.responds; });
    QStringList notes;
    if (findings.size() > 1) {
        notes += tr("%1 of %2 seeds responded").arg(answering).arg(findings.size());
    }
    for (const diagnosis::EndpointDiagnosis& finding : findings) {
        if (!good.empty() && !finding.healthy()) {
            notes += engineText(finding.text);
        }
    }
    m_note->setText(notes.join(QLatin1Char('\n')));
    const QLineEdit& field = fieldToFix();
    const bool keys = &field == &m_form.edit(ConnectionForm::Field::Keys);
    m_fixButton->setText(keys ? tr("Edit keys")
                         : &field == &m_form.edit(ConnectionForm::Field::Label)
                             ? tr("Edit label")
                             : tr("Edit address"));
    m_fixButton->setAccessibleName(m_fixButton->text());
    m_fixButton->setVisible(!worst.responds || keys);
    m_panel->show();
    // Defer scrolling until the layout has positioned the panel.
    QTimer::singleShot(0, m_panel, [this] { Q_EMIT scrollRequested(m_panel); });
}

void ConnectionCheck::showError(const QString& message) {
    endProgress();
    m_fixButton->hide();
    m_panel->showError(message);
    m_panel->show();
}

void ConnectionCheck::endProgress() {
    m_running = false;
    updateButton();
    if (m_stop->window()->focusWidget() == m_stop) {
        m_start->setFocus();
    }
    m_stop->hide();
}

void ConnectionCheck::reset() {
    const bool wasRunning = m_running;
    endProgress();
    m_panel->hide();
    m_note->clear();
    if (wasRunning) {
        Q_EMIT cancelled();
    }
}

void ConnectionCheck::updateButton() {
    const QString reason = m_running                             ? tr("A test is in progress")
                           : !m_form.validationError().isEmpty() ? m_form.validationError()
                           : m_form.settings().seeds.isEmpty() ? tr("Enter a seed address to test")
                                                               : QString();
    // The note shows why the test button is disabled. Update it if there is a reason now, or if it
    // still shows an earlier reason.
    const bool updateNote = !reason.isEmpty() || m_note->text() == m_start->toolTip();
    m_start->setEnabled(reason.isEmpty());
    m_start->setToolTip(reason.isEmpty() ? tr("Test each seed without joining the cluster")
                                         : reason);
    m_start->setAccessibleDescription(m_start->toolTip());
    if (!m_running && updateNote) {
        m_note->setText(reason);
    }
}

QLineEdit& ConnectionCheck::fieldToFix() const {
    using diagnosis::CauseCode;
    for (const CauseCode keys : {CauseCode::NoKey, CauseCode::WrongKey, CauseCode::KeyOrder,
                                 CauseCode::NotEncrypted, CauseCode::PartlyEncrypted}) {
        if (m_cause == keys) {
            return m_form.edit(ConnectionForm::Field::Keys);
        }
    }
    return m_form.edit(m_cause == CauseCode::Label ? ConnectionForm::Field::Label
                                                   : ConnectionForm::Field::Seeds);
}

void ConnectionCheck::retranslate() {
    m_start->setText(tr("Test connection"));
    m_start->setAccessibleName(m_start->text());
    m_stop->setText(tr("Cancel"));
    m_stop->setAccessibleName(tr("Cancel test"));
}

}  // namespace swimscope::gui

#include "moc_connection_check.cpp"
