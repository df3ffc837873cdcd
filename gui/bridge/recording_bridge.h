#pragma once

#include <QObject>
#include <QString>

#include "engine/monitor/recording/store/history_folder.h"
#include "engine/monitor/session/session.h"
#include "gui/models/connection/connection_settings.h"
#include "gui/models/history/history_preferences.h"

namespace swimscope::gui {

/// Applies the history preferences to the running session, and reports where that session is
/// recorded. GUI thread only. The caller owns the session and must keep it alive while attached.
class RecordingBridge final : public QObject {
    Q_OBJECT

public:
    /// Returns the history folder. While it is empty, which is the default, all sessions are
    /// recorded in memory.
    const QString& folder() const { return m_folder; }
    void setFolder(const QString& folder) { m_folder = folder; }
    const HistoryPreferences& preferences() const { return m_preferences; }
    /// Takes effect immediately, also for a running session.
    void setPreferences(const HistoryPreferences& preferences);
    /// Returns the recording settings for a session. A demo is always recorded in memory.
    recording::RecordingSettings makeSettings(const ConnectionSettings& connection) const;

    /// Attaches a session that was started with makeSettings(connection).
    void attach(session::Session& session, const ConnectionSettings& connection);
    /// Detaches the session. state() keeps its last value.
    void detach();
    /// Detaches the session and clears state().
    void reset();
    bool isRecording() const { return m_session != nullptr; }
    const recording::RecordingState& state() const { return m_state; }
    /// Updates state() from the session.
    void poll();

    /// Deletes the history of the current session and all histories in the folder.
    /// Runs in the background and then emits historyCleared().
    void clearHistory();

Q_SIGNALS:
    void stateChanged();
    /// Emitted before stateChanged() if state() refers to another database.
    void databaseChanged();
    /// A change of a node has been committed, so the database has a newer summary.
    void changeRecorded();
    /// `error` is empty unless a history remains.
    void historyCleared(const QString& error);

private:
    void setState(recording::RecordingState state);

    QString m_folder;
    HistoryPreferences m_preferences;
    session::Session* m_session = nullptr;
    ConnectionSettings m_connection;
    recording::RecordingState m_state;
};

}  // namespace swimscope::gui
