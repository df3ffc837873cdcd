#include "gui/pages/messages/message_composer.h"

#include <QCheckBox>
#include <QComboBox>
#include <QEvent>
#include <QGridLayout>
#include <QHBoxLayout>
#include <QKeyEvent>
#include <QLabel>
#include <QLocale>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QRadioButton>
#include <QToolButton>
#include <QVBoxLayout>
#include <algorithm>
#include <set>
#include <utility>

#include "engine/apps/consul/consul_event.h"
#include "engine/apps/limits.h"
#include "engine/apps/serf/serf_codec.h"
#include "engine/base/bytes.h"
#include "gui/models/common/engine_text.h"
#include "gui/models/common/text_format.h"
#include "gui/pages/messages/user_event_fields.h"
#include "gui/widgets/style/zoom.h"
#include "gui/widgets/widget_kit.h"

namespace swimscope::gui {
namespace {

constexpr int kEditorHeight = 112;
constexpr int kCompactEditorHeight = 52;
constexpr int kMinEditorHeight = 40;
constexpr int kLabelWidth = 72;
/// Page height thresholds, in pixels at 100% zoom. The large payload editor needs at least
/// kTallPageHeight. A separate row for the delivery options needs at least kShortPageHeight.
constexpr int kTallPageHeight = 560;
constexpr int kShortPageHeight = 340;

QWidget* makeRowWidget(QWidget* parent, const QString& name, const QList<QWidget*>& widgets,
                       int spacing) {
    auto* row = new QWidget(parent);
    row->setObjectName(name);
    auto* layout = new QHBoxLayout(row);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(spacing);
    for (QWidget* widget : widgets) {
        layout->addWidget(widget);
    }
    layout->addStretch(1);
    return row;
}

}  // namespace

std::optional<QByteArray> parseHex(const QString& text) {
    base::Bytes bytes;
    if (!base::fromHex(text.simplified().toStdString(), bytes)) {
        return std::nullopt;
    }
    return toByteArray(bytes);
}

MessageComposer::MessageComposer(QWidget* parent) : QFrame(parent) {
    setObjectName(QStringLiteral("messageComposer"));
    setProperty("panel", QStringLiteral("bar"));
    QLabel* to = makeLabel(this, QStringLiteral("toLabel"), FontRole::Body, "secondary");
    m_deliveryLabel = makeLabel(this, QStringLiteral("deliveryLabel"), FontRole::Body, "secondary");
    QLabel* payload = makeLabel(this, QStringLiteral("payloadLabel"), FontRole::Body, "secondary");
    to->setMinimumWidth(kLabelWidth);
    onLanguageChange(*this, [to, payload] {
        to->setText(tr("To"));
        payload->setText(tr("Payload"));
    });
    auto* grid = new QGridLayout(this);
    grid->setHorizontalSpacing(12);
    grid->setColumnStretch(2, 1);
    grid->addWidget(to, 0, 0);
    grid->addWidget(makeTargetRow(), 0, 1);
    grid->addWidget(m_deliveryLabel, 1, 0);
    makeDeliveryRow();
    m_event = new UserEventFields(this);
    m_event->focusProxy()->installEventFilter(this);
    connect(m_event, &UserEventFields::changed, this, &MessageComposer::refresh);
    grid->addWidget(payload, 2, 0, Qt::AlignTop);
    grid->addWidget(makePayloadBox(), 2, 1, 1, 2);
    m_format = makeSegmentButtons(this, QStringLiteral("format"), 2);
    m_envelope = new QCheckBox(this);
    m_envelope->setObjectName(QStringLiteral("envelope"));
    connect(m_envelope, &QCheckBox::toggled, this, &MessageComposer::refresh);
    QLabel* shortcut = makeLabel(this, QStringLiteral("sendShortcut"), FontRole::Small, "hint");
    onLanguageChange(*shortcut, [shortcut] { shortcut->setText(tr("Ctrl+Enter")); });
    m_send = makeButton(this, QStringLiteral("sendButton"), "primary", QStringLiteral("send"));
    m_unlock = makeButton(this, QStringLiteral("unlockButton"));
    m_unlock->hide();
    connect(m_unlock, &QPushButton::clicked, this, [this] {
        if (m_sendLock) {
            return Q_EMIT unlockRequested();
        }
        m_toAll->setChecked(true);
        m_event->setFocus();
    });
    auto* footer = new QHBoxLayout;
    footer->setSpacing(8);
    footer->addWidget(
        makeRowWidget(this, QStringLiteral("formatRow"), {m_format[0], m_format[1]}, 0));
    footer->addWidget(m_envelope);
    footer->addWidget(m_unlock);
    footer->addStretch(1);
    footer->addWidget(shortcut);
    footer->addWidget(m_send);
    grid->addLayout(footer, 3, 1, 1, 2);
    adaptToHeight(kShortPageHeight);
    for (QToolButton* button : m_deliveryButtons + m_format) {
        connect(button, &QToolButton::toggled, this, &MessageComposer::refresh);
    }
    connect(m_send, &QPushButton::clicked, this, &MessageComposer::send);
    onLanguageChange(*this, [this] { retranslate(); });
}

QWidget* MessageComposer::makeTargetRow() {
    m_toNode = new QRadioButton(this);
    m_toNode->setObjectName(QStringLiteral("toNode"));
    m_toNode->setChecked(true);
    m_toAll = new QRadioButton(this);
    m_toAll->setObjectName(QStringLiteral("toAllNodes"));
    m_nodes = new QComboBox(this);
    m_nodes->setObjectName(QStringLiteral("targetNode"));
    m_nodes->setMinimumWidth(200);
    m_nodes->setMaxVisibleItems(16);
    connect(m_toAll, &QRadioButton::toggled, this, [this](bool everyone) {
        // Broadcasts are always best effort. Restore the previous choice when switching back to a
        // single node.
        m_wasReliable = everyone ? m_deliveryButtons[0]->isChecked() : m_wasReliable;
        m_deliveryButtons[everyone || !m_wasReliable ? 1 : 0]->setChecked(true);
        refresh();
    });
    connect(m_nodes, &QComboBox::currentTextChanged, this, &MessageComposer::refresh);
    return makeRowWidget(this, QStringLiteral("targetRow"), {m_toNode, m_nodes, m_toAll}, 12);
}

QWidget* MessageComposer::makeDeliveryRow() {
    m_deliveryButtons = makeSegmentButtons(this, QStringLiteral("how"), 2);
    m_deliveryHint = makeLabel(this, QStringLiteral("deliveryHint"), FontRole::Small, "secondary");
    m_deliveryHint->setContentsMargins(12, 0, 0, 0);
    return makeRowWidget(this, QStringLiteral("deliveryRow"),
                         {m_deliveryButtons[0], m_deliveryButtons[1], m_deliveryHint}, 0);
}

QWidget* MessageComposer::makePayloadBox() {
    QFrame* editor = makePanel(this, QStringLiteral("payloadBox"), "editor");
    m_text = new QPlainTextEdit(editor);
    m_text->setObjectName(QStringLiteral("payloadText"));
    m_text->setFrameShape(QFrame::NoFrame);
    m_text->setFont(fontForRole(FontRole::Mono));
    m_text->setTabChangesFocus(true);
    m_text->setMinimumHeight(kMinEditorHeight);
    m_text->setMaximumHeight(kEditorHeight);
    m_text->installEventFilter(this);
    m_text->viewport()->setAutoFillBackground(false);
    QFrame* footer = makePanel(editor, QStringLiteral("payloadFooter"), "editorFooter");
    m_errorLabel = makeLabel(footer, QStringLiteral("payloadVerdict"), FontRole::Small, "hint");
    m_errorLabel->setWordWrap(true);
    m_size = makeLabel(footer, QStringLiteral("sizeMeter"), FontRole::Small, "secondary");
    auto* line = new QHBoxLayout(footer);
    line->setContentsMargins(10, 5, 10, 5);
    line->addWidget(m_errorLabel, 1);
    line->addWidget(m_size);
    auto* column = new QVBoxLayout(editor);
    column->setContentsMargins(1, 1, 1, 1);
    column->setSpacing(0);
    column->addWidget(m_text, 1);
    column->addWidget(footer);
    connect(m_text, &QPlainTextEdit::textChanged, this, &MessageComposer::refresh);
    return editor;
}

void MessageComposer::setNodes(const QStringList& names, const NodeApplicationMap& applications) {
    const bool sameApplications = std::exchange(m_applications, applications) == applications;
    const QString selected = m_nodes->currentText();
    QStringList present;
    for (int i = 0; i < m_nodes->count(); ++i) {
        present << m_nodes->itemText(i);
    }
    if (present == names && sameApplications) {
        return;
    }
    const QSignalBlocker blocker(m_nodes);
    m_nodes->clear();
    m_nodes->addItems(names);
    m_nodes->setCurrentIndex(qMax(names.isEmpty() ? -1 : 0, int(names.indexOf(selected))));
    refresh();
}

void MessageComposer::setTarget(const QString& node, const QString& event) {
    if (node.isEmpty() || !event.isEmpty()) {
        m_toAll->setChecked(true);
        m_event->setName(event);
        return;
    }
    m_toNode->setChecked(true);
    const int index = m_nodes->findText(node);
    if (index >= 0) {
        m_nodes->setCurrentIndex(index);
    }
    refresh();
}

void MessageComposer::setPayload(const QByteArray& bytes) {
    m_format[0]->setChecked(true);
    m_text->setPlainText(QString::fromUtf8(bytes));
    // Switch to hex if the bytes are not printable or the editor altered them. The editor
    // normalizes line endings, which would change the payload.
    if (!base::isPrintableUtf8(toBytesView(bytes)) || payload() != bytes) {
        m_format[1]->setChecked(true);
        m_text->setPlainText(QString::fromLatin1(bytes.toHex(' ')));
    }
}

void MessageComposer::setSendingAllowed(bool allowed, const QString& reason,
                                        const QString& unlockLabel) {
    m_sendLock = allowed ? std::nullopt : std::optional(SendLock{reason, unlockLabel});
    refresh();
}

void MessageComposer::setPayloadLimits(const MessageSizeLimits& raw,
                                       const MessageSizeLimits& envelope) {
    if (raw == m_rawLimits && envelope == m_envelopeLimits) {
        return;
    }
    m_rawLimits = raw;
    m_envelopeLimits = envelope;
    refresh();
}

void MessageComposer::focusPayload() {
    m_text->setFocus();
}

void MessageComposer::adaptToHeight(int pageHeight) {
    const bool low = pageHeight < scaled(kShortPageHeight);
    m_text->setMaximumHeight(low                                    ? kMinEditorHeight
                             : pageHeight < scaled(kTallPageHeight) ? kCompactEditorHeight
                                                                    : kEditorHeight);
    auto& grid = static_cast<QGridLayout&>(*layout());
    for (QWidget* delivery : {m_deliveryHint->parentWidget(), static_cast<QWidget*>(m_event)}) {
        grid.removeWidget(delivery);
        low ? grid.addWidget(delivery, 0, 2) : grid.addWidget(delivery, 1, 1, 1, 2);
    }
    // Fix the row height so that the widgets below do not move when the event fields replace the
    // delivery buttons.
    grid.setRowMinimumHeight(1, low ? 0 : m_deliveryButtons[0]->sizeHint().height());
    grid.setVerticalSpacing(low ? 6 : 10);
    grid.setContentsMargins(16, low ? 6 : 12, 16, low ? 6 : 12);
    m_deliveryLabel->setVisible(!low);
    m_deliveryHint->setVisible(!low);
    m_event->setHintVisible(!low);
}

MessageComposer::DeliveryMode MessageComposer::deliveryMode() const {
    if (m_toAll->isChecked()) {
        return activePayloadLimits().broadcastIsUserEvent ? DeliveryMode::Event
                                                          : DeliveryMode::Gossip;
    }
    return m_deliveryButtons[0]->isChecked() ? DeliveryMode::Stream : DeliveryMode::Packet;
}

const MessageSizeLimits& MessageComposer::activePayloadLimits() const {
    return m_envelope->isChecked() ? m_envelopeLimits : m_rawLimits;
}

QString MessageComposer::recipientError() const {
    using apps::Application;
    const std::set<Application> recipients =
        m_toAll->isChecked() ? std::set<Application>(m_applications.begin(), m_applications.end())
                             : std::set{m_applications.value(m_nodes->currentText())};
    const QByteArray bytes = payload().value_or(QByteArray());
    for (const Application application : recipients) {
        // Do not report an empty message as a recipient error if the recipient accepts text.
        // validationError() has a separate message for an empty payload.
        const bool acceptsText = application == Application::Unknown ||
                                 application == Application::Swimscope ||
                                 application == Application::SwimscopeOnSerf;
        if (deliveryMode() != DeliveryMode::Event && acceptsText && bytes.isEmpty()) {
            continue;
        }
        const base::Status status =
            deliveryMode() == DeliveryMode::Event
                ? apps::checkUserEvent(application)
                : apps::checkMessage(application, toBytesView(bytes), m_envelope->isChecked());
        if (!status) {
            return translatePhrase(status.error().phrase());
        }
    }
    return {};
}

bool MessageComposer::isConsulEvent() const {
    return deliveryMode() == DeliveryMode::Event &&
           std::find(m_applications.begin(), m_applications.end(), apps::Application::Consul) !=
               m_applications.end();
}

bool MessageComposer::isHex() const {
    return m_format[1]->isChecked();
}

std::optional<QByteArray> MessageComposer::payload() const {
    // Use toRawText(), because toPlainText() would replace non-breaking spaces with ordinary ones.
    QString text = m_text->document()->toRawText();
    text.replace(QChar::ParagraphSeparator, u'\n').replace(QChar::LineSeparator, u'\n');
    return isHex() ? parseHex(text) : std::optional(text.toUtf8());
}

int MessageComposer::encodedSize(const QByteArray& payload) const {
    if (deliveryMode() != DeliveryMode::Event) {
        return static_cast<int>(payload.size());
    }
    apps::SerfSlotEvent event{m_event->name().toStdString(), base::toBytes(toBytesView(payload))};
    if (isConsulEvent()) {
        // The event is encoded only to measure its size. Every event ID has the same length, so any
        // random seed will do.
        base::Random random(1);
        event = apps::encodeConsulEvent(apps::makeConsulEventId(random), event.name, event.payload);
    }
    return static_cast<int>(apps::userEventSize(event.name, event.payload.size()));
}

int MessageComposer::sizeLimit() const {
    switch (deliveryMode()) {
        case DeliveryMode::Gossip:
            return activePayloadLimits().broadcast;
        case DeliveryMode::Event:
            return static_cast<int>(apps::kUserEventLimit);
        case DeliveryMode::Packet:
            return activePayloadLimits().bestEffort;
        case DeliveryMode::Stream:
            break;
    }
    return activePayloadLimits().reliable;
}

QString MessageComposer::validationError() const {
    if (m_sendLock) {
        return m_sendLock->reason;
    }
    const DeliveryMode delivery = deliveryMode();
    if (!m_toAll->isChecked() && m_nodes->currentText().isEmpty()) {
        return tr("There are no other nodes to send to.");
    }
    if (QString refusal = recipientError(); !refusal.isEmpty()) {
        return refusal;
    }
    if (delivery == DeliveryMode::Event && m_event->name().isEmpty()) {
        return tr("Enter a name for the user event.");
    }
    const auto bytes = payload();
    if (!bytes) {
        return tr("Invalid hex payload: expected pairs of digits (0-9, a-f).");
    }
    if (bytes->isEmpty() && delivery != DeliveryMode::Event) {
        return tr("The message is empty.");
    }
    return encodedSize(*bytes) > sizeLimit() ? tooLongError() : QString();
}

QString MessageComposer::tooLongError() const {
    switch (deliveryMode()) {
        case DeliveryMode::Gossip:
            return tr(
                "The message is too large to broadcast. Shorten it or send it to individual "
                "nodes.");
        case DeliveryMode::Event:
            return tr("The user event exceeds Serf's size limit. Shorten the name or payload.");
        case DeliveryMode::Packet:
            return tr(
                "The message is too large for a UDP packet. Shorten it or use reliable delivery.");
        case DeliveryMode::Stream:
            break;
    }
    return tr("The message is too large to send over TCP. Shorten it.");
}

QString MessageComposer::formatSize(int bytes) const {
    const QString size = QLocale().toString(bytes);
    const DeliveryMode delivery = deliveryMode();
    if (delivery == DeliveryMode::Event) {
        return tr("%1 of %2 B (including name and header)")
            .arg(size, QLocale().toString(sizeLimit()));
    }
    if (activePayloadLimits().bestEffort == 0) {
        return tr("%1 B").arg(size);
    }
    if (delivery == DeliveryMode::Packet || delivery == DeliveryMode::Gossip) {
        return tr("%1 of %2 B (packet limit)").arg(size, QLocale().toString(sizeLimit()));
    }
    const QString maximum = QLocale().toString(activePayloadLimits().bestEffort);
    return bytes <= activePayloadLimits().bestEffort
               ? tr("%1 B (UDP limit: %2 B)").arg(size, maximum)
               : tr("%1 B (exceeds the UDP limit of %2 B)").arg(size, maximum);
}

void MessageComposer::send() {
    const auto bytes = payload();
    if (!validationError().isEmpty() || !bytes) {
        return;
    }
    const DeliveryMode delivery = deliveryMode();
    const bool event = delivery == DeliveryMode::Event;
    Q_EMIT sendRequested(
        {m_toAll->isChecked() ? QString() : m_nodes->currentText(), *bytes,
         delivery == DeliveryMode::Stream, !isHex(), event ? m_event->name() : QString(),
         event && m_event->isCoalesceEnabled(), !event && m_envelope->isChecked()});
}

void MessageComposer::refresh() {
    const auto bytes = payload();
    const int size = bytes ? encodedSize(*bytes) : 0;
    const QString error = validationError();
    const bool everyone = m_toAll->isChecked();
    m_nodes->setEnabled(!everyone);
    m_deliveryButtons[0]->setEnabled(!everyone);
    const DeliveryMode delivery = deliveryMode();
    m_event->setVisible(delivery == DeliveryMode::Event);
    m_deliveryHint->parentWidget()->setVisible(delivery != DeliveryMode::Event);
    m_deliveryLabel->setText(delivery == DeliveryMode::Event ? tr("Event") : tr("Delivery"));
    const bool refused = !recipientError().isEmpty();
    m_event->setConsulMode(isConsulEvent());
    m_envelope->setVisible(delivery != DeliveryMode::Event);
    m_deliveryHint->setText(
        refused                            ? tr("Not supported by the recipient")
        : delivery == DeliveryMode::Stream ? tr("Uses TCP. Send failures are reported.")
        : delivery == DeliveryMode::Packet ? tr("Uses UDP. Delivery is not confirmed.")
        : m_envelope->isChecked() ? tr("Relayed only by Swimscope nodes. May not reach all nodes.")
                                  : tr("Uses gossip. Not relayed by other nodes."));
    m_deliveryHint->parentWidget()->setToolTip(m_deliveryHint->text());
    m_unlock->setText(m_sendLock ? m_sendLock->unlockLabel : tr("Send user event…"));
    m_unlock->setAccessibleName(m_unlock->text());
    m_unlock->setAccessibleDescription(error);
    m_unlock->setVisible(m_sendLock
                             ? !m_sendLock->unlockLabel.isEmpty()
                             : refused && !everyone && activePayloadLimits().broadcastIsUserEvent);
    m_size->setText(formatSize(size));
    // Do not style the text as an error if the user has not typed anything yet or sending is
    // locked.
    const bool isInputError =
        !m_sendLock && !error.isEmpty() && (refused || !m_text->document()->isEmpty());
    setStyleProperty(
        *m_size, "tone",
        isInputError && size > sizeLimit() ? QStringLiteral("error") : QStringLiteral("secondary"));
    setStyleProperty(*m_errorLabel, "tone",
                     isInputError ? QStringLiteral("error") : QStringLiteral("secondary"));
    m_errorLabel->setText(error);
    m_send->setEnabled(error.isEmpty());
    const QString recipient = m_nodes->currentText();
    m_send->setText(everyone              ? tr("Send to all nodes")
                    : recipient.isEmpty() ? tr("Send")
                                          : tr("Send to %1").arg(recipient));
    m_send->setToolTip(error);
    m_send->setAccessibleName(m_send->text());
    m_send->setAccessibleDescription(error);
}

/// Sends the message when Ctrl+Enter is pressed in any text field.
bool MessageComposer::eventFilter(QObject* watched, QEvent* event) {
    if (event->type() == QEvent::KeyPress) {
        const auto* key = static_cast<QKeyEvent*>(event);
        const bool enter = key->key() == Qt::Key_Return || key->key() == Qt::Key_Enter;
        if (enter && key->modifiers().testFlag(Qt::ControlModifier)) {
            send();
            return true;
        }
    }
    return QFrame::eventFilter(watched, event);
}

void MessageComposer::retranslate() {
    setAccessibleName(tr("New message"));
    m_toNode->setText(tr("One node"));
    m_toAll->setText(tr("All nodes"));
    m_nodes->setAccessibleName(tr("Recipient node"));
    m_deliveryButtons[0]->setText(tr("Reliable"));
    m_deliveryButtons[1]->setText(tr("Best effort"));
    m_format[0]->setText(tr("Text"));
    m_format[1]->setText(tr("Hex"));
    m_envelope->setText(tr("Envelope"));
    m_envelope->setToolTip(
        tr("Wrap the payload in an envelope with the sender, a timestamp and an ID. Only Swimscope "
           "nodes can decode it. If unchecked, the payload is sent unchanged."));
    m_envelope->setAccessibleDescription(m_envelope->toolTip());
    m_text->setAccessibleName(tr("Message payload"));
    m_text->setPlaceholderText(tr("Enter a message"));
    for (QAbstractButton* button :
         QList<QAbstractButton*>{m_toNode, m_toAll, m_deliveryButtons[0], m_deliveryButtons[1],
                                 m_format[0], m_format[1], m_envelope}) {
        button->setAccessibleName(button->text());
    }
    refresh();
}

}  // namespace swimscope::gui

#include "moc_message_composer.cpp"
