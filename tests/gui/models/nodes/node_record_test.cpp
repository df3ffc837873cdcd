#include "gui/models/nodes/node_record.h"

#include <QtTest>

#include "tests/gui/support/node_record_builder.h"
#include "tests/gui/support/test_program.h"
#include "tests/gui/support/times.h"

using swimscope::gui::NodeRecord;
using swimscope::gui::test::makeNodeRecord;
namespace diagnosis = swimscope::diagnosis;

class NodeRecordTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void hasNoStatisticsBeforeFirstPing() {
        const NodeRecord record = makeNodeRecord();
        QVERIFY(!record.lastRtt());
        QVERIFY(!record.lossPercent());
        QCOMPARE(summarizeRtt(record.rtt).samples, std::size_t(0));
    }

    void summarizesRttWithLostPings() {
        NodeRecord record = makeNodeRecord();
        for (int i = 100; i >= 1; --i) {
            record.addSample({unixTime(i * 1ms), i * 1ms});
        }
        for (int i = 0; i < 25; ++i) {
            record.addSample({unixTime(200ms), std::nullopt});
        }
        const auto summary = summarizeRtt(record.rtt);
        QCOMPARE(summary.samples, std::size_t(125));
        QCOMPARE(*summary.min, 1ms);
        QCOMPARE(*summary.median, 50ms);
        QCOMPARE(*summary.peak, 100ms);
    }

    void keepsLastRttAfterLostPing() {
        NodeRecord record = makeNodeRecord();
        record.addSample({unixTime(1ms), 500us});
        record.addSample({unixTime(2ms), 700us});
        record.addSample({unixTime(3ms), std::nullopt});
        QCOMPARE(record.lastRtt().value(), 700us);
        QCOMPARE(record.currentRtt().value(), 700us);
        for (int lost = 0; lost < 3; ++lost) {
            record.addSample({unixTime(100ms + lost * 1ms), std::nullopt});
        }
        QCOMPARE(record.currentRtt(), std::nullopt);
        QCOMPARE(record.lastRtt().value(), 700us);
    }

    void summarizesTotalLoss() {
        NodeRecord record = makeNodeRecord();
        record.addSample({unixTime(1ms), std::nullopt});
        QVERIFY(!summarizeRtt(record.rtt).median);
    }

    void dropsOldestSamplesAtLimit() {
        NodeRecord record = makeNodeRecord();
        for (std::size_t i = 0; i < NodeRecord::kMaxRttSamples + 1; ++i) {
            record.addSample({unixTime(std::chrono::milliseconds(i)), 1ms});
        }
        for (std::size_t i = 0; i < NodeRecord::kMaxStateSpans + 1; ++i) {
            record.addStateSpan(
                {unixTime(std::chrono::milliseconds(i)), {diagnosis::Verdict::Alive}, 0});
        }
        QCOMPARE(record.rtt.size(), NodeRecord::kMaxRttSamples);
        QCOMPARE(record.rtt.front().at, unixTime(1ms));
        QCOMPARE(record.history.size(), NodeRecord::kMaxStateSpans);
        QCOMPARE(record.history.front().at, unixTime(1ms));
    }
};

SWIMSCOPE_GUI_TEST(NodeRecordTest)
#include "node_record_test.moc"
