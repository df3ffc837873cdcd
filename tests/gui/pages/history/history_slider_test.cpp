#include "gui/pages/history/history_slider.h"

#include <QAccessible>
#include <QAction>
#include <QDateTimeEdit>
#include <QLabel>
#include <QPushButton>

#include "engine/monitor/recording/timeline/wall_time_scale.h"
#include "gui/models/common/text_format.h"
#include "gui/models/common/wall_clock.h"
#include "gui/pages/history/history_bar.h"
#include "gui/pages/history/history_dialogs.h"
#include "tests/gui/support/history_builder.h"
#include "tests/gui/support/test_program.h"

using namespace swimscope::gui;
using namespace swimscope::gui::test;

class HistorySliderTest : public QObject {
    Q_OBJECT

    std::unique_ptr<HistoryModel> m_history;
    std::unique_ptr<TimeSlider> m_slider;
    QList<bool> m_steps;

    QPoint grooveAt(int seconds) const {
        const swimscope::recording::WallTimeScale scale(m_history->range(), 0, 1,
                                                        m_history->gaps());
        const double value = scale.toX(recordedAt(seconds)) * m_slider->maximum();
        return {qRound(m_slider->axis().toPixel(value)), m_slider->height() - 16};
    }
    bool isCursorNear(int seconds) const {
        return m_history->cursor() && std::chrono::abs(*m_history->cursor() - recordedAt(seconds)) <
                                          std::chrono::seconds(1);
    }

private Q_SLOTS:
    void init() {
        m_slider.reset();
        m_history = std::make_unique<HistoryModel>();
        swimscope::recording::FindingSpan finding;
        finding.time = recordedRange(30, 40);
        finding.detectedAt = recordedAt(33);
        loadOutline(*m_history, {recordedRange(0, 100), recordedRange(5000, 5100)}, {finding});
        m_slider.reset(
            makeHistorySlider(*m_history, [this](bool forward) { m_steps << forward; }, nullptr));
        m_slider->resize(600, 42);
    }

    void dragsContinuouslyAndGoesLiveAtTheEnd() {
        QTest::mousePress(m_slider.get(), Qt::LeftButton, {}, grooveAt(20));
        QVERIFY(isCursorNear(20));
        const QPoint later = grooveAt(5050);
        loadOutline(*m_history, {recordedRange(0, 100), recordedRange(5000, 5200)});
        QTest::mouseMove(m_slider.get(), later);
        QVERIFY2(isCursorNear(5050), "The scale must not change during a drag");
        QTest::mouseRelease(m_slider.get(), Qt::LeftButton, {}, {599, later.y()});
        QVERIFY(!m_history->cursor());
    }

    void followsTheRangeFromTheDialog() {
        openTimeRangeDialog(*m_history, m_slider.get());
        const auto enter = [this](const char* name, int second) {
            m_slider->findChild<QDateTimeEdit*>(name)->setDateTime(
                swimscope::gui::toDateTime(recordedAt(second)));
        };
        auto& apply = *m_slider->findChild<QPushButton*>("historyAccept");
        enter("rangeFrom", 20);
        enter("rangeUntil", 10);
        QVERIFY(!apply.isEnabled());
        enter("rangeUntil", 60);
        apply.click();
        QTest::keyClick(m_slider.get(), Qt::Key_Home);
        QVERIFY(isCursorNear(20));
        QTest::mouseClick(m_slider.get(), Qt::LeftButton, {}, {599, grooveAt(0).y()});
        QVERIFY(isCursorNear(61));
    }

    void clickOnMarkSeeksToFinding() {
        QTest::mouseClick(m_slider.get(), Qt::LeftButton, {}, {grooveAt(30).x() + 2, 12});
        QVERIFY(m_history->cursor() == recordedAt(33));
    }

    void worksByKeyboard() {
        QTest::keyClick(m_slider.get(), Qt::Key_PageUp);
        QTest::keyClick(m_slider.get(), Qt::Key_Right, Qt::ShiftModifier);
        QVERIFY(m_history->cursor() == recordedAt(5041));
        QTest::keyClick(m_slider.get(), Qt::Key_Home);
        QVERIFY(m_history->cursor() == recordedAt(0));
        QVERIFY(QAccessible::queryAccessibleInterface(m_slider.get())
                    ->text(QAccessible::Description)
                    .contains(TextFormat::shortTime(recordedAt(0))));
        QTest::keyClick(m_slider.get(), Qt::Key_Left);
        QCOMPARE(m_steps, QList<bool>{false});
        QTest::keyClick(m_slider.get(), Qt::Key_End);
        QVERIFY(!m_history->cursor());
    }

    void escapeCancelsDrag() {
        QTest::mousePress(m_slider.get(), Qt::LeftButton, {}, grooveAt(20));
        QTest::keyClick(m_slider.get(), Qt::Key_Escape);
        QTest::mouseRelease(m_slider.get(), Qt::LeftButton, {}, grooveAt(30));
        QVERIFY(!m_history->cursor());
    }

    void narrowBarKeepsTheSliderWide() {
        QAction action("Action");
        HistoryBar bar(*m_history, {&action, &action, &action, &action, &action});
        bar.show();
        for (const int width : {600, 1000}) {
            bar.resize(width, bar.height());
            QTRY_VERIFY(bar.findChild<TimeSlider*>()->width() >= 400);
        }
        QTRY_VERIFY(bar.findChild<TimeSlider*>()->width() < 800);
    }

    void exportDialogLimitsRangeAndMentionsPayloads() {
        swimscope::recording::RecordingInfo info = m_history->info();
        info.hasPayloads = true;
        ExportRecordingDialog dialog(info, recordedRange(-50, 9000), /*payloadCount=*/0);
        QVERIFY(dialog.range() == recordedRange(0, 5100));
        QVERIFY(dialog.findChild<QLabel*>("exportPayloads")->text().contains("can contain"));
        auto& from = *dialog.findChild<QDateTimeEdit*>("exportFrom");
        from.setDateTime(from.dateTime().addDays(1));
        QVERIFY(!dialog.findChild<QPushButton*>("historyAccept")->isEnabled());
    }
};

SWIMSCOPE_GUI_TEST(HistorySliderTest)
#include "history_slider_test.moc"
