#include "gui/lab/panels/fault_buttons.h"

#include <QMenu>
#include <QPushButton>
#include <QToolButton>
#include <utility>

#include "gui/lab/panels/fault_menu.h"
#include "gui/models/lab/lab_model.h"
#include "gui/widgets/widget_kit.h"

namespace swimscope::gui {

FaultButtons::FaultButtons(LabModel& model, QWidget* parent) : QWidget(parent), m_model(model) {
    m_menu = makeWidget<QMenu>(this, QStringLiteral("nodeFaultMenu"));
    m_first = makeButton(this, QStringLiteral("nodeFirstFault"));
    m_second = makeButton(this, QStringLiteral("nodeSecondFault"));
    m_cut = makeButton(this, QStringLiteral("nodeCut"), nullptr, QStringLiteral("cut-link"));
    m_cut->setText(tr("Cut…"));
    m_cut->setAccessibleName(tr("Cut link"));
    QToolButton* more = makeIconButton(this, QStringLiteral("nodeMore"), QStringLiteral("more"));
    auto* row = makeRowLayout(this, {}, {.spacing = 6});
    for (QPushButton* button : {m_first, m_second, m_cut}) {
        button->setIconSize({16, 16});
        row->addWidget(button, 1);
    }
    row->addWidget(more);
    m_second->hide();
    connect(m_first, &QPushButton::clicked, this, [this] { m_firstSpec.handler(); });
    connect(m_second, &QPushButton::clicked, this, [this] { m_secondSpec.handler(); });
    connect(m_cut, &QPushButton::clicked, this, [this] { openMenu(*m_cut, "faultCut"); });
    connect(more, &QToolButton::clicked, this, [this, more] { openMenu(*more, nullptr); });
    more->setToolTip(tr("More actions"));
    more->setAccessibleName(tr("More actions"));
}

void FaultButtons::showNode(const sim::LabNode* node) {
    setVisible(node != nullptr);
    if (node != nullptr) {
        configureButton(*m_first, m_firstSpec, primaryAction(*node));
        configureButton(*m_second, m_secondSpec, secondaryAction(*node));
        m_cut->setVisible(!isProcessStopped(*node));
    }
}

FaultButtons::ButtonSpec FaultButtons::primaryAction(const sim::LabNode& node) {
    if (isProcessStopped(node)) {
        return makeFaultAction(ProcessFault::Restart, tr("Restart"), QStringLiteral("restart"));
    }
    if (node.truth == sim::HostStatus::Paused) {
        return makeFaultAction(ProcessFault::Resume, tr("Resume"), QStringLiteral("run"));
    }
    if (node.truth == sim::HostStatus::Isolated || node.truth == sim::HostStatus::Slow) {
        return {tr("Heal"),
                tr("Restore all links and clear all partitions, slowdowns and suspensions"),
                QStringLiteral("connectivity"), [this] { m_model.requestFault(sim::Heal{}); }};
    }
    return makeFaultAction(ProcessFault::Pause, tr("Suspend"), QStringLiteral("pause"));
}

FaultButtons::ButtonSpec FaultButtons::secondaryAction(const sim::LabNode& node) {
    return isProcessStopped(node)
               ? ButtonSpec{}
               : makeFaultAction(ProcessFault::Kill, tr("Kill"), QStringLiteral("kill"));
}

FaultButtons::ButtonSpec FaultButtons::makeFaultAction(ProcessFault::Kind fault,
                                                       const QString& text,
                                                       const QString& iconName) {
    const QString disabledReason =
        ProcessFault::unavailableReason(fault, m_model, m_model.currentHost());
    if (!disabledReason.isEmpty()) {
        return {text, disabledReason, iconName, {}};
    }
    return {text, {}, iconName, [this, fault] {
                for (const sim::HostId host : m_model.selection()) {
                    if (ProcessFault::unavailableReason(fault, m_model, host).isEmpty()) {
                        m_model.requestFault(ProcessFault::make(fault, host));
                    }
                }
            }};
}

void FaultButtons::configureButton(QPushButton& button, ButtonSpec& current, ButtonSpec spec) {
    // Skip an unchanged button, because reconfiguring a button during a click would lose the click.
    if (spec.text == current.text && spec.tip == current.tip) {
        return;
    }
    button.setVisible(!spec.text.isEmpty());
    button.setText(spec.text);
    button.setAccessibleName(spec.text);
    button.setIcon(icon(spec.iconName));
    button.setEnabled(static_cast<bool>(spec.handler));
    button.setToolTip(spec.tip);
    button.setAccessibleDescription(spec.tip);
    current = std::move(spec);
}

void FaultButtons::openMenu(QWidget& below, const char* submenu) {
    fillFaultMenu(*m_menu, m_model);
    QMenu* menu = submenu == nullptr ? m_menu : m_menu->findChild<QMenu*>(QLatin1String(submenu));
    menu->popup(below.mapToGlobal(QPoint(0, below.height() + 2)));
}

}  // namespace swimscope::gui

#include "moc_fault_buttons.cpp"
