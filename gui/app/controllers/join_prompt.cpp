#include "gui/app/controllers/join_prompt.h"

#include <utility>

#include "gui/app/controllers/confirmations.h"
#include "gui/bridge/session_bridge.h"

namespace swimscope::gui {

JoinPrompt::JoinPrompt(SessionBridge& bridge, const ClusterProfile& cluster, QWidget& window)
    : m_bridge(bridge), m_cluster(cluster), m_window(window) {
    connect(&bridge.status(), &SessionStatus::changed, this, [this, wasJoined = false]() mutable {
        const bool isJoined =
            m_bridge.status().connectionState().kind == events::ConnectionState::Kind::Joined;
        if (isJoined && !wasJoined) {
            m_isRequested = false;
        }
        wasJoined = isJoined;
        update();
    });
    connect(&bridge, &SessionBridge::started, this, &JoinPrompt::request);
}

void JoinPrompt::request() {
    m_plan = {};
    m_isRequested = true;
    update();
}

void JoinPrompt::update() {
    const SessionStatus& status = m_bridge.status();
    const bool canAccept =
        m_bridge.isRunning() && status.isJoinRefused() && status.commandBlockReason().isEmpty();
    const events::JoinPlan plan = canAccept ? *status.connectionState().plan : events::JoinPlan();
    if (m_dialog && plan != m_plan) {
        m_dialog->disconnect(this);
        std::exchange(m_dialog, nullptr)->close();
        Q_EMIT openChanged();
    }
    const bool isNewPlan = plan != m_plan;
    m_plan = plan;
    if (!isNewPlan || !plan.needsConsent() || !m_isRequested) {
        return;
    }
    const auto isNameInUse = [this](const std::string& name) {
        const NodeRecord* node = m_bridge.nodes().record(NodeName(name));
        return node && node->state() != MemberState::Dead && node->state() != MemberState::Left;
    };
    m_dialog = new JoinDialog(plan, ConfirmationContext(m_cluster).name, m_cluster.production,
                              &m_window, isNameInUse, m_captureAction);
    m_dialog->useSchema(m_bridge.decoding().schema());
    if (const auto meta = m_metadataSource ? m_metadataSource() : std::nullopt) {
        m_dialog->prefillMetadata(*meta);
    }
    m_dialog->setAttribute(Qt::WA_DeleteOnClose);
    connect(m_dialog, &QDialog::accepted, this, &JoinPrompt::accept);
    connect(m_dialog, &QDialog::rejected, this, [this] {
        m_isRequested = false;
        Q_EMIT declined();
    });
    connect(m_dialog, &QDialog::finished, this, &JoinPrompt::openChanged);
    m_dialog->setModal(true);
    m_dialog->show();
    Q_EMIT openChanged();
}

void JoinPrompt::accept() {
    const JoinConsent edits = m_dialog->edits();
    std::optional<std::string> name = m_dialog->editedName();
    if (m_plan.hasRisk(events::JoinRisk::Kind::DefaultName)) {
        // The name is not remembered, because the next window on this host needs another one.
        name = name.value_or(m_plan.name);
    } else if (name) {
        Q_EMIT renamed(*name);
    }
    const session::AcceptJoinCommand consent{m_plan.openRisks(), edits.meta, edits.ackPayload,
                                             name};
    if (m_plan.hasProgramRisk()) {
        Q_EMIT consented(m_plan, consent);
    }
    m_bridge.submit(consent);
}

}  // namespace swimscope::gui

#include "moc_join_prompt.cpp"
