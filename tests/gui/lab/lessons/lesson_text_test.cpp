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
namespace swim = swimscope::swim;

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

    void formatsAssertions() {
        LabModel model;
        model.setFrame(labFrame(3));
        const auto format = [&model](sim::ScriptAssertion assertion) {
            return LessonText::formatAssertion(model, assertion);
        };
        QCOMPARE(format(sim::StateReported{2, swim::State::Dead, {1, 3}}),
                 QStringLiteral("n-02 is dead for n-01, n-03"));
        QCOMPARE(format(sim::StateReported{2, std::nullopt, {}}),
                 QStringLiteral("Nobody lists n-02"));
        QCOMPARE(format(sim::StateEverReported{2, swim::State::Left, false, {}}),
                 QStringLiteral("n-02 was never left"));
        QCOMPARE(format(sim::FalseDeathsAtMost{0}),
                 QStringLiteral("Nobody that runs was declared dead"));
        QCOMPARE(format(sim::MessageReached{"hello", {2}}),
                 QStringLiteral("n-02 got the message \"hello\""));
    }

    void parsesErrorLineNumber() {
        QCOMPARE(LessonText::parseLineNumber("line 12: nobody heard"), std::size_t(12));
        QCOMPARE(LessonText::parseLineNumber("nobody heard"), std::size_t(0));
    }

    void formatsTranscript() {
        LabModel model;
        model.setFrame(labFrame(3));
        const QString transcript = LessonText::formatTranscript(model, *lessonScript());
        QVERIFY(transcript.startsWith(QLatin1String("A crash")));
        QVERIFY(transcript.contains(QLatin1String("1.000 s  Three nodes.")));
        QVERIFY(transcript.contains(QLatin1String("Question: What will they call it first?")));
        QVERIFY(transcript.contains(QLatin1String("Checked: n-02 is suspect for everybody")));
        QVERIFY(transcript.contains(QLatin1String("At the end: Nobody that runs")));
    }
};

}  // namespace

SWIMSCOPE_GUI_TEST(LessonTextTest)
#include "lesson_text_test.moc"
