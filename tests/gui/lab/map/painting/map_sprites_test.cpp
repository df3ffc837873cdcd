#include "gui/lab/map/painting/map_sprites.h"

#include <QPainter>
#include <QSet>
#include <QtTest>

#include "gui/widgets/style/theme.h"
#include "tests/gui/support/images.h"
#include "tests/gui/support/test_program.h"

namespace {

using swimscope::gui::MapSprites;
using swimscope::gui::MessageStyle;
using swimscope::gui::NodeStyle;
using swimscope::gui::theme;
using swimscope::gui::test::renderImage;

QByteArray renderGrayscale(double radius, const NodeStyle& style) {
    const QImage image = renderImage({40, 40}, theme().surface, [&](QPainter& painter) {
                             swimscope::gui::paintNode(painter, {20, 20}, radius, style);
                         }).convertToFormat(QImage::Format_Grayscale8);
    return {reinterpret_cast<const char*>(image.constBits()),
            static_cast<qsizetype>(image.sizeInBytes())};
}

class MapSpritesTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void shapesDifferInGrayscaleAtAllSizes() {
        for (const double radius : {2.5, 5.0, 10.0}) {
            QSet<QByteArray> seen;
            for (int shape = 0; shape <= static_cast<int>(NodeStyle::Shape::Unknown); ++shape) {
                NodeStyle style;
                style.shape = static_cast<NodeStyle::Shape>(shape);
                seen.insert(renderGrayscale(radius, style));
            }
            QCOMPARE(seen.size(), 6);
        }
    }

    void marksDiffer() {
        QSet<QByteArray> seen;
        for (int mark = 0; mark <= static_cast<int>(NodeStyle::Mark::Gone); ++mark) {
            NodeStyle style;
            style.shape = NodeStyle::Shape::Alive;
            style.mark = static_cast<NodeStyle::Mark>(mark);
            seen.insert(renderGrayscale(10, style));
        }
        QCOMPARE(seen.size(), 5);
    }

    void cachesSprites() {
        MapSprites sprites;
        sprites.prepare(10, 24, 1, /*round=*/true);
        const NodeStyle style;
        const qint64 first = sprites.nodeSprite(style).cacheKey();
        sprites.prepare(10, 24, 1, /*round=*/true);
        QCOMPARE(sprites.nodeSprite(style).cacheKey(), first);
        sprites.prepare(12, 28, 1, /*round=*/true);
        QVERIFY(sprites.nodeSprite(style).cacheKey() != first);
    }

    void gridSpriteFitsCell() {
        MapSprites sprites;
        sprites.prepare(3, 7.4, 1, /*round=*/false);
        NodeStyle style;
        style.selected = true;
        QVERIFY(sprites.nodeSprite(style).width() <= 7);
    }

    void onlyDirectionalGlyphsRotate() {
        MapSprites sprites;
        sprites.prepare(10, 24, 1, /*round=*/true);
        QVERIFY(sprites.messageSprite(MessageStyle::Ack, 0, 1).cacheKey() !=
                sprites.messageSprite(MessageStyle::Ack, 1.5, 1).cacheKey());
        QCOMPARE(sprites.messageSprite(MessageStyle::Ping, 0, 1).cacheKey(),
                 sprites.messageSprite(MessageStyle::Ping, 1.5, 1).cacheKey());
    }

    void arcShowsRemainingFraction() {
        MapSprites sprites;
        sprites.prepare(10, 24, 1, /*round=*/true);
        const auto ink = [&](double fraction) {
            return swimscope::gui::test::countPixels(
                renderImage({40, 40}, theme().surface,
                            [&](QPainter& painter) {
                                sprites.draw(painter, {20, 20}, sprites.arcSprite(fraction));
                            }),
                theme().control);
        };
        QVERIFY(ink(1) > ink(0.5));
        QVERIFY(ink(0.5) > ink(0));
    }
};

}  // namespace

SWIMSCOPE_GUI_TEST(MapSpritesTest)
#include "map_sprites_test.moc"
