#include "gui/lab/panels/refresh_throttle.h"

#include <QtTest>

#include "gui/models/lab/lab_model.h"
#include "tests/gui/support/lab_frames.h"
#include "tests/gui/support/test_program.h"

namespace {

using swimscope::gui::LabModel;
using swimscope::gui::RefreshThrottle;
using swimscope::gui::test::labFrame;

std::shared_ptr<swimscope::sim::LabFrame> runningFrame() {
    auto frame = labFrame(3);
    frame->running = true;
    return frame;
}

class RefreshThrottleTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void throttlesWhileRunning() {
        LabModel model;
        int count = 0;
        RefreshThrottle throttle(model, [&count] { ++count; });
        for (int i = 0; i < 50; ++i) {
            model.setFrame(runningFrame());
        }
        QVERIFY2(count <= 3, "a burst of 50 frames must be throttled");
        const int before = count;
        QTRY_VERIFY_WITH_TIMEOUT(count > before, 60000);
    }

    void refreshesImmediatelyWhilePaused() {
        LabModel model;
        int count = 0;
        RefreshThrottle throttle(model, [&count] { ++count; });
        model.setFrame(labFrame(3));
        model.setFrame(labFrame(3));
        QCOMPARE(count, 2);
        model.select({2});
        QCOMPARE(count, 3);
    }

    void catchesUpAfterSuspension() {
        LabModel model;
        int count = 0;
        RefreshThrottle throttle(model, [&count] { ++count; });
        throttle.setSuspended(true);
        model.setFrame(runningFrame());
        QCOMPARE(count, 0);
        throttle.setSuspended(false);
        QCOMPARE(count, 1);
    }
};

}  // namespace

SWIMSCOPE_GUI_TEST(RefreshThrottleTest)
#include "refresh_throttle_test.moc"
