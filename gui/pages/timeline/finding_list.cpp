#include "gui/pages/timeline/finding_list.h"

#include <QHeaderView>
#include <QPainter>
#include <algorithm>

#include "gui/models/common/engine_text.h"
#include "gui/models/common/text_format.h"
#include "gui/models/timeline/timeline_text.h"
#include "gui/pages/timeline/timeline_view.h"
#include "gui/widgets/style/severity_glyph.h"
#include "gui/widgets/style/type_scale.h"
#include "gui/widgets/style/zoom.h"
#include "gui/widgets/widget_kit.h"

namespace swimscope::gui {
namespace {

enum FindingListColumn { FindingTitleColumn, FindingTimeColumn, FindingListColumnCount };
/// int: the item of the timeline's scene.
constexpr int kSceneItemRole = Qt::UserRole;
constexpr int kFindingRowHeight = 20;
/// The list takes at most this part of the page's height, and at least two rows.
constexpr int kPageHeightDivisor = 6;

struct FindingListRow {
    const recording::IncidentBand* band = nullptr;
    /// Null for a heading that summarizes several findings.
    const recording::FindingSpan* span = nullptr;
    bool isHeading = false;
};

std::vector<FindingListRow> listFindingRows(const std::vector<recording::IncidentBand>& bands) {
    std::vector<FindingListRow> rows;
    for (auto band = bands.rbegin(); band != bands.rend(); ++band) {
        const recording::RecordedIncident& incident = band->incident;
        if (incident.hasOwnHeading()) {
            rows.push_back({&*band, nullptr, true});
        }
        rows.push_back({&*band, incident.lead, !incident.hasOwnHeading()});
    }
    std::stable_partition(rows.begin(), rows.end(),
                          [](const auto& row) { return !row.band->incident.isResolved(); });
    return rows;
}

/// Returns the glyph of a heading, or the indentation of a finding below it.
QPixmap makeRowDecoration(const FindingListRow& row, qreal pixelRatio) {
    const int size = scaled(14);
    QPixmap pixmap(QSize(row.isHeading ? size : 3 * size, size) * pixelRatio);
    pixmap.setDevicePixelRatio(pixelRatio);
    pixmap.fill(Qt::transparent);
    if (row.isHeading) {
        const recording::RecordedIncident& incident = row.band->incident;
        QPainter painter(&pixmap);
        paintGlyph(painter, QRectF(0, 0, size, size),
                   findingGlyph(incident.severity, incident.isResolved()));
    }
    return pixmap;
}

}  // namespace

FindingList::FindingList(TimelineView& timeline, QWidget* parent)
    : QTreeWidget(parent), m_timeline(timeline) {
    setObjectName(QStringLiteral("timelineFindings"));
    setAccessibleName(tr("Incidents in this time range"));
    setColumnCount(FindingListColumnCount);
    setHeaderHidden(true);
    setRootIsDecorated(false);
    setUniformRowHeights(true);
    setFrameShape(QFrame::NoFrame);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    header()->setStretchLastSection(false);
    header()->setSectionResizeMode(FindingTitleColumn, QHeaderView::Stretch);
    header()->setSectionResizeMode(FindingTimeColumn, QHeaderView::ResizeToContents);
    viewport()->setCursor(Qt::PointingHandCursor);
    const auto open = [this] {
        m_timeline.activate(
            currentIndex().siblingAtColumn(FindingTitleColumn).data(kSceneItemRole).toInt());
    };
    connect(this, &QTreeWidget::itemClicked, this, open);
    onRowActivated(*this, open);
    connect(&timeline, &TimelineView::sceneChanged, this, &FindingList::refresh);
    hide();
}

void FindingList::refresh() {
    const TimelineScene& scene = m_timeline.scene();
    const std::vector<FindingListRow> entries = listFindingRows(scene.incidents.bands);
    // The rows are reused, so that the scroll position and the current row stay.
    const int count = static_cast<int>(entries.size());
    while (topLevelItemCount() > count) {
        delete topLevelItem(count);
    }
    const int rowHeight = scaled(kFindingRowHeight);
    int index = 0;
    for (const FindingListRow& entry : entries) {
        const recording::IncidentBand& band = *entry.band;
        QTreeWidgetItem* row =
            index < topLevelItemCount() ? topLevelItem(index) : new QTreeWidgetItem(this);
        ++index;
        row->setData(FindingTitleColumn, kSceneItemRole, static_cast<int>(band.number) - 1);
        row->setData(FindingTitleColumn, Qt::DecorationRole,
                     makeRowDecoration(entry, devicePixelRatio()));
        row->setSizeHint(FindingTitleColumn, {0, rowHeight});
        row->setText(FindingTitleColumn, entry.isHeading
                                             ? TimelineText::bandTitle(band)
                                             : translateCapitalized(entry.span->finding.text));
        row->setToolTip(FindingTitleColumn,
                        TextFormat::toolTip(TimelineText::describeBand(band, scene.isLive)));
        row->setText(FindingTimeColumn,
                     entry.span == nullptr
                         ? QString()
                         : TimelineText::findingTime(*entry.span, scene.scale.range, scene.isLive));
    }
    setFont(fontForRole(FontRole::Small));
    const int maxRows = std::max(2, parentWidget()->height() / kPageHeightDivisor / rowHeight);
    setFixedHeight(std::min(count, maxRows) * rowHeight + 2 * frameWidth());
    setVisible(count > 0);
}

}  // namespace swimscope::gui

#include "moc_finding_list.cpp"
