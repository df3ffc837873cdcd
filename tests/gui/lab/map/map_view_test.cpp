#include "gui/lab/map/map_view.h"

#include <QCheckBox>
#include <QToolButton>
#include <QtTest>

#include "gui/lab/map/lab_map.h"
#include "tests/gui/support/images.h"
#include "tests/gui/support/lab_frames.h"
#include "tests/gui/support/test_program.h"

namespace {

using swimscope::gui::LabModel;
using swimscope::gui::MapShape;
using swimscope::gui::MapView;
using swimscope::gui::test::labFrame;

class MapViewTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void disablesUnsuitableShapesWithReason() {
        LabModel model;
        MapView view(model);
        model.setFrame(labFrame(500));
        auto* ring = view.findChild<QToolButton*>("mapShape0");
        QVERIFY(!ring->isEnabled());
        QVERIFY(ring->toolTip().contains("400"));
        QVERIFY(view.findChild<QToolButton*>("mapShape1")->isChecked());
        model.setFrame(labFrame(20));
        QVERIFY(ring->isEnabled());
        QVERIFY(ring->isChecked());
    }

    void buttonSelectsShape() {
        LabModel model;
        MapView view(model);
        model.setFrame(labFrame(20));
        QTest::mouseClick(view.findChild<QToolButton*>("mapShape2"), Qt::LeftButton);
        QCOMPARE(view.map().scene().layout.shape(), MapShape::Matrix);
    }

    void toolButtonsControlMap() {
        LabModel model;
        MapView view(model);
        view.resize(700, 500);
        view.show();
        model.setFrame(labFrame(20));
        view.findChild<QCheckBox*>("mapActualState")->setChecked(true);
        QVERIFY(view.map().scene().showActualState);
        auto* partition = view.findChild<QToolButton*>("mapPartition");
        partition->click();
        QVERIFY(view.map().isPartitioning());
        view.map().setPartitioning(false);
        QVERIFY(!partition->isChecked());
        view.findChild<QToolButton*>("mapZoomIn")->click();
        QVERIFY(view.map().scene().view.scale() > 1);
        view.findChild<QToolButton*>("mapFit")->click();
        QCOMPARE(view.map().scene().view.scale(), 1.0);
    }

    void allControlsHaveAccessibleNames() {
        LabModel model;
        MapView view(model);
        view.show();
        model.setFrame(labFrame(20));
        QCOMPARE(swimscope::gui::test::findUnnamedWidgets(view), QStringList());
    }
};

}  // namespace

SWIMSCOPE_GUI_TEST(MapViewTest)
#include "map_view_test.moc"
