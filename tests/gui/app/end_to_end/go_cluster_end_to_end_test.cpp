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
#include "gui/pages/console/message_composer.h"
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
    swimscope::events::MessageRef findLastMessage() const {
        const ConsoleModel& console = m_fixture->bridge->console();
        for (int row = console.rowCount() - 1; row >= 0; --row) {
            if (const auto message = console.message(row)) {
                return message;
            }
        }
        return nullptr;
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

    void aNestedPayloadArrivesAfterCopyAndAfterEditAndSend() {
        // Type 1, then {7: 256 as uint32, "Body": binary with {"Place": "blue"}}.
        const QByteArray received = "018207ce00000100a4426f6479c40c81a5506c616365a4626c7565";
        m_fixture->action("actionShowMessages").trigger();
        m_peer.write("join " + m_fixture->bridge->status().address().toUtf8() +
                     "\nsend-reliable scope " + received + "\n");
        QTRY_VERIFY_WITH_TIMEOUT(findLastMessage() != nullptr, kTimeoutMs);
        const ConsoleModel& console = m_fixture->bridge->console();
        for (int row = 0; row < console.rowCount(); ++row) {
            if (console.message(row)) {
                m_fixture->find<QTableView>("messageTable").selectRow(row);
            }
        }
        auto& editor = m_fixture->find<QPlainTextEdit>("payloadText");
        auto& send = m_fixture->find<QPushButton>("sendButton");
        const auto sendWithPlace = [&](const QString& place) {
            editor.moveCursor(QTextCursor::Start);
            QVERIFY(editor.toPlainText().contains("bytes(msgpack({") && editor.find("blue"));
            QTest::keyClicks(&editor, place);
            m_fixture->find<MessageComposer>("messageComposer").setTarget("go");
            QTRY_VERIFY_WITH_TIMEOUT(send.isEnabled(), kTimeoutMs);
            send.click();
        };

        m_fixture->find<QPushButton>("copyPayloadButton").click();
        m_fixture->find<QPushButton>("editAsNewButton").click();
        sendWithPlace("red");
        QTRY_VERIFY_WITH_TIMEOUT(
            hasPeerPrinted("\"018207ce00000100a4426f6479c40b81a5506c616365a3726564\""), kTimeoutMs);

        // The copy has the values and their types, but not the width of the integer.
        m_fixture->find<MessageComposer>("messageComposer").clearDraft();
        editor.paste();
        sendWithPlace("green");
        QTRY_VERIFY_WITH_TIMEOUT(
            hasPeerPrinted("\"018207cd0100a4426f6479c40d81a5506c616365a5677265656e\""), kTimeoutMs);
    }

    void theEngineTheCliAndTheComposerRefuseTheSameMessages() {
        using swimscope::events::Delivery;
        const auto& composer = m_fixture->find<MessageComposer>("messageComposer");
        const SessionStatus& status = m_fixture->bridge->status();
        QTRY_VERIFY_WITH_TIMEOUT(status.isMember(), kTimeoutMs);
        const auto oneByteAbove = [](std::size_t limit) {
            return QByteArray(static_cast<qsizetype>(limit) + 1, 'x');
        };
        const swimscope::events::PayloadLimitsByKind limits = status.sendContext().limits;
        const QList<std::pair<QStringList, OutgoingMessage>> cases{
            {{"--broadcast"}, {{}, "", Delivery::Broadcast}},
            {{"--broadcast"}, {{}, oneByteAbove(limits.raw.broadcast), Delivery::Broadcast}},
            {{"--broadcast", "--envelope", "--name", "scope"},
             {.payload = oneByteAbove(limits.envelope.broadcast),
              .delivery = Delivery::Broadcast,
              .envelope = true}},
            {{"--event", "deploy"}, {.delivery = Delivery::UserEvent, .name = "deploy"}},
            {{"--envelope"}, {.nodes = {"go"}, .envelope = true}},
            {{"--udp"}, {{"go"}, oneByteAbove(limits.raw.datagram), Delivery::BestEffort}}};
        for (const auto& [options, message] : cases) {
            QTRY_VERIFY_WITH_TIMEOUT(composer.checkMessage({{"go"}, "x"}).isEmpty(), kTimeoutMs);
            const QString answer = composer.checkMessage(message);
            QVERIFY2(!answer.isEmpty(), qPrintable(options.join(' ')));

            const auto readEngineAnswer = [this] {
                const auto sent = findLastMessage();
                if (!sent) {
                    return QString();
                }
                const auto& error = sent->recipients.empty() || !sent->error.empty()
                                        ? sent->error
                                        : sent->recipients.front().reason;
                return QString::fromStdString(error.english());
            };
            m_fixture->bridge->send(message);
            QTRY_COMPARE_WITH_TIMEOUT(readEngineAnswer(), answer, kTimeoutMs);

            QProcess cli;
            cli.start(SWIMSCOPE_NODE, QStringList{"send", ownHost(1), "-", "--json"} + options);
            cli.write(message.payload);
            cli.closeWriteChannel();
            QVERIFY(cli.waitForFinished(kTimeoutMs));
            QCOMPARE(QString(cli.readAllStandardError()).simplified(), "swimscope-node: " + answer);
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
