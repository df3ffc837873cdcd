#include "gui/pages/console/message_inspector.h"

#include <QHeaderView>
#include <QLabel>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QScrollArea>
#include <QTabBar>
#include <QTableView>
#include <QToolButton>
#include <algorithm>

#include "gui/models/common/engine_text.h"
#include "gui/models/common/text_format.h"
#include "gui/models/logs/console_model.h"
#include "gui/models/logs/recipient_table_model.h"
#include "gui/models/logs/sender_table_model.h"
#include "gui/models/logs/transmission_table_model.h"
#include "gui/pages/console/message_composer.h"
#include "gui/pages/payload_view.h"
#include "gui/widgets/style/theme.h"
#include "gui/widgets/style/zoom.h"
#include "gui/widgets/tables/cell_paint.h"
#include "gui/widgets/tables/column_fitter.h"
#include "gui/widgets/widget_kit.h"

namespace swimscope::gui {
namespace {

/// In pixels at 100% zoom. Equals the height of the filter bar next to the header.
constexpr int kInspectorHeaderHeight = 41;

class RecipientDelegate final : public RowDelegate {
public:
    using RowDelegate::RowDelegate;
    QSize sizeHint(const QStyleOptionViewItem& option, const QModelIndex& index) const override {
        const QSize size = RowDelegate::sizeHint(option, index);
        const bool isLast = index.column() == index.model()->columnCount() - 1;
        return isLast ? size : limitNameWidth(size);
    }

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
    table->setMinimumHeight(kRowHeight);
    return table;
}

/// Returns true if the senders of the copies add anything to the sender in the log.
bool isRepeatedOrRelayed(const events::MessageRecord& message) {
    if (message.senders.empty()) {
        return false;
    }
    const std::string& peer = message.senders.front().node;
    return message.copyCount > 1 || (!peer.empty() && peer != message.origin());
}

bool hasKnownRecipients(const events::MessageRecord& message) {
    return message.isOutgoing() || hasSpread(message);
}

QString describeSpreadGaps(const events::MessageRecord& message) {
    constexpr std::size_t kMaxNamedNodes = 5;
    if (message.counts.unknown > kMaxNamedNodes) {
        return MessageInspector::tr("No copy seen to %1 nodes; see the end of Transmissions.")
            .arg(message.counts.unknown);
    }
    return MessageInspector::tr("No copy seen to %1.")
        .arg(TextFormat::joinList(escapeAll(listUnknownRecipients(message))));
}

}  // namespace

QSize limitNameWidth(const QSize& cell) {
    constexpr int kMaxNameWidth = 140;
    return {std::min(cell.width(), scaled(kMaxNameWidth)), cell.height()};
}

TextRun makeResultRun(const QString& text, bool hasFailed) {
    return {text, hasFailed ? theme().error : theme().text2, fontForRole(FontRole::Body)};
}

MessageInspector::MessageInspector(const ConsoleModel& console, MessageComposer& composer,
                                   QWidget* parent)
    : QFrame(parent), m_console(console), m_composer(composer) {
    setObjectName(QStringLiteral("messageInspector"));
    setProperty("panel", QStringLiteral("surface"));
    QWidget* header = makeHeader();
    m_result = makeParagraph(this, QStringLiteral("inspectorResult"), FontRole::Small, "secondary");
    m_result->setMargin(kCellPadding / 2);
    m_result->setIndent(kCellPadding / 2);
    makeNodeTables();
    m_payloadTab = makeWidget<QWidget>(this, QStringLiteral("inspectorPayloadTab"));
    m_details = makeParagraph(m_payloadTab, QStringLiteral("inspectorDetails"), FontRole::Small,
                              "secondary");
    m_send = makeButton(m_payloadTab, QStringLiteral("replyButton"));
    m_payload = new PayloadView(m_payloadTab, m_send);
    makeColumnLayout(m_payloadTab, {m_payload->toolBar(), {m_payload->editor(), 1}, m_details},
                     {.margins = {8, 4, 8, 4}, .spacing = 2});
    auto* body = makeWidget<QWidget>(this, QStringLiteral("inspectorBody"));
    makeColumnLayout(body, {{m_recipientTable, 1},
                            {m_senderTable, 1},
                            {m_transmissionTable, 1},
                            {m_payloadTab, 1},
                            m_evidence,
                            m_result});

    makeColumnLayout(this,
                     {header, {makeScrollArea(this, QStringLiteral("inspectorScroll"), body), 1}});
    connect(m_resendToUnknown, &QPushButton::clicked, this, [this] {
        if (const auto followUp = m_console.makeFollowUp(*m_message)) {
            m_composer.send(*followUp);
        }
    });
    connect(m_edit, &QPushButton::clicked, this, [this] {
        OutgoingMessage draft = OutgoingMessage::fromRecord(*m_message);
        draft.nodes = ConsoleRow(m_message).nodes();
        m_composer.setMessage(draft);
        m_composer.setFocus();
    });
    connect(m_send, &QPushButton::clicked, this, [this] {
        if (m_message->isOutgoing()) {
            m_composer.send(OutgoingMessage::fromRecord(*m_message));
        } else {
            reply();
        }
    });
    connect(&composer, &MessageComposer::conditionsChanged, this,
            &MessageInspector::refreshButtons);
    setAccessibleName(tr("Message details"));
    refresh();
}

/// The scroll area has no minimum width, but must not cut off the buttons of the payload.
QSize MessageInspector::minimumSizeHint() const {
    return QFrame::minimumSizeHint().expandedTo({m_payloadTab->minimumSizeHint().width(), 0});
}

QWidget* MessageInspector::makeHeader() {
    QFrame* header = makePanel(this, QStringLiteral("inspectorHeader"), "bar");
    setScaledHeight(*header, kInspectorHeaderHeight);
    m_tabs = makeWidget<QTabBar>(header, QStringLiteral("inspectorTabs"));
    m_tabs->setAccessibleName(tr("Message details"));
    m_tabs->setUsesScrollButtons(false);
    m_tabs->addTab(tr("Recipients"));
    m_tabs->addTab(tr("Payload"));
    connect(m_tabs, &QTabBar::currentChanged, this, [this](int tab) {
        if (m_message && hasKnownRecipients(*m_message)) {
            m_sentTab = tab;
        } else {
            m_receivedTab = tab;
        }
        refresh();
    });
    m_resendToUnknown = makeButton(header, QStringLiteral("resendToUnknownButton"), "link");
    m_edit = makeButton(header, QStringLiteral("editAsNewButton"), "link");
    m_edit->setText(tr("Edit as new"));
    m_packets = makeButton(header, QStringLiteral("showPacketsButton"), "link");
    m_packets->setText(tr("Show packets"));
    connect(m_packets, &QPushButton::clicked, this,
            [this] { Q_EMIT packetsRequested(events::MessageRecord(*m_message)); });
    QToolButton* closeButton =
        makeIconButton(header, QStringLiteral("closeInspectorButton"), QStringLiteral("close"));
    closeButton->setAccessibleName(tr("Close message details"));
    closeButton->setToolTip(closeButton->accessibleName());
    connect(closeButton, &QToolButton::clicked, this, &MessageInspector::closeRequested);
    makeRowLayout(
        header, {m_tabs, Stretch{}, m_resendToUnknown, m_edit, Spacing{8}, m_packets, closeButton},
        {.margins = {8, 0, 8, 0}});
    return header;
}

void MessageInspector::makeNodeTables() {
    m_recipients = new RecipientTableModel(this);
    m_recipientTable = makeInspectorTable(this, QStringLiteral("recipientTable"), m_recipients);
    m_recipientTable->setAccessibleName(tr("Result per node"));
    auto* fitter = new ColumnFitter(
        *m_recipientTable, [](int column) { return column == RecipientTableModel::Evidence; });
    fitter->setOptionalColumns({RecipientTableModel::Elapsed});
    // Long evidence is often temporary.
    connect(m_recipients, &QAbstractItemModel::layoutChanged, fitter, &ColumnFitter::restart);
    m_evidence =
        makeParagraph(this, QStringLiteral("inspectorEvidence"), FontRole::Small, "secondary");
    m_evidence->setMargin(kCellPadding / 2);
    m_evidence->setIndent(kCellPadding / 2);
    connect(m_recipientTable->horizontalHeader(), &QHeaderView::sectionResized, this,
            &MessageInspector::refreshEvidence);
    connect(m_recipientTable->selectionModel(), &QItemSelectionModel::currentRowChanged, this,
            &MessageInspector::refreshEvidence);

    m_senders = new SenderTableModel(this);
    m_senderTable = makeInspectorTable(this, QStringLiteral("senderTable"), m_senders);
    m_senderTable->setAccessibleName(tr("Nodes that sent copies"));
    new ColumnFitter(*m_senderTable, [](int column) { return column == SenderTableModel::Node; });

    m_transmissions = new TransmissionTableModel(this);
    m_transmissionTable =
        makeInspectorTable(this, QStringLiteral("transmissionTable"), m_transmissions);
    m_transmissionTable->setAccessibleName(tr("Transmissions"));
    new ColumnFitter(*m_transmissionTable,
                     [](int column) { return column == TransmissionTableModel::Copy; });
}

void MessageInspector::setMessage(const events::MessageRef& message) {
    m_message = message;
    m_payload->setPayload(message ? toByteArray(*message->payload) : QByteArray(),
                          message && message->size() > 0
                              ? tr("The payload was not recorded. Only its size is known.")
                              : tr("The payload is empty."),
                          {}, message ? message->header->productId : "");
    refresh();
}

void MessageInspector::showRecipients() {
    m_sentTab = NodesTab;
    refresh();
}

QString MessageInspector::replyError() const {
    if (!isDirectDelivery(m_message->delivery)) {
        return tr("Only direct messages can be replied to");
    }
    if (!findSenderNode(*m_message)) {
        return tr("The source address does not identify one node");
    }
    return {};
}

void MessageInspector::reply() {
    if (m_message && !m_message->isOutgoing() && replyError().isEmpty()) {
        m_composer.setTarget(*findSenderNode(*m_message));
        m_composer.setFocus();
    }
}

QString MessageInspector::describeOrigin() const {
    const events::MessageRecord& message = *m_message;
    const events::MessageHeader& header = *message.header;
    const ConsoleRow row(m_message);
    const bool isFromPeer = !message.isOutgoing() && !message.senders.empty();
    QString origin = row.text(ConsoleRow::Kind);
    if (isFromPeer && hasSpread(message)) {
        origin = tr("First seen from %1")
                     .arg(TextFormat::escapeName(message.senders.front().displayName()));
    } else if (isFromPeer && isDirectDelivery(message.delivery)) {
        const bool isTcp = message.delivery == events::Delivery::Reliable;
        origin = (isTcp ? tr("TCP from %1") : tr("UDP from %1"))
                     .arg(QString::fromStdString(message.senders.front().address.toString()));
    }
    QStringList parts{row.text(ConsoleRow::Time), origin, TextFormat::escapeName(header.name),
                      tr("%1 B").arg(TextFormat::number(static_cast<qint64>(message.size())))};
    if (message.omitted > 0 && !message.payload->empty()) {
        parts << tr("truncated to %1 B").arg(TextFormat::number(std::ssize(*message.payload)));
    }
    parts << (header.hasEnvelope ? tr("Swimscope envelope") : QString())
          << (m_payload->formatName().isEmpty() ? TextFormat::escapeName(header.format)
                                                : m_payload->formatName());
    parts.removeAll(QString());
    return parts.join(QStringLiteral(" · "));
}

QString MessageInspector::describeResult() const {
    const events::MessageRecord& message = *m_message;
    QStringList sentences;
    if (hasSpread(message) && message.counts.unknown > 0) {
        sentences << describeSpreadGaps(message);
    }
    for (const base::Phrase& caveat : events::listMessageCaveats(message)) {
        sentences << tr("%1.").arg(translatePhrase(caveat));
    }
    // The table of the recipients shows the result, except for an error that concerns no node.
    const base::Phrase result =
        message.recipients.empty() ? events::formatMessageResult(message) : message.error;
    QStringList lines{translatePhrase(result), sentences.join(u' ')};
    lines.removeAll(QString());
    return lines.join(u'\n');
}

void MessageInspector::refresh() {
    setVisible(m_message != nullptr);
    if (!m_message) {
        return;
    }
    m_recipients->setMessage(m_message);
    m_senders->setSenders(m_message->senders);
    m_transmissions->setMessage(m_message);
    refreshTabs();
    refreshEvidence();
    refreshButtons();
    m_details->setText(describeOrigin());
    setStyleProperty(*m_result, "tone",
                     QLatin1String(m_message->hasFailed() ? "error" : "secondary"));
    setTextOrHide(*m_result, describeResult());
}

void MessageInspector::refreshTabs() {
    const QTableView* table = nullptr;
    QString title;
    if (hasSpread(*m_message)) {
        table = m_transmissionTable;
        title = tr("Transmissions");
    } else if (!m_message->recipients.empty()) {
        table = m_recipientTable;
        title = tr("Recipients");
    } else if (isRepeatedOrRelayed(*m_message)) {
        table = m_senderTable;
        title = tr("Senders");
    }
    const bool hasNodes = table != nullptr;
    const int preferred = hasKnownRecipients(*m_message) ? m_sentTab : m_receivedTab;
    const bool showsNodes = hasNodes && preferred == NodesTab;
    const QSignalBlocker blocker(m_tabs);
    m_tabs->setTabVisible(NodesTab, hasNodes);
    m_tabs->setTabText(NodesTab, title);
    m_tabs->setCurrentIndex(showsNodes ? NodesTab : PayloadTab);
    for (QTableView* view : {m_transmissionTable, m_recipientTable, m_senderTable}) {
        view->setVisible(showsNodes && view == table);
    }
    m_payloadTab->setVisible(!showsNodes);
}

void MessageInspector::refreshEvidence() {
    // Without a selection, explain the first row, which has the worst result.
    const int row = std::max(m_recipientTable->currentIndex().row(), 0);
    const QModelIndex cell = m_recipients->index(row, RecipientTableModel::Evidence);
    const bool isElided = m_recipientTable->sizeHintForIndex(cell).width() >
                          m_recipientTable->columnWidth(RecipientTableModel::Evidence);
    m_evidence->setText(cell.isValid() ? m_recipients->describeRow(row) : QString());
    m_evidence->setVisible(isElided && !m_recipientTable->isHidden());
}

void MessageInspector::refreshButtons() {
    if (!m_message) {
        return;
    }
    const std::optional<OutgoingMessage> followUp = m_console.makeFollowUp(*m_message);
    const bool canFollowUp = followUp && m_composer.checkMessage(*followUp).isEmpty();
    if (canFollowUp) {
        m_resendToUnknown->setText(tr("Send to %1 more").arg(followUp->nodes.size()));
    }
    m_resendToUnknown->setVisible(canFollowUp && m_tabs->currentIndex() == NodesTab);
    const bool hasComposer = !m_composer.isHidden();
    m_send->setVisible(hasComposer);
    m_send->setText(m_message->isOutgoing() ? tr("Resend") : tr("Reply"));
    const OutgoingMessage content = OutgoingMessage::fromRecord(*m_message);
    const QString incomplete =
        m_message->omitted > 0 ? tr("The complete payload is not available") : QString();
    // The composer has no field for the tag filter of a query from the CLI.
    m_edit->setVisible(hasComposer && content.tags.empty() && m_resendToUnknown->isHidden());
    setDisabledReason(*m_edit, incomplete);
    if (!m_message->isOutgoing()) {
        setDisabledReason(*m_send, replyError());
    } else if (!incomplete.isEmpty()) {
        setDisabledReason(*m_send, incomplete);
    } else {
        setDisabledReason(*m_send, m_composer.checkMessage(content));
    }
}

}  // namespace swimscope::gui

#include "moc_message_inspector.cpp"
