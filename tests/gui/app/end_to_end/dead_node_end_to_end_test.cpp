#include <QAbstractButton>
#include <QLabel>
#include <QLineEdit>
#include <QPlainTextEdit>
#include <QTableView>

#include "gui/pages/console/recipient_field.h"
#include "tests/gui/support/console_rows.h"
#include "tests/gui/support/test_program.h"
#include "tests/gui/support/window_fixture.h"

using namespace swimscope::gui;
using namespace swimscope::gui::test;

class DeadNodeEndToEndTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void theOverviewDoesNotRepeatTheHeadline() {
        WindowFixture app;
        // A narrow window hides the overview.
        app.window->resize(1280, 900);
        QCOMPARE(app.joinDemo(), kDemoMembers);
        const auto readOverview = [&app] {
            QString text;
            for (const QLabel* label : app.find<QWidget>("overviewView").findChildren<QLabel*>()) {
                text += label->isVisible() ? label->text() + u'\n' : QString();
            }
            return text;
        };
        app.cluster.kill("web-2");
        app.advance(std::chrono::minutes(7));
        QVERIFY(app.bridge->findings().headline().text().startsWith("Node down: web-2"));
        QVERIFY2(readOverview().contains("Restart web-2"), qPrintable(readOverview()));
        QCOMPARE(readOverview().count("Node down"), 0);

        app.cluster.kill("api-1");
        app.advance(std::chrono::minutes(1));
        QCOMPARE(app.bridge->findings().activeCount(), 2);
        QVERIFY2(readOverview().contains("Check api-1"), qPrintable(readOverview()));
        QCOMPARE(readOverview().count("Node down: web-2"), 1);
        QCOMPARE(readOverview().count(" down"), 1);
    }

    void aFailedSerfAgentSinksOnceItIsAcknowledged() {
        WindowFixture app;
        app.cluster.reset({.isSerf = true});
        app.find<QLineEdit>("welcomeSeed").setText(QString::fromStdString(app.cluster.seed()));
        app.find<QAbstractButton>("welcomeObserve").click();
        app.advance();
        app.cluster.kill("db-1");
        app.advance(std::chrono::minutes(7));
        QCOMPARE(app.bridge->nodes().findRow("db-1"), 0);
        app.find<QAbstractButton>("headlineAcknowledge").click();
        app.advance();
        QCOMPARE(app.bridge->nodes().findRow("db-1"), 4);
    }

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
        const ConsoleModel& console = app.bridge->console();
        QCOMPARE(listMessages(console, ConsoleRow::Note), QStringList{"Sent to 1 of 2, 1 failed"});
        const QAbstractItemModel& results = *app.find<QTableView>("deliveryList").model();
        QString text;
        for (int row = 0; row < results.rowCount(); ++row) {
            text += results.index(row, 0).data().toString() + u' ';
        }
        QVERIFY2(text.contains("the node is dead"), qPrintable(text));
    }
};

SWIMSCOPE_GUI_TEST(DeadNodeEndToEndTest)
#include "dead_node_end_to_end_test.moc"
