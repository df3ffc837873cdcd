#include "gui/pages/console/console_pane.h"

#include <QLabel>
#include <QLineEdit>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QScrollBar>
#include <QSignalSpy>
#include <QTabBar>
#include <QTableView>
#include <QToolButton>

#include "gui/models/logs/console_model.h"
#include "gui/pages/console/message_composer.h"
#include "gui/widgets/click_guard.h"
#include "tests/gui/support/event_builder.h"
#include "tests/gui/support/images.h"
#include "tests/gui/support/painted_text.h"
#include "tests/gui/support/slow_click.h"
#include "tests/gui/support/test_program.h"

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
    QTableView& recipientTable() { return *m_view->findChild<QTableView*>("recipientTable"); }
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
    void initTestCase() { installClickGuard(); }
    void init() {
        m_view.reset();
        m_model = std::make_unique<ConsoleModel>();
        m_view = std::make_unique<ConsolePane>(*m_model);
        m_view->composer().setNodes({"db-1", "web-1"});
        m_view->resize(900, 600);
        m_view->show();
    }

    void explainsEmptyHistory() {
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
        QTRY_VERIFY(findText("5 nodes: 2 confirmed, 2 sent, 1 unknown"));
        m_view->resize(712, 300);
        table().selectRow(0);
        QTRY_VERIFY(table().isColumnHidden(ConsoleRow::Call));
        QVERIFY(table().columnWidth(ConsoleRow::Detail) >= 100);
    }

    void followsTheSpreadOfTheSelectedMessage() {
        swimscope::events::MessageRecord spread{
            .id = 1,
            .time = kStart,
            .recipients = {{"c"}},
            .counts = {.unknown = 1},
            .transmissions = {{0ms, "a", "b", /*isTcp=*/false, /*isFirstCopy=*/true}},
            .caveat = swimscope::base::verbatim("One host")};
        const auto update = [&] { m_model->apply(EventBuilder().addMessage(spread).take()); };
        update();
        table().selectRow(0);
        spread.transmissions.push_back({210ms, "b", "a"});
        update();
        const auto* copies = m_view->findChild<QTableView*>("transmissionTable");
        QVERIFY(copies->isVisible());
        QCOMPARE(rows(*copies->model(), {0, 1, 2, 3}),
                 (QStringList{"+0 ms a b First", "+210 ms b a Duplicate", "– – c None seen"}));
        QCOMPARE(m_view->findChild<QLabel*>("inspectorResult")->text(),
                 "No copy seen to c. One host.");
    }

    void listsAPeerThatDidNotCloseTheConnectionFirst() {
        using enum swimscope::events::DeliveryEvidence;
        m_model->apply(EventBuilder()
                           .sent(1, "a", "hi")
                           .recipients(1, {.sent = 2}, {{"a", TcpClosed}, {"b", TcpWritten}})
                           .take());
        table().selectRow(0);
        const auto* recipients = m_view->findChild<QTableView*>("recipientTable");
        QCOMPARE(recipients->model()->index(0, 0).data().toString(), "b");
    }

    void showsTheRecipientsOfAMessageJustSentAfterAClick() {
        for (const swimscope::swim::CommandId id : {1u, 2u}) {
            m_view->composer().send({{"db-1"}, "x"});
            EventBuilder builder;
            m_model->apply(builder.sent(id, "db-1", "x").take());
            m_model->apply(builder.recipients(id, {.unknown = 1}, {{"db-1"}}).take());
            QVERIFY(!recipientTable().isVisible());
            QTest::mouseClick(table().viewport(), Qt::LeftButton, {},
                              table().visualRect(table().currentIndex()).center());
            QVERIFY(recipientTable().isVisible());
            m_view->findChild<QTabBar*>()->setCurrentIndex(1);
            QVERIFY(!recipientTable().isVisible());
        }
    }

    void escapeDeselectsTheMessage() {
        m_model->apply(EventBuilder().sent(1, "web-1", "hello").take());
        for (QWidget* focused : QWidgetList{&table(), &editor()}) {
            table().selectRow(0);
            QTest::keyClick(focused, Qt::Key_Escape);
            QVERIFY(!table().selectionModel()->hasSelection());
        }
    }

    void followsNewRowsUnlessScrolledUp() {
        QScrollBar& bar = *table().verticalScrollBar();
        EventBuilder builder;
        const auto addRows = [&] {
            const int before = bar.maximum();
            for (int i = 0; i < 50; ++i) {
                builder.left("a");
            }
            m_model->apply(builder.take());
            QTRY_VERIFY(bar.maximum() > before);
        };
        addRows();
        QCOMPARE(bar.value(), bar.maximum());
        bar.setValue(0);
        addRows();
        QCOMPARE(bar.value(), 0);
        bar.setValue(bar.maximum());
        addRows();
        QCOMPARE(bar.value(), bar.maximum());
    }

    void togglesSelectRows() {
        const auto records =
            EventBuilder().joined("a").died("b").probeAcked("c", 1).message("d", "x").take();
        m_model->apply(records);
        for (const auto& [toggle, nodes] :
             {std::pair{"showNodes", "bd"}, {"showRoutine", "bcd"}, {"showMessages", "bc"}}) {
            m_view->findChild<QToolButton*>(toggle)->click();
            QCOMPARE(rows(*table().model(), {ConsoleRow::Node}).join(""), nodes);
        }
    }

    void activatingAnEventSeeksToIt() {
        m_model->apply(EventBuilder().joined("a").add(swimscope::diagnosis::FindingEvent{}).take());
        const QSignalSpy times(m_view.get(), &ConsolePane::timeRequested);
        const QSignalSpy findings(m_view.get(), &ConsolePane::findingsRequested);
        for (const int row : {0, 1}) {
            table().selectRow(row);
            Q_EMIT table().doubleClicked(table().currentIndex());
            QCOMPARE(times.count(), row + 1);
            QCOMPARE(findings.count(), row);
        }
    }

    void uuidNamesLeaveSpaceForThePayload() {
        m_view->resize(1100, 300);
        m_model->apply(EventBuilder()
                           .message("0b7e7dee-87b4-4c5e-9f1a-3d2c6a51e0aa", std::string(80, 'x'))
                           .take());
        table().selectRow(0);
        QTRY_VERIFY(table().columnWidth(ConsoleRow::Detail) >
                    table().columnWidth(ConsoleRow::Node));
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
        QVERIFY(!edit->isVisible());
        table().selectRow(0);
        QVERIFY(edit->isEnabled());
        edit->click();
        QCOMPARE(m_view->findChild<QPlainTextEdit*>("payloadText")->toPlainText(),
                 QStringLiteral("hello"));
    }

    void doubleClickRepliesAndKeepsTheDraft() {
        m_model->apply(EventBuilder().message("web-1", "pong").take());
        editor().setPlainText("my draft");
        const QPoint row = table().visualRect(table().model()->index(0, 0)).center();
        QTest::mouseClick(table().viewport(), Qt::LeftButton, {}, row);
        QTest::mouseDClick(table().viewport(), Qt::LeftButton, {}, row);
        QCOMPARE(editor().toPlainText(), QStringLiteral("my draft"));
        QCOMPARE(m_view->findChild<QPushButton*>("sendButton")->text(), "Send to web-1");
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
        QCOMPARE(inspected(), "{\n  \"k\": 1\n}");
        m_view->findChild<QToolButton*>("payloadView2")->click();
        QCOMPARE(inspected().simplified(), "0000 81 a1 6b 01 ..k.");
        table().selectRow(2);
        QCOMPARE(inspected(), "plain");
    }

    void listsRecipientsWorstFirstAndKeepsTheSelection() {
        EventBuilder events;
        events.sent(1, "", "", Delivery::Query, "load")
            .recipients(1, {.unknown = 3}, {{"a"}, {"b"}, {"c"}});
        m_model->apply(events.take());
        table().selectRow(0);
        recipientTable().selectRow(0);
        events.recipients(1, {.confirmed = 1, .failed = 1, .unknown = 1},
                          {{"a", DeliveryEvidence::Responded, 12ms, {}, {'4', '2'}},
                           {"b"},
                           failure("c", "refused")});
        m_model->apply(events.take());
        QCOMPARE(
            rows(*recipientTable().model(), {0, 1, 2}).replaceInStrings(QChar(QChar::Nbsp), " "),
            (QStringList{"c Failed 1.0 ms", "b Unknown –", "a Confirmed 12.0 ms"}));
        QCOMPARE(m_view->findChild<QLabel*>("inspectorEvidence")->text(), "a: Response: 42");
    }

    void showsOnlyTheReasonOfASendFailure() {
        auto result = failure("n5", "refused");
        result.reason =
            swimscope::base::phrase("Cannot send to {0}: {1}", result.node, result.reason);
        m_model->apply(
            EventBuilder().sent(1, "n5", "x").recipients(1, {.failed = 1}, {result}).take());
        table().selectRow(0);
        const QModelIndex evidence = recipientTable().model()->index(0, 3);
        QCOMPARE(evidence.data().toString(), "refused");
        QVERIFY(evidence.data(Qt::ToolTipRole).toString().contains("refused"));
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

        m_view->findChild<QAbstractButton*>("closeInspectorButton")->click();
        QVERIFY(!resend.isVisible());
        QTRY_VERIFY(findText("2 nodes: 1 sent, 1 unknown"));

        m_model->apply(events.sent(3, "web-1", "other", Delivery::Reliable).take());
        table().selectRow(0);
        QVERIFY(!resend.isHidden());
        events.sent(4, "web-1", "flush");
        m_model->apply(events.take());
        QVERIFY(resend.isHidden());
    }

    void doubleClickOnARowSparesTheButtonThatAppears() {
        EventBuilder events;
        for (swimscope::swim::CommandId id = 1; id <= 40; ++id) {
            events.sent(id, "", "flush", Delivery::Broadcast)
                .recipients(id, {.unknown = 1}, {{"web-1"}});
        }
        m_model->apply(events.take());
        // The inspector opens below the log.
        m_view->resize(800, 600);
        QVERIFY(QTest::qWaitForWindowExposed(m_view.get()));
        QSignalSpy sent(&m_view->composer(), &MessageComposer::sendRequested);
        auto* resend = m_view->findChild<QPushButton*>("resendToUnknownButton");
        table().selectRow(0);
        QCoreApplication::processEvents();
        const QPoint point = resend->mapTo(m_view.get(), resend->rect().center());
        table().clearSelection();
        QTRY_COMPARE(m_view->childAt(point), table().viewport());

        clickSlowly(*m_view->windowHandle(), point, 2);
        QCOMPARE(m_view->childAt(point), resend);
        QCOMPARE(sent.count(), 0);
        clickSlowly(*m_view->windowHandle(), point, 2);
        QCOMPARE(sent.count(), 2);
    }

    void keepsItsRowsInPlaceWhileTyping() {
        QCoreApplication::processEvents();
        const int height = m_view->composer().sizeHint().height();
        QTest::keyClicks(m_view->composer().findChild<QWidget*>("payloadText"), "hello");
        QCoreApplication::processEvents();
        QCOMPARE(m_view->composer().sizeHint().height(), height);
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
        const auto& senders = *m_view->findChild<QTableView*>("senderTable");
        m_view->findChild<QTabBar*>()->setCurrentIndex(0);
        QVERIFY(senders.isVisible());
        QCOMPARE(rows(*senders.model(), {0, 1}), (QStringList{"db-1 2", "10.0.0.1:2 1"}));
    }

    void showsResultsAndFailureReasonInASmallWindow() {
        m_view->resize(976, 215);
        EventBuilder events;
        events.sent(1, "a", "x");
        events.recipients(1, {.failed = 2}, {failure("a", "timeout"), failure("b", "refused")});
        m_model->apply(events.take());
        table().selectRow(0);
        auto& results = recipientTable();
        QTRY_VERIFY(results.viewport()->visibleRegion().boundingRect().height() >=
                    2 * results.rowHeight(0));

        const auto& evidence = *m_view->findChild<QLabel*>("inspectorEvidence");
        QCOMPARE(evidence.text(), "a: timeout");
        results.selectRow(1);
        QCOMPARE(evidence.text(), "b: refused");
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
