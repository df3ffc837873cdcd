#include "gui/models/history/history_model.h"

#include <QSignalSpy>

#include "engine/monitor/recording/timeline/wall_time_scale.h"
#include "gui/models/history/history_player.h"
#include "tests/gui/support/history_builder.h"
#include "tests/gui/support/test_program.h"

using namespace swimscope::gui;
using namespace swimscope::gui::test;

class HistoryModelTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void ignoresSeekWithoutRecording() {
        HistoryModel history;
        history.seek(recordedAt(5));
        QVERIFY(!history.isAvailable());
        QVERIFY(!history.cursor());
    }

    void clampsCursorToRecording() {
        HistoryModel history;
        loadOutline(history, {recordedRange(0, 600)});
        const QSignalSpy moved(&history, &HistoryModel::cursorChanged);
        history.seek(recordedAt(-5));
        QVERIFY(history.cursor() == recordedAt(0));
        history.seek(recordedAt(700));
        history.seek(recordedAt(800));
        QVERIFY(history.cursor() == recordedAt(600));
        QCOMPARE(moved.count(), 2);
        history.clear();
        QVERIFY(!history.cursor());
        QCOMPARE(moved.count(), 3);
    }

    void rangeFollowsEndUntilCursorLeavesIt() {
        HistoryModel history;
        loadOutline(history, {recordedRange(0, 3600)});
        QVERIFY(history.range() == recordedRange(0, 3600));
        history.setRangeLength(std::chrono::minutes(5));
        loadOutline(history, {recordedRange(0, 4000)});
        QVERIFY(history.range() == recordedRange(3700, 4000));
        history.seek(recordedAt(1000));
        loadOutline(history, {recordedRange(0, 5000)});
        QVERIFY(history.range() == recordedRange(850, 1150));
        history.goLive();
        QVERIFY(!history.cursor());
        QVERIFY(history.range() == recordedRange(4700, 5000));
    }

    void keepsRangeDuringReplay_data() {
        QTest::addColumn<int>("seconds");
        QTest::addColumn<int>("start");
        QTest::newRow("fit") << 0 << 0;
        QTest::newRow("5 min") << 300 << 300;
    }

    void keepsRangeDuringReplay() {
        QFETCH(int, seconds);
        QFETCH(int, start);
        HistoryModel history;
        loadOutline(history, {recordedRange(0, 600)});
        history.setRangeLength(std::chrono::seconds(seconds));
        history.seek(recordedAt(400));
        loadOutline(history, {recordedRange(0, 2000)});
        history.seek(recordedAt(450));
        QVERIFY(history.range() == recordedRange(start, 600));

        const QSignalSpy moved(&history, &HistoryModel::selectionChanged);
        history.seek(recordedAt(1900));
        QVERIFY(history.range().contains(recordedAt(1900)));
        QCOMPARE(moved.count(), 1);
        loadOutline(history, {recordedRange(0, 3000)});
        QVERIFY(history.range().until == recordedAt(2000));
        history.goLive();
        QVERIFY(history.range().until == recordedAt(3000));
        QCOMPARE(moved.count(), 2);
    }

    void fitCoversADayOfObservedTime() {
        HistoryModel history;
        loadOutline(history, {recordedRange(0, 86'400), recordedRange(300'000, 300'600)});
        QVERIFY(history.range() == recordedRange(600, 300'600));
        history.setRange(recordedRange(100, 200));
        history.goLive();
        QVERIFY(history.range() == recordedRange(600, 300'600));
    }

    void zoomHasMinimumLength() {
        HistoryModel history;
        loadOutline(history, {recordedRange(0, 3600)});
        history.setRange(recordedRange(100, 101));
        QVERIFY(history.range() == recordedRange(91, 101));
    }

    void fileAlwaysHasCursor() {
        HistoryModel history;
        history.setSource(HistoryModel::Source::File);
        loadOutline(history, {recordedRange(0, 600)});
        QVERIFY(history.cursor() == recordedAt(600));
        history.seek(recordedAt(10));
        history.goLive();
        QVERIFY(history.cursor() == recordedAt(600));
    }

    void playerAppliesSpeedSkipsGapsAndGoesLive() {
        HistoryModel history;
        loadOutline(history, {recordedRange(0, 100), recordedRange(9000, 9100)});
        HistoryPlayer player(history);
        player.play();
        QVERIFY(history.cursor() == recordedAt(0));
        player.setSpeed(10);
        player.advance(std::chrono::seconds(6));
        QVERIFY(history.cursor() == recordedAt(60));
        player.advance(std::chrono::seconds(6));
        QVERIFY(history.cursor() == recordedAt(9000));
        QVERIFY(player.isPlaying());
        player.advance(std::chrono::seconds(11));
        QVERIFY(!history.cursor());
        QVERIFY(!player.isPlaying());
    }

    void scaleShortensLongGaps() {
        const swimscope::recording::WallTimeScale scale(recordedRange(0, 86'600), 0, 1,
                                                        {recordedRange(100, 86'500)});
        QVERIFY(scale.toX(recordedAt(100)) > 0.45);
        QVERIFY(scale.toX(recordedAt(86'500)) > scale.toX(recordedAt(100)) + 0.02);
        for (const int second : {0, 50, 100, 40'000, 86'550, 86'600}) {
            QVERIFY(scale.toTime(scale.toX(recordedAt(second))) == recordedAt(second));
        }
        QVERIFY(scale.toTime(-1) == recordedAt(0));
        QVERIFY(scale.toTime(2) == recordedAt(86'600));
    }

    void scaleAcceptsSingleInstant() {
        const swimscope::recording::WallTimeScale scale(recordedRange(5, 5));
        QCOMPARE(scale.toX(recordedAt(5)), 1.0);
        QVERIFY(scale.toTime(0.5) == recordedAt(5));
    }

    void fitStartsWithTheSession() {
        HistoryModel history;
        loadOutline(history, {recordedRange(0, 4)});
        QVERIFY(history.range() == recordedRange(0, 4));
    }
};

SWIMSCOPE_GUI_TEST(HistoryModelTest)
#include "history_model_test.moc"
