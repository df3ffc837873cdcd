#include "gui/bridge/session_bridge.h"

#include <QSignalSpy>
#include <QtTest>

#include "tests/gui/support/addresses.h"
#include "tests/gui/support/event_builder.h"
#include "tests/gui/support/test_program.h"

using namespace swimscope::gui;
using swimscope::gui::test::rows;
namespace swim = swimscope::swim;

/// Generous timeout that only a hang reaches.
constexpr int kTimeoutMs = 60000;
/// The nodes of the demo cluster and the local node.
constexpr int kDemoMembers = 6;

class SessionBridgeTest : public QObject {
    Q_OBJECT

    std::unique_ptr<SessionBridge> m_bridge;

    static ConnectionSettings demo() {
        ConnectionSettings settings;
        settings.name = "scope";
        settings.bind = test::anyPort().toStdString();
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
    QString peer() {
        for (const QString& name : m_bridge->nodes().nodeNames()) {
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
    /// Returns the rows of the sent messages. The log also contains the demo's echoes.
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
    void init() { m_bridge = std::make_unique<SessionBridge>(); }
    void cleanup() { m_bridge.reset(); }

    void joinsDemoCluster() {
        QSignalSpy started(m_bridge.get(), &SessionBridge::started);
        QSignalSpy updated(m_bridge.get(), &SessionBridge::updated);
        QCOMPARE(m_bridge->start(demo()), QString());
        QCOMPARE(started.count(), 1);
        QVERIFY(m_bridge->isRunning());
        QTRY_COMPARE_WITH_TIMEOUT(aliveCount(), kDemoMembers, kTimeoutMs);
        QVERIFY(updated.count() > 0);
        QCOMPARE(m_bridge->status().phase(), SessionStatus::Phase::Joined);
        QCOMPARE(m_bridge->status().nodeName(), QStringLiteral("scope"));
        QVERIFY(m_bridge->nodes().record("scope")->isLocal);
        QVERIFY(m_bridge->events().totalCount() >= 4);
    }

    void tracksMessageResults() {
        QCOMPARE(m_bridge->start(demo()), QString());
        QTRY_COMPARE_WITH_TIMEOUT(aliveCount(), kDemoMembers, kTimeoutMs);
        m_bridge->send({{peer()}, "hello"});
        QTRY_VERIFY_WITH_TIMEOUT(lastResult().startsWith("Sent"), kTimeoutMs);
        m_bridge->send({{}, "to all nodes", swimscope::events::Delivery::Broadcast});
        m_bridge->send({{peer(), "no-such-node"}, "hello"});
        QTRY_COMPARE_WITH_TIMEOUT(lastResult(), "1 of 2 sent; no-such-node failed", kTimeoutMs);
        const QModelIndexList sent = sentMessages();
        QCOMPARE(sent.size(), 3);
        QCOMPARE(m_bridge->messages().message(sent[2].row()).status(), SendStatus::Failed);
        QCOMPARE(m_bridge->messages().message(sent[0].row()).status(), SendStatus::Done);
        QTRY_VERIFY_WITH_TIMEOUT(
            rows(m_bridge->messages(), {MessageLogModel::Preview}).contains("echo: hello"),
            kTimeoutMs);
    }

    void measuresPing() {
        QCOMPARE(m_bridge->start(demo()), QString());
        QTRY_COMPARE_WITH_TIMEOUT(aliveCount(), kDemoMembers, kTimeoutMs);
        m_bridge->ping(peer());
        QTRY_VERIFY_WITH_TIMEOUT(m_bridge->nodes().record(peer())->lastRtt().has_value(),
                                 kTimeoutMs);
    }

    void runsConsoleCommands() {
        QCOMPARE(m_bridge->start(demo()), QString());
        QTRY_COMPARE_WITH_TIMEOUT(aliveCount(), kDemoMembers, kTimeoutMs);
        m_bridge->submitLine("members");
        QTRY_VERIFY_WITH_TIMEOUT(consoleContains(peer() + " "), kTimeoutMs);
        m_bridge->submitLine("health");
        QTRY_VERIFY_WITH_TIMEOUT(consoleContains("Health score"), kTimeoutMs);
        m_bridge->submitLine("send no-such-node hello");
        QTRY_COMPARE_WITH_TIMEOUT(lastConsoleKind(), int(ConsoleModel::Failure), kTimeoutMs);
        QCOMPARE(m_bridge->messages().rowCount(), 1);
    }

    void handlesLocalCommandsWithoutSession() {
        m_bridge->submitLine("   ");
        QCOMPARE(m_bridge->console().rowCount(), 0);
        m_bridge->submitLine("help");
        QVERIFY(consoleContains("members"));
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
        QTRY_COMPARE_WITH_TIMEOUT(aliveCount(), kDemoMembers, kTimeoutMs);
        const QString other = peer();
        m_bridge->send({{other}, "final message"});
        m_bridge->stop();
        // Requests made while leaving are ignored.
        m_bridge->send({{other}, "too late"});
        m_bridge->stop();
        QTRY_COMPARE_WITH_TIMEOUT(stopped.count(), 1, kTimeoutMs);
        const QStringList events =
            rows(m_bridge->events(), {EventLogModel::Kind, EventLogModel::Node});
        QVERIFY2(events.contains("leave scope"), qPrintable(events.join('\n')));
        QCOMPARE(m_bridge->nodes().record("scope")->state(), MemberState::Left);
        QCOMPARE(sentMessages().size(), 1);
        QVERIFY2(!lastResult().contains("Sending"), qPrintable(lastResult()));
    }

    void invalidSettingsKeepRunningSession() {
        QCOMPARE(m_bridge->start(demo()), QString());
        QTRY_COMPARE_WITH_TIMEOUT(aliveCount(), kDemoMembers, kTimeoutMs);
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
        QTRY_COMPARE_WITH_TIMEOUT(aliveCount(), kDemoMembers, kTimeoutMs);
        const ConsoleCompletion found =
            m_bridge->completionsForLine(QString::fromUtf8("ping \"my"));
        QCOMPARE(found.from, 5);
        QCOMPARE(found.candidates, QStringList{"\"my scope\""});
    }

    void reportsPayloadLimits() {
        // Only another Swimscope node accepts messages in a Serf cluster.
        SessionBridge other;
        ConnectionSettings serf = demo();
        serf.source = {};
        serf.app = "serf";
        serf.name = "other";
        QCOMPARE(other.start(serf), QString());
        QTRY_VERIFY_WITH_TIMEOUT(!other.status().address().isEmpty(), kTimeoutMs);
        serf.name = "scope";
        serf.seeds = {other.status().address().toStdString()};
        QCOMPARE(m_bridge->start(serf), QString());
        QTRY_COMPARE_WITH_TIMEOUT(aliveCount(), 2, kTimeoutMs);
        const MessageSizeLimits limits = m_bridge->status().envelopePayloadLimits();
        QVERIFY(limits.broadcastIsUserEvent);
        QVERIFY(m_bridge->status().rawPayloadLimits().bestEffort > limits.bestEffort);
        m_bridge->send({.nodes = {peer()},
                        .payload = QByteArray(limits.bestEffort, 'x'),
                        .delivery = swimscope::events::Delivery::BestEffort,
                        .envelope = true});
        QTRY_COMPARE_WITH_TIMEOUT(lastResult(), "Sent, unacknowledged", kTimeoutMs);
        const auto& log = m_bridge->messages();
        m_bridge->submitLine("event deploy v42");
        QTRY_COMPARE_WITH_TIMEOUT(log.rowCount(), 2, kTimeoutMs);
        QCOMPARE(log.index(1, MessageLogModel::Preview).data().toString(),
                 QStringLiteral("deploy: v42"));
    }

    void leavesInTheBackground() {
        QSignalSpy stopped(m_bridge.get(), &SessionBridge::stopped);
        QCOMPARE(m_bridge->start(demo()), QString());
        QTRY_COMPARE_WITH_TIMEOUT(aliveCount(), kDemoMembers, kTimeoutMs);
        m_bridge->stop();
        QVERIFY(!m_bridge->isRunning());
        QCOMPARE(stopped.count(), 0);
        QCOMPARE(m_bridge->status().phase(), SessionStatus::Phase::Leaving);
        QTRY_COMPARE_WITH_TIMEOUT(stopped.count(), 1, kTimeoutMs);
        QCOMPARE(m_bridge->status().phase(), SessionStatus::Phase::Ended);
        QVERIFY(m_bridge->status().notices().text().isEmpty());
    }

    void endsWhenLeaveIsTyped() {
        QSignalSpy stopped(m_bridge.get(), &SessionBridge::stopped);
        QCOMPARE(m_bridge->start(demo()), QString());
        QTRY_COMPARE_WITH_TIMEOUT(aliveCount(), kDemoMembers, kTimeoutMs);
        m_bridge->submitLine("leave");
        QTRY_COMPARE_WITH_TIMEOUT(stopped.count(), 1, kTimeoutMs);
        QVERIFY(!m_bridge->isRunning());
        QVERIFY(!m_bridge->status().notices().isError());
    }

    void restartsOnSamePort() {
        QCOMPARE(m_bridge->start(demo()), QString());
        QTRY_COMPARE_WITH_TIMEOUT(aliveCount(), kDemoMembers, kTimeoutMs);
        ConnectionSettings again = demo();
        again.name = "second";
        again.bind = m_bridge->status().address().toStdString();
        QSignalSpy started(m_bridge.get(), &SessionBridge::started);
        QCOMPARE(m_bridge->start(again), QString());
        QTRY_COMPARE_WITH_TIMEOUT(started.count(), 1, kTimeoutMs);
        QTRY_COMPARE_WITH_TIMEOUT(aliveCount(), kDemoMembers, kTimeoutMs);
        QCOMPARE(m_bridge->status().nodeName(), QStringLiteral("second"));
        QCOMPARE(m_bridge->status().address().toStdString(), again.bind);
        QVERIFY(m_bridge->nodes().record("scope") == nullptr);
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
