#include "gui/lab/map/painting/key_badges.h"

#include <QtTest>

#include "gui/widgets/style/theme.h"
#include "tests/gui/support/images.h"
#include "tests/gui/support/lab_frames.h"
#include "tests/gui/support/test_program.h"

namespace {

using swimscope::gui::LabModel;
using swimscope::gui::MapScene;
using swimscope::gui::theme;
using swimscope::gui::test::countPaintedPixels;
using swimscope::gui::test::countPixels;
using swimscope::gui::test::labFrame;
using swimscope::gui::test::renderImage;
namespace sim = swimscope::sim;

constexpr QSize kBadgeMapSize{1000, 640};

/// Renders the key badges of a ring in which every node has the given keys.
QImage renderBadges(int nodes, const sim::LabKeys& keys, const QSize& area = kBadgeMapSize) {
    LabModel model;
    auto frame = labFrame(nodes);
    for (auto& node : frame->nodes) {
        node.keys = keys;
    }
    model.setFrame(frame);
    MapScene scene(model);
    scene.size = area;
    scene.layout.arrangeRing(nodes, area, 80);
    return renderImage(area, theme().surface,
                       [&](QPainter& painter) { swimscope::gui::paintKeyBadges(painter, scene); });
}

class KeyBadgesTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initialKeyHasNoBadge() {
        QCOMPARE(countPaintedPixels(renderBadges(6, {1, {1}}), theme().surface), 0);
        QCOMPARE(countPaintedPixels(renderBadges(6, {}), theme().surface), 0);
        QVERIFY(countPaintedPixels(renderBadges(6, {2, {2}}), theme().surface) > 0);
    }

    void showsSecondaryKeysBesidePrimary() {
        for (const int nodes : {6, 60}) {
            const QImage one = renderBadges(nodes, {2, {2}});
            const QImage both = renderBadges(nodes, {2, {1, 2}});
            QVERIFY(countPixels(one, theme().text) > 30 * nodes);
            QVERIFY(countPaintedPixels(both, theme().surface) >
                    countPaintedPixels(one, theme().surface) + 10 * nodes);
        }
    }

    void showsOnlyPrimaryKeyWhenCrowded() {
        constexpr QSize kLow{520, 420};
        const QImage both = renderBadges(50, {2, {1, 2, 3, 4}}, kLow);
        QVERIFY(countPixels(both, theme().text) > 0);
        QCOMPARE(both, renderBadges(50, {2, {2}}, kLow));
        QCOMPARE(countPaintedPixels(renderBadges(300, {2, {1, 2}}, kLow), theme().surface), 0);
    }
};

}  // namespace

SWIMSCOPE_GUI_TEST(KeyBadgesTest)
#include "key_badges_test.moc"
