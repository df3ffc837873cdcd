#include <QContextMenuEvent>
#include <QMenu>
#include <QSignalSpy>
#include <QWheelEvent>
#include <QtTest>

#include "gui/lab/map/lab_map.h"
#include "tests/gui/support/lab_frames.h"
#include "tests/gui/support/test_program.h"

namespace {

using swimscope::gui::LabMap;
using swimscope::gui::LabModel;
using swimscope::gui::test::labFrame;
namespace sim = swimscope::sim;

struct MapPointerFixture {
    LabModel model;
    LabMap map{model};
    QSignalSpy requested{&model, &LabModel::commandRequested};

    explicit MapPointerFixture(const std::shared_ptr<sim::LabFrame>& frame) {
        map.resize(600, 500);
        map.show();
        model.setFrame(frame);
    }
    QPoint at(int node) const { return map.scene().nodeRect(node).center(); }
    void drag(const QList<QPoint>& path, Qt::KeyboardModifiers modifiers = Qt::NoModifier,
              Qt::MouseButton button = Qt::LeftButton) {
        QTest::mousePress(&map, button, modifiers, path.first());
        for (const QPoint& pos : path) {
            QMouseEvent move(QEvent::MouseMove, pos, map.mapToGlobal(pos), Qt::NoButton, button,
                             modifiers);
            QCoreApplication::sendEvent(&map, &move);
        }
        QTest::mouseRelease(&map, button, modifiers, path.last());
    }
    /// Returns a lasso path around the right half of the ring.
    QList<QPoint> rightHalf() const {
        return {{305, 5}, {595, 5}, {595, 495}, {305, 495}, {305, 6}};
    }
    template <typename T>
    T request(int index) const {
        return std::get<T>(requested.at(index).at(0).template value<sim::LabCommand>());
    }
};

std::shared_ptr<sim::LabFrame> frameWithPing() {
    auto frame = labFrame(4);
    frame->now = swimscope::base::Instant(std::chrono::milliseconds(50));
    sim::LabMessage message;
    message.serial = 77;
    message.from = 1;
    message.to = 3;
    message.arrival = swimscope::base::Instant(std::chrono::milliseconds(100));
    frame->messages = {message};
    return frame;
}

class MapPointerTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void clickSelectsAndBackgroundDeselects() {
        MapPointerFixture fixture(labFrame(8));
        QTest::mouseClick(&fixture.map, Qt::LeftButton, {}, fixture.at(2));
        QCOMPARE(fixture.model.selection(), QList<sim::HostId>{3});
        QTest::mouseClick(&fixture.map, Qt::LeftButton, Qt::ControlModifier, fixture.at(5));
        QCOMPARE(fixture.model.selection(), (QList<sim::HostId>{3, 6}));
        QTest::mouseClick(&fixture.map, Qt::LeftButton, {}, QPoint(300, 250));
        QVERIFY(fixture.model.selection().isEmpty());
    }

    void boxSelectsEnclosedNodes() {
        MapPointerFixture fixture(labFrame(8));
        fixture.drag({{320, 5}, {400, 100}, {595, 495}});
        QCOMPARE(fixture.model.selection(), (QList<sim::HostId>{2, 3, 4}));
    }

    void lassoCreatesPartition() {
        MapPointerFixture fixture(labFrame(8));
        fixture.map.setPartitioning(true);
        fixture.drag(fixture.rightHalf());
        QCOMPARE(fixture.requested.size(), 1);
        const auto fault = std::get<sim::Fault>(fixture.request<sim::ApplyAction>(0).action);
        QCOMPARE(std::get<sim::Partition>(fault).groups,
                 (std::vector<std::vector<sim::HostId>>{{2, 3, 4}}));
        QVERIFY(!fixture.map.isPartitioning());
    }

    void shiftDragPartitionsUnlessEmpty() {
        MapPointerFixture fixture(labFrame(8));
        fixture.drag(fixture.rightHalf(), Qt::ShiftModifier);
        QCOMPARE(fixture.requested.size(), 1);
        fixture.drag({{290, 240}, {310, 240}, {310, 260}, {290, 260}}, Qt::ShiftModifier);
        QCOMPARE(fixture.requested.size(), 1);
    }

    void middleButtonPans() {
        MapPointerFixture fixture(labFrame(8));
        const QPoint before = fixture.at(0);
        fixture.drag({{300, 250}, {340, 265}}, {}, Qt::MiddleButton);
        QCOMPARE(fixture.at(0), before + QPoint(40, 15));
    }

    void wheelZoomsAtCursor() {
        MapPointerFixture fixture(labFrame(8));
        const QPoint under = fixture.at(2);
        QWheelEvent wheel(under, fixture.map.mapToGlobal(under), {}, {0, 240}, Qt::NoButton,
                          Qt::NoModifier, Qt::NoScrollPhase, false);
        QCoreApplication::sendEvent(&fixture.map, &wheel);
        QVERIFY(fixture.map.scene().view.scale() > 1.3);
        QVERIFY((fixture.at(2) - under).manhattanLength() <= 2);
    }

    void clickInspectsMessage() {
        MapPointerFixture fixture(frameWithPing());
        QTest::mouseClick(&fixture.map, Qt::LeftButton, {}, QPoint(300, 250));
        QCOMPARE(fixture.request<sim::InspectPacket>(0).serial, std::uint64_t(77));
    }

    void messageMenuDropsAndDelays() {
        MapPointerFixture fixture(frameWithPing());
        QContextMenuEvent event(QContextMenuEvent::Mouse, QPoint(300, 250),
                                fixture.map.mapToGlobal(QPoint(300, 250)));
        QCoreApplication::sendEvent(&fixture.map, &event);
        auto* menu = fixture.map.findChild<QMenu*>("mapMessageMenu");
        QVERIFY(menu != nullptr);
        menu->actions().at(0)->trigger();
        menu->actions().at(2)->trigger();
        const auto drop = std::get<sim::DropMessage>(fixture.request<sim::ApplyAction>(0).action);
        const auto delay = std::get<sim::DelayMessage>(fixture.request<sim::ApplyAction>(1).action);
        QCOMPARE(drop.serial, std::uint64_t(77));
        QVERIFY(delay.delay == std::chrono::seconds(1));
        menu->close();
    }

    void contextMenuSelectsNode() {
        MapPointerFixture fixture(labFrame(8));
        QContextMenuEvent event(QContextMenuEvent::Mouse, fixture.at(4),
                                fixture.map.mapToGlobal(fixture.at(4)));
        QCoreApplication::sendEvent(&fixture.map, &event);
        QCOMPARE(fixture.model.selection(), QList<sim::HostId>{5});
        auto* menu = fixture.map.findChild<QMenu*>("mapNodeMenu");
        QVERIFY(menu != nullptr);
        menu->close();
    }

    void doubleClickSelectsNode() {
        MapPointerFixture fixture(labFrame(8));
        QTest::mouseDClick(&fixture.map, Qt::LeftButton, {}, fixture.at(1));
        QCOMPARE(fixture.map.scene().currentIndex(), 1);
    }

    void clickingNodeClosesMessage() {
        auto frame = frameWithPing();
        frame->inspection = std::make_shared<const sim::LabInspection>();
        MapPointerFixture fixture(frame);
        QTest::mouseClick(&fixture.map, Qt::LeftButton, {}, fixture.at(1));
        QCOMPARE(fixture.request<sim::InspectPacket>(0).serial, std::uint64_t(0));
        QCOMPARE(fixture.model.currentHost(), sim::HostId(2));
    }

    void backgroundMenuTargetsAllLinks() {
        MapPointerFixture fixture(labFrame(4));
        fixture.model.select({2});
        QContextMenuEvent event(QContextMenuEvent::Mouse, {3, 3},
                                fixture.map.mapToGlobal(QPoint(3, 3)));
        QCoreApplication::sendEvent(&fixture.map, &event);
        QVERIFY(fixture.model.selection().isEmpty());
        auto* menu = fixture.map.findChild<QMenu*>("mapNodeMenu");
        QVERIFY(menu != nullptr);
        QAction* heal = menu->findChild<QAction*>("faultHeal");
        QVERIFY(heal != nullptr && heal->isEnabled());
        QCOMPARE(menu->findChild<QMenu*>("faultLoss")->title(),
                 QStringLiteral("Packet loss (all links)"));
        menu->close();
    }
};

}  // namespace

SWIMSCOPE_GUI_TEST(MapPointerTest)
#include "map_pointer_test.moc"
