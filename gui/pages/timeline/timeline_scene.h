#pragma once

#include <QCoreApplication>
#include <QRectF>
#include <QSize>
#include <optional>
#include <utility>

#include "engine/monitor/recording/timeline/incident_bands.h"
#include "engine/monitor/recording/timeline/lane_layout.h"
#include "gui/models/common/shared_domain.h"
#include "gui/models/history/history_model.h"

namespace swimscope::gui {

/// The content and geometry of the Timeline page, in widget coordinates. The incidents and
/// then the rows form one list of items, which the pointer, the keyboard and screen readers address
/// by index.
struct TimelineScene {
    Q_DECLARE_TR_FUNCTIONS(TimelineScene)

public:
    /// Lays out the current range of `history`. The range and the capacity of `options` are
    /// ignored.
    static TimelineScene create(const HistoryModel& history, recording::LaneOptions options,
                                const QSize& size, const SharedDomain& domain = {});

    /// Returns the height beyond which the lanes and the chart hardly grow.
    static int estimateHeight(const recording::Summary& summary);

    int itemCount() const { return static_cast<int>(incidents.bands.size() + rows.size()); }
    /// Return null if the item is of the other kind or does not exist.
    const recording::IncidentBand* band(int item) const;
    const recording::LaneRow* row(int item) const;
    QString itemKey(int item) const;
    /// Returns the text beside a lane, which is the address for a node with a generated name.
    QString labelRow(const recording::LaneRow& row) const;
    QString describeItem(int item) const;
    /// Returns the area of a band or of a whole row.
    QRectF itemRect(int item) const;
    /// Return -1 if there is no such item.
    int itemAt(const QPointF& position) const;
    int findItem(const QString& key) const;
    int findBand(const std::string& findingId) const;
    /// Returns the plain text that explains `position`, or an empty string.
    QString describePosition(const QPointF& position) const;
    int maxScroll() const;

    HistoryModel::SummaryRef summary;
    /// True while a session runs.
    bool isLive = false;
    recording::WallTimeScale scale;
    std::vector<recording::TimeRange> gaps;
    recording::IncidentBands incidents;
    std::vector<recording::LaneRow> rows;
    SharedDomain domain;
    /// The states and marks that the legend explains.
    std::vector<diagnosis::MemberState> states;
    std::vector<diagnosis::Change::Kind> markKinds;
    /// One entry per state and per kind of mark, then the suspicion tick, the gap, and a warning if
    /// the summary is truncated. The areas are relative to `legendArea` and start with the swatch.
    std::vector<std::pair<QString, QRectF>> legend;

    /// The areas have the full width. `rttArea` is empty if no RTT was measured or if lanes with
    /// problems need its space.
    QRectF incidentsArea;
    QRectF lanesArea;
    QRectF rttArea;
    QRectF axisArea;
    QRectF legendArea;
    int rowHeight = 1;
    /// The vertical offset of the rows in pixels.
    int scroll = 0;
};

/// The width of a band's number, and the indent of a row's label, at normal zoom.
inline constexpr int kBandNumberWidth = 22;
inline constexpr int kLaneLabelIndent = 16;
/// Width of a swatch in the legend, including its spacing.
inline constexpr int kLegendSwatchWidth = 19;
/// Left and right margin of the Timeline's content.
inline constexpr int kTimelineMargin = 16;

}  // namespace swimscope::gui
