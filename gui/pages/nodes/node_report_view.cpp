#include "gui/pages/nodes/node_report_view.h"

#include <QLabel>
#include <algorithm>
#include <utility>

#include "gui/models/nodes/node_table_model.h"
#include "gui/pages/nodes/local_node_section.h"
#include "gui/pages/nodes/node_properties.h"
#include "gui/pages/nodes/node_status_text.h"
#include "gui/pages/nodes/reported_states_view.h"
#include "gui/pages/nodes/round_trip_section.h"
#include "gui/widgets/box_layout.h"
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

bool isUnremarkable(const ReportedStateRow& report) {
    const bool differs =
        report.differsFromMajority || report.metadataDiffers || report.hasOldIncarnation;
    return report.isResponding && !differs;
}

}  // namespace

NodeReportView::NodeReportView(QWidget* parent) : QWidget(parent) {
    setObjectName(QStringLiteral("nodeDetailsBody"));
    QWidget* banner = makeStatusBanner();
    m_localNode = new LocalNodeSection(this);
    m_roundTrip = new RoundTripSection(this);
    QWidget* history = makeHistorySection();
    m_properties = new NodeProperties(this);
    m_reportedStates = new ReportedStatesView(this);
    makeColumnLayout(this,
                     {banner, m_localNode, m_roundTrip, m_properties, history, m_reportedStates},
                     {.spacing = 16});
    connect(m_reportedStates, &ReportedStatesView::observerSelected, this,
            &NodeReportView::observerSelected);
}

QWidget* NodeReportView::makeStatusBanner() {
    auto* banner = makeWidget<QFrame>(this, QStringLiteral("nodeBanner"));
    m_statusText = makeParagraph(banner, QStringLiteral("nodeMessage"));
    m_statusText->setTextFormat(Qt::RichText);
    makeColumnLayout(banner, {m_statusText},
                     {.margins = {10, 8, 10, 8}, .spacing = kInheritedSpacing});
    return banner;
}

QWidget* NodeReportView::makeHistorySection() {
    auto* section = makeWidget<QWidget>(this, QStringLiteral("historySection"));
    QLabel* title =
        makeLabel(section, QStringLiteral("historyTitle"), FontRole::SmallStrong, "secondary");
    title->setText(tr("State history"));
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
    showStatusBanner(record, nodeStatusText(record, now, model.store().status()));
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
    m_properties->showRecord(record, model.tagStatistics());
    std::vector<ReportedStateRow> reports = model.reportedStates(record.name());
    // The heading of a peer already states that all nodes agree.
    if (!record.isLocal && std::ranges::all_of(reports, isUnremarkable)) {
        reports.clear();
    }
    m_reportedStates->setReportedStates(std::move(reports), now);
}

void NodeReportView::showStatusBanner(const NodeRecord& record, const QString& text) {
    setStyleProperty(*m_statusText->parentWidget(), "banner",
                     QString::fromLatin1(memberStateName(record.state())));
    m_statusText->setText(text);
    m_statusText->parentWidget()->setVisible(!text.isEmpty());
}

void NodeReportView::setDecoding(DecodingModel& model) {
    m_properties->setDecoding(model);
}

}  // namespace swimscope::gui

#include "moc_node_report_view.cpp"
