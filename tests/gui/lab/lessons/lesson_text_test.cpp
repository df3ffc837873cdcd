#include "gui/lab/lessons/lesson_text.h"

#include <QLocale>
#include <QtTest>

#include "tests/gui/support/test_program.h"

namespace {

using swimscope::gui::LessonText;
namespace sim = swimscope::sim;

class LessonTextTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void init() { QLocale::setDefault(QLocale(QStringLiteral("en_US"))); }
    void cleanup() { QLocale::setDefault(QLocale::c()); }

    void usesUiLanguageWithEnglishFallback() {
        const sim::Translations both{{"", "A crash"}, {"zh_CN", "一次崩溃"}};
        QCOMPARE(LessonText::localize(both), QStringLiteral("A crash"));
        QLocale::setDefault(QLocale(QStringLiteral("zh_CN")));
        QCOMPARE(LessonText::localize(both), QStringLiteral("一次崩溃"));
        QCOMPARE(LessonText::localize({{"", "A crash"}}), QStringLiteral("A crash"));
        QCOMPARE(LessonText::localize({}), QString());
    }
};

}  // namespace

SWIMSCOPE_GUI_TEST(LessonTextTest)
#include "lesson_text_test.moc"
