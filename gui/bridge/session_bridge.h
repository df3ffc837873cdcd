#pragma once

#include <QObject>
#include <QString>
#include <QStringList>
#include <QTimer>
#include <functional>
#include <memory>
#include <optional>
#include <set>
#include <thread>

#include "engine/base/result.h"
#include "engine/session/session.h"
#include "gui/bridge/lab_bridge.h"
#include "gui/bridge/report_feed.h"
#include "gui/bridge/task_runner.h"
#include "gui/models/beliefs_model.h"
#include "gui/models/connection_settings.h"
#include "gui/models/console_model.h"
#include "gui/models/event_log_model.h"
#include "gui/models/findings_model.h"
#include "gui/models/lab_model.h"
#include "gui/models/links_model.h"
#include "gui/models/message_log_model.h"
#include "gui/models/node_table_model.h"
#include "gui/models/outgoing_message.h"
#include "gui/models/session_status.h"

namespace swimscope::gui {

/// The window's session with a cluster (a lab has `LabBridge`): starts and ends it, hands its
/// reports to the models, a slice for each turn of the event loop, and turns the views' requests
/// into commands. GUI thread only. It is one class because the window's thread meets the session's
/// at one place.
class SessionBridge final : public QObject {
    Q_OBJECT

public:
    /// Makes a session that runs, or says in one sentence why there is none.
    using Begin =
        std::function<base::Result<std::unique_ptr<session::Session>>(const ConnectionSettings&)>;

    explicit SessionBridge(QObject* parent = nullptr);
    explicit SessionBridge(Begin begin, QObject* parent = nullptr);
    ~SessionBridge() override;

    NodeTableModel& nodes();
    EventLogModel& events();
    MessageLogModel& messages();
    ConsoleModel& console();
    SessionStatus& status();
    BeliefsModel& beliefs() { return m_beliefs; }
    FindingsModel& findings() { return m_findings; }
    LinksModel& links() { return m_links; }
    LabModel& lab() { return m_lab; }
    LabBridge& labBridge() { return m_labBridge; }

    bool isRunning() const;
    /// There is no session, and none that is still ending.
    bool isGone() const { return !m_session && !m_retirement.joinable(); }
    /// Ends a running session, once the new settings are found usable: it may hold the same port,
    /// so the new one then starts when the old one is gone, and a failure to start shows in the
    /// status. An error is one sentence; empty when the session runs or waits to.
    QString start(const ConnectionSettings& settings);
    /// Leaves politely in the background; `gone` follows, and `stopped` once its reports have been
    /// shown to the last.
    void stop();
    /// Leaves at once, without showing anything any more; returns when that is done.
    void end();

    void send(const OutgoingMessage& message);
    void ping(const QString& node);
    /// Watching sessions: peeks at everybody once.
    void sweepNow();
    /// Raises or lowers what may be sent while the session runs; a member asks its seeds once more.
    void setContact(ContactLevel level);
    /// Sets or clears the acknowledgment of dead nodes.
    void acknowledge(const QStringList& nodes, bool acknowledged);
    /// Brings a node of the demo up again, or kills it without a leave.
    void runDemoNode(const QString& node, bool running);
    /// One console line; its answers appear in the console model.
    void submitLine(const QString& line);
    ConsoleCompletion complete(const QString& line) const;

Q_SIGNALS:
    void started();
    /// The session that starts is a lab, and the lab's model is about to hear of it.
    void labBegins();
    /// The session has left and ended. What it said last may still be on its way to the models.
    void gone();
    void stopped();
    /// After a slice of the reports has been given to all models.
    void updated();
    /// "quit" was typed.
    void quitRequested();

private:
    QString open(const ConnectionSettings& settings);
    /// One turn: takes what has been reported, and shows a slice of it.
    void drain();
    void fill();
    void show(const std::vector<observe::Report>& reports);
    void hear(const observe::Report& report);
    void answer(const swim::Outcome& outcome);
    void run(session::Command command);
    swim::CommandId submit(session::Command command);
    /// Ends the session on a thread of its own: a polite leave may take seconds.
    void retire();
    void retired();
    /// Once the session is gone and all it said is shown, or nobody waits for that any more.
    void settle();

    NodeTableModel m_nodes;
    EventLogModel m_events;
    MessageLogModel m_messages;
    ConsoleModel m_console;
    SessionStatus m_status;
    BeliefsModel m_beliefs;
    FindingsModel m_findings;
    LinksModel m_links;
    LabModel m_lab;
    LabBridge m_labBridge{m_lab};
    /// Behind the models: it ends before they do.
    TaskRunner m_tasks;
    QTimer m_timer;
    /// Ends a leave that never ends.
    QTimer m_leaveLimit;
    const Begin m_begin;
    std::unique_ptr<session::Session> m_session;
    ReportFeed m_feed;
    /// Commands typed into the console that have not had their final outcome.
    std::set<swim::CommandId> m_typed;
    /// Since a session began, until `stopped`.
    bool m_unsettled = false;
    /// We have asked the session to leave, and it has not ended yet.
    bool m_leaving = false;
    /// Somebody typed it, or we asked: asking twice would be answered with a refusal.
    bool m_leaveAsked = false;
    std::thread m_retirement;
    std::optional<ConnectionSettings> m_next;
};

}  // namespace swimscope::gui
