#include <QAbstractButton>
#include <QPlainTextEdit>

#include "gui/pages/console/recipient_field.h"
#include "tests/gui/support/test_program.h"
#include "tests/gui/support/window_fixture.h"

using namespace swimscope::gui;
using namespace swimscope::gui::test;

class DeadNodeEndToEndTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void aReapedNodeStaysOnTopAndFailsASend() {
        WindowFixture app;
        QCOMPARE(app.joinDemo(), kDemoMembers);
        app.cluster.kill("web-2");
        app.advance(std::chrono::minutes(7));
        const NodeTableModel& nodes = app.bridge->nodes();
        QVERIFY(nodes.record("web-2")->reapedAt);
        QCOMPARE(nodes.findRow("web-2"), 0);

        app.find<RecipientField>("recipientField")
            .setEntries({{RecipientField::Entry::Kind::Filter, "name~web"}});
        app.find<QPlainTextEdit>("payloadText").setPlainText("hello");
        app.find<QAbstractButton>("sendButton").click();
        app.advance();
        const QAbstractItemModel& console = app.bridge->console();
        QString text;
        for (int row = 0; row < console.rowCount(); ++row) {
            for (int column = 0; column < console.columnCount(); ++column) {
                text += console.index(row, column).data().toString() + u' ';
            }
        }
        QVERIFY2(text.contains("1 of 2"), qPrintable(text));
        QVERIFY2(text.contains("the node is dead"), qPrintable(text));
    }
};

SWIMSCOPE_GUI_TEST(DeadNodeEndToEndTest)
#include "dead_node_end_to_end_test.moc"
