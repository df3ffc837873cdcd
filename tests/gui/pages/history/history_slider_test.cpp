#include "gui/pages/history/history_slider.h"

#include <QAccessible>
#include <QDateTimeEdit>
#include <QLabel>
#include <QPushButton>

#include "gui/pages/history/history_dialogs.h"
#include "tests/gui/support/history_builder.h"
#include "tests/gui/support/test_program.h"

using namespace swimscope::gui;
using namespace swimscope::gui::test;

class HistorySliderTest : public QObject {
    Q_OBJECT

    std::unique_ptr<HistoryModel> m_history;
    std::unique_ptr<HistorySlider> m_slider;

    QPoint grooveAt(int seconds) const {
        return {qRound(m_slider->timeToX(recordedAt(seconds))), m_slider->height() - 16};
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
        loadOutline(*m_history, {recordedRange(0, 100), recordedRange(5000, 5100)}, {finding});
        m_slider = std::make_unique<HistorySlider>(*m_history);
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

    void clickOnMarkRequestsFinding() {
        std::optional<swimscope::recording::WallTime> requested;
        connect(m_history.get(), &HistoryModel::findingRequested, m_slider.get(),
                [&](swimscope::recording::WallTime since) { requested = since; });
        QTest::mouseClick(m_slider.get(), Qt::LeftButton, {}, {grooveAt(30).x() + 2, 12});
        QVERIFY(requested == recordedAt(30));
    }

    void worksByKeyboard() {
        const QSignalSpy steps(m_slider.get(), &HistorySlider::stepRequested);
        QTest::keyClick(m_slider.get(), Qt::Key_PageUp);
        QTest::keyClick(m_slider.get(), Qt::Key_Right, Qt::ShiftModifier);
        QVERIFY(m_history->cursor() == recordedAt(5041));
        QTest::keyClick(m_slider.get(), Qt::Key_Home);
        QVERIFY(m_history->cursor() == recordedAt(0));
        QVERIFY(QAccessible::queryAccessibleInterface(m_slider.get())
                    ->text(QAccessible::Value)
                    .contains("2023"));
        QTest::keyClick(m_slider.get(), Qt::Key_Left);
        QCOMPARE(steps.value(0), QVariantList{false});
        QTest::keyClick(m_slider.get(), Qt::Key_End);
        QVERIFY(!m_history->cursor());
    }

    void exportDialogLimitsRangeAndMentionsPayloads() {
        swimscope::recording::RecordingInfo info = m_history->info();
        info.hasPayloads = true;
        ExportRecordingDialog dialog(info, recordedRange(-50, 9000));
        QVERIFY(dialog.range() == recordedRange(0, 5100));
        QVERIFY(dialog.findChild<QLabel*>("exportPayloads")->text().contains("can contain"));
        auto& from = *dialog.findChild<QDateTimeEdit*>("exportFrom");
        from.setDateTime(from.dateTime().addDays(1));
        QVERIFY(!dialog.findChild<QPushButton*>("historyAccept")->isEnabled());
    }
};

SWIMSCOPE_GUI_TEST(HistorySliderTest)
#include "history_slider_test.moc"
