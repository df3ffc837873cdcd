#include "gui/lab/panels/rule_glyph.h"

#include <QPainter>
#include <QSet>
#include <QtTest>

#include "gui/widgets/style/theme.h"
#include "tests/gui/support/images.h"
#include "tests/gui/support/test_program.h"

namespace {

using swimscope::gui::paintRule;
using swimscope::gui::RuleGlyph;
using swimscope::gui::theme;
using swimscope::gui::test::countPaintedPixels;
using swimscope::gui::test::renderImage;
namespace sim = swimscope::sim;

class RuleGlyphTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void everyRuleHasNameAndGlyph() {
        QSet<QString> texts;
        for (int i = 0; i <= static_cast<int>(sim::ProtocolRule::Reap); ++i) {
            const auto rule = static_cast<sim::ProtocolRule>(i);
            texts.insert(RuleGlyph::ruleName(rule));
            const QImage image = renderImage({16, 16}, theme().surface, [rule](QPainter& painter) {
                paintRule(painter, QRectF(0, 0, 16, 16), rule);
            });
            QVERIFY2(countPaintedPixels(image, theme().surface) > 8,
                     qPrintable(RuleGlyph::ruleName(rule)));
        }
        QCOMPARE(texts.size(), static_cast<int>(sim::ProtocolRule::Reap) + 1);
    }

    void accessibleNameIsRuleName() {
        RuleGlyph glyph;
        glyph.setRule(sim::ProtocolRule::Death);
        QCOMPARE(glyph.accessibleName(), QStringLiteral("Declared dead"));
    }
};

}  // namespace

SWIMSCOPE_GUI_TEST(RuleGlyphTest)
#include "rule_glyph_test.moc"
