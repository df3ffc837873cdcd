#include "gui/pages/messages/message_inspector.h"

#include <QHeaderView>
#include <QLabel>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QTableView>
#include <algorithm>

#include "gui/models/common/engine_text.h"
#include "gui/models/common/text_format.h"
#include "gui/models/logs/recipient_table_model.h"
#include "gui/models/logs/sender_table_model.h"
#include "gui/pages/messages/message_composer.h"
#include "gui/pages/payload_view.h"
#include "gui/widgets/style/theme.h"
#include "gui/widgets/style/zoom.h"
#include "gui/widgets/tables/cell_paint.h"
#include "gui/widgets/tables/column_fitter.h"
#include "gui/widgets/widget_kit.h"

namespace swimscope::gui {
namespace {

/// Range of the number of nodes that are visible without scrolling their table.
constexpr int kMinVisibleNodes = 3;
constexpr int kMaxVisibleNodes = 20;

class RecipientDelegate final : public RowDelegate {
public:
    using RowDelegate::RowDelegate;

protected:
    void paintContent(QPainter& painter, const QRect& content,
                      const QModelIndex& index) const override {
        const bool hasFailed = index.data(RecipientTableModel::FailedRole).toBool();
        paintRuns(painter, content, {makeResultRun(index.data().toString(), hasFailed)});
    }
};

QTableView* makeInspectorTable(QWidget* parent, const QString& name, QAbstractItemModel* model) {
    auto* table = new QTableView(parent);
    setUpTable(*table, name);
    table->setModel(model);
    table->setItemDelegate(new RecipientDelegate(table));
    table->setSelectionMode(QAbstractItemView::SingleSelection);
    table->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Ignored);
    return table;
}

void fitHeightToRows(QTableView& table) {
    const auto heightFor = [&table](int maxRows) {
        const int rows = std::min(table.model()->rowCount(), maxRows);
        return table.horizontalHeader()->minimumHeight() +
               rows * table.verticalHeader()->defaultSectionSize() + 2 * table.frameWidth();
    };
    table.setMinimumHeight(heightFor(kMinVisibleNodes));
    table.setMaximumHeight(heightFor(kMaxVisibleNodes));
}

/// Returns true if the senders of the copies add anything to the sender in the title.
bool isRepeatedOrRelayed(const LoggedMessage& message) {
    if (message.copies != 1) {
        return message.copies > 1;
    }
    const std::optional<NodeName>& peer = message.senders.first().node;
    return peer && peer != firstNode(message.content.nodes);
}

}  // namespace

TextRun makeResultRun(const QString& text, bool hasFailed) {
    return {text, hasFailed ? theme().error : theme().text2, fontForRole(FontRole::Body)};
}

MessageInspector::MessageInspector(MessageComposer& composer, QWidget* parent)
    : QFrame(parent), m_composer(composer) {
    setObjectName(QStringLiteral("messageInspector"));
    setProperty("panel", QStringLiteral("surface"));
    m_title = makeParagraph(this, QStringLiteral("inspectorTitle"), FontRole::Heading);
    m_details =
        makeParagraph(this, QStringLiteral("inspectorDetails"), FontRole::Small, "secondary");
    m_result = makeParagraph(this, QStringLiteral("inspectorResult"), FontRole::Small, "secondary");
    m_packets = makeButton(this, QStringLiteral("showPacketsButton"), "flat");
    m_packets->setText(tr("Show packets"));
    connect(m_packets, &QPushButton::clicked, this,
            [this] { Q_EMIT packetsRequested(LoggedMessage(*m_message)); });
    m_edit = makeButton(this, QStringLiteral("editAsNewButton"), "flat");
    m_edit->setText(tr("Edit as new"));
    m_resendToUnknown = makeButton(this, QStringLiteral("resendToUnknownButton"));
    makeNodeTables();
    m_send = makeButton(this, QStringLiteral("replyButton"));
    m_payload = new PayloadView(this, m_send);
    // Next to wrapped labels, only a nested layout reserves the minimum heights of these widgets.
    QLayout* content = makeColumnLayout(nullptr,
                                        {{m_recipientTable, 30},
                                         {m_senderTable, 30},
                                         m_evidence,
                                         m_payload->toolBar(),
                                         {m_payload->editor(), 10}},
                                        {.spacing = 6});
    makeColumnLayout(this,
                     {makeRowLayout(nullptr, {{m_title, 1}, m_edit}),
                      makeRowLayout(nullptr, {{m_details, 1}, m_packets}),
                      makeRowLayout(nullptr, {{m_result, 1}, m_resendToUnknown}, {.spacing = 8}),
                      {content, 40},
                      Stretch{}},
                     {.margins = {16, 10, 16, 6}, .spacing = 6});
    connect(m_resendToUnknown, &QPushButton::clicked, this, &MessageInspector::editForUnknownNodes);
    connect(&Zoom::instance(), &Zoom::changed, this, &MessageInspector::refresh);
    connect(m_edit, &QPushButton::clicked, this, [this] {
        m_composer.setMessage(m_message->content);
        m_composer.setFocus();
    });
    connect(m_send, &QPushButton::clicked, this, [this] {
        // Pass a copy, because the selection can change while the confirmation dialog is open.
        if (m_message->outgoing) {
            m_composer.send(OutgoingMessage(m_message->content));
        } else {
            reply();
        }
    });
    connect(&composer, &MessageComposer::conditionsChanged, this,
            &MessageInspector::refreshButtons);
    setAccessibleName(tr("Message details"));
    refresh();
}

void MessageInspector::makeNodeTables() {
    m_recipients = new RecipientTableModel(this);
    m_recipientTable = makeInspectorTable(this, QStringLiteral("recipientTable"), m_recipients);
    m_recipientTable->setAccessibleName(tr("Result per node"));
    new ColumnFitter(*m_recipientTable,
                     [](int column) { return column == RecipientTableModel::Evidence; });
    m_evidence =
        makeParagraph(this, QStringLiteral("inspectorEvidence"), FontRole::Small, "secondary");
    connect(m_recipientTable->selectionModel(), &QItemSelectionModel::currentRowChanged, this,
            &MessageInspector::refreshEvidence);

    m_senders = new SenderTableModel(this);
    m_senderTable = makeInspectorTable(this, QStringLiteral("senderTable"), m_senders);
    m_senderTable->setAccessibleName(tr("Nodes that sent copies"));
    new ColumnFitter(*m_senderTable, [](int column) { return column == SenderTableModel::Node; });
}

void MessageInspector::setMessage(const LoggedMessage* message, const QString& time) {
    m_message = message ? std::optional(*message) : std::nullopt;
    m_time = time;
    m_payload->setPayload(message ? message->content.payload : QByteArray(),
                          message && message->size > 0
                              ? tr("The payload was not recorded. Only its size is known.")
                              : tr("The payload is empty."),
                          {}, message ? message->productId : "");
    refresh();
}

NodeNames MessageInspector::resendTargets() const {
    const bool isBroadcast =
        m_message && m_message->content.delivery == events::Delivery::Broadcast;
    if (!isBroadcast || !m_composer.offersDirectMessages()) {
        return {};
    }
    return m_message->unknownRecipients().mid(0, MessageDraft::kMaxRecipients);
}

void MessageInspector::editForUnknownNodes() {
    OutgoingMessage message = m_message->content;
    message.delivery = events::Delivery::Reliable;
    message.nodes = resendTargets();
    m_composer.setMessage(message);
    m_composer.setFocus();
}

QString MessageInspector::replyError() const {
    const OutgoingMessage& content = m_message->content;
    if (!isDirectDelivery(content.delivery)) {
        return tr("Only direct messages can be replied to");
    }
    if (content.nodes.isEmpty()) {
        return tr("The source address does not identify one node");
    }
    return {};
}

void MessageInspector::reply() {
    if (m_message && !m_message->outgoing && replyError().isEmpty()) {
        m_composer.setTarget(m_message->content.nodes.first());
        m_composer.setFocus();
    }
}

QString MessageInspector::describeOrigin() const {
    const LoggedMessage& message = *m_message;
    const bool isTcp = message.content.delivery == events::Delivery::Reliable;
    QString origin = message.deliveryText();
    if (!message.address.isEmpty()) {
        origin = (isTcp ? tr("TCP from %1") : tr("UDP from %1")).arg(message.address);
    }
    QStringList parts{m_time, origin,
                      QString::fromStdString(base::printable(message.content.name.toStdString())),
                      tr("%1 B").arg(TextFormat::number(message.size))};
    if (message.isTruncated() && !message.content.payload.isEmpty()) {
        parts << tr("truncated to %1 B").arg(TextFormat::number(message.content.payload.size()));
    }
    parts << (message.content.envelope ? tr("Swimscope envelope") : QString())
          << (m_payload->formatName().isEmpty() ? message.kind : m_payload->formatName());
    parts.removeAll(QString());
    return parts.join(QStringLiteral(" · "));
}

QString MessageInspector::describeResult() const {
    const LoggedMessage& message = *m_message;
    QStringList lines{translatePhrase(message.describeResult())};
    if (message.hasCommandFailed && !message.hasFailed()) {
        // The failure concerns no particular node, so the table does not show it.
        lines << translatePhrase(message.remark);
    }
    const auto total = static_cast<qsizetype>(message.counts ? message.counts->total() : 0);
    if (message.recipients.size() < total) {
        lines << tr("The table lists %1 of %2 nodes.")
                     .arg(TextFormat::number(message.recipients.size()), TextFormat::number(total));
    }
    return lines.join(u'\n');
}

void MessageInspector::refresh() {
    m_title->setVisible(m_message.has_value());
    m_payload->toolBar()->setVisible(m_message.has_value());
    const bool isQuery = m_message && m_message->content.delivery == events::Delivery::Query;
    refreshNodeTables();
    m_payload->editor()->setVisible(m_message &&
                                    (m_message->size > 0 || m_message->recipients.isEmpty()));
    refreshButtons();
    if (!m_message) {
        m_result->hide();
        m_details->setText(tr("Select a message to inspect its payload."));
        return;
    }
    const bool hasSender = !m_message->content.nodes.isEmpty() || !m_message->address.isEmpty();
    if (m_message->outgoing && m_message->content.nodes.isEmpty() && !isQuery) {
        m_title->setText(tr("Sent by gossip"));
    } else if (m_message->outgoing) {
        m_title->setText(tr("Sent to %1").arg(m_message->nodeText()));
    } else if (hasSender) {
        m_title->setText(tr("Received from %1").arg(m_message->nodeText()));
    } else {
        m_title->setText(tr("Received by gossip"));
    }
    m_details->setText(describeOrigin());
    setStyleProperty(*m_result, "tone",
                     QLatin1String(m_message->hasFailed() ? "error" : "secondary"));
    setTextOrHide(*m_result, describeResult());
}

void MessageInspector::refreshNodeTables() {
    const LoggedMessage message = m_message.value_or(LoggedMessage());
    m_recipients->setMessage(message);
    m_recipientTable->setVisible(!message.recipients.isEmpty());
    fitHeightToRows(*m_recipientTable);
    refreshEvidence();
    m_senders->setSenders(message.senders);
    m_senderTable->setVisible(isRepeatedOrRelayed(message));
    fitHeightToRows(*m_senderTable);
}

void MessageInspector::refreshEvidence() {
    // Without a selection, explain the first row, which has the worst result.
    const int row = std::max(m_recipientTable->currentIndex().row(), 0);
    setTextOrHide(*m_evidence,
                  row < m_recipients->rowCount() ? m_recipients->describeRow(row) : QString());
}

void MessageInspector::refreshButtons() {
    m_packets->setVisible(m_message.has_value());
    const qsizetype unknown = resendTargets().size();
    m_resendToUnknown->setText(tr("Resend to %1 unknown…").arg(unknown));
    m_resendToUnknown->setVisible(unknown > 0);
    m_send->setText(m_message && m_message->outgoing ? tr("Resend") : tr("Reply"));
    if (!m_message) {
        m_edit->hide();
        return;
    }
    const OutgoingMessage& content = m_message->content;
    const QString incomplete =
        m_message->isTruncated() ? tr("The complete payload is not available") : QString();
    // The composer has no field for the tag filter of a console query.
    m_edit->setVisible(content.tags.empty());
    setDisabledReason(*m_edit, incomplete);
    setDisabledReason(*m_resendToUnknown, incomplete);
    if (!m_message->outgoing) {
        setDisabledReason(*m_send, replyError());
    } else if (!incomplete.isEmpty()) {
        setDisabledReason(*m_send, incomplete);
    } else {
        setDisabledReason(*m_send, m_composer.checkMessage(content));
    }
}

}  // namespace swimscope::gui

#include "moc_message_inspector.cpp"
