#include <QtTest>

#include "gui/lab/map/map_layout.h"
#include "tests/gui/support/test_program.h"

namespace {

using swimscope::gui::MapLayout;
using Direction = swimscope::gui::MapLayout::Direction;

constexpr QSizeF kSearchSize{800, 600};

MapLayout makeRing(int count) {
    MapLayout layout;
    layout.arrangeRing(count, kSearchSize, 80);
    return layout;
}

MapLayout makeMatrix(int count) {
    MapLayout layout;
    layout.arrangeMatrix(count, kSearchSize);
    return layout;
}

class MapSearchTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void findsEveryNodeAtItsPosition() {
        for (const MapLayout& layout : {makeRing(1), makeRing(400), makeMatrix(10'000)}) {
            for (int node = 0; node < layout.count(); ++node) {
                QCOMPARE(layout.nodeAt(layout.position(node)), node);
            }
        }
    }

    void backgroundHitsNoNode() {
        const MapLayout layout = makeRing(8);
        QCOMPARE(layout.nodeAt(layout.center()), -1);
        QCOMPARE(layout.nodeAt({-1000, -1000}), -1);
        QCOMPARE(MapLayout().nodeAt({0, 0}), -1);
    }

    void findsNodesInsideBox() {
        const MapLayout layout = makeRing(4);
        const QRectF right(layout.center().x() + 5, 0, 1000, 1000);
        QCOMPARE(layout.nodesInside(right), std::vector<int>{1});
        QCOMPARE(layout.nodesInside(QRectF(-10, -10, 2000, 2000)).size(), std::size_t(4));
    }

    void findsNodesInsideLasso() {
        const MapLayout layout = makeMatrix(100);
        const QPointF first = layout.position(0);
        const double step = layout.pitch();
        // The triangle contains the corner cell and its right and lower neighbors, but not its
        // diagonal neighbor.
        const QPolygonF lasso{{first + QPointF(-1, -1), first + QPointF(1.3 * step, -1),
                               first + QPointF(-1, 1.3 * step)}};
        const std::vector<int> taken = layout.nodesInside(lasso);
        QCOMPARE(taken.size(), std::size_t(3));
        QCOMPARE(taken[0], 0);
        QCOMPARE(taken[1], 1);
    }

    void neighborsWrapAroundRing() {
        const MapLayout layout = makeRing(5);
        QCOMPARE(layout.neighbor(4, Direction::Right), 0);
        QCOMPARE(layout.neighbor(0, Direction::Left), 4);
        QCOMPARE(layout.neighbor(-1, Direction::Left), 0);
        QCOMPARE(MapLayout().neighbor(0, Direction::Up), -1);
    }

    void neighborsFollowGridCells() {
        const MapLayout layout = makeMatrix(100);
        QCOMPARE(layout.neighbor(0, Direction::Right), 1);
        QCOMPARE(layout.neighbor(1, Direction::Left), 0);
        QCOMPARE(layout.neighbor(0, Direction::Left), 0);
        const int below = layout.neighbor(0, Direction::Down);
        QVERIFY(below > 1);
        QCOMPARE(layout.position(below).x(), layout.position(0).x());
        QCOMPARE(layout.neighbor(below, Direction::Up), 0);
    }
};

}  // namespace

SWIMSCOPE_GUI_TEST(MapSearchTest)
#include "map_search_test.moc"
