#include <QApplication>
#include <QClipboard>
#include <QDialog>
#include <QMenu>
#include <QPushButton>
#include <QTableView>
#include <QTimer>
#include <QToolButton>
#include <QTreeWidget>

#include "gui/pages/nodes/node_table_view.h"
#include "gui/widgets/tables/filter_bar.h"
#include "tests/gui/support/event_builder.h"
#include "tests/gui/support/test_program.h"
#include "tests/gui/support/window_fixture.h"

using namespace swimscope::gui;
using namespace swimscope::gui::test;

class DemoEndToEndTest : public QObject {
    Q_OBJECT

    std::unique_ptr<WindowFixture> m_fixture;

    SessionBridge& bridge() const { return *m_fixture->bridge; }
    QToolButton& button(const char* name) const { return m_fixture->find<QToolButton>(name); }
    /// Returns the text of the node's State cell.
    QString shownState(const NodeName& node) const {
        const NodeTableModel& nodes = bridge().nodes();
        return nodes.index(nodes.findRow(node), NodeTableModel::StateColumn).data().toString();
    }
    bool isRecordedAsDead(const std::string& node) const {
        for (const auto& lane : bridge().history().summary()->nodes) {
            if (lane.name == node && !lane.intervals.empty()) {
                return lane.intervals.back().state == MemberState::Dead;
            }
        }
        return false;
    }
    QString joinAddress() const {
        const QString text = m_fixture->bannerMessage("demoBar").text;
        return QRegularExpression("[0-9.]+:[0-9]+").match(text).captured();
    }
    /// Returns the Node column of the echoes of `text`, sorted.
    QStringList listEchoSenders(const QString& text) const {
        QStringList senders;
        for (const QString& row :
             rows(bridge().messages(), {MessageLogModel::Peer, MessageLogModel::Preview})) {
            if (row.endsWith(" echo: " + text)) {
                senders << row.section(' ', 0, 0);
            }
        }
        senders.sort();
        return senders;
    }
    void startDemo() {
        // The timeouts of the local preset are too short for a loaded machine.
        QCOMPARE(m_fixture->startDemo(swimscope::swim::Timing::Lan), QString());
        QTRY_COMPARE_WITH_TIMEOUT(m_fixture->aliveCount(), kDemoMembers, kTimeoutMs);
    }

private Q_SLOTS:
    void init() { m_fixture = std::make_unique<WindowFixture>(WindowFixture::RealTime{}); }
    void cleanup() { m_fixture.reset(); }

    void startsFromTheStartPageAndEndsWithItsSession() {
        m_fixture->find<QAbstractButton>("welcomeDemo").click();
        QTRY_COMPARE_WITH_TIMEOUT(m_fixture->aliveCount(), kDemoMembers, kTimeoutMs);
        QVERIFY(m_fixture->find<QWidget>("demoBar").isVisible());
        QVERIFY(m_fixture->window->windowTitle().contains("Demo cluster"));
        QVERIFY(QApplication::activeModalWidget() == nullptr);

        m_fixture->action("actionDisconnect").trigger();
        QVERIFY(!button("demoKillButton").isEnabled());
        QTRY_VERIFY_WITH_TIMEOUT(button("reconnectButton").isVisible(), kTimeoutMs);
        QTRY_VERIFY_WITH_TIMEOUT(!m_fixture->find<QWidget>("demoBar").isVisible(), kTimeoutMs);
        QVERIFY(bridge().demoCluster() == nullptr);
        QVERIFY(m_fixture->window->findChild<ConnectionController*>()->recents().list(1).isEmpty());

        button("reconnectButton").click();
        QTRY_VERIFY_WITH_TIMEOUT(m_fixture->find<QWidget>("demoBar").isVisible(), kTimeoutMs);
        QTRY_COMPARE_WITH_TIMEOUT(m_fixture->aliveCount(), kDemoMembers, kTimeoutMs);
    }

    void killsAndRestartsTheSelectedNode() {
        startDemo();
        QVERIFY(!button("demoRestartButton").isEnabled());
        const QString firstAddress = joinAddress();
        m_fixture->window->selectNode("web-1");
        button("demoKillButton").click();
        QVERIFY(joinAddress() != firstAddress);
        QTRY_COMPARE_WITH_TIMEOUT(shownState("web-1"), QString("dead"), kTimeoutMs);
        // Unlike a simulated test, this one leaves the reloading of the history to the bridge.
        QTRY_VERIFY(isRecordedAsDead("web-1"));
        // Restart does not apply to the selected node, so it acts on the killed one.
        m_fixture->window->selectNode("db-1");
        button("demoRestartButton").click();
        QCOMPARE(m_fixture->find<NodeTableView>("nodeTable").selectedNode(), NodeName("web-1"));
        QTRY_COMPARE_WITH_TIMEOUT(shownState("web-1"), QString("alive"), kTimeoutMs);
        QVERIFY(!button("demoRestartButton").isEnabled());
    }

    void isolatesAndHealsANode() {
        startDemo();
        m_fixture->window->selectNode("db-1");
        button("demoIsolateButton").click();
        QCOMPARE(button("demoIsolateButton").text(), QString("Heal"));
        QTRY_COMPARE_WITH_TIMEOUT(shownState("db-1"), QString("dead"), kTimeoutMs);
        button("demoIsolateButton").click();
        QCOMPARE(button("demoIsolateButton").text(), QString("Isolate"));
        QTRY_COMPARE_WITH_TIMEOUT(m_fixture->aliveCount(), kDemoMembers, kTimeoutMs);
    }

    void getsOneEchoPerNodeForABroadcast() {
        startDemo();
        const NodeNames nodes{"api-1", "cache-1", "db-1", "web-1", "web-2"};
        button("demoSendButton").click();
        QCOMPARE(m_fixture->find<SideBar>("sideBar").view(), int(SideBar::Cluster));
        QTRY_COMPARE_WITH_TIMEOUT(listEchoSenders("hello"), escapeAll(nodes), kTimeoutMs);
        // A surplus echo would arrive before these replies.
        QTRY_VERIFY_WITH_TIMEOUT(bridge().messages().message(0).remark.english() != "Sending",
                                 kTimeoutMs);
        bridge().send({.nodes = nodes, .payload = "last", .envelope = true});
        QTRY_COMPARE_WITH_TIMEOUT(listEchoSenders("last"), escapeAll(nodes), kTimeoutMs);
        QCOMPARE(listEchoSenders("hello"), escapeAll(nodes));
    }

    void followsABroadcastOnThePacketsPage() {
        startDemo();
        PacketLogModel& packets = bridge().packets();
        QCOMPARE(packets.totalCount(), 0);
        m_fixture->window->showView(SideBar::Packets);
        auto& filter = m_fixture->find<FilterBar>("packetFilterBar");
        filter.setText("type:user dir:out needle");
        bridge().send({.payload = "needle", .delivery = swimscope::events::Delivery::Broadcast});
        QTRY_VERIFY_WITH_TIMEOUT(packets.rowCount() > 1, kTimeoutMs);
        m_fixture->find<QTableView>("packetTable").selectRow(0);
        const auto& tree = m_fixture->find<QTreeWidget>("packetTree");
        QVERIFY(!tree.findItems("needle", Qt::MatchContains | Qt::MatchRecursive).isEmpty());
    }

    void linksAPingToItsAckAndPausesTheCapture() {
        startDemo();
        PacketLogModel& packets = bridge().packets();
        m_fixture->window->showView(SideBar::Packets);
        m_fixture->find<FilterBar>("packetFilterBar").setText("type:ping dir:out");
        const auto findAckedPing = [&packets] {
            for (int row = 0; row < packets.rowCount(); ++row) {
                if (packets.findCounterpart(row) != nullptr) {
                    return row;
                }
            }
            return -1;
        };
        QTRY_VERIFY_WITH_TIMEOUT(findAckedPing() >= 0, kTimeoutMs);
        m_fixture->find<QPushButton>("packetPause").click();
        QCOMPARE(packets.capture(), PacketLogModel::Capture::Paused);
        auto& table = m_fixture->find<QTableView>("packetTable");
        table.selectRow(findAckedPing());
        const auto summary = [&] {
            return table.currentIndex().siblingAtColumn(PacketLogModel::Summary).data().toString();
        };
        const QString sequenceNumber = summary().section(' ', 1, 1);
        m_fixture->find<QPushButton>("packetCounterpart").click();
        QCOMPARE(summary().section(' ', 0, 1), "ack " + sequenceNumber);
    }

    void continuesAcrossAModeSwitch() {
        startDemo();
        m_fixture->action("actionModeObserve").trigger();
        QTRY_VERIFY_WITH_TIMEOUT(bridge().status().isObserving(), kTimeoutMs);
        m_fixture->window->selectNode("db-1");
        button("demoKillButton").click();
        QTRY_COMPARE_WITH_TIMEOUT(shownState("db-1"), QString("dead"), kTimeoutMs);
        button("demoRestartButton").click();
        m_fixture->action("actionModeJoin").trigger();
        QTRY_COMPARE_WITH_TIMEOUT(m_fixture->aliveCount(), kDemoMembers, kTimeoutMs);
    }

    void copiesDiagnosticsWithTheSessionLogButNoKeys() {
        const QByteArray key("0123456789abcdef");
        ConnectionSettings settings;
        settings.source = swimscope::session::DemoSource{};
        settings.bind = anyPort().toStdString();
        settings.mode = AccessMode::Join;
        settings.keys = toSessionKeys({key});
        QCOMPARE(m_fixture->window->startSession(settings), QString());
        QTRY_COMPARE_WITH_TIMEOUT(m_fixture->bridge->status().connectionState().kind,
                                  swimscope::events::ConnectionState::Kind::Joined, kTimeoutMs);
        QString confirmation;
        QTimer::singleShot(0, this, [&] {
            auto* dialog = qobject_cast<QDialog*>(QApplication::activeModalWidget());
            confirmation = dialog->windowTitle();
            dialog->reject();
        });
        m_fixture->action("actionCopyDiagnostics").trigger();
        QCOMPARE(confirmation, QStringLiteral("Diagnostics copied"));
        const QString text = QApplication::clipboard()->text();
        for (const char* part : {"Swimscope: ", qVersion(), "OS: ", "mode=join", " keys=1 ",
                                 "Connection state: joined", "session: connection: joined"}) {
            QVERIFY2(text.contains(part), qPrintable(part + ("\n" + text)));
        }
        for (const QByteArray& secret : {key, key.toHex(), key.toBase64()}) {
            QVERIFY(!text.contains(secret));
        }
    }

    void acceptsAnotherProgramAtTheShownAddress() {
        startDemo();
        QStringList languages;
        for (QAction* example : button("demoExamplesButton").menu()->actions()) {
            languages << example->text();
            example->trigger();
            QVERIFY(QApplication::clipboard()->text().contains(joinAddress()));
        }
        QCOMPARE(languages, (QStringList{"Python", "Go"}));

        SessionBridge program;
        ConnectionSettings settings;
        settings.name = "my-program";
        settings.bind = anyPort(2).toStdString();
        settings.seeds = {joinAddress().toStdString()};
        QCOMPARE(program.start(settings), QString());
        QTRY_COMPARE_WITH_TIMEOUT(shownState("my-program"), QString("alive"), kTimeoutMs);
    }
};

SWIMSCOPE_GUI_TEST(DemoEndToEndTest)
#include "demo_end_to_end_test.moc"
