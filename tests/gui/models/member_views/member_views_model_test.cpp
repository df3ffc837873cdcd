#include "gui/models/member_views/member_views_model.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QSignalSpy>

#include "tests/gui/support/member_view_builder.h"
#include "tests/gui/support/test_program.h"

using namespace swimscope;
using namespace swimscope::gui;
using namespace swimscope::gui::test;

class MemberViewsModelTest : public QObject {
    Q_OBJECT

    static void applyAndRefresh(MemberViewsModel& model, EventBuilder& events) {
        model.apply(events.take());
        model.startPendingBuild();
    }
    static QStringList rowNames(const MemberViewsModel& model) {
        QStringList names;
        for (int row = 0; row < model.rowCount(); ++row) {
            names << model.snapshot().rowName(row).escaped();
        }
        return names;
    }

private Q_SLOTS:
    void isInitiallyEmpty() {
        MemberViewsModel model;
        QCOMPARE(model.rowCount(), 0);
        QCOMPARE(model.columnCount(), 0);
    }

    void storesReportedStates() {
        MemberViewsModel model;
        EventBuilder events;
        addPollRound(events, {MemberViewBuilder("a").add("a").add("b", wire::NodeState::Suspect, 4),
                              MemberViewBuilder("b").add("a").add("b", wire::NodeState::Alive, 5)});
        applyAndRefresh(model, events);
        QCOMPARE(rowNames(model), QStringList({"b", "a"}));
        QCOMPARE(model.snapshot().columnName(0), NodeName("a"));
        const auto cell = model.snapshot().cell(0, 0);
        QCOMPARE(cell.state, wire::NodeState::Suspect);
        QCOMPARE(cell.incarnation, 4u);
        QVERIFY(model.snapshot().isSelf(0, 1));
        QVERIFY(!model.snapshot().isSelf(0, 0));
        QCOMPARE(model.snapshot().disputedRowCount, 1);
        QCOMPARE(model.snapshot().responseTime(0), events.now());
    }

    void groupsPartitionsAndSortsDisagreementsFirst() {
        MemberViewsModel model;
        EventBuilder events;
        events.after(1000);
        addPollRound(events, partitionedCluster());
        applyAndRefresh(model, events);
        QCOMPARE(rowNames(model), QStringList({"a", "b", "c", "d", "e", "x"}));
        QCOMPARE(model.snapshot().disputedRowCount, 5);
        QCOMPARE(model.snapshot().groups.size(), std::size_t{2});
        const PartitionBlock& second = model.snapshot().groups[1];
        QCOMPARE(second.firstColumn, 3);
        QCOMPARE(second.columns, 2);
        QCOMPARE(second.firstRow, 3);
        QCOMPARE(second.rows, 2);
        QCOMPARE(model.snapshot().memberStatus(5).agreeingObserverCount(), 5u);
    }

    void filtersToDisagreements() {
        MemberViewsModel model;
        EventBuilder events;
        addPollRound(events, partitionedCluster());
        applyAndRefresh(model, events);
        QSignalSpy changed(&model, &MemberViewsModel::layoutChanged);
        model.setDisagreementsOnly(true);
        QCOMPARE(changed.count(), 1);
        QCOMPARE(model.rowCount(), 5);
        QCOMPARE(model.findRow("x"), -1);
        QCOMPARE(model.findRow("e"), 4);
        QCOMPARE(model.snapshot().findColumn("e"), 4);
    }

    void findsFirstReporter() {
        MemberViewsModel model;
        EventBuilder events;
        addPollRound(events, {MemberViewBuilder("a").add("a").add("b"),
                              MemberViewBuilder("b").add("a").add("b")});
        events.after(1000);
        addPollRound(events, {MemberViewBuilder("a").add("a").add("b", wire::NodeState::Suspect)});
        const auto noticed = events.now();
        events.after(1000);
        addPollRound(events, {MemberViewBuilder("b").add("a").add("b")});
        applyAndRefresh(model, events);
        const ViewCellDetails details =
            model.cellDetails(model.findRow("b"), model.snapshot().findColumn("a"));
        QCOMPARE(details.firstReport.value().reporter, NodeName("a"));
        QCOMPARE(details.firstReport.value().at, noticed);
        QCOMPARE(details.since, noticed);
        QVERIFY(details.selfReported && details.selfReported->state == wire::NodeState::Alive);
    }

    void exportsOneRecordPerCell() {
        MemberViewsModel model;
        EventBuilder events;
        addPollRound(events, {MemberViewBuilder("a").add("a").add("b", wire::NodeState::Dead, 7),
                              MemberViewBuilder("c").add("a")});
        applyAndRefresh(model, events);
        const ExportTable cells = model.exportRows({model.findRow("b")});
        // The exported table must stay valid after the model is cleared, since another thread may
        // still be writing it.
        model.clear();
        const QJsonArray json = QJsonDocument::fromJson(toJson(cells).toUtf8()).array();
        QCOMPARE(json.size(), 2);
        const QJsonObject first = json[0].toObject();
        QCOMPARE(first["node"].toString(), QStringLiteral("b"));
        QCOMPARE(first["observers"].toInt(), 2);
        QCOMPARE(first["observer"].toString(), QStringLiteral("a"));
        QCOMPARE(first["state"].toString(), QStringLiteral("dead"));
        QCOMPARE(first["incarnation"].toInt(), 7);
        QCOMPARE(first["at"].toString(), QStringLiteral("2026-01-02T03:04:05.000Z"));
        QVERIFY(!json[1].toObject()["listed"].toBool() && !json[1].toObject().contains("state"));
    }

    void discardsPendingSnapshotAfterClear() {
        MemberViewsModel model;
        std::vector<std::pair<std::function<void()>, std::function<void()>>> tasks;
        model.setTaskExecutor([&tasks](std::function<void()> job, std::function<void()> done) {
            tasks.emplace_back(std::move(job), std::move(done));
        });
        EventBuilder events;
        addPollRound(events, partitionedCluster());
        applyAndRefresh(model, events);
        QCOMPARE(model.columnCount(), 0);
        QCOMPARE(tasks.size(), std::size_t{1});
        model.clear();
        for (std::size_t i = 0; i < tasks.size(); ++i) {
            tasks[i].first();
            tasks[i].second();
        }
        QCOMPARE(model.columnCount(), 0);
        tasks.clear();
        addPollRound(events, partitionedCluster());
        applyAndRefresh(model, events);
        addPollRound(events, {MemberViewBuilder("f").add("f")});
        applyAndRefresh(model, events);
        QCOMPARE(tasks.size(), std::size_t{1});
        tasks[0].first();
        tasks[0].second();
        QCOMPARE(model.columnCount(), 5);
    }

    void marksPartialResponses() {
        MemberViewsModel model;
        EventBuilder events;
        addPollRound(events, {MemberViewBuilder("a").truncate("truncated response"),
                              MemberViewBuilder("b").add("a").add("b")});
        applyAndRefresh(model, events);
        QVERIFY(model.snapshot().isPartialResponse(model.snapshot().findColumn("a")));
        QVERIFY(!model.snapshot().isPartialResponse(model.snapshot().findColumn("b")));
        QCOMPARE(
            model.cellDetails(0, model.snapshot().findColumn("a")).partialResponseReason.value(),
            QStringLiteral("truncated response"));
        QVERIFY(toTsv(model.exportRows({0})).contains("truncated response"));
    }

    void refreshesOnTimer() {
        MemberViewsModel model;
        EventBuilder events;
        addPollRound(events, partitionedCluster());
        model.apply(events.take());
        QTRY_COMPARE(model.columnCount(), 5);
        model.clear();
        QCOMPARE(model.columnCount(), 0);
        QVERIFY(model.snapshot().groups.empty());
    }
};

SWIMSCOPE_GUI_TEST(MemberViewsModelTest)
#include "member_views_model_test.moc"
