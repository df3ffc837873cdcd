#include "gui/pages/timeline/incident_table.h"

#include <QHeaderView>
#include <QLabel>
#include <QPainter>
#include <QScrollBar>
#include <algorithm>

#include "gui/models/status/findings_model.h"
#include "gui/pages/timeline/timeline_painter.h"
#include "gui/pages/timeline/timeline_view.h"
#include "gui/widgets/style/severity_glyph.h"
#include "gui/widgets/style/theme.h"
#include "gui/widgets/style/zoom.h"
#include "gui/widgets/tables/cell_paint.h"
#include "gui/widgets/widget_events.h"
#include "gui/widgets/widget_kit.h"

namespace swimscope::gui {
namespace {

/// Width of the band's number in the first column, with the space around it.
constexpr int kIncidentBadgeSpace = kBandNumberWidth + 16;
/// The Duration column is hidden if it would leave less than this width for the title.
constexpr int kMinIncidentTitleWidth = 400;

class IncidentDelegate final : public RowDelegate {
public:
    IncidentDelegate(const FindingsModel& findings, const TimelineView& timeline,
                     IncidentTable& table)
        : RowDelegate(&table), m_findings(findings), m_timeline(timeline), m_table(table) {}

    QSize sizeHint(const QStyleOptionViewItem& option, const QModelIndex& index) const override {
        const int badge = index.column() == FindingsModel::Severity ? kIncidentBadgeSpace : 0;
        return RowDelegate::sizeHint(option, index) + QSize(scaled(badge + kCellPadding), 0);
    }

protected:
    void paintContent(QPainter& painter, const QRect& content,
                      const QModelIndex& index) const override {
        const int row = m_table.toIncidentRow(index.row());
        const recording::RecordedIncident& incident = m_findings.incidentAt(row);
        const bool isActive = row < m_findings.activeCount();
        TextRun run{index.data().toString(), theme().text2, fontForRole(FontRole::Body)};
        QRect area = content;
        if (index.column() == FindingsModel::Severity) {
            paintBadge(painter, content, incident);
            area.setLeft(area.left() + scaled(kIncidentBadgeSpace));
            if (incident.severity == diagnosis::Severity::Critical) {
                run.color = severityColors(incident.severity).text;
            }
        } else if (index.column() == FindingsModel::Title) {
            run.font = fontForRole(isActive ? FontRole::Heading : FontRole::Body);
            run.color = theme().text;
        } else if (index.column() == FindingsModel::Ended && isActive) {
            run.color = severityColors(incident.severity).text;
        }
        paintRuns(painter, area, {run});
    }

private:
    void paintBadge(QPainter& painter, const QRect& content,
                    const recording::RecordedIncident& incident) const {
        const QRectF box(content.left() + kTimelineMargin - kCellPadding,
                         content.center().y() + 1 - scaled(8), scaled(kBandNumberWidth),
                         scaled(16));
        const TimelineScene& scene = m_timeline.scene();
        if (const recording::IncidentBand* band =
                scene.band(scene.findBand(incident.lead->finding.id))) {
            paintBandNumber(painter, box, *band);
        } else {
            paintGlyph(painter, box.adjusted(0, 1, 0, -1), severityGlyph(incident.severity));
        }
    }

    const FindingsModel& m_findings;
    const TimelineView& m_timeline;
    const IncidentTable& m_table;
};

}  // namespace

IncidentTable::IncidentTable(FindingsModel& findings, const TimelineView& timeline, QWidget* parent)
    : QTableView(parent), m_sorted(new QSortFilterProxyModel(this)) {
    setUpTable(*this, QStringLiteral("incidentTable"));
    setAccessibleName(tr("Incidents in this time range"));
    m_sorted->setSourceModel(&findings);
    m_sorted->setSortRole(FindingsModel::SortRole);
    setModel(m_sorted);
    setItemDelegate(new IncidentDelegate(findings, timeline, *this));
    setSelectionMode(SingleSelection);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    QHeaderView& header = *horizontalHeader();
    header.setStretchLastSection(false);
    header.setSectionResizeMode(QHeaderView::Fixed);
    header.setSortIndicator(FindingsModel::Ended, Qt::DescendingOrder);
    // Only the visible rows are measured.
    header.setResizeContentsPrecision(0);
    setSortingEnabled(true);
    QLabel* empty = makePlaceholderLabel(*this, QStringLiteral("incidentsEmpty"));
    empty->setText(tr("No incidents in this time range"));
    empty->setIndent(kTimelineMargin - kCellPadding);
    const auto refresh = [this, empty] {
        empty->setVisible(m_sorted->rowCount() == 0);
        fitColumns();
    };
    connect(&findings, &FindingsModel::rowsUpdated, this, refresh);
    connect(m_sorted, &QAbstractItemModel::layoutChanged, this, refresh, Qt::QueuedConnection);
    connect(verticalScrollBar(), &QScrollBar::valueChanged, this, refresh);
    onWidgetEvents(*viewport(), {QEvent::Show, QEvent::Resize}, refresh);
    connect(&timeline, &TimelineView::sceneChanged, viewport(), qOverload<>(&QWidget::update));
}

int IncidentTable::toIncidentRow(int row) const {
    return m_sorted->mapToSource(m_sorted->index(row, 0)).row();
}

int IncidentTable::selectedIncident() const {
    return toIncidentRow(selectionModel()->selectedRows().value(0).row());
}

void IncidentTable::selectIncident(int incidentRow) {
    const QModelIndex index =
        m_sorted->mapFromSource(m_sorted->sourceModel()->index(incidentRow, FindingsModel::Title));
    selectionModel()->setCurrentIndex(
        index, QItemSelectionModel::ClearAndSelect | QItemSelectionModel::Rows);
}

void IncidentTable::fitColumns() {
    if (!isVisible()) {
        return;
    }
    int rest = viewport()->width();
    for (const int column : {FindingsModel::Severity, FindingsModel::Began, FindingsModel::Ended,
                             FindingsModel::Duration}) {
        const int needed = std::max(sizeHintForColumn(column),
                                    scaled(column == FindingsModel::Duration ? 104 : 84));
        const bool fits =
            column != FindingsModel::Duration || rest - needed >= scaled(kMinIncidentTitleWidth);
        setColumnHidden(column, !fits);
        setColumnWidth(column, needed);
        rest -= fits ? needed : 0;
    }
    setColumnWidth(FindingsModel::Title, std::max(rest, 0));
}

}  // namespace swimscope::gui

#include "moc_incident_table.cpp"
