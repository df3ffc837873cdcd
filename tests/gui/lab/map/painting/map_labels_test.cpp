#include "gui/lab/map/painting/map_labels.h"

#include <QtTest>

#include "tests/gui/support/lab_frames.h"
#include "tests/gui/support/painted_text.h"
#include "tests/gui/support/test_program.h"

namespace {

using swimscope::gui::LabModel;
using swimscope::gui::MapLabels;
using swimscope::gui::MapScene;
using swimscope::gui::test::labFrame;
using swimscope::gui::test::PaintedText;
using swimscope::gui::test::TextCaptureDevice;
namespace swim = swimscope::swim;

void layOutRing(MapScene& scene, int count) {
    scene.size = QSize(800, 600);
    scene.layout.arrangeRing(count, scene.size, 84);
}

class MapLabelsTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void smallRingLabelsEveryNode() {
        LabModel model;
        model.setFrame(labFrame(20));
        MapScene scene(model);
        layOutRing(scene, 20);
        MapLabels labels;
        labels.layOut(scene, scene.nodeStyles());
        QCOMPARE(labels.count(), std::size_t(20));
    }

    /// Chinese glyphs are taller than those of the UI font, so a label sized by the font height
    /// would clip them.
    void chineseLabelsAreNotClipped() {
        LabModel model;
        auto frame = labFrame(3);
        frame->identities = std::make_shared<const std::vector<swimscope::sim::LabIdentity>>(
            3, swimscope::sim::LabIdentity{"视角节点", {}});
        model.setFrame(frame);
        MapScene scene(model);
        layOutRing(scene, 3);
        MapLabels labels;
        labels.layOut(scene, scene.nodeStyles());
        QWidget widget;
        widget.resize(scene.size);
        TextCaptureDevice device(widget);
        QPainter painter(&device);
        labels.paintStatic(painter, scene);
        painter.end();
        QVERIFY(device.texts().size() >= 3);
        for (const PaintedText& line : device.texts()) {
            QVERIFY2(line.clipRect.contains(line.bounds), qPrintable(line.text));
        }
    }

    void largeRingLabelsOnlyNotableNodes() {
        LabModel model;
        auto frame = labFrame(200);
        frame->viewpoint = 1;
        frame->nodes[50].reportedState = swim::State::Suspect;
        model.setFrame(frame);
        model.select({120});
        MapScene scene(model);
        layOutRing(scene, 200);
        MapLabels labels;
        labels.layOut(scene, scene.nodeStyles());
        QVERIFY(labels.hasLabel(50));
        QVERIFY(labels.hasLabel(119));
        QVERIFY(labels.hasLabel(0));
        QCOMPARE(labels.count(), std::size_t(3));
    }

    void omitsOverlappingLabels() {
        LabModel model;
        auto frame = labFrame(400);
        for (auto& node : frame->nodes) {
            node.reportedState = swim::State::Dead;
        }
        model.setFrame(frame);
        model.select({200});
        MapScene scene(model);
        layOutRing(scene, 400);
        MapLabels labels;
        labels.layOut(scene, scene.nodeStyles());
        QVERIFY(labels.count() < 150);
        QVERIFY(labels.hasLabel(199));
    }
};

}  // namespace

SWIMSCOPE_GUI_TEST(MapLabelsTest)
#include "map_labels_test.moc"
