// Plays each lesson in Chinese, from the welcome screen to the end.

#include <QCheckBox>
#include <QComboBox>
#include <QLabel>
#include <QPushButton>
#include <QRadioButton>
#include <QtTest>
#include <tuple>

#include "gui/bridge/lesson_library.h"
#include "gui/models/lab/lab_model.h"
#include "tests/gui/support/test_program.h"
#include "tests/gui/support/window_fixture.h"

namespace {

using swimscope::gui::LabModel;
using swimscope::gui::LessonLibrary;
using swimscope::gui::test::kTimeoutMs;
using swimscope::gui::test::WindowFixture;
namespace base = swimscope::base;
namespace sim = swimscope::sim;

class LessonEndToEndTest : public QObject {
    Q_OBJECT

    std::unique_ptr<WindowFixture> m_fixture;

    LabModel& lab() { return m_fixture->bridge->lab(); }
    QString text(const char* label) { return m_fixture->find<QLabel>(label).text(); }
    /// A running frame can be past the end just before the lesson seeks back to a question.
    bool isFinished() {
        const sim::LabFrame& frame = lab().frame();
        return !frame.running && !frame.seekProgress &&
               frame.now >= base::Instant(frame.script->duration);
    }
    static bool isChinese(const QString& string) {
        return std::any_of(string.begin(), string.end(),
                           [](QChar letter) { return letter.script() == QChar::Script_Han; });
    }
    /// Returns the index of the correct choice for the current question.
    int correctChoice() {
        for (const sim::ScriptEntry& entry : lab().frame().script->entries) {
            const auto* question = std::get_if<sim::Prediction>(&entry.content);
            if (question != nullptr &&
                QString::fromStdString(question->text.at("zh_CN")) == text("lessonQuestion")) {
                const auto right = std::find_if(
                    question->choices.begin(), question->choices.end(),
                    [](const sim::Prediction::Choice& choice) { return choice.correct; });
                return static_cast<int>(right - question->choices.begin());
            }
        }
        return -1;
    }
    int questionCount() {
        const auto& entries = lab().frame().script->entries;
        return static_cast<int>(
            std::count_if(entries.begin(), entries.end(), [](const sim::ScriptEntry& entry) {
                return std::holds_alternative<sim::Prediction>(entry.content);
            }));
    }
    void answerCorrectly() {
        const int right = correctChoice();
        QVERIFY2(right >= 0, qPrintable(text("lessonQuestion")));
        const auto name = QStringLiteral("lessonChoice%1").arg(right).toLatin1();
        auto& choice = m_fixture->find<QRadioButton>(name.constData());
        QVERIFY(isChinese(choice.accessibleName()));
        QTest::mouseClick(&choice, Qt::LeftButton, {}, QPoint(8, choice.height() / 2));
        QTest::mouseClick(&m_fixture->find<QPushButton>("lessonPlayOn"), Qt::LeftButton);
    }

private Q_SLOTS:
    void init() {
        m_fixture = std::make_unique<WindowFixture>();
        m_fixture->restartIn(QStringLiteral("zh_CN"));
    }
    void cleanup() { m_fixture.reset(); }

    void translatesTitleAndCaption() {
        const auto lesson = [this] { return &m_fixture->find<QPushButton>("lesson1"); };
        QTRY_VERIFY_WITH_TIMEOUT(isChinese(lesson()->text()), kTimeoutMs);
        QTest::mouseClick(lesson(), Qt::LeftButton);
        QTRY_VERIFY_WITH_TIMEOUT(lab().hasNodes(), kTimeoutMs);
        const auto titles = [this] {
            return m_fixture->window->windowTitle() +
                   m_fixture->find<QPushButton>("clusterButton").text();
        };
        QVERIFY(isChinese(titles()));
        QVERIFY(isChinese(text("memberViewsCaption")));
        QCOMPARE(text("memberViewsCaption"), text("lessonCaption"));
    }

    void playsToEndInChinese_data() {
        QTest::addColumn<int>("number");
        const auto lessons = static_cast<int>(LessonLibrary(QString()).lessons().size());
        QVERIFY(lessons > 0);
        for (int number = 1; number <= lessons; ++number) {
            QTest::addRow("lesson %d", number) << number;
        }
    }
    void playsToEndInChinese() {
        QFETCH(int, number);
        const QByteArray name = "lesson" + QByteArray::number(number);
        const auto lesson = [&] { return &m_fixture->find<QPushButton>(name.constData()); };
        QTRY_VERIFY_WITH_TIMEOUT(isChinese(lesson()->text()), kTimeoutMs);
        QTest::mouseClick(lesson(), Qt::LeftButton);
        QTRY_VERIFY_WITH_TIMEOUT(lab().hasNodes(), kTimeoutMs);
        m_fixture->find<QCheckBox>("lessonAutoPlay").setChecked(true);
        auto& speed = m_fixture->find<QComboBox>("labSpeed");
        speed.setCurrentIndex(speed.count() - 1);
        Q_EMIT speed.activated(speed.currentIndex());
        int answered = 0;
        auto& continueButton = m_fixture->find<QPushButton>("lessonPlayOn");
        QSet<QString> captions;
        connect(&lab(), &LabModel::frameChanged, this, [&] { captions << text("lessonCaption"); });
        const auto isWaiting = [&] { return !lab().frame().running && continueButton.isVisible(); };
        while (!isFinished()) {
            QTRY_VERIFY_WITH_TIMEOUT(isFinished() || isWaiting(), kTimeoutMs);
            if (!isFinished()) {
                const bool showsExplanation = m_fixture->find<QLabel>("lessonBecause").isVisible();
                // At high speed, the lab may pause at the next question before the test observes
                // that it resumed. Detect progress by comparing the time and the displayed question
                // instead.
                const auto progress = [this] {
                    return std::make_tuple(lab().frame().now, text("lessonQuestion"),
                                           m_fixture->find<QLabel>("lessonBecause").isVisible());
                };
                const auto before = progress();
                if (showsExplanation) {
                    QVERIFY(isChinese(text("lessonBecause")));
                    QTest::mouseClick(&continueButton, Qt::LeftButton);
                } else {
                    answerCorrectly();
                    ++answered;
                }
                QTRY_VERIFY_WITH_TIMEOUT(
                    lab().frame().running || isFinished() || progress() != before, kTimeoutMs);
            }
        }
        lab().disconnect(this);
        QCOMPARE(answered, questionCount());
        QVERIFY(!captions.isEmpty());
        for (const QString& caption : captions) {
            QVERIFY2(caption.isEmpty() || isChinese(caption), qPrintable(caption));
        }
        QVERIFY2(lab().frame().problems.empty(), qPrintable(text("lessonProblems")));
        QVERIFY(isChinese(text("decisionHeadline")));
        QVERIFY(isChinese(m_fixture->bannerMessage().title));
    }
};

}  // namespace

SWIMSCOPE_GUI_TEST(LessonEndToEndTest)
#include "lesson_end_to_end_test.moc"
