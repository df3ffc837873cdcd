#include <QMenu>
#include <QSignalSpy>
#include <QtTest>

#include "gui/lab/map/lab_map.h"
#include "tests/gui/support/lab_frames.h"
#include "tests/gui/support/test_program.h"

namespace {

using swimscope::gui::LabMap;
using swimscope::gui::LabModel;
using swimscope::gui::test::labFrame;
namespace sim = swimscope::sim;

struct MapKeysFixture {
    LabModel model;
    LabMap map{model};
    QSignalSpy requested{&model, &LabModel::commandRequested};

    MapKeysFixture() {
        map.resize(600, 500);
        map.show();
        model.setFrame(labFrame(8));
    }
    sim::LabCommand request(int index) const {
        return requested.at(index).at(0).value<sim::LabCommand>();
    }
    sim::Fault fault(int index) const {
        return std::get<sim::Fault>(std::get<sim::ApplyAction>(request(index)).action);
    }
};

class MapKeysTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void arrowKeysStartAtViewpoint() {
        MapKeysFixture fixture;
        QTest::keyClick(&fixture.map, Qt::Key_Right);
        QCOMPARE(fixture.model.currentHost(), sim::HostId(1));
        QTest::keyClick(&fixture.map, Qt::Key_Right);
        QCOMPARE(fixture.model.currentHost(), sim::HostId(2));
        QTest::keyClick(&fixture.map, Qt::Key_Left);
        QTest::keyClick(&fixture.map, Qt::Key_Left);
        QCOMPARE(fixture.model.currentHost(), sim::HostId(8));
        QTest::keyClick(&fixture.map, Qt::Key_Escape);
        QCOMPARE(fixture.model.currentHost(), sim::kNoHost);
    }

    void letterKeysInjectFaults() {
        MapKeysFixture fixture;
        fixture.model.select({3});
        for (const auto key : {Qt::Key_K, Qt::Key_P, Qt::Key_R, Qt::Key_L, Qt::Key_H, Qt::Key_X}) {
            QTest::keyClick(&fixture.map, key);
        }
        QCOMPARE(fixture.requested.size(), 6);
        QVERIFY(std::holds_alternative<sim::Kill>(fixture.fault(0)));
        QVERIFY(std::holds_alternative<sim::Pause>(fixture.fault(1)));
        QVERIFY(std::holds_alternative<sim::Restart>(fixture.fault(2)));
        QVERIFY(std::holds_alternative<sim::LeaveGracefully>(fixture.fault(3)));
        QVERIFY(std::holds_alternative<sim::Heal>(fixture.fault(4)));
        QVERIFY(std::holds_alternative<sim::Cut>(fixture.fault(5)));
    }

    void ignoresKeysWithModifiers() {
        MapKeysFixture fixture;
        fixture.model.select({3});
        QTest::keyClick(&fixture.map, Qt::Key_K, Qt::ControlModifier);
        QCOMPARE(fixture.requested.size(), 0);
    }

    void spaceTogglesRunning() {
        MapKeysFixture fixture;
        QTest::keyClick(&fixture.map, Qt::Key_Space);
        QVERIFY(std::holds_alternative<sim::ResumePlayback>(fixture.request(0)));
        auto frame = labFrame(8);
        frame->running = true;
        fixture.model.setFrame(frame);
        QTest::keyClick(&fixture.map, Qt::Key_Space);
        QVERIFY(std::holds_alternative<sim::PausePlayback>(fixture.request(1)));
    }

    void enterOpensMenu() {
        MapKeysFixture fixture;
        fixture.model.select({3});
        QTest::keyClick(&fixture.map, Qt::Key_Return);
        auto* menu = fixture.map.findChild<QMenu*>("mapNodeMenu");
        QVERIFY(menu != nullptr);
        menu->close();
    }

    void zoomKeysChangeScale() {
        MapKeysFixture fixture;
        QTest::keyClick(&fixture.map, Qt::Key_Plus);
        QVERIFY(fixture.map.scene().view.scale() > 1);
        QTest::keyClick(&fixture.map, Qt::Key_0);
        QCOMPARE(fixture.map.scene().view.scale(), 1.0);
    }
};

}  // namespace

SWIMSCOPE_GUI_TEST(MapKeysTest)
#include "map_keys_test.moc"
