#include <QApplication>
#include <QLabel>
#include <QPushButton>
#include <QTimer>
#include <memory>

#include "tests/gui/support/event_builder.h"
#include "tests/gui/support/scripted_session.h"
#include "tests/gui/support/test_program.h"
#include "tests/gui/support/window_fixture.h"

using namespace swimscope;
using namespace swimscope::gui;
using namespace swimscope::gui::test;

/// The question before a message to nodes that may be another cluster.
class SendApprovalTest : public QObject {
    Q_OBJECT

    Script m_script;
    EventBuilder m_builder;
    std::unique_ptr<WindowFixture> m_fixture;

    /// Sends a message that the session refuses, and presses a button of the resulting dialog.
    void sendAndAnswer(const char* button) {
        const auto firstId = static_cast<swim::CommandId>(m_script.commands.size() + 1);
        m_fixture->bridge->send({{"db", "web"}, QByteArrayLiteral("flush")});
        const base::Error cause{base::verbatim("approval is required"), base::ErrorCode::Rejected};
        for (const swim::CommandId id : {firstId, firstId + 1}) {
            m_builder.add(swim::Event(swim::CommandResult{
                .id = id, .ok = false, .text = cause.text, .elapsed = {}, .cause = cause}));
        }
        QString question;
        QTimer answer;
        connect(&answer, &QTimer::timeout, this, [&] {
            if (const QWidget* dialog = QApplication::activeModalWidget()) {
                question += dialog->findChild<QLabel*>("confirmMessage")->text();
                dialog->findChild<QPushButton*>(QLatin1String(button))->click();
            }
        });
        answer.start(0);
        m_script.records = m_builder.take();
        m_fixture->cluster.drain();
        QTRY_COMPARE(question.count("Send the message anyway?"), 1);
    }
    /// Returns the recipient of each message so far, and "approve" for each approval.
    QStringList listCommands() const {
        QStringList names;
        for (const session::SessionCommand& command : m_script.commands) {
            if (const auto* send = std::get_if<session::SendCommand>(&command)) {
                names << QString::fromStdString(send->node);
            } else if (std::holds_alternative<session::ApproveCommand>(command)) {
                names << QStringLiteral("approve");
            }
        }
        return names;
    }

private Q_SLOTS:
    void init() {
        m_script = {};
        m_builder = EventBuilder();
        m_fixture = std::make_unique<WindowFixture>([this](const ConnectionSettings&) {
            return std::unique_ptr<session::Session>(std::make_unique<ScriptedSession>(m_script));
        });
        ConnectionSettings settings;
        settings.mode = AccessMode::Observe;
        settings.seeds = {SimulatedCluster::spareAddress(1).toStdString()};
        QCOMPARE(m_fixture->window->startSession(settings), QString());
        m_script.records = m_builder.joined("db").joined("web").take();
        m_fixture->cluster.drain();
    }
    void cleanup() { m_fixture.reset(); }

    void approvalSendsTheMessageAgain() {
        sendAndAnswer("confirmDo");
        QCOMPARE(listCommands(), (QStringList{"db", "web", "approve", "db", "web"}));
    }

    void cancelSendsNothing() {
        sendAndAnswer("confirmCancel");
        QCOMPARE(listCommands(), (QStringList{"db", "web"}));
    }
};

SWIMSCOPE_GUI_TEST(SendApprovalTest)
#include "send_approval_test.moc"
