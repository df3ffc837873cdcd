#include "gui/pages/nodes/node_details_view.h"

#include <QLabel>
#include <QPushButton>
#include <QScrollArea>

#include "gui/models/common/text_format.h"
#include "gui/models/history/node_history.h"
#include "gui/models/nodes/node_table_model.h"
#include "gui/pages/nodes/node_report_view.h"
#include "gui/widgets/widget_kit.h"

namespace swimscope::gui {

NodeDetailsView::NodeDetailsView(const NodeTableModel& model, QWidget* parent)
    : QFrame(parent), m_model(model) {
    setObjectName(QStringLiteral("nodeDetails"));
    setProperty("panel", QStringLiteral("surface"));
    m_body = new NodeReportView;
    // The details do not scroll horizontally, so no text may widen them.
    m_body->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
    connect(m_body, &NodeReportView::observerSelected, this, [this](const QString& observer) {
        Q_EMIT memberViewRequested(QString(m_node), observer);
    });
    QScrollArea* scroll = makeScrollArea(this, QStringLiteral("nodeDetailsScroll"), m_body);
    m_empty = makeParagraph(this, QStringLiteral("nodeDetailsEmpty"), FontRole::Body, "secondary");
    m_empty->setContentsMargins(12, 12, 12, 12);
    m_empty->setText(tr("Select a node to see its RTT, state history and metadata."));
    makeColumnLayout(this, {m_empty, {scroll, 1}, makeFooter()});
    connect(&model, &NodeTableModel::nodeChanged, this, [this](const QString& name) {
        if (name == m_node) {
            tick(m_model.referenceTime());
        }
    });
    setAccessibleName(tr("Node details"));
    tick(m_model.referenceTime());
}

QSize NodeDetailsView::minimumSizeHint() const {
    constexpr int kMinWidth = 300;
    return QFrame::minimumSizeHint().expandedTo({kMinWidth, 0});
}

QWidget* NodeDetailsView::makeFooter() {
    QFrame* footer = makePanel(this, QStringLiteral("nodeFooter"), "foot");
    m_pingResult = makeParagraph(footer, QStringLiteral("pingResult"));
    m_pingResult->hide();
    m_editMetadata = makeButton(footer, QStringLiteral("editMetadataButton"));
    m_editMetadata->setText(tr("Edit tags…"));
    m_editMetadata->setAccessibleName(tr("Edit the tags or metadata of the local node"));
    connect(m_editMetadata, &QPushButton::clicked, this, &NodeDetailsView::editMetadataRequested);
    m_ping = makeButton(footer, QStringLiteral("pingButton"), nullptr, QStringLiteral("send"));
    m_ping->setText(tr("Ping"));
    m_ping->setAccessibleName(tr("Ping this node now"));
    m_message = makeButton(footer, QStringLiteral("messageButton"));
    m_message->setText(tr("Message…"));
    m_message->setAccessibleName(tr("Send a message to this node"));
    m_kill = makeButton(footer, QStringLiteral("killButton"), nullptr, QStringLiteral("kill"));
    m_disabledReason =
        makeParagraph(footer, QStringLiteral("nodeFooterHint"), FontRole::Small, "secondary");
    auto* row = makeRowLayout(nullptr, {m_ping, m_message, m_kill, Stretch{}}, {.spacing = 6});
    makeColumnLayout(footer,
                     {m_pingResult, {m_editMetadata, 0, Qt::AlignLeft}, row, m_disabledReason},
                     {.margins = {12, 10, 12, 10}, .spacing = 6});
    connect(m_ping, &QPushButton::clicked, this, [this] { Q_EMIT pingRequested(QString(m_node)); });
    connect(m_message, &QPushButton::clicked, this,
            [this] { Q_EMIT messageRequested(QString(m_node)); });
    connect(m_kill, &QPushButton::clicked, this, [this] {
        const bool isUp = m_isLabNodeRunning.value_or(false);
        isUp ? Q_EMIT killRequested(QString(m_node)) : Q_EMIT restartRequested(QString(m_node));
    });
    return footer;
}

void NodeDetailsView::setHistory(HistoryModel& history) {
    m_history = &history;
    for (const auto signal : {&HistoryModel::summaryChanged, &HistoryModel::selectionChanged,
                              &HistoryModel::cursorChanged}) {
        connect(&history, signal, this, [this] {
            if (isVisible()) {
                tick(m_now);
            }
        });
    }
}

void NodeDetailsView::setNode(const QString& name) {
    if (std::exchange(m_node, name) != name) {
        showPingResult({}, /*failed=*/false);
    }
    if (m_history != nullptr) {
        m_history->setFocusedNode(TextFormat::unescapeNodeName(name));
    }
    tick(m_model.referenceTime());
}

void NodeDetailsView::setLabNodeRunning(std::optional<bool> isRunning) {
    if (std::exchange(m_isLabNodeRunning, isRunning) != isRunning) {
        tick(m_now);
    }
}

void NodeDetailsView::showPingResult(const QString& text, bool failed) {
    setTextOrHide(*m_pingResult, text);
    setStyleProperty(*m_pingResult, "tone", failed ? QStringLiteral("error") : QString());
}

void NodeDetailsView::tick(qint64 now) {
    m_now = now;
    const NodeRecord* record = m_node.isEmpty() ? nullptr : m_model.record(m_node);
    m_body->setVisible(record != nullptr);
    m_empty->setVisible(record == nullptr);
    m_ping->parentWidget()->setVisible(record != nullptr);
    if (record != nullptr) {
        m_body->showNode(m_model, *record,
                         m_history ? NodeHistory::ofFocusedNode(*m_history) : std::nullopt, now);
        updateButtons(*record);
    }
}

void NodeDetailsView::updateButtons(const NodeRecord& record) {
    const bool polled = record.isPolled;
    const QString reason = !m_noSessionReason.isEmpty() ? m_noSessionReason
                           : record.isLocal             ? tr("Not available for the local node")
                           : polled ? tr("Join the cluster to send pings or messages")
                                    : QString();
    const QString pingReason = reason.isEmpty() ? m_noPingReason : reason;
    setDisabledReason(*m_ping, pingReason);
    setDisabledReason(*m_message, reason);
    setTextOrHide(*m_disabledReason, pingReason);
    m_editMetadata->setVisible(record.isLocal && !record.isLabView);
    setDisabledReason(*m_editMetadata, m_noSessionReason);
    const bool isUp = m_isLabNodeRunning.value_or(true);
    m_kill->setVisible(m_isLabNodeRunning.has_value());
    m_kill->setText(isUp ? tr("Kill") : tr("Restart"));
    m_kill->setIcon(icon(isUp ? QStringLiteral("kill") : QStringLiteral("restart")));
    m_kill->setAccessibleName(isUp ? tr("Kill this lab node") : tr("Restart this lab node"));
}

}  // namespace swimscope::gui

#include "moc_node_details_view.cpp"
