#include "gui/pages/messages/message_inspector.h"

#include <QHeaderView>
#include <QLabel>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QTableView>
#include <algorithm>

#include "gui/models/common/engine_text.h"
#include "gui/models/common/keyed_model.h"
#include "gui/models/common/text_format.h"
#include "gui/pages/messages/message_composer.h"
#include "gui/pages/payload_view.h"
#include "gui/widgets/style/theme.h"
#include "gui/widgets/style/zoom.h"
#include "gui/widgets/tables/cell_paint.h"
#include "gui/widgets/tables/column_fitter.h"
#include "gui/widgets/widget_kit.h"

namespace swimscope::gui {
namespace {

/// Range of the number of results that are visible without scrolling the table.
constexpr int kMinResultRows = 3;
constexpr int kMaxResultRows = 20;

/// The results of one message per node, worst first.
class SendResultModel final : public KeyedModel<QAbstractTableModel> {
public:
    enum Column { Node, Elapsed, Result, ColumnCount };
    using KeyedModel::KeyedModel;

    void setResults(QList<SendResult> results) {
        std::ranges::stable_sort(results, {}, &SendResult::status);
        if (results != m_results) {
            changeRows([&] { m_results = std::move(results); },
                       [this](int row) { return m_results[row].node; },
                       [this](const std::optional<NodeName>& node) {
                           return findRowOf(m_results, node, &SendResult::node);
                       });
        }
    }
    /// Returns the result text of `row` if that row failed, or else of the first failed row.
    /// Returns an empty string if no row failed.
    QString describeFailure(int row) const {
        for (const int candidate : {row, 0}) {
            if (const SendResult result = m_results.value(candidate);
                result.status == SendStatus::Failed) {
                return displayText(result, Result);
            }
        }
        return {};
    }
    int rowCount(const QModelIndex& parent) const override {
        return parent.isValid() ? 0 : static_cast<int>(m_results.size());
    }
    int columnCount(const QModelIndex&) const override { return ColumnCount; }
    QVariant headerData(int section, Qt::Orientation, int role) const override {
        const QStringList titles{MessageInspector::tr("Node"), MessageInspector::tr("Time"),
                                 MessageInspector::tr("Result")};
        return role == Qt::DisplayRole ? titles.value(section) : QVariant();
    }
    QVariant data(const QModelIndex& index, int role) const override {
        const SendResult& result = m_results.at(index.row());
        if (role == Qt::UserRole) {
            return static_cast<int>(index.column() == Result ? result.status : SendStatus::Done);
        }
        if (role != Qt::DisplayRole && role != Qt::ToolTipRole) {
            return {};
        }
        const QString text = displayText(result, index.column());
        return role == Qt::DisplayRole ? text : TextFormat::toolTip(text);
    }

private:
    static QString displayText(const SendResult& result, int column) {
        if (column == Node) {
            return escapeOrEmpty(result.node);
        }
        if (column == Elapsed) {
            return TextFormat::rtt(result.elapsed);
        }
        if (!result.preview.isEmpty()) {
            return MessageInspector::tr("Response: %1").arg(result.preview);
        }
        if (result.text.empty()) {
            return MessageInspector::tr("Pending");
        }
        return translatePhrase(result.text);
    }

    QList<SendResult> m_results;
};

class SendResultDelegate final : public RowDelegate {
public:
    using RowDelegate::RowDelegate;

protected:
    void paintContent(QPainter& painter, const QRect& content,
                      const QModelIndex& index) const override {
        const auto status = static_cast<SendStatus>(index.data(Qt::UserRole).toInt());
        paintRuns(painter, content, {makeResultRun(index.data().toString(), status)});
    }
};

}  // namespace

TextRun makeResultRun(const QString& text, SendStatus status) {
    QColor color = theme().text2;
    if (status == SendStatus::Failed) {
        color = theme().error;
    } else if (status == SendStatus::Partial) {
        color = theme().warning;
    }
    return {text, color, fontForRole(FontRole::Body)};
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
    m_nodeTable = new QTableView(this);
    m_nodeTable->setAccessibleName(tr("Result per node"));
    setUpTable(*m_nodeTable, QStringLiteral("sendResultTable"));
    m_nodeTable->setModel(new SendResultModel(m_nodeTable));
    m_nodeTable->setItemDelegate(new SendResultDelegate(m_nodeTable));
    m_nodeTable->setSelectionMode(QAbstractItemView::SingleSelection);
    new ColumnFitter(*m_nodeTable, [](int column) { return column != SendResultModel::Elapsed; });
    m_send = makeButton(this, QStringLiteral("replyButton"));
    m_payload = new PayloadView(this, m_send);
    m_nodeTable->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Ignored);
    // Next to wrapped labels, only a nested layout reserves the minimum heights of these widgets.
    QLayout* content = makeColumnLayout(
        nullptr, {{m_nodeTable, 30}, m_payload->toolBar(), {m_payload->editor(), 10}},
        {.spacing = 6});
    makeColumnLayout(this,
                     {makeRowLayout(nullptr, {{m_title, 1}, m_edit}),
                      makeRowLayout(nullptr, {{m_details, 1}, m_packets}),
                      m_result,
                      {content, 40},
                      Stretch{}},
                     {.margins = {16, 10, 16, 6}, .spacing = 6});
    connect(m_nodeTable->selectionModel(), &QItemSelectionModel::currentRowChanged, this,
            &MessageInspector::refresh);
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

void MessageInspector::refresh() {
    m_title->setVisible(m_message.has_value());
    m_payload->toolBar()->setVisible(m_message.has_value());
    const bool isQuery = m_message && m_message->content.delivery == events::Delivery::Query;
    const bool hasNodeResults = m_message && m_message->nodeResults.size() > (isQuery ? 0 : 1);
    m_nodeTable->setVisible(hasNodeResults);
    m_payload->editor()->setVisible(m_message && (m_message->size > 0 || !hasNodeResults));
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
    const SendStatus status = m_message->status();
    const char* tone = "secondary";
    if (status == SendStatus::Failed) {
        tone = "error";
    } else if (status == SendStatus::Partial) {
        tone = "warning";
    }
    setStyleProperty(*m_result, "tone", QLatin1String(tone));
    auto& results = *static_cast<SendResultModel*>(m_nodeTable->model());
    results.setResults(m_message->nodeResults.values());
    QStringList lines{translatePhrase(m_message->describeResult())};
    if (hasNodeResults && !isQuery) {
        // The Result column is too narrow for the reason of a failure.
        lines << results.describeFailure(m_nodeTable->currentIndex().row());
    }
    setTextOrHide(*m_result, lines.join(u'\n').trimmed());
    const auto tableHeight = [this](int rows) {
        return m_nodeTable->horizontalHeader()->minimumHeight() +
               rows * m_nodeTable->verticalHeader()->defaultSectionSize() +
               2 * m_nodeTable->frameWidth();
    };
    m_nodeTable->setMinimumHeight(tableHeight(std::min(results.rowCount({}), kMinResultRows)));
    m_nodeTable->setMaximumHeight(tableHeight(std::min(results.rowCount({}), kMaxResultRows)));
}

void MessageInspector::refreshButtons() {
    m_packets->setVisible(m_message.has_value());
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
