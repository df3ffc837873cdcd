#include <QDir>
#include <QTemporaryDir>
#include <map>

#include "engine/monitor/recording/store/store_writer.h"
#include "engine/products/products.h"
#include "engine/programs/cli/output/status_text.h"
#include "engine/programs/service/metrics.h"
#include "gui/models/nodes/node_table_model.h"
#include "gui/pages/cluster/state_counts.h"
#include "tests/gui/support/test_program.h"
#include "tests/support/recorded_inputs.h"

/// Compares the node counts of all front ends on the recorded incidents.
class NodeCountsTest : public QObject {
    Q_OBJECT

    using Counts = std::map<QString, int>;
    using StatusRef = swimscope::diagnosis::ClusterStatusRef;

    /// Reads the nonzero counts from a text. `pattern` has the groups "count" and "state".
    static Counts readCounts(const QString& text, const char* pattern) {
        Counts counts;
        for (const QRegularExpressionMatch& match : QRegularExpression(pattern).globalMatch(text)) {
            if (const int count = match.captured("count").toInt(); count > 0) {
                counts[match.captured("state")] = count;
            }
        }
        return counts;
    }
    static Counts readProse(const QString& text) {
        return readCounts(
            text, R"((?<count>\d+) (marked )?(?<state>alive|suspect|dead|left|disputed|unknown))");
    }
    static Counts readMetrics(const StatusRef& status) {
        swimscope::service::ClusterState cluster;
        cluster.status = status;
        cluster.isSessionRunning = cluster.hasResponded = true;
        return readCounts(
            QString::fromStdString(swimscope::service::formatMetrics({}, {&cluster, 1})),
            R"re(swimscope_nodes\{.*verdict="(?<state>\w+)"\} (?<count>\d+))re");
    }
    /// The Timeline and the report draw these intervals.
    static Counts readLanes(const swimscope::recording::Summary& summary,
                            swimscope::base::WallTime time) {
        Counts counts;
        for (const swimscope::recording::NodeLane& lane : summary.nodes) {
            for (const swimscope::recording::StateInterval& interval : lane.intervals) {
                if (interval.time.contains(time)) {
                    ++counts[memberStateName(interval.state)];
                }
            }
        }
        return counts;
    }

private Q_SLOTS:
    void agreeInAllFrontEnds_data() {
        QTest::addColumn<QString>("path");
        const QDir folder(SWIMSCOPE_RESOURCES "/../tests/incidents");
        for (const QString& name : folder.entryList({"*.swimscope"})) {
            QTest::newRow(qPrintable(name)) << folder.filePath(name);
        }
    }

    void agreeInAllFrontEnds() {
        using namespace swimscope;
        using namespace std::chrono_literals;
        QFETCH(QString, path);
        diagnosis::Analyzer analyzer{products::all()};
        std::vector<StatusRef> statuses;
        QVERIFY(swimscope::test::analyzeRecordedInputs(
            path.toStdString(), analyzer,
            [&](const StatusRef& status) { statuses.push_back(status); }));

        const QTemporaryDir folder;
        const std::string file = folder.filePath("counts.swimscope").toStdString();
        const auto writer = *recording::StoreWriter::open(file, "test", false);
        gui::NodeTableModel nodes;
        const gui::StateCounts toolBar(nodes, nullptr);
        const base::WallTime start(1'800'000'000s);
        base::WallTime now = start;
        writer->beginSegment(start);
        std::map<base::WallTime, Counts> expectedLanes;
        for (const StatusRef& status : statuses) {
            now += 1s;
            writer->summarize(
                {0, status->at, now, events::SessionEvent(events::StatusEvaluated{status})});
            nodes.apply({events::FeedRecord{
                .instant = status->at, .wallTime = now, .value = events::StatusUpdate{status}}});
            if (status->connectionLostSince || status->members.empty()) {
                continue;
            }
            const Counts shown = readProse(toolBar.accessibleName());
            int total = 0;
            for (const auto& [state, count] : shown) {
                total += count;
            }
            QCOMPARE(total, nodes.rowCount());
            QCOMPARE(readProse(
                         QString::fromStdString(cli::membersText(*status, {})).section('\n', 0, 0)),
                     shown);
            QCOMPARE(readMetrics(status), shown);
            expectedLanes[now + 500ms] = shown;
        }
        QVERIFY(writer->commit(now + 1s));
        const auto summary = (*recording::StoreReader::open(file))->readSummary({start, now + 1s});
        QVERIFY(summary && !expectedLanes.empty());
        for (const auto& [time, shown] : expectedLanes) {
            QCOMPARE(readLanes(*summary, time), shown);
        }
    }
};

SWIMSCOPE_GUI_TEST(NodeCountsTest)
#include "node_counts_test.moc"
