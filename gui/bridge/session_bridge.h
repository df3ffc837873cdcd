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
#include "gui/bridge/event_feed.h"
#include "gui/bridge/lab_bridge.h"
#include "gui/bridge/task_runner.h"
#include "gui/models/connection/connection_settings.h"
#include "gui/models/connection/outgoing_message.h"
#include "gui/models/connectivity/connectivity_model.h"
#include "gui/models/lab/lab_model.h"
#include "gui/models/logs/console_model.h"
#include "gui/models/logs/event_log_model.h"
#include "gui/models/logs/message_log_model.h"
#include "gui/models/member_views/member_views_model.h"
#include "gui/models/nodes/node_table_model.h"
#include "gui/models/status/findings_model.h"
#include "gui/models/status/session_status.h"

namespace swimscope::gui {

/// The window's session with a cluster (a lab has `LabBridge`): starts and ends it, hands its
/// reports to the models, a slice for each turn of the event loop, and turns the views' requests
/// into commands. GUI thread only. It is one class because the window's thread meets the session's
/// at one place.
class SessionBridge final : public QObject {
    Q_OBJECT

public:
    /// Makes a session that runs, or says in one sentence why there is none.
    using SessionFactory =
        std::function<base::Result<std::unique_ptr<session::Session>>(const ConnectionSettings&)>;

    explicit SessionBridge(QObject* parent = nullptr);
    explicit SessionBridge(SessionFactory factory, QObject* parent = nullptr);
    ~SessionBridge() override;

    NodeTableModel& nodes();
    EventLogModel& events();
    MessageLogModel& messages();
    ConsoleModel& console();
    SessionStatus& status();
    MemberViewsModel& memberViews() { return m_memberViews; }
    FindingsModel& findings() { return m_findings; }
    ConnectivityModel& connectivity() { return m_connectivity; }
    LabModel& lab() { return m_lab; }
    LabBridge& labBridge() { return m_labBridge; }

    bool isRunning() const;
    /// There is no session, and none that is still ending.
    bool isIdle() const { return !m_session && !m_shutdownThread.joinable(); }
    /// Ends a running session, once the new settings are found usable: it may hold the same port,
    /// so the new one then starts when the old one is gone, and a failure to start shows in the
    /// status. An error is one sentence; empty when the session runs or waits to.
    QString start(const ConnectionSettings& settings);
    /// Leaves politely in the background; `gone` follows, and `stopped` once its reports have been
    /// shown to the last.
    void stop();
    /// Leaves at once, without showing anything any more; returns when that is done.
    void shutdown();

    void send(const OutgoingMessage& message);
    void ping(const QString& node);
    /// Watching sessions: peeks at everybody once.
    void pollNow();
    /// Raises or lowers what may be sent while the session runs; a member asks its seeds once more.
    void setAccessMode(AccessMode mode);
    /// Sets or clears the acknowledgment of dead nodes.
    void acknowledge(const QStringList& nodes, bool acknowledged);
    /// Brings a node of the demo up again, or kills it without a leave.
    void setDemoNodeRunning(const QString& node, bool running);
    /// One console line; its answers appear in the console model.
    void submitLine(const QString& line);
    ConsoleCompletion complete(const QString& line) const;

Q_SIGNALS:
    void started();
    /// The session that starts is a lab, and the lab's model is about to hear of it.
    void labStarting();
    /// The session has left and ended. What it said last may still be on its way to the models.
    void sessionDestroyed();
    void stopped();
    /// After a slice of the reports has been given to all models.
    void updated();
    /// "quit" was typed.
    void quitRequested();

private:
    QString startSession(const ConnectionSettings& settings);
    /// One turn: takes what has been reported, and shows a slice of it.
    void drain();
    void fillFeed();
    void applyEvents(const std::vector<events::EventRecord>& records);
    void handleEvent(const events::EventRecord& record);
    void printResult(const swim::CommandResult& result);
    void runConsoleCommand(session::SessionCommand command);
    swim::CommandId submit(session::SessionCommand command);
    /// Ends the session on a thread of its own: a polite leave may take seconds.
    void shutdownAsync();
    void onShutdownFinished();
    /// Once the session is gone and all it said is shown, or nobody waits for that any more.
    void finishIfDrained();

    NodeTableModel m_nodes;
    EventLogModel m_events;
    MessageLogModel m_messages;
    ConsoleModel m_console;
    SessionStatus m_status;
    MemberViewsModel m_memberViews;
    FindingsModel m_findings;
    ConnectivityModel m_connectivity;
    LabModel m_lab;
    LabBridge m_labBridge{m_lab};
    /// Behind the models: it ends before they do.
    TaskRunner m_tasks;
    QTimer m_timer;
    /// Ends a leave that never ends.
    QTimer m_leaveTimer;
    const SessionFactory m_factory;
    std::unique_ptr<session::Session> m_session;
    EventFeed m_feed;
    /// Commands typed into the console that have not had their final outcome.
    std::set<swim::CommandId> m_consoleCommands;
    /// Since a session began, until `stopped`.
    bool m_active = false;
    /// We have asked the session to leave, and it has not ended yet.
    bool m_leaving = false;
    /// Somebody typed it, or we asked: asking twice would be answered with a refusal.
    bool m_leaveRequested = false;
    std::thread m_shutdownThread;
    std::optional<ConnectionSettings> m_pendingSettings;
};

}  // namespace swimscope::gui
