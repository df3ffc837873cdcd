#include "gui/pages/messages/user_event_fields.h"

#include <QCheckBox>
#include <QLabel>
#include <QLineEdit>

#include "gui/widgets/widget_kit.h"

namespace swimscope::gui {

UserEventFields::UserEventFields(QWidget* parent) : QWidget(parent) {
    setObjectName(QStringLiteral("userEventFields"));
    m_name = makeWidget<QLineEdit>(this, QStringLiteral("eventName"));
    m_name->setMinimumWidth(100);
    m_name->setMaximumWidth(200);
    setFocusProxy(m_name);
    m_coalesce = makeWidget<QCheckBox>(this, QStringLiteral("coalesce"));
    m_hint = makeLabel(this, QStringLiteral("eventHint"), FontRole::Small, "secondary");
    makeRowLayout(this, {m_name, m_coalesce, m_hint, Stretch{}}, {.spacing = 12});
    connect(m_name, &QLineEdit::textChanged, this, &UserEventFields::changed);
    onLanguageChange(*this, [this] { retranslate(); });
}

QString UserEventFields::name() const {
    // Trim the name. Serf event handlers match the exact name, and the user would not notice a
    // stray space.
    return m_name->text().trimmed();
}

void UserEventFields::setName(const QString& name) {
    m_name->setText(name);
}

bool UserEventFields::isCoalesceEnabled() const {
    return m_coalesce->isChecked();
}

void UserEventFields::setConsulMode(bool consul) {
    if (consul != m_consulMode) {
        m_consulMode = consul;
        retranslate();
    }
}

void UserEventFields::setHintVisible(bool visible) {
    m_hint->setVisible(visible);
}

void UserEventFields::retranslate() {
    setAccessibleName(tr("User event"));
    m_name->setPlaceholderText(tr("Name, e.g. deploy"));
    m_name->setAccessibleName(tr("User event name"));
    m_coalesce->setText(tr("Coalesce"));
    m_coalesce->setToolTip(
        tr("If several events with this name arrive in quick succession, handlers receive only the "
           "last one"));
    m_coalesce->setAccessibleDescription(m_coalesce->toolTip());
    m_hint->setText(
        m_consulMode
            ? tr("The event will be sent in Consul's format")
            : tr("Each agent runs its handlers for this event and gossips it to other agents"));
}

}  // namespace swimscope::gui

#include "moc_user_event_fields.cpp"
