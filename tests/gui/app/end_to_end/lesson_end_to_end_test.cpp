// Plays every step of every lesson in the main window at 1280x720.

#include <QLabel>
#include <QPushButton>
#include <QRegularExpression>
#include <QtTest>

#include "gui/bridge/lesson_library.h"
#include "gui/lab/lessons/lesson_handout.h"
#include "gui/lab/lessons/lesson_picture.h"
#include "gui/models/lab/lab_model.h"
#include "tests/gui/support/test_program.h"
#include "tests/gui/support/window_fixture.h"

namespace {

using swimscope::gui::kLessonCanvas;
using swimscope::gui::LabModel;
using swimscope::gui::LessonHandout;
using swimscope::gui::LessonLibrary;
using swimscope::gui::LessonPicture;
using swimscope::gui::PaintedLabel;
using swimscope::gui::test::kTimeoutMs;
using swimscope::gui::test::WindowFixture;
namespace base = swimscope::base;
namespace sim = swimscope::sim;

class LessonEndToEndTest : public QObject {
    Q_OBJECT

    static constexpr QSize kScreen{1280, 720};
    std::unique_ptr<WindowFixture> m_fixture;

    LabModel& lab() { return m_fixture->bridge->lab(); }
    LessonPicture& picture() { return m_fixture->find<LessonPicture>("lessonPicture"); }
    QString caption() { return m_fixture->find<QLabel>("lessonCaption").text(); }
    void click(const char* button) {
        QTest::mouseClick(&m_fixture->find<QPushButton>(button), Qt::LeftButton);
    }

    void openLesson(int number) {
        const auto before = lab().frame().script;
        m_fixture->action(("actionLesson" + QByteArray::number(number)).constData()).trigger();
        QTRY_VERIFY_WITH_TIMEOUT(lab().frame().script && lab().frame().script != before,
                                 kTimeoutMs);
        QTRY_VERIFY_WITH_TIMEOUT(picture().isVisible(), kTimeoutMs);
    }

    /// Checks that the labels and buttons of a panel are entirely on screen.
    void checkPanel(const char* name) {
        QCoreApplication::sendPostedEvents();
        QCoreApplication::processEvents();
        QCOMPARE(m_fixture->window->size(), kScreen);
        QWidget& panel = m_fixture->find<QWidget>(name);
        QVERIFY(panel.isVisible());
        for (const QWidget* part : panel.findChildren<QWidget*>()) {
            const bool fits = part->hasHeightForWidth()
                                  ? part->heightForWidth(part->width()) <= part->height()
                                  : part->sizeHint().width() <= part->width();
            QVERIFY2(!part->isVisible() || (fits && part->visibleRegion() == part->rect()),
                     qPrintable(part->objectName() + " at: " + caption()));
        }
    }

    /// Plays the animation frame by frame, and checks that a reply follows its request.
    void playAnimation(const sim::LessonStep& step) {
        auto& animation = *picture().findChild<QVariantAnimation*>();
        const auto* moment = std::get_if<sim::PacketMoment>(&step.moment);
        base::Instant before{};
        for (int ms = 0; moment && moment->isReply && ms < animation.duration(); ms += 200) {
            animation.setCurrentTime(ms);
            picture().grab();
            QVERIFY(picture().paintedTime() > before);
            before = picture().paintedTime();
            QCOMPARE(before >= step.scene.focus->sent, ms >= animation.duration() / 2);
        }
        animation.stop();
        picture().grab();
    }

    void checkPicture() {
        QVERIFY2(2 * picture().height() > kScreen.height(), qPrintable(caption()));
        const QList<PaintedLabel>& labels = picture().paintedLabels();
        QStringList texts;
        for (const PaintedLabel& label : labels) {
            texts << label.text;
            QVERIFY2(QRectF({}, kLessonCanvas).contains(label.rect),
                     qPrintable(label.text + " is clipped at: " + caption()));
            for (const PaintedLabel& other : labels) {
                QVERIFY2(&other == &label || !other.rect.intersects(label.rect),
                         qPrintable(other.text + " covers " + label.text + " at: " + caption()));
            }
        }
        for (const auto& name :
             QRegularExpression(QStringLiteral("\\bn\\d+\\b")).globalMatch(caption())) {
            QVERIFY2(texts.contains(name.captured()),
                     qPrintable(name.captured() + " has no label at: " + caption()));
        }
    }

private Q_SLOTS:
    void init() { m_fixture = std::make_unique<WindowFixture>(); }
    void cleanup() { m_fixture.reset(); }

    void everyStepFitsAndLabelsItsNodes_data() {
        QTest::addColumn<QString>("language");
        QTest::addColumn<bool>("isProjector");
        QTest::newRow("English") << "en" << false;
        QTest::newRow("English, projector") << "en" << true;
        QTest::newRow("Chinese") << "zh_CN" << false;
        QTest::newRow("Chinese, projector") << "zh_CN" << true;
    }
    void everyStepFitsAndLabelsItsNodes() {
        QFETCH(QString, language);
        QFETCH(bool, isProjector);
        m_fixture->restartIn(language);
        openLesson(1);
        if (isProjector) {
            m_fixture->action("actionProjector").trigger();
        }
        m_fixture->window->showNormal();
        m_fixture->window->setFixedSize(kScreen);
        const auto count = static_cast<int>(LessonLibrary(QString()).lessons().size());
        for (int number = 1; number <= count; ++number) {
            openLesson(number);
            const auto script = lab().frame().script;
            for (const sim::LessonStep& step : script->steps) {
                QCOMPARE(caption().toStdString(), step.text.at(language == "en" ? "" : "zh_CN"));
                playAnimation(step);
                checkPanel("lessonFooter");
                checkPicture();
                if (!step.choices.empty()) {
                    click("lessonChoice0");
                    checkPanel("lessonFooter");
                    checkPicture();
                }
                click("lessonContinue");
            }
            m_fixture->find<QPushButton>("exerciseHint").setChecked(true);
            checkPanel("exerciseBar");
        }
        if (isProjector) {
            m_fixture->action("actionProjector").trigger();
        }
    }

    void pageKeysActAtOnce() {
        openLesson(1);
        m_fixture->window->activateWindow();
        QVERIFY(QTest::qWaitForWindowActive(&*m_fixture->window));
        const QString first = caption();
        QTest::keyClick(&picture(), Qt::Key_PageDown);
        QVERIFY(caption() != first);
        QTest::keyClick(&picture(), Qt::Key_PageUp);
        QCOMPARE(caption(), first);
        for (int presses = 0; presses < 30 && picture().isVisible(); ++presses) {
            QTest::keyClick(&picture(), Qt::Key_PageDown);
        }
        QVERIFY(!picture().isVisible());
        QTest::keyClick(&*m_fixture->window, Qt::Key_PageUp);
        QVERIFY(picture().isVisible());
    }

    void solutionReplacesAFailedAttempt() {
        openLesson(8);
        for (int clicks = 0; clicks < 30 && picture().isVisible(); ++clicks) {
            click("lessonContinue");
        }
        QTRY_VERIFY_WITH_TIMEOUT(lab().frame().now > base::Instant(lab().frame().script->duration),
                                 kTimeoutMs);
        lab().requestFault(sim::Kill{2});
        QTRY_VERIFY_WITH_TIMEOUT(lab().node(2)->truth == sim::HostStatus::Killed, kTimeoutMs);
        click("exerciseSolve");
        QTRY_VERIFY_WITH_TIMEOUT(m_fixture->find<QLabel>("exerciseResult").isVisible(), kTimeoutMs);
    }

    void handoutIsSelfContainedAndEscapesItsText() {
        openLesson(2);
        sim::Script script = *lab().frame().script;
        script.steps[0].text[""] = "<script>%1";
        const QString html = LessonHandout::toHtml(script);
        QCOMPARE(html.count("src="), std::ssize(script.steps));
        QCOMPARE(html.count("src=\"data:image/png;base64,iVBOR"), std::ssize(script.steps));
        QVERIFY(html.contains("&lt;script&gt;%1") &&
                html.contains("</summary><b>A ping gets no ack"));
    }
};

}  // namespace

SWIMSCOPE_GUI_TEST(LessonEndToEndTest)
#include "lesson_end_to_end_test.moc"
