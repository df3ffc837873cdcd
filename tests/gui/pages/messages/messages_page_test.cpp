#include "gui/pages/messages/messages_page.h"

#include <QLabel>
#include <QLineEdit>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QSignalSpy>
#include <QTableView>
#include <QToolButton>

#include "gui/models/logs/message_log_model.h"
#include "gui/pages/messages/message_composer.h"
#include "tests/gui/support/event_builder.h"
#include "tests/gui/support/images.h"
#include "tests/gui/support/test_program.h"

using namespace swimscope::gui;
using namespace swimscope::gui::test;

class MessagesPageTest : public QObject {
    Q_OBJECT

    std::unique_ptr<MessageLogModel> m_model;
    std::unique_ptr<MessagesPage> m_view;

    QTableView& table() { return *m_view->findChild<QTableView*>("messageTable"); }
    QPlainTextEdit& editor() { return *m_view->findChild<QPlainTextEdit*>("payloadText"); }
    QPushButton& replyButton() { return *m_view->findChild<QPushButton*>("replyButton"); }
    QString inspected() {
        return m_view->findChild<QPlainTextEdit*>("inspectorPayload")->toPlainText();
    }
    bool showsPlaceholder() { return !m_view->findChild<QLabel*>("messagesEmpty")->isHidden(); }

private Q_SLOTS:
    void init() {
        m_view.reset();
        m_model = std::make_unique<MessageLogModel>();
        m_view = std::make_unique<MessagesPage>(*m_model);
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
        const QPoint row = table().visualRect(m_model->index(0, 0)).center();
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
                           .add(swimscope::events::MessageSent{.nodes = {"db-1"}, .omitted = 7})
                           .take());
        QSignalSpy sent(&m_view->composer(), &MessageComposer::sendRequested);
        table().selectRow(0);
        QVERIFY(!replyButton().isEnabled());
        m_view->composer().setSendingAllowed(true, {});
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

    void listsFailedNodesFirst() {
        EventBuilder events;
        events.sent(1, "a", "x").sent(2, "b", "", swimscope::events::Delivery::Reliable, {}, 1);
        m_model->apply(events.take());
        table().selectRow(0);
        m_model->apply(
            events.commandResult(1, true, "sent").commandResult(2, false, "refused").take());
        QCOMPARE(rows(*m_view->findChild<QTableView*>("sendResultTable")->model(), {0, 2}),
                 (QStringList{"b refused", "a sent"}));
    }

    void showsResultsAndFailureReasonInASmallWindow() {
        m_view->resize(976, 394);
        EventBuilder events;
        events.sent(1, "a", "x").sent(2, "b", "", swimscope::events::Delivery::Reliable, {}, 1);
        events.commandResult(1, false, "timeout").commandResult(2, false, "refused");
        m_model->apply(events.take());
        table().selectRow(0);
        auto& results = *m_view->findChild<QTableView*>("sendResultTable");
        QTRY_VERIFY(results.viewport()->visibleRegion().boundingRect().height() >=
                    2 * results.rowHeight(0));
        QTRY_VERIFY(results.geometry().bottom() <
                    m_view->findChild<QWidget*>("inspectorToolBar")->y());
        const auto& summary = *m_view->findChild<QLabel*>("inspectorResult");
        QVERIFY(summary.text().endsWith("\ntimeout"));
        results.selectRow(1);
        QVERIFY(summary.text().endsWith("\nrefused"));
    }

    void paintsItsRows() {
        const QImage before = grabImage(table());
        m_model->apply(EventBuilder().sent(1, "web-1", "hello").take());
        EventBuilder builder;
        m_model->apply(builder.message("db-1", "hi")
                           .commandResult(1, false, "the node is not responding")
                           .take());
        QCOMPARE(m_model->rowCount(), 2);
        QVERIFY(grabImage(table()) != before);
    }

    void indicatesTruncatedHistory() {
        const auto& older = *m_view->findChild<QLabel*>("historyOlder");
        m_model->apply(EventBuilder().sent(1, "web-1", "hello").take());
        EventBuilder builder;
        for (int i = 1; i < MessageLogModel::kMaxRows; ++i) {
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

SWIMSCOPE_GUI_TEST(MessagesPageTest)
#include "messages_page_test.moc"
