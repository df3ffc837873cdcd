#include "gui/bridge/recording_bridge.h"

#include <QDir>
#include <QFile>
#include <utility>

#include "gui/bridge/background_task.h"
#include "gui/models/common/engine_text.h"

namespace swimscope::gui {
namespace {

/// Returns the last error message, or an empty string.
QString deleteHistoriesExcept(const QString& folder, const QString& keptFile) {
    if (folder.isEmpty()) {
        return {};
    }
    QString error;
    // listHistories() omits damaged files, which must be deleted too.
    for (const QFileInfo& file :
         QDir(folder).entryInfoList({QStringLiteral("*.swimscope")}, QDir::Files)) {
        if (file != QFileInfo(keptFile)) {
            const base::Status deleted =
                recording::deleteHistory(QFile::encodeName(file.filePath()).toStdString());
            if (!deleted) {
                error = translatePhrase(deleted.error().phrase());
            }
        }
    }
    return error;
}

}  // namespace

void RecordingBridge::setPreferences(const HistoryPreferences& preferences) {
    const recording::RecordingSettings before = makeSettings(m_connection);
    m_preferences = preferences;
    if (m_session != nullptr && makeSettings(m_connection) != before) {
        m_session->configureRecording(makeSettings(m_connection), /*clear=*/false);
    }
    Q_EMIT stateChanged();
}

recording::RecordingSettings RecordingBridge::makeSettings(
    const ConnectionSettings& connection) const {
    recording::RecordingSettings settings;
    settings.profileId = connection.profileId.toStdString();
    settings.label = connection.label;
    settings.via = connection.routeIdentity();
    settings.seeds = connection.seeds;
    settings.clusterName = connection.clusterName.toStdString();
    settings.includePayloads = m_preferences.includePayloads;
    if (m_preferences.isEnabled && !connection.isDemo()) {
        settings.folder = QFile::encodeName(m_folder).toStdString();
        settings.retention = {std::chrono::days(m_preferences.days),
                              static_cast<std::uint64_t>(m_preferences.megabytes) * 1'000'000};
    }
    return settings;
}

void RecordingBridge::attach(session::Session& session, const ConnectionSettings& connection) {
    m_session = &session;
    m_connection = connection;
    m_connection.clearKeys();
    Q_EMIT stateChanged();
}

void RecordingBridge::detach() {
    poll();
    m_session = nullptr;
    Q_EMIT stateChanged();
}

void RecordingBridge::reset() {
    m_session = nullptr;
    setState({});
}

void RecordingBridge::poll() {
    if (m_session != nullptr) {
        setState(m_session->recordingState());
    }
}

void RecordingBridge::setState(recording::RecordingState state) {
    if (state == m_state) {
        return;
    }
    const recording::RecordingState before = std::exchange(m_state, std::move(state));
    if (before.location != m_state.location || before.generation != m_state.generation) {
        Q_EMIT databaseChanged();
    } else if (before.changeCommits != m_state.changeCommits) {
        Q_EMIT changeRecorded();
    }
    Q_EMIT stateChanged();
}

void RecordingBridge::clearHistory() {
    // The session deletes the database that it writes to.
    const QString inUse = isRecording() ? QFile::decodeName(m_state.location.c_str()) : QString();
    runInBackground(
        *QThreadPool::globalInstance(),
        [folder = m_folder, inUse] { return deleteHistoriesExcept(folder, inUse); }, *this,
        [this](const QString& error) {
            if (m_session != nullptr) {
                m_session->configureRecording(makeSettings(m_connection), /*clear=*/true);
            } else {
                setState({});
            }
            Q_EMIT historyCleared(error);
        });
}

}  // namespace swimscope::gui

#include "moc_recording_bridge.cpp"
