#include "gui/pages/messages/message_composer.h"

#include <QCheckBox>
#include <QGridLayout>
#include <QKeyEvent>
#include <QLabel>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QToolButton>
#include <algorithm>
#include <utility>

#include "gui/pages/messages/payload_editor.h"
#include "gui/pages/messages/serf_fields.h"
#include "gui/widgets/style/zoom.h"
#include "gui/widgets/widget_kit.h"

namespace swimscope::gui {
namespace {

enum ComposerRow { kRecipientRow, kNameRow, kPayloadRow, kFooterRow };
enum DeliveryButton { kReliableButton, kBestEffortButton, kGossipButton, kQueryButton };

/// Sizes in pixels at 100% zoom. The editor takes a seventh of the page height, up to
/// kMaxEditorHeight. All options fit in its first row if the page is kWidePageWidth wide.
constexpr int kMaxEditorHeight = 124;
constexpr int kMinPayloadRowHeight = 56;
constexpr int kShortPageHeight = 480;
constexpr int kWidePageWidth = 1240;
/// In a narrower page, the footer has no space for the shortcut of the Send button.
constexpr int kShortcutPageWidth = 900;
/// Index in the footer at which the options are inserted, after the size label.
constexpr int kFooterOptionsIndex = 1;

/// Serf agents parse every user message as a Serf message.
bool acceptsDirectMessages(const diagnosis::Recipient& peer) {
    return peer.acceptsAnyPayload() || !peer.product->traits().usesSerfProtocol();
}

}  // namespace

MessageComposer::MessageComposer(QWidget* parent)
    : QFrame(parent), m_sendLock(SendLock{tr("Connect to a cluster to send messages."), {}}) {
    setObjectName(QStringLiteral("messageComposer"));
    setProperty("panel", QStringLiteral("foot"));
    // The wide layout must not prevent the window from shrinking to the narrow one.
    setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
    m_recipients = new RecipientField(this);
    m_deliveryButtons = makeSegmentButtons(this, QStringLiteral("how"), 4);
    m_serfFields = new SerfFields(this);
    m_editor = new PayloadEditor(this, QStringLiteral("payload"), tr("Message payload"));
    m_editor->textEdit().setPlaceholderText(tr("Enter a message"));
    m_options = makeWidget<QWidget>(this, QStringLiteral("payloadOptions"));
    m_envelope = makeWidget<QCheckBox>(m_options, QStringLiteral("envelope"));
    m_envelope->setToolTip(
        tr("Wrap the payload in an envelope with the sender, a timestamp and an ID. Only "
           "Swimscope nodes can decode it. If unchecked, the payload is sent unchanged."));
    m_envelope->setAccessibleDescription(m_envelope->toolTip());
    makeRowLayout(m_options, {m_editor->viewBar(), Spacing{16}, m_envelope});
    QLayout* how = makeRowLayout(nullptr, {m_deliveryButtons[0], m_deliveryButtons[1],
                                           m_deliveryButtons[2], m_deliveryButtons[3]});
    const auto makeRowLabel = [this](const char* name) {
        return makeLabel(this, QLatin1String(name), FontRole::Body, "secondary");
    };
    QLabel* to = makeRowLabel("toLabel");
    QLabel* name = makeRowLabel("nameLabel");
    QLabel* payload = makeRowLabel("payloadLabel");
    payload->setContentsMargins(0, 4, 0, 0);
    auto* grid = new QGridLayout(this);
    grid->setHorizontalSpacing(16);
    grid->setColumnStretch(1, 1);
    grid->setRowStretch(kPayloadRow, 1);
    grid->addWidget(to, kRecipientRow, 0);
    grid->addLayout(makeRowLayout(nullptr, {{m_recipients, 1}, how, m_options}, {.spacing = 16}),
                    kRecipientRow, 1);
    grid->addWidget(name, kNameRow, 0);
    grid->addWidget(m_serfFields, kNameRow, 1);
    grid->addWidget(payload, kPayloadRow, 0, Qt::AlignTop);
    grid->addWidget(m_editor, kPayloadRow, 1);
    grid->addLayout(makeFooter(), kFooterRow, 1);

    for (QWidget* field : findChildren<QWidget*>()) {
        field->installEventFilter(this);
    }
    for (QToolButton* button : std::as_const(m_deliveryButtons)) {
        connect(button, &QToolButton::toggled, this, &MessageComposer::refresh);
    }
    connect(m_recipients, &RecipientField::changed, this, &MessageComposer::refresh);
    connect(m_serfFields, &SerfFields::changed, this, &MessageComposer::refresh);
    connect(m_editor, &PayloadEditor::changed, this, &MessageComposer::refresh);
    connect(m_envelope, &QCheckBox::toggled, this, &MessageComposer::refresh);
    setAccessibleName(tr("New message"));
    to->setText(tr("To"));
    name->setText(tr("Name"));
    payload->setText(tr("Payload"));
    refresh();
}

QLayout* MessageComposer::makeFooter() {
    m_size = makeParagraph(this, QStringLiteral("sizeMeter"), FontRole::Small, "secondary");
    QLabel* shortcut = makeLabel(this, QStringLiteral("sendShortcut"), FontRole::Small, "hint");
    shortcut->setText(QKeySequence(Qt::CTRL | Qt::Key_Enter).toString(QKeySequence::NativeText));
    m_unlock = makeButton(this, QStringLiteral("unlockButton"));
    m_send = makeButton(this, QStringLiteral("sendButton"), "primary", QStringLiteral("send"));
    connect(m_send, &QPushButton::clicked, this, &MessageComposer::sendDraft);
    connect(m_unlock, &QPushButton::clicked, this, [this] {
        if (m_sendLock) {
            Q_EMIT unlockRequested();
        } else {
            Q_EMIT joinRequested();
        }
    });
    return makeRowLayout(nullptr, {{m_size, 1}, m_unlock, shortcut, m_send}, {.spacing = 12});
}

void MessageComposer::setNodes(const NodeNames& names, const NodeApplicationMap& applications) {
    m_applications = applications;
    m_recipients->setKnownNodes(names);
    selectOfferedDelivery(/*isReset=*/false);
    refresh();
    Q_EMIT conditionsChanged();
}

void MessageComposer::setNodeMatcher(NodeMatcher matcher) {
    m_recipients->setMatcher(std::move(matcher));
}

void MessageComposer::setTarget(const NodeName& node) {
    if (!acceptsDirectMessages(m_applications.value(node))) {
        setDelivery(events::Delivery::Query);
    } else if (m_deliveryButtons[kGossipButton]->isChecked()) {
        setDelivery(events::Delivery::Reliable);
    }
    m_recipients->setRecipients({node});
}

void MessageComposer::setMessage(const OutgoingMessage& message) {
    setDelivery(message.delivery);
    m_recipients->setRecipients(message.nodes);
    m_serfFields->load(message);
    m_envelope->setChecked(message.envelope);
    m_editor->setPayload(message.payload);
}

void MessageComposer::clearDraft() {
    setMessage({});
    m_recipients->clear();
    selectOfferedDelivery(/*isReset=*/true);
}

void MessageComposer::setSendingAllowed(bool allowed, const QString& reason,
                                        const QString& unlockLabel) {
    const auto lock = allowed ? std::nullopt : std::optional(SendLock{reason, unlockLabel});
    if (m_sendLock != lock) {
        m_sendLock = lock;
        refresh();
        Q_EMIT conditionsChanged();
    }
}

void MessageComposer::setPayloadLimits(const MessageSizeLimits& raw,
                                       const MessageSizeLimits& envelope) {
    if (raw == m_rawLimits && envelope == m_envelopeLimits) {
        return;
    }
    const bool isOtherApplication = raw.broadcastIsUserEvent != m_rawLimits.broadcastIsUserEvent;
    m_rawLimits = raw;
    m_envelopeLimits = envelope;
    selectOfferedDelivery(isOtherApplication);
    refresh();
    Q_EMIT conditionsChanged();
}

void MessageComposer::setMember(bool isMember) {
    if (m_isMember != isMember) {
        m_isMember = isMember;
        refresh();
        Q_EMIT conditionsChanged();
    }
}

std::optional<MessageComposer::SendLock> MessageComposer::findLock(events::Delivery method) const {
    if (m_sendLock || m_isMember || isDirectDelivery(method)) {
        return m_sendLock;
    }
    return SendLock{tr("Join the cluster to send a broadcast."), tr("Join…")};
}

void MessageComposer::adaptToPage(const QSize& page) {
    auto& grid = static_cast<QGridLayout&>(*layout());
    const int gap = page.height() < scaled(kShortPageHeight) ? 6 : 10;
    grid.setVerticalSpacing(gap);
    grid.setContentsMargins(16, gap + 2, 16, gap);
    grid.setRowMinimumHeight(
        kPayloadRow,
        std::clamp(page.height() / 7, scaled(kMinPayloadRowHeight), scaled(kMaxEditorHeight)));
    findChild<QLabel*>(QStringLiteral("sendShortcut"))
        ->setVisible(page.width() >= scaled(kShortcutPageWidth));
    const bool isNarrow = page.width() < scaled(kWidePageWidth);
    if (m_isNarrow == isNarrow) {
        return;
    }
    m_isNarrow = isNarrow;
    const auto rowAt = [&grid](int row) {
        return static_cast<QBoxLayout*>(grid.itemAtPosition(row, 1)->layout());
    };
    rowAt(isNarrow ? kRecipientRow : kFooterRow)->removeWidget(m_options);
    rowAt(isNarrow ? kFooterRow : kRecipientRow)
        ->insertWidget(isNarrow ? kFooterOptionsIndex : -1, m_options);
    setTabOrderFromLayout(*this);
    refresh();
}

events::Delivery MessageComposer::delivery() const {
    using events::Delivery;
    if (m_deliveryButtons[kReliableButton]->isChecked()) {
        return Delivery::Reliable;
    }
    if (m_deliveryButtons[kBestEffortButton]->isChecked()) {
        return Delivery::BestEffort;
    }
    if (m_deliveryButtons[kQueryButton]->isChecked()) {
        return Delivery::Query;
    }
    if (m_rawLimits.broadcastIsUserEvent) {
        return Delivery::UserEvent;
    }
    return Delivery::Broadcast;
}

void MessageComposer::setDelivery(events::Delivery method) {
    using events::Delivery;
    DeliveryButton button = kGossipButton;
    if (method == Delivery::Reliable) {
        button = kReliableButton;
    } else if (method == Delivery::BestEffort) {
        button = kBestEffortButton;
    } else if (method == Delivery::Query) {
        button = kQueryButton;
    }
    if (isOffered(button)) {
        m_deliveryButtons[button]->setChecked(true);
    }
}

bool MessageComposer::isOffered(int button) const {
    if (!m_rawLimits.broadcastIsUserEvent) {
        return button != kQueryButton;
    }
    if (button == kGossipButton) {
        return std::all_of(
            m_applications.begin(), m_applications.end(),
            [](const diagnosis::Recipient& peer) { return bool(peer.checkUserEvent()); });
    }
    return button == kQueryButton ||
           std::any_of(m_applications.begin(), m_applications.end(), acceptsDirectMessages);
}

bool MessageComposer::offersDirectMessages() const {
    return isOffered(kReliableButton);
}

bool MessageComposer::canUseEnvelope() const {
    return std::ranges::any_of(m_applications, &diagnosis::Recipient::isSwimscope);
}

void MessageComposer::selectOfferedDelivery(bool isReset) {
    const auto selected = std::ranges::find_if(m_deliveryButtons, &QToolButton::isChecked);
    if (!isReset && isOffered(static_cast<int>(selected - m_deliveryButtons.begin()))) {
        return;
    }
    if (!m_rawLimits.broadcastIsUserEvent) {
        setDelivery(events::Delivery::Reliable);
    } else {
        setDelivery(isOffered(kGossipButton) ? events::Delivery::UserEvent
                                             : events::Delivery::Query);
    }
}

MessageDraft MessageComposer::toDraft(const OutgoingMessage& message) const {
    return {message, {}, message.envelope ? m_envelopeLimits : m_rawLimits, m_applications};
}

MessageDraft MessageComposer::draft() const {
    const std::optional<QByteArray> payload = m_editor->payload();
    OutgoingMessage message{{}, payload.value_or(QByteArray()), delivery(), m_editor->isText()};
    const bool isQuery = message.delivery == events::Delivery::Query;
    if (isQuery || message.delivery == events::Delivery::UserEvent) {
        m_serfFields->store(message);
    } else {
        message.envelope = m_envelope->isChecked() && canUseEnvelope();
    }
    if (isQuery || isDirectDelivery(message.delivery)) {
        const RecipientField::Recipients recipients = m_recipients->recipients();
        message.nodes = isQuery && recipients.isAll ? NodeNames() : recipients.nodes;
    }
    MessageDraft result = toDraft(message);
    if (!payload) {
        result.payloadError = m_editor->inputError();
    }
    return result;
}

QString MessageComposer::validationError() const {
    if (const auto lock = findLock(delivery())) {
        return lock->reason;
    }
    const bool isGossip = m_deliveryButtons[kGossipButton]->isChecked();
    const QString error = isGossip ? QString() : m_recipients->recipients().error;
    return error.isEmpty() ? draft().error() : error;
}

QString MessageComposer::checkMessage(const OutgoingMessage& message) const {
    const auto lock = findLock(message.delivery);
    return lock ? lock->reason : toDraft(message).error();
}

void MessageComposer::send(const OutgoingMessage& message) {
    if (!m_sendLock && checkMessage(message).isEmpty()) {
        Q_EMIT sendRequested(message);
    }
}

void MessageComposer::sendDraft() {
    if (validationError().isEmpty()) {
        send(draft().message);
    }
}

void MessageComposer::refresh() {
    const bool isGossip = m_deliveryButtons[kGossipButton]->isChecked();
    m_recipients->setBroadcast(isGossip);
    const MessageDraft current = draft();
    const OutgoingMessage& message = current.message;
    const QString error = validationError();
    const bool hasName = message.delivery == events::Delivery::UserEvent ||
                         message.delivery == events::Delivery::Query;
    refreshDeliveryButtons();
    m_serfFields->refresh(current, !m_isNarrow);
    m_serfFields->setVisible(hasName);
    static_cast<QGridLayout*>(layout())->itemAtPosition(kNameRow, 0)->widget()->setVisible(hasName);
    m_envelope->setVisible(!hasName && canUseEnvelope());
    m_envelope->setText(m_isNarrow ? tr("Envelope") : tr("Wrap in Swimscope envelope"));
    const bool refused = !current.recipientError().isEmpty();
    const auto lock = findLock(message.delivery);
    m_unlock->setText(lock ? lock->unlockLabel : QString());
    m_unlock->setAccessibleDescription(error);
    m_unlock->setVisible(!m_unlock->text().isEmpty());
    // Do not style the text as an error if the user has not entered a payload yet or sending is
    // locked.
    const bool hasInput = !message.payload.isEmpty() || current.payloadError;
    const bool isRejected = !lock && !error.isEmpty();
    const bool isInputError = isRejected && (refused || hasInput);
    const bool showsGuarantees =
        message.delivery == events::Delivery::Broadcast && !lock && !isInputError;
    m_editor->setError(showsGuarantees
                           ? tr("memberlist guarantees neither delivery nor uniqueness: a "
                                "broadcast can miss a node or arrive several times.")
                           : error,
                       isInputError);
    m_size->setText(current.sizeText());
    setStyleProperty(*m_size, "tone",
                     QLatin1String(isInputError && current.isTooLong() ? "error" : "secondary"));
    setDisabledReason(*m_send, error);
    constexpr qsizetype kMaxButtonName = 24;
    const auto count = static_cast<int>(message.nodes.size());
    QString name = escapeOrEmpty(firstNode(message.nodes));
    if (count == 1 && name.size() <= kMaxButtonName) {
        m_send->setText(tr("Send to %1").arg(name.replace(u'&', QLatin1String("&&"))));
    } else if (count > 0) {
        m_send->setText(tr("Send to %n node(s)", nullptr, count));
    } else if (isGossip || m_recipients->recipients().isAll) {
        m_send->setText(tr("Send to all nodes"));
    } else {
        m_send->setText(tr("Send"));
    }
}

void MessageComposer::refreshDeliveryButtons() {
    const bool isSerf = m_rawLimits.broadcastIsUserEvent;
    const auto label = [this](DeliveryButton button, const QString& text, const QString& tip) {
        m_deliveryButtons[button]->setText(text);
        m_deliveryButtons[button]->setToolTip(tip);
        m_deliveryButtons[button]->setAccessibleDescription(tip);
    };
    label(kReliableButton, tr("Reliable (TCP)"), tr("Uses TCP. Send failures are reported."));
    label(kBestEffortButton, tr("Best effort (UDP)"), tr("Uses UDP. Delivery is not confirmed."));
    if (isSerf) {
        label(kGossipButton, tr("User event"), tr("Uses gossip. Relayed by all agents."));
    } else {
        label(kGossipButton, tr("Broadcast (gossip)"),
              m_envelope->isChecked()
                  ? tr("Relayed only by Swimscope nodes. May not reach all nodes.")
                  : tr("Uses gossip. Relayed only if the application re-queues the message."));
    }
    label(kQueryButton, tr("Query"), tr("Uses gossip. Agents send acks and responses over UDP."));
    QList<QToolButton*> offered;
    for (int button = 0; button < m_deliveryButtons.size(); ++button) {
        m_deliveryButtons[button]->setVisible(isOffered(button));
        if (isOffered(button)) {
            offered << m_deliveryButtons[button];
        }
    }
    for (QToolButton* button : std::as_const(offered)) {
        const bool isLast = button == offered.constLast();
        const char* position = isLast ? "last" : "middle";
        if (button == offered.constFirst()) {
            position = isLast ? "only" : "first";
        }
        setStyleProperty(*button, "segment", QLatin1String(position));
    }
}

/// A focus proxy would make the form itself a stop in the tab order.
void MessageComposer::focusInEvent(QFocusEvent*) {
    if (m_serfFields->isVisible() && draft().message.name.isEmpty()) {
        m_serfFields->focusName();
    } else {
        m_editor->textEdit().setFocus();
    }
}

/// Sends the message when Ctrl+Enter is pressed in any field.
bool MessageComposer::eventFilter(QObject* watched, QEvent* event) {
    if (event->type() == QEvent::KeyPress) {
        const auto* key = static_cast<QKeyEvent*>(event);
        const bool enter = key->key() == Qt::Key_Return || key->key() == Qt::Key_Enter;
        if (enter && key->modifiers().testFlag(Qt::ControlModifier)) {
            sendDraft();
            return true;
        }
    }
    return QFrame::eventFilter(watched, event);
}

}  // namespace swimscope::gui

#include "moc_message_composer.cpp"
