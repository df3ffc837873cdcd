#include <QApplication>
#include <QClipboard>
#include <QDialog>
#include <QMenu>
#include <QPushButton>
#include <QTableView>
#include <QTimer>
#include <QToolButton>
#include <QTreeWidget>

#include "gui/pages/console/console_pane.h"
#include "gui/pages/console/message_composer.h"
#include "gui/pages/map/cluster_map.h"
#include "gui/widgets/tables/filter_bar.h"
#include "tests/gui/support/context_menu.h"
#include "tests/gui/support/event_builder.h"
#include "tests/gui/support/test_program.h"
#include "tests/gui/support/window_fixture.h"

using namespace swimscope::gui;
using namespace swimscope::gui::test;

class DemoEndToEndTest : public QObject {
    Q_OBJECT

    /// The real demo nodes and the local node.
    static constexpr int kNodeCount = 7;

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
        auto& menu = m_fixture->find<QMenu>("demoExamplesMenu");
        menu.popup({});
        menu.close();
        const QString text = menu.actions().first()->text();
        return QRegularExpression("[0-9.]+:[0-9]+").match(text).captured();
    }
    /// Opens the demo menu and returns one of its items, or null.
    QAction* findItem(const char* name) const {
        QMenu& menu = *button("demoButton").menu();
        menu.popup({});
        menu.close();
        return menu.findChild<QAction*>(name);
    }
    void startDemo() {
        // The timeouts of the local preset are too short for a loaded machine.
        QCOMPARE(m_fixture->startDemo(swimscope::swim::Timing::Lan), QString());
        QTRY_COMPARE_WITH_TIMEOUT(m_fixture->aliveCount(), kNodeCount, kTimeoutMs);
    }

private Q_SLOTS:
    void init() { m_fixture = std::make_unique<WindowFixture>(WindowFixture::RealTime{}); }
    void cleanup() { m_fixture.reset(); }

    void startsFromTheStartPageAndEndsWithItsSession() {
        m_fixture->find<QAbstractButton>("welcomeDemo").click();
        QTRY_COMPARE_WITH_TIMEOUT(m_fixture->aliveCount(), kNodeCount, kTimeoutMs);
        QVERIFY(button("demoButton").isVisible());
        QVERIFY(m_fixture->window->windowTitle().contains("Demo cluster"));
        QVERIFY(QApplication::activeModalWidget() == nullptr);

        m_fixture->action("actionDisconnect").trigger();
        QVERIFY(!button("demoButton").isEnabled());
        QTRY_VERIFY_WITH_TIMEOUT(button("reconnectButton").isVisible(), kTimeoutMs);
        QTRY_VERIFY_WITH_TIMEOUT(!button("demoButton").isVisible(), kTimeoutMs);
        QVERIFY(bridge().demoCluster() == nullptr);
        QVERIFY(m_fixture->window->findChild<ConnectionController*>()->recents().list(1).isEmpty());

        button("reconnectButton").click();
        QTRY_VERIFY_WITH_TIMEOUT(button("demoButton").isVisible(), kTimeoutMs);
        QTRY_COMPARE_WITH_TIMEOUT(m_fixture->aliveCount(), kNodeCount, kTimeoutMs);
    }

    void opensOnTheMapWithItsBroadcastUntilTheFirstFault() {
        m_fixture->window->resize(1280, 720);
        m_fixture->find<QAbstractButton>("welcomeDemo").click();
        const auto& map = m_fixture->find<ClusterMap>("mapView");
        QTRY_VERIFY_WITH_TIMEOUT(map.scene().message != nullptr, kTimeoutMs);
        QVERIFY(map.isVisible());
        findItem("demoPartition")->trigger();
        QVERIFY(map.scene().message == nullptr);
    }

    void drawsGossipBetweenAllNodes() {
        m_fixture->window->resize(1280, 720);
        startDemo();
        m_fixture->action("actionShowMap").trigger();
        const auto& map = m_fixture->find<ClusterMap>("mapView");
        const auto isBetweenPeers = [](const PacketFlight& flight) {
            return flight.packet.from && flight.packet.to;
        };
        QTRY_VERIFY_WITH_TIMEOUT(std::ranges::any_of(map.flights(), isBetweenPeers), kTimeoutMs);
        QCOMPARE(map.scene().layout.nodes.size(), kNodeCount);

        QTRY_VERIFY_WITH_TIMEOUT(bridge().status().isMember(), kTimeoutMs);
        m_fixture->window->findChild<ConsolePane*>()->composer().send(
            {.payload = "hello", .delivery = swimscope::events::Delivery::Broadcast});
        QTRY_VERIFY_WITH_TIMEOUT(map.scene().message && map.scene().message->isOutgoing() &&
                                     hasSpread(*map.scene().message),
                                 kTimeoutMs);
        QVERIFY(NodeName(map.scene().message->transmissions[0].from) ==
                bridge().status().nodeName());
    }

    void killsAndRestartsTheSelectedNode() {
        startDemo();
        QVERIFY(!findItem("demoRestart"));
        const QString firstAddress = joinAddress();
        m_fixture->window->selectNode("web-1");
        findItem("demoKill")->trigger();
        QCOMPARE(bridge().nodes().injectedFault("web-1"), QString("crashed"));
        QCOMPARE(shownState("web-1"), QString("alive"));
        QVERIFY(joinAddress() != firstAddress);
        QTRY_COMPARE_WITH_TIMEOUT(shownState("web-1"), QString("dead"), kTimeoutMs);
        // Unlike a simulated test, this one leaves the reloading of the history to the bridge.
        QTRY_VERIFY(isRecordedAsDead("web-1"));
        QCOMPARE(findItem("demoRestart")->text(), QString("Restart web-1"));
        findItem("demoRestart")->trigger();
        QVERIFY(bridge().nodes().injectedFault("web-1").isEmpty());
        QTRY_COMPARE_WITH_TIMEOUT(shownState("web-1"), QString("alive"), kTimeoutMs);
        QVERIFY(!findItem("demoRestart"));
    }

    void healsAllFaultsOfRunningNodes() {
        using State = swimscope::session::DemoNode::State;
        startDemo();
        QVERIFY(!button("demoHeal").isVisible());
        m_fixture->window->selectNode("web-1");
        for (const char* fault : {"demoFreeze", "demoLoss", "demoPartition"}) {
            findItem(fault)->trigger();
        }
        const swimscope::session::DemoCluster& cluster = *bridge().demoCluster();
        QCOMPARE(cluster.nodes().front().state, State::Frozen);
        QCOMPARE(cluster.nodes().back().state, State::Lossy);
        QVERIFY(!findItem("demoPartition")->isEnabled());
        QVERIFY(button("demoHeal").isVisible());
        button("demoHeal").click();
        QVERIFY(!cluster.isPartitioned());
        QVERIFY(!button("demoHeal").isVisible());
    }

    void healRestartsAKilledNode() {
        startDemo();
        m_fixture->window->selectNode("web-1");
        findItem("demoKill")->trigger();
        QTRY_COMPARE_WITH_TIMEOUT(shownState("web-1"), QString("dead"), kTimeoutMs);
        QVERIFY(button("demoHeal").isVisible());
        button("demoHeal").click();
        QVERIFY(!button("demoHeal").isVisible());
        QTRY_COMPARE_WITH_TIMEOUT(shownState("web-1"), QString("alive"), kTimeoutMs);
    }

    void namesBothSidesOfThePartitionInTheSameWay() {
        startDemo();
        m_fixture->action("actionShowMap").trigger();
        findItem("demoPartition")->trigger();
        const MapSnapshot& map = m_fixture->find<ClusterMap>("mapView").scene().map;
        QTRY_VERIFY_WITH_TIMEOUT(map.partition.has_value(), 4 * kTimeoutMs);
        QCOMPARE(map.groups[0].title, "Group 1");
        QCOMPARE(map.groups[1].title, "Group 2");
    }

    void switchesTheRelays() {
        startDemo();
        for (const bool isRelaying : {true, false, true}) {
            QCOMPARE(bridge().demoCluster()->isRelaying(), isRelaying);
            QCOMPARE(findItem("demoRelay")->isChecked(), isRelaying);
            findItem("demoRelay")->trigger();
        }
    }

    void followsABroadcastOnThePacketsPage() {
        startDemo();
        PacketLogModel& packets = bridge().packets();
        QCOMPARE(packets.totalCount(), 0);
        m_fixture->window->showTab(Tab::Packets);
        auto& filter = m_fixture->find<FilterBar>("packetFilterBar");
        filter.setText("type:user !from:swimscope !to:swimscope needle");
        bridge().send({.payload = "needle", .delivery = swimscope::events::Delivery::Broadcast});
        QTRY_VERIFY_WITH_TIMEOUT(packets.rowCount() > 1, kTimeoutMs);
        m_fixture->find<QTableView>("packetTable").selectRow(0);
        const auto& tree = m_fixture->find<QTreeWidget>("packetTree");
        QVERIFY(!tree.findItems("needle", Qt::MatchContains | Qt::MatchRecursive).isEmpty());
    }

    void linksAPingToItsAckAndPausesTheCapture() {
        startDemo();
        PacketLogModel& packets = bridge().packets();
        m_fixture->window->showTab(Tab::Packets);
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

    void offersFaultsInTheMenuOfANode() {
        startDemo();
        m_fixture->window->selectNode("db-1");
        auto& table = m_fixture->find<QTableView>("nodeTable");
        for (const char* item : {"Kill db-1", "Restart db-1", "Freeze db-1"}) {
            QVERIFY(withMenu(rightClick(table), [item](QMenu& menu) {
                QVERIFY2(findAction(menu, item), item);
                findAction(menu, item)->trigger();
            }));
        }
    }

    void continuesAcrossAModeSwitch() {
        startDemo();
        m_fixture->find<QAbstractButton>("modeSwitch0").click();
        QTRY_VERIFY_WITH_TIMEOUT(bridge().status().isObserving(), kTimeoutMs);
        m_fixture->window->selectNode("db-1");
        findItem("demoKill")->trigger();
        QTRY_COMPARE_WITH_TIMEOUT(shownState("db-1"), QString("dead"), kTimeoutMs);
        findItem("demoRestart")->trigger();
        m_fixture->find<QAbstractButton>("modeSwitch1").click();
        QTRY_COMPARE_WITH_TIMEOUT(m_fixture->aliveCount(), kNodeCount, kTimeoutMs);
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
        const QString address = joinAddress();
        QStringList languages;
        for (QAction* example : m_fixture->find<QMenu>("demoExamplesMenu").actions().mid(1)) {
            languages << example->text();
            example->trigger();
            QVERIFY(QApplication::clipboard()->text().contains(address));
        }
        QCOMPARE(languages, (QStringList{"Copy Python example", "Copy Go example"}));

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
