#include "gui/lab/map/map_layout.h"

#include <QLineF>
#include <QtTest>

#include "tests/gui/support/test_program.h"

namespace {

using swimscope::gui::MapLayout;
using swimscope::gui::MapShape;
using swimscope::gui::MapZone;

constexpr QSizeF kLayoutSize{790, 560};

double minNodeDistance(const MapLayout& layout) {
    double minimum = 1e9;
    for (int a = 0; a < layout.count(); ++a) {
        for (int b = a + 1; b < layout.count(); ++b) {
            minimum = std::min(minimum, QLineF(layout.position(a), layout.position(b)).length());
        }
    }
    return minimum;
}

std::vector<QString> numberedNames(int count) {
    std::vector<QString> names;
    for (int i = 1; i <= count; ++i) {
        names.push_back(QStringLiteral("n-%1").arg(i, 4, 10, QLatin1Char('0')));
    }
    return names;
}

class MapLayoutTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void shapeDependsOnNodeCount() {
        QCOMPARE(MapLayout::defaultShape(8), MapShape::Ring);
        QCOMPARE(MapLayout::defaultShape(400), MapShape::Ring);
        QCOMPARE(MapLayout::defaultShape(401), MapShape::Zones);
        QCOMPARE(MapLayout::defaultShape(5000), MapShape::Zones);
        QCOMPARE(MapLayout::defaultShape(5001), MapShape::Matrix);
        QVERIFY(!MapLayout::canFit(MapShape::Ring, 401));
        QVERIFY(MapLayout::canFit(MapShape::Matrix, 3));
        QVERIFY(!MapLayout::canFit(MapShape::Zones, 10'000));
    }

    void ringStartsAtTopAndRunsClockwise() {
        MapLayout layout;
        layout.arrangeRing(4, kLayoutSize, 80);
        QVERIFY(layout.position(0).y() < layout.center().y());
        QVERIFY(layout.position(1).x() > layout.center().x());
        QVERIFY(layout.position(2).y() > layout.center().y());
        QCOMPARE(layout.radius(), 10.0);
    }

    void ringNodesDoNotOverlap() {
        for (const int count : {1, 2, 8, 20, 50, 60, 61, 150, 400}) {
            MapLayout layout;
            layout.arrangeRing(count, kLayoutSize, 80);
            QCOMPARE(layout.count(), count);
            QVERIFY2(count < 2 || minNodeDistance(layout) >= 1.6 * layout.radius(),
                     qPrintable(QString::number(count)));
        }
    }

    void allNodesAreWithinBounds() {
        for (const int count : {1, 20, 400, 1000, 5000, 10'000}) {
            MapLayout layout;
            const MapShape shape = MapLayout::defaultShape(count);
            if (shape == MapShape::Ring) {
                layout.arrangeRing(count, kLayoutSize, 80);
            } else if (shape == MapShape::Zones) {
                layout.arrangeZones(MapLayout::groupIntoZones(numberedNames(count)), kLayoutSize,
                                    18);
            } else {
                layout.arrangeMatrix(count, kLayoutSize);
            }
            for (int node = 0; node < count; ++node) {
                QVERIFY(layout.bounds().contains(layout.position(node)));
            }
            QVERIFY(layout.bounds().height() <= kLayoutSize.height() + 1);
            QVERIFY(layout.bounds().width() <= kLayoutSize.width() + 1);
        }
    }

    void groupsZonesByNamePrefix() {
        const std::vector<QString> names{"web-1", "db-1", "web-2", "db-2", "web-3", "db-3"};
        const std::vector<MapZone> zones = MapLayout::groupIntoZones(names);
        QCOMPARE(zones.size(), std::size_t(2));
        QCOMPARE(zones[0].title, QStringLiteral("db"));
        QCOMPARE(zones[0].nodes, (std::vector<int>{1, 3, 5}));
    }

    void zonesFallBackToHundreds() {
        const std::vector<MapZone> zones = MapLayout::groupIntoZones(numberedNames(450));
        QCOMPARE(zones.size(), std::size_t(5));
        QCOMPARE(zones[4].nodes.size(), std::size_t(50));
        QVERIFY(zones[0].title.startsWith("n-0001"));
        QVERIFY(zones[0].title.endsWith("n-0100"));
    }

    void gridNodesDoNotOverlap() {
        MapLayout layout;
        layout.arrangeZones(MapLayout::groupIntoZones(numberedNames(450)), kLayoutSize, 18);
        QVERIFY(minNodeDistance(layout) > 2.2 * layout.radius());
        QCOMPARE(layout.titles().size(), std::size_t(5));
    }
};

}  // namespace

SWIMSCOPE_GUI_TEST(MapLayoutTest)
#include "map_layout_test.moc"
