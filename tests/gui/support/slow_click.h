#pragma once

#include <QTest>
#include <QWindow>

namespace swimscope::gui::test {

/// Clicks `count` times within the double-click interval. Unlike QTest::mouseDClick(), it processes
/// events after each press and each release, so the layout can change in between.
inline void clickSlowly(QWindow& window, QPoint point, int count) {
    for (int click = 0; click < count; ++click) {
        if (click > 0) {
            // QTest adds this interval after a release to prevent double clicks.
            QTest::lastMouseTimestamp -= QTest::mouseDoubleClickInterval;
        }
        QTest::mousePress(&window, Qt::LeftButton, {}, point);
        QCoreApplication::processEvents();
        QTest::mouseRelease(&window, Qt::LeftButton, {}, point);
    }
}

}  // namespace swimscope::gui::test
