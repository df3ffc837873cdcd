#include <QCheckBox>
#include <QLabel>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QTableView>
#include <QTreeWidget>

#include "engine/monitor/diagnosis/status/cluster_status.h"
#include "gui/pages/console/console_pane.h"
#include "gui/widgets/tables/filter_bar.h"
#include "tests/gui/support/test_program.h"
#include "tests/gui/support/window_fixture.h"

using namespace swimscope::gui;
using namespace swimscope::gui::test;

class PacketCaptureTest : public QObject {
    Q_OBJECT

    using Delivery = swimscope::events::Delivery;

    std::unique_ptr<WindowFixture> m_fixture;

    PacketLogModel& packets() const { return m_fixture->bridge->packets(); }
    QString scopeText() const { return m_fixture->find<QLabel>("packetScope").text(); }
    void connectTo(AccessMode mode, const swimscope::session::Source& source = {}) {
        ConnectionSettings settings;
        settings.seeds = {m_fixture->cluster.seed()};
        settings.mode = mode;
        settings.source = source;
        settings.alwaysPing = true;
        settings.approveCommand();
        QCOMPARE(m_fixture->bridge->start(settings), QString());
        m_fixture->advance();
    }
    void joinSerf() {
        m_fixture->cluster.reset({.isSerf = true});
        connectTo(AccessMode::Join);
    }
    /// Opens the page, and returns the number of rows that match `filter`.
    int countRows(const QString& filter = {}) const {
        m_fixture->window->showTab(Tab::Packets);
        m_fixture->find<FilterBar>("packetFilterBar").setText(filter);
        return packets().rowCount();
    }
    void showPacketsOfMessage(int row) const {
        m_fixture->action("actionShowMessages").trigger();
        m_fixture->find<FilterBar>("messageFilterBar").setText("dir:in | dir:out");
        m_fixture->window->findChild<ConsolePane*>()->table().selectRow(row);
        m_fixture->find<QPushButton>("showPacketsButton").click();
        QVERIFY(m_fixture->find<QTableView>("packetTable").isVisible());
    }

private Q_SLOTS:
    void init() { m_fixture = std::make_unique<WindowFixture>(); }
    void cleanup() { m_fixture.reset(); }

    void listsTheJoinEvenAfterTheSessionHasEnded() {
        joinSerf();
        m_fixture->bridge->stop();
        m_fixture->advance(std::chrono::seconds(10));
        QVERIFY(countRows("type:push/pull join") > 0);
        QCOMPARE(scopeText(), QString());
    }

    void namesTheLocalNodeAsTheNodeTableDoes() {
        joinSerf();
        const QString name = m_fixture->bridge->status().nodeName()->escaped();
        QVERIFY(countRows("from:swimscope") > 0);
        QCOMPARE(packets().index(0, PacketLogModel::From).data().toString(), name);
        QCOMPARE(countRows("from:" + name), countRows("from:swimscope"));
        const ConsoleModel& console = m_fixture->bridge->console();
        QStringList subjects;
        for (int row = 0; row < console.rowCount(); ++row) {
            subjects << console.describeSubject(console.at(row));
        }
        QVERIFY2(subjects.contains(name) && !subjects.contains("Local node"),
                 qPrintable(subjects.join(' ')));
    }

    void doesNotCountOldPacketsAsDropped() {
        connectTo(AccessMode::Observe);
        m_fixture->advance(std::chrono::minutes(15));
        QVERIFY(countRows() >= 2000);
        QCOMPARE(packets().droppedCount(), 0u);
        QVERIFY(scopeText().contains("discarded"));
    }

    void keepsThePacketsOfAMessageAmongRoutineTraffic() {
        connectTo(AccessMode::Observe);
        m_fixture->bridge->send({{m_fixture->peer()}, "hello", Delivery::BestEffort});
        m_fixture->advance(std::chrono::minutes(15));
        showPacketsOfMessage(0);
        QCOMPARE(packets().rowCount(), 1);
        QVERIFY(scopeText().contains("discarded"));
    }

    void filtersManyPacketsInSlices() {
        using namespace swimscope;
        PacketLogModel model;
        capture::PacketBatch batch;
        for (std::uint64_t number = 1; number <= 10'000; ++number) {
            const std::string message = "\x08Order " + std::to_string(number % 100) + '.';
            batch.packets.push_back({.number = number,
                                     .parts = {{.kind = capture::Part::Kind::Message,
                                                .bytes = base::toBytes(message)}}});
        }
        model.append(std::move(batch), nullptr);
        model.setFilter("\"order 7.\"");
        QVERIFY(model.isSearching());
        QTRY_VERIFY_WITH_TIMEOUT(!model.isSearching(), kTimeoutMs);
        QCOMPARE(model.rowCount(), 100);

        // The texts are known now.
        model.setFilter("\"order 8.\" | \"order 9.\"");
        QVERIFY(!model.isSearching());
        QCOMPARE(model.rowCount(), 200);
        const ExportTable exported = model.exportRows({0, 199});
        model.reset(PacketLogModel::Availability::None);
        QVERIFY(exported.row(1).last().toString().startsWith("user"));
    }

    void discardsRoutinePacketsFirst() {
        using swimscope::wire::MessageType;
        PacketLogModel model;
        std::uint64_t number = 0;
        const auto append = [&](MessageType type, int count) {
            for (int i = 0; i < count; ++i) {
                const swimscope::capture::Part part{
                    .kind = swimscope::capture::Part::Kind::Message,
                    .bytes = swimscope::base::Bytes(60'000, static_cast<std::uint8_t>(type))};
                ++number;
                model.append({.packets = {{.number = number, .parts = {part}}}}, nullptr);
            }
        };
        append(MessageType::User, 1);
        append(MessageType::Ping, 2000);
        QCOMPARE(model.findRow(1), 0);
        QCOMPARE(model.findRow(2), -1);
        append(MessageType::User, 2000);
        append(MessageType::Ping, 500);
        QCOMPARE(model.findRow(1), -1);
        QCOMPARE(model.findRow(number - 200), model.rowCount() - 201);
        QCOMPARE(model.discardedCount(), number - static_cast<std::uint64_t>(model.rowCount()));
    }

    void namesBothEndsOnceTheyAreKnown() {
        connectTo(AccessMode::Observe);
        const auto status = m_fixture->bridge->liveHeadline().status();
        const auto& first = *status->find("web-1");
        const auto& second = *status->find("db-1");
        PacketLogModel model;
        model.append({.packets = {{.number = 1, .from = first.address(), .to = second.address()},
                                  {.number = 2, .to = first.address()}}},
                     nullptr);
        model.setFilter("from:web-1 to:db-1");
        QCOMPARE(model.rowCount(), 0);
        model.append({}, status);
        QCOMPARE(model.rowCount(), 1);
        QCOMPARE(model.index(0, PacketLogModel::To).data().toString(), "db-1");
        for (const auto& [filter, count] : {std::pair("peer:web-1", 2),
                                            {"from:db-1", 0},
                                            {"from:swimscope", 1},
                                            {"dir:out", 1},
                                            {"dir:in", 0}}) {
            model.setFilter(filter);
            QVERIFY2(model.rowCount() == count, filter);
        }
    }

    void capturesARemoteSessionOnlyOnRequest() {
        connectTo(AccessMode::Observe, swimscope::session::ViaSource{"ssh bastion"});
        QCOMPARE(countRows(), 0);
        QVERIFY(scopeText().contains("remote session"));
        m_fixture->advance();
        QVERIFY(countRows() > 0);
    }

    void keepsOnlyTheSizeOfALargeMessageUntilThePageIsOpened() {
        connectTo(AccessMode::Observe);
        QByteArray payload;
        for (int i = 0; i < 8000; ++i) {
            payload += QByteArray::number(i);
        }
        m_fixture->bridge->send({{m_fixture->peer()}, payload});
        m_fixture->advance();
        QCOMPARE(countRows("bytes>8000 !type:user"), 1);
        m_fixture->bridge->send({{m_fixture->peer()}, payload});
        m_fixture->advance();
        QCOMPARE(countRows("bytes>8000 type:user"), 1);
        m_fixture->find<QCheckBox>("packetMeasurements").click();
        QCOMPARE(countRows(), 2);
        QCOMPARE(packets().packet(0).packet.size(), packets().packet(1).packet.size());
    }

    void hidesMeasurementsInJoinMode() {
        joinSerf();
        m_fixture->advance(std::chrono::seconds(30));
        QVERIFY(countRows("type:ping") > 0);
        QCOMPARE(countRows("type:nack | type:ping-req"), 0);
        m_fixture->find<QCheckBox>("packetMeasurements").click();
        QVERIFY(packets().rowCount() > 0);
    }

    void searchesStateMetadataAndAckPayloads() {
        joinSerf();
        m_fixture->bridge->submit(swimscope::session::SetTagsCommand{{{"color", "crimson"}}});
        m_fixture->advance();
        QVERIFY(countRows("type:alive crimson") > 0);
        QVERIFY(countRows("type:push/pull StatusLTimes") > 0);
        QVERIFY(countRows("type:ack Adjustment") > 0);
    }

    void namesASerfEventInItsRow() {
        joinSerf();
        m_fixture->bridge->send(
            {.payload = "v2", .delivery = Delivery::UserEvent, .name = "deploy"});
        m_fixture->advance();
        QVERIFY(countRows("type:user deploy") > 0);
        const QString summary = packets().index(0, PacketLogModel::Summary).data().toString();
        QVERIFY2(summary.contains("Serf user event"), qPrintable(summary));
        QVERIFY(!summary.contains("guess"));
    }

    void highlightsTheBytesOfAField() {
        connectTo(AccessMode::Observe);
        QVERIFY(countRows("type:push/pull dir:in") > 0);
        auto& tree = m_fixture->find<QTreeWidget>("packetTree");
        QVERIFY(!tree.isEnabled());
        m_fixture->find<QTableView>("packetTable").selectRow(0);
        QVERIFY(tree.isEnabled());
        tree.setCurrentItem(
            tree.findItems("Incarnation", Qt::MatchStartsWith | Qt::MatchRecursive).last());
        const auto selections = m_fixture->find<QPlainTextEdit>("packetBytes").extraSelections();
        QString hex;
        QString ascii;
        for (qsizetype i = 0; i < selections.size(); i += 2) {
            hex += selections[i].cursor.selectedText();
            ascii += selections[i + 1].cursor.selectedText();
        }
        QCOMPARE(ascii, ".Incarnation.");
        QVERIFY(QByteArray::fromHex(hex.toLatin1()).startsWith("\xabIncarnation"));
    }

    void linksADirectMessageToItsPacket() {
        connectTo(AccessMode::Observe);
        for (const Delivery delivery :
             {Delivery::Reliable, Delivery::BestEffort, Delivery::BestEffort}) {
            m_fixture->bridge->send({{m_fixture->peer()}, "hello", delivery});
            m_fixture->advance();
        }
        for (int row = 0; row < 3; ++row) {
            showPacketsOfMessage(row);
            QCOMPARE(packets().rowCount(), 1);
        }
        m_fixture->find<QPushButton>("packetShowAll").click();
        QCOMPARE(packets().rowCount(), packets().totalCount());
    }

    void keepsTheSelectionInViewWhenShowingAllPackets() {
        connectTo(AccessMode::Observe);
        m_fixture->advance(std::chrono::seconds(30));
        m_fixture->bridge->send({{m_fixture->peer()}, "hello", Delivery::BestEffort});
        m_fixture->advance();
        showPacketsOfMessage(0);
        QCoreApplication::processEvents();
        m_fixture->find<QPushButton>("packetShowAll").click();
        const auto& table = m_fixture->find<QTableView>("packetTable");
        QTRY_VERIFY(table.viewport()->rect().intersects(table.visualRect(table.currentIndex())));
    }

    void separatesThePacketsOfEqualEvents() {
        joinSerf();
        for (int i = 0; i < 2; ++i) {
            m_fixture->bridge->send(
                {.payload = "v42", .delivery = Delivery::UserEvent, .name = "deploy"});
            m_fixture->advance();
        }
        const int total = countRows("type:user dir:out deploy");
        showPacketsOfMessage(0);
        const int first = countRows("dir:out");
        showPacketsOfMessage(m_fixture->bridge->console().rowCount() - 1);
        const int second = countRows("dir:out");
        QVERIFY(first > 0 && second > 0);
        QCOMPARE(first + second, total);
    }
};

SWIMSCOPE_GUI_TEST(PacketCaptureTest)
#include "packet_capture_test.moc"
