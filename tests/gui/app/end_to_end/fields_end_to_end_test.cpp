#include <QDialog>
#include <QDropEvent>
#include <QLabel>
#include <QListWidget>
#include <QMimeData>
#include <QPlainTextEdit>
#include <QProcess>
#include <QPushButton>
#include <QTableView>
#include <QTreeWidget>
#include <QtTest>

#include "gui/pages/console/message_composer.h"
#include "tests/gui/support/console_rows.h"
#include "tests/gui/support/context_menu.h"
#include "tests/gui/support/test_program.h"
#include "tests/gui/support/window_fixture.h"
#include "tests/support/sensor_schema.h"

using namespace swimscope::gui;
using namespace swimscope::gui::test;

/// Connects to a Go program whose application state is the last message that it has received.
class FieldsEndToEndTest : public QObject {
    Q_OBJECT

    swimscope::test::ScratchFolder m_folder;
    std::unique_ptr<WindowFixture> m_fixture;
    QProcess m_peer;

    void attach(const std::vector<std::string>& types = {}, AccessMode mode = AccessMode::Observe) {
        ConnectionSettings settings;
        settings.mode = mode;
        if (mode == AccessMode::Join) {
            settings.name = "scope";
            settings.bind = anyPort(2).toStdString();
            settings.joinConsent.emplace().risks = swimscope::events::listProgramRisks();
        }
        settings.seeds = {QString(ownHost(1) + ":7946").toStdString()};
        settings.protoTypes = types;
        if (!types.empty()) {
            settings.protoPaths = {m_folder / "sensor.proto"};
        }
        QCOMPARE(m_fixture->window->startSession(settings), QString());
        QTRY_COMPARE_WITH_TIMEOUT(m_fixture->aliveCount(), mode == AccessMode::Join ? 2 : 1,
                                  kTimeoutMs);
        QTRY_VERIFY_WITH_TIMEOUT(!m_fixture->bridge->decoding().isLoading(), kTimeoutMs);
        m_fixture->action("actionShowMessages").trigger();
    }
    void send(const QString& text) {
        const std::size_t count = console().listMessages().size();
        auto& composer = m_fixture->find<MessageComposer>("messageComposer");
        composer.clearDraft();
        composer.setTarget("go");
        m_fixture->find<QPlainTextEdit>("payloadText").insertPlainText(text);
        QTRY_COMPARE_WITH_TIMEOUT(composer.validationError(), QString(), kTimeoutMs);
        m_fixture->find<QPushButton>("sendButton").click();
        QTRY_VERIFY_WITH_TIMEOUT(console().listMessages().size() > count, kTimeoutMs);
        QTRY_VERIFY_WITH_TIMEOUT(!console().listMessages().back()->isPending, kTimeoutMs);
    }
    /// Chooses an item in the menu of the field `key`.
    void chooseForField(const char* editorName, const QString& key, const QString& item) {
        auto& editor = m_fixture->find<QPlainTextEdit>(editorName);
        editor.moveCursor(QTextCursor::Start);
        QVERIFY2(editor.find('"' + key + '"'), qPrintable(editor.toPlainText()));
        rightClick(editor)();
        auto* menu = qobject_cast<QMenu*>(QApplication::activePopupWidget());
        QVERIFY(menu != nullptr && findAction(*menu, item) != nullptr);
        findAction(*menu, item)->trigger();
        menu->close();
    }
    ConsoleModel& console() const { return m_fixture->bridge->console(); }
    QString lastRowText() const { return listMessages(console()).last(); }
    QStringList listAddedColumn() const {
        QStringList cells;
        for (int row = 0; row < console().rowCount(); ++row) {
            if (console().message(row)) {
                cells << console().index(row, ConsoleRow::ColumnCount).data().toString();
            }
        }
        return cells;
    }

private Q_SLOTS:
    void init() {
        m_folder.write("sensor.proto", swimscope::test::kSensorProto);
        m_peer.start(QCoreApplication::applicationDirPath() + "/../tests/interop/gopeer",
                     {"-name", "go", "-bind", ownHost(1), "-mirror"});
        QVERIFY(m_peer.waitForReadyRead(kTimeoutMs));
        m_fixture = std::make_unique<WindowFixture>(WindowFixture::RealTime{});
    }

    void cleanup() {
        m_fixture.reset();
        m_peer.kill();
        m_peer.waitForFinished();
    }

    void aDroppedSchemaIsAppliedOnRequestAndRemembered() {
        attach();
        send(R"(type(7, protobuf({"1": "attic", "2": 5})))");
        QMimeData data;
        data.setUrls({QUrl::fromLocalFile(QString::fromStdString(m_folder / "sensor.proto"))});
        QDragEnterEvent enter({}, Qt::CopyAction, &data, Qt::LeftButton, Qt::NoModifier);
        QCoreApplication::sendEvent(m_fixture->window.get(), &enter);
        QDropEvent drop({}, Qt::CopyAction, &data, Qt::LeftButton, Qt::NoModifier);
        QCoreApplication::sendEvent(m_fixture->window.get(), &drop);
        QTRY_VERIFY(m_fixture->window->findChild<QTreeWidget*>("suggestionList"));
        const auto& suggestions = m_fixture->find<QTreeWidget>("suggestionList");
        QTRY_VERIFY_WITH_TIMEOUT(suggestions.topLevelItemCount() > 0, kTimeoutMs);
        QCOMPARE(suggestions.topLevelItem(0)->text(0), "home.Reading");
        QVERIFY(!lastRowText().contains("room"));
        m_fixture->find<QPushButton>("decodeAsApply").click();
        QTRY_VERIFY_WITH_TIMEOUT(lastRowText().contains(R"("temp":-3)"), kTimeoutMs);

        m_fixture->close();
        m_fixture->open();
        attach();
        send(R"(type(7, protobuf({"room": "hall"})))");
        QVERIFY(lastRowText().contains("home.Reading"));
    }

    void theChoicesReturnThroughAnotherAddressOfTheCluster() {
        attach({"Reading"});
        m_fixture->close();
        m_fixture->open();
        ConnectionSettings settings;
        settings.mode = AccessMode::Observe;
        settings.seeds = {QString(ownHost(1)).toStdString()};
        QCOMPARE(m_fixture->window->startSession(settings), QString());
        QTRY_VERIFY_WITH_TIMEOUT(m_fixture->bridge->decoding().schema() != nullptr, kTimeoutMs);
    }

    void aChangedFileIsReadAgainAndAnInvalidOneChangesNothing() {
        attach({"Name"});
        send(R"(protobuf({"name": "attic"}))");
        const DecodingModel& decoding = m_fixture->bridge->decoding();
        m_folder.write("sensor.proto", "message Name {\n  optional string = 1; }");
        QTRY_VERIFY_WITH_TIMEOUT(decoding.problems().join(' ').contains("line 2"), kTimeoutMs);
        QVERIFY(lastRowText().contains(R"("name":"attic")"));
        m_folder.write("sensor.proto", "message Name { optional string label = 1; }");
        QTRY_VERIFY_WITH_TIMEOUT(lastRowText().contains(R"("label":"attic")"), kTimeoutMs);
    }

    void aFieldIsAColumnAPlotAndAFilter() {
        attach({"Reading"});
        for (const char* temp : {"100", "-3", "20"}) {
            send(QStringLiteral(R"(protobuf({"temp": %1}))").arg(temp));
        }
        chooseForField("inspectorPayload", "temp", "Add as column");
        m_fixture->find<QTableView>("messageTable")
            .sortByColumn(ConsoleRow::ColumnCount, Qt::AscendingOrder);
        QCOMPARE(listAddedColumn(), QStringList({"-3", "20", "100"}));
        const ExportTable exported = console().exportRows({0});
        QVERIFY(exported.fields.contains("field.temp") && exported.fields.contains("named"));

        chooseForField("inspectorPayload", "temp", "Plot");
        QTRY_VERIFY_WITH_TIMEOUT(m_fixture->find<QLabel>("plotNote").text().contains("field: 3."),
                                 kTimeoutMs);
        QCOMPARE(m_fixture->find<QListWidget>("plotSenders").count(), 1);
        m_fixture->find<QDialog>("fieldPlotDialog").close();

        chooseForField("inspectorPayload", "temp", "Filter by");
        QTRY_COMPARE(listAddedColumn(), QStringList{"20"});
        send(R"(protobuf({"temp": 21}))");
        QCOMPARE(listAddedColumn(), QStringList{"20"});
        QVERIFY(m_fixture->find<QPlainTextEdit>("inspectorPayload").toPlainText().contains("21"));
    }

    void theEffectOfASendShowsInTheCheckAndInTheNodeTable_data() {
        QTest::addColumn<bool>("isMember");
        QTest::newRow("observe") << false;
        QTest::newRow("join") << true;
    }
    void theEffectOfASendShowsInTheCheckAndInTheNodeTable() {
        QFETCH(const bool, isMember);
        attach({"State", "state=State"}, isMember ? AccessMode::Join : AccessMode::Observe);
        const QString state =
            R"(protobuf({"readings": [{"room": "hall", "temp": 1}, {"room": "attic", "temp": %1}]}))";
        const NodeTableModel& nodes = m_fixture->bridge->nodes();
        const auto readLastCell = [&nodes] {
            return nodes.index(nodes.findRow(NodeName("go")), nodes.columnCount() - 1)
                .data()
                .toString();
        };
        m_fixture->bridge->decoding().setColumnShown(
            swimscope::payload::PayloadRole::State,
            *swimscope::payload::FieldPath::parse(R"(readings[room="attic"].temp)"), true);
        send(state.arg(-3));
        QTRY_COMPARE_WITH_TIMEOUT(readLastCell(), QString("-3"), kTimeoutMs);

        send(state.arg(4));
        m_fixture->find<QPushButton>("checkEffectButton").click();
        const auto& result = m_fixture->find<QPlainTextEdit>("effectResult");
        QTRY_VERIFY_WITH_TIMEOUT(result.toPlainText().startsWith("go: "), kTimeoutMs);
        const QStringList lines = result.toPlainText().split('\n');
        QVERIFY2(lines.first().contains("changed between the polls at"), qPrintable(lines.first()));
        QCOMPARE(lines.mid(1), QStringList({R"(- readings[room="attic"].temp: -3)",
                                            R"(+ readings[room="attic"].temp: 4)"}));
        QTRY_COMPARE_WITH_TIMEOUT(readLastCell(), QString("4"), kTimeoutMs);
        m_fixture->bridge->decoding().removeAssignment("state=State");
        QTRY_COMPARE_WITH_TIMEOUT(readLastCell(), QString("?"), kTimeoutMs);
    }
};

SWIMSCOPE_GUI_TEST(FieldsEndToEndTest)
#include "fields_end_to_end_test.moc"
