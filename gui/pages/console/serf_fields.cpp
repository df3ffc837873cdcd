#include "gui/pages/console/serf_fields.h"

#include <QCheckBox>
#include <QLabel>
#include <QLineEdit>
#include <QSpinBox>

#include "engine/node/app_protocols/limits.h"
#include "gui/widgets/box_layout.h"
#include "gui/widgets/widget_kit.h"

namespace swimscope::gui {

SerfFields::SerfFields(QWidget* parent) : QWidget(parent) {
    setObjectName(QStringLiteral("serfFields"));
    m_name = makeWidget<QLineEdit>(parent, QStringLiteral("eventName"));
    m_coalesce = makeWidget<QCheckBox>(this, QStringLiteral("coalesce"));
    m_coalesce->setText(tr("Coalesce"));
    m_coalesce->setToolTip(
        tr("If several events with this name arrive in quick succession, handlers receive only "
           "the last one"));
    m_coalesce->setAccessibleDescription(m_coalesce->toolTip());
    m_timeoutLabel = makeLabel(this, QStringLiteral("timeoutLabel"), FontRole::Body, "secondary");
    m_timeoutLabel->setText(tr("Timeout"));
    m_timeout = makeWidget<QSpinBox>(this, QStringLiteral("queryTimeout"));
    m_timeout->setRange(1, static_cast<int>(app_protocols::kMaxQueryTimeout.count()));
    m_timeout->setAccessibleName(tr("Query timeout"));
    m_timeout->setSuffix(tr(" s", "unit of a time in seconds"));
    makeRowLayout(this, {m_coalesce, m_timeoutLabel, m_timeout}, {.spacing = 12});
    load({});
    connect(m_name, &QLineEdit::textChanged, this, &SerfFields::changed);
    connect(m_coalesce, &QCheckBox::toggled, this, &SerfFields::changed);
}

void SerfFields::store(OutgoingMessage& message) const {
    // Trim the name. Serf handlers match the exact name, and the user would not notice a stray
    // space.
    message.name = m_name->text().trimmed();
    message.coalesce = m_coalesce->isChecked();
    message.timeout = std::chrono::seconds(m_timeout->value());
}

void SerfFields::load(const OutgoingMessage& message) {
    m_name->setText(message.name);
    m_coalesce->setChecked(message.coalesce);
    m_timeout->setValue(static_cast<int>(base::toSeconds(message.timeout)));
}

void SerfFields::refresh(const MessageDraft& draft) {
    const bool isQuery = draft.message.delivery == events::Delivery::Query;
    m_coalesce->setVisible(!isQuery);
    m_timeoutLabel->setVisible(isQuery);
    m_timeout->setVisible(isQuery);
    m_name->setPlaceholderText(isQuery ? tr("Name, e.g. uptime") : tr("Name, e.g. deploy"));
    m_name->setAccessibleName(isQuery ? tr("Query name") : tr("User event name"));
}

QString SerfFields::describe(const MessageDraft& draft) {
    if (draft.message.delivery == events::Delivery::Query) {
        return tr("Each recipient sends an ack and the output of its handler for this query");
    }
    if (const auto envelope = draft.prepare().event.envelope) {
        return tr("The event will be sent in %1's format")
            .arg(QString::fromStdString(envelope->product));
    }
    return tr("Each agent runs its handlers for this event and gossips it to other agents");
}

}  // namespace swimscope::gui

#include "moc_serf_fields.cpp"
