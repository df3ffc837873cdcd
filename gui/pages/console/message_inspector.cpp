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
bool isRepeatedOrRelayed(const LoggedMessage& message) {
    if (message.copies != 1) {
        return message.copies > 1;
    }
    const std::optional<NodeName>& peer = message.senders.first().node;
    return peer && peer != firstNode(message.content.nodes);
}

bool hasKnownRecipients(const LoggedMessage& message) {
    return message.outgoing || message.spread;
}

QString describeSpreadGaps(const events::Spread& spread) {
    constexpr std::size_t kMaxNamedNodes = 5;
    QStringList lines;
    if (spread.missedCount > kMaxNamedNodes) {
        lines << MessageInspector::tr("No copy seen to %1 nodes; see the end of Transmissions.")
                     .arg(spread.missedCount);
    } else if (spread.missedCount > 0) {
        lines << MessageInspector::tr("No copy seen to %1.")
                     .arg(TextFormat::joinList(escapeAll(toNodeNames(spread.missed))));
    }
    if (spread.transmissions.size() < spread.transmissionCount) {
        lines << MessageInspector::tr("The table lists %1 of %2 transmissions.")
                     .arg(spread.transmissions.size())
                     .arg(spread.transmissionCount);
    }
    if (!spread.caveat.empty()) {
        lines << MessageInspector::tr("%1.").arg(translatePhrase(spread.caveat));
    }
    return lines.join(u' ');
}

}  // namespace

QSize limitNameWidth(const QSize& cell) {
    constexpr int kMaxNameWidth = 140;
    return {std::min(cell.width(), scaled(kMaxNameWidth)), cell.height()};
}

TextRun makeResultRun(const QString& text, bool hasFailed) {
    return {text, hasFailed ? theme().error : theme().text2, fontForRole(FontRole::Body)};
}

MessageInspector::MessageInspector(MessageComposer& composer, QWidget* parent)
    : QFrame(parent), m_composer(composer) {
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
        if (const auto followUp = m_message->makeFollowUp()) {
            m_composer.send(*followUp);
        }
    });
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
            [this] { Q_EMIT packetsRequested(LoggedMessage(*m_message)); });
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

void MessageInspector::showRecipients() {
    m_sentTab = NodesTab;
    refresh();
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
    if (message.spread && !message.outgoing) {
        origin = tr("First seen from %1").arg(message.nodeText());
    } else if (!message.address.isEmpty()) {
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
    if (message.spread) {
        return describeSpreadGaps(*message.spread);
    }
    QStringList lines;
    const auto total = static_cast<qsizetype>(message.counts ? message.counts->total() : 0);
    if (message.recipients.isEmpty()) {
        lines << translatePhrase(message.describeResult());
    }
    if (message.hasCommandFailed && !message.hasFailed()) {
        // The failure concerns no particular node, so the table does not show it.
        lines << translatePhrase(message.remark);
    }
    if (message.recipients.size() < total) {
        lines << tr("The table lists %1 of %2 nodes.")
                     .arg(TextFormat::number(message.recipients.size()), TextFormat::number(total));
    }
    return lines.join(u'\n');
}

void MessageInspector::refresh() {
    setVisible(m_message.has_value());
    if (!m_message) {
        return;
    }
    m_recipients->setMessage(*m_message);
    m_senders->setSenders(m_message->senders);
    m_transmissions->setSpread(m_message->spread);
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
    if (m_message->spread) {
        table = m_transmissionTable;
        title = tr("Transmissions");
    } else if (!m_message->recipients.isEmpty()) {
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
    const std::optional<OutgoingMessage> followUp = m_message->makeFollowUp();
    const bool canFollowUp = followUp && m_composer.checkMessage(*followUp).isEmpty();
    if (canFollowUp) {
        m_resendToUnknown->setText(tr("Send to %1 more").arg(followUp->nodes.size()));
    }
    m_resendToUnknown->setVisible(canFollowUp && m_tabs->currentIndex() == NodesTab);
    const bool hasComposer = !m_composer.isHidden();
    m_send->setVisible(hasComposer);
    m_send->setText(m_message->outgoing ? tr("Resend") : tr("Reply"));
    const OutgoingMessage& content = m_message->content;
    const QString incomplete =
        m_message->isTruncated() ? tr("The complete payload is not available") : QString();
    // The composer has no field for the tag filter of a query from the CLI.
    m_edit->setVisible(hasComposer && content.tags.empty() && m_resendToUnknown->isHidden());
    setDisabledReason(*m_edit, incomplete);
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
