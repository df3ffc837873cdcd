#include "gui/lab/lessons/lesson_text.h"

#include <QLocale>
#include <QtTest>

#include "gui/models/lab/lab_model.h"
#include "tests/gui/support/lesson_frames.h"
#include "tests/gui/support/test_program.h"

namespace {

using swimscope::gui::LabModel;
using swimscope::gui::LessonText;
using swimscope::gui::test::labFrame;
using swimscope::gui::test::lessonScript;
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

    void formatsTranscript() {
        LabModel model;
        model.setFrame(labFrame(3));
        const QString transcript = LessonText::formatTranscript(model, *lessonScript());
        QVERIFY(transcript.startsWith(QLatin1String("A crash")));
        QVERIFY(transcript.contains(QLatin1String("1.000 s  Three nodes.")));
        QVERIFY(transcript.contains(QLatin1String("Question: What will they call it first?")));
        // The assertions that follow the last caption are omitted.
        QVERIFY(transcript.endsWith(QLatin1String("It has crashed.\nExercise: Bring it back.")));
    }
};

}  // namespace

SWIMSCOPE_GUI_TEST(LessonTextTest)
#include "lesson_text_test.moc"
