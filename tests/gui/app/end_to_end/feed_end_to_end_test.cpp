#include <QJsonDocument>
#include <QJsonObject>
#include <QProcess>
#include <QTableView>
#include <QtTest>

#include "tests/gui/support/console_rows.h"
#include "tests/gui/support/event_builder.h"
#include "tests/gui/support/test_program.h"
#include "tests/gui/support/window_fixture.h"

using namespace swimscope::gui;
using namespace swimscope::gui::test;

/// Runs one scenario with real processes, with a local and with a remote engine. The live window, a
/// seek, the reopened file and the CLI must show the same rows.
class FeedEndToEndTest : public QObject {
    Q_OBJECT

    std::unique_ptr<QTemporaryDir> m_folder;
    std::unique_ptr<WindowFixture> m_fixture;
    QProcess m_seed;
    QProcess m_crasher;
    QProcess m_leaver;

    SessionBridge& bridge() const { return *m_fixture->bridge; }
    const ConsoleModel& console() const {
        return *qobject_cast<ConsoleModel*>(m_fixture->find<QTableView>("messageTable").model());
    }
    static QString address(int host) { return ownHost(host) + ":7946"; }
    static void startPeer(QProcess& peer, const QString& name, int host,
                          const QStringList& more = {}) {
        peer.start(SWIMSCOPE_NODE, QStringList{"--name", name, "--bind", address(host)} + more);
    }

    /// Returns the cells that do not depend on the timing of a run.
    QStringList outline() const {
        return rows(console(), {ConsoleRow::Kind, ConsoleRow::Node, ConsoleRow::Call});
    }
    /// Returns all cells except the payloads, which the recording withholds.
    QStringList readCells() const {
        QStringList lines = rows(console(), {ConsoleRow::Time, ConsoleRow::Kind, ConsoleRow::Node,
                                             ConsoleRow::Note, ConsoleRow::Call});
        for (int row = 0; row < lines.size(); ++row) {
            if (console().at(row).entry()) {
                lines[row] += ' ' + console().at(row).text(ConsoleRow::Detail);
            }
        }
        return lines;
    }
    /// Returns the ID, the callback, and the text or the result of each row, in lowercase.
    QStringList summarizeConsole() const {
        QStringList lines;
        for (int i = 0; i < console().rowCount(); ++i) {
            const ConsoleRow& row = console().at(i);
            lines << summarize(
                static_cast<qint64>(row.entry() ? row.entry()->id : row.message()->id),
                row.text(ConsoleRow::Call),
                row.text(row.entry() ? ConsoleRow::Detail : ConsoleRow::Note));
        }
        return lines;
    }
    static QString summarize(qint64 id, const QString& callback, const QString& text) {
        return QString("%1 %2 %3").arg(id).arg(callback, text).toLower().simplified();
    }
    static QStringList summarizeCli(const QString& path) {
        QProcess replay;
        replay.start(SWIMSCOPE_NODE, {"replay", path, "--json"});
        replay.waitForFinished(kTimeoutMs);
        QStringList lines;
        QHash<qint64, qsizetype> messageRows;
        while (replay.canReadLine()) {
            const QJsonObject object = QJsonDocument::fromJson(replay.readLine()).object();
            const qint64 id = object["id"].toInteger();
            const QString callback = object["callback"].toString();
            if (object["event"] == "message") {
                if (!messageRows.contains(id)) {
                    messageRows[id] = lines.size();
                    lines.emplaceBack();
                }
                lines[messageRows[id]] = summarize(id, callback, object["result"].toString());
            } else if (object.contains("category")) {
                lines << summarize(id, callback, object["text"].toString());
            }
        }
        return lines;
    }

    void join(bool isRemote) {
        startPeer(m_seed, "seed", 1);
        QVERIFY(m_seed.waitForReadyRead(kTimeoutMs));
        ConnectionSettings settings;
        settings.name = "scope";
        settings.bind = address(2).toStdString();
        settings.seeds = {address(1).toStdString()};
        settings.joinConsent.emplace().risks = swimscope::events::listProgramRisks();
        if (isRemote) {
            QVERIFY(QFile::link(SWIMSCOPE_NODE, m_folder->filePath("swimscope-node")));
            settings.source = swimscope::session::ViaSource{
                QString("env HOME=%1 PATH=%1:/usr/bin:/bin").arg(m_folder->path()).toStdString()};
            settings.approveCommand();
        }
        QCOMPARE(m_fixture->window->startSession(settings), QString());
        QTRY_COMPARE_WITH_TIMEOUT(m_fixture->aliveCount(), 2, kTimeoutMs);
    }

    void runScenario() {
        const QStringList seeds{"--force", "--join", address(1), "--join", address(2)};
        const std::vector<std::pair<QString, std::function<void()>>> steps{
            {"join  Join", [] {}},
            {"join crasher NotifyJoin", [&] { startPeer(m_crasher, "crasher", 3, seeds); }},
            {"update seed NotifyUpdate", [&] { m_seed.write("tag zone=b\n"); }},
            {"Reliable seed SendReliable", [&] { bridge().send({{"seed"}, "ping"}); }},
            {"Reliable seed NotifyMsg", [&] { m_seed.write("send --envelope scope pong\n"); }},
            {"UDP message seed NotifyMsg", [&] { m_seed.write("broadcast --envelope all\n"); }},
            {"Broadcast – QueueBroadcast",
             [&] { bridge().send({{}, "flush", swimscope::events::Delivery::Broadcast}); }},
            {"suspect crasher ", [&] { m_crasher.kill(); }},
            {"dead crasher NotifyLeave", [] {}},
            {"join leaver NotifyJoin", [&] { startPeer(m_leaver, "leaver", 4, seeds); }},
            {"leave leaver NotifyLeave", [&] { m_leaver.write("leave\n"); }}};
        QStringList expected;
        for (const auto& step : steps) {
            step.second();
            QTRY_VERIFY2_WITH_TIMEOUT(outline().contains(step.first),
                                      qPrintable(outline().join('\n')), kTimeoutMs);
            expected << step.first;
        }
        const QSignalSpy stopped(&bridge(), &SessionBridge::stopped);
        bridge().stop();
        QTRY_VERIFY_WITH_TIMEOUT(!stopped.isEmpty() && !bridge().hasPendingWork(), kTimeoutMs);
        // A loaded host can add suspicions of other nodes, and the findings depend on the polls.
        QStringList shown = outline();
        shown.removeIf([&expected](const QString& row) { return !expected.contains(row); });
        QCOMPARE(shown, expected);
        QCOMPARE(rows(console(), {ConsoleRow::Kind}).count("join"), 3);
        QCOMPARE(outline().filter("dead crasher").size(), 1);
        QCOMPARE(outline().filter("leave leaver").size(), 1);
        QCOMPARE(outline().filter("update seed").size(), 1);
        QCOMPARE(listMessages(console()), (QStringList{"ping", "pong", "all", "flush"}));
    }

    [[nodiscard]] bool seek(swimscope::base::WallTime time) const {
        QSignalSpy moved(&bridge(), &SessionBridge::timeChanged);
        bridge().history().seek(time);
        return moved.wait(kTimeoutMs);
    }

private Q_SLOTS:
    void init() {
        m_folder = std::make_unique<QTemporaryDir>();
        m_fixture = std::make_unique<WindowFixture>(WindowFixture::RealTime{});
        bridge().recorder().setFolder(m_folder->filePath("history"));
    }
    void cleanup() {
        m_fixture.reset();
        for (QProcess* peer : {&m_seed, &m_crasher, &m_leaver}) {
            peer->kill();
            peer->waitForFinished();
        }
    }

    void allViewsShowTheSameRows_data() {
        QTest::addColumn<bool>("isRemote");
        QTest::newRow("direct") << false;
        QTest::newRow("via") << true;
    }
    void allViewsShowTheSameRows() {
        QFETCH(bool, isRemote);
        join(isRemote);
        QVERIFY(!QTest::currentTestFailed());
        runScenario();
        QVERIFY(!QTest::currentTestFailed());
        const QStringList live = readCells();
        const QStringList liveOutline = outline();
        const std::string path = bridge().recorder().state().location;
        QCOMPARE(summarizeCli(QString::fromStdString(path)), summarizeConsole());

        const auto suspicion = static_cast<int>(liveOutline.indexOf("suspect crasher "));
        QVERIFY(seek(console().at(suspicion).time()));
        QCOMPARE(outline().mid(0, suspicion + 1), liveOutline.mid(0, suspicion + 1));
        QVERIFY(outline().filter("dead crasher").isEmpty());
        QVERIFY(seek(swimscope::base::WallTime::max()));
        QCOMPARE(readCells(), live);
        bridge().history().goLive();
        QCOMPARE(readCells(), live);

        m_fixture->close();
        m_fixture->open();
        ConnectionSettings file;
        file.source = swimscope::session::FileSource{path};
        QCOMPARE(m_fixture->window->startSession(file), QString());
        QTRY_VERIFY_WITH_TIMEOUT(console().rowCount() > 0, kTimeoutMs);
        QCOMPARE(readCells(), live);
        QCOMPARE(
            listMessages(console()),
            QStringList(
                4, "(payload not recorded) Select “Store message payloads” in History settings."));
    }
};

SWIMSCOPE_GUI_TEST(FeedEndToEndTest)
#include "feed_end_to_end_test.moc"
