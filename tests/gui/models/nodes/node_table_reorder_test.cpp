#include <QAbstractItemModelTester>
#include <QSignalSpy>
#include <QtTest>

#include "gui/models/nodes/node_table_model.h"
#include "tests/gui/support/event_builder.h"
#include "tests/gui/support/test_program.h"

using namespace swimscope::gui;
using namespace swimscope::gui::test;

class NodeTableReorderTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void persistentIndexesFollowMovedRows() {
        NodeTableModel model;
        QAbstractItemModelTester tester(&model,
                                        QAbstractItemModelTester::FailureReportingMode::QtTest);
        EventBuilder events;
        model.apply(events.joined("a").joined("b").joined("c").take());
        const QPersistentModelIndex persistent =
            model.index(model.findRow("b"), NodeTableModel::Name);
        model.sort(NodeTableModel::Name, Qt::DescendingOrder);
        model.setFilter("!name:a");
        QCOMPARE(rows(model, {NodeTableModel::Name}), (QStringList{"c", "b"}));
        QCOMPARE(persistent.data().toString(), QStringLiteral("b"));
        QCOMPARE(persistent.row(), 1);
    }

    void insertsManyRowsWithOneSignal() {
        NodeTableModel model;
        EventBuilder events;
        for (int i = 0; i < 100; ++i) {
            events.joined("n" + std::to_string(i));
        }
        QSignalSpy inserted(&model, &QAbstractItemModel::rowsInserted);
        model.apply(events.take());
        QCOMPARE(inserted.count(), 1);
        QCOMPARE(model.rowCount(), 100);
    }
};

SWIMSCOPE_GUI_TEST(NodeTableReorderTest)
#include "node_table_reorder_test.moc"
