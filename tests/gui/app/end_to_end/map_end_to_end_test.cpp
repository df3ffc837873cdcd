#include <QDir>
#include <QPushButton>

#include "gui/pages/console/console_pane.h"
#include "gui/pages/findings/finding_card.h"
#include "gui/pages/map/cluster_map.h"
#include "gui/pages/nodes/node_table_view.h"
#include "gui/pages/nodes/nodes_pane.h"
#include "gui/pages/timeline/timeline_page.h"
#include "gui/widgets/tables/filter_bar.h"
#include "tests/gui/support/context_menu.h"
#include "tests/gui/support/test_program.h"
#include "tests/gui/support/window_fixture.h"

using namespace swimscope::gui;
using namespace swimscope::gui::test;

class MapEndToEndTest : public QObject {
    Q_OBJECT

    std::unique_ptr<WindowFixture> m_fixture;

    ClusterMap& map() const { return m_fixture->find<ClusterMap>("mapView"); }
    NodesPane& pane() const { return *m_fixture->window->findChild<NodesPane*>(); }
    QString packetSource() const { return map().scene().packetNote; }
    const MapSnapshot& snapshot() const {
        map().refresh();
        return map().scene().map;
    }
    MapNode node(const NodeName& name) const {
        const MapSnapshot& current = snapshot();
        return current.nodes[current.find(name).value()];
    }
    void join() {
        QCOMPARE(m_fixture->joinDemo(), kDemoMembers);
        m_fixture->action("actionShowMap").trigger();
        m_fixture->cluster.drain();
        QVERIFY(snapshot().localNode);
    }
    void observe(const swimscope::session::Source& source, bool alwaysPing = false) {
        ConnectionSettings settings;
        settings.seeds = {m_fixture->cluster.seed()};
        settings.mode = AccessMode::Observe;
        settings.source = source;
        settings.alwaysPing = alwaysPing;
        settings.approveCommand();
        QCOMPARE(m_fixture->bridge->start(settings), QString());
        m_fixture->advance();
        m_fixture->action("actionShowMap").trigger();
        QVERIFY(!snapshot().nodes.isEmpty());
    }
    bool awaitPacket() const {
        return m_fixture->cluster.advanceUntil([this] { return !map().flights().empty(); });
    }

    void compareWithTable() const {
        const NodeTableModel& table = m_fixture->bridge->nodes();
        const MapSnapshot& shown = snapshot();
        QCOMPARE(map().scene().layout.nodes.size() + shown.omittedCount, table.rowCount());
        for (const MapNode& drawn : shown.nodes) {
            const QModelIndex rtt = table.index(table.findRow(drawn.name), NodeTableModel::Rtt);
            QVERIFY(!map().findNodeRect(drawn.name).isEmpty());
            QCOMPARE(static_cast<int>(drawn.state), rtt.data(NodeTableModel::StateRole).toInt());
            const QString cell = rtt.data().toString();
            QCOMPARE(drawn.rttText,
                     cell.endsWith("ms") || cell.endsWith("(TCP)") ? cell : QString());
            QCOMPARE(drawn.findingSeverity, table.record(drawn.name)->findingSeverity);
        }
    }

private Q_SLOTS:
    void init() {
        m_fixture = std::make_unique<WindowFixture>();
        m_fixture->window->resize(1280, 720);
    }
    void cleanup() { m_fixture.reset(); }

    void agreesWithTheTable_data() {
        QTest::addColumn<QString>("path");
        const QDir folder(SWIMSCOPE_RESOURCES "/../tests/incidents");
        for (const QString& name : folder.entryList({"*.swimscope"})) {
            QTest::newRow(qPrintable(name)) << folder.filePath(name);
        }
    }

    void agreesWithTheTable() {
        constexpr int kSteps = 10;
        QFETCH(QString, path);
        observe(swimscope::session::FileSource{path.toStdString()});
        HistoryModel& history = m_fixture->bridge->history();
        const auto [from, until] = history.info().extent.value();
        bool hasPartition = false;
        for (int step = 1; step <= kSteps; ++step) {
            history.seek(from + (until - from) * step / kSteps);
            m_fixture->cluster.drain();
            compareWithTable();
            hasPartition |= snapshot().partition.has_value();
        }
        const QString name = QTest::currentDataTag();
        // Version 0.4.0 did not record the groups of a partial partition.
        const bool isSeparated = name.contains("partition") || name.contains("isolated");
        QCOMPARE(hasPartition, isSeparated && !name.contains("partial"));
        QCOMPARE(packetSource(), "No packets in a replay");
    }

    void drawsTheLinkThatAFindingNames() {
        observe({}, /*alwaysPing=*/true);
        QVERIFY(m_fixture->cluster.apply(swimscope::sim::Cut{2, 1, /*oneWay=*/true}));
        m_fixture->advance(std::chrono::minutes(3));
        const MapLink link{*snapshot().find("web-2"), *snapshot().find("web-1"), /*isOneWay=*/true};
        QCOMPARE(snapshot().brokenLinks, QList<MapLink>{link});
    }

    void drawsNoLinkToAStoppedProcess() {
        observe({});
        m_fixture->cluster.kill("db-1");
        QVERIFY(
            !m_fixture->cluster.advanceUntil([this] { return !snapshot().brokenLinks.isEmpty(); }));
    }

    void numbersTheLargestGroupFirst() {
        observe({});
        // The smaller group has api-1, which is first by name.
        for (const swimscope::sim::HostId from : {1u, 2u, 5u}) {
            for (const swimscope::sim::HostId to : {3u, 4u}) {
                QVERIFY(m_fixture->cluster.apply(swimscope::sim::Cut{from, to}));
            }
        }
        m_fixture->advance(std::chrono::minutes(1));
        QCOMPARE(snapshot().groups.value(0).title, "Group 1");
        QCOMPARE(snapshot().groups.value(0).nodes.size(), 3);
    }

    void sharesTheSelectionTheFilterAndTheMenu() {
        join();
        const QRect place = map().findNodeRect("db-1");
        QTest::mouseClick(map().viewport(), Qt::LeftButton, {}, place.center());
        m_fixture->cluster.drain();
        QVERIFY(pane().table().selectedNode() == NodeName("db-1"));
        QCOMPARE(map().findNodeRect("db-1"), place);
        QVERIFY(
            withMenu(rightClick(map()), [](QMenu& menu) { QVERIFY(findAction(menu, "Ping")); }));

        pane().setFilter("name~web");
        QVERIFY(node("db-1").isFilteredOut);
        QSet<NodeName> visited;
        for (int i = 0; i < kDemoMembers; ++i) {
            QTest::keyClick(&map(), Qt::Key_Right);
            visited += map().scene().selection;
        }
        QCOMPARE(visited.size(), m_fixture->bridge->nodes().rowCount());
        QCOMPARE(map().findNodeRect("db-1"), place);
    }

    void marksAllNodesOfAFinding() {
        join();
        pane().setFilter("name~web");
        m_fixture->window->showTab(Tab::Timeline);
        Q_EMIT m_fixture->window->findChild<SessionPages*>()->timeline().details().nodesRequested(
            {"reaped", "web-1", "db-1"});
        m_fixture->advance();
        QCOMPARE(map().scene().selection, (QSet<NodeName>{"web-1", "db-1"}));
    }

    void keepsThePlaceOfTheLocalNodeAfterDisconnecting() {
        join();
        const QList<MapGroup> groups = snapshot().groups;
        m_fixture->bridge->stop();
        m_fixture->advance();
        QCOMPARE(node("scope").state, MemberState::Left);
        QVERIFY(snapshot().groups == groups);
    }

    void drawsMeasuredLinksOnlyBetweenRunningNodes() {
        join();
        const auto hasLink = [this] {
            const int peer = snapshot().find("db-1").value();
            return std::ranges::any_of(snapshot().links, [peer](const MapLink& link) {
                return link.from == peer || link.to == peer;
            });
        };
        QVERIFY(m_fixture->cluster.advanceUntil(hasLink));
        m_fixture->cluster.kill("db-1");
        QVERIFY(m_fixture->cluster.advanceUntil([this] { return node("db-1").hasEnded(); }));
        QVERIFY(!hasLink());
        QVERIFY(!snapshot().links.isEmpty());
    }

    void limitsTheNodesThatDiedLongAgo() {
        observe({});
        for (const char* name : {"db-1", "api-1", "cache-1", "web-2"}) {
            m_fixture->cluster.kill(name);
            m_fixture->advance(std::chrono::seconds(30));
        }
        QCOMPARE(snapshot().omittedCount, 0);
        m_fixture->advance(std::chrono::minutes(6));
        QVERIFY(!snapshot().find("db-1"));
        QVERIFY(snapshot().find("web-2"));
        compareWithTable();
        pane().setFilter("state:dead");
        QVERIFY(snapshot().find("db-1"));
    }

    void omitsTheLocalNodeAfterAReturnToObserve() {
        join();
        m_fixture->find<QAbstractButton>("modeSwitch0").click();
        m_fixture->advance();
        QVERIFY(!snapshot().find("scope"));
        m_fixture->advance(std::chrono::seconds(10));
        m_fixture->bridge->history().seek(swimscope::base::WallTime::max());
        m_fixture->cluster.drain();
        QVERIFY(m_fixture->bridge->status().clock().isReplaying());
        QVERIFY(m_fixture->bridge->nodes().record("scope") && !snapshot().find("scope"));
        m_fixture->bridge->history().goLive();
        m_fixture->advance();
        m_fixture->find<QAbstractButton>("modeSwitch1").click();
        m_fixture->advance();
        QVERIFY(snapshot().localNode);
    }

    void changesAStateTogetherWithTheTable() {
        join();
        const NodeTableModel& table = m_fixture->bridge->nodes();
        const QObject context;
        connect(&table, &NodeTableModel::countsChanged, &context, [&] {
            for (const MapNode& drawn : map().scene().map.nodes) {
                QCOMPARE(drawn.state, table.record(drawn.name)->state());
            }
        });
        m_fixture->cluster.kill("db-1");
        QVERIFY(m_fixture->cluster.advanceUntil(
            [&] { return table.countByState(MemberState::Dead) == 1; }));
    }

    void countsASuspicionDown() {
        join();
        m_fixture->cluster.kill("db-1");
        QVERIFY(m_fixture->cluster.advanceUntil([this] { return node("db-1").timer.has_value(); }));
        m_fixture->advance(node("db-1").timer->remaining + std::chrono::seconds(1));
        QCOMPARE(node("db-1").state, MemberState::Dead);
        QVERIFY(!node("db-1").timer);
        QVERIFY(snapshot().brokenLinks.isEmpty());
    }

    void marksTheRecipientsOfTheSelectedMessage() {
        join();
        m_fixture->bridge->send({{"db-1"}, "hello"});
        m_fixture->advance();
        m_fixture->find<FilterBar>("messageFilterBar").setText("dir:in | dir:out");
        m_fixture->window->findChild<ConsolePane*>()->table().selectRow(0);
        QVERIFY(map().scene().message && map().scene().message->findRecipient("db-1"));
    }

    void showsADepartedSwimscopeNodeWithItsMessage() {
        join();
        const NodeName local = m_fixture->bridge->status().nodeName().value();
        m_fixture->bridge->setAccessMode(AccessMode::Observe);
        m_fixture->advance(std::chrono::seconds(10));
        QVERIFY(!snapshot().find(local));
        const auto message = std::make_shared<swimscope::events::MessageRecord>();
        message->transmissions.push_back({{}, local.wireBytes(), "db-1"});
        map().markRecipients(message);
        QVERIFY(map().scene().map.find(local));
        map().markRecipients(nullptr);
        QVERIFY(!map().scene().map.find(local));
    }

    void showsProtocolTrafficOnlyWhileVisible() {
        join();
        QVERIFY(awaitPacket());
        m_fixture->window->showTab(Tab::Compare);
        m_fixture->advance();
        QVERIFY(map().flights().empty());
    }

    void neverStartsARemoteCapture() {
        observe(swimscope::session::ViaSource{"ssh bastion"});
        m_fixture->advance();
        QVERIFY(map().flights().empty());
        QVERIFY(packetSource().startsWith("No packets"));
        QCOMPARE(map().scene().host.name, "ssh bastion");
        m_fixture->window->showTab(Tab::Packets);
        m_fixture->window->showTab(Tab::Cluster);
        QVERIFY(awaitPacket());
        QVERIFY(packetSource().contains("measurements"));
    }
};

SWIMSCOPE_GUI_TEST(MapEndToEndTest)
#include "map_end_to_end_test.moc"
