#include "gui/lab/panels/node_panel.h"

#include <QLabel>

#include "gui/lab/map/map_text.h"
#include "gui/lab/panels/deadline_card.h"
#include "gui/lab/panels/decision_list.h"
#include "gui/lab/panels/fault_buttons.h"
#include "gui/lab/panels/fault_formatter.h"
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

}  // namespace

NodePanel::NodePanel(LabModel& model, QWidget* parent) : QWidget(parent), m_model(model) {
    setObjectName(QStringLiteral("nodePanel"));
    auto* decisions = new DecisionList(model, this);
    m_deadline = new DeadlineCard(this);
    m_health = makeParagraph(this, QStringLiteral("nodeHealth"), FontRole::Small, "secondary");
    m_links = makeParagraph(this, QStringLiteral("nodeLinks"), FontRole::Small, "error");
    auto* foot = makeColumnLayout(nullptr, {m_links, m_deadline, m_health},
                                  {.margins = {12, 8, 12, 12}, .spacing = 10});
    makeColumnLayout(this, {makeHeader(), {decisions, 1}, foot});
    new RefreshThrottle(
        model, [this] { refresh(); }, this);
    setAccessibleName(tr("Selected node"));
    refresh();
}

QWidget* NodePanel::makeHeader() {
    auto* head = new QWidget(this);
    m_glyph = new GlyphLabel(Glyph::Unknown, scaled(kNameGlyph), head);
    m_name = makeLabel(head, QStringLiteral("nodeName"), FontRole::Title);
    m_name->setTextInteractionFlags(Qt::TextSelectableByMouse);
    m_state = makeLabel(head, QStringLiteral("nodeState"));
    m_actualState =
        makeLabel(head, QStringLiteral("nodeActualState"), FontRole::Small, "secondary");
    auto* names = makeRowLayout(nullptr, {m_glyph, m_name, m_state, Stretch{}, m_actualState},
                                {.spacing = 8});
    m_buttons = new FaultButtons(m_model, head);
    makeColumnLayout(head, {names, m_buttons}, {.margins = {12, 10, 12, 12}, .spacing = 10});
    return head;
}

void NodePanel::refresh() {
    const bool selected = m_model.currentHost() != sim::kNoHost;
    const sim::LabFrame& frame = m_model.frame();
    const sim::LabNode* node = m_model.node(selected ? m_model.currentHost() : frame.viewpoint);
    showName();
    showState(node);
    m_buttons->showNode(selected ? node : nullptr);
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

void NodePanel::showLinkFaults(sim::HostId host) {
    const QString faults = host == sim::kNoHost
                               ? FaultFormatter::formatActiveFaults(m_model).join(QLatin1Char('\n'))
                               : FaultFormatter::formatNodeLinkFaults(m_model, host);
    setTextOrHide(*m_links, faults.isEmpty() ? QString() : tr("Link faults: %1").arg(faults));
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

}  // namespace swimscope::gui

#include "moc_node_panel.cpp"
