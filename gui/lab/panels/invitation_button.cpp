#include "gui/lab/panels/invitation_button.h"

#include "gui/lab/panels/invitation_window.h"
#include "gui/models/lab/lab_model.h"
#include "gui/widgets/style/zoom.h"
#include "gui/widgets/widget_kit.h"

namespace swimscope::gui {

namespace {

constexpr int kMinWidthForLabel = 1200;

}  // namespace

InvitationButton::InvitationButton(LabModel& model, QWidget* parent)
    : QToolButton(parent), m_model(model), m_window(new InvitationWindow(model, this)) {
    setObjectName(QStringLiteral("labJoin"));
    setProperty("kind", QStringLiteral("tool"));
    setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
    setIcon(gui::icon(QStringLiteral("join")));
    connect(this, &QToolButton::clicked, this, &InvitationButton::showWindow);
    connect(&model, &LabModel::frameChanged, this, &InvitationButton::onFrame);
    onFrame();
}

void InvitationButton::showWindow() {
    m_window->show();
    m_window->raise();
    m_window->activateWindow();
}

/// Opens the join instructions automatically when the lab is opened to the network, since the user
/// will want to share them.
void InvitationButton::onFrame() {
    const auto& invitation = m_model.frame().joinInfo;
    setVisible(invitation != nullptr && !m_model.hasEnded());
    if (invitation != m_invitation) {
        m_invitation = invitation;
        if (invitation != nullptr && invitation->openToNetwork) {
            showWindow();
        }
    }
    updateText();
}

void InvitationButton::updateText() {
    const int externalCount = m_model.externalNodeCount();
    const QString fullText =
        externalCount == 0 ? tr("Invite") : tr("%n external node(s)", nullptr, externalCount);
    // In a narrow window, drop the label to leave space for the view tabs.
    const bool isWide = window()->width() >= scaled(kMinWidthForLabel);
    QString visibleText;
    if (isWide) {
        visibleText = fullText;
    } else if (externalCount == 0) {
        visibleText = QString();
    } else {
        visibleText = QString::number(externalCount);
    }
    if (text() != visibleText || accessibleName() != fullText) {
        setText(visibleText);
        setAccessibleName(fullText);
        setToolTip(tr("Show join instructions for external nodes"));
    }
}

}  // namespace swimscope::gui

#include "moc_invitation_button.cpp"
