#include "gui/pages/timeline/finding_list.h"

#include <QHeaderView>
#include <QPainter>
#include <algorithm>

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
constexpr double kResolvedRowOpacity = 0.4;
/// The list takes at most this part of the page's height, and at least two rows.
constexpr int kPageHeightDivisor = 6;

QPixmap makeSeverityPixmap(const recording::FindingSpan& span, qreal pixelRatio) {
    const int size = scaled(14);
    QPixmap pixmap(QSize(size, size) * pixelRatio);
    pixmap.setDevicePixelRatio(pixelRatio);
    pixmap.fill(Qt::transparent);
    QPainter painter(&pixmap);
    painter.setOpacity(span.isResolved ? kResolvedRowOpacity : 1);
    paintGlyph(painter, QRectF(0, 0, size, size), severityGlyph(span.finding.severity));
    return pixmap;
}

}  // namespace

FindingList::FindingList(TimelineView& timeline, QWidget* parent)
    : QTreeWidget(parent), m_timeline(timeline) {
    setObjectName(QStringLiteral("timelineFindings"));
    setAccessibleName(tr("Findings in this time range"));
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
    std::vector<recording::FindingBand> bands(scene.findings.bands.rbegin(),
                                              scene.findings.bands.rend());
    std::stable_partition(bands.begin(), bands.end(),
                          [](const auto& band) { return !band.span->isResolved; });
    // The rows are reused, so that the scroll position and the current row stay.
    const int count = static_cast<int>(bands.size());
    while (topLevelItemCount() > count) {
        delete topLevelItem(count);
    }
    const int rowHeight = scaled(kFindingRowHeight);
    int index = 0;
    for (const recording::FindingBand& band : bands) {
        QTreeWidgetItem* row =
            index < topLevelItemCount() ? topLevelItem(index) : new QTreeWidgetItem(this);
        ++index;
        row->setData(FindingTitleColumn, kSceneItemRole, static_cast<int>(band.number) - 1);
        row->setData(FindingTitleColumn, Qt::DecorationRole,
                     makeSeverityPixmap(*band.span, devicePixelRatio()));
        row->setSizeHint(FindingTitleColumn, {0, rowHeight});
        row->setText(FindingTitleColumn, TimelineText::bandTitle(band));
        row->setToolTip(FindingTitleColumn,
                        TextFormat::toolTip(TimelineText::describeBand(band, scene.isLive)));
        row->setText(FindingTimeColumn,
                     TimelineText::findingTime(*band.span, scene.scale.range, scene.isLive));
    }
    setFont(fontForRole(FontRole::Small));
    const int maxRows = std::max(2, parentWidget()->height() / kPageHeightDivisor / rowHeight);
    setFixedHeight(std::min(count, maxRows) * rowHeight + 2 * frameWidth());
    setVisible(count > 0);
}

}  // namespace swimscope::gui

#include "moc_finding_list.cpp"
