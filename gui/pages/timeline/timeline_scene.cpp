#include "gui/pages/timeline/timeline_scene.h"

#include <QFontMetrics>
#include <QStringList>
#include <algorithm>
#include <cmath>
#include <set>

#include "gui/models/common/engine_text.h"
#include "gui/models/common/node_label.h"
#include "gui/models/common/text_format.h"
#include "gui/models/timeline/timeline_text.h"
#include "gui/widgets/style/type_scale.h"
#include "gui/widgets/style/zoom.h"

namespace swimscope::gui {
namespace {

// Heights and widths in pixels at normal zoom.
constexpr int kBandRowHeight = 20;
constexpr int kMinLaneHeight = 14;
constexpr int kMaxLaneHeight = 30;
constexpr int kLaneLegendHeight = 24;
constexpr int kLegendLineHeight = 17;
constexpr int kTimeAxisHeight = 22;
constexpr int kMinRttHeight = 44;
constexpr int kMaxRttHeight = 88;
constexpr int kMinGutterWidth = 128;
constexpr int kMaxGutterWidth = 360;
/// Distance in pixels within which the pointer is on a suspicion tick or a mark.
constexpr double kTickReach = 4;

QString labelLane(const recording::NodeLane& lane, const SharedDomain& domain) {
    return labelNode(NodeName(lane.name),
                     base::Endpoint::parse(lane.address).value_or(base::Endpoint()), domain);
}

/// Returns the width of the label column. The longest name stands in for the widest one, so that
/// only one name is measured.
int measureGutter(const recording::Summary& summary, const SharedDomain& domain,
                  const std::string& groupTag) {
    QString name;
    std::string_view value;
    for (const recording::NodeLane& lane : summary.nodes) {
        if (const QString label = labelLane(lane, domain); label.size() > name.size()) {
            name = label;
        }
        if (const auto tag = lane.tags.find(groupTag);
            tag != lane.tags.end() && tag->second.size() > value.size()) {
            value = tag->second;
        }
    }
    recording::LaneRow sample{.kind = recording::LaneRow::Kind::Group,
                              .key = {},
                              .name = groupTag + '=' + std::string(value),
                              .nodeCount = static_cast<int>(summary.nodes.size())};
    const QFontMetrics metrics(fontForRole(FontRole::Heading));
    const int groupWidth = metrics.horizontalAdvance(TimelineText::rowLabel(sample));
    sample.kind = recording::LaneRow::Kind::Remainder;
    const int width = std::max({groupWidth, metrics.horizontalAdvance(name),
                                metrics.horizontalAdvance(TimelineText::rowLabel(sample))});
    return std::clamp(width + scaled(kLaneLabelIndent + 8), scaled(kMinGutterWidth),
                      scaled(kMaxGutterWidth));
}

std::vector<diagnosis::MemberState> listLegendStates(const recording::Summary& summary) {
    using enum diagnosis::MemberState;
    std::set states{Alive, Suspect, Dead, Left};
    for (const recording::NodeLane& lane : summary.nodes) {
        for (const recording::StateInterval& interval : lane.intervals) {
            states.insert(interval.state);
        }
    }
    return {states.begin(), states.end()};
}

/// Fills in the legend, which wraps at the right end of the lanes. Returns its height.
int layOutLegend(TimelineScene& scene) {
    QStringList labels;
    for (const diagnosis::MemberState state : scene.states) {
        labels << TextFormat::stateLabel(state);
    }
    for (const diagnosis::Change::Kind kind : recording::kMarkedChanges) {
        if (std::ranges::count(scene.summary->events, kind, &recording::SummaryEvent::kind) > 0) {
            scene.markKinds.push_back(kind);
            labels << (kind == diagnosis::Change::Kind::Restarted
                           ? TimelineScene::tr("restart")
                           : TimelineScene::tr("tag change"));
        }
    }
    labels << TimelineScene::tr("suspicion") << TimelineScene::tr("not observed");
    if (scene.summary->isTruncated) {
        labels << TimelineScene::tr("Incomplete: zoom in");
    }
    const QFontMetrics metrics(fontForRole(FontRole::Tiny));
    QRectF box(kTimelineMargin, 0, 0, scaled(kLaneLegendHeight));
    for (const QString& label : std::as_const(labels)) {
        box.setWidth(scaled(kLegendSwatchWidth) + metrics.horizontalAdvance(label) + 1);
        if (box.right() > scene.scale.right && !scene.legend.empty()) {
            box.moveTo(kTimelineMargin, box.top() + scaled(kLegendLineHeight));
        }
        scene.legend.emplace_back(label, box);
        box.moveLeft(box.right() + scaled(14));
    }
    return qRound(box.bottom());
}

/// Returns true if a node with a problem is in a collapsed Remainder or beyond `capacity` rows.
bool hidesProblemLanes(const std::vector<recording::LaneRow>& rows, int capacity) {
    for (const recording::LaneRow& row : rows) {
        const bool isHidden =
            capacity <= 0 || (row.kind == recording::LaneRow::Kind::Remainder && !row.isExpanded);
        if (isHidden && row.problemCount > 0) {
            return true;
        }
        --capacity;
    }
    return false;
}

QString describeLanePosition(const TimelineScene& scene, const recording::LaneRow& row, double x) {
    QStringList lines{TimelineText::rowLabel(row)};
    const recording::TimeRange reach{scene.scale.toTime(x - kTickReach),
                                     scene.scale.toTime(x + kTickReach)};
    constexpr qsizetype kMaxLines = 8;
    for (const recording::StateInterval& interval : row.intervals) {
        if (overlaps(interval.time, reach) && lines.size() < kMaxLines) {
            lines << TimelineText::describeState(row.intervals, interval);
        }
    }
    lines.removeDuplicates();
    for (const recording::StateShares& shares : row.shares) {
        if (overlaps(shares.time, reach) && lines.size() < kMaxLines) {
            lines << TimelineText::describeShares(shares);
        }
    }
    for (const recording::LeaderInterval& interval : row.leaders) {
        if (overlaps(interval.time, reach) && lines.size() < kMaxLines) {
            lines << TimelineText::describeLeader(interval);
        }
    }
    for (const recording::FindingSpan* span : row.findings) {
        if (overlaps(span->time, reach) && lines.size() < kMaxLines) {
            lines << translateCapitalized(span->finding.text);
        }
    }
    for (const recording::SummaryEvent* mark : row.marks) {
        if (reach.contains(mark->at) && lines.size() < kMaxLines) {
            lines << TimelineText::describeMark(*mark);
        }
    }
    for (const recording::SummarySuspicion& suspicion : scene.summary->suspicions) {
        if (reach.contains(suspicion.at) && lines.size() < kMaxLines &&
            (row.kind == recording::LaneRow::Kind::Node
                 ? suspicion.node == row.name
                 : std::ranges::binary_search(row.suspicions, suspicion.at))) {
            lines << TimelineText::describeSuspicion(suspicion);
        }
    }
    return lines.join(QLatin1Char('\n'));
}

}  // namespace

TimelineScene TimelineScene::create(const HistoryModel& history, recording::LaneOptions options,
                                    const QSize& size, const SharedDomain& domain) {
    TimelineScene scene;
    scene.summary = history.summary();
    if (!history.isAvailable()) {
        return scene;
    }
    const recording::Summary& summary = *scene.summary;
    scene.domain = domain;
    const double left =
        kTimelineMargin +
        std::min(measureGutter(summary, scene.domain, options.groupTag), size.width() * 2 / 7);
    scene.scale = {history.range(), left,
                   std::max<double>(size.width() - kTimelineMargin, left + 1), history.gaps()};
    scene.gaps = history.gaps();
    scene.isLive = history.isGrowing();
    scene.incidents = layOutIncidents(summary, scene.scale, scaled(kBandNumberWidth));
    const int incidentsHeight = scene.incidents.rowCount * scaled(kBandRowHeight);

    scene.states = listLegendStates(summary);
    const int legendHeight = layOutLegend(scene);
    const int spacing = scaled(4);
    const int shared =
        size.height() - incidentsHeight - spacing - legendHeight - scaled(kTimeAxisHeight);
    bool showsRtt = shared >= 3 * scaled(kMinRttHeight) &&
                    std::ranges::any_of(summary.rtt, [](const recording::RttRollup& rollup) {
                        return rollup.answered > 0;
                    });
    const int rttHeight =
        showsRtt ? std::clamp(shared / 6, scaled(kMinRttHeight), scaled(kMaxRttHeight)) : 0;
    int availableHeight = std::max(shared - rttHeight, scaled(kMinLaneHeight));
    options.range = scene.scale.range;
    options.capacity = availableHeight / scaled(kMinLaneHeight);
    scene.rows = layOutLanes(summary, options);
    if (showsRtt && shared > availableHeight && hidesProblemLanes(scene.rows, options.capacity)) {
        // Problem lanes displace the RTT chart. A tall timeline keeps the chart if its space would
        // not be enough for them, as in a mass failure.
        options.capacity = shared / scaled(kMinLaneHeight);
        std::vector<recording::LaneRow> rows = layOutLanes(summary, options);
        if (rttHeight > shared / 6 || !hidesProblemLanes(rows, options.capacity)) {
            scene.rows = std::move(rows);
            availableHeight = shared;
            showsRtt = false;
        }
    }
    const int rowCount = std::max(static_cast<int>(scene.rows.size()), 1);
    scene.rowHeight =
        std::clamp(availableHeight / rowCount, scaled(kMinLaneHeight), scaled(kMaxLaneHeight));
    const int lanesHeight = std::min(availableHeight, rowCount * scene.rowHeight);

    double top = 0;
    const auto takeArea = [&](int height) {
        return QRectF(0, std::exchange(top, top + height), size.width(), height);
    };
    scene.incidentsArea = takeArea(incidentsHeight);
    top += spacing;
    scene.lanesArea = takeArea(lanesHeight);
    scene.rttArea = takeArea(showsRtt ? rttHeight : 0);
    scene.axisArea = takeArea(scaled(kTimeAxisHeight));
    scene.legendArea = takeArea(legendHeight);
    return scene;
}

int TimelineScene::estimateHeight(const recording::Summary& summary) {
    // The reserve for bands and group headers is constant, so that they do not move the list.
    const int rowCount = static_cast<int>(summary.nodes.size() + summary.leaders.size()) + 3;
    return rowCount * scaled(kMaxLaneHeight) +
           scaled(kMaxRttHeight + kTimeAxisHeight + kLaneLegendHeight);
}

const recording::IncidentBand* TimelineScene::band(int item) const {
    const auto index = static_cast<std::size_t>(item);
    return item >= 0 && index < incidents.bands.size() ? &incidents.bands[index] : nullptr;
}

const recording::LaneRow* TimelineScene::row(int item) const {
    if (item >= 0 && item < itemCount() && band(item) == nullptr) {
        return &rows[static_cast<std::size_t>(item) - incidents.bands.size()];
    }
    return nullptr;
}

QString TimelineScene::itemKey(int item) const {
    return TextFormat::escapeName(band(item) != nullptr ? band(item)->incident.id : row(item)->key);
}

QString TimelineScene::labelRow(const recording::LaneRow& row) const {
    if (row.kind != recording::LaneRow::Kind::Node) {
        return TimelineText::rowLabel(row);
    }
    return labelLane(*std::ranges::find(summary->nodes, row.name, &recording::NodeLane::name),
                     domain);
}

QString TimelineScene::describeItem(int item) const {
    return band(item) != nullptr ? TimelineText::describeBand(*band(item), isLive)
                                 : TimelineText::describeRow(*row(item));
}

QRectF TimelineScene::itemRect(int item) const {
    if (const recording::IncidentBand* found = band(item)) {
        const double height = scaled(kBandRowHeight);
        return {found->left, found->row * height, found->right - found->left, height};
    }
    const int index = item - static_cast<int>(incidents.bands.size());
    return {0, lanesArea.top() + index * rowHeight - scroll, lanesArea.width(),
            static_cast<double>(rowHeight)};
}

int TimelineScene::itemAt(const QPointF& position) const {
    const int bandCount = static_cast<int>(incidents.bands.size());
    if (lanesArea.contains(position)) {
        const int item =
            bandCount + static_cast<int>(position.y() - lanesArea.top() + scroll) / rowHeight;
        return item < itemCount() ? item : -1;
    }
    // Later bands are painted over earlier ones.
    for (int item = bandCount - 1; item >= 0; --item) {
        if (itemRect(item).contains(position)) {
            return item;
        }
    }
    return -1;
}

int TimelineScene::findItem(const QString& key) const {
    for (int item = 0; item < itemCount() && !key.isEmpty(); ++item) {
        if (itemKey(item) == key) {
            return item;
        }
    }
    return -1;
}

int TimelineScene::findBand(const std::string& findingId) const {
    for (int item = 0; band(item) != nullptr; ++item) {
        if (band(item)->incident.findSpan(findingId) != nullptr) {
            return item;
        }
    }
    return -1;
}

QString TimelineScene::describePosition(const QPointF& position) const {
    const int item = itemAt(position);
    if (band(item) != nullptr || position.x() < scale.left) {
        return item >= 0 ? describeItem(item) : QString();
    }
    const base::WallTime time = scale.toTime(position.x());
    for (const recording::TimeRange& gap : gaps) {
        if (gap.contains(time)) {
            return TimelineText::describeGap(gap);
        }
    }
    if (item >= 0) {
        return describeLanePosition(*this, *row(item), position.x());
    }
    if (rttArea.contains(position)) {
        for (const recording::RttRollup& rollup : summary->rtt) {
            if (rollup.time.contains(time)) {
                return TimelineText::describeRtt(rollup);
            }
        }
    }
    return {};
}

int TimelineScene::maxScroll() const {
    return std::max(0, static_cast<int>(rows.size()) * rowHeight - qRound(lanesArea.height()));
}

}  // namespace swimscope::gui
