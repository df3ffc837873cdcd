#include <QApplication>
#include <QClipboard>
#include <QDataStream>
#include <QDropEvent>
#include <QLabel>
#include <QLineEdit>
#include <QMimeData>
#include <QTabBar>
#include <QTableView>
#include <QTableWidget>
#include <QToolButton>

#include <sys/stat.h>

#include "engine/monitor/session/settings/settings.h"
#include "engine/node/wire/packet_codec.h"
#include "gui/app/platform/command_line.h"
#include "gui/pages/console/message_composer.h"
#include "tests/gui/support/test_program.h"
#include "tests/gui/support/window_fixture.h"

using namespace swimscope::gui;
using namespace swimscope::gui::test;

class CaptureControllerTest : public QObject {
    Q_OBJECT

    using Bytes = swimscope::base::Bytes;
    using State = CaptureBridge::State;

    static constexpr quint32 kCaptureSeconds = 1'700'000'000;
    const Bytes m_key = Bytes(16, 7);
    QTemporaryDir m_folder;
    std::unique_ptr<WindowFixture> m_fixture;

    /// Returns the header of a big-endian pcap file of Ethernet frames.
    static QByteArray makeHeader() {
        return QByteArray::fromHex("a1b2c3d4 00020004 00000000 00000000 00040000 00000001");
    }
    /// Returns a UDP packet from 10.0.0.`from` to 10.0.0.`to`, as a pcap record.
    static QByteArray makeFrame(int from, int to, const Bytes& message,
                                const std::vector<Bytes>& keys, const std::string& label) {
        const swimscope::base::BytesView view = message;
        const Bytes payload = swimscope::wire::encodePacket(
            {&view, 1}, *swimscope::session::makeSecurity(keys, label),
            {.crc = true,
             .nonces = swimscope::wire::NonceGenerator::repeatForTest(
                 {2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13})});
        const auto size = static_cast<quint32>(payload.size());
        QByteArray frame;
        QDataStream out(&frame, QIODevice::WriteOnly);
        out << kCaptureSeconds << quint32(0) << size + 42 << size + 42;
        out << quint64(0) << quint32(0) << quint16(0x0800);
        out << quint16(0x4500) << quint16(size + 28) << quint32(0) << quint32(0x4011'0000);
        out << 0x0a00'0000 + from << 0x0a00'0000 + to;
        out << quint16(7946) << quint16(7946) << quint16(size + 8) << quint16(0);
        return frame + QByteArray::fromStdString({payload.begin(), payload.end()});
    }
    /// Returns 60 packets: three nodes ping each other, and n1 and n2 suspect n3.
    static QByteArray makeGossip(const std::vector<Bytes>& keys = {},
                                 const std::string& label = {}) {
        namespace wire = swimscope::wire;
        QByteArray frames;
        for (int i = 0; i < 29; ++i) {
            const int from = i % 3 + 1;
            const int to = from % 3 + 1;
            const std::string name = "n" + std::to_string(to);
            frames +=
                makeFrame(from, to, wire::encoded(wire::Ping{1, name, {}, 0, {}}), keys, label);
            frames += makeFrame(to, from, wire::encoded(wire::Ack{1, {}}), keys, label);
        }
        frames += makeFrame(1, 2, wire::encoded(wire::Suspect{1, "n3", "n1"}), keys, label);
        return frames + makeFrame(2, 1, wire::encoded(wire::Suspect{1, "n3", "n2"}), keys, label);
    }

    QString saveCapture(const QByteArray& frames) const {
        QFile file(m_folder.filePath("gossip.dump"));
        if (file.open(QIODevice::WriteOnly)) {
            file.write(makeHeader() + frames);
        }
        return file.fileName();
    }
    void open(const QString& path, std::vector<std::string> arguments = {}) const {
        arguments.push_back(path.toStdString());
        const auto parsed = parseCommandLine(arguments, {});
        QVERIFY(parsed.options);
        m_fixture->window->startSession(*parsed.options->connection);
    }
    void enter(const std::string& text) const {
        QLineEdit& editor = m_fixture->find<QLineEdit>("captureEditor");
        QVERIFY(editor.isVisible());
        editor.setText(QString::fromStdString(text));
        QTest::keyClick(&editor, Qt::Key_Return);
    }
    [[nodiscard]] bool waitFor(State state) const {
        return QTest::qWaitFor([&] { return m_fixture->bridge->captureBridge().state() == state; },
                               kTimeoutMs);
    }
    bool isShown(const char* name) const { return m_fixture->find<QWidget>(name).isVisible(); }
    int countPackets() const { return m_fixture->bridge->packets().totalCount(); }

private Q_SLOTS:
    void init() { m_fixture = std::make_unique<WindowFixture>(); }
    void cleanup() { m_fixture.reset(); }

    void showsEachSuspicionOfADroppedFile() {
        QMimeData data;
        data.setUrls({QUrl::fromLocalFile(saveCapture(makeGossip()))});
        // Qt 6.12 deprecates this constructor, and Qt 6.4 has no other.
        QT_IGNORE_DEPRECATIONS(QDragEnterEvent drag(QPoint(), Qt::CopyAction, &data, {}, {});)
        QDropEvent drop({}, Qt::CopyAction, &data, {}, {});
        QApplication::sendEvent(m_fixture->window.get(), &drag);
        QApplication::sendEvent(m_fixture->window.get(), &drop);
        QVERIFY(waitFor(State::Complete));

        QCOMPARE(m_fixture->window->windowTitle(), "gossip.dump - Swimscope");
        QCOMPARE(countPackets(), 60);
        const NodeTableModel& nodes = m_fixture->bridge->nodes();
        QCOMPARE(nodes.countByState(MemberState::Suspect), 1);
        QCOMPARE(nodes.countByState(MemberState::Unknown), 2);
        QVERIFY(nodes.referenceTime().time_since_epoch() == std::chrono::seconds(kCaptureSeconds));
        ConsoleModel& console = m_fixture->bridge->console();
        console.setFilter("node:n3 \"by n1\"");
        QCOMPARE(console.rowCount(), 1);
        QTRY_VERIFY(isShown("consoleGroups"));
        m_fixture->action("showRoutine").trigger();
        console.setFilter("node:n3 \"by n2\"");
        QCOMPARE(console.rowCount(), 1);
        QCOMPARE(nodes.record("n3")->suspecterNames(), (NodeNames{"n1", "n2"}));
    }

    void showsTheSummaryOfAFile() {
        m_fixture->window->resize(1280, 900);
        open(saveCapture(makeGossip()));
        QVERIFY(waitFor(State::Complete));
        QTRY_VERIFY(isShown("trafficTable"));
        const auto& table = m_fixture->find<QTableWidget>("trafficTable");
        QCOMPARE(table.item(0, 1)->text(), "0");
        QCOMPARE(table.item(2, 1)->text(), "unknown");
        QVERIFY(!isShown("consoleCapture"));
        QVERIFY(!isShown("liveCaptureState"));
    }

    void hidesWhatOnlyASessionOffers() {
        m_fixture->window->resize(1280, 900);
        const auto expectOffered = [this](bool isOffered) {
            for (const char* name : {"headlineBar", "modeSwitch", "actionDisconnectButton"}) {
                QTRY_VERIFY2(isShown(name) == isOffered, name);
            }
            QCOMPARE(m_fixture->window->findChild<MessageComposer*>()->isVisible(), isOffered);
            for (const Tab tab : {Tab::Timeline, Tab::Compare}) {
                QCOMPARE(m_fixture->find<QTabBar>("pageTabs").isTabVisible(static_cast<int>(tab)),
                         isOffered);
            }
            QCOMPARE(m_fixture->action("showFindings").isVisible(), isOffered);
            QCOMPARE(m_fixture->action("actionView2").isEnabled(), isOffered);
            QCOMPARE(m_fixture->find<QTableView>("nodeTable").isColumnHidden(NodeTableModel::Rtt),
                     !isOffered);
            QCOMPARE(isShown("captureBanner"), !isOffered);
        };
        open(saveCapture(makeGossip()));
        QVERIFY(waitFor(State::Complete));
        expectOffered(false);
        QVERIFY(m_fixture->joinDemo() > 0);
        expectOffered(true);
    }

    void laysOutTheTabsAfterEachChangeOfSource() {
        m_fixture->window->resize(1280, 900);
        const QTabBar& tabs = m_fixture->find<QTabBar>("pageTabs");
        const auto expectTabsToFillTheBar = [&](int expectedCount) {
            m_fixture->advance();
            int count = 0;
            int right = 0;
            for (int index = 0; index < tabs.count(); ++index) {
                if (tabs.isTabVisible(index)) {
                    QCOMPARE(tabs.tabRect(index).left(), right);
                    QVERIFY(!tabs.tabRect(index).isEmpty());
                    right += tabs.tabRect(index).width();
                    ++count;
                }
            }
            QCOMPARE(count, expectedCount);
            QCOMPARE(tabs.width(), right);
        };
        open(saveCapture(makeGossip()));
        QVERIFY(waitFor(State::Complete));
        expectTabsToFillTheBar(2);
        QVERIFY(m_fixture->joinDemo() > 0);
        expectTabsToFillTheBar(4);
    }

    void asksForTheKeyAndKeepsTheEarlierOne() {
        const Bytes other(32, 9);
        open(saveCapture(makeGossip({other}) + makeGossip({m_key})),
             {"--key", swimscope::base::toBase64(other)});
        QVERIFY(waitFor(State::Complete));
        enter("not a key");
        QCOMPARE(m_fixture->bannerMessage("captureBanner").severity, Banner::Severity::Error);
        enter(swimscope::base::toBase64(m_key));
        QVERIFY(waitFor(State::Complete));
        QCOMPARE(countPackets(), 120);
        QVERIFY(!isShown("captureEditor"));
    }

    void asksForTheLabel() {
        open(saveCapture(makeGossip({}, "blue")), {"--label", "red"});
        QVERIFY(waitFor(State::Complete));
        enter("blue");
        QVERIFY(waitFor(State::Complete));
        QCOMPARE(countPackets(), 60);
    }

    void continuesAPipeWithTheKey() {
        const QString path = m_folder.filePath("pipe");
        QCOMPARE(::mkfifo(qPrintable(path), 0600), 0);
        QFile pipe(path);
        QVERIFY(pipe.open(QIODevice::ReadWrite | QIODevice::Unbuffered));
        pipe.write(makeHeader() + makeGossip({m_key}));
        open(path);
        QTRY_VERIFY(isShown("captureEditor"));
        enter(swimscope::base::toBase64(m_key));
        QVERIFY(QTest::qWaitFor(
            [&] {
                pipe.write(makeGossip({m_key}));
                return countPackets() > 0 && !isShown("captureEditor");
            },
            kTimeoutMs));
        m_fixture->find<QToolButton>("stopCaptureButton").click();
        QVERIFY(waitFor(State::Canceled));
    }

    void copiesTheCommandOfANotice() {
        open(saveCapture({}));
        QVERIFY(waitFor(State::Complete));
        m_fixture->find<QToolButton>("captureCopyButton").click();
        const QString command = QApplication::clipboard()->text();
        QVERIFY(command.startsWith("tcpdump -"));
        QVERIFY(m_fixture->bannerMessage("captureBanner").text.contains(command));
    }

    void countsTheDiscardedPackets() {
        open(saveCapture(makeGossip().repeated(1000)));
        QVERIFY(waitFor(State::Complete));
        m_fixture->window->showTab(Tab::Packets);
        const QString discarded = QLocale().toString(60'000 - countPackets());
        QVERIFY(m_fixture->find<QLabel>("packetScope").text().contains(": " + discarded));
    }

    void keepsWhatWasReadBeforeAStop() {
        connect(m_fixture->bridge.get(), &SessionBridge::updated,
                &m_fixture->find<QToolButton>("stopCaptureButton"), &QToolButton::click);
        open(saveCapture(makeGossip().repeated(500)));
        QVERIFY(waitFor(State::Canceled));
        QVERIFY(countPackets() > 0 && countPackets() < 30'000);
        QCOMPARE(m_fixture->bannerMessage("captureBanner").title, "Partial capture");
    }
};

SWIMSCOPE_GUI_TEST(CaptureControllerTest)
#include "capture_controller_test.moc"
