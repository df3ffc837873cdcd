#include "gui/widgets/style/theme.h"

#include <QApplication>
#include <QSignalSpy>

#include "engine/monitor/recording/report/style_sheet.h"
#include "tests/gui/support/images.h"
#include "tests/gui/support/test_program.h"

using namespace swimscope::gui;
using swimscope::gui::test::contrast;

/// Minimum contrast ratio for normal text.
constexpr double kMinContrast = 4.5;

class ThemeTest : public QObject {
    Q_OBJECT

    static void verifyContrast(const Theme& theme, const char* foreground, QColor Theme::* text,
                               const char* background, QColor Theme::* on) {
        const double ratio = contrast(theme.*text, theme.*on);
        QVERIFY2(ratio >= kMinContrast,
                 qPrintable(
                     QString("%1 on %2 has %3").arg(foreground, background).arg(ratio, 0, 'f', 2)));
    }

private Q_SLOTS:
    void cleanup() { ThemeNotifier::instance().apply(ThemeChoice::Light); }

    void keepsTextReadable_data() {
        QTest::addColumn<bool>("dark");
        QTest::newRow("light") << false;
        QTest::newRow("dark") << true;
    }
    void keepsTextReadable() {
        QFETCH(bool, dark);
        const Theme& t = dark ? Theme::dark() : Theme::light();
        QCOMPARE(t.isDark, dark);
        for (const auto background :
             {&Theme::window, &Theme::surface, &Theme::sunken, &Theme::raised}) {
            verifyContrast(t, "text", &Theme::text, "a background", background);
            verifyContrast(t, "text2", &Theme::text2, "a background", background);
        }
        verifyContrast(t, "text3", &Theme::text3, "surface", &Theme::surface);
        verifyContrast(t, "text3", &Theme::text3, "window", &Theme::window);
        verifyContrast(t, "text", &Theme::text, "selection", &Theme::selection);
        verifyContrast(t, "text2", &Theme::text2, "selection", &Theme::selection);
        verifyContrast(t, "selectionText", &Theme::selectionText, "selection", &Theme::selection);
        verifyContrast(t, "text", &Theme::text, "selectionInactive", &Theme::selectionInactive);
        verifyContrast(t, "onAccent", &Theme::onAccent, "accent", &Theme::accent);
        verifyContrast(t, "link", &Theme::link, "surface", &Theme::surface);
        verifyContrast(t, "error", &Theme::error, "surface", &Theme::surface);
        verifyContrast(t, "tooltipText", &Theme::tooltipText, "tooltip", &Theme::tooltip);
        verifyContrast(t, "onAccent", &Theme::onAccent, "danger", &Theme::danger);
        verifyContrast(t, "ok", &Theme::ok, "okTint", &Theme::okTint);
        verifyContrast(t, "replayText", &Theme::replayText, "replayTint", &Theme::replayTint);
    }

    void keepsStateLabelsReadable_data() { keepsTextReadable_data(); }
    void keepsStateLabelsReadable() {
        QFETCH(bool, dark);
        const Theme& t = dark ? Theme::dark() : Theme::light();
        for (const auto background : {&Theme::surface, &Theme::selection}) {
            verifyContrast(t, "aliveText", &Theme::aliveText, "surface or selection", background);
            verifyContrast(t, "suspectText", &Theme::suspectText, "surface or selection",
                           background);
            verifyContrast(t, "deadText", &Theme::deadText, "surface or selection", background);
            verifyContrast(t, "leftText", &Theme::leftText, "surface or selection", background);
        }
        verifyContrast(t, "suspectText", &Theme::suspectText, "suspectTint", &Theme::suspectTint);
        verifyContrast(t, "deadText", &Theme::deadText, "deadTint", &Theme::deadTint);
        verifyContrast(t, "leftText", &Theme::leftText, "leftTint", &Theme::leftTint);
    }

    void unreachableStandsOutFromEveryRtt() {
        for (const Theme* t : {&Theme::light(), &Theme::dark()}) {
            for (const QColor& heat : t->heat) {
                QVERIFY(contrast(heat, t->surface) < contrast(t->danger, t->surface));
                QVERIFY(contrast(heat, t->text) >= kMinContrast);
            }
        }
    }

    void statesHaveOneColorInTheWindowAndTheReport() {
        const QStringList schemes =
            QString(swimscope::recording::report::kStyleSheet).split("color-scheme:dark;");
        for (const Theme* t : {&Theme::light(), &Theme::dark()}) {
            QCOMPARE(t->deadFill, t->danger);
            QCOMPARE(t->deadText, t->error);
            QCOMPARE(t->suspectText, t->warning);
            QVERIFY(contrast(t->deadFill, t->suspectFill) > 2);
            const std::pair<const char*, QColor> colors[] = {
                {"alive", t->aliveFill},         {"suspect", t->suspectFill},
                {"dead", t->deadFill},           {"disputed", t->disputedFill},
                {"left", t->leftOutline},        {"critical", t->error},
                {"warning", t->warning},         {"info", t->info},
                {"critical-back", t->errorTint}, {"warning-back", t->warningTint},
                {"info-back", t->infoTint}};
            for (const auto& [name, color] : colors) {
                const QString declaration = QString("--%1:%2").arg(name, color.name());
                QVERIFY2(schemes.at(t->isDark ? 1 : 0).contains(declaration), name);
            }
        }
    }

    void tokensAreUniqueAndValid() {
        QStringList names;
        for (const Theme::Token& token : Theme::tokens()) {
            const QString name = QString::fromLatin1(token.name);
            QVERIFY2(!names.contains(name), token.name);
            names << name;
            QVERIFY2((Theme::light().*token.color).isValid(), token.name);
            QVERIFY2((Theme::dark().*token.color).isValid(), token.name);
        }
        QVERIFY(names.contains("text"));
        QVERIFY(names.contains("suspectTint"));
        for (const QColor& heat : Theme::dark().heat) {
            QVERIFY(heat.isValid());
        }
    }

    void appliesPaletteAndStyleSheet() {
        QSignalSpy changed(&ThemeNotifier::instance(), &ThemeNotifier::changed);
        ThemeNotifier::instance().apply(ThemeChoice::Dark);
        QCOMPARE(changed.count(), 1);
        QVERIFY(theme().isDark);
        QCOMPARE(QApplication::palette().color(QPalette::Window), Theme::dark().window);
        QVERIFY(qApp->styleSheet().contains(Theme::dark().focus.name()));
        ThemeNotifier::instance().apply(ThemeChoice::Light);
        QVERIFY(!theme().isDark);
        QCOMPARE(QApplication::palette().color(QPalette::Base), Theme::light().surface);
        QCOMPARE(QApplication::palette().color(QPalette::Disabled, QPalette::Text),
                 Theme::light().disabled);
    }

    void togglesHighContrast() {
        ThemeNotifier::instance().apply(ThemeChoice::Light);
        ThemeNotifier::instance().setHighContrast(true);
        QCOMPARE(theme().text3, Theme::light().text);
        ThemeNotifier::instance().apply(ThemeChoice::Dark);
        QCOMPARE(theme().axis, Theme::dark().text);
        ThemeNotifier::instance().setHighContrast(false);
        QCOMPARE(theme().text3, Theme::dark().text3);
        ThemeNotifier::instance().apply(ThemeChoice::Light);
    }

    void choiceNamesRoundTrip() {
        for (const char* name : {"system", "light", "dark"}) {
            QCOMPARE(themeChoiceName(parseThemeChoice(name)), QString(name));
        }
        QCOMPARE(parseThemeChoice("purple"), ThemeChoice::System);
    }
};

SWIMSCOPE_GUI_TEST(ThemeTest)
#include "theme_test.moc"
