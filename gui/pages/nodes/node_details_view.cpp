#include "gui/pages/nodes/node_details_view.h"

#include <QHBoxLayout>
#include <QLabel>
#include <QPushButton>
#include <QScrollArea>
#include <QVBoxLayout>
#include <algorithm>

#include "gui/models/common/text_format.h"
#include "gui/models/nodes/node_table_model.h"
#include "gui/models/nodes/node_text.h"
#include "gui/pages/nodes/node_properties.h"
#include "gui/pages/nodes/node_status_text.h"
#include "gui/pages/nodes/reported_states_view.h"
#include "gui/pages/nodes/round_trip_section.h"
#include "gui/widgets/charts/state_history_bar.h"
#include "gui/widgets/style/state_glyph.h"
#include "gui/widgets/widget_kit.h"

namespace swimscope::gui {
namespace {

constexpr int kNameGlyph = 18;

QHBoxLayout* makeHeadingRow(QLabel* title, QLabel* numbers) {
    auto* row = new QHBoxLayout;
    row->addWidget(title);
    row->addStretch(1);
    row->addWidget(numbers);
    // Let the label shrink, because the details do not scroll horizontally.
    numbers->setMinimumWidth(1);
    return row;
}

}  // namespace

NodeDetailsView::NodeDetailsView(const NodeTableModel& model, QWidget* parent)
    : QFrame(parent), m_model(model) {
    setObjectName(QStringLiteral("nodeDetails"));
    setProperty("panel", QStringLiteral("surface"));
    m_body = new QWidget;
    m_body->setObjectName(QStringLiteral("nodeDetailsBody"));
    auto* sections = new QVBoxLayout(m_body);
    sections->setContentsMargins(12, 12, 12, 12);
    sections->setSpacing(16);
    sections->addWidget(makeHeader());
    m_roundTrip = new RoundTripSection(m_body);
    sections->addWidget(m_roundTrip);
    sections->addWidget(makeHistorySection());
    m_reportedStates = new ReportedStatesView(m_body);
    sections->addWidget(m_reportedStates);
    connect(
        m_reportedStates, &ReportedStatesView::observerSelected, this,
        [this](const QString& observer) { Q_EMIT memberViewRequested(QString(m_node), observer); });
    m_properties = new NodeProperties(m_body);
    sections->addWidget(m_properties);
    sections->addStretch(1);
    QScrollArea* scroll = makeScrollArea(this, QStringLiteral("nodeDetailsScroll"), m_body);
    m_empty = makeLabel(this, QStringLiteral("nodeDetailsEmpty"), FontRole::Body, "secondary");
    m_empty->setWordWrap(true);
    m_empty->setContentsMargins(12, 12, 12, 12);
    auto* column = makeColumnLayout(this);
    column->addWidget(m_empty);
    column->addWidget(scroll, 1);
    column->addWidget(makeFooter());
    connect(&model, &NodeTableModel::nodeChanged, this, [this](const QString& name) {
        if (name == m_node) {
            tick(m_model.referenceTime());
        }
    });
    onLanguageChange(*this, [this] { retranslate(); });
}

QWidget* NodeDetailsView::makeHeader() {
    auto* header = new QWidget(this);
    header->setObjectName(QStringLiteral("nodeHead"));
    m_glyph = new GlyphLabel(Glyph::Unknown, kNameGlyph, header);
    m_name = makeLabel(header, QStringLiteral("nodeName"), FontRole::Page);
    m_name->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
    m_summary = makeLabel(header, QStringLiteral("nodeSummary"), FontRole::Small, "secondary");
    m_summary->setTextInteractionFlags(Qt::TextSelectableByMouse);
    m_summary->setWordWrap(true);
    auto* banner = new QFrame(header);
    banner->setObjectName(QStringLiteral("nodeBanner"));
    m_statusText = makeLabel(banner, QStringLiteral("nodeMessage"));
    m_statusText->setTextFormat(Qt::RichText);
    m_statusText->setWordWrap(true);
    auto* inside = new QVBoxLayout(banner);
    inside->setContentsMargins(10, 8, 10, 8);
    inside->addWidget(m_statusText);
    auto* row = new QHBoxLayout;
    row->setSpacing(8);
    row->addWidget(m_glyph);
    row->addWidget(m_name, 1);
    auto* column = new QVBoxLayout(header);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(2);
    column->addLayout(row);
    column->addWidget(m_summary);
    column->addSpacing(6);
    column->addWidget(banner);
    return header;
}

QWidget* NodeDetailsView::makeHistorySection() {
    auto* section = new QWidget(this);
    section->setObjectName(QStringLiteral("historySection"));
    QLabel* title = makeLabel(section, QStringLiteral("historyTitle"), FontRole::Heading);
    onLanguageChange(*title, [title] { title->setText(tr("State")); });
    m_historyNumbers =
        makeLabel(section, QStringLiteral("historyNumbers"), FontRole::Small, "secondary");
    m_historyBar = new StateHistoryBar(section);
    auto* column = new QVBoxLayout(section);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(6);
    column->addLayout(makeHeadingRow(title, m_historyNumbers));
    column->addWidget(m_historyBar);
    return section;
}

QWidget* NodeDetailsView::makeFooter() {
    QFrame* footer = makePanel(this, QStringLiteral("nodeFooter"), "foot");
    m_ping = makeButton(footer, QStringLiteral("pingButton"), nullptr, QStringLiteral("send"));
    m_message = makeButton(footer, QStringLiteral("messageButton"));
    m_kill = makeButton(footer, QStringLiteral("killButton"), nullptr, QStringLiteral("kill"));
    m_disabledReason =
        makeLabel(footer, QStringLiteral("nodeFooterHint"), FontRole::Small, "secondary");
    m_disabledReason->setWordWrap(true);
    auto* column = new QVBoxLayout(footer);
    column->setContentsMargins(12, 10, 12, 10);
    column->setSpacing(6);
    auto* row = new QHBoxLayout;
    row->setSpacing(6);
    column->addLayout(row);
    column->addWidget(m_disabledReason);
    row->addWidget(m_ping);
    row->addWidget(m_message);
    row->addWidget(m_kill);
    row->addStretch(1);
    connect(m_ping, &QPushButton::clicked, this, [this] { Q_EMIT pingRequested(QString(m_node)); });
    connect(m_message, &QPushButton::clicked, this,
            [this] { Q_EMIT messageRequested(QString(m_node)); });
    connect(m_kill, &QPushButton::clicked, this, [this] {
        const bool isUp = m_isLabNodeRunning.value_or(false);
        isUp ? Q_EMIT killRequested(QString(m_node)) : Q_EMIT restartRequested(QString(m_node));
    });
    return footer;
}

void NodeDetailsView::setNode(const QString& name) {
    m_node = name;
    tick(m_model.referenceTime());
}

void NodeDetailsView::setLabNodeRunning(std::optional<bool> isRunning) {
    if (std::exchange(m_isLabNodeRunning, isRunning) != isRunning) {
        tick(m_now);
    }
}

void NodeDetailsView::tick(qint64 now) {
    m_now = now;
    const NodeRecord* record = m_node.isEmpty() ? nullptr : m_model.record(m_node);
    m_body->setVisible(record != nullptr);
    m_empty->setVisible(record == nullptr);
    m_ping->parentWidget()->setVisible(record != nullptr);
    if (record != nullptr) {
        showRecord(*record);
    }
}

void NodeDetailsView::showRecord(const NodeRecord& record) {
    m_glyph->setGlyph(severityGlyph(record.state()));
    m_glyph->setAccessibleName(TextFormat::stateLabel(record.state()));
    m_name->setText(record.name);
    m_name->setToolTip(TextFormat::toolTip(record.name));
    QStringList summary{record.address.isEmpty() ? tr("address unknown") : record.address,
                        stateText(record)};
    if (!record.isListedOnlyByApp()) {
        summary << tr("incarnation %1").arg(record.incarnation);
    }
    if (record.isLocal) {
        summary << tr("local node");
    }
    const std::vector<ReportedStateRow> reports = m_model.reportedStates(record.name);
    const bool isListed = std::any_of(
        reports.begin(), reports.end(),
        [](const ReportedStateRow& report) { return report.isResponding && report.listed; });
    if (record.observerCount() > 0) {
        // If no observer lists the node any longer, "nodes agree" would be misleading, so use a
        // separate text.
        summary << (isListed ? tr("%1 of %2 nodes agree")
                                   .arg(record.agreeingCount())
                                   .arg(record.observerCount())
                             : tr("no longer listed by any node"));
    }
    if (const auto lostSince = m_model.connectionLostSince()) {
        summary << tr("as of %1 (connection lost)").arg(TextFormat::shortTime(*lostSince));
    }
    m_summary->setText(summary.join(QStringLiteral("  ·  ")));
    showStatusBanner(record);
    m_roundTrip->showNode(record, m_now);
    m_historyBar->setHistory(record.history, m_now);
    // Count only the suspect periods shown in the history bar. A suspicion reported by only one of
    // many observers does not change the node's state, so it is not counted.
    const int suspicions = m_historyBar->suspicionCount();
    m_historyNumbers->setText(suspicions > 0 ? tr("%n suspicion(s)", nullptr, suspicions)
                                             : QString());
    m_properties->showRecord(record);
    m_reportedStates->setReportedStates(reports, m_now);
    // Screen readers read a label's accessible name instead of its text, so set the name to the
    // text.
    for (QLabel* label : {m_name, m_summary}) {
        label->setAccessibleName(label->text());
    }
    const bool polled = record.isPolled;
    const QString reason = !m_noSessionReason.isEmpty() ? m_noSessionReason
                           : record.isLocal             ? tr("Not available for the local node")
                           : polled ? tr("Join the cluster to send pings or messages")
                                    : QString();
    for (QPushButton* button : {m_ping, m_message}) {
        const QString& tooltip = button == m_ping && reason.isEmpty() ? m_noPingReason : reason;
        button->setEnabled(tooltip.isEmpty());
        button->setToolTip(tooltip);
        button->setAccessibleDescription(tooltip);
    }
    m_disabledReason->setText(reason.isEmpty() ? m_noPingReason : reason);
    m_disabledReason->setVisible(!m_disabledReason->text().isEmpty());
    const bool isUp = m_isLabNodeRunning.value_or(true);
    m_kill->setVisible(m_isLabNodeRunning.has_value());
    m_kill->setText(isUp ? tr("Kill") : tr("Restart"));
    m_kill->setIcon(icon(isUp ? QStringLiteral("kill") : QStringLiteral("restart")));
    m_kill->setAccessibleName(isUp ? tr("Kill this lab node") : tr("Restart this lab node"));
}

void NodeDetailsView::showStatusBanner(const NodeRecord& record) {
    const QString text = nodeStatusText(record, m_now);
    setStyleProperty(*m_statusText->parentWidget(), "banner",
                     QString::fromLatin1(memberStateName(record.state())));
    m_statusText->setText(text);
    m_statusText->setAccessibleName(text);
    m_statusText->parentWidget()->setVisible(!text.isEmpty());
}

void NodeDetailsView::retranslate() {
    setAccessibleName(tr("Node details"));
    m_empty->setText(tr("Select a node to see its RTT, state history and metadata."));
    for (QWidget* widget : QList<QWidget*>{m_name, m_summary, m_kill}) {
        widget->setAccessibleName(accessibleName());
    }
    m_ping->setText(tr("Ping"));
    m_ping->setAccessibleName(tr("Ping this node now"));
    m_message->setText(tr("Message…"));
    m_message->setAccessibleName(tr("Send a message to this node"));
    tick(m_model.referenceTime());
}

}  // namespace swimscope::gui

#include "moc_node_details_view.cpp"
