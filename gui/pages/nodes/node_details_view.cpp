#include "gui/pages/nodes/node_details_view.h"

#include <QAction>
#include <QLabel>
#include <QScrollArea>
#include <QToolButton>

#include "gui/models/common/node_label.h"
#include "gui/models/common/text_format.h"
#include "gui/models/history/node_history.h"
#include "gui/models/nodes/node_table_model.h"
#include "gui/models/nodes/node_text.h"
#include "gui/pages/nodes/node_report_view.h"
#include "gui/widgets/box_layout.h"
#include "gui/widgets/disabled_reason.h"
#include "gui/widgets/style/state_glyph.h"
#include "gui/widgets/widget_events.h"
#include "gui/widgets/widget_kit.h"
#include "gui/widgets/wrapping_label.h"

namespace swimscope::gui {

NodeDetailsView::NodeDetailsView(const NodeTableModel& model, QWidget* parent)
    : InspectorView(parent), m_model(model) {
    setObjectName(QStringLiteral("nodeDetails"));
    auto* content = makeWidget<QWidget>(nullptr, QStringLiteral("nodeDetailsContent"));
    // The details do not scroll horizontally, so no text may widen them.
    content->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
    QLayout* header = makeHeader(content);
    m_body = new NodeReportView(content);
    makeColumnLayout(content, {header, m_body, Stretch{}},
                     {.margins = {kMargin, kMargin, kMargin, kMargin}, .spacing = 14});
    connect(m_body, &NodeReportView::observerSelected, this,
            [this](const std::optional<NodeName>& observer) {
                if (m_node) {
                    Q_EMIT memberViewRequested(NodeName(*m_node), observer);
                }
            });
    m_scroll = makeScrollArea(this, QStringLiteral("nodeDetailsScroll"), content);
    enableKeyboardScrolling(*m_scroll);
    m_scroll->setAccessibleName(tr("Node details"));
    forwardFocusTo(*m_scroll);
    makeColumnLayout(this, {m_scroll});
    onWidgetEvents(*this, {QEvent::Show}, [this] { tick(m_model.referenceTime()); });
    connect(&model, &NodeTableModel::nodeChanged, this, [this](const NodeName& name) {
        if (name == m_node) {
            tick(m_model.referenceTime());
        }
    });
    setAccessibleName(tr("Node details"));
    tick(m_model.referenceTime());
}

QLayout* NodeDetailsView::makeHeader(QWidget* parent) {
    m_name = new WrappingLabel(parent, QStringLiteral("nodeName"), FontRole::Title);
    m_glyph = new GlyphLabel(Glyph::Unknown, 14, parent);
    m_summary = makeParagraph(parent, QStringLiteral("nodeSummary"), FontRole::Body, "secondary");
    m_buttons = makeWidget<QWidget>(parent, QStringLiteral("nodeButtons"));
    m_message = makeToolButton(m_buttons, QStringLiteral("messageButton"), Qt::ToolButtonTextOnly);
    m_ping = makeToolButton(m_buttons, QStringLiteral("pingButton"), Qt::ToolButtonTextOnly);
    makeRowLayout(m_buttons, {m_message, m_ping, Stretch{}},
                  {.margins = {0, 8, 0, 2}, .spacing = 8});
    m_pingResult = new WrappingLabel(parent, QStringLiteral("pingResult"));
    m_pingResult->hide();
    QLayout* state = makeRowLayout(nullptr, {m_glyph, {m_summary, 1}}, {.spacing = 6});
    return makeColumnLayout(nullptr, {m_name, state, m_buttons, m_pingResult}, {.spacing = 4});
}

QString NodeDetailsView::describeState(const NodeRecord& record) const {
    QString state = stateText(record);
    if (const auto lostSince = m_model.connectionLostSince()) {
        return tr("%1 as of %2 (connection lost)").arg(state, TextFormat::shortTime(*lostSince));
    }
    if (record.isLocal) {
        return tr("%1, local node").arg(state);
    }
    if (record.observerCount() == 0 || record.reapedAt || record.state() == MemberState::Disputed) {
        return state;
    }
    // Gossip can report a change before the polled member lists show it.
    const QString format = record.hasDisagreement()
                               ? tr("%1, %2 of %3 nodes agreed when last polled")
                               : tr("%1, %2 of %3 nodes agree");
    return format.arg(state).arg(record.agreeingCount()).arg(record.observerCount());
}

void NodeDetailsView::setDecoding(DecodingModel& model) {
    m_body->setDecoding(model);
}

LocalNodeSection& NodeDetailsView::localNode() const {
    return m_body->localNode();
}

void NodeDetailsView::setActions(QAction& ping, QAction& message) {
    bindButton(*m_ping, ping);
    bindButton(*m_message, message);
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
    m_name->setText(record ? labelNode(record->name(), record->status.address())
                           : escapeOrEmpty(m_node));
    m_glyph->setVisible(record != nullptr);
    m_buttons->setVisible(record != nullptr && !record->isLocal &&
                          m_model.capabilities().acceptsCommands());
    if (record == nullptr) {
        m_summary->setText(m_node ? tr("The node is not listed at this time.") : QString());
        return;
    }
    m_summary->setText(describeState(*record));
    m_glyph->setGlyph(severityGlyph(record->state()));
    m_glyph->setAccessibleName(TextFormat::stateLabel(record->state()));
    m_body->showNode(m_model, *record,
                     m_history ? NodeHistory::ofFocusedNode(*m_history, *record) : std::nullopt,
                     now);
}

}  // namespace swimscope::gui

#include "moc_node_details_view.cpp"
