#pragma once

#include <QObject>
#include <memory>
#include <optional>

#include "engine/monitor/diagnosis/endpoint_diagnosis.h"
#include "engine/monitor/recording/history_lookup.h"
#include "gui/widgets/banner.h"

class QAction;

namespace swimscope::gui {

class ConnectionController;
class NoResponseView;
class PageNavigator;
class SessionBridge;
class SessionStatus;
class WindowWidgets;

/// Shows the state of the connection and the session's notices in banners, together with the
/// controls that resolve a problem. Nothing is shown while Swimscope observes or is a member.
/// Until a node has responded, the state of the connection replaces each page that has no data.
class BannerController final : public QObject {
    Q_OBJECT

public:
    BannerController(SessionBridge& bridge, ConnectionController& connections,
                     const WindowWidgets& widgets, PageNavigator& navigator, QObject* parent);

private:
    /// Returns the failure that the banner shows, or null if another state takes precedence.
    const diagnosis::EndpointDiagnosis* findFailure() const;
    Banner::Message describeConnection() const;
    Banner::Message describeJoin() const;
    bool canReconnect() const;
    /// Returns true while the first attempt to reach a seed has had no result.
    bool isAwaitingSeeds() const;
    bool hasHistory() const;
    /// Returns true if the current page has something to show although no node has responded.
    bool hasDataWithoutResponse() const;
    void addButtons(PageNavigator& navigator);
    /// Starts the search for a history that lists the seeds, once per session.
    void searchSavedCluster();
    void observeSavedCluster();
    void refresh();
    void retry();

    SessionBridge& m_bridge;
    const SessionStatus& m_status;
    ConnectionController& m_connections;
    const WindowWidgets& m_widgets;
    Banner* m_connection;
    Banner* m_notice;
    NoResponseView& m_noResponse;
    QAction* m_endFault;
    QAction* m_retry;
    QAction* m_reconnect;
    QAction* m_approve;
    QAction* m_join;
    QAction* m_observe;
    QAction* m_diagnose;
    QAction* m_edit;
    QAction* m_showHistory;
    QAction* m_observeSaved;
    /// The context of the current session's search. Null until that search starts.
    std::unique_ptr<QObject> m_search;
    std::optional<recording::SavedCluster> m_savedCluster;
};

}  // namespace swimscope::gui
