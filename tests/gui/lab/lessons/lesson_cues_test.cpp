#include "gui/lab/lessons/lesson_cues.h"

#include <QSignalSpy>
#include <QtTest>

#include "gui/models/lab/lab_model.h"
#include "tests/gui/support/lesson_frames.h"
#include "tests/gui/support/test_program.h"

namespace {

using swimscope::gui::LabModel;
using swimscope::gui::LessonCues;
using swimscope::gui::test::lessonFrame;
using swimscope::gui::test::lessonScript;
using swimscope::gui::test::lessonSecond;
namespace sim = swimscope::sim;

class LessonCuesTest : public QObject {
    Q_OBJECT

    static std::shared_ptr<const sim::Script> scriptWithCues(std::vector<sim::ScriptEntry> cues) {
        auto script = std::make_shared<sim::Script>(*lessonScript());
        script->entries.insert(script->entries.end(), cues.begin(), cues.end());
        return script;
    }

private Q_SLOTS:
    void lessonRequestsInitialView() {
        LabModel model;
        LessonCues cues(model);
        std::vector<sim::ShowViewCue::View> views;
        connect(&cues, &LessonCues::viewRequested, this,
                [&](sim::ShowViewCue::View view) { views.push_back(view); });
        model.setFrame(lessonFrame(lessonScript(), 0, false));
        model.setFrame(lessonFrame(
            scriptWithCues(
                {{{}, 20, sim::Cue(sim::ShowViewCue{sim::ShowViewCue::View::SpaceTime})}}),
            0, false));
        QCOMPARE(views.size(), std::size_t{2});
        QVERIFY(views[0] == sim::ShowViewCue::View::Map);
        QVERIFY(views[1] == sim::ShowViewCue::View::SpaceTime);
    }

    void selectsNodesOnlyWhileRunning() {
        LabModel model;
        LessonCues cues(model);
        const auto script =
            scriptWithCues({{lessonSecond(3), 20, sim::Cue(sim::SelectNodeCue{2})}});
        model.setFrame(lessonFrame(script, 2, false));
        model.setFrame(lessonFrame(script, 4, false));
        QCOMPARE(model.currentHost(), sim::kNoHost);
        model.setFrame(lessonFrame(script, 2, true));
        model.setFrame(lessonFrame(script, 4, true));
        QCOMPARE(model.currentHost(), sim::HostId{2});
    }

    void seekRestoresScriptedSpeed() {
        LabModel model;
        LessonCues cues(model);
        const auto script = scriptWithCues({{lessonSecond(3), 20, sim::Cue(sim::SpeedCue{0.1})}});
        QSignalSpy requested(&model, &LabModel::commandRequested);
        model.setFrame(lessonFrame(script, 2, true));
        model.setFrame(lessonFrame(script, 4, true));
        for (const bool seeking : {true, false}) {
            auto frame = lessonFrame(script, 1, false);
            frame->speed = 0.1;
            frame->seekProgress = seeking ? std::optional(0.5) : std::nullopt;
            model.setFrame(frame);
        }
        QCOMPARE(requested.size(), 2);
        const auto command = requested[1][0].value<sim::LabCommand>();
        QCOMPARE(std::get<sim::SetSpeed>(command).factor, 1.0);
    }

    void seekToAppliesLatestCues() {
        LabModel model;
        LessonCues cues(model);
        const auto script =
            scriptWithCues({{lessonSecond(1), 20, sim::Cue(sim::SelectNodeCue{1})},
                            {lessonSecond(3), 21, sim::Cue(sim::SelectNodeCue{2})},
                            {lessonSecond(5), 22, sim::Cue(sim::SelectNodeCue{3})}});
        model.setFrame(lessonFrame(script, 0, false));
        cues.seekTo(lessonSecond(4));
        QCOMPARE(model.currentHost(), sim::kNoHost);
        model.setFrame(lessonFrame(script, 4, false));
        QCOMPARE(model.currentHost(), sim::HostId{2});
        cues.seekTo(lessonSecond(2));
        model.setFrame(lessonFrame(script, 2, false));
        QCOMPARE(model.currentHost(), sim::HostId{1});
        model.select({3});
        model.setFrame(lessonFrame(script, 4, false));
        QCOMPARE(model.currentHost(), sim::HostId{3});
    }

    void keepsUserSelectedSpeed() {
        LabModel model;
        LessonCues cues(model);
        const auto script = scriptWithCues({{lessonSecond(3), 20, sim::Cue(sim::SpeedCue{0.1})}});
        QSignalSpy requested(&model, &LabModel::commandRequested);
        for (const double speed : {10.0, 1.0}) {
            for (const int second : {2, 4}) {
                auto frame = lessonFrame(script, second, true);
                frame->speed = speed;
                model.setFrame(frame);
            }
        }
        QCOMPARE(requested.size(), 1);
        const auto command = requested[0][0].value<sim::LabCommand>();
        QCOMPARE(std::get<sim::SetSpeed>(command).factor, 0.1);
    }
};

}  // namespace

SWIMSCOPE_GUI_TEST(LessonCuesTest)
#include "lesson_cues_test.moc"
