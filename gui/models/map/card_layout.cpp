#include "gui/models/map/card_layout.h"

#include <algorithm>
#include <cmath>
#include <tuple>

#include "gui/models/nodes/node_order.h"

namespace swimscope::gui {
namespace {

constexpr double kMapCardGap = 8;
constexpr double kMapCardPadding = 8;
constexpr double kMapCardRow = kMapLineHeight + 4;

int countGridRows(qsizetype items, int columns) {
    return static_cast<int>((items + columns - 1) / columns);
}

/// Columns of equal width below a row for the local node.
class MapCardGrid {
public:
    MapCardGrid(const MapSnapshot& map, const MapMetrics& metrics)
        : m_area(QRectF({}, metrics.size)
                     .adjusted(kMapSideMargin - kMapCardPadding, 0,
                               kMapCardPadding - kMapSideMargin, 0)),
          m_sideCount(map.partition ? map.partition->groupCount : 0) {
        if (map.hasUngroupedLocalNode()) {
            const QRectF body(kMapSideMargin, 4, kMapLineHeight, kMapLineHeight);
            const QRectF label(body.right() + 6, body.top(), m_area.width() / 2, kMapLineHeight);
            m_heading << PlacedNode{*map.localNode, body, label};
            m_area.setTop(body.bottom());
        }
    }

    double height() const { return m_area.height(); }
    int minColumns() const { return m_sideCount > 0 ? 2 : 1; }
    int maxColumns(double minCardWidth) const {
        return std::max(minColumns(),
                        static_cast<int>((m_area.width() + gap()) / (minCardWidth + gap())));
    }
    double cardWidth(int columns) const {
        return std::floor((m_area.width() + gap()) / columns - gap());
    }

    /// `heights` has the height of each row.
    MapLayout placeCards(MapLayout::Form form, const QList<MapGroup>& groups, int columns,
                         const QList<double>& heights) const {
        MapLayout layout{.form = form, .nodes = m_heading};
        QRectF card(m_area.topLeft(), QSizeF(cardWidth(columns), 0));
        for (int i = 0; i < groups.size(); ++i) {
            card.setHeight(heights[i / columns]);
            const QRectF title(card.left() + kMapCardPadding, card.top() + kMapCardPadding - 1,
                               card.width() - 2 * kMapCardPadding, kMapLineHeight);
            layout.groups << PlacedGroup{.group = groups[i], .title = title, .card = card};
            if (i % columns > 0 && i < m_sideCount) {
                const double x = card.left() - gap() / 2;
                layout.cuts << QLineF(x, card.top() + kMapCardPadding, x, card.bottom());
            }
            card.translate(card.width() + gap(), 0);
            if ((i + 1) % columns == 0) {
                card.moveTo(m_area.left(), card.bottom() + kMapCardGap);
            }
        }
        if (!layout.cuts.isEmpty()) {
            layout.cutCaption = makeRectAround(layout.cuts[0].center(), kMapCaptionSize);
        }
        return layout;
    }

private:
    double gap() const { return m_sideCount > 0 ? kMapCaptionSize.width() : kMapCardGap; }

    QRectF m_area;
    int m_sideCount;
    QList<PlacedNode> m_heading;
};

/// One way to arrange the squares. `pitch` is the distance between their centers. A pitch that is
/// wider than high has room for a label.
struct SquareArrangement {
    SquareArrangement(const MapSnapshot& map, const MapCardGrid& grid, int columnCount,
                      const QSize& size)
        : columns(columnCount),
          pitch(size),
          perRow(std::max(
              1, static_cast<int>(grid.cardWidth(columns) - 2 * kMapCardPadding) / pitch.width())),
          heights(countGridRows(map.groups.size(), columns)) {
        for (int i = 0; i < map.groups.size(); ++i) {
            const int rows = countGridRows(map.groups[i].nodes.size(), perRow);
            double& height = heights[i / columns];
            height = std::max(height, kMapCardRow + rows * pitch.height() + 2 * kMapCardPadding);
        }
        for (const double height : heights) {
            totalHeight += height + kMapCardGap;
        }
    }

    int columns;
    QSize pitch;
    int perRow;
    QList<double> heights;
    double totalHeight = -kMapCardGap;
};

MapLayout placeSquares(const MapSnapshot& map, const MapCardGrid& grid,
                       const SquareArrangement& squares) {
    constexpr double kFilledShare = 0.85;
    MapLayout layout =
        grid.placeCards(MapLayout::Form::Squares, map.groups, squares.columns, squares.heights);
    const double side = std::floor(squares.pitch.height() * kFilledShare);
    for (const PlacedGroup& placed : layout.groups) {
        const QPointF origin = placed.title.topLeft() + QPointF(0, kMapCardRow + 2);
        for (int i = 0; i < placed.group.nodes.size(); ++i) {
            const QPoint offset(i % squares.perRow * squares.pitch.width(),
                                i / squares.perRow * squares.pitch.height());
            const QRectF body(origin + offset, QSizeF(side, side));
            const QRectF label(body.right() + 6, body.top(),
                               squares.pitch.width() - squares.pitch.height(), side);
            layout.nodes << PlacedNode{placed.group.nodes[i], body,
                                       label.adjusted(0, 0, label.isEmpty() ? 0 : -kMapCardGap, 0)};
        }
    }
    return layout;
}

/// Starts with whole names. An elided name is still better than none.
QList<QSize> listLabeledPitches(int nameWidth) {
    constexpr int kMinElidedWidth = 36;
    constexpr int kWidthStep = 8;
    QList<QSize> pitches;
    for (int width = nameWidth; width >= std::min(nameWidth, kMinElidedWidth);
         width -= kWidthStep) {
        for (const int height : {22, 18, 16}) {
            pitches << QSize(height + width + qRound(2 * kMapCardGap), height);
        }
    }
    return pitches;
}

QList<MapGroup> mergeExcessGroups(const MapSnapshot& map, int capacity) {
    QList<MapGroup> groups = map.groups;
    if (groups.size() <= capacity) {
        return groups;
    }
    if (!map.partition) {
        std::stable_partition(groups.begin(), groups.end(), [&map](const MapGroup& group) {
            return std::ranges::any_of(group.nodes,
                                       [&map](int node) { return map.nodes[node].isUnhealthy(); });
        });
    }
    const QList<MapGroup> excess = groups.mid(capacity - 1);
    groups.resize(capacity);
    groups.last() = {MapText::tr("%1 groups").arg(excess.size()), {}};
    for (const MapGroup& group : excess) {
        groups.last().nodes << group.nodes;
    }
    return groups;
}

/// Lists the unhealthy nodes below the counts, the most urgent first.
void placeUnhealthyNodes(const MapSnapshot& map, PlacedGroup& placed, QList<PlacedNode>& out) {
    constexpr int kMinEntryWidth = 150;
    QList<int> nodes = placed.group.nodes;
    nodes.removeIf([&map](int node) { return !map.nodes[node].isUnhealthy(); });
    std::ranges::sort(nodes, {}, [&map](int node) {
        return std::tuple(map.nodes[node].isFilteredOut, stateRank(map.nodes[node].state), node);
    });
    const QRectF first = placed.counts.translated(0, kMapCardRow);
    const int columns = std::max(1, static_cast<int>(first.width()) / kMinEntryWidth);
    const int cells =
        columns * static_cast<int>((placed.card.bottom() - first.top()) / kMapCardRow);
    if (cells <= 0) {
        return;
    }
    const auto findCell = [&](int index) {
        const double width = first.width() / columns;
        const QPoint cell(index % columns, index / columns);
        return QRectF(first.left() + cell.x() * width, first.top() + cell.y() * kMapCardRow,
                      width - kMapCardGap, kMapLineHeight);
    };
    if (nodes.size() > cells) {
        placed.note = findCell(cells - 1);
        placed.unlistedCount = static_cast<int>(nodes.size()) - (cells - 1);
        nodes.resize(cells - 1);
    }
    for (int i = 0; i < nodes.size(); ++i) {
        const QRectF cell = findCell(i);
        out << PlacedNode{nodes[i], QRectF(cell.topLeft(), QSizeF(kMapLineHeight, kMapLineHeight)),
                          cell.adjusted(kMapCardRow, 0, 0, 0)};
    }
}

}  // namespace

std::optional<MapLayout> layOutSquares(const MapSnapshot& map, const MapMetrics& metrics) {
    // A smaller square has no room for the glyph of its state.
    constexpr int kMinPitch = 10;
    constexpr int kMaxPitch = 34;
    constexpr double kMinCardWidth = 90;
    const MapCardGrid grid(map, metrics);
    QList<QSize> pitches;
    if (map.nodes.size() <= kMaxLabeledMapNodes) {
        pitches = listLabeledPitches(qRound(measureWidestName(map, metrics)));
    }
    for (int pitch = kMaxPitch; pitch >= kMinPitch; pitch -= 2) {
        pitches << QSize(pitch, pitch);
    }
    const int maxColumns = grid.maxColumns(kMinCardWidth);
    for (const QSize& pitch : pitches) {
        for (int columns = grid.minColumns(); columns <= maxColumns; ++columns) {
            const SquareArrangement squares(map, grid, columns, pitch);
            if (squares.totalHeight <= grid.height() && pitch.width() <= grid.cardWidth(columns)) {
                return placeSquares(map, grid, squares);
            }
        }
    }
    return std::nullopt;
}

MapLayout layOutSummary(const MapSnapshot& map, const MapMetrics& metrics) {
    constexpr QSizeF kMinCard(156, 104);
    constexpr double kBarHeight = 6;
    const MapCardGrid grid(map, metrics);
    const double room = grid.height() + kMapCardGap;
    const int maxColumns = grid.maxColumns(kMinCard.width());
    const int maxRows = std::max(1, static_cast<int>(room / kMinCard.height()));
    const QList<MapGroup> groups = mergeExcessGroups(map, maxColumns * maxRows);
    const int rows = std::max(1, countGridRows(groups.size(), maxColumns));
    const int columns = std::max(1, countGridRows(groups.size(), rows));
    MapLayout layout = grid.placeCards(MapLayout::Form::Summary, groups, columns,
                                       QList<double>(rows, std::floor(room / rows) - kMapCardGap));
    for (PlacedGroup& placed : layout.groups) {
        placed.bar = placed.title.translated(0, kMapCardRow);
        placed.counts = placed.bar.translated(0, kBarHeight + 4);
        placed.bar.setHeight(kBarHeight);
        placeUnhealthyNodes(map, placed, layout.nodes);
    }
    return layout;
}

}  // namespace swimscope::gui
