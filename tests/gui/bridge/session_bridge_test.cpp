#include "gui/bridge/session_bridge.h"

#include <QSignalSpy>
#include <QtTest>

#include "tests/gui/support/console_rows.h"
#include "tests/gui/support/event_builder.h"
#include "tests/gui/support/scripted_session.h"
#include "tests/gui/support/simulated_cluster.h"
#include "tests/gui/support/test_program.h"

using namespace swimscope::gui;
using namespace swimscope::gui::test;
namespace swim = swimscope::swim;

class SessionBridgeTest : public QObject {
    Q_OBJECT

    std::unique_ptr<SimulatedCluster> m_cluster;
    std::unique_ptr<SessionBridge> m_bridge;

    static ConnectionSettings demo() {
        ConnectionSettings settings;
        settings.name = "scope";
        settings.bind = SimulatedCluster::spareAddress(1).toStdString();
        settings.timing = swimscope::swim::Timing::Local;
        settings.source = swimscope::session::DemoSource{};
        return settings;
    }
    /// Returns the number of alive nodes, or 0 until the local node has joined.
    int aliveCount() {
        const bool joined = m_bridge->status().connectionState().kind ==
                            swimscope::events::ConnectionState::Kind::Joined;
        return joined ? m_bridge->nodes().countByState(MemberState::Alive) : 0;
    }
    /// Returns the name of any node other than the local node.
    NodeName peer() {
        for (const NodeName& name : m_bridge->nodes().nodeNames()) {
            if (name != m_bridge->status().nodeName()) {
                return name;
            }
        }
        return {};
    }
    QStringList results() { return listMessages(m_bridge->console(), ConsoleRow::Note); }
    QString lastResult() { return results().value(results().size() - 1); }

private Q_SLOTS:
    void init() {
        m_cluster = std::make_unique<SimulatedCluster>();
        m_bridge = std::make_unique<SessionBridge>();
        m_cluster->attach(*m_bridge);
    }
    void cleanup() { m_bridge.reset(); }

    void joinsDemoCluster() {
        QSignalSpy started(m_bridge.get(), &SessionBridge::started);
        QSignalSpy updated(m_bridge.get(), &SessionBridge::updated);
        QCOMPARE(m_bridge->start(demo()), QString());
        QCOMPARE(started.count(), 1);
        QVERIFY(m_bridge->isRunning());
        m_cluster->advance();
        QCOMPARE(aliveCount(), kDemoMembers);
        QVERIFY(updated.count() > 0);
        QCOMPARE(m_bridge->status().phase(), SessionStatus::Phase::Joined);
        QCOMPARE(m_bridge->status().nodeName(), NodeName("scope"));
        QVERIFY(m_bridge->nodes().record("scope")->isLocal);
        QVERIFY(m_bridge->console().totalCount() >= 4);
    }

    void reportsAFailedSendInOneRow() {
        QCOMPARE(m_bridge->start(demo()), QString());
        m_cluster->advance();
        QCOMPARE(aliveCount(), kDemoMembers);
        ConsoleModel& console = m_bridge->console();
        console.setGroupVisible(ConsoleModel::Messages, false);
        console.setFilter("ghost");
        m_bridge->send({{"ghost"}, "hello"});
        m_cluster->advance();
        QCOMPARE(console.rowCount(), 1);
        QVERIFY(console.message(0) && console.message(0)->hasFailed());
        // Other commands have no row of their own.
        m_bridge->ping("ghost");
        m_cluster->advance();
        QCOMPARE(console.rowCount(), 2);
    }

    void namesTheRecipientOfAFailedSendOnce() {
        QCOMPARE(m_bridge->start(demo()), QString());
        m_cluster->advance();
        QCOMPARE(aliveCount(), kDemoMembers);
        const NodeName node = peer();
        m_cluster->kill(node.escaped());
        // The first send fails in the transport, and the second one after the node was reaped.
        for (int i = 1; i <= 2; ++i) {
            m_bridge->send({{node}, "hello"});
            QVERIFY(m_cluster->advanceUntil(
                [&] { return results().size() == i && lastResult() != "Sending"; }));
            QVERIFY2(lastResult().startsWith("Cannot send: "), qPrintable(lastResult()));
            QVERIFY2(!lastResult().contains(node.escaped()), qPrintable(lastResult()));
            QVERIFY(m_cluster->advanceUntil(
                [&] { return m_bridge->nodes().record(node)->reapedAt.has_value(); }));
        }
    }

    void tracksMessageResults() {
        QCOMPARE(m_bridge->start(demo()), QString());
        m_cluster->advance();
        QCOMPARE(aliveCount(), kDemoMembers);
        m_bridge->send({{peer()}, "hello"});
        m_cluster->advance();
        QCOMPARE(lastResult(), "Sent");
        m_bridge->send({{}, "to all nodes", swimscope::events::Delivery::Broadcast});
        m_bridge->send({{peer(), "no-such-node"}, "hello"});
        m_cluster->advance();
        QCOMPARE(lastResult(), "Sent to 1 of 2, 1 failed");
        QCOMPARE(results().size(), 3);
        // With local timing, a peer that has missed the gossip learns of the join by push/pull.
        QVERIFY(m_cluster->advanceUntil([this] {
            return static_cast<int>(m_bridge->status().connectionState().listedBy) ==
                   kDemoMembers - 1;
        }));
        m_cluster->send(peer().escaped(), "scope", "reply");
        m_cluster->advance();
        QVERIFY(listMessages(m_bridge->console()).contains("reply"));
    }

    void measuresPing() {
        QCOMPARE(m_bridge->start(demo()), QString());
        m_cluster->advance();
        QCOMPARE(aliveCount(), kDemoMembers);
        const NodeName other = peer();
        const auto samples = m_bridge->nodes().record(other)->rtt.size();
        m_bridge->ping(other);
        m_cluster->advance(std::chrono::milliseconds(100));
        QVERIFY(m_bridge->nodes().record(other)->lastRtt().has_value());
        QVERIFY(m_bridge->nodes().record(other)->rtt.size() > samples);
    }

    void ignoresRequestsWithoutSession() {
        m_bridge->send({{"a"}, "x"});
        m_bridge->ping("a");
        m_bridge->stop();
        QCOMPARE(listMessages(m_bridge->console()).size(), 0);
        QVERIFY(!m_bridge->isRunning());
    }

    void deliversAllEventsDuringLeave() {
        QSignalSpy stopped(m_bridge.get(), &SessionBridge::stopped);
        QCOMPARE(m_bridge->start(demo()), QString());
        m_cluster->advance();
        QCOMPARE(aliveCount(), kDemoMembers);
        const NodeName other = peer();
        m_bridge->send({{other}, "final message"});
        m_bridge->stop();
        // Requests made while leaving are ignored.
        m_bridge->send({{other}, "too late"});
        m_bridge->stop();
        m_cluster->advance();
        QCOMPARE(stopped.count(), 1);
        m_bridge->console().setGroupVisible(ConsoleModel::Routine, true);
        const QStringList events = rows(m_bridge->console(), {ConsoleRow::Kind, ConsoleRow::Node});
        QVERIFY2(events.contains("leave scope"), qPrintable(events.join('\n')));
        QCOMPARE(m_bridge->nodes().record("scope")->state(), MemberState::Left);
        QCOMPARE(results().size(), 1);
        QVERIFY2(!lastResult().contains("Sending"), qPrintable(lastResult()));
    }

    void invalidSettingsKeepRunningSession() {
        QCOMPARE(m_bridge->start(demo()), QString());
        m_cluster->advance();
        QCOMPARE(aliveCount(), kDemoMembers);
        ConnectionSettings wrong = demo();
        wrong.bind = "not an address";
        QVERIFY(!m_bridge->start(wrong).isEmpty());
        QVERIFY(m_bridge->isRunning());
        QCOMPARE(m_bridge->status().phase(), SessionStatus::Phase::Joined);
        QCOMPARE(aliveCount(), kDemoMembers);
    }

    void reportsPayloadLimits() {
        // Only another Swimscope node accepts messages in a Serf cluster.
        SessionBridge other;
        m_cluster->attach(other);
        ConnectionSettings serf = demo();
        serf.source = {};
        serf.bind.clear();
        serf.app = "serf";
        serf.name = "other";
        QCOMPARE(other.start(serf), QString());
        m_cluster->advance();
        QVERIFY(!other.status().address().isEmpty());
        serf.name = "scope";
        serf.seeds = {other.status().address().toStdString()};
        QCOMPARE(m_bridge->start(serf), QString());
        m_cluster->advance();
        QCOMPARE(aliveCount(), 2);
        const swimscope::events::SendContext context = m_bridge->status().sendContext();
        const auto& limits = context.limits.envelope;
        QVERIFY(context.usesSerfProtocol());
        QVERIFY(context.limits.raw.bestEffort > limits.bestEffort);
        m_bridge->send({.nodes = {peer()},
                        .payload = QByteArray(static_cast<qsizetype>(limits.bestEffort), 'x'),
                        .delivery = swimscope::events::Delivery::BestEffort,
                        .envelope = true});
        m_cluster->advance();
        QCOMPARE(lastResult(), "Sent");
        m_bridge->send({.payload = "v42",
                        .delivery = swimscope::events::Delivery::UserEvent,
                        .name = "deploy"});
        m_cluster->advance();
        QCOMPARE(listMessages(m_bridge->console()).mid(1), QStringList{"deploy: v42"});
    }

    void leavesInTheBackground() {
        QSignalSpy stopped(m_bridge.get(), &SessionBridge::stopped);
        QCOMPARE(m_bridge->start(demo()), QString());
        m_cluster->advance();
        QCOMPARE(aliveCount(), kDemoMembers);
        m_bridge->stop();
        QVERIFY(!m_bridge->isRunning());
        QCOMPARE(stopped.count(), 0);
        QCOMPARE(m_bridge->status().phase(), SessionStatus::Phase::Leaving);
        m_cluster->advance();
        QCOMPARE(stopped.count(), 1);
        QCOMPARE(m_bridge->status().phase(), SessionStatus::Phase::Ended);
        QVERIFY(m_bridge->status().notices().text().isEmpty());
    }

    void endsWhenLeaveIsSubmitted() {
        QSignalSpy stopped(m_bridge.get(), &SessionBridge::stopped);
        QCOMPARE(m_bridge->start(demo()), QString());
        m_cluster->advance();
        QCOMPARE(aliveCount(), kDemoMembers);
        m_bridge->submit(swimscope::session::LeaveCommand{});
        m_cluster->advance();
        QCOMPARE(stopped.count(), 1);
        QVERIFY(!m_bridge->isRunning());
        QVERIFY(!m_bridge->status().notices().isError());
    }

    void restartsOnSamePort() {
        ConnectionSettings again = demo();
        again.source = {};
        again.seeds = {m_cluster->seed()};
        again.acceptedRisks = swimscope::events::listProgramRisks();
        QCOMPARE(m_bridge->start(again), QString());
        m_cluster->advance();
        QCOMPARE(aliveCount(), kDemoMembers);
        QCOMPARE(m_bridge->status().address().toStdString(), again.bind);
        again.name = "second";
        QSignalSpy started(m_bridge.get(), &SessionBridge::started);
        QCOMPARE(m_bridge->start(again), QString());
        QCOMPARE(started.count(), 0);
        m_cluster->advance();
        QCOMPARE(started.count(), 1);
        m_cluster->advance();
        QCOMPARE(aliveCount(), kDemoMembers);
        QCOMPARE(m_bridge->status().nodeName(), NodeName("second"));
        QCOMPARE(m_bridge->status().address().toStdString(), again.bind);
        const NodeRecord* previous = m_bridge->nodes().record("scope");
        QVERIFY(previous == nullptr || !previous->isLocal);
    }

    void returnsSingleLineStartError() {
        ConnectionSettings settings = demo();
        settings.bind = "not an address";
        const QString error = m_bridge->start(settings);
        QVERIFY(!error.isEmpty());
        QVERIFY(!error.contains('\n'));
        QVERIFY(!m_bridge->isRunning());
        QCOMPARE(m_bridge->status().phase(), SessionStatus::Phase::Offline);
    }
};

SWIMSCOPE_GUI_TEST(SessionBridgeTest)
#include "session_bridge_test.moc"
