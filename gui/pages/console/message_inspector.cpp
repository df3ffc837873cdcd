#include "gui/pages/console/message_inspector.h"

#include <QMenu>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QScrollArea>
#include <QScrollBar>
#include <utility>

#include "gui/models/common/engine_text.h"
#include "gui/models/common/text_format.h"
#include "gui/models/connection/saved_messages.h"
#include "gui/models/logs/console_model.h"
#include "gui/models/payload/field_cell.h"
#include "gui/models/storage/files.h"
#include "gui/pages/capture_offer.h"
#include "gui/pages/console/delivery_view.h"
#include "gui/pages/console/message_composer.h"
#include "gui/pages/payload/payload_view.h"
#include "gui/pages/row_menu.h"
#include "gui/widgets/box_layout.h"
#include "gui/widgets/confirm_dialog.h"
#include "gui/widgets/disabled_reason.h"
#include "gui/widgets/file_dialogs.h"
#include "gui/widgets/widget_events.h"
#include "gui/widgets/widget_kit.h"
#include "gui/widgets/wrapping_label.h"

namespace swimscope::gui {
namespace {

/// Returns true if the payload is too large for a saved message, and would block the editor.
bool needsFile(const events::MessageRecord& message) {
    return std::ssize(*message.payload) > SavedMessages::kMaxPayloadBytes;
}

QString formatMessageTitle(const events::MessageRecord& message) {
    if (message.delivery == events::Delivery::Reliable) {
        return MessageInspector::tr("Reliable message");
    }
    if (message.delivery == events::Delivery::BestEffort && message.isOutgoing()) {
        return MessageInspector::tr("Best-effort message");
    }
    QString kind = translatePhrase(events::formatDelivery(message));
    if (message.header->name.empty()) {
        return kind;
    }
    return MessageInspector::tr("%1: %2").arg(kind, TextFormat::escapeName(message.header->name));
}

}  // namespace

MessageInspector::MessageInspector(const ConsoleModel& console, MessageComposer& composer,
                                   QWidget* parent)
    : InspectorView(parent), m_console(console), m_composer(composer) {
    setObjectName(QStringLiteral("messageInspector"));
    setAccessibleName(tr("Message details"));
    auto* body = makeWidget<QWidget>(this, QStringLiteral("messageBody"));
    m_title = new WrappingLabel(body, QStringLiteral("messageTitle"), FontRole::Title);
    m_origin =
        new WrappingLabel(body, QStringLiteral("messageOrigin"), FontRole::Body, "secondary");
    QLabel* heading = makeLabel(body, QStringLiteral("messagePayloadHeading"),
                                FontRole::SmallStrong, "secondary");
    heading->setText(tr("Payload"));
    m_payload = new PayloadView(body, nullptr);
    m_payload->useCompactLayout();
    m_details =
        new WrappingLabel(body, QStringLiteral("messageDetails"), FontRole::Small, "secondary");
    m_resendToUnknown = makeButton(body, QStringLiteral("resendToUnknownButton"));
    m_checkEffect = makeButton(body, QStringLiteral("checkEffectButton"));
    m_checkEffect->setText(tr("Check effect"));
    m_checkEffect->setToolTip(
        tr("Poll the recipients, and compare their application state with the last poll before the "
           "send"));
    m_delivery = new DeliveryView(m_resendToUnknown, body);
    m_capture = new CaptureOffer(body, QStringLiteral("messageCapture"), QBoxLayout::TopToBottom);
    // The scroll area sums the size hints, and the editor's hint is zero. The hint of a layout
    // includes the minimum height, which would otherwise be taken from the list of recipients.
    QBoxLayout* payload = makeColumnLayout(nullptr, {m_payload->editor()});
    QBoxLayout* column =
        makeColumnLayout(body,
                         {m_title,
                          m_origin,
                          Spacing{6},
                          makeButtons(),
                          Spacing{10},
                          makeRowLayout(nullptr, {{heading, 1}, m_payload->toolBar()}),
                          {payload, 1},
                          m_details,
                          {m_payload->decodeAsButton(), 0, Qt::AlignLeft},
                          {m_checkEffect, 0, Qt::AlignLeft},
                          Spacing{12},
                          m_delivery,
                          Spacing{6},
                          m_capture},
                         {.margins = {kMargin, kMargin, kMargin, kMargin}, .spacing = 4});
    // Without a stretch factor, the gap gets only the height that the payload does not need.
    column->addStretch(0);
    m_scroll = makeScrollArea(this, QStringLiteral("messageScroll"), body);
    m_scroll->setAccessibleName(accessibleName());
    enableKeyboardScrolling(*m_scroll);
    makeColumnLayout(this, {m_scroll});
    forwardFocusTo(*m_scroll);

    connect(m_resendToUnknown, &QPushButton::clicked, this, [this] {
        if (const auto followUp = m_message ? m_console.makeFollowUp(*m_message) : std::nullopt) {
            m_composer.send(*followUp);
        }
    });
    connect(&composer, &MessageComposer::conditionsChanged, this,
            &MessageInspector::refreshButtons);
    connect(m_checkEffect, &QPushButton::clicked, this, [this] {
        if (const events::MessageRef shown = m_message) {
            Q_EMIT effectRequested(shown);
        }
    });
    connect(m_payload, &PayloadView::fieldMenuAboutToShow, this, &MessageInspector::fillFieldMenu);
    connect(m_payload, &PayloadView::decoded, this, [this] {
        if (m_message) {
            m_details->setText(describePayload());
        }
    });
}

void MessageInspector::setDecoding(DecodingModel& model) {
    m_payload->setDecoding(model);
}

void MessageInspector::fillFieldMenu(QMenu& menu, const payload::LocatedField& field) {
    const QString term = makeFieldTerm(field.path, field.value);
    menu.addAction(tr("Filter by %1").arg(RowMenu::toItemText(menu, term)), this, [this, term] {
        Q_EMIT pageRequested();
        Q_EMIT filterRequested(term);
    });
    m_payload->addColumnAction(menu, field.path);
    if (field.value && field.value->number) {
        menu.addAction(tr("Plot"), this, [this, path = field.path] { Q_EMIT plotRequested(path); });
    }
}

QWidget* MessageInspector::makeButtons() {
    auto* row = makeWidget<QWidget>(this, QStringLiteral("messageButtons"));
    m_send = makeButton(row, QStringLiteral("replyButton"));
    m_edit = makeButton(row, QStringLiteral("editAsNewButton"));
    m_edit->setText(tr("Edit and send"));
    QPushButton* packets = makeButton(row, QStringLiteral("showPacketsButton"));
    packets->setText(tr("Show packets"));
    m_save = makeButton(row, QStringLiteral("saveMessageButton"));
    m_save->setText(tr("Save message…"));
    connect(m_save, &QPushButton::clicked, this, &MessageInspector::save);
    connect(m_send, &QPushButton::clicked, this, &MessageInspector::replyOrResend);
    connect(m_edit, &QPushButton::clicked, this, &MessageInspector::editAsNew);
    connect(packets, &QPushButton::clicked, this, [this] {
        if (const events::MessageRef shown = m_message) {
            Q_EMIT packetsRequested(*shown);
        }
    });

    QBoxLayout* first = makeRowLayout(nullptr, {m_send, m_edit}, {.spacing = 6});
    first->setAlignment(Qt::AlignLeft);
    QBoxLayout* second = makeRowLayout(nullptr, {m_save, packets}, {.spacing = 6});
    second->setAlignment(Qt::AlignLeft);
    QBoxLayout* all = makeRowLayout(row, {first, {second, 1}}, {.spacing = 6});
    // In a narrow view, the last two buttons move to a second line.
    row->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    onWidgetEvents(*row, {QEvent::Resize, QEvent::LayoutRequest}, [row, first, all, second] {
        const int needed = first->sizeHint().width() + all->spacing() + second->sizeHint().width();
        all->setDirection(needed <= row->width() ? QBoxLayout::LeftToRight
                                                 : QBoxLayout::TopToBottom);
    });
    return row;
}

void MessageInspector::setCaptureAction(QAction& action) {
    m_capture->setAction(action);
}

void MessageInspector::refreshCaptureOffer() {
    const events::Delivery delivery = m_message->delivery;
    // A peer's UDP message can be a broadcast.
    const bool isGossip =
        delivery == events::Delivery::BestEffort
            ? !m_message->isOutgoing()
            : delivery != events::Delivery::Reliable && delivery != events::Delivery::Response;
    const bool lacksPath = m_message->transmissions.empty() && m_message->error.empty();
    m_capture->setRelevant(lacksPath && isGossip);
}

void MessageInspector::setMessage(const events::MessageRef& message) {
    const events::MessageRef previous = std::exchange(m_message, message);
    if (!message) {
        return;
    }
    if (!previous || previous->id != message->id) {
        m_scroll->verticalScrollBar()->setValue(0);
    }
    if (previous != message) {
        refresh();
    }
    // The follow-up also depends on later messages.
    refreshButtons();
}

void MessageInspector::replyOrResend() {
    if (!m_message) {
        return;
    }
    if (m_message->isOutgoing()) {
        m_composer.send(OutgoingMessage::fromRecord(*m_message));
    } else if (const auto node = findSenderNode(*m_message)) {
        Q_EMIT pageRequested();
        m_composer.setTarget(*node);
        m_composer.setFocus();
    }
}

void MessageInspector::editAsNew() {
    if (!m_message) {
        return;
    }
    OutgoingMessage draft = OutgoingMessage::fromRecord(*m_message);
    // A program may ignore a message that names itself, so an overheard one keeps its recipient.
    const bool isOverheard =
        !m_message->hasCallback && !m_message->isOutgoing() && !m_message->transmissions.empty();
    draft.nodes = isOverheard ? toNodeNames({m_message->transmissions.front().to})
                              : ConsoleRow(m_message).nodes();
    Q_EMIT pageRequested();
    m_composer.editMessage(draft);
    m_composer.setFocus();
}

QString MessageInspector::describeOrigin() const {
    const QString time = TextFormat::shortTime(m_message->time);
    if (m_message->isOutgoing()) {
        return tr("From Swimscope at %1").arg(time);
    }
    if (m_message->origin().empty()) {
        return tr("Received at %1").arg(time);
    }
    // The sender of a UDP packet can be a relay, and a TCP connection identifies only a host.
    const bool isAuthor = !m_message->header->author.empty();
    if (!isAuthor && m_message->delivery == events::Delivery::Reliable) {
        return tr("From the host of %1 at %2").arg(m_console.nodeLabel(m_message->origin()), time);
    }
    return (isAuthor ? tr("From %1 at %2") : tr("First seen from %1 at %2"))
        .arg(m_console.nodeLabel(m_message->origin()), time);
}

QString MessageInspector::describePayload() const {
    const events::MessageRecord& shown = *m_message;
    QStringList parts{m_payload->formatName().isEmpty()
                          ? TextFormat::escapeName(shown.header->format)
                          : m_payload->formatName(),
                      tr("%1 B").arg(TextFormat::number(static_cast<qint64>(shown.size())))};
    if (shown.omitted > 0 && !shown.payload->empty()) {
        parts << tr("truncated to %1 B").arg(TextFormat::number(std::ssize(*shown.payload)));
    }
    if (shown.header->hasEnvelope) {
        parts << tr("Swimscope envelope");
    }
    if (!shown.isOutgoing() && shown.senders.size() == 1 && isDirectDelivery(shown.delivery)) {
        const bool isTcp = shown.delivery == events::Delivery::Reliable;
        parts << (isTcp ? tr("TCP from %1") : tr("UDP from %1"))
                     .arg(QString::fromStdString(shown.senders.front().address.toString()));
    }
    parts.removeAll(QString());
    return parts.join(QStringLiteral(" · "));
}

void MessageInspector::refresh() {
    m_title->setText(formatMessageTitle(*m_message));
    m_origin->setText(describeOrigin());
    m_payload->setShortened(m_message->omitted > 0);
    m_payload->setPayload(
        toByteArray(*m_message->payload),
        m_message->size() > 0
            ? tr("Not recorded. Select “Store message payloads” in History settings.")
            : tr("Empty"),
        {}, m_message->header->productId);
    m_payload->toolBar()->setVisible(!m_message->payload->empty());
    m_details->setText(describePayload());
    m_delivery->setMessage(*m_message, m_console);
    refreshCaptureOffer();
}

void MessageInspector::save() {
    // The selection can change while a dialog is open.
    const events::MessageRef message = m_message;
    if (!message) {
        return;
    }
    if (!needsFile(*message)) {
        m_composer.saveMessage(OutgoingMessage::fromRecord(*message));
        return;
    }
    const QString path =
        chooseFileToSave(*this, tr("Save payload"),
                         datedFileName({QStringLiteral("payload")}) + QLatin1String(".bin"),
                         {tr("Binary files (*.bin)")});
    if (path.isEmpty()) {
        return;
    }
    const QString error =
        writeFile(path, toByteArray(*message->payload), base::NewFileMode::Private);
    if (!error.isEmpty()) {
        ConfirmDialog::showError(*this, tr("Cannot save file"), error);
    }
}

void MessageInspector::refreshButtons() {
    if (!m_message) {
        return;
    }
    const std::optional<OutgoingMessage> followUp = m_console.makeFollowUp(*m_message);
    const bool canFollowUp = followUp && m_composer.checkMessage(*followUp).isEmpty();
    if (canFollowUp) {
        m_resendToUnknown->setText(tr("Send to %1 more over TCP").arg(followUp->nodes.size()));
    }
    m_resendToUnknown->setVisible(canFollowUp);

    const bool hasComposer = !m_composer.isHidden() && !m_composer.isLockedPermanently();
    const bool reachesDelegate =
        isDirectDelivery(m_message->delivery) || m_message->delivery == events::Delivery::Broadcast;
    const bool wasSent = m_message->isOutgoing() && m_message->error.empty();
    m_checkEffect->setVisible(hasComposer && wasSent && reachesDelegate);
    const OutgoingMessage content = OutgoingMessage::fromRecord(*m_message);
    const QString incomplete =
        reasonIf(m_message->omitted > 0, tr("The complete payload is not available"));
    // The composer has no field for the tag filter of a query from the CLI.
    m_edit->setVisible(hasComposer && content.tags.empty());
    setDisabledReason(
        *m_edit,
        firstReason({incomplete, reasonIf(needsFile(*m_message),
                                          tr("The payload is too large for the editor. Save it to "
                                             "a file, and select the format “File…”."))}));
    m_save->setText(needsFile(*m_message) ? tr("Save payload…") : tr("Save message…"));
    const bool canBeTemplate =
        hasComposer && content.tags.empty() && m_message->delivery != events::Delivery::Response;
    m_save->setVisible(canBeTemplate || needsFile(*m_message));
    setDisabledReason(*m_save, incomplete);
    if (m_message->isOutgoing()) {
        m_send->setText(tr("Resend"));
        m_send->setVisible(hasComposer);
        setDisabledReason(*m_send, firstReason({incomplete, m_composer.checkMessage(content)}));
    } else {
        m_send->setText(tr("Reply"));
        // The node that has passed a broadcast on need not be its author.
        const bool hasAuthor = m_message->header->hasEnvelope;
        m_send->setVisible(hasComposer && (isDirectDelivery(m_message->delivery) || hasAuthor));
        setDisabledReason(*m_send, reasonIf(!findSenderNode(*m_message),
                                            tr("The source address does not identify one node")));
    }
}

}  // namespace swimscope::gui

#include "moc_message_inspector.cpp"
