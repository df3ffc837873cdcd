#include "gui/lab/map/painting/map_overlay.h"

#include <QPainter>
#include <QtTest>

#include "gui/widgets/style/theme.h"
#include "tests/gui/support/images.h"
#include "tests/gui/support/lab_frames.h"
#include "tests/gui/support/test_program.h"

namespace {

using std::chrono::milliseconds;
using swimscope::gui::LabModel;
using swimscope::gui::MapScene;
using swimscope::gui::MapSprites;
using swimscope::gui::theme;
using swimscope::gui::test::countPaintedPixels;
using swimscope::gui::test::countPixels;
using swimscope::gui::test::labFrame;
using swimscope::gui::test::renderImage;
namespace sim = swimscope::sim;
namespace swim = swimscope::swim;

constexpr QSize kOverlaySize{600, 500};

QImage renderTimers(const std::shared_ptr<sim::LabFrame>& frame) {
    LabModel model;
    model.setFrame(frame);
    MapScene scene(model);
    scene.size = kOverlaySize;
    scene.layout.arrangeRing(static_cast<int>(frame->nodes.size()), kOverlaySize, 80);
    MapSprites sprites;
    sprites.prepare(scene.radius(), scene.cellSize(), 1, /*round=*/true);
    return renderImage(kOverlaySize, theme().surface, [&](QPainter& painter) {
        swimscope::gui::paintTimers(painter, scene, sprites);
    });
}

class MapOverlayTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void timerArcShrinksOverTime() {
        const auto withLeft = [](int left) {
            auto frame = labFrame(5);
            frame->now = swimscope::base::Instant(milliseconds(5000));
            for (auto& node : frame->nodes) {
                node.nextProbe = frame->now + milliseconds(left);
                node.periodStart = *node.nextProbe - milliseconds(1000);
            }
            return countPixels(renderTimers(frame), theme().control);
        };
        QVERIFY(withLeft(900) > withLeft(300));
    }

    void suspectNodeShowsCountdown() {
        auto frame = labFrame(5);
        frame->nodes[2].reportedState = swim::State::Suspect;
        frame->nodes[2].suspicion =
            sim::LabSuspicion{frame->now - milliseconds(1), frame->now + milliseconds(1000), 0, 3};
        QVERIFY(countPixels(renderTimers(frame), theme().suspectFill) > 50);
        QCOMPARE(countPixels(renderTimers(labFrame(5)), theme().suspectFill), 0);
    }

    void killedNodeHasNoTimer() {
        auto frame = labFrame(1);
        frame->nodes[0].nextProbe = frame->now + milliseconds(500);
        frame->nodes[0].periodStart = frame->now - milliseconds(500);
        frame->nodes[0].truth = sim::HostStatus::Killed;
        QCOMPARE(countPaintedPixels(renderTimers(frame), theme().surface), 0);
    }

    void cornersShowOmittedCountAndNote() {
        LabModel model;
        model.setFrame(labFrame(5));
        MapScene scene(model);
        scene.size = kOverlaySize;
        scene.layout.arrangeRing(5, kOverlaySize, 80);
        const auto ink = [&](std::size_t left, const QString& note) {
            return countPaintedPixels(renderImage(kOverlaySize, theme().surface,
                                                  [&](QPainter& painter) {
                                                      swimscope::gui::paintCornerCaptions(
                                                          painter, scene, left, note);
                                                  }),
                                      theme().surface);
        };
        QCOMPARE(ink(0, {}), 0);
        QVERIFY(ink(700, {}) > 0);
        QVERIFY(ink(0, QStringLiteral("why")) > 0);
    }
};

}  // namespace

SWIMSCOPE_GUI_TEST(MapOverlayTest)
#include "map_overlay_test.moc"
