#include "gui/pages/frame/mode_switch.h"

#include <QButtonGroup>
#include <QToolButton>

#include "gui/models/status/session_status.h"
#include "gui/widgets/box_layout.h"
#include "gui/widgets/widget_kit.h"

namespace swimscope::gui {

ModeSwitch::ModeSwitch(const SessionStatus& status, QWidget* parent)
    : QWidget(parent), m_status(status) {
    setObjectName(QStringLiteral("modeSwitch"));
    setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Preferred);
    const QList<QToolButton*> buttons = makeSegmentButtons(this, QStringLiteral("modeSwitch"), 2);
    m_observe = buttons[0];
    m_join = buttons[1];
    // In an exclusive group, an arrow key would check the other button without a click.
    m_observe->group()->setExclusive(false);
    for (QToolButton* button : buttons) {
        button->setFocusPolicy(Qt::TabFocus);
        connect(button, &QToolButton::clicked, this, [this, button] {
            refresh();
            Q_EMIT modeRequested(button == m_join ? AccessMode::Join : m_observeMode);
        });
    }
    makeRowLayout(this, {m_observe, m_join});
    connect(&status, &SessionStatus::changed, this, &ModeSwitch::refresh);
    refresh();
}

void ModeSwitch::refresh() {
    const events::ConnectionState& state = m_status.connectionState();
    if (m_status.isObserving()) {
        m_observeMode = state.mode;
    } else if (!m_status.isObserving() && m_status.phase() == SessionStatus::Phase::Starting) {
        m_observeMode = AccessMode::Observe;
    }
    m_observe->setChecked(m_status.isObserving());
    m_join->setChecked(!m_status.isObserving() && !m_status.isJoinRefused());
    setAccessibleName(tr("Mode"));
    m_observe->setText(tr("Observe"));
    m_observe->setToolTip(tr("Monitor the cluster without being a member"));
    m_join->setText(tr("Join"));
    m_join->setToolTip(tr("Run a local node as a cluster member"));
    const QString blockReason = m_status.commandBlockReason();
    for (QToolButton* button : {m_observe, m_join}) {
        button->setAccessibleName(tr("Mode: %1").arg(button->text()));
        button->setEnabled(blockReason.isEmpty());
        if (!blockReason.isEmpty()) {
            button->setToolTip(blockReason);
        }
    }
    setVisible(m_status.capabilities().acceptsCommands() &&
               m_status.phase() != SessionStatus::Phase::Offline &&
               m_status.phase() != SessionStatus::Phase::Ended);
}

}  // namespace swimscope::gui

#include "moc_mode_switch.cpp"
