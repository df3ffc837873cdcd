#include "gui/pages/nodes/local_node_section.h"

#include <QLabel>
#include <QToolButton>

#include "gui/models/common/engine_text.h"
#include "gui/models/common/text_format.h"
#include "gui/pages/nodes/broadcast_queue_view.h"
#include "gui/widgets/box_layout.h"
#include "gui/widgets/disabled_reason.h"
#include "gui/widgets/property_grid.h"
#include "gui/widgets/widget_kit.h"
#include "gui/widgets/wrapping_label.h"

namespace swimscope::gui {

LocalNodeSection::LocalNodeSection(QWidget* parent) : QWidget(parent) {
    setObjectName(QStringLiteral("localNodeSection"));
    m_editMetadata =
        makeToolButton(this, QStringLiteral("editMetadataButton"), Qt::ToolButtonTextOnly);
    m_changeKeys = makeToolButton(this, QStringLiteral("changeKeysButton"), Qt::ToolButtonTextOnly);
    m_crash = makeToolButton(this, QStringLiteral("crashButton"), Qt::ToolButtonTextOnly);
    m_freeze = makeToolButton(this, QStringLiteral("freezeButton"), Qt::ToolButtonTextOnly);
    m_crash->hide();
    m_freeze->hide();
    m_grid = new PropertyGrid(this, QStringLiteral("localProperties"),
                              {QStringLiteral("localHealth"), QStringLiteral("localEncryption"),
                               QStringLiteral("localTiming"), QStringLiteral("localAck")});
    m_reason = makeParagraph(this, QStringLiteral("localReason"), FontRole::Small, "secondary");
    m_queue = new BroadcastQueueView(this);
    auto* state = makeWidget<QWidget>(this, QStringLiteral("localStateSection"));
    QLabel* stateTitle =
        makeLabel(state, QStringLiteral("localStateTitle"), FontRole::SmallStrong, "secondary");
    stateTitle->setText(tr("Push/pull state"));
    m_state = new WrappingLabel(state, QStringLiteral("localState"), FontRole::Small);
    makeColumnLayout(state, {stateTitle, m_state}, {.spacing = 6});
    QLayout* edits =
        makeRowLayout(nullptr, {m_editMetadata, m_changeKeys, Stretch{}}, {.spacing = 8});
    QLayout* faults = makeRowLayout(nullptr, {m_crash, m_freeze, Stretch{}}, {.spacing = 8});
    QLayout* buttons = makeColumnLayout(nullptr, {edits, faults}, {.spacing = 8});
    makeColumnLayout(this, {buttons, m_grid, m_reason, m_queue, state}, {.spacing = 16});
    clearSample({});
}

void LocalNodeSection::setActions(const LocalNodeActions& actions) {
    bindButton(*m_editMetadata, actions.editMetadata);
    bindButton(*m_changeKeys, actions.changeKeys);
    for (const auto& [button, action] :
         {std::pair(m_crash, &actions.crash), std::pair(m_freeze, &actions.freeze)}) {
        bindButton(*button, *action);
        button->setVisible(action->isVisible());
        connect(action, &QAction::changed, button,
                [button, action] { button->setVisible(action->isVisible()); });
    }
}

void LocalNodeSection::showSample(const events::LocalNodeSample& sample) {
    int row = 0;
    const auto addRow = [&](const QString& name, const QString& value) {
        m_grid->setRow(row++, name, value.isEmpty() ? tr("None") : value.simplified());
    };
    const QString health = sample.healthScore == 0
                               ? tr("%1 of %2 (healthy)")
                               : tr("%1 of %2 (degraded, so probes are slower)");
    addRow(tr("Health score"), health.arg(sample.healthScore).arg(sample.maxHealthScore));
    addRow(tr("Encryption"), sample.keyCount == 0
                                 ? tr("Off")
                                 : tr("%n key(s)", nullptr, static_cast<int>(sample.keyCount)));
    addRow(tr("Timing"),
           tr("Probe every %1; gossip to %n node(s) every %2", nullptr,
              static_cast<int>(sample.gossipNodes))
               .arg(TextFormat::duration(sample.probeInterval, base::DurationStyle::Rounded),
                    TextFormat::duration(sample.gossipInterval, base::DurationStyle::Rounded)));
    addRow(tr("Ack payload"), translatePhrase(sample.ackPayload));
    m_state->setText(sample.pushPullState.empty()
                         ? tr("None")
                         : translatePhrase(sample.pushPullState).simplified());
    m_queue->showSample(sample);
    m_reason->hide();
    setSampleVisible(true);
}

void LocalNodeSection::clearSample(const QString& reason) {
    setTextOrHide(*m_reason, reason);
    m_queue->clear();
    setSampleVisible(false);
}

void LocalNodeSection::setSampleVisible(bool visible) {
    m_grid->setVisible(visible);
    m_state->parentWidget()->setVisible(visible);
    m_queue->setVisible(visible);
}

}  // namespace swimscope::gui

#include "moc_local_node_section.cpp"
