#include "gui/models/nodes/node_text.h"

#include <QtTest>

#include "gui/models/common/text_format.h"
#include "gui/models/nodes/node_columns.h"
#include "tests/gui/support/node_record_builder.h"
#include "tests/gui/support/test_program.h"
#include "tests/gui/support/times.h"

using namespace swimscope::gui;
using swimscope::gui::test::makeNodeRecord;
namespace base = swimscope::base;
namespace diagnosis = swimscope::diagnosis;

class NodeTextTest : public QObject {
    Q_OBJECT

    static NodeRecord makeWebNode(diagnosis::NodeEvaluation evaluation = {}) {
        evaluation.incarnation = 14;
        NodeRecord record =
            makeNodeRecord({"web-07", {base::IpAddress::v4(10, 0, 1, 17), 7946}}, evaluation);
        record.since = unixTime(1000ms);
        return record;
    }
    static QString cellText(const NodeRecord& record, int column) {
        return nodeCellData(record, column, Qt::DisplayRole, unixTime(4200ms)).toString();
    }

private Q_SLOTS:
    void initTestCase() { QLocale::setDefault(QLocale(QLocale::English, QLocale::UnitedStates)); }

    void showsLiveNode() {
        NodeRecord record = makeWebNode();
        record.addSample({unixTime(1ms), 840us});
        swimscope::diagnosis::NodeEvaluation status;
        status.lossRate = 0;
        record.status = makeWebNode(status).status;
        record.tags = {{"role", "web"}};
        QCOMPARE(cellText(record, NodeTableModel::StateColumn), QStringLiteral("alive"));
        QCOMPARE(cellText(record, NodeTableModel::Name), QStringLiteral("web-07"));
        QCOMPARE(cellText(record, NodeTableModel::Address), QStringLiteral("10.0.1.17:7946"));
        QCOMPARE(cellText(record, NodeTableModel::Rtt), QStringLiteral("0.8 ms"));
        QCOMPARE(cellText(record, NodeTableModel::Loss), QStringLiteral("0"));
        QCOMPARE(cellText(record, NodeTableModel::TimeInState), QStringLiteral("3.2 s"));
        QCOMPARE(cellText(record, NodeTableModel::Incarnation), QStringLiteral("14"));
        QCOMPARE(cellText(record, NodeTableModel::Tags), QStringLiteral("role=web"));
    }

    void showsNoRttWhenUnavailable() {
        NodeRecord record = makeWebNode();
        QCOMPARE(cellText(record, NodeTableModel::Rtt), QStringLiteral("–"));
        QCOMPARE(cellText(record, NodeTableModel::Loss), QStringLiteral("–"));
        record.addSample({unixTime(1ms), 800us});
        swimscope::gui::test::setVerdict(record, {diagnosis::Verdict::Dead});
        QCOMPARE(cellText(record, NodeTableModel::Rtt), TextFormat::placeholder());
        QCOMPARE(cellText(record, NodeTableModel::Loss), QStringLiteral("100"));
        swimscope::gui::test::setVerdict(record, {diagnosis::Verdict::Left});
        QCOMPARE(cellText(record, NodeTableModel::Rtt), QStringLiteral("–"));
        swimscope::gui::test::setVerdict(record, {diagnosis::Verdict::Alive});
        record.isLocal = true;
        QCOMPARE(cellText(record, NodeTableModel::Rtt), QStringLiteral("–"));
    }

    void showsConsulMemberColumns() {
        NodeRecord record = makeWebNode();
        QCOMPARE(cellText(record, NodeTableModel::Build), QString());
        diagnosis::NodeEvaluation status;
        swimscope::app_protocols::MemberRole role;
        role.product = "Consul";
        role.role = "server";
        role.datacenter = "dc1";
        role.segment = "eu";
        role.version = "1.17.2";
        status.role = role;
        status.flapCount = 3;
        record.status = makeWebNode(status).status;
        QCOMPARE(cellText(record, NodeTableModel::Type), QStringLiteral("server"));
        QCOMPARE(cellText(record, NodeTableModel::Build), QStringLiteral("1.17.2"));
        QCOMPARE(cellText(record, NodeTableModel::Datacenter), QStringLiteral("dc1"));
        QCOMPARE(cellText(record, NodeTableModel::Segment), QStringLiteral("eu"));
        QCOMPARE(cellText(record, NodeTableModel::Flaps), QStringLiteral("3"));
    }

    void disputedOverridesVerdict() {
        NodeRecord record = makeWebNode();
        swimscope::gui::test::setVerdict(record, {diagnosis::Verdict::Dead, /*disputed=*/true});
        QCOMPARE(cellText(record, NodeTableModel::StateColumn), QStringLiteral("disputed"));
    }

    void showsNonTagMetadata() {
        const auto tagsCell = [](const base::Bytes& meta) {
            return cellText(makeNodeRecord({.name = "web-07", .meta = meta}), NodeTableModel::Tags);
        };
        QCOMPARE(tagsCell(base::toBytes("just text")), QStringLiteral("just text"));
        QCOMPARE(tagsCell({0x00, 0xff}), QStringLiteral("00 ff"));
        QCOMPARE(tagsCell({0xff, 0x80}), QString());
    }

    void distinguishesLeavingFromAlive() {
        diagnosis::NodeEvaluation status;
        status.serfStatus = swimscope::app_protocols::SerfStatus::Leaving;
        const NodeRecord record = makeWebNode(status);
        QCOMPARE(stateText(record), QStringLiteral("leaving"));
    }

    void callsANodeDeadOnlyAfterARefusal() {
        const auto describe = [](bool isRefused) {
            diagnosis::MemberHistory history;
            history.currentAbsence = diagnosis::Absence{.refused = isRefused};
            diagnosis::NodeEvaluation status;
            status.history = history;
            NodeRecord record = makeWebNode(status);
            swimscope::gui::test::setVerdict(record, {diagnosis::Verdict::Dead});
            return stateText(record);
        };
        QCOMPARE(describe(false), QStringLiteral("unreachable"));
        QCOMPARE(describe(true), QStringLiteral("dead"));
    }

    void providesAccessibleSummary() {
        NodeRecord record = makeWebNode();
        swimscope::gui::test::setVerdict(record, {diagnosis::Verdict::Suspect});
        record.addSuspecter({"db-1", Suspecter::Source::Gossip, false});
        record.addSuspecter({"db-2", Suspecter::Source::Gossip, false});
        QCOMPARE(accessibleSummary(record, unixTime(4200ms)),
                 QStringLiteral("web-07, suspect for 3.2 s, suspected by db-1, db-2"));
        QCOMPARE(nodeCellData(record, NodeTableModel::StateColumn, Qt::AccessibleTextRole,
                              unixTime(4200ms))
                     .toString(),
                 accessibleSummary(record, unixTime(4200ms)));
    }

    void showsAgreementSuspectersAndLastSeen() {
        NodeRecord record = makeWebNode();
        const auto display = [&](int column) {
            return nodeCellData(record, column, Qt::DisplayRole, unixTime(9000ms)).toString();
        };
        const auto toolTip = [&](int column) {
            return nodeCellData(record, column, Qt::ToolTipRole, unixTime(9000ms)).toString();
        };
        record.clearSuspecters();
        QCOMPARE(display(NodeTableModel::Agreement), TextFormat::placeholder());
        QCOMPARE(display(NodeTableModel::LastSeen), TextFormat::placeholder());
        QCOMPARE(toolTip(NodeTableModel::SuspectedBy), QStringLiteral("Not suspected by any node"));
        diagnosis::NodeEvaluation status;
        status.agreeingObserverCount = 2;
        status.observerCount = 5;
        record.status = makeWebNode(status).status;
        swimscope::gui::test::setVerdict(record, {diagnosis::Verdict::Suspect});
        record.lastSeen = unixTime(6000ms);
        record.addSuspecter({"db-2", Suspecter::Source::MemberList, true});
        record.addSuspecter({"db-1", Suspecter::Source::Direct, false});
        record.suspecterCount = 9;
        QCOMPARE(display(NodeTableModel::Agreement), QStringLiteral("2/5"));
        QCOMPARE(
            nodeCellData(record, NodeTableModel::Agreement, Qt::AccessibleTextRole, {}).toString(),
            QStringLiteral("Reported as suspect by 2 of 5 nodes"));
        QCOMPARE(display(NodeTableModel::LastSeen), QStringLiteral("3.0 s"));
        QCOMPARE(display(NodeTableModel::SuspectedBy), QStringLiteral("db-1, db-2 +7"));
        QVERIFY2(
            toolTip(NodeTableModel::SuspectedBy).contains("Suspected by db-1 (reported directly)"),
            qPrintable(toolTip(NodeTableModel::SuspectedBy)));
        QVERIFY(toolTip(NodeTableModel::SuspectedBy).contains("Listed as dead by db-2"));
        QVERIFY(accessibleSummary(record, unixTime(9000ms)).contains("2 of 5 nodes agree"));
    }

    void omitsAnUnknownIncarnation() {
        const NodeRecord record = makeNodeRecord();
        QCOMPARE(cellText(record, NodeTableModel::Incarnation), QString());
    }

    void alignsNumbersRight() {
        for (int column = 0; column <= NodeTableModel::Tags; ++column) {
            using enum NodeTableModel::Column;
            const bool number =
                QList<int>{Rtt, Loss, Agreement, TimeInState, LastSeen, Flaps, Incarnation}
                    .contains(column);
            const auto cell =
                nodeCellData(makeWebNode(), column, Qt::TextAlignmentRole, {}).toInt();
            QCOMPARE((cell & Qt::AlignRight) != 0, number);
            QCOMPARE(nodeHeaderData(column, Qt::TextAlignmentRole).toInt(), cell);
            QVERIFY(!nodeHeaderData(column, Qt::DisplayRole).toString().isEmpty());
            QVERIFY(!nodeHeaderData(column, Qt::ToolTipRole).toString().isEmpty());
        }
    }

    void escapesMarkupInToolTips() {
        NodeRecord record = makeNodeRecord({"<img src=x>"});
        record.tags = {{"<b>role</b>", "db"}};
        for (int column = 0; column < NodeTableModel::ColumnCount; ++column) {
            const QString tip =
                nodeCellData(record, column, Qt::ToolTipRole, unixTime(4200ms)).toString();
            QVERIFY2(!tip.contains("<img") && !tip.contains("<b>"), qPrintable(tip));
        }
    }

    void rttToolTipShowsStatistics() {
        NodeRecord record = makeWebNode();
        QVERIFY(nodeCellData(record, NodeTableModel::Rtt, Qt::ToolTipRole, {})
                    .toString()
                    .contains("No RTT samples"));
        record.addSample({unixTime(1000ms), 2ms});
        const QString tip =
            nodeCellData(record, NodeTableModel::Rtt, Qt::ToolTipRole, unixTime(4200ms)).toString();
        QVERIFY2(tip.contains("median 2.0 ms") && tip.contains("3.2 s ago"), qPrintable(tip));
    }
};

SWIMSCOPE_GUI_TEST(NodeTextTest)
#include "node_text_test.moc"
