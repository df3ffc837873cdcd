#include "gui/lab/lessons/lesson_card.h"

#include <QCheckBox>
#include <QDialog>
#include <QLabel>
#include <QLocale>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QRadioButton>
#include <QSignalSpy>
#include <QToolButton>
#include <QtTest>

#include "gui/lab/lessons/prediction_panel.h"
#include "gui/models/lab/lab_model.h"
#include "gui/widgets/style/style_sheet.h"
#include "gui/widgets/style/zoom.h"
#include "tests/gui/support/images.h"
#include "tests/gui/support/lesson_frames.h"
#include "tests/gui/support/test_program.h"

namespace {

using swimscope::gui::LabModel;
using swimscope::gui::LessonCard;
using swimscope::gui::PredictionPanel;
using swimscope::gui::test::findUnnamedWidgets;
using swimscope::gui::test::labFrame;
using swimscope::gui::test::lessonFrame;
using swimscope::gui::test::lessonScript;
namespace sim = swimscope::sim;

class LessonCardTest : public QObject {
    Q_OBJECT

    static QString text(LessonCard& card, const char* name) {
        const auto* label = card.findChild<QLabel*>(QLatin1String(name));
        return label->isVisibleTo(&card) ? label->text() : QString();
    }
    template <typename Widget>
    static Widget& find(LessonCard& card, const char* name) {
        return *card.findChild<Widget*>(QLatin1String(name));
    }
    const std::shared_ptr<const sim::Script> m_script = lessonScript();

    /// Feeds the model frames up to the lesson's question and pauses there.
    static void runToQuestion(LabModel& model, const std::shared_ptr<const sim::Script>& script) {
        model.setFrame(lessonFrame(script, 4, false));
        model.setFrame(lessonFrame(script, 5, true));
        model.setFrame(lessonFrame(script, 5, false));
    }

private Q_SLOTS:
    void init() { QLocale::setDefault(QLocale(QStringLiteral("en_US"))); }
    void cleanup() { QLocale::setDefault(QLocale::c()); }

    void hiddenWithoutCaptions() {
        LabModel model;
        LessonCard card(model);
        model.setFrame(labFrame(3));
        QVERIFY(card.isHidden());
        model.setFrame(lessonFrame(lessonScript(), 3, false));
        QVERIFY(!card.isHidden());
        QCOMPARE(text(card, "lessonTitle"), QStringLiteral("A crash"));
        QCOMPARE(text(card, "lessonCaption"), QStringLiteral("Three nodes."));
        QCOMPARE(text(card, "lessonStep"), QStringLiteral("Step 1 of 3"));
    }

    void gradesPredictionWhenRevealed() {
        LabModel model;
        LessonCard card(model);
        runToQuestion(model, m_script);
        QCOMPARE(text(card, "lessonQuestion"), QStringLiteral("What will they call it first?"));
        QCOMPARE(findUnnamedWidgets(card), QStringList());
        find<QRadioButton>(card, "lessonChoice0").click();
        QSignalSpy requested(&model, &LabModel::commandRequested);
        find<QPushButton>(card, "lessonPlayOn").click();
        QVERIFY(std::holds_alternative<sim::ResumePlayback>(
            requested.at(0).at(0).value<sim::LabCommand>()));
        QCOMPARE(text(card, "lessonVerdict"),
                 QStringLiteral("The answer will be revealed when the simulation reaches 10.0 s."));
        QVERIFY(!find<QRadioButton>(card, "lessonChoice1").isEnabled());
        model.setFrame(lessonFrame(m_script, 10, true));
        QVERIFY(std::holds_alternative<sim::PausePlayback>(
            requested.at(1).at(0).value<sim::LabCommand>()));
        model.setFrame(lessonFrame(m_script, 10, false));
        QCOMPARE(text(card, "lessonVerdict"), QStringLiteral("Incorrect. Answer: suspect"));
        QCOMPARE(text(card, "lessonBecause"),
                 QStringLiteral("Silence is no proof.\nIt may still speak up."));
        find<QPushButton>(card, "lessonPlayOn").click();
        model.setFrame(lessonFrame(m_script, 13, true));
        QCOMPARE(text(card, "lessonVerdict"), QStringLiteral("Incorrect. Answer: suspect"));
        QVERIFY(!find<QPushButton>(card, "lessonPlayOn").isVisibleTo(&card));
    }

    void choiceIsNotClippedAtAnyZoom() {
        LabModel model;
        LessonCard card(model);
        runToQuestion(model, m_script);
        for (const int percent : {150, 80, 100}) {
            swimscope::gui::Zoom::instance().setPercent(percent);
            QVERIFY(find<QRadioButton>(card, "lessonChoice0").height() >=
                    swimscope::gui::indicatorSize());
        }
    }

    void endShowsTaskAndNextLesson() {
        LabModel model;
        LessonCard card(model);
        card.prediction().setHasNext(true);
        model.setFrame(lessonFrame(m_script, 59, false));
        QVERIFY(!find<QPushButton>(card, "lessonNext").isVisibleTo(&card));
        model.setFrame(lessonFrame(m_script, 60, false));
        QCOMPARE(text(card, "lessonQuestion"), QStringLiteral("Exercise: Bring it back."));
        QCOMPARE(findUnnamedWidgets(card), QStringList());
        auto done = lessonFrame(m_script, 70, true);
        done->taskDone = true;
        model.setFrame(done);
        model.setFrame(lessonFrame(m_script, 71, true));
        QCOMPARE(text(card, "lessonVerdict"), QStringLiteral("Exercise complete."));
        QSignalSpy next(&card.prediction(), &PredictionPanel::nextLessonRequested);
        find<QPushButton>(card, "lessonNext").click();
        QCOMPARE(next.size(), 1);
    }

    void acceptsCorrectAnswer() {
        LabModel model;
        LessonCard card(model);
        runToQuestion(model, m_script);
        find<QRadioButton>(card, "lessonChoice1").click();
        find<QPushButton>(card, "lessonPlayOn").click();
        model.setFrame(lessonFrame(m_script, 11, true));
        QCOMPARE(text(card, "lessonVerdict"), QStringLiteral("Correct."));
    }

    void allowsLateAnswerUntilRevealed() {
        LabModel model;
        LessonCard card(model);
        runToQuestion(model, m_script);
        find<QPushButton>(card, "lessonPlayOn").click();
        model.setFrame(lessonFrame(m_script, 6, true));
        QCOMPARE(text(card, "lessonVerdict"), QString());
        QVERIFY(find<QRadioButton>(card, "lessonChoice1").isEnabled());
        model.setFrame(lessonFrame(m_script, 11, true));
        QCOMPARE(text(card, "lessonVerdict"), QStringLiteral("Answer: suspect"));
        QVERIFY(!find<QRadioButton>(card, "lessonChoice1").isEnabled());
        model.setFrame(lessonFrame(m_script, 2, false));
        runToQuestion(model, m_script);
        find<QPushButton>(card, "lessonPlayOn").click();
        model.setFrame(lessonFrame(m_script, 6, true));
        find<QRadioButton>(card, "lessonChoice1").click();
        QCOMPARE(text(card, "lessonVerdict"),
                 QStringLiteral("The answer will be revealed when the simulation reaches 10.0 s."));
    }

    void clickingLabelSelectsChoice() {
        LabModel model;
        LessonCard card(model);
        runToQuestion(model, m_script);
        card.show();
        QTest::mouseClick(&find<QLabel>(card, "lessonChoiceText1"), Qt::LeftButton);
        QVERIFY(find<QRadioButton>(card, "lessonChoice1").isChecked());
    }

    void collapsedCardExpandsForQuestion() {
        LabModel model;
        LessonCard card(model);
        const auto script = lessonScript();
        model.setFrame(lessonFrame(script, 3, false));
        find<QToolButton>(card, "lessonFold").click();
        QVERIFY(card.collapsed());
        runToQuestion(model, script);
        QVERIFY(!card.collapsed());
    }

    void showsOnlyFailedAssertionsOfUnmodifiedRun() {
        LabModel model;
        LessonCard card(model);
        model.setFrame(lessonFrame(m_script, 13, false));
        QCOMPARE(text(card, "lessonProblems"), QString());
        for (const bool modified : {false, true}) {
            auto frame = lessonFrame(lessonScript(), 15, false);
            frame->problems = {swimscope::base::verbatim("line 9: not converged")};
            frame->canUndo = modified;
            model.setFrame(frame);
            QCOMPARE(text(card, "lessonProblems").contains(QLatin1String("line 9")), !modified);
        }
    }

    void continueButtonResumesFromCaption() {
        LabModel model;
        LessonCard card(model);
        auto& button = find<QPushButton>(card, "lessonContinue");
        model.setFrame(lessonFrame(m_script, 0, true));
        QVERIFY(!button.isVisibleTo(&card));
        card.setCollapsed(true);
        model.setFrame(lessonFrame(m_script, 1, true));
        model.setFrame(lessonFrame(m_script, 1, false));
        QVERIFY(button.isVisibleTo(&card));
        QCOMPARE(findUnnamedWidgets(card), QStringList());
        QSignalSpy requested(&model, &LabModel::commandRequested);
        button.click();
        QVERIFY(std::holds_alternative<sim::ResumePlayback>(
            requested.at(0).at(0).value<sim::LabCommand>()));
        QVERIFY(!button.isVisibleTo(&card));
    }

    void autoPlayBoxTurnsOffCaptionPauses() {
        LabModel model;
        LessonCard card(model);
        find<QCheckBox>(card, "lessonAutoPlay").click();
        QSignalSpy requested(&model, &LabModel::commandRequested);
        model.setFrame(lessonFrame(m_script, 3, true));
        QCOMPARE(text(card, "lessonCaption"), QStringLiteral("Three nodes."));
        QCOMPARE(requested.size(), 0);
    }

    void opensTranscript() {
        LabModel model;
        LessonCard card(model);
        model.setFrame(lessonFrame(lessonScript(), 3, false));
        find<QToolButton>(card, "lessonAsText").click();
        auto& whole = find<QDialog>(card, "lessonWhole");
        QVERIFY(whole.isVisible());
        QVERIFY(find<QPlainTextEdit>(card, "lessonWholeText")
                    .toPlainText()
                    .contains(QLatin1String("It has crashed.")));
        whole.close();
    }
};

}  // namespace

SWIMSCOPE_GUI_TEST(LessonCardTest)
#include "lesson_card_test.moc"
