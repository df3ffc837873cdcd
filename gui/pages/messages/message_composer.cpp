#include "gui/pages/messages/message_composer.h"

#include <QCheckBox>
#include <QComboBox>
#include <QEvent>
#include <QGridLayout>
#include <QKeyEvent>
#include <QLabel>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QRadioButton>
#include <QToolButton>
#include <utility>

#include "gui/pages/messages/payload_editor.h"
#include "gui/pages/messages/user_event_fields.h"
#include "gui/widgets/style/zoom.h"
#include "gui/widgets/widget_kit.h"

namespace swimscope::gui {
namespace {

using DeliveryMode = MessageDraft::DeliveryMode;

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
    auto* row = makeWidget<QWidget>(parent, name);
    auto* layout = makeRowLayout(row, {}, {.spacing = spacing});
    for (QWidget* widget : widgets) {
        layout->addWidget(widget);
    }
    layout->addStretch(1);
    return row;
}

}  // namespace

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
    m_editor = new PayloadEditor(this);
    m_editor->textEdit().setMinimumHeight(kMinEditorHeight);
    m_editor->textEdit().installEventFilter(this);
    connect(m_editor, &PayloadEditor::changed, this, &MessageComposer::refresh);
    grid->addWidget(m_editor, 2, 1, 1, 2);
    m_envelope = makeWidget<QCheckBox>(this, QStringLiteral("envelope"));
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
    const QList<QToolButton*>& format = m_editor->formatButtons();
    auto* footer =
        makeRowLayout(nullptr,
                      {makeRowWidget(this, QStringLiteral("formatRow"), {format[0], format[1]}, 0),
                       m_envelope, m_unlock, Stretch{}, shortcut, m_send},
                      {.spacing = 8});
    grid->addLayout(footer, 3, 1, 1, 2);
    adaptToHeight(kShortPageHeight);
    for (QToolButton* button : m_deliveryButtons) {
        connect(button, &QToolButton::toggled, this, &MessageComposer::refresh);
    }
    connect(m_send, &QPushButton::clicked, this, &MessageComposer::send);
    onLanguageChange(*this, [this] { retranslate(); });
}

QWidget* MessageComposer::makeTargetRow() {
    m_toNode = makeWidget<QRadioButton>(this, QStringLiteral("toNode"));
    m_toNode->setChecked(true);
    m_toAll = makeWidget<QRadioButton>(this, QStringLiteral("toAllNodes"));
    m_nodes = makeWidget<QComboBox>(this, QStringLiteral("targetNode"));
    m_nodes->setMinimumWidth(200);
    m_nodes->setMaxVisibleItems(16);
    connect(m_toAll, &QRadioButton::toggled, this,
            [this, wasReliable = true](bool everyone) mutable {
                // Broadcasts are always best effort. Restore the previous choice when switching
                // back to a single node.
                wasReliable = everyone ? m_deliveryButtons[0]->isChecked() : wasReliable;
                m_deliveryButtons[everyone || !wasReliable ? 1 : 0]->setChecked(true);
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
    m_editor->setPayload(bytes);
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
    m_editor->textEdit().setFocus();
}

void MessageComposer::adaptToHeight(int pageHeight) {
    const bool low = pageHeight < scaled(kShortPageHeight);
    m_editor->textEdit().setMaximumHeight(low ? kMinEditorHeight
                                          : pageHeight < scaled(kTallPageHeight)
                                              ? kCompactEditorHeight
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

MessageDraft MessageComposer::draft() const {
    const bool envelope = m_envelope->isChecked();
    return {.isBroadcast = m_toAll->isChecked(),
            .node = m_nodes->currentText(),
            .reliable = m_deliveryButtons[0]->isChecked(),
            .envelope = envelope,
            .eventName = m_event->name(),
            .payload = m_editor->payload(),
            .limits = envelope ? m_envelopeLimits : m_rawLimits,
            .applications = m_applications};
}

QString MessageComposer::validationError() const {
    return m_sendLock ? m_sendLock->reason : draft().error();
}

void MessageComposer::send() {
    if (!validationError().isEmpty()) {
        return;
    }
    const MessageDraft message = draft();
    const bool event = message.deliveryMode() == DeliveryMode::Event;
    Q_EMIT sendRequested({message.isBroadcast ? QString() : message.node, *message.payload,
                          message.deliveryMode() == DeliveryMode::Stream, !m_editor->isHex(),
                          event ? message.eventName : QString(),
                          event && m_event->isCoalesceEnabled(), !event && message.envelope});
}

void MessageComposer::refresh() {
    const MessageDraft message = draft();
    const QString error = validationError();
    const bool everyone = m_toAll->isChecked();
    m_nodes->setEnabled(!everyone);
    m_deliveryButtons[0]->setEnabled(!everyone);
    const DeliveryMode delivery = message.deliveryMode();
    m_event->setVisible(delivery == DeliveryMode::Event);
    m_deliveryHint->parentWidget()->setVisible(delivery != DeliveryMode::Event);
    m_deliveryLabel->setText(delivery == DeliveryMode::Event ? tr("Event") : tr("Delivery"));
    const bool refused = !message.recipientError().isEmpty();
    m_event->setConsulMode(message.isConsulEvent());
    m_envelope->setVisible(delivery != DeliveryMode::Event);
    m_deliveryHint->setText(
        refused                            ? tr("Not supported by the recipient")
        : delivery == DeliveryMode::Stream ? tr("Uses TCP. Send failures are reported.")
        : delivery == DeliveryMode::Packet ? tr("Uses UDP. Delivery is not confirmed.")
        : m_envelope->isChecked() ? tr("Relayed only by Swimscope nodes. May not reach all nodes.")
                                  : tr("Uses gossip. Not relayed by other nodes."));
    m_deliveryHint->parentWidget()->setToolTip(m_deliveryHint->text());
    m_unlock->setText(m_sendLock ? m_sendLock->unlockLabel : tr("Send user event…"));
    m_unlock->setAccessibleDescription(error);
    m_unlock->setVisible(m_sendLock ? !m_sendLock->unlockLabel.isEmpty()
                                    : refused && !everyone && message.limits.broadcastIsUserEvent);
    // Do not style the text as an error if the user has not typed anything yet or sending is
    // locked.
    const bool isInputError =
        !m_sendLock && !error.isEmpty() && (refused || !m_editor->textEdit().document()->isEmpty());
    m_editor->setError(error, isInputError);
    m_editor->setSize(message.sizeText(), isInputError && message.isTooLong());
    setDisabledReason(*m_send, error);
    const QString recipient = m_nodes->currentText();
    m_send->setText(everyone              ? tr("Send to all nodes")
                    : recipient.isEmpty() ? tr("Send")
                                          : tr("Send to %1").arg(recipient));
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
    m_envelope->setText(tr("Envelope"));
    m_envelope->setToolTip(
        tr("Wrap the payload in an envelope with the sender, a timestamp and an ID. Only Swimscope "
           "nodes can decode it. If unchecked, the payload is sent unchanged."));
    m_envelope->setAccessibleDescription(m_envelope->toolTip());
    refresh();
}

}  // namespace swimscope::gui

#include "moc_message_composer.cpp"
