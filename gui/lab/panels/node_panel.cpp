#include "gui/lab/panels/node_panel.h"

#include <QFrame>
#include <QHBoxLayout>
#include <QLabel>
#include <QMenu>
#include <QPushButton>
#include <QToolButton>
#include <QVBoxLayout>

#include "gui/lab/map/map_text.h"
#include "gui/lab/panels/deadline_card.h"
#include "gui/lab/panels/decision_list.h"
#include "gui/lab/panels/fault_formatter.h"
#include "gui/lab/panels/fault_menu.h"
#include "gui/lab/panels/refresh_throttle.h"
#include "gui/models/common/text_format.h"
#include "gui/models/lab/lab_model.h"
#include "gui/widgets/style/state_glyph.h"
#include "gui/widgets/style/zoom.h"
#include "gui/widgets/widget_kit.h"

namespace swimscope::gui {

namespace {

constexpr int kNameGlyph = 16;

const char* severityForState(MemberState state) {
    switch (state) {
        case MemberState::Alive:
            return "ok";
        case MemberState::Suspect:
        case MemberState::Disputed:
            return "warning";
        case MemberState::Dead:
            return "error";
        case MemberState::Left:
        case MemberState::Unknown:
            break;
    }
    return "secondary";
}

/// Returns true if the node's process is not running.
bool isProcessStopped(const sim::LabNode& node) {
    return node.truth == sim::HostStatus::Killed || node.truth == sim::HostStatus::Left ||
           node.truth == sim::HostStatus::NotStarted;
}

}  // namespace

NodePanel::NodePanel(LabModel& model, QWidget* parent) : QWidget(parent), m_model(model) {
    setObjectName(QStringLiteral("nodePanel"));
    m_menu = new QMenu(this);
    m_menu->setObjectName(QStringLiteral("nodeFaultMenu"));
    m_decisions = new DecisionList(model, this);
    m_deadline = new DeadlineCard(this);
    m_health = makeLabel(this, QStringLiteral("nodeHealth"), FontRole::Small, "secondary");
    m_health->setWordWrap(true);
    auto* foot = new QVBoxLayout;
    foot->setContentsMargins(12, 8, 12, 12);
    foot->setSpacing(10);
    m_links = makeLabel(this, QStringLiteral("nodeLinks"), FontRole::Small, "error");
    m_links->setWordWrap(true);
    foot->addWidget(m_links);
    foot->addWidget(m_deadline);
    foot->addWidget(m_health);
    auto* column = makeColumnLayout(this);
    column->addWidget(makeHeader());
    column->addWidget(m_decisions, 1);
    column->addLayout(foot);
    m_throttle = new RefreshThrottle(
        model, [this] { refresh(); }, this);
    onLanguageChange(*this, [this] { retranslate(); });
}

QWidget* NodePanel::makeHeader() {
    auto* head = new QWidget(this);
    m_glyph = new GlyphLabel(Glyph::Unknown, scaled(kNameGlyph), head);
    m_name = makeLabel(head, QStringLiteral("nodeName"), FontRole::Title);
    m_name->setTextInteractionFlags(Qt::TextSelectableByMouse);
    m_state = makeLabel(head, QStringLiteral("nodeState"));
    m_actualState =
        makeLabel(head, QStringLiteral("nodeActualState"), FontRole::Small, "secondary");
    auto* names = new QHBoxLayout;
    names->setSpacing(8);
    names->addWidget(m_glyph);
    names->addWidget(m_name);
    names->addWidget(m_state);
    names->addStretch(1);
    names->addWidget(m_actualState);
    makeButtons(*head);
    auto* column = new QVBoxLayout(head);
    column->setContentsMargins(12, 10, 12, 12);
    column->setSpacing(10);
    column->addLayout(names);
    column->addWidget(m_buttons);
    return head;
}

void NodePanel::makeButtons(QWidget& parent) {
    m_buttons = new QWidget(&parent);
    m_first = makeButton(m_buttons, QStringLiteral("nodeFirstFault"));
    m_second = makeButton(m_buttons, QStringLiteral("nodeSecondFault"));
    m_cut = makeButton(m_buttons, QStringLiteral("nodeCut"), nullptr, QStringLiteral("cut-link"));
    m_more = makeIconButton(m_buttons, QStringLiteral("nodeMore"), QStringLiteral("more"));
    auto* row = new QHBoxLayout(m_buttons);
    row->setContentsMargins(0, 0, 0, 0);
    row->setSpacing(6);
    for (QPushButton* button : {m_first, m_second, m_cut}) {
        button->setIconSize({16, 16});
        row->addWidget(button, 1);
    }
    row->addWidget(m_more);
    connect(m_first, &QPushButton::clicked, this, [this] { m_firstHandler(); });
    connect(m_second, &QPushButton::clicked, this, [this] { m_secondHandler(); });
    connect(m_cut, &QPushButton::clicked, this, [this] { openMenu(*m_cut, "faultCut"); });
    connect(m_more, &QToolButton::clicked, this, [this] { openMenu(*m_more, nullptr); });
}

void NodePanel::openMenu(QWidget& below, const char* submenu) {
    fillFaultMenu(*m_menu, m_model);
    QMenu* menu = submenu == nullptr ? m_menu : m_menu->findChild<QMenu*>(QLatin1String(submenu));
    menu->popup(below.mapToGlobal(QPoint(0, below.height() + 2)));
}

void NodePanel::refresh() {
    const bool selected = m_model.currentHost() != sim::kNoHost;
    const sim::LabFrame& frame = m_model.frame();
    const sim::LabNode* node = m_model.node(selected ? m_model.currentHost() : frame.viewpoint);
    showName();
    showState(node);
    showButtons(selected ? node : nullptr);
    m_deadline->show(selected && node != nullptr ? node->suspicion : std::nullopt, frame.now);
    showLinkFaults(selected && node != nullptr ? node->id : sim::kNoHost);
    showHealth(node);
}

void NodePanel::showName() {
    const auto count = static_cast<int>(m_model.selection().size());
    const QString viewpoint = m_model.nodeName(m_model.frame().viewpoint);
    if (count > 1) {
        m_name->setText(tr("%n node(s)", nullptr, count));
    } else if (count == 1) {
        m_name->setText(m_model.nodeName(m_model.currentHost()));
    } else if (m_model.hasNodes()) {
        m_name->setText(viewpoint.isEmpty() ? tr("All nodes") : viewpoint);
    } else {
        m_name->setText({});
    }
}

void NodePanel::showState(const sim::LabNode* node) {
    const bool isSingle = node != nullptr && m_model.selection().size() <= 1;
    const bool hasSelection = m_model.currentHost() != sim::kNoHost;
    m_glyph->setVisible(isSingle);
    m_state->setVisible(isSingle);
    m_actualState->setVisible(isSingle && node->truth != sim::HostStatus::Running);
    if (!isSingle) {
        return;
    }
    const MemberState state = m_model.displayState(*node);
    m_glyph->setGlyph(severityGlyph(state));
    if (!hasSelection) {
        m_state->setText(tr("viewpoint"));
        setStyleProperty(*m_state, "tone", QStringLiteral("secondary"));
    } else {
        m_state->setText(TextFormat::stateLabel(state));
        setStyleProperty(*m_state, "tone", QLatin1String(severityForState(state)));
    }
    m_actualState->setText(tr("actual: %1").arg(MapText::actualStateName(node->truth)));
}

NodePanel::ButtonSpec NodePanel::makeFaultAction(int kind, const QString& text,
                                                 const QString& iconName) {
    const auto fault = static_cast<ProcessFault::Kind>(kind);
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

NodePanel::ButtonSpec NodePanel::primaryAction(const sim::LabNode& node) {
    if (isProcessStopped(node)) {
        return makeFaultAction(ProcessFault::Restart, tr("Restart"), QStringLiteral("restart"));
    }
    if (node.truth == sim::HostStatus::Paused) {
        return makeFaultAction(ProcessFault::Resume, tr("Resume"), QStringLiteral("run"));
    }
    if (node.truth == sim::HostStatus::Isolated || node.truth == sim::HostStatus::Slow) {
        return {tr("Heal"), tr("Restore all links and clear all partitions, slowdowns and pauses"),
                QStringLiteral("connectivity"), [this] { m_model.requestFault(sim::Heal{}); }};
    }
    return makeFaultAction(ProcessFault::Pause, tr("Pause"), QStringLiteral("pause"));
}

NodePanel::ButtonSpec NodePanel::secondaryAction(const sim::LabNode& node) {
    return isProcessStopped(node)
               ? ButtonSpec{}
               : makeFaultAction(ProcessFault::Kill, tr("Kill"), QStringLiteral("kill"));
}

void NodePanel::configureButton(QPushButton& button, const ButtonSpec& spec) {
    button.setVisible(!spec.text.isEmpty());
    button.setText(spec.text);
    button.setAccessibleName(spec.text);
    button.setIcon(icon(spec.iconName));
    button.setEnabled(static_cast<bool>(spec.handler));
    button.setToolTip(spec.tip);
    button.setAccessibleDescription(spec.tip);
}

void NodePanel::showButtons(const sim::LabNode* node) {
    m_buttons->setVisible(node != nullptr);
    if (node == nullptr) {
        m_buttonSignature.clear();
        return;
    }
    const ButtonSpec first = primaryAction(*node);
    const ButtonSpec second = secondaryAction(*node);
    // Skip unchanged buttons, because reconfiguring a button during a click would lose the click.
    const QString signature = first.text + first.tip + second.text + second.tip;
    if (signature == m_buttonSignature) {
        return;
    }
    m_buttonSignature = signature;
    m_firstHandler = first.handler;
    m_secondHandler = second.handler;
    configureButton(*m_first, first);
    configureButton(*m_second, second);
    m_cut->setVisible(!isProcessStopped(*node));
}

void NodePanel::showLinkFaults(sim::HostId host) {
    const QString faults = host == sim::kNoHost
                               ? FaultFormatter::formatActiveFaults(m_model).join(QLatin1Char('\n'))
                               : FaultFormatter::formatNodeLinkFaults(m_model, host);
    m_links->setText(faults.isEmpty() ? QString() : tr("Link faults: %1").arg(faults));
    m_links->setVisible(!faults.isEmpty());
}

void NodePanel::showHealth(const sim::LabNode* node) {
    const bool isRunning =
        node != nullptr && !isProcessStopped(*node) && m_model.selection().size() <= 1;
    m_health->setVisible(isRunning);
    if (!isRunning) {
        return;
    }
    const QString name = m_model.nodeName(node->id);
    const QString health = QString::number(node->health);
    // Real incarnation numbers start at 1. A value of 0 means that this node is missing from the
    // member list that is being displayed.
    QString text = node->incarnation == 0
                       ? tr("%1 is running (health score %2) but is not in the member list of the "
                            "node chosen in “View from”.")
                             .arg(name, health)
                       : tr("%1 has incarnation %2 and health score %3.")
                             .arg(name, QString::number(node->incarnation), health);
    const QString probed = m_model.nodeName(node->probeTarget);
    if (!probed.isEmpty()) {
        text += tr(" Probe target: %1.").arg(probed);
    }
    if (const QString keys = MapText::describeKeyring(m_model.frame(), *node); !keys.isEmpty()) {
        text += QLatin1Char('\n') +
                tr("Keyring: %1", "primary key 2, keys 1 and 2 installed").arg(keys);
    }
    m_health->setText(text);
}

void NodePanel::retranslate() {
    setAccessibleName(tr("Selected node"));
    m_cut->setText(tr("Cut…"));
    m_cut->setAccessibleName(tr("Cut link"));
    m_more->setToolTip(tr("More actions"));
    m_more->setAccessibleName(tr("More actions"));
    m_buttonSignature.clear();
    refresh();
}

}  // namespace swimscope::gui

#include "moc_node_panel.cpp"
