#include <QLabel>

#include "gui/models/nodes/node_table_model.h"
#include "gui/pages/nodes/node_details_view.h"
#include "gui/pages/nodes/round_trip_section.h"
#include "gui/widgets/charts/time_series_chart.h"
#include "tests/gui/support/event_builder.h"
#include "tests/gui/support/images.h"
#include "tests/gui/support/node_record_builder.h"
#include "tests/gui/support/summary_builder.h"
#include "tests/gui/support/test_program.h"
#include "tests/gui/support/times.h"

using namespace swimscope::gui;
using swimscope::gui::test::makeNodeRecord;
using namespace swimscope::gui::test;

class NodeDetailsHistoryTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase() { QLocale::setDefault(QLocale(QLocale::English, QLocale::UnitedStates)); }

    void showsTheRecordingInTheSharedRange() {
        NodeTableModel nodes;
        HistoryModel history;
        NodeDetailsView view(nodes);
        view.setHistory(history);
        view.show();
        nodes.apply(EventBuilder().started("local").joined("local").joined("n1").take());
        view.setNode("n1");
        QCOMPARE(history.focusedNode(), "n1");
        const auto* bar = view.findChild<QWidget*>("stateStrip");
        const auto* numbers = view.findChild<QLabel*>("rttNumbers");
        QVERIFY(bar->accessibleDescription().contains("incarnation"));

        SummaryBuilder builder;
        builder.node("n1").state("n1", swimscope::diagnosis::MemberState::Dead, 100, 200);
        builder.rtt(0, 10, 5000, 9000).rtt(400, 410, 1000, 2000).load(history);
        QVERIFY(bar->accessibleDescription().contains("dead"));
        QVERIFY2(numbers->text().contains("peak 9.0 ms"), qPrintable(numbers->text()));
        history.setRangeLength(std::chrono::minutes(5));
        QVERIFY(!bar->accessibleDescription().contains("dead"));
        QVERIFY2(numbers->text().contains("peak 2.0 ms"), qPrintable(numbers->text()));
    }

    void tableFiguresAndAxisAgree() {
        NodeTableModel nodes;
        HistoryModel history;
        NodeDetailsView view(nodes);
        view.setHistory(history);
        view.show();
        EventBuilder events;
        nodes.apply(events.started("local").joined("local").joined("n1").take());
        view.setNode("n1");
        const auto* numbers = view.findChild<QLabel*>("rttNumbers");
        const auto* chart = view.findChild<TimeSeriesChart*>("rttChart");
        SummaryBuilder().node("n1").rtt(0, 10, 200, 22940).load(history);
        QVERIFY2(numbers->text().contains("peak 22.9 ms"), qPrintable(numbers->text()));
        QVERIFY(chart->valueAxis().to >= 22.94);

        // This ping is later than the end of the recording.
        events.after((SummaryBuilder::at(601) - events.now()) / 1ms);
        nodes.apply(events.probeAcked("n1", 61.5).take());
        view.tick(events.now());
        QCOMPARE(nodes.index(nodes.findRow("n1"), NodeTableModel::Rtt).data(), "61.5 ms");
        QVERIFY2(numbers->text().contains("peak 61.5 ms"), qPrintable(numbers->text()));
        QVERIFY(chart->valueAxis().to >= 61.5);
    }

    void drawsNoLineAcrossAPauseOfThePings() {
        const auto countLinePixelsInMiddle = [](std::initializer_list<int> seconds) {
            NodeRecord record = makeNodeRecord();
            for (const int second : seconds) {
                record.rtt.push_back({unixTime(second * 1s), 1ms + second * 10us});
            }
            RoundTripSection section;
            section.resize(300, 200);
            section.showNode(record, std::nullopt, unixTime(300s));
            const QImage image = grabImage(*section.findChild<TimeSeriesChart*>());
            return countPixels(image.copy(120, 0, 80, image.height()), theme().series1);
        };
        QVERIFY(countLinePixelsInMiddle({0, 60, 120, 180, 240, 300}) > 0);
        QCOMPARE(countLinePixelsInMiddle({0, 5, 10, 290, 295, 300}), 0);
    }

    void reportsUnansweredPingsInsteadOfEmptyStatistics() {
        RoundTripSection section;
        NodeRecord record = makeNodeRecord();
        record.rtt = {{unixTime(1s), std::nullopt}, {unixTime(2s), std::nullopt}};
        section.showNode(record, std::nullopt, unixTime(3000ms));
        QVERIFY(section.findChild<QLabel*>("rttNumbers")->text().startsWith("No response"));
    }
};

SWIMSCOPE_GUI_TEST(NodeDetailsHistoryTest)
#include "node_details_history_test.moc"
