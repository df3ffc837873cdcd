#include "gui/pages/messages/messages_page.h"

#include <QLabel>
#include <QLineEdit>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QTableView>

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
        m_model->addSentMessage(1, "web-1", true, "hello");
        QVERIFY(!showsPlaceholder());
        m_view->findChild<QLineEdit*>("historyFilter")->setText("nothing like it");
        QVERIFY(showsPlaceholder());
    }

    void editsMessageAsNew() {
        m_model->addSentMessage(1, "web-1", true, "hello");
        auto* edit = m_view->findChild<QPushButton*>("editAsNewButton");
        QVERIFY(!edit->isEnabled());
        table().selectRow(0);
        QVERIFY(edit->isEnabled());
        edit->click();
        QCOMPARE(m_view->findChild<QPlainTextEdit*>("payloadText")->toPlainText(),
                 QStringLiteral("hello"));
    }

    void paintsItsRows() {
        const QImage before = grabImage(table());
        m_model->addSentMessage(1, "web-1", true, "hello");
        EventBuilder builder;
        m_model->apply(builder.message("db-1", "hi")
                           .commandResult(1, false, "the node is not responding")
                           .take());
        QCOMPARE(m_model->rowCount(), 2);
        QVERIFY(grabImage(table()) != before);
    }

    void indicatesTruncatedHistory() {
        const auto& older = *m_view->findChild<QLabel*>("historyOlder");
        m_model->addSentMessage(1, "web-1", true, "hello");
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
