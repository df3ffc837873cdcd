#include "gui/lab/map/lab_map.h"

#include <QSignalSpy>
#include <QtTest>

#include "gui/widgets/style/theme.h"
#include "tests/gui/support/images.h"
#include "tests/gui/support/lab_frames.h"
#include "tests/gui/support/test_program.h"

namespace {

using swimscope::gui::LabMap;
using swimscope::gui::LabModel;
using swimscope::gui::MapShape;
using swimscope::gui::theme;
using swimscope::gui::test::countPixels;
using swimscope::gui::test::grabImage;
using swimscope::gui::test::labFrame;
namespace swim = swimscope::swim;

class LabMapTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void shapeFollowsNodeCountUnlessSet() {
        LabModel model;
        LabMap map(model);
        map.resize(700, 500);
        model.setFrame(labFrame(50));
        QCOMPARE(map.scene().layout.shape(), MapShape::Ring);
        map.setShape(MapShape::Matrix);
        QCOMPARE(map.scene().layout.shape(), MapShape::Matrix);
        map.setShape({});
        model.setFrame(labFrame(1000));
        QCOMPARE(map.scene().layout.shape(), MapShape::Zones);
        map.setShape(MapShape::Ring);
        QCOMPARE(map.scene().layout.shape(), MapShape::Zones);
        model.setFrame(labFrame(6000));
        QCOMPARE(map.scene().layout.shape(), MapShape::Matrix);
    }

    void paintsNodeStates() {
        LabModel model;
        LabMap map(model);
        map.resize(600, 500);
        map.show();
        auto frame = labFrame(12);
        frame->nodes[3].reportedState = swim::State::Suspect;
        frame->nodes[4].reportedState = swim::State::Dead;
        model.setFrame(frame);
        QImage image = grabImage(map);
        QVERIFY(countPixels(image, theme().suspectFill) > 20);
        QVERIFY(countPixels(image, theme().deadFill) > 20);
        map.setShowActualState(true);
        image = grabImage(map);
        QCOMPARE(countPixels(image, theme().suspectFill), 0);
    }

    void emptyLabPaintsNoNodes() {
        LabModel model;
        LabMap map(model);
        map.resize(600, 500);
        const QImage image = grabImage(map);
        QVERIFY(countPixels(image, theme().surface) > 600 * 500 * 9 / 10);
    }

    void clearingModelRemovesSelectedNodes() {
        LabModel model;
        LabMap map(model);
        map.resize(600, 500);
        map.show();
        model.setFrame(labFrame(50));
        model.select({3, 40});
        grabImage(map);
        model.clear();
        QVERIFY(countPixels(grabImage(map), theme().aliveFill) == 0);
        QCOMPARE(map.scene().count(), 0);
    }

    void zoomToFitResetsZoom() {
        LabModel model;
        LabMap map(model);
        map.resize(600, 500);
        model.setFrame(labFrame(12));
        const QRect before = map.scene().nodeRect(0);
        map.zoomBy(2);
        QVERIFY(map.scene().nodeRect(0) != before);
        map.zoomToFit();
        QCOMPARE(map.scene().nodeRect(0), before);
    }

    void paintsAnyClusterSize() {
        for (const int nodes : {1, 2, 60, 61, 400, 401, 5001}) {
            LabModel model;
            LabMap map(model);
            model.setFrame(labFrame(nodes));
            for (const QSize size : {QSize(320, 240), QSize(1000, 700)}) {
                map.resize(size);
                QVERIFY(countPixels(grabImage(map), theme().aliveFill) > 0);
            }
        }
    }
};

}  // namespace

SWIMSCOPE_GUI_TEST(LabMapTest)
#include "lab_map_test.moc"
