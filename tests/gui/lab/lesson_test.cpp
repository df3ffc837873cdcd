// Plays lessons and their exercises in the lab's window.

#include <QRegularExpression>
#include <QSettings>
#include <QStringEncoder>
#include <QTemporaryDir>

#include "gui/lab/picture/scene_labels.h"
#include "gui/models/storage/files.h"
#include "tests/gui/lab/lab_fixture.h"
#include "tests/gui/support/test_program.h"

namespace swimscope::gui {
namespace {

using namespace std::chrono_literals;

class LessonTest : public QObject {
    Q_OBJECT

    std::unique_ptr<test::LabFixture> m_lab;

    const lab::Lesson& lesson() const { return m_lab->workspace().lesson(); }
    QList<QRect> nodeRects() const {
        QCoreApplication::sendPostedEvents();
        QList<QRect> rects;
        for (int i = 0; i < std::ssize(m_lab->view().scene().nodes); ++i) {
            rects << m_lab->view().itemRect(i);
        }
        return rects;
    }

    /// Returns the nodes' labels at the result of an exercise. It omits the labels that only repeat
    /// the action, and numbers that differ between any two runs.
    static QStringList describeResult(const lab::Lesson& lesson, std::vector<lab::Action> actions,
                                      base::Duration delay) {
        for (lab::Action& action : actions) {
            action.at += delay;
        }
        const base::Instant end = actions.back().at + 120s;
        lab::Run run(lesson, lesson.script.cluster.protocol, std::move(actions));
        while (!run.exerciseResult() && run.now() < end) {
            run.advance(std::min(end, run.nextInstant()));
        }
        using enum lab::Display::Item;
        lab::Display display = lesson.exercise->display;
        for (const lab::Display::Item item : {Links, Timer, Incarnation, Queue}) {
            display.items.erase(item);
        }
        const lab::Scene scene = run.recorder().captureScene();
        QStringList labels;
        for (lab::HostId host = 1; host <= scene.nodes.size(); ++host) {
            labels << QString::fromStdString(
                lab::PictureLabels(scene, display, translateToUtf8).summarizeNode(host));
        }
        return labels;
    }
    bool isShownAsDone(int number) const {
        return m_lab->find<QPushButton>(QStringLiteral("contentsLesson%1").arg(number))
                   .accessibleDescription() == "Done";
    }

private Q_SLOTS:
    void init() { m_lab = std::make_unique<test::LabFixture>(); }
    void cleanup() { m_lab.reset(); }

    void arrowAndPageKeysActAtOnce() {
        QCOMPARE(m_lab->window.openLesson(0), QString());
        m_lab->window.activateWindow();
        QVERIFY(QTest::qWaitForWindowActive(&m_lab->window, swimscope::gui::test::kTimeoutMs));
        for (const auto& [next, back] :
             {std::pair(Qt::Key_Right, Qt::Key_Left), {Qt::Key_PageDown, Qt::Key_PageUp}}) {
            QTest::keyClick(&m_lab->window, next);
            QVERIFY(m_lab->text("lessonStep").startsWith("Step 2 of"));
            QTest::keyClick(&m_lab->window, back);
            QVERIFY(m_lab->text("lessonStep").startsWith("Step 1 of"));
        }
        for (int presses = 0; presses < 30 && m_lab->workspace().mode() == lab::Player::Mode::Steps;
             ++presses) {
            QTest::keyClick(&m_lab->window, Qt::Key_Right);
        }
        QTest::keyClick(&m_lab->window, Qt::Key_PageDown);
        QCOMPARE(lesson().title, m_lab->library.lessons()[1].lesson.title);
    }

    void extraKeyPressDoesNotChangeTheExercise() {
        QCOMPARE(m_lab->window.openLesson(3), QString());
        m_lab->window.activateWindow();
        QVERIFY(QTest::qWaitForWindowActive(&m_lab->window, swimscope::gui::test::kTimeoutMs));
        for (int presses = 0; presses < 30; ++presses) {
            QTest::keyClick(QApplication::focusWidget(), Qt::Key_Right);
        }
        QCOMPARE(m_lab->workspace().mode(), lab::Player::Mode::Exercise);
        QCOMPARE(m_lab->playback().selection().node, *lesson().exercise->display.subjects.begin());
        for (const char* name :
             {"lessonChoice0", "lessonChoice1", "lessonChoice2", "lessonChoice3", "exerciseHint"}) {
            QTest::keyClick(QApplication::focusWidget(), Qt::Key_Tab);
            QCOMPARE(QApplication::focusWidget()->objectName(), name);
        }
    }

    void doubleClickOnTheLastContinueKeepsTheExercise() {
        QCOMPARE(m_lab->window.openLesson(3), QString());
        m_lab->workspace().player().showStep(lesson().steps.size() - 1);
        m_lab->click("lessonContinue");
        QPushButton& next = m_lab->find<QPushButton>("lessonNext");
        // The widget under the pointer gets these two events for the second click.
        for (const QEvent::Type type : {QEvent::MouseButtonDblClick, QEvent::MouseButtonRelease}) {
            const QPointF center = next.rect().center();
            QMouseEvent event(type, center, next.mapToGlobal(center), Qt::LeftButton, {}, {});
            QCoreApplication::sendEvent(&next, &event);
        }
        QCOMPARE(m_lab->workspace().mode(), lab::Player::Mode::Exercise);
    }

    void answerKeepsTheQuestion() {
        QCOMPARE(m_lab->window.openLesson(1), QString());
        const auto question = std::ranges::find_if(
            lesson().steps, [](const lab::Step& step) { return !step.choices.empty(); });
        m_lab->workspace().player().showStep(
            static_cast<std::size_t>(question - lesson().steps.begin()));
        m_lab->click(question->choices[0].isCorrect ? "lessonChoice1" : "lessonChoice0");
        QCOMPARE(m_lab->text("lessonCaption").toStdString(), question->text.at(""));
        QCOMPARE(m_lab->text("lessonExplanation").toStdString(), question->explanation.at(""));
        QVERIFY(m_lab->text("lessonResult").startsWith("Incorrect"));
    }

    void projectorModeHasTheLessonList() {
        m_lab->find<QAction>("actionLabProjector").trigger();
        QComboBox& list = m_lab->find<QComboBox>("labLessonList");
        QVERIFY(list.isVisible());
        m_lab->choose("labLessonList", list.findData(2));
        QCOMPARE(lesson().title, m_lab->library.lessons()[2].lesson.title);
        QCOMPARE(m_lab->text("labProtocolLabel"), "SWIM subset");
    }

    void exercisesContinueThePictureWithLargeChoices() {
        for (int index = 0; index < m_lab->lessonCount(); ++index) {
            QCOMPARE(m_lab->window.openLesson(index), QString());
            if (!lesson().exercise) {
                continue;
            }
            m_lab->workspace().player().showStep(lesson().steps.size() - 1);
            const QList<QRect> positions = nodeRects();
            m_lab->workspace().player().showExercise();
            QVERIFY(m_lab->waitForSeek());
            QVERIFY(m_lab->playback().isPlaying());
            QCOMPARE(nodeRects(), positions);
            const auto& caption = m_lab->find<QLabel>("lessonCaption");
            const auto& choice = m_lab->find<QPushButton>("lessonChoice0");
            QCOMPARE(choice.font().pointSizeF(), caption.font().pointSizeF());
            const int top = caption.mapFromGlobal(choice.mapToGlobal(QPoint())).y();
            QVERIFY(top - caption.heightForWidth(caption.width()) < choice.height() / 2);
        }
    }

    void wrongAnswerShowsTheLostMessageAndOffersAnotherTry() {
        QCOMPARE(m_lab->window.openLesson(9), QString());
        lab::Player& player = m_lab->workspace().player();
        player.showExercise();
        const auto& offers = lesson().exercise->offers;
        const auto wrong = std::ranges::find_if(
            offers, [](const auto& offer) { return offer.rejectAfter.has_value(); });
        QVERIFY(player.choose(static_cast<std::size_t>(wrong - offers.begin())));
        QVERIFY(m_lab->runFor(*wrong->rejectAfter));
        QCOMPARE(m_lab->text("lessonResult"), "Not solved");
        QVERIFY(m_lab->labels().contains("message (UDP): lost"));
        QVERIFY(!m_lab->labels().contains("ping (TCP)"));
        QCOMPARE(m_lab->find<QPushButton>("exerciseRetry").property("kind").toString(), "primary");
        QCOMPARE(m_lab->find<QPushButton>("lessonNext").property("kind").toString(), "");
        QVERIFY(m_lab->find<QLabel>("lessonExplanation").text().contains(">NotifyMsg</span>"));
    }

    void choiceDoesNotPassTheFocusToTheSolution() {
        QCOMPARE(m_lab->window.openLesson(2), QString());
        m_lab->workspace().player().showExercise();
        m_lab->find<QPushButton>("lessonChoice0").setFocus();
        m_lab->click("lessonChoice0");
        QCOMPARE(m_lab->window.focusWidget()->objectName(), "lessonCaption");
    }

    void projectorModeHasAnExitButton() {
        m_lab->window.setProjectorMode(true);
        QVERIFY(m_lab->find<QPushButton>("labExitProjector").isVisible());
        m_lab->click("labExitProjector");
        QVERIFY(!m_lab->window.isFullScreen());
        QVERIFY(!m_lab->find<QPushButton>("labExitProjector").isVisible());
    }

    void everyAnswerContinuesInTheFreeLab() {
        for (int index = 0; index < m_lab->lessonCount(); ++index) {
            QCOMPARE(m_lab->window.openLesson(index), QString());
            for (std::size_t i = 0; lesson().exercise && i < lesson().exercise->offers.size();
                 ++i) {
                m_lab->workspace().player().showExercise();
                QVERIFY(m_lab->waitForSeek());
                m_lab->click(QStringLiteral("lessonChoice%1").arg(i));
                QVERIFY(m_lab->runFor(5s));
                m_lab->click("exerciseExplore");
                QVERIFY(m_lab->text("labPanelTitle").startsWith("Member list of"));
            }
        }
    }

    void wrongAnswersEndInAnotherPictureThanTheSolution() {
        for (const LibraryLesson& entry : m_lab->library.lessons()) {
            const std::optional<lab::Exercise>& exercise = entry.lesson.exercise;
            const base::Instant start(entry.lesson.script.duration);
            for (base::Duration delay = 0s; exercise && delay < 40s; delay += 3370ms) {
                const QStringList solved = describeResult(entry.lesson, exercise->solution, delay);
                for (const lab::Exercise::Offer& offer : exercise->offers) {
                    QVERIFY2(
                        !offer.rejectAfter ||
                            describeResult(entry.lesson, {{start, offer.fault}}, delay) != solved,
                        qPrintable(entry.id + ": " + solved.join("; ")));
                }
            }
        }
    }

    void captionsNameTheApiWithANodeInBothLanguages() {
        for (const char* language : {"", "zh_CN"}) {
            QStringList captions;
            for (const LibraryLesson& entry : m_lab->library.lessons()) {
                for (const lab::Step& step : entry.lesson.steps) {
                    if (entry.lesson.part.at("") == "memberlist") {
                        captions << QString::fromStdString(step.text.at(language));
                    }
                }
            }
            for (const QString name :
                 {"Create", "Join", "Leave", "UpdateNode", "SendBestEffort", "SendReliable",
                  "NodeMeta", "NotifyMsg", "GetBroadcasts", "TransmitLimitedQueue", "LocalState",
                  "MergeRemoteState", "NotifyJoin", "NotifyLeave", "NotifyUpdate", "AckPayload",
                  "NotifyPingComplete"}) {
                const QStringList uses = captions.filter(QRegularExpression("\\b" + name + "\\b"));
                QVERIFY2(!uses.isEmpty(), qPrintable(name + " " + language));
                QCOMPARE(uses.filter(QRegularExpression("\\bn\\d\\b")), uses);
            }
        }
    }

    void onlyLifeguardShowsConfirmations() {
        QCOMPARE(m_lab->window.openLesson(0), QString());
        for (const lab::Step& step : lesson().steps) {
            QVERIFY(!QString::fromStdString(
                         lab::PictureLabels(step.scene, step.display, translateToUtf8)
                             .summarizePicture())
                         .contains("confirm"));
        }
    }

    void contentsShowWhichLessonsAreDone() {
        m_lab->choose("labLessonList",
                      m_lab->find<QComboBox>("labLessonList").findText("Contents"));
        QVERIFY(!m_lab->playback().isPlaying());
        QVERIFY(!m_lab->find<QAction>("actionSaveRun").isEnabled());
        QVERIFY(m_lab->text("contentsSummary").startsWith("0 of "));
        QCOMPARE(m_lab->find<QPushButton>("contentsLesson1").text(), "1  A node dies (2 min)");
        m_lab->click("contentsStart");
        for (const lab::Step& step : lesson().steps) {
            QCOMPARE(m_lab->text("lessonCaption").toStdString(), step.text.at(""));
            QVERIFY(!isShownAsDone(1));
            m_lab->click("lessonContinue");
        }
        QVERIFY(isShownAsDone(1));

        m_lab->window.openContents();
        m_lab->click("contentsLesson3");
        m_lab->workspace().player().showExercise();
        for (const bool isCorrect : {false, true}) {
            QVERIFY(m_lab->waitForSeek());
            m_lab->click(isCorrect ? "lessonChoice2" : "lessonChoice0");
            QVERIFY(m_lab->runFor(30s));
            QCOMPARE(isShownAsDone(3), isCorrect);
            m_lab->click("exerciseRetry");
        }

        // Lesson 17 has no exercise, so it is done after its last step.
        m_lab->window.openContents();
        m_lab->click("contentsLesson17");
        m_lab->workspace().player().showExercise();
        QVERIFY(!isShownAsDone(17));
        m_lab->click("lessonBack");
        m_lab->click("lessonContinue");
        QVERIFY(isShownAsDone(17));

        QCOMPARE(m_lab->window.openLesson(3), QString());
        m_lab->workspace().player().showExercise();
        m_lab->click("exerciseSolve");
        QVERIFY(m_lab->runFor(30s));
        QCOMPARE(m_lab->text("lessonResult"), "Solution");
        QVERIFY(!isShownAsDone(4));

        QCOMPARE(m_lab->window.openLesson(m_lab->lessonCount() - 1), QString());
        m_lab->workspace().player().showExercise();
        m_lab->click("lessonNext");
        QVERIFY(m_lab->text("contentsSummary").startsWith("3 of "));
        QCOMPARE(m_lab->find<QPushButton>("contentsStart").text(), "Start lesson 2");
    }

    void listsALessonThatWasSavedAsUtf16() {
        const QTemporaryDir folder;
        QStringEncoder toUtf16(QStringEncoder::Utf16LE, QStringEncoder::Flag::WriteBom);
        const QByteArray bytes = toUtf16(QStringLiteral("# 节点\nnodes 3\n"));
        QCOMPARE(writeFile(folder.filePath("wide.demo"), bytes), QString());
        const LessonLibrary library(folder.path());
        QCOMPARE(QString::fromStdString(library.lessons().back().lesson.source),
                 QStringLiteral("# 节点\nnodes 3\n"));
    }

    void savedProgressSurvivesRenumbering() {
        const QTemporaryDir folder;
        QCoreApplication::setOrganizationName("swimscope");
        QSettings::setDefaultFormat(QSettings::IniFormat);
        QSettings::setPath(QSettings::IniFormat, QSettings::UserScope, folder.path());
        QCOMPARE(writeFile(folder.filePath("leave.demo"), "nodes 3"), QString());
        const std::size_t firstCustom = m_lab->library.lessons().size();
        LessonLibrary first(folder.path());
        LessonLibrary second(folder.path());
        first.markDone(2);
        second.markDone(firstCustom);
        QCOMPARE(QSettings().value("lab/doneLessons").toStringList(),
                 QStringList({"custom/leave", "probe"}));

        QCOMPARE(writeFile(folder.filePath("a.demo"), "nodes 4"), QString());
        const LessonLibrary later(folder.path());
        for (std::size_t i = 0; i < later.lessons().size(); ++i) {
            QCOMPARE(later.isDone(i), i == 2 || i == firstCustom + 1);
        }
    }

    void customLessonsAreListedAndReloaded() {
        const QTemporaryDir folder;
        QCOMPARE(writeFile(folder.filePath("mine.demo"), "nodes x"), QString());
        LessonLibrary library(folder.path());
        LabWindow window(library);
        const int index = m_lab->lessonCount();
        QCOMPARE(library.formatEntry(index), QStringLiteral("%1  mine").arg(index + 1));
        QVERIFY(window.openLesson(index).startsWith("line 1: "));
        QCOMPARE(writeFile(folder.filePath("mine.demo"), "title Mine\nnodes 3\ncaption : Hello"),
                 QString());
        QTRY_VERIFY(library.formatEntry(index).contains("Mine"));
        QCOMPARE(window.openLesson(index), QString());
    }
};

}  // namespace
}  // namespace swimscope::gui

using swimscope::gui::LessonTest;
SWIMSCOPE_GUI_TEST(LessonTest)
#include "lesson_test.moc"
