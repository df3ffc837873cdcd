#include "gui/pages/timeline/timeline_page.h"

#include <QButtonGroup>
#include <QMenu>
#include <QPushButton>
#include <QSplitter>
#include <QToolButton>
#include <algorithm>
#include <array>

#include "gui/models/common/text_format.h"
#include "gui/models/status/findings_model.h"
#include "gui/pages/findings/finding_card.h"
#include "gui/pages/row_menu.h"
#include "gui/pages/timeline/timeline_view.h"
#include "gui/widgets/box_layout.h"
#include "gui/widgets/disabled_reason.h"
#include "gui/widgets/style/zoom.h"
#include "gui/widgets/tables/cell_paint.h"
#include "gui/widgets/widget_events.h"
#include "gui/widgets/widget_kit.h"

namespace swimscope::gui {
namespace {

/// The range lengths of the preset buttons. Zero fits the recording.
constexpr std::array<std::chrono::minutes, 5> kRangePresets{
    std::chrono::minutes(0), std::chrono::minutes(5), std::chrono::hours(1), std::chrono::hours(6),
    std::chrono::hours(24)};
constexpr int kMaxGroupTagWidth = 120;
constexpr int kMinIncidentRows = 3;
/// The share of the height that the list can take from the lanes.
constexpr int kMaxIncidentListPercent = 45;

}  // namespace

TimelinePage::TimelinePage(HistoryModel& history, FindingsModel& findings, QWidget* parent)
    : TablePage(parent), m_history(history), m_findings(findings) {
    setObjectName(QStringLiteral("timelinePage"));
    setProperty("panel", QStringLiteral("surface"));
    setAccessibleName(tr("Timeline"));
    QWidget* controls = makeControls();
    m_splitter = makeWidget<QSplitter>(this, QStringLiteral("timelineSplitter"));
    m_splitter->setOrientation(Qt::Vertical);
    m_splitter->setChildrenCollapsible(false);
    m_splitter->setHandleWidth(1);
    m_timeline = new TimelineView(history, m_splitter);
    m_timeline->setMinimumHeight(scaled(190));
    m_list = new IncidentTable(findings, *m_timeline, m_splitter);
    m_splitter->addWidget(m_timeline);
    m_splitter->addWidget(m_list);
    makeColumnLayout(this, {controls, {m_splitter, 1}});
    m_card = new FindingCard(findings, history, this);
    const auto refresh = [this] {
        if (isVisible()) {
            updateArrangement();
        }
    };
    connect(&history, &HistoryModel::summaryChanged, this, refresh);
    connect(&history, &HistoryModel::selectionChanged, this, &TimelinePage::updateRangeButtons);
    connect(&history, &HistoryModel::infoChanged, this, &TimelinePage::updateRangeButtons);
    onWidgetEvents(*this, {QEvent::Show}, refresh);
    connect(m_splitter, &QSplitter::splitterMoved, this, [this] { m_isSplitterMoved = true; });
    connect(&findings, &FindingsModel::rowsUpdated, this, &TimelinePage::balanceHeights);
    connect(&findings, &FindingsModel::statusUpdated, this,
            [this] { m_timeline->setDomain(m_findings.domain()); });
    onWidgetEvents(*m_splitter, {QEvent::Show, QEvent::Resize}, [this] { balanceHeights(); });
    connectSelection();
    forwardSignals();
    updateArrangement();
    updateRangeButtons();
    setTraits({.mainView = m_timeline});
}

QWidget* TimelinePage::makeControls() {
    auto* bar = makeWidget<QWidget>(this, QStringLiteral("timelineBar"));
    setScaledHeight(*bar, 40);
    m_rangeButtons =
        makeSegmentButtons(bar, QStringLiteral("timelineRange"), int{kRangePresets.size()});
    const QStringList labels{tr("Fit"), tr("5 min"), tr("1 h"), tr("6 h"), tr("24 h")};
    QHBoxLayout* presets = makeRowLayout(nullptr);
    for (const std::chrono::minutes length : kRangePresets) {
        const int index = presets->count();
        QToolButton* button = m_rangeButtons[index];
        button->setText(labels[index]);
        button->setToolTip(index == 0 ? tr("Show the whole recording, up to 24 observed hours")
                                      : tr("Show a time range of %1").arg(labels[index]));
        button->setAccessibleName(button->toolTip());
        presets->addWidget(button);
        connect(button, &QToolButton::clicked, this,
                [this, length] { m_history.setRangeLength(length); });
    }
    m_arrangement = makeButton(bar, QStringLiteral("timelineGroupBy"), "menu");
    m_arrangement->setAccessibleName(tr("Group nodes by tag"));
    auto* menu = makeWidget<QMenu>(m_arrangement, QStringLiteral("timelineGroupMenu"));
    menu->setAccessibleName(m_arrangement->accessibleName());
    m_arrangement->setMenu(menu);
    connect(menu, &QMenu::aboutToShow, this, [this, menu] { fillArrangementMenu(*menu); });
    m_export = makeButton(bar, QStringLiteral("timelineExport"));
    m_export->setText(tr("Export report…"));
    connect(m_export, &QPushButton::clicked, this, &TimelinePage::reportRequested);
    makeRowLayout(bar, {presets, Stretch{}, m_arrangement, m_export},
                  {.margins = {kTimelineMargin, 0, kTimelineMargin, 0}, .spacing = 8});
    return bar;
}

void TimelinePage::connectSelection() {
    connect(m_list->selectionModel(), &QItemSelectionModel::selectionChanged, this, [this] {
        showSelectedIncident();
        if (m_list->selectedIncident() >= 0) {
            m_card->selectFinding({});
            Q_EMIT m_card->itemSelected();
        }
    });
    onRowActivated(*m_list, [this] {
        m_list->selectIncident(m_list->toIncidentRow(m_list->currentIndex().row()));
        Q_EMIT m_card->itemActivated();
    });
    connect(&m_findings, &FindingsModel::rowsUpdated, this, &TimelinePage::showSelectedIncident);
    connect(m_card, &InspectorView::dismissed, m_list->selectionModel(),
            &QItemSelectionModel::clear);
    connect(m_timeline, &TimelineView::findingSelected, this, &TimelinePage::selectFinding);
    connect(m_timeline, &TimelineView::findingActivated, this, [this](const QString& id) {
        if (selectFinding(id)) {
            Q_EMIT m_card->itemActivated();
        }
    });
}

void TimelinePage::forwardSignals() {
    connect(m_timeline, &TimelineView::nodeSelected, this, &TimelinePage::nodeSelected);
    connect(m_timeline, &TimelineView::nodeActivated, this, &TimelinePage::nodeActivated);
    connect(m_card, &FindingCard::nodesRequested, this, &TimelinePage::nodesRequested);
    connect(m_card, &FindingCard::startRequested, this, &TimelinePage::findingStartRequested);
    connect(m_card, &FindingCard::pollRequested, this, &TimelinePage::pollRequested);
    connect(m_card, &FindingCard::measureRequested, this, &TimelinePage::measureRequested);
    connect(m_card, &FindingCard::acknowledgeRequested, this, &TimelinePage::acknowledgeRequested);
}

void TimelinePage::balanceHeights() {
    if (m_isSplitterMoved || !isVisible() || m_timeline->isDragging()) {
        return;
    }
    const int total = m_splitter->height() - m_splitter->handleWidth();
    // The header and the margin below the last row take about two rows.
    const int rows = std::max(m_findings.rowCount(), kMinIncidentRows) + 2;
    const int listHeight =
        std::min(rows * scaled(kRowHeight), total * kMaxIncidentListPercent / 100);
    const int lanesHeight =
        std::min(total - listHeight, TimelineScene::estimateHeight(*m_history.summary()));
    m_splitter->setSizes({lanesHeight, total - lanesHeight});
}

bool TimelinePage::selectFinding(const QString& id) {
    const int row = m_findings.findRow(id);
    if (row < 0) {
        return false;
    }
    m_list->selectIncident(row);
    // The card follows the lead, which changes when a cause explains a symptom.
    const bool isLead = m_findings.incidentAt(row).lead->finding.id == id.toStdString();
    m_card->selectFinding(isLead ? QString() : id);
    return true;
}

void TimelinePage::clearNodeSelection() {
    m_timeline->clearNodeSelection();
}

void TimelinePage::setPollEnabled(bool enabled) {
    m_card->setPollEnabled(enabled);
}

void TimelinePage::setAcknowledgeDisabledReason(const QString& reason) {
    m_card->setAcknowledgeDisabledReason(reason);
}

void TimelinePage::showSelectedIncident() {
    const int row = m_list->selectedIncident();
    m_timeline->setSelectedFinding(row < 0 ? std::string()
                                           : m_findings.incidentAt(row).lead->finding.id);
    m_card->showIncident(row);
}

void TimelinePage::tick(base::WallTime now) {
    if (isVisible() || m_card->isVisible()) {
        m_findings.tick(now);
        showSelectedIncident();
    }
}

void TimelinePage::resetView() {
    m_selectedTag.reset();
    m_problemsFirst = true;
    m_history.setRangeLength({});
    updateArrangement();
}

ExportTable TimelinePage::exportRows(RowScope which) const {
    QList<int> rows = rowIndexes(*m_list, which);
    for (int& row : rows) {
        row = m_list->toIncidentRow(row);
    }
    return m_findings.exportRows(rows);
}

TablePage::RowContext TimelinePage::rowContext() const {
    const int row = m_list->selectedIncident();
    return {row < 0 ? NodeNames() : toNodeNames(m_findings.incidentAt(row).nodes), {}};
}

QString TimelinePage::selectedText() const {
    const int row = m_list->selectedIncident();
    return row < 0 ? QString() : m_findings.toPlainText(row);
}

std::string TimelinePage::groupTag() const {
    const recording::Summary& summary = *m_history.summary();
    if (!m_selectedTag) {
        return suggestGroupTag(summary);
    }
    return findRowOf(listGroupTags(summary), *m_selectedTag) >= 0 ? *m_selectedTag : std::string();
}

void TimelinePage::fillArrangementMenu(QMenu& menu) {
    menu.clear();
    std::vector<std::string> tags = listGroupTags(*m_history.summary());
    std::erase(tags, std::string());
    tags.insert(tags.begin(), std::string());
    const std::string current = groupTag();
    for (const std::string& tag : tags) {
        const QString text =
            tag.empty() ? tr("No groups") : RowMenu::toItemText(menu, TextFormat::escapeName(tag));
        QAction* action = menu.addAction(text, this, [this, tag] {
            m_selectedTag = tag;
            updateArrangement();
        });
        action->setCheckable(true);
        action->setChecked(tag == current);
    }
    menu.addSeparator();
    QAction* order = menu.addAction(tr("Show problems first"), this, [this] {
        m_problemsFirst = !m_problemsFirst;
        updateArrangement();
    });
    order->setCheckable(true);
    order->setChecked(m_problemsFirst);
}

void TimelinePage::updateArrangement() {
    const std::string tag = groupTag();
    QString name = elideMiddle(TextFormat::escapeName(tag), font(), scaled(kMaxGroupTagWidth));
    name.replace(QLatin1Char('&'), QLatin1String("&&"));
    m_arrangement->setText(tag.empty() ? tr("No groups") : tr("Group by: %1").arg(name));
    m_timeline->setArrangement(tag, m_problemsFirst);
}

void TimelinePage::updateRangeButtons() {
    // An exclusive group cannot uncheck all buttons, which a zoomed range requires.
    QButtonGroup& group = *m_rangeButtons.first()->group();
    group.setExclusive(false);
    for (int i = 0; i < m_rangeButtons.size(); ++i) {
        m_rangeButtons[i]->setChecked(m_history.rangeLength() ==
                                      kRangePresets[static_cast<std::size_t>(i)]);
    }
    group.setExclusive(true);
    setDisabledReason(*m_export,
                      m_history.isAvailable() ? QString() : tr("Nothing has been recorded yet"));
}

}  // namespace swimscope::gui

#include "moc_timeline_page.cpp"
