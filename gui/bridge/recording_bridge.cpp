#include "gui/bridge/recording_bridge.h"

#include <QDir>
#include <QFile>
#include <utility>

#include "gui/models/common/engine_text.h"

namespace swimscope::gui {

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
    settings.label = connection.label.toStdString();
    settings.via = connection.via.text().toStdString();
    for (const QString& seed : connection.seeds) {
        settings.seeds.push_back(seed.toStdString());
    }
    settings.clusterName = connection.clusterName.toStdString();
    settings.includePayloads = m_preferences.includePayloads;
    if (m_preferences.isEnabled && connection.labKind() == LabKind::None) {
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
    }
    Q_EMIT stateChanged();
}

QString RecordingBridge::clearHistory() {
    QString error;
    // listHistories() omits damaged files, which must be deleted too.
    const QFileInfoList files =
        m_folder.isEmpty()
            ? QFileInfoList()
            : QDir(m_folder).entryInfoList({QStringLiteral("*.swimscope")}, QDir::Files);
    for (const QFileInfo& file : files) {
        // The session deletes the database that it writes to.
        if (m_session == nullptr ||
            file != QFileInfo(QFile::decodeName(m_state.location.c_str()))) {
            const base::Status deleted =
                recording::deleteHistory(QFile::encodeName(file.filePath()).toStdString());
            error = deleted ? error : translatePhrase(deleted.error().phrase());
        }
    }
    if (m_session != nullptr) {
        m_session->configureRecording(makeSettings(m_connection), /*clear=*/true);
    } else {
        setState({});
    }
    return error;
}

}  // namespace swimscope::gui

#include "moc_recording_bridge.cpp"
