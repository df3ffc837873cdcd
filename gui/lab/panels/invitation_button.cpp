#include "gui/lab/panels/invitation_button.h"

#include "gui/lab/panels/invitation_window.h"
#include "gui/models/lab_model.h"
#include "gui/views/widget_kit.h"
#include "gui/views/zoom.h"

namespace swimscope::gui {

namespace {

constexpr int kRoomForWords = 1200;

}  // namespace

InvitationButton::InvitationButton(LabModel& model, QWidget* parent)
    : QToolButton(parent), m_model(model), m_window(new InvitationWindow(model, this)) {
    setObjectName(QStringLiteral("labJoin"));
    setProperty("kind", QStringLiteral("tool"));
    setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
    setIcon(gui::icon(QStringLiteral("join")));
    connect(this, &QToolButton::clicked, this, &InvitationButton::open);
    connect(&model, &LabModel::frameChanged, this, &InvitationButton::onFrame);
    followLanguage(*this, [this] { retranslate(); });
    onFrame();
}

void InvitationButton::open() {
    m_window->show();
    m_window->raise();
    m_window->activateWindow();
}

/// Who opened a lab to a network did it for others, and is shown what to tell them.
void InvitationButton::onFrame() {
    const auto& invitation = m_model.frame().invitation;
    setVisible(invitation != nullptr && !m_model.over());
    if (invitation != m_invited) {
        m_invited = invitation;
        if (invitation != nullptr && invitation->toNetwork) {
            open();
        }
    }
    retranslate();
}

void InvitationButton::retranslate() {
    const int guests = m_model.guests();
    const QString said = guests == 0 ? tr("Invite") : tr("%n guest(s)", nullptr, guests);
    // The names of the lab's views come first where there is little room.
    const bool roomy = window()->width() >= scaled(kRoomForWords);
    const QString shown = roomy ? said : guests == 0 ? QString() : QString::number(guests);
    if (text() != shown || accessibleName() != said) {
        setText(shown);
        setAccessibleName(said);
        setToolTip(tr("How other programs join this lab"));
    }
}

}  // namespace swimscope::gui

#include "moc_invitation_button.cpp"
