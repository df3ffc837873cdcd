#include "gui/widgets/style/icons.h"

#include <QDir>

#include "gui/widgets/style/theme.h"
#include "tests/gui/support/images.h"
#include "tests/gui/support/test_program.h"

using namespace swimscope::gui;
using namespace swimscope::gui::test;

class IconsTest : public QObject {
    Q_OBJECT

    /// Returns all icon names except the application icon, which has its own colors.
    static QStringList names() {
        QStringList result;
        for (const QString& file : QDir(":/swimscope/icons").entryList({"*.svg"})) {
            result << file.chopped(4);
        }
        result.removeAll("swimscope");
        return result;
    }
    /// Counts the opaque pixels that have exactly the given color.
    static int countOpaquePixels(const QImage& image, const QColor& color) {
        int count = 0;
        for (int y = 0; y < image.height(); ++y) {
            for (int x = 0; x < image.width(); ++x) {
                const QColor pixel = image.pixelColor(x, y);
                if (pixel.alpha() == 255 && pixel.rgb() == color.rgb()) {
                    ++count;
                }
            }
        }
        return count;
    }

private Q_SLOTS:
    void cleanup() { ThemeNotifier::instance().apply(ThemeChoice::Light); }

    void drawsIconsInRequestedColor_data() {
        QTest::addColumn<double>("ratio");
        QTest::newRow("standard DPI") << 1.0;
        QTest::newRow("high DPI") << 2.0;
    }
    void drawsIconsInRequestedColor() {
        QFETCH(double, ratio);
        QVERIFY(names().size() > 20);
        const QColor color(200, 30, 60);
        for (const QString& name : names()) {
            const QPixmap pixmap = iconPixmap(name, color, 32, ratio);
            QCOMPARE(pixmap.devicePixelRatio(), ratio);
            QCOMPARE(pixmap.width(), int(32 * ratio));
            QVERIFY2(countOpaquePixels(pixmap.toImage(), color) > 0, qPrintable(name));
        }
    }

    void isBlankForAnUnknownName() {
        const QImage image = iconPixmap("no-such-icon", Qt::black, 16, 1).toImage();
        QCOMPARE(countPaintedPixels(image, Qt::transparent), 0);
    }

    void followsThemeChanges() {
        const QIcon send = icon("send");
        ThemeNotifier::instance().apply(ThemeChoice::Light);
        QVERIFY(countOpaquePixels(send.pixmap(48, 48).toImage(), Theme::light().text) > 0);
        ThemeNotifier::instance().apply(ThemeChoice::Dark);
        QVERIFY(countOpaquePixels(send.pixmap(48, 48).toImage(), Theme::dark().text) > 0);
        QVERIFY(countOpaquePixels(send.pixmap(QSize(48, 48), QIcon::Disabled).toImage(),
                                  Theme::dark().disabled) > 0);
    }

    void mapsTonesToThemeColors() {
        QCOMPARE(iconColor(IconTone::Accent), theme().link);
        QCOMPARE(iconColor(IconTone::OnAccent), theme().onAccent);
        QCOMPARE(iconColor(IconTone::Secondary), theme().text2);
    }

    void appIconHasStandardSizes() {
        const QIcon mark = applicationIcon();
        QVERIFY(mark.availableSizes().contains(QSize(16, 16)));
        QVERIFY(mark.availableSizes().contains(QSize(256, 256)));
        QVERIFY(countPaintedPixels(mark.pixmap(64, 64).toImage(), Qt::transparent) > 100);
    }
};

SWIMSCOPE_GUI_TEST(IconsTest)
#include "icons_test.moc"
