// Three windows on one host form a cluster over real sockets, as a class does.

#include <QAbstractButton>
#include <QApplication>
#include <QLineEdit>
#include <QPlainTextEdit>
#include <QTableView>
#include <array>

#include "gui/app/controllers/connection_controller.h"
#include "gui/models/nodes/node_text.h"
#include "gui/pages/connect/join_dialog.h"
#include "gui/pages/console/console_pane.h"
#include "gui/pages/console/message_composer.h"
#include "gui/pages/nodes/nodes_pane.h"
#include "tests/gui/support/console_rows.h"
#include "tests/gui/support/context_menu.h"
#include "tests/gui/support/test_program.h"
#include "tests/gui/support/window_fixture.h"

using namespace swimscope::gui;
using namespace swimscope::gui::test;

class ClassroomEndToEndTest : public QObject {
    Q_OBJECT

    using Delivery = swimscope::events::Delivery;

    static ConnectionSettings makeSettings() {
        ConnectionSettings settings;
        settings.bind = anyPort().toStdString();
        settings.timing = swimscope::swim::Timing::Local;
        return settings;
    }
    static SessionPages& pages(const WindowFixture& app) {
        return app.find<SessionPages>("sessionPages");
    }
    static QString headline(const WindowFixture& app) {
        const auto& status = app.bridge->findings().status();
        return status ? QString::fromStdString(status->headline.text.english()) : QString();
    }
    static void join(WindowFixture& app, const WindowFixture& seed, const QString& name) {
        ConnectionSettings settings = makeSettings();
        settings.seeds = {seed.bridge->status().address().toStdString()};
        QCOMPARE(app.window->startSession(settings), QString());
        QTRY_VERIFY_WITH_TIMEOUT(app.window->findChild<JoinDialog*>(), kTimeoutMs);
        auto& field = app.find<QLineEdit>("joinName");
        QVERIFY(QTest::qWaitForWindowActive(field.window()));
        QVERIFY(field.hasFocus() && field.hasSelectedText());
        field.setText(name);
        QTest::keyClick(&field, Qt::Key_Return);
        QTRY_VERIFY_WITH_TIMEOUT(app.bridge->status().isMember(), kTimeoutMs);
    }
    static void send(const WindowFixture& app, const QString& text) {
        app.find<QPlainTextEdit>("payloadText").setPlainText(text);
        app.find<QAbstractButton>("sendButton").click();
    }
    static void send(const WindowFixture& app, Delivery delivery, const QString& text) {
        MessageComposer& composer = pages(app).messages().composer();
        composer.setMessage({.delivery = delivery});
        if (delivery != Delivery::Broadcast) {
            composer.setTarget(NodeName("teacher"));
        }
        send(app, text);
    }
    /// Returns the Console's row of the message, or -1.
    static int findMessage(const WindowFixture& app, const QString& text) {
        const ConsoleModel& console = app.bridge->console();
        for (int row = 0; row < console.rowCount(); ++row) {
            if (console.message(row) && console.at(row).text(ConsoleRow::Detail) == text) {
                return row;
            }
        }
        return -1;
    }
    static void expectMessage(const WindowFixture& app, const QString& text, const char* sender) {
        QTRY_VERIFY_WITH_TIMEOUT(findMessage(app, text) >= 0, kTimeoutMs);
        QCOMPARE(app.bridge->console().at(findMessage(app, text)).text(ConsoleRow::Node), sender);
    }
    static void chooseForLocalNode(const WindowFixture& app, const QString& item) {
        app.action("actionShowNodes").trigger();
        pages(app).nodes().selectNode(app.bridge->status().nodeName());
        bool wasOffered = false;
        withMenu(rightClick(app.find<QTableView>("nodeTable")), [&](const QMenu& menu) {
            QAction* action = findAction(menu, item);
            wasOffered = action != nullptr && action->isVisible() && action->isEnabled();
            if (wasOffered) {
                action->trigger();
            }
        });
        QVERIFY2(wasOffered, qPrintable(item));
    }

private Q_SLOTS:
    void joinsSendsAndFails() {
        WindowFixture teacher{WindowFixture::RealTime{}};
        WindowFixture ana{WindowFixture::RealTime{}};
        WindowFixture bo{WindowFixture::RealTime{}};
        ConnectionSettings first = makeSettings();
        first.name = "teacher";
        first.meta = swimscope::base::toBytes(R"({"seat":1})");
        QCOMPARE(teacher.window->startSession(first), QString());
        QTRY_VERIFY_WITH_TIMEOUT(teacher.bridge->status().isMember(), kTimeoutMs);
        join(ana, teacher, "ana");
        ana.bridge->submit(swimscope::session::SetMetaCommand{swimscope::base::toBytes("happy")});
        join(bo, ana, "小");
        for (const WindowFixture* app : {&teacher, &ana, &bo}) {
            QTRY_COMPARE_WITH_TIMEOUT(app->aliveCount(), 3, kTimeoutMs);
            QVERIFY2(app->window->windowTitle().contains("teacher"),
                     qPrintable(app->window->windowTitle()));
            QVERIFY(
                app->window->windowTitle().contains(app->bridge->status().nodeName()->escaped()));
            const auto* connections = app->window->findChild<ConnectionController*>();
            QCOMPARE(connections->recents().list(1).value(0).name, "teacher");
        }

        for (const Delivery delivery :
             {Delivery::Reliable, Delivery::BestEffort, Delivery::Broadcast}) {
            const QString question = QString("question %1").arg(static_cast<int>(delivery));
            send(ana, delivery, question);
            expectMessage(teacher, question, "ana");
            pages(teacher).messages().selectMessage(findMessage(teacher, question));
            auto& reply = teacher.find<QAbstractButton>("replyButton");
            QVERIFY(reply.isEnabled() && !reply.isHidden());
            reply.click();
            send(teacher, "answer to " + question);
            expectMessage(ana, "answer to " + question, "teacher");
        }

        chooseForLocalNode(ana, "Freeze");
        QTRY_VERIFY_WITH_TIMEOUT(headline(teacher).contains("Node hung: ana"), 2 * kTimeoutMs);
        const NodeRecord* peer = ana.bridge->nodes().record(NodeName("teacher"));
        QVERIFY2(peer && !displayedRtt(*peer), "a frozen node measures no RTT");
        QTRY_COMPARE_WITH_TIMEOUT(stateText(*teacher.bridge->nodes().record(NodeName("ana"))),
                                  "hung", 2 * kTimeoutMs);
        chooseForLocalNode(ana, "Resume");
        QTRY_COMPARE_WITH_TIMEOUT(teacher.aliveCount(), 3, kTimeoutMs);
        QTRY_VERIFY_WITH_TIMEOUT(ana.bridge->status().isMember(), kTimeoutMs);

        chooseForLocalNode(teacher, "Crash");
        QTRY_VERIFY_WITH_TIMEOUT(headline(bo).contains("Node down: teacher"), kTimeoutMs);
        chooseForLocalNode(ana, "Crash");
        QTRY_COMPARE_WITH_TIMEOUT(bo.bridge->nodes().countByState(MemberState::Dead), 2,
                                  kTimeoutMs);
        QVERIFY2(bo.bridge->liveHeadline().isAlarm(), qPrintable(headline(bo)));

        chooseForLocalNode(teacher, "Restart");
        chooseForLocalNode(ana, "Restart");
        QTRY_COMPARE_WITH_TIMEOUT(bo.aliveCount(), 3, kTimeoutMs);
    }
};

SWIMSCOPE_GUI_TEST(ClassroomEndToEndTest)
#include "classroom_end_to_end_test.moc"
