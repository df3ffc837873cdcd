#include "gui/pages/console/console_pane.h"

#include <QAction>
#include <QComboBox>
#include <QFileDialog>
#include <QLabel>
#include <QLineEdit>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QScrollArea>
#include <QScrollBar>
#include <QSignalSpy>
#include <QTableView>
#include <QTemporaryDir>
#include <QTimer>
#include <QToolButton>

#include "gui/models/logs/console_model.h"
#include "gui/pages/console/message_composer.h"
#include "gui/pages/console/message_inspector.h"
#include "gui/pages/console/payload_editor.h"
#include "tests/gui/support/event_builder.h"
#include "tests/gui/support/images.h"
#include "tests/gui/support/painted_text.h"
#include "tests/gui/support/test_program.h"
#include "tests/gui/support/truncated_text.h"

using namespace swimscope::gui;
using namespace swimscope::gui::test;
using namespace std::chrono_literals;
using swimscope::events::Delivery;
using swimscope::events::DeliveryEvidence;

class ConsolePaneTest : public QObject {
    Q_OBJECT

    std::unique_ptr<ConsoleModel> m_model;
    std::unique_ptr<ConsolePane> m_view;

    QTableView& table() { return *m_view->findChild<QTableView*>("messageTable"); }
    QPlainTextEdit& editor() { return *m_view->findChild<QPlainTextEdit*>("payloadText"); }
    QPushButton& replyButton() { return *m_view->findChild<QPushButton*>("replyButton"); }
    QTableView& deliveryList() { return *m_view->findChild<QTableView*>("deliveryList"); }
    QStringList deliveryRows() {
        return rows(*deliveryList().model(), {0}).replaceInStrings(QChar(QChar::Nbsp), " ");
    }
    QPushButton& newRowsButton() { return *m_view->findChild<QPushButton*>("consoleNewRows"); }
    void addRows(EventBuilder& builder, int count) {
        const int before = table().verticalScrollBar()->maximum();
        for (int i = 0; i < count; ++i) {
            builder.message("order-service-02", "flush");
        }
        m_model->apply(builder.take());
        QTRY_VERIFY(table().verticalScrollBar()->maximum() > before);
    }
    static swimscope::events::RecipientResult failure(const char* node, const char* reason) {
        return {node, DeliveryEvidence::SendFailed, 1ms, swimscope::base::verbatim(reason)};
    }
    QString inspected() {
        return m_view->findChild<QPlainTextEdit*>("inspectorPayload")->toPlainText();
    }
    /// Returns the position at which the list paints the whole of `text`.
    std::optional<QPoint> findText(const QString& text) {
        for (const PaintedText& line : paintedTexts(*table().viewport())) {
            if (line.text == text) {
                return line.bounds.center().toPoint();
            }
        }
        return std::nullopt;
    }
    bool showsPlaceholder() { return !m_view->findChild<QLabel*>("messagesEmpty")->isHidden(); }

private Q_SLOTS:
    void init() {
        m_view.reset();
        m_model = std::make_unique<ConsoleModel>();
        m_view = std::make_unique<ConsolePane>(*m_model);
        m_view->composer().setNodes({"db-1", "web-1"});
        m_view->resize(900, 600);
        m_view->show();
    }

    void explainsEmptyHistory() {
        m_model->apply(EventBuilder().probeAcked("c", 1).take());
        m_model->setFilter({});
        QCOMPARE(m_view->findChild<QLabel*>("messagesEmpty")->text(), "No events or messages.");
        QVERIFY(showsPlaceholder());
        m_model->apply(EventBuilder().sent(1, "web-1", "hello").take());
        QVERIFY(!showsPlaceholder());
        m_view->findChild<QLineEdit*>("filterField")->setText("nothing like it");
        QVERIFY(showsPlaceholder());
    }

    void shortensThePayloadBeforeTheResult() {
        m_view->resize(1100, 600);
        m_model->apply(EventBuilder()
                           .sent(1, "web-1", std::string(200, 'x'))
                           .recipients(1, {.confirmed = 2, .sent = 2, .unknown = 1})
                           .take());
        QTRY_VERIFY(findText("Confirmed by 2 of 5"));
    }

    void aLongNameLeavesTheWidthToThePayload() {
        m_view->resize(1100, 600);
        const std::string payload(50, 'x');
        m_model->apply(EventBuilder()
                           .message("micro-vm-ce5dd967-fc8f-4a9c-ae86-46d7e2dfcc97", payload)
                           .take());
        QTRY_VERIFY(findText(QString::fromStdString(payload)));
        QTRY_VERIFY(table().columnWidth(ConsoleRow::Node) < table().width() / 3);
    }

    void theInspectedPayloadUsesTheFreeHeight() {
        m_model->apply(
            EventBuilder().message("db-1", QByteArray("a\n").repeated(20).toStdString()).take());
        table().selectRow(0);
        auto& payload = *m_view->findChild<QPlainTextEdit*>("inspectorPayload");
        m_view->inspector().setGeometry(0, 0, 320, 590);
        m_view->inspector().show();
        QTRY_VERIFY(payload.height() > 20 * payload.fontMetrics().height());
        QTRY_VERIFY(!payload.verticalScrollBar()->isVisible());
    }

    void labelsTheTimesOfTheRecipients() {
        m_model->apply(EventBuilder()
                           .addMessage({.id = 1,
                                        .time = kStart,
                                        .direction = swimscope::events::MessageDirection::Outgoing,
                                        .delivery = Delivery::Broadcast,
                                        .recipients = {{"a", DeliveryEvidence::PacketSent, 5ms},
                                                       {"b", DeliveryEvidence::CopyReceived, 9ms},
                                                       {"c", DeliveryEvidence::Acknowledged, 7ms}},
                                        .counts = {.confirmed = 2, .sent = 1}})
                           .take());
        table().selectRow(0);
        m_view->inspector().resize(InspectorView::kMinWidth, 600);
        m_view->inspector().show();
        QCoreApplication::processEvents();
        QStringList headings;
        for (const PaintedText& line : paintedTexts(*deliveryList().viewport())) {
            if (line.text.endsWith("after")) {
                headings << line.text;
            }
        }
        QCOMPARE(headings, (QStringList{"Sent after", "Confirmed after"}));
    }

    void followsTheSpreadOfTheSelectedMessage() {
        swimscope::events::MessageRecord spread{
            .id = 1,
            .time = kStart,
            .direction = swimscope::events::MessageDirection::BetweenPeers,
            .recipients = {{"b", DeliveryEvidence::PacketSent}, {"c"}},
            .counts = {.sent = 1, .unknown = 1},
            .transmissions = {{0ms, "a", "b", /*isTcp=*/false, /*isFirstCopy=*/true}},
            .caveat = swimscope::base::verbatim("One host")};
        const auto update = [&] { m_model->apply(EventBuilder().addMessage(spread).take()); };
        update();
        table().selectRow(0);
        QCOMPARE(deliveryRows(), (QStringList{"First copy from a", "b +0 ms"}));
        const QSignalSpy selected(&m_view->inspector(), &InspectorView::itemSelected);
        spread.transmissions.push_back({210ms, "b", "a"});
        update();
        QCOMPARE(deliveryRows(),
                 (QStringList{"Unknown · No copy seen", "c", "First copy from a", "b +0 ms"}));
        QCOMPARE(m_view->findChild<QLabel*>("deliveryReach")->text(), "Sent to 1 of 2");
        QCOMPARE(m_view->findChild<QLabel*>("deliveryCaveats")->text(), "One host.");
        QCOMPARE(selected.count(), 0);
    }

    void reportsTheOnlyRecipientOnce() {
        m_model->apply(EventBuilder()
                           .sent(1, "db-1", "hi")
                           .recipients(1, {.sent = 1}, {{"db-1", DeliveryEvidence::TcpClosed}})
                           .take());
        table().selectRow(0);
        QCOMPARE(m_model->at(0).text(ConsoleRow::Note), "Sent");
        QCOMPARE(deliveryRows(), (QStringList{"Sent over TCP without error", "db-1"}));
        QVERIFY(m_view->findChild<QLabel*>("deliveryResult")->isHidden());
    }

    void doesNotReportAReceivedMessageAsSent() {
        m_model->apply(EventBuilder()
                           .addMessage({.id = 1,
                                        .time = kStart,
                                        .recipients = {{"local", DeliveryEvidence::TcpSeen}},
                                        .counts = {.sent = 1},
                                        .transmissions = {{0ms, "db-1", "local", true, true}}})
                           .take());
        table().selectRow(0);
        QCOMPARE(m_model->at(0).text(ConsoleRow::Note), QString());
        QVERIFY(m_view->findChild<QWidget*>("messageDelivery")->isHidden());
    }

    void listsAPeerThatDidNotCloseTheConnectionFirst() {
        using enum swimscope::events::DeliveryEvidence;
        m_model->apply(EventBuilder()
                           .sent(1, "a", "hi")
                           .recipients(1, {.sent = 2}, {{"a", TcpClosed}, {"b", TcpWritten}})
                           .take());
        table().selectRow(0);
        QCOMPARE(deliveryRows().value(1), "b");
    }

    void keepsASentMessageSelectedUntilItIsDismissed() {
        const QSignalSpy selected(&m_view->inspector(), &InspectorView::itemSelected);
        m_view->composer().send({{"db-1"}, "x"});
        m_model->apply(EventBuilder().sent(1, "db-1", "x").take());
        QCOMPARE(selected.count(), 1);
        QTest::mouseClick(table().viewport(), Qt::LeftButton, {},
                          table().visualRect(table().currentIndex()).center());
        QVERIFY(m_view->inspector().message());
        Q_EMIT m_view->inspector().dismissed();
        QVERIFY(!table().selectionModel()->hasSelection());
    }

    void clearsTheInspectorWhenTheMessageIsHidden() {
        const QSignalSpy cleared(&m_view->inspector(), &InspectorView::itemCleared);
        m_model->apply(EventBuilder().sent(1, "db-1", "flush").take());
        m_view->selectMessage(0);
        m_model->setFilter("flush");
        QCOMPARE(cleared.count(), 0);
        m_model->setFilter("other");
        QCOMPARE(cleared.count(), 1);
    }

    void escapeDeselectsTheMessage() {
        m_model->apply(EventBuilder().sent(1, "web-1", "hello").take());
        for (QWidget* focused : QWidgetList{&table(), &editor()}) {
            table().selectRow(0);
            QTest::keyClick(focused, Qt::Key_Escape);
            QVERIFY(!table().selectionModel()->hasSelection());
        }
    }

    void countsNewRowsWhileScrolledUp() {
        QScrollBar& bar = *table().verticalScrollBar();
        EventBuilder builder;
        addRows(builder, 50);
        QVERIFY(!newRowsButton().isVisible());
        bar.setValue(0);
        QVERIFY(newRowsButton().isVisible());
        addRows(builder, 3);
        QCOMPARE(bar.value(), 0);
        QCOMPARE(newRowsButton().text(), "3 new ↓");
        newRowsButton().click();
        addRows(builder, 3);
        QCOMPARE(bar.value(), bar.maximum());
        QVERIFY(!newRowsButton().isVisible());
    }

    void clipsNoRowAndFollowsAfterAClickOnTheTopRow() {
        // The composer takes its final height once the window is shown.
        QVERIFY(QTest::qWaitForWindowExposed(m_view.get()));
        EventBuilder builder;
        for (const int height : {240, 251, 233}) {
            m_view->resize(939, height);
            addRows(builder, 50);
            QTest::mouseClick(table().viewport(), Qt::LeftButton, {}, {20, 1});
            QTRY_COMPARE(table().visualRect(table().currentIndex()).top(), 0);
            // Qt does this after the double-click interval.
            table().scrollTo(table().currentIndex());
            QCOMPARE(table().verticalScrollBar()->value(), table().verticalScrollBar()->maximum());
        }
    }

    void togglesSelectRows() {
        const auto records =
            EventBuilder().joined("a").died("b").probeAcked("c", 1).message("d", "x").take();
        m_model->apply(records);
        for (const auto& [toggle, nodes] :
             {std::pair{"showNodes", "bd"}, {"showRoutine", "bcd"}, {"showMessages", "bc"}}) {
            m_view->findChild<QAction*>(toggle)->trigger();
            QCOMPARE(rows(*table().model(), {ConsoleRow::Node}).join(""), nodes);
        }
    }

    void anEventSelectsItsSubjectAndSeeksWhenActivated() {
        auto records = EventBuilder().message("a", "x").joined("a").take();
        const auto later = kStart + 1h;
        records.push_back({.wallTime = later,
                           .value = swimscope::events::JournalEntry{
                               .time = later,
                               .kind = swimscope::events::JournalKind::FindingResolved,
                               .nodes = {"a"},
                               .findingId = "down:a"}});
        m_model->apply(records);
        const QSignalSpy times(m_view.get(), &ConsolePane::entryActivated);
        const QSignalSpy nodes(m_view.get(), &ConsolePane::nodeSelected);
        const QSignalSpy findings(m_view.get(), &ConsolePane::findingSelected);
        table().selectRow(0);
        table().selectRow(1);
        Q_EMIT m_view->inspector().dismissed();
        QVERIFY(table().selectionModel()->hasSelection());
        table().selectRow(2);
        QCOMPARE(nodes.count(), 1);
        QCOMPARE(findings.value(0).value(0).toString(), "down:a");
        QCOMPARE(times.count(), 0);
        Q_EMIT table().doubleClicked(table().currentIndex());
        QCOMPARE(times.count(), 1);
    }

    void keepsTheTimeAndTheNameInANarrowPane() {
        m_view->resize(600, 240);
        m_model->apply(EventBuilder().message("payment-service-04", std::string(80, 'x')).take());
        table().selectRow(0);
        QTRY_VERIFY(findText("payment-service-04"));
        QVERIFY(findText(m_model->at(0).text(ConsoleRow::Time)));
        QVERIFY(!findText("NotifyMsg"));
        m_view->resize(1400, 240);
        QTRY_VERIFY(findText("NotifyMsg"));
    }

    void showsAndFindsTheAddressOfAGeneratedName() {
        m_model->apply(EventBuilder().joined("01MBBVZZTW7X4C69SKC8NVVKZX").take());
        const QString address =
            QString::fromStdString(m_model->at(0).entry()->identity->address().toString());
        m_model->setFilter(QString("node:\"%1\"").arg(address));
        QTRY_VERIFY(findText(address));
    }

    void shortensThePlaceholderOfANarrowPayloadField() {
        editor().setFixedWidth(400);
        QVERIFY(editor().placeholderText().contains("sends"));
        editor().setFixedWidth(120);
        QCOMPARE(editor().placeholderText(), "Payload");
    }

    void editsMessageAsNew() {
        m_model->apply(EventBuilder().sent(1, "web-1", "hello").take());
        auto* edit = m_view->findChild<QPushButton*>("editAsNewButton");
        table().selectRow(0);
        QVERIFY(edit->isEnabled());
        edit->click();
        QCOMPARE(m_view->findChild<QPlainTextEdit*>("payloadText")->toPlainText(),
                 QStringLiteral("hello"));
    }

    void savesAPayloadThatIsTooLargeForTheEditor() {
        const std::string large(3 << 20, 'x');
        m_model->apply(EventBuilder().message("web-1", large).take());
        table().selectRow(0);
        QVERIFY(!m_view->findChild<QPushButton*>("editAsNewButton")->isEnabled());
        const QTemporaryDir folder;
        QFile file(folder.filePath("payload.bin"));
        QTimer::singleShot(0, this, [&file] {
            auto* dialog = qobject_cast<QFileDialog*>(QApplication::activeModalWidget());
            QVERIFY(dialog != nullptr);
            dialog->selectFile(file.fileName());
            QMetaObject::invokeMethod(dialog, "accept");
        });
        m_view->findChild<QPushButton*>("saveMessageButton")->click();
        QVERIFY(file.open(QIODevice::ReadOnly));
        QVERIFY(file.readAll().toStdString() == large);
    }

    void editsAnOverheardMessageForItsRecipient() {
        swimscope::events::MessageRecord record;
        record.id = 1;
        record.delivery = Delivery::BestEffort;
        record.transmissions = {{.from = "db-1", .to = "web-1"}};
        m_model->apply(EventBuilder().addMessage(record).take());
        table().selectRow(0);
        const QSignalSpy uncovered(&m_view->inspector(), &InspectorView::pageRequested);
        m_view->findChild<QPushButton*>("editAsNewButton")->click();
        QCOMPARE(m_view->findChild<QLineEdit*>("recipientText")->accessibleDescription(), "web-1");
        QCOMPARE(uncovered.count(), 1);
    }

    void offersACaptureOnlyForGossip() {
        using swimscope::events::Delivery;
        QAction capture;
        m_view->setCaptureAction(capture);
        auto* link = m_view->inspector().findChild<QWidget*>("messageCapture");
        swimscope::events::MessageRecord message{
            .time = kStart, .direction = swimscope::events::MessageDirection::Outgoing};
        for (const Delivery delivery :
             {Delivery::Reliable, Delivery::BestEffort, Delivery::Broadcast}) {
            ++message.id;
            message.delivery = delivery;
            m_model->apply(EventBuilder().addMessage(message).take());
            table().selectRow(m_model->rowCount() - 1);
            QCOMPARE(link->isHidden(), delivery != Delivery::Broadcast);
        }
        capture.setEnabled(false);
        QVERIFY(link->isHidden());
    }

    void doesNotSuggestThatARelayedBroadcastWasMissed() {
        const swimscope::events::MessageRecord message{
            .id = 1,
            .time = kStart,
            .direction = swimscope::events::MessageDirection::Outgoing,
            .delivery = swimscope::events::Delivery::Broadcast,
            .recipients = {{"a", DeliveryEvidence::CopyReceived}, {"b"}, {"c"}},
            .counts = {.confirmed = 1, .unknown = 2}};
        m_model->apply(EventBuilder().addMessage(message).take());
        table().selectRow(0);
        const QString verdict = "Confirmed by 1 of 3, which relayed it";
        QCOMPARE(m_model->at(0).text(ConsoleRow::Note), verdict);
        QCOMPARE(m_view->findChild<QLabel*>("deliveryReach")->text(), verdict);
        QVERIFY(m_view->findChild<QWidget*>("deliveryBar")->isHidden());
        QVERIFY(!m_model->makeFollowUp(message));
    }

    void doubleClickOpensTheInspectorAndReplyKeepsTheDraft() {
        m_model->apply(EventBuilder().message("web-1", "pong").take());
        editor().setPlainText("my draft");
        const QSignalSpy activated(&m_view->inspector(), &InspectorView::itemActivated);
        const QPoint row = table().visualRect(table().model()->index(0, 0)).center();
        QTest::mouseClick(table().viewport(), Qt::LeftButton, {}, row);
        QTest::mouseDClick(table().viewport(), Qt::LeftButton, {}, row);
        QCOMPARE(activated.count(), 1);
        replyButton().click();
        QCOMPARE(editor().toPlainText(), QStringLiteral("my draft"));
        QCOMPARE(m_view->findChild<QLineEdit*>("recipientText")->accessibleDescription(), "web-1");
    }

    void cannotReplyToUnknownSender() {
        m_model->apply(EventBuilder().message("", "pong").take());
        table().selectRow(0);
        QVERIFY(!replyButton().isEnabled());
    }

    void resendsOnlyCompleteMessagesWhileAllowed() {
        m_model->apply(EventBuilder()
                           .sent(1, "web-1", "hello")
                           .addMessage({.id = 2,
                                        .time = kStart,
                                        .direction = swimscope::events::MessageDirection::Outgoing,
                                        .omitted = 7,
                                        .addressees = {"db-1"}})
                           .take());
        QSignalSpy sent(&m_view->composer(), &MessageComposer::sendRequested);
        table().selectRow(0);
        m_view->composer().setLocks(SendLock{"Locked"}, {});
        QVERIFY(!replyButton().isEnabled());
        m_view->composer().setLocks({}, {});
        replyButton().click();
        QCOMPARE(sent.count(), 1);
        QCOMPARE(sent[0][0].value<OutgoingMessage>().payload, QByteArray("hello"));
        QCOMPARE(editor().toPlainText(), QString());
        table().selectRow(1);
        QVERIFY(!replyButton().isEnabled());
    }

    void inspectsPayloadInEachFormat() {
        m_model->apply(EventBuilder()
                           .message("a", R"({"z": [], "a,\"": [9007199254740993]})")
                           .message("a", "\x81\xa1k\x01")
                           .message("a", "plain")
                           .take());
        table().selectRow(0);
        QCOMPARE(inspected(), "{\n  \"z\": [],\n  \"a,\\\"\": [\n    9007199254740993\n  ]\n}");
        table().selectRow(1);
        QCOMPARE(inspected(), "msgpack({\n  \"k\": 1\n})");
        m_view->findChild<QToolButton*>("payloadView2")->click();
        QCOMPARE(inspected().simplified(), "0000 81 a1 6b 01 ..k.");
        table().selectRow(2);
        QCOMPARE(inspected(), "plain");
    }

    void theCopyOfEveryViewSendsTheSameBytes() {
        const QByteArray payloads[] = {
            "\x01\x81\x07\xc4\x02\x91\x01",    "msgpack([1])", "plain", "\xff\xfe",
            R"({"a":"eyJyb29tIjoiYmx1ZSJ9"})", "\x02text"};
        auto& payloadEditor = *m_view->findChild<PayloadEditor*>();
        for (const QByteArray& payload : payloads) {
            m_model->apply(EventBuilder().message("a", payload.toStdString()).take());
            table().selectRow(m_model->rowCount() - 1);
            for (const char* view : {"payloadView0", "payloadView1", "payloadView2"}) {
                m_view->findChild<QToolButton*>(view)->click();
                m_view->findChild<QPushButton*>("copyPayloadButton")->click();
                payloadEditor.setPayload("\x09\x91\x05");
                editor().selectAll();
                editor().paste();
                QCOMPARE(payloadEditor.payload().value_or("invalid"), payload);
                payloadEditor.setPayload({});
                editor().paste();
                QCOMPARE(payloadEditor.payload().value_or("invalid"), payload);
            }
            payloadEditor.setPayload(payload);
            QTest::keyClick(&editor(), Qt::Key_Space);
            QTest::keyClick(&editor(), Qt::Key_Backspace);
            QCOMPARE(payloadEditor.payload().value_or("invalid"), payload);
        }
    }

    void textThatIsCopiedFromTheEditorKeepsItsEncoding() {
        auto& payloadEditor = *m_view->findChild<PayloadEditor*>();
        for (const QByteArray payload : {"\x81\xa1k\x01", "\x03[1]", "\x02text", "[1,2]"}) {
            payloadEditor.setExpanded(true);
            payloadEditor.setPayload(payload);
            editor().selectAll();
            editor().copy();
            payloadEditor.setPayload({});
            editor().paste();
            QCOMPARE(payloadEditor.payload().value_or("invalid"), payload);
        }
    }

    void aCopiedRowHasThePayloadInTheNotation() {
        const std::pair<std::string, QString> payloads[] = {
            {"\x01\x81\x07\xa2ok", R"(type(1,msgpack({7:"ok"})))"},
            {"SET color\tblue\n", R"(text("SET color\tblue\n"))"}};
        for (const auto& [payload, text] : payloads) {
            m_model->apply(EventBuilder().message("a", payload).take());
            table().selectRow(m_model->rowCount() - 1);
            QVERIFY2(m_view->selectedText().split(u'\t').contains(text),
                     qPrintable(m_view->selectedText()));
        }
    }

    void theCopyOfAShortenedPayloadCannotBeSent() {
        swimscope::events::MessageRecord message{.id = 1,
                                                 .time = kStart,
                                                 .payload = swimscope::base::toBytes("the start"),
                                                 .omitted = 5};
        m_model->apply(EventBuilder().addMessage(message).take());
        table().selectRow(0);
        for (const char* view : {"payloadView1", "payloadView2"}) {
            m_view->findChild<QToolButton*>(view)->click();
            m_view->findChild<QPushButton*>("copyPayloadButton")->click();
            editor().clear();
            editor().paste();
            QVERIFY(m_view->findChild<PayloadEditor*>()->inputError().contains("shortened"));
        }
    }

    void refusedTextIsSentOnlyAfterAFormatIsSelected() {
        auto& payloadEditor = *m_view->findChild<PayloadEditor*>();
        const QByteArray masked(16, '*');
        editor().setPlainText(masked);
        QVERIFY(!payloadEditor.payload());
        m_view->findChild<QToolButton*>("payloadFormat0")->click();
        QCOMPARE(payloadEditor.payload().value_or("invalid"), masked);
        editor().clear();
        editor().setPlainText(R"([bytes("a")])");
        QVERIFY(!payloadEditor.payload());
        m_view->findChild<QToolButton*>("payloadFormat2")->click();
        m_view->findChild<QComboBox*>("payloadJsonEncoding")->setCurrentText("Send as msgpack");
        QCOMPARE(payloadEditor.payload().value_or("invalid").toHex(), "91c40161");
    }

    void listsRecipientsWorstFirstAndGroupsEqualEvidence() {
        EventBuilder events;
        events.sent(1, "", "", Delivery::Query, "load")
            .recipients(1, {.unknown = 3}, {{"a"}, {"b"}, {"c"}});
        m_model->apply(events.take());
        table().selectRow(0);
        const QString unknown = "Unknown · No evidence; the node may still have the message";
        QCOMPARE(deliveryRows(), (QStringList{unknown, "a", "b", "c"}));
        events.recipients(1, {.confirmed = 1, .failed = 1, .unknown = 1},
                          {{"a", DeliveryEvidence::Responded, 12ms, {}, {'4', '2'}},
                           {"b"},
                           failure("c", "refused")});
        m_model->apply(events.take());
        QCOMPARE(deliveryRows(), (QStringList{"Failed · refused", "c 1 ms", unknown, "b",
                                              "Confirmed · Response: 42", "a 12 ms"}));
    }

    void addressesABroadcastToItsUnknownNodes() {
        EventBuilder events;
        events.sent(1, "", "flush", Delivery::Broadcast)
            .recipients(1, {.sent = 1, .unknown = 1},
                        {{"db-1", DeliveryEvidence::PacketSent}, {"web-1"}})
            .sent(2, "", "", Delivery::UserEvent, "deploy")
            .recipients(2, {.unknown = 1}, {{"web-1"}});
        m_model->apply(events.take());
        QSignalSpy sent(&m_view->composer(), &MessageComposer::sendRequested);
        auto& resend = *m_view->findChild<QPushButton*>("resendToUnknownButton");
        table().selectRow(1);
        QVERIFY(resend.isHidden());
        table().selectRow(0);
        QVERIFY(!resend.isHidden());
        resend.click();
        QCOMPARE(sent.count(), 1);
        const auto message = sent[0][0].value<OutgoingMessage>();
        QCOMPARE(message.nodes, NodeNames{"web-1"});
        QCOMPARE(message.payload, QByteArray("flush"));
        QCOMPARE(message.delivery, Delivery::Reliable);

        m_model->apply(events.sent(3, "web-1", "other", Delivery::Reliable).take());
        table().selectRow(0);
        QVERIFY(!resend.isHidden());
        events.sent(4, "web-1", "flush");
        m_model->apply(events.take());
        QVERIFY(resend.isHidden());
    }

    void addressesNoFollowUpToANodeThatIsGone() {
        EventBuilder events;
        events.joined("order-service-02").joined("order-service-03");
        events.sent(1, "", "flush", Delivery::Broadcast)
            .recipients(1, {.unknown = 3},
                        {{"order-service-02"}, {"order-service-03"}, {"order-service-04"}});
        m_model->apply(events.left("order-service-03").take());
        for (int row = 0; row < m_model->rowCount(); ++row) {
            if (m_model->message(row)) {
                table().selectRow(row);
            }
        }
        QCOMPARE(m_view->findChild<QPushButton*>("resendToUnknownButton")->text(),
                 "Send to 1 more over TCP");
    }

    void listsTheSendersOfCopies() {
        EventBuilder events;
        const auto host = swimscope::base::IpAddress::v4(10, 0, 0, 1);
        events.addMessage({.id = 1,
                           .copyCount = 3,
                           .senderCount = 2,
                           .senders = {{.address = {host, 1}, .node = "db-1", .copies = 2},
                                       {.address = {host, 2}}}});
        m_model->apply(events.take());
        table().selectRow(0);
        QCOMPARE(deliveryRows(), (QStringList{"db-1 2×", "10.0.0.1:2 1×"}));
    }

    void fitsANarrowInspector() {
        EventBuilder events;
        events.sent(1, "payment-service-04", std::string(20, '\xff'));
        events.recipients(
            1, {.failed = 2},
            {failure("order-service-02", "connection refused"),
             failure("payment-service-04",
                     "no response from [2001:db8:85a3:8d3:1319:8a2e:370:7348]:7946")});
        m_model->apply(events.take());
        table().selectRow(0);
        m_view->inspector().resize(InspectorView::kMinWidth, 600);
        m_view->inspector().show();
        QTRY_COMPARE(findTruncatedText(m_view->inspector(), Tooltips::NotAllowed).join('\n'), "");
        QCOMPARE(deliveryList().verticalScrollBar()->maximum(), 0);
    }

    void reachesTheLastRecipientBelowAnyPayload_data() {
        QTest::addColumn<QByteArray>("payload");
        QTest::newRow("one line") << QByteArray("ping");
        QTest::newRow("JSON") << QByteArray(R"({"op":"invalidate","key":"a","ttl":30,"by":"vm"})");
        QTest::newRow("many lines") << QByteArray("a\n").repeated(50);
    }

    void reachesTheLastRecipientBelowAnyPayload() {
        QFETCH(QByteArray, payload);
        auto* capture = new QAction(m_view.get());
        capture->setWhatsThis(QString("A hint that wraps. ").repeated(6));
        m_view->findChild<MessageInspector*>()->setCaptureAction(*capture);
        m_model->apply(EventBuilder()
                           .sent(1, "", payload.toStdString(), Delivery::Broadcast)
                           .recipients(1, {.confirmed = 2, .unknown = 1},
                                       {{"a"},
                                        {"b", DeliveryEvidence::CopyReceived, 5ms},
                                        {"c", DeliveryEvidence::CopyReceived, 9ms}})
                           .take());
        table().selectRow(0);
        m_view->inspector().show();
        auto& scroll = *m_view->findChild<QScrollArea*>("messageScroll");
        const auto showsLastRow = [&] {
            scroll.verticalScrollBar()->setValue(scroll.verticalScrollBar()->maximum());
            const QWidget& list = *deliveryList().viewport();
            return list.visibleRegion().contains(list.rect().bottomLeft());
        };
        for (int height = 590; height > 300; height -= 40) {
            m_view->inspector().setGeometry(0, 0, 340, height);
            QCoreApplication::processEvents();
            QTRY_VERIFY2(showsLastRow(), qPrintable(QString::number(height)));
        }
    }

    void scrollsThroughManyRecipientsByKeyboard() {
        std::vector<swimscope::events::RecipientResult> results;
        for (int i = 0; i < 500; ++i) {
            results.push_back({"payment-service-" + std::to_string(i)});
        }
        m_model->apply(EventBuilder()
                           .sent(1, "", "x", Delivery::Broadcast)
                           .recipients(1, {.unknown = 500}, results)
                           .take());
        table().selectRow(0);
        m_view->inspector().resize(340, 600);
        m_view->inspector().show();
        QCoreApplication::processEvents();
        for (int page = 0; page < 30; ++page) {
            QTest::keyClick(m_view->findChild<QWidget*>("messageScroll"), Qt::Key_PageDown);
        }
        const QRect visible = deliveryList().viewport()->visibleRegion().boundingRect();
        QCOMPARE(deliveryList().indexAt(visible.bottomLeft()).data().toString(),
                 "payment-service-499");
    }

    void paintsItsRows() {
        const QImage before = grabImage(table());
        m_model->apply(EventBuilder().sent(1, "web-1", "hello").take());
        EventBuilder builder;
        m_model->apply(builder.message("db-1", "hi")
                           .commandResult(1, false, "the node is not responding")
                           .take());
        QCOMPARE(m_model->rowCount(), 3);
        QVERIFY(grabImage(table()) != before);
    }

    void indicatesTruncatedHistory() {
        const auto& older = *m_view->findChild<QLabel*>("historyOlder");
        m_model->apply(EventBuilder().sent(1, "web-1", "hello").take());
        EventBuilder builder;
        for (int i = 1; i < ConsoleModel::kMaxMessages; ++i) {
            builder.message("db-1", "hi");
        }
        m_model->apply(builder.take());
        QVERIFY(older.isHidden());
        m_model->apply(builder.message("db-1", "one too many").take());
        QVERIFY(!older.isHidden());
        QVERIFY(!older.text().isEmpty());
        m_model->clear();
        QVERIFY(older.isHidden());
    }

    void hasAccessibleNames() { QCOMPARE(findUnnamedWidgets(*m_view).join('\n'), QString()); }
};

SWIMSCOPE_GUI_TEST(ConsolePaneTest)
#include "console_pane_test.moc"
