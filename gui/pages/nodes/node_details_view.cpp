#include "gui/pages/nodes/node_details_view.h"

#include <QAction>
#include <QKeyEvent>
#include <QLabel>
#include <QPushButton>
#include <QScrollArea>
#include <QShortcut>
#include <QToolButton>

#include "gui/models/common/text_format.h"
#include "gui/models/history/node_history.h"
#include "gui/models/nodes/node_table_model.h"
#include "gui/pages/nodes/node_report_view.h"
#include "gui/widgets/style/state_glyph.h"
#include "gui/widgets/style/zoom.h"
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
    m_scroll = makeScrollArea(this, QStringLiteral("nodeDetailsScroll"), m_body);
    enableKeyboardScrolling(*m_scroll);
    m_scroll->setAccessibleName(tr("Node details"));
    setFocusProxy(m_scroll);
    new QShortcut(
        Qt::Key_Up, m_scroll, this, [this] { Q_EMIT stepRequested(-1); }, Qt::WidgetShortcut);
    new QShortcut(
        Qt::Key_Down, m_scroll, this, [this] { Q_EMIT stepRequested(1); }, Qt::WidgetShortcut);
    m_pingResult = makeParagraph(this, QStringLiteral("pingResult"));
    m_pingResult->setContentsMargins(12, 8, 12, 0);
    m_pingResult->hide();
    m_empty = makeParagraph(this, QStringLiteral("nodeDetailsEmpty"), FontRole::Body, "secondary");
    m_empty->setContentsMargins(12, 12, 12, 12);
    m_empty->setText(tr("Select a node to see its details."));
    makeColumnLayout(this, {makeHeader(), m_pingResult, m_empty, {m_scroll, 1}});
    connect(&model, &NodeTableModel::nodeChanged, this, [this](const NodeName& name) {
        if (name == m_node) {
            tick(m_model.referenceTime());
        }
    });
    setAccessibleName(tr("Node details"));
    tick(m_model.referenceTime());
}

QWidget* NodeDetailsView::makeHeader() {
    constexpr int kDetailsHeaderHeight = 41;
    QFrame* bar = makePanel(this, QStringLiteral("nodeDetailsHeader"), "bar");
    setScaledHeight(*bar, kDetailsHeaderHeight);
    QPushButton* back = makeButton(bar, QStringLiteral("nodeDetailsBack"), "link");
    back->setText(tr("‹ Nodes"));
    back->setToolTip(tr("Show the node table (Esc)"));
    back->setAccessibleName(back->toolTip());
    connect(back, &QPushButton::clicked, this, &NodeDetailsView::closeRequested);
    m_glyph = new GlyphLabel(Glyph::Unknown, 14, bar);
    m_name = makeLabel(bar, QStringLiteral("nodeName"), FontRole::Heading);
    m_name->setMinimumWidth(1);
    m_localSummary = makeLabel(bar, QStringLiteral("localSummary"), FontRole::Small, "secondary");
    m_localSummary->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
    m_ping = makeToolButton(bar, QStringLiteral("pingButton"), Qt::ToolButtonTextOnly);
    m_message = makeToolButton(bar, QStringLiteral("messageButton"), Qt::ToolButtonTextOnly);
    m_header = makeRowLayout(bar, {back, m_glyph, m_name, {m_localSummary, 1}, m_ping, m_message},
                             {.margins = {10, 0, 12, 0}, .spacing = 8});
    return bar;
}

LocalNodeSection& NodeDetailsView::localNode() const {
    return m_body->localNode();
}

void NodeDetailsView::setActions(QAction& ping, QAction& message) {
    bindButton(*m_ping, ping);
    bindButton(*m_message, message);
}

void NodeDetailsView::keyPressEvent(QKeyEvent* event) {
    if (event->matches(QKeySequence::Cancel)) {
        Q_EMIT closeRequested();
    } else {
        QFrame::keyPressEvent(event);
    }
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
        // The focused control may not exist for the new node.
        if (isAncestorOf(window()->focusWidget())) {
            setFocus();
        }
        m_scroll->ensureVisible(0, 0);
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
    m_scroll->setVerticalScrollBarPolicy(record != nullptr ? Qt::ScrollBarAsNeeded
                                                           : Qt::ScrollBarAlwaysOff);
    m_empty->setVisible(record == nullptr);
    m_name->setText(escapeOrEmpty(m_node));
    m_name->setToolTip(TextFormat::toolTip(m_name->text()));
    m_glyph->setVisible(record != nullptr);
    for (QToolButton* button : {m_ping, m_message}) {
        button->setVisible(record != nullptr && !record->isLocal && record->isMeasured);
    }
    if (record != nullptr) {
        m_body->showNode(m_model, *record,
                         m_history ? NodeHistory::ofFocusedNode(*m_history, *record) : std::nullopt,
                         now);
        m_glyph->setGlyph(severityGlyph(record->state()));
        m_glyph->setAccessibleName(TextFormat::stateLabel(record->state()));
    }
    m_localSummary->setText(record != nullptr && record->isLocal ? m_body->summary() : QString());
}

}  // namespace swimscope::gui

#include "moc_node_details_view.cpp"
