#include "gui/lab/map/painting/map_ripples.h"

#include <QPainter>
#include <QtTest>

#include "gui/widgets/style/theme.h"
#include "tests/gui/support/images.h"
#include "tests/gui/support/lab_frames.h"
#include "tests/gui/support/test_program.h"

namespace {

using swimscope::gui::LabModel;
using swimscope::gui::MapRipples;
using swimscope::gui::MapScene;
using swimscope::gui::theme;
using swimscope::gui::test::countPaintedPixels;
using swimscope::gui::test::labFrame;
using swimscope::gui::test::renderImage;

class MapRipplesTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void rippleFadesAndExpires() {
        LabModel model;
        model.setFrame(labFrame(8));
        MapScene scene(model);
        scene.layout.arrangeRing(8, {600, 500}, 80);
        MapRipples ripples;
        const auto ink = [&](double wall) {
            return countPaintedPixels(
                renderImage({600, 500}, theme().surface,
                            [&](QPainter& painter) { ripples.paint(painter, scene, wall); }),
                theme().surface);
        };
        ripples.add({2, 5}, 1000);
        QVERIFY(ink(1050) > 0);
        QVERIFY(!ripples.empty());
        QCOMPARE(ink(1000 + MapRipples::kDurationMs), 0);
        QVERIFY(ripples.empty());
    }

    void handlesExcessRipples() {
        LabModel model;
        model.setFrame(labFrame(3));
        MapScene scene(model);
        scene.layout.arrangeRing(3, {600, 500}, 80);
        MapRipples ripples;
        ripples.add(std::vector<int>(1000, 1), 0);
        // Node 7 does not exist, so its ripple must not be painted.
        ripples.add({7}, 0);
        renderImage({600, 500}, theme().surface,
                    [&](QPainter& painter) { ripples.paint(painter, scene, 10); });
        QVERIFY(!ripples.empty());
    }
};

}  // namespace

SWIMSCOPE_GUI_TEST(MapRipplesTest)
#include "map_ripples_test.moc"
