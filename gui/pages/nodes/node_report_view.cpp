#include "gui/pages/nodes/node_report_view.h"

#include <QLabel>
#include <algorithm>

#include "gui/models/common/text_format.h"
#include "gui/models/nodes/node_table_model.h"
#include "gui/models/nodes/node_text.h"
#include "gui/pages/nodes/local_node_section.h"
#include "gui/pages/nodes/node_properties.h"
#include "gui/pages/nodes/node_status_text.h"
#include "gui/pages/nodes/reported_states_view.h"
#include "gui/pages/nodes/round_trip_section.h"
#include "gui/widgets/charts/state_history_bar.h"
#include "gui/widgets/widget_kit.h"

namespace swimscope::gui {
namespace {

QHBoxLayout* makeHeadingRow(QLabel* title, QLabel* numbers) {
    auto* row = makeRowLayout(nullptr, {title, Stretch{}, numbers}, {.spacing = kInheritedSpacing});
    // Let the label shrink, because the details do not scroll horizontally.
    numbers->setMinimumWidth(1);
    return row;
}

}  // namespace

NodeReportView::NodeReportView(QWidget* parent) : QWidget(parent) {
    setObjectName(QStringLiteral("nodeDetailsBody"));
    QWidget* header = makeHeader();
    m_localNode = new LocalNodeSection(this);
    m_roundTrip = new RoundTripSection(this);
    QWidget* history = makeHistorySection();
    m_properties = new NodeProperties(this);
    m_reportedStates = new ReportedStatesView(this);
    makeColumnLayout(
        this,
        {header, m_localNode, m_roundTrip, m_properties, history, m_reportedStates, Stretch{}},
        {.margins = {12, 8, 12, 12}, .spacing = 8});
    connect(m_reportedStates, &ReportedStatesView::observerSelected, this,
            &NodeReportView::observerSelected);
}

QWidget* NodeReportView::makeHeader() {
    auto* header = makeWidget<QWidget>(this, QStringLiteral("nodeHead"));
    m_summary = makeParagraph(header, QStringLiteral("nodeSummary"), FontRole::Small, "secondary");
    m_summary->setTextInteractionFlags(Qt::TextSelectableByMouse);
    auto* banner = makeWidget<QFrame>(header, QStringLiteral("nodeBanner"));
    m_statusText = makeParagraph(banner, QStringLiteral("nodeMessage"));
    m_statusText->setTextFormat(Qt::RichText);
    makeColumnLayout(banner, {m_statusText},
                     {.margins = {10, 8, 10, 8}, .spacing = kInheritedSpacing});
    makeColumnLayout(header, {m_summary, banner}, {.spacing = 8});
    return header;
}

QWidget* NodeReportView::makeHistorySection() {
    auto* section = makeWidget<QWidget>(this, QStringLiteral("historySection"));
    QLabel* title = makeLabel(section, QStringLiteral("historyTitle"), FontRole::Heading);
    title->setText(tr("State"));
    m_historyNumbers =
        makeLabel(section, QStringLiteral("historyNumbers"), FontRole::Small, "secondary");
    m_historyBar = new StateHistoryBar(section);
    makeColumnLayout(section, {makeHeadingRow(title, m_historyNumbers), m_historyBar},
                     {.spacing = 6});
    return section;
}

void NodeReportView::showNode(const NodeTableModel& model, const NodeRecord& record,
                              const std::optional<NodeHistory>& recorded, base::WallTime now) {
    m_localNode->setVisible(record.isLocal);
    if (record.isLocal) {
        m_localNode->showRecord(record);
    }
    QStringList parts{record.addressText().isEmpty() ? tr("address unknown") : record.addressText(),
                      stateText(record)};
    if (record.status.incarnation() > 0) {
        parts << tr("incarnation %1").arg(record.status.incarnation());
    }
    if (record.isLocal) {
        parts.prepend(tr("local node"));
    }
    const std::vector<ReportedStateRow> reports = model.reportedStates(record.name());
    const bool isListed = std::any_of(
        reports.begin(), reports.end(),
        [](const ReportedStateRow& report) { return report.isResponding && report.listed; });
    if (record.observerCount() > 0) {
        // If no observer lists the node any longer, "nodes agree" would be misleading, so use a
        // separate text.
        parts << (isListed ? tr("%1 of %2 nodes agree")
                                 .arg(record.agreeingCount())
                                 .arg(record.observerCount())
                           : tr("no longer listed by any node"));
    }
    if (const auto lostSince = model.connectionLostSince()) {
        parts << tr("as of %1 (connection lost)").arg(TextFormat::shortTime(*lostSince));
    }
    m_summary->setText(parts.join(QStringLiteral("  ·  ")));
    m_summary->setVisible(!record.isLocal);
    showStatusBanner(record, now);
    m_summary->parentWidget()->setVisible(!record.isLocal || !m_statusText->text().isEmpty());
    m_roundTrip->showNode(record, recorded, now);
    // A step of a capture has only the last of several states.
    m_historyBar->parentWidget()->setVisible(model.capabilities().hasHistory);
    if (recorded) {
        m_historyBar->setRecording(*recorded);
    } else {
        m_historyBar->setHistory(record.history, now);
    }
    const int suspicions = m_historyBar->suspicionCount();
    m_historyNumbers->setText(suspicions > 0 ? tr("%n suspicion(s)", nullptr, suspicions)
                                             : QString());
    m_properties->showRecord(record);
    m_reportedStates->setReportedStates(reports, now);
}

QString NodeReportView::summary() const {
    return m_summary->text();
}

void NodeReportView::showStatusBanner(const NodeRecord& record, base::WallTime now) {
    const QString text = nodeStatusText(record, now);
    setStyleProperty(*m_statusText->parentWidget(), "banner",
                     QString::fromLatin1(memberStateName(record.state())));
    m_statusText->setText(text);
    m_statusText->parentWidget()->setVisible(!text.isEmpty());
}

}  // namespace swimscope::gui

#include "moc_node_report_view.cpp"
