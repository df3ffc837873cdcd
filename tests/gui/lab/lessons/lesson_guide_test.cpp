#include "gui/lab/lessons/lesson_guide.h"

#include <QSignalSpy>
#include <QtTest>

#include "gui/models/lab/lab_model.h"
#include "tests/gui/support/lesson_frames.h"
#include "tests/gui/support/test_program.h"

namespace {

using swimscope::gui::LabModel;
using swimscope::gui::LessonGuide;
using swimscope::gui::test::lessonFrame;
using swimscope::gui::test::lessonScript;
using swimscope::gui::test::lessonSecond;
namespace sim = swimscope::sim;

class LessonGuideTest : public QObject {
    Q_OBJECT

    static QString captionText(const LessonGuide& guide) {
        return guide.caption() == nullptr ? QString()
                                          : QString::fromStdString(guide.caption()->text.at(""));
    }
    static sim::LabCommand requestAt(const QSignalSpy& requested, int at) {
        return requested.at(at).at(0).value<sim::LabCommand>();
    }

private Q_SLOTS:
    void captionPersistsUntilNext() {
        LabModel model;
        LessonGuide guide(model);
        const auto script = lessonScript();
        model.setFrame(lessonFrame(script, 0, false));
        QVERIFY(guide.hasSteps());
        QCOMPARE(captionText(guide), QString());
        model.setFrame(lessonFrame(script, 3, false));
        QCOMPARE(captionText(guide), QStringLiteral("Three nodes."));
        QCOMPARE(guide.reachedStepCount(), std::size_t(1));
        QCOMPARE(guide.stepCount(), std::size_t(3));
        model.setFrame(lessonFrame(script, 11, false));
        QCOMPARE(captionText(guide), QStringLiteral("It has crashed."));
        model.setFrame(lessonFrame(script, 3, false));
        QCOMPARE(captionText(guide), QStringLiteral("Three nodes."));
    }

    void questionPausesRunOnce() {
        LabModel model;
        LessonGuide guide(model);
        const auto script = lessonScript();
        model.setFrame(lessonFrame(script, 4, false));
        QSignalSpy requested(&model, &LabModel::commandRequested);
        model.setFrame(lessonFrame(script, 5, true));
        model.setFrame(lessonFrame(script, 5, true));
        QCOMPARE(requested.size(), 1);
        QVERIFY(std::holds_alternative<sim::PausePlayback>(requestAt(requested, 0)));
        QVERIFY(guide.isAwaitingAnswer() && guide.question() != nullptr);
        model.setFrame(lessonFrame(script, 5, false));
        guide.setAnswer(0);
        guide.resume();
        QVERIFY(std::holds_alternative<sim::ResumePlayback>(requestAt(requested, 1)));
        model.setFrame(lessonFrame(script, 6, true));
        QVERIFY(!guide.isAwaitingAnswer());
        QCOMPARE(guide.answer(), std::optional(0));
        QCOMPARE(requested.size(), 2);
    }

    void pausesForExplanationAfterAnswer() {
        LabModel model;
        LessonGuide guide(model);
        const auto script = lessonScript();
        model.setFrame(lessonFrame(script, 4, false));
        model.setFrame(lessonFrame(script, 5, true));
        model.setFrame(lessonFrame(script, 5, false));
        guide.setAnswer(0);
        guide.resume();
        model.setFrame(lessonFrame(script, 6, true));
        QSignalSpy requested(&model, &LabModel::commandRequested);
        model.setFrame(lessonFrame(script, 10, true));
        QVERIFY(guide.isShowingExplanation() && !guide.isAwaitingAnswer());
        QVERIFY(std::holds_alternative<sim::PausePlayback>(requestAt(requested, 0)));
        model.setFrame(lessonFrame(script, 10, false));
        guide.resume();
        model.setFrame(lessonFrame(script, 11, true));
        QVERIFY(!guide.isShowingExplanation());
        QCOMPARE(requested.size(), 2);
    }

    void triggeredStepWaitsForEvent() {
        LabModel model;
        LessonGuide guide(model);
        auto script = std::make_shared<sim::Script>(*lessonScript());
        script->entries[2].trigger = sim::CueTrigger{2, swimscope::swim::State::Suspect};
        model.setFrame(lessonFrame(script, 13, false));
        QCOMPARE(captionText(guide), QStringLiteral("Three nodes."));
        QVERIFY(!guide.stepTime(2));
        auto frame = lessonFrame(script, 14, false);
        frame->marks =
            std::make_shared<const std::vector<sim::TimelineMark>>(std::vector<sim::TimelineMark>{
                {lessonSecond(14), 1, sim::TimelineMarkKind::Suspected, 2, 1}});
        model.setFrame(frame);
        QCOMPARE(captionText(guide), QStringLiteral("It has crashed."));
        QVERIFY(guide.stepTime(2) == lessonSecond(14));
    }

    void seeksBackAfterOvershoot() {
        LabModel model;
        LessonGuide guide(model);
        const auto script = lessonScript();
        model.setFrame(lessonFrame(script, 4, false));
        QSignalSpy requested(&model, &LabModel::commandRequested);
        model.setFrame(lessonFrame(script, 8, true));
        QVERIFY(std::get<sim::SeekTime>(requestAt(requested, 0)).to == lessonSecond(5));
    }

    void rewindingClearsAnswer() {
        LabModel model;
        LessonGuide guide(model);
        const auto script = lessonScript();
        model.setFrame(lessonFrame(script, 4, false));
        model.setFrame(lessonFrame(script, 5, true));
        guide.setAnswer(1);
        guide.resume();
        model.setFrame(lessonFrame(script, 9, true));
        QSignalSpy requested(&model, &LabModel::commandRequested);
        model.setFrame(lessonFrame(script, 6, true));
        QCOMPARE(requested.size(), 0);
        QCOMPARE(guide.answer(), std::optional(1));
        model.setFrame(lessonFrame(script, 2, true));
        model.setFrame(lessonFrame(script, 5, true));
        QCOMPARE(requested.size(), 1);
        QVERIFY(guide.isAwaitingAnswer());
        QCOMPARE(guide.answer(), std::optional<int>());
    }

    void revealsAnswerAtScriptedTime() {
        LabModel model;
        LessonGuide guide(model);
        const auto script = lessonScript();
        QSignalSpy changed(&guide, &LessonGuide::changed);
        model.setFrame(lessonFrame(script, 9, false));
        QVERIFY(guide.question() != nullptr && !guide.isAnswerRevealed());
        model.setFrame(lessonFrame(script, 13, false));
        QVERIFY(guide.question() != nullptr && guide.isAnswerRevealed());
        QVERIFY(!changed.isEmpty());
        model.setFrame(lessonFrame(script, 3, false));
        QVERIFY(guide.question() == nullptr && !guide.isAnswerRevealed());
    }

    void externalResumeEndsPause() {
        LabModel model;
        LessonGuide guide(model);
        const auto script = lessonScript();
        model.setFrame(lessonFrame(script, 4, false));
        model.setFrame(lessonFrame(script, 5, true));
        model.setFrame(lessonFrame(script, 5, false));
        QSignalSpy requested(&model, &LabModel::commandRequested);
        model.setFrame(lessonFrame(script, 6, true));
        QVERIFY(!guide.isAwaitingAnswer());
        QCOMPARE(requested.size(), 0);
    }

    void doesNotPauseSeeksOrLiveLabs() {
        LabModel model;
        LessonGuide guide(model);
        const auto script = lessonScript();
        model.setFrame(lessonFrame(script, 4, false));
        QSignalSpy requested(&model, &LabModel::commandRequested);
        model.setFrame(lessonFrame(script, 20, false));
        auto live = lessonFrame(lessonScript(), 4, true);
        live->live = true;
        model.setFrame(live);
        auto later = lessonFrame(live->script, 6, true);
        later->live = true;
        model.setFrame(later);
        QCOMPARE(requested.size(), 0);
    }

    void lessonEndPausesRunOnce() {
        LabModel model;
        LessonGuide guide(model);
        const auto script = lessonScript();
        const auto end = static_cast<int>(swimscope::base::toSeconds(script->duration));
        model.setFrame(lessonFrame(script, end - 2, false));
        model.setFrame(lessonFrame(script, end - 1, true));
        QVERIFY(!guide.isFinished());
        QSignalSpy requested(&model, &LabModel::commandRequested);
        model.setFrame(lessonFrame(script, end, true));
        QVERIFY(guide.isFinished());
        QVERIFY(std::holds_alternative<sim::PausePlayback>(requestAt(requested, 0)));
        model.setFrame(lessonFrame(script, end, false));
        model.setFrame(lessonFrame(script, end + 1, true));
        QCOMPARE(requested.size(), 1);
    }

    void failedAssertionEmitsChanged() {
        LabModel model;
        LessonGuide guide(model);
        const auto script = lessonScript();
        model.setFrame(lessonFrame(script, 13, false));
        auto frame = lessonFrame(script, 15, false);
        frame->problems = {swimscope::base::verbatim("line 9: not converged")};
        QSignalSpy changed(&guide, &LessonGuide::changed);
        model.setFrame(frame);
        QCOMPARE(changed.size(), 1);
    }

    void captionPausesRunOnce() {
        LabModel model;
        LessonGuide guide(model);
        const auto script = lessonScript();
        QSignalSpy requested(&model, &LabModel::commandRequested);
        model.setFrame(lessonFrame(script, 1, true));
        model.setFrame(lessonFrame(script, 1, false));
        QVERIFY(guide.isPausedAtCaption());
        QVERIFY(std::holds_alternative<sim::PausePlayback>(requestAt(requested, 0)));
        // The play key resumes the run without calling the guide.
        model.setFrame(lessonFrame(script, 2, true));
        QVERIFY(!guide.isPausedAtCaption());
        QCOMPARE(requested.size(), 1);
    }

    void highSpeedStopsAtEachStepInOrder() {
        LabModel model;
        LessonGuide guide(model);
        const auto script = lessonScript();
        QSignalSpy requested(&model, &LabModel::commandRequested);
        int pauses = 0;
        for (const int second : {1, 5, 10}) {
            auto frame = lessonFrame(script, 10, true);
            frame->speed = 100;
            model.setFrame(frame);
            QCOMPARE(requested.size(), ++pauses);
            QVERIFY(std::get<sim::SeekTime>(requestAt(requested, pauses - 1)).to ==
                    lessonSecond(second));
            model.setFrame(lessonFrame(script, second, false));
            QCOMPARE(guide.isPausedAtCaption(), second != 5);
        }
    }

    void seekingEndsCaptionPauseWithoutNewPause() {
        LabModel model;
        LessonGuide guide(model);
        const auto script = lessonScript();
        model.setFrame(lessonFrame(script, 1, true));
        model.setFrame(lessonFrame(script, 1, false));
        QSignalSpy requested(&model, &LabModel::commandRequested);
        model.setFrame(lessonFrame(script, 10, false));
        QVERIFY(!guide.isPausedAtCaption());
        model.setFrame(lessonFrame(script, 11, true));
        QCOMPARE(requested.size(), 0);
    }

    void autoPlayResumesAndPausesOnlyAtQuestions() {
        LabModel model;
        LessonGuide guide(model);
        const auto script = lessonScript();
        model.setFrame(lessonFrame(script, 1, true));
        model.setFrame(lessonFrame(script, 1, false));
        QSignalSpy requested(&model, &LabModel::commandRequested);
        guide.setAutoPlay(true);
        QVERIFY(std::holds_alternative<sim::ResumePlayback>(requestAt(requested, 0)));
        model.setFrame(lessonFrame(script, 5, true));
        QVERIFY(guide.isAwaitingAnswer());
        guide.resume();
        model.setFrame(lessonFrame(script, 11, true));
        QVERIFY(!guide.isPausedAtCaption());
        QCOMPARE(requested.size(), 3);
    }
};

}  // namespace

SWIMSCOPE_GUI_TEST(LessonGuideTest)
#include "lesson_guide_test.moc"
