#include "gui/lab/map/painting/map_nodes_layer.h"

#include <QtTest>
#include <numeric>

#include "gui/widgets/style/theme.h"
#include "tests/gui/support/images.h"
#include "tests/gui/support/lab_frames.h"
#include "tests/gui/support/test_program.h"

namespace {

using swimscope::gui::LabModel;
using swimscope::gui::MapNodesLayer;
using swimscope::gui::MapScene;
using swimscope::gui::MapSprites;
using swimscope::gui::theme;
using swimscope::gui::test::countPixels;
using swimscope::gui::test::labFrame;
namespace swim = swimscope::swim;

class MapNodesLayerTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void gridRepaintsOnlyChangedNodes() {
        LabModel model;
        model.setFrame(labFrame(1000));
        MapScene scene(model);
        scene.size = QSize(600, 400);
        scene.layout.arrangeMatrix(1000, {600, 400});
        MapNodesLayer layer;
        MapSprites sprites;
        QCOMPARE(layer.sync(scene, sprites), 1000);
        QCOMPARE(layer.sync(scene, sprites), 0);
        auto frame = labFrame(1000);
        frame->nodes[10].reportedState = swim::State::Suspect;
        frame->nodes[700].reportedState = swim::State::Dead;
        model.setFrame(frame);
        QCOMPARE(layer.sync(scene, sprites), 2);
        QVERIFY(countPixels(layer.pixmap().toImage(), theme().suspectFill) > 3);
        model.setFrame(labFrame(1000));
        QCOMPARE(layer.sync(scene, sprites), 2);
        QCOMPARE(countPixels(layer.pixmap().toImage(), theme().suspectFill), 0);
    }

    void restartClearsKilledLabel() {
        LabModel model;
        auto frame = labFrame(4);
        frame->nodes[2].reportedState.reset();
        frame->nodes[2].truth = swimscope::sim::HostStatus::Killed;
        model.setFrame(frame);
        MapScene scene(model);
        scene.size = QSize(600, 400);
        scene.layout.arrangeRing(4, scene.size, 84);
        MapNodesLayer layer;
        MapSprites sprites;
        layer.sync(scene, sprites);
        frame = labFrame(4);
        frame->nodes[2].reportedState.reset();
        model.setFrame(frame);
        layer.sync(scene, sprites);
        MapNodesLayer fresh;
        fresh.sync(scene, sprites);
        QCOMPARE(layer.pixmap().toImage(), fresh.pixmap().toImage());
    }

    void incrementalRepaintMatchesFullRepaint() {
        LabModel model;
        model.setFrame(labFrame(600));
        MapScene scene(model);
        scene.size = QSize(640, 420);
        scene.layout.arrangeZones({{QStringLiteral("a"),
                                    [] {
                                        std::vector<int> nodes(600);
                                        std::iota(nodes.begin(), nodes.end(), 0);
                                        return nodes;
                                    }()}},
                                  {640, 420}, 18);
        MapNodesLayer incremental;
        MapSprites sprites;
        incremental.sync(scene, sprites);
        auto frame = labFrame(600);
        for (std::size_t i = 0; i < 600; i += 7) {
            frame->nodes[i].reportedState = swim::State::Suspect;
        }
        model.setFrame(frame);
        incremental.sync(scene, sprites);
        MapNodesLayer fresh;
        fresh.sync(scene, sprites);
        QCOMPARE(incremental.pixmap().toImage(), fresh.pixmap().toImage());
    }

    void zoomAndSelectionTriggerRepaint() {
        LabModel model;
        model.setFrame(labFrame(20));
        MapScene scene(model);
        scene.size = QSize(600, 400);
        scene.layout.arrangeRing(20, {600, 400}, 80);
        MapNodesLayer layer;
        MapSprites sprites;
        layer.sync(scene, sprites);
        model.select({3});
        QCOMPARE(layer.sync(scene, sprites), 20);
        scene.view.zoomAt({300, 200}, 1.5);
        QCOMPARE(layer.sync(scene, sprites), 20);
    }
};

}  // namespace

SWIMSCOPE_GUI_TEST(MapNodesLayerTest)
#include "map_nodes_layer_test.moc"
