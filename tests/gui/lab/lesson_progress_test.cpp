#include "gui/lab/lessons/lesson_progress.h"

#include <QSignalSpy>
#include <QtTest>

#include "gui/widgets/style/theme.h"
#include "tests/gui/support/images.h"
#include "tests/gui/support/test_program.h"

namespace {

using swimscope::gui::LessonProgress;
using swimscope::gui::theme;
using swimscope::gui::test::countPixels;
using swimscope::gui::test::grabImage;

class LessonProgressTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void mouseAndKeysSelectSteps() {
        LessonProgress progress;
        progress.resize(progress.sizeHint());
        progress.setSteps(2, 4);
        QSignalSpy chosen(&progress, &LessonProgress::stepSelected);
        QTest::mouseClick(&progress, Qt::LeftButton, {}, QPoint(progress.width() - 2, 5));
        QTest::keyClick(&progress, Qt::Key_Right);
        QTest::keyClick(&progress, Qt::Key_Left);
        QCOMPARE(chosen.size(), 3);
        QCOMPARE(chosen[0][0].toInt(), 3);
        QCOMPARE(chosen[1][0].toInt(), 2);
        QCOMPARE(chosen[2][0].toInt(), 0);
    }

    void fillsWithProgress() {
        for (const int steps : {4, 40}) {
            LessonProgress progress;
            progress.resize(progress.sizeHint());
            progress.setSteps(steps / 4, steps);
            const int quarter = countPixels(grabImage(progress), theme().accent);
            progress.setSteps(steps, steps);
            QVERIFY(quarter > 0);
            QVERIFY(countPixels(grabImage(progress), theme().accent) > 3 * quarter);
        }
    }
};

}  // namespace

SWIMSCOPE_GUI_TEST(LessonProgressTest)
#include "lesson_progress_test.moc"
