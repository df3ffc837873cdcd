#include "gui/models/export/node_export.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QtTest>

#include "gui/models/nodes/node_table_model.h"
#include "tests/gui/support/event_builder.h"
#include "tests/gui/support/member_view_builder.h"
#include "tests/gui/support/test_program.h"

using namespace swimscope;
using namespace swimscope::gui;
using namespace swimscope::gui::test;

class NodeExportTest : public QObject {
    Q_OBJECT

    static QJsonObject exported(const NodeTableModel& model, const NodeName& name) {
        const ExportTable table = exportNodes(model, {model.findRow(name)});
        return QJsonDocument::fromJson(toJson(table).toUtf8()).array().at(0).toObject();
    }

private Q_SLOTS:
    void matchesCliJsonFields() {
        NodeTableModel model;
        EventBuilder events;
        events.after(1500);
        model.apply(
            addPollRound(events,
                         {MemberViewBuilder("o1").add("x", wire::NodeState::Suspect, 7, "k=v"),
                          MemberViewBuilder("o2").add("x", wire::NodeState::Alive, 7, "k=v")})
                .take());
        const QJsonObject node = exported(model, "x");
        QCOMPARE(node["node"].toString(), QStringLiteral("x"));
        QCOMPARE(node["address"].toString(), addressTextOf("x"));
        QCOMPARE(node["since"].toString(), QStringLiteral("2026-01-02T03:04:06.500Z"));
        QCOMPARE(node["agree"].toInt(), 1);
        QCOMPARE(node["observers"].toInt(), 2);
        QCOMPARE(node["suspectedBy"].toArray(), QJsonArray{"o1"});
        QCOMPARE(node["incarnation"].toInt(), 7);
        QCOMPARE(node["tags"].toObject()["k"].toString(), QStringLiteral("v"));
        QVERIFY(!node.contains("rttMs") && !node.contains("lastSeen"));
    }

    void exportsMeasurementsAsNumbers() {
        NodeTableModel model;
        EventBuilder events;
        model.apply(events.joined("a").probeAcked("a", 12.5).take());
        QCOMPARE(exported(model, "a")["rttMs"].toDouble(), 12.5);
        QCOMPARE(exported(model, "a")["state"].toString(), QStringLiteral("alive"));
    }

    void exportIsIndependentOfModel() {
        NodeTableModel model;
        EventBuilder events;
        model.apply(events.joined("a").joined("b").take());
        const ExportTable table = exportNodes(model, {1, 0});
        model.reset({});
        QCOMPARE(table.count, 2);
        QCOMPARE(table.row(0).at(0).toString(), QStringLiteral("b"));
        QCOMPARE(table.row(1).at(0).toString(), QStringLiteral("a"));
        QCOMPARE(table.row(0).size(), table.fields.size());
    }
};

SWIMSCOPE_GUI_TEST(NodeExportTest)
#include "node_export_test.moc"
