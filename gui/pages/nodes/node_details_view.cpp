#include "gui/pages/nodes/node_details_view.h"

#include <QAction>
#include <QLabel>
#include <QScrollArea>
#include <QToolButton>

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
    connect(m_body, &NodeReportView::observerSelected, this,
            [this](const std::optional<NodeName>& observer) {
                if (m_node) {
                    Q_EMIT memberViewRequested(NodeName(*m_node), observer);
                }
            });
    QScrollArea* scroll = makeScrollArea(this, QStringLiteral("nodeDetailsScroll"), m_body);
    m_empty = makeParagraph(this, QStringLiteral("nodeDetailsEmpty"), FontRole::Body, "secondary");
    m_empty->setContentsMargins(12, 12, 12, 12);
    m_empty->setText(tr("Select a node to see its RTT, state history and metadata."));
    makeColumnLayout(this, {m_empty, {scroll, 1}, makeFooter()});
    connect(&model, &NodeTableModel::nodeChanged, this, [this](const NodeName& name) {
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
    m_editMetadata =
        makeToolButton(footer, QStringLiteral("editMetadataButton"), Qt::ToolButtonTextOnly);
    m_ping = makeToolButton(footer, QStringLiteral("pingButton"), Qt::ToolButtonTextOnly);
    m_message = makeToolButton(footer, QStringLiteral("messageButton"), Qt::ToolButtonTextOnly);
    auto* row = makeRowLayout(nullptr, {m_ping, m_message, Stretch{}}, {.spacing = 6});
    m_disabledReason =
        makeParagraph(footer, QStringLiteral("nodeFooterHint"), FontRole::Small, "secondary");
    makeColumnLayout(footer,
                     {m_pingResult, {m_editMetadata, 0, Qt::AlignLeft}, row, m_disabledReason},
                     {.margins = {12, 10, 12, 10}, .spacing = 6});
    return footer;
}

void NodeDetailsView::setActions(QAction& ping, QAction& message, QAction& editMetadata) {
    bindButton(*m_ping, ping);
    bindButton(*m_message, message);
    bindButton(*m_editMetadata, editMetadata);
    connect(&ping, &QAction::changed, this,
            [this, &ping] { setTextOrHide(*m_disabledReason, ping.statusTip()); });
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

void NodeDetailsView::setNode(const std::optional<NodeName>& name) {
    if (m_node != name) {
        m_node = name;
        showPingResult({}, /*failed=*/false);
    }
    if (m_history != nullptr) {
        m_history->setFocusedNode(name);
    }
    tick(m_model.referenceTime());
}

void NodeDetailsView::showPingResult(const QString& text, bool failed) {
    setTextOrHide(*m_pingResult, text);
    setStyleProperty(*m_pingResult, "tone", failed ? QStringLiteral("error") : QString());
}

void NodeDetailsView::tick(base::WallTime now) {
    m_now = now;
    const NodeRecord* record = m_model.record(m_node);
    m_body->setVisible(record != nullptr);
    // A scroll area also reserves space for a hidden widget.
    findChild<QScrollArea*>(QStringLiteral("nodeDetailsScroll"))
        ->setVerticalScrollBarPolicy(record != nullptr ? Qt::ScrollBarAsNeeded
                                                       : Qt::ScrollBarAlwaysOff);
    m_empty->setVisible(record == nullptr);
    m_pingResult->parentWidget()->setVisible(record != nullptr);
    if (record != nullptr) {
        m_body->showNode(m_model, *record,
                         m_history ? NodeHistory::ofFocusedNode(*m_history, *record) : std::nullopt,
                         now);
        m_editMetadata->setVisible(record->isLocal);
    }
}

}  // namespace swimscope::gui

#include "moc_node_details_view.cpp"
