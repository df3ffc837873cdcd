#include "gui/views/connection_check.h"

#include <QHBoxLayout>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QTimer>
#include <algorithm>
#include <iterator>
#include <utility>

#include "gui/models/engine_text.h"
#include "gui/views/connection_form.h"
#include "gui/views/verdict_panel.h"
#include "gui/views/widget_kit.h"

namespace swimscope::gui {

ConnectionCheck::ConnectionCheck(const ConnectionForm& form, QWidget* parent)
    : QObject(parent), m_form(form) {
    m_panel = new VerdictPanel(parent);
    m_mend = makeButton(m_panel, QStringLiteral("fixButton"));
    m_stop = makeButton(m_panel, QStringLiteral("stopTestButton"));
    m_panel->actions().addWidget(m_mend);
    m_panel->actions().addWidget(m_stop);
    m_panel->hide();
    m_start = makeButton(parent, QStringLiteral("testButton"), nullptr, QStringLiteral("diagnose"));
    m_note = makeLabel(parent, QStringLiteral("testNote"), TypeRole::Small, "secondary");
    m_note->setWordWrap(true);
    connect(m_start, &QPushButton::clicked, this, [this] {
        m_runs = true;
        Q_EMIT requested();
    });
    connect(m_stop, &QPushButton::clicked, this, &ConnectionCheck::end);
    connect(m_mend, &QPushButton::clicked, this, [this] {
        QLineEdit& field = fieldToMend();
        field.setFocus();
        field.selectAll();
        Q_EMIT pointsAt(&field);
    });
}

void ConnectionCheck::showProgress(int done, int all) {
    m_runs = true;
    m_panel->showProgress(all < 2
                              ? tr("Testing the connection…")
                              : tr("Testing the connection: %1 of %2 seeds…").arg(done).arg(all));
    m_mend->hide();
    m_stop->show();
    m_note->clear();
    m_panel->show();
    // A button that goes off would hand the keyboard on to the one that leaves the dialog.
    if (m_start->window()->focusWidget() == m_start) {
        m_stop->setFocus();
    }
    judge();
}

void ConnectionCheck::showFindings(const diagnosis::ContactFindings& findings) {
    endProgress();
    if (findings.empty()) {
        return;
    }
    const diagnosis::ContactFinding& worst = diagnosis::worstOf(findings);
    m_cause = worst.cause;
    // One good seed is enough, so it is what the test says, and the others stand below.
    diagnosis::ContactFindings good;
    std::copy_if(findings.begin(), findings.end(), std::back_inserter(good),
                 [](const auto& finding) { return finding.healthy(); });
    m_panel->showFinding(good.empty() ? worst : diagnosis::worstOf(good));
    const auto answering = std::count_if(findings.begin(), findings.end(),
                                         [](const auto& finding) { return finding.answers; });
    QStringList notes;
    if (findings.size() > 1) {
        notes += tr("%1 of %2 seeds answer").arg(answering).arg(findings.size());
    }
    for (const diagnosis::ContactFinding& finding : findings) {
        if (!good.empty() && !finding.healthy()) {
            notes += engineText(finding.text);
        }
    }
    m_note->setText(notes.join(QLatin1Char('\n')));
    const QLineEdit& field = fieldToMend();
    const bool keys = &field == &m_form.edit(ConnectionForm::Field::Keys);
    m_mend->setText(keys ? tr("Go to the keys")
                    : &field == &m_form.edit(ConnectionForm::Field::Label)
                        ? tr("Go to the label")
                        : tr("Go to the address"));
    m_mend->setAccessibleName(m_mend->text());
    m_mend->setVisible(!worst.answers || keys);
    m_panel->show();
    // The layout has to know of the panel before it can be brought into sight.
    QTimer::singleShot(0, m_panel, [this] { Q_EMIT pointsAt(m_panel); });
}

void ConnectionCheck::showError(const QString& sentence) {
    endProgress();
    m_mend->hide();
    m_panel->showError(sentence);
    m_panel->show();
}

void ConnectionCheck::endProgress() {
    m_runs = false;
    judge();
    if (m_stop->window()->focusWidget() == m_stop) {
        m_start->setFocus();
    }
    m_stop->hide();
}

void ConnectionCheck::end() {
    const bool ran = m_runs;
    endProgress();
    m_panel->hide();
    m_note->clear();
    if (ran) {
        Q_EMIT cancelled();
    }
}

void ConnectionCheck::judge() {
    const QString reason = m_runs                              ? tr("A test is under way")
                           : !m_form.problem().isEmpty()       ? m_form.problem()
                           : m_form.settings().seeds.isEmpty() ? tr("There is no address to test")
                                                               : QString();
    // A reason that holds no more is not said on.
    const bool explains = !reason.isEmpty() || m_note->text() == m_start->toolTip();
    m_start->setEnabled(reason.isEmpty());
    m_start->setToolTip(reason.isEmpty() ? tr("Reads from each seed; nothing is announced")
                                         : reason);
    m_start->setAccessibleDescription(m_start->toolTip());
    if (!m_runs && explains) {
        m_note->setText(reason);
    }
}

QLineEdit& ConnectionCheck::fieldToMend() const {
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
    m_stop->setAccessibleName(tr("Cancel the test"));
}

}  // namespace swimscope::gui

#include "moc_connection_check.cpp"
