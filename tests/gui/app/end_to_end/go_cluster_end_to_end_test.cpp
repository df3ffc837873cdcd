#include <QComboBox>
#include <QJsonDocument>
#include <QLineEdit>
#include <QPlainTextEdit>
#include <QProcess>
#include <QPushButton>
#include <QTableView>
#include <QToolButton>
#include <QtTest>

#include "gui/models/logs/console_model.h"
#include "gui/models/status/findings_model.h"
#include "tests/gui/support/event_builder.h"
#include "tests/gui/support/test_program.h"
#include "tests/gui/support/window_fixture.h"

using namespace swimscope::gui;
using namespace swimscope::gui::test;

/// Joins the main window to two Go memberlist programs (tests/interop/gopeer).
class GoClusterEndToEndTest : public QObject {
    Q_OBJECT

    std::unique_ptr<WindowFixture> m_fixture;
    QProcess m_peer;
    /// The seed, which keeps the cluster reachable after m_peer is killed.
    QProcess m_otherPeer;
    QByteArray m_peerOutput;

    bool hasPeerPrinted(const QByteArray& text) {
        return (m_peerOutput += m_peer.readAll()).contains(text);
    }
    const NodeRecord& peerRecord() const { return *m_fixture->bridge->nodes().record("go"); }

private Q_SLOTS:
    void init() {
        m_peerOutput.clear();
        const QString program = QCoreApplication::applicationDirPath() + "/../tests/interop/gopeer";
        m_peer.start(program, {"-name", "go", "-bind", ownHost(1), "-meta", "zone=a"});
        QVERIFY2(m_peer.waitForStarted(), "the target swimscope_gopeer is not built");
        QTRY_VERIFY_WITH_TIMEOUT(hasPeerPrinted("started"), kTimeoutMs);
        m_otherPeer.start(program,
                          {"-name", "other", "-bind", ownHost(3), "-join", ownHost(1), "-trace"});
        QTRY_VERIFY_WITH_TIMEOUT(hasPeerPrinted("other"), kTimeoutMs);
        m_fixture = std::make_unique<WindowFixture>(WindowFixture::RealTime{});
        ConnectionSettings settings;
        settings.mode = AccessMode::Join;
        settings.name = "scope";
        settings.bind = anyPort(2).toStdString();
        // A seed that stops right after the join would end Join mode.
        settings.seeds = {QString(ownHost(3) + ":7946").toStdString()};
        settings.joinConsent.emplace().risks = swimscope::events::listProgramRisks();
        QCOMPARE(m_fixture->window->startSession(settings), QString());
        QTRY_COMPARE_WITH_TIMEOUT(m_fixture->aliveCount(), 3, kTimeoutMs);
    }

    void cleanup() {
        m_fixture.reset();
        for (QProcess* peer : {&m_peer, &m_otherPeer}) {
            peer->kill();
            peer->waitForFinished();
        }
    }

    void showsMetadataAndRtt() {
        QCOMPARE(swimscope::base::toBytes(peerRecord().meta()), swimscope::base::toBytes("zone=a"));
        QTRY_VERIFY_WITH_TIMEOUT(peerRecord().lastRtt().has_value(), kTimeoutMs);
        QVERIFY(m_fixture->bridge->nodes().record("scope")->tags.contains("swimscope"));
    }

    void deliversATypedMessageUnchanged() {
        m_fixture->action("actionShowMessages").trigger();
        m_fixture->find<QLineEdit>("recipientText").setText("go");
        auto& editor = m_fixture->find<QPlainTextEdit>("payloadText");
        auto& send = m_fixture->find<QPushButton>("sendButton");
        for (const char* mode : {"Reliable (TCP)", "Best effort (UDP)"}) {
            const QByteArray typed = QByteArray(" {\"via\": \"") + mode + "\"} ";
            editor.clear();
            QTest::keyClicks(&editor, QString::fromUtf8(typed));
            m_fixture->find<QComboBox>("delivery").setCurrentText(mode);
            QTRY_VERIFY_WITH_TIMEOUT(send.isEnabled(), kTimeoutMs);
            QTest::mouseClick(&send, Qt::LeftButton);
            QTRY_VERIFY_WITH_TIMEOUT(hasPeerPrinted('"' + typed.toHex() + '"'), kTimeoutMs);
        }
    }

    /// A further Go node acts on the local node and on "other", which logs its callbacks.
    void namesTheCallbacksThatAGoNodeLogs() {
        m_fixture->action("showRoutine").trigger();
        const QAbstractItemModel& console = *m_fixture->find<QTableView>("messageTable").model();
        const auto toSet = [](QStringList names) {
            names.removeAll(QString());
            // The program calls this function, so it is not a callback.
            names.removeAll("Join");
            names.removeDuplicates();
            names.sort();
            return names;
        };
        QStringList logged;
        const auto expect = [&](int count) {
            const auto readLog = [&] {
                while (m_otherPeer.canReadLine()) {
                    logged
                        << QJsonDocument::fromJson(m_otherPeer.readLine())["callback"].toString();
                }
                return toSet(logged);
            };
            QTRY_COMPARE_WITH_TIMEOUT(readLog().size(), count, kTimeoutMs);
            QTRY_COMPARE_WITH_TIMEOUT(toSet(rows(console, {ConsoleRow::Call})), readLog(),
                                      kTimeoutMs);
        };
        expect(2);
        QProcess actor;
        actor.start(m_peer.program(),
                    {"-name", "actor", "-bind", ownHost(4), "-join", ownHost(3), "-state", "8"});
        // The push/pulls deliver each change even if gossip misses a node.
        const QByteArray sync = QString("join %1\njoin %2\n")
                                    .arg(m_fixture->bridge->status().address(), ownHost(3))
                                    .toUtf8();
        actor.write(sync);
        expect(3);
        actor.write("send-reliable scope 6869\nsend-reliable other 6869\n");
        expect(4);
        actor.write("update zone=b\n" + sync);
        expect(5);
        actor.kill();
        actor.waitForFinished();
        expect(6);
    }

    void acknowledgingACrashKeepsTheNodeDead() {
        const ClusterHeadline& headline = m_fixture->bridge->findings().headline();
        auto& button = m_fixture->find<QPushButton>("headlineAcknowledge");
        m_peer.kill();
        QTRY_VERIFY(peerRecord().state() == MemberState::Dead && button.isVisible());
        button.click();
        QTRY_VERIFY_WITH_TIMEOUT(peerRecord().status.isAcknowledged(), kTimeoutMs);
        QCOMPARE(peerRecord().state(), MemberState::Dead);
        QVERIFY(headline.health() != swimscope::diagnosis::Health::Healthy);
        button.click();
        QTRY_VERIFY_WITH_TIMEOUT(!peerRecord().status.isAcknowledged(), kTimeoutMs);
        QCOMPARE(peerRecord().state(), MemberState::Dead);
    }
};

SWIMSCOPE_GUI_TEST(GoClusterEndToEndTest)
#include "go_cluster_end_to_end_test.moc"
