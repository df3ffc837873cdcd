#include "gui/pages/cluster/cluster_summary_line.h"

#include "gui/models/nodes/node_table_model.h"
#include "gui/models/status/findings_model.h"
#include "tests/gui/support/event_builder.h"
#include "tests/gui/support/test_program.h"

using namespace swimscope;
using namespace swimscope::gui;
using namespace swimscope::gui::test;

class ClusterSummaryLineTest : public QObject {
    Q_OBJECT

    static QString readLine(EventBuilder& builder) {
        NodeTableModel nodes;
        FindingsModel findings;
        const auto records = builder.take();
        nodes.apply(records);
        findings.apply(records);
        ClusterSummaryLine line(nodes, findings);
        line.resize(800, 20);
        line.show();
        return line.text();
    }

private Q_SLOTS:
    void summarizesTheRttOfAliveNodes() {
        EventBuilder builder;
        builder.joined("a").joined("b").joined("c").joined("d");
        builder.probeAcked("a", 1).probeAcked("b", 7).probeAcked("c", 2).probeAcked("d", 9);
        QCOMPARE(readLine(builder.settlePings().died("d")), "RTT: median 2.0 ms, max 7.0 ms (b)");
    }

    void countsServersUnlessTheConnectionIsLost() {
        const auto status = std::make_shared<diagnosis::ClusterStatus>();
        diagnosis::PoolSummary& pool = status->pools.emplace_back();
        pool.hasServers = true;
        pool.expectedServers = 3;
        pool.aliveServers = 2;
        EventBuilder builder;
        QVERIFY(readLine(builder.add(events::StatusUpdated{status}))
                    .startsWith("Servers: 2 of 3 (quorum 2)"));
        status->connectionLostSince = builder.instant();
        QCOMPARE(readLine(builder.add(events::StatusUpdated{status})), QString());
    }
};

SWIMSCOPE_GUI_TEST(ClusterSummaryLineTest)
#include "cluster_summary_line_test.moc"
