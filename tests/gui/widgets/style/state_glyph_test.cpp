#include "gui/widgets/style/state_glyph.h"

#include "gui/widgets/style/theme.h"
#include "tests/gui/support/images.h"
#include "tests/gui/support/test_program.h"

using namespace swimscope::gui;
using namespace swimscope::gui::test;
namespace swim = swimscope::swim;

class StateGlyphTest : public QObject {
    Q_OBJECT

    /// Renders the glyph in grayscale so that only its shape is compared.
    static QImage renderGrayscale(Glyph glyph) {
        const QColor background = theme().surface;
        const QImage image = renderImage({28, 28}, background, [&](QPainter& painter) {
            paintGlyph(painter, QRectF(2, 2, 24, 24), glyph);
        });
        return image.convertToFormat(QImage::Format_Grayscale8);
    }
    static int countDifferingPixels(const QImage& a, const QImage& b) {
        int count = 0;
        for (int y = 0; y < a.height(); ++y) {
            for (int x = 0; x < a.width(); ++x) {
                count += std::abs(qGray(a.pixel(x, y)) - qGray(b.pixel(x, y))) > 40 ? 1 : 0;
            }
        }
        return count;
    }
    static QList<Glyph> states() {
        return {Glyph::Alive, Glyph::Suspect,  Glyph::Dead,
                Glyph::Left,  Glyph::Disputed, Glyph::Unknown};
    }

private Q_SLOTS:
    void cleanup() { ThemeNotifier::instance().apply(ThemeChoice::Light); }

    void statesDifferInGrayscale_data() {
        QTest::addColumn<QString>("choice");
        QTest::newRow("light") << "light";
        QTest::newRow("dark") << "dark";
    }
    void statesDifferInGrayscale() {
        QFETCH(QString, choice);
        ThemeNotifier::instance().apply(parseThemeChoice(choice));
        const QList<Glyph> all = states();
        for (int i = 0; i < all.size(); ++i) {
            for (int j = i + 1; j < all.size(); ++j) {
                const int pixels =
                    countDifferingPixels(renderGrayscale(all[i]), renderGrayscale(all[j]));
                QVERIFY2(
                    pixels > 20,
                    qPrintable(QString("%1 and %2 differ in %3 pixels").arg(i).arg(j).arg(pixels)));
            }
        }
    }

    void paintsEveryGlyph() {
        for (int glyph = 0; glyph <= int(Glyph::Ok); ++glyph) {
            const QImage image = renderImage({20, 20}, theme().surface, [&](QPainter& painter) {
                paintGlyph(painter, QRectF(0, 0, 20, 20), Glyph(glyph));
            });
            QVERIFY2(countPaintedPixels(image, theme().surface) > 10,
                     qPrintable(QString::number(glyph)));
        }
    }

    void mapsStatesToGlyphsAndColors() {
        QCOMPARE(severityGlyph(swim::State::Suspect), Glyph::Suspect);
        QCOMPARE(severityGlyph(swim::State::Left), Glyph::Left);
        QCOMPARE(stateColors(MemberState::Suspect).text, theme().suspectText);
        QCOMPARE(stateColors(MemberState::Dead).fill, theme().deadFill);
        QCOMPARE(stateColors(MemberState::Disputed).outline, theme().disputedOutline);
        QCOMPARE(stateColors(MemberState::Left).tint, theme().leftTint);
    }

    void labelHasRequestedSize() {
        GlyphLabel label(Glyph::Alive, 18);
        QCOMPARE(label.sizeHint(), QSize(18, 18));
        label.setGlyph(Glyph::Dead);
        QCOMPARE(label.glyph(), Glyph::Dead);
    }
};

SWIMSCOPE_GUI_TEST(StateGlyphTest)
#include "state_glyph_test.moc"
