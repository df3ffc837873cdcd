#include "gui/bridge/session_bridge.h"

#include <QSignalSpy>
#include <QtTest>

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
    bool consoleContains(const QString& text) {
        return rows(m_bridge->console(), {0}).join('\n').contains(text);
    }
    int lastConsoleKind() {
        const auto& console = m_bridge->console();
        return console.index(console.rowCount() - 1, 0).data(ConsoleModel::KindRole).toInt();
    }
    /// Returns the rows of the sent messages. The log also contains received messages.
    QModelIndexList sentMessages() {
        const auto& log = m_bridge->messages();
        return log.match(log.index(0, MessageLogModel::Result), MessageLogModel::OutgoingRole, true,
                         /*hits=*/-1, Qt::MatchExactly);
    }
    QString lastResult() {
        const QModelIndexList sent = sentMessages();
        return sent.isEmpty() ? QString() : sent.last().data().toString();
    }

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
        QVERIFY(m_bridge->events().totalCount() >= 4);
    }

    void tracksMessageResults() {
        QCOMPARE(m_bridge->start(demo()), QString());
        m_cluster->advance();
        QCOMPARE(aliveCount(), kDemoMembers);
        m_bridge->send({{peer()}, "hello"});
        m_cluster->advance();
        QCOMPARE(lastResult(), "1 sent");
        m_bridge->send({{}, "to all nodes", swimscope::events::Delivery::Broadcast});
        m_bridge->send({{peer(), "no-such-node"}, "hello"});
        m_cluster->advance();
        QCOMPARE(lastResult(), "1 sent, 1 failed");
        const QModelIndexList sent = sentMessages();
        QCOMPARE(sent.size(), 3);
        QVERIFY(sent[2].data(MessageLogModel::FailedRole).toBool());
        QVERIFY(!sent[0].data(MessageLogModel::FailedRole).toBool());
        m_cluster->send(peer().escaped(), "scope", "reply");
        m_cluster->advance();
        QVERIFY(rows(m_bridge->messages(), {MessageLogModel::Preview}).contains("reply"));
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
        m_bridge->submitLine("members");
        m_cluster->advance();
        QVERIFY(consoleContains("ms  "));
    }

    void runsConsoleCommands() {
        QCOMPARE(m_bridge->start(demo()), QString());
        m_cluster->advance();
        QCOMPARE(aliveCount(), kDemoMembers);
        m_bridge->submitLine("members");
        m_cluster->advance();
        QVERIFY(consoleContains(peer().escaped() + " "));
        m_bridge->submitLine("health");
        m_cluster->advance();
        QVERIFY(consoleContains("Health score"));
        m_bridge->submitLine("send no-such-node hello");
        m_cluster->advance();
        QCOMPARE(lastConsoleKind(), int(ConsoleModel::Failure));
        QCOMPARE(m_bridge->messages().rowCount(), 1);
    }

    void printsTheRecipientsOfConsoleMessagesOnly() {
        QCOMPARE(m_bridge->start(demo()), QString());
        m_cluster->advance();
        m_bridge->send({{peer()}, "from the composer"});
        m_bridge->submitLine("broadcast hello");
        m_cluster->advance(std::chrono::minutes(1));
        const QStringList lines = rows(m_bridge->console(), {0});
        QVERIFY(lines.contains("Recipients of “broadcast hello”:"));
        QCOMPARE(lines.filter("EVIDENCE").size(), 1);
        QVERIFY(consoleContains(peer().escaped() + "  "));
        QCOMPARE(lines.last(), lastResult());
    }

    void printsQueryResponsesButNotAcks() {
        using swimscope::app_protocols::QueryResponse;
        Script script;
        SessionBridge bridge;
        bridge.setSessionFactory([&script](const auto&) -> SimulatedCluster::SessionResult {
            return std::unique_ptr<swimscope::session::Session>(
                std::make_unique<ScriptedSession>(script));
        });
        ConnectionSettings settings = demo();
        settings.source = {};
        QCOMPARE(bridge.start(settings), QString());
        bridge.submitLine("query load");
        EventBuilder events;
        events.addAppEvent(QueryResponse{1, "a", /*isAck=*/true});
        events.addAppEvent(QueryResponse{1, "a", /*isAck=*/false, {}, {'4', '2'}});
        script.records = events.take();
        QTRY_COMPARE(bridge.console().rowCount(), 2);
        QVERIFY(rows(bridge.console(), {0}).last().endsWith(": 42"));
    }

    void handlesLocalCommandsWithoutSession() {
        m_bridge->submitLine("   ");
        QCOMPARE(m_bridge->console().rowCount(), 0);
        m_bridge->submitLine("help");
        QVERIFY(consoleContains("All commands: members"));
        QVERIFY(!consoleContains("--best-effort"));
        m_bridge->submitLine("help send");
        QVERIFY(consoleContains("--best-effort"));
        m_bridge->submitLine("no-such-command");
        QCOMPARE(lastConsoleKind(), int(ConsoleModel::Failure));
        m_bridge->submitLine("members");
        QVERIFY(consoleContains("Not connected"));
        QSignalSpy quit(m_bridge.get(), &SessionBridge::quitRequested);
        m_bridge->submitLine("quit");
        QCOMPARE(quit.count(), 1);
        QVERIFY(m_bridge->completionsForLine("mem").candidates.contains("members"));
    }

    void ignoresRequestsWithoutSession() {
        m_bridge->send({{"a"}, "x"});
        m_bridge->ping("a");
        m_bridge->stop();
        QCOMPARE(m_bridge->messages().rowCount(), 0);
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
        const QStringList events =
            rows(m_bridge->events(), {EventLogModel::Kind, EventLogModel::Node});
        QVERIFY2(events.contains("leave scope"), qPrintable(events.join('\n')));
        QCOMPARE(m_bridge->nodes().record("scope")->state(), MemberState::Left);
        QCOMPARE(sentMessages().size(), 1);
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

    void parseErrorDoesNotRevealKey() {
        const QString key = QString::fromLatin1(QByteArray(16, 'k').toBase64());
        m_bridge->submitLine("key add " + key);
        m_bridge->submitLine(key);
        m_bridge->submitLine("keys " + key);
        QVERIFY(consoleContains("Invalid command"));
        QVERIFY(!consoleContains(key));
    }

    void completesNamesWithSpaces() {
        ConnectionSettings settings = demo();
        settings.name = "my scope";
        QCOMPARE(m_bridge->start(settings), QString());
        m_cluster->advance();
        QCOMPARE(aliveCount(), kDemoMembers);
        const ConsoleCompletion found =
            m_bridge->completionsForLine(QString::fromUtf8("ping \"my"));
        QCOMPARE(found.from, 5);
        QCOMPARE(found.candidates, QStringList{"\"my scope\""});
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
        const MessageSizeLimits limits = m_bridge->status().envelopePayloadLimits();
        QVERIFY(limits.broadcastIsUserEvent);
        QVERIFY(m_bridge->status().rawPayloadLimits().bestEffort > limits.bestEffort);
        m_bridge->send({.nodes = {peer()},
                        .payload = QByteArray(limits.bestEffort, 'x'),
                        .delivery = swimscope::events::Delivery::BestEffort,
                        .envelope = true});
        m_cluster->advance();
        QCOMPARE(lastResult(), "1 sent");
        const auto& log = m_bridge->messages();
        m_bridge->submitLine("event deploy v42");
        m_cluster->advance();
        QCOMPARE(log.rowCount(), 2);
        QCOMPARE(log.index(1, MessageLogModel::Preview).data().toString(),
                 QStringLiteral("deploy: v42"));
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

    void endsWhenLeaveIsTyped() {
        QSignalSpy stopped(m_bridge.get(), &SessionBridge::stopped);
        QCOMPARE(m_bridge->start(demo()), QString());
        m_cluster->advance();
        QCOMPARE(aliveCount(), kDemoMembers);
        m_bridge->submitLine("leave");
        m_cluster->advance();
        QCOMPARE(stopped.count(), 1);
        QVERIFY(!m_bridge->isRunning());
        QVERIFY(!m_bridge->status().notices().isError());
    }

    void restartsOnSamePort() {
        ConnectionSettings again = demo();
        again.source = {};
        again.seeds = {m_cluster->seed()};
        again.acceptedRisks = {swimscope::events::JoinRisk::Kind::UnknownProgram};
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
