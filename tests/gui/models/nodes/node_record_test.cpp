#include "gui/models/nodes/node_record.h"

#include <QtTest>

#include "tests/gui/support/test_program.h"

using swimscope::gui::NodeRecord;
namespace diagnosis = swimscope::diagnosis;

class NodeRecordTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void hasNoStatisticsBeforeFirstPing() {
        const NodeRecord record;
        QVERIFY(!record.lastRtt());
        QVERIFY(!record.lossPercent());
        QCOMPARE(summarizeRtt(record.rtt).samples, std::size_t(0));
    }

    void summarizesRttWithLostPings() {
        NodeRecord record;
        for (int i = 100; i >= 1; --i) {
            record.addSample({i, static_cast<double>(i)});
        }
        for (int i = 0; i < 25; ++i) {
            record.addSample({200, -1});
        }
        const auto summary = summarizeRtt(record.rtt);
        QCOMPARE(summary.samples, std::size_t(125));
        QCOMPARE(*summary.min, 1.0);
        QCOMPARE(*summary.median, 50.0);
        QCOMPARE(*summary.peak, 100.0);
    }

    void keepsLastRttAfterLostPing() {
        NodeRecord record;
        record.addSample({1, 0.5});
        record.addSample({2, 0.7});
        record.addSample({3, -1});
        QCOMPARE(record.lastRtt().value(), 0.7);
        QCOMPARE(record.currentRtt().value(), 0.7);
        for (int lost = 0; lost < 3; ++lost) {
            record.addSample({100 + lost, -1});
        }
        QCOMPARE(record.currentRtt(), std::nullopt);
        QCOMPARE(record.lastRtt().value(), 0.7);
    }

    void summarizesTotalLoss() {
        NodeRecord record;
        record.addSample({1, -1});
        QVERIFY(!summarizeRtt(record.rtt).median);
    }

    void dropsOldestSamplesAtLimit() {
        NodeRecord record;
        for (std::size_t i = 0; i < NodeRecord::kMaxRttSamples + 1; ++i) {
            record.addSample({static_cast<qint64>(i), 1});
        }
        for (std::size_t i = 0; i < NodeRecord::kMaxStateSpans + 1; ++i) {
            record.addStateSpan({static_cast<qint64>(i), {diagnosis::Verdict::Alive}, 0});
        }
        QCOMPARE(record.rtt.size(), NodeRecord::kMaxRttSamples);
        QCOMPARE(record.rtt.front().at, qint64(1));
        QCOMPARE(record.history.size(), NodeRecord::kMaxStateSpans);
        QCOMPARE(record.history.front().at, qint64(1));
    }
};

SWIMSCOPE_GUI_TEST(NodeRecordTest)
#include "node_record_test.moc"
