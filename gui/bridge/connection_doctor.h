#pragma once

#include <QObject>
#include <QString>
#include <QThreadPool>
#include <QTimer>
#include <functional>
#include <map>
#include <memory>

#include "engine/monitor/diagnosis/endpoint_diagnosis.h"
#include "engine/monitor/session/session.h"
#include "gui/models/connection/connection_settings.h"

namespace swimscope::gui {

/// Tests the connection settings against each seed without joining, and diagnoses any failure.
/// The check runs on the host that the settings' command reaches. Starting a check cancels the
/// previous one. GUI thread only.
class ConnectionDoctor final : public QObject {
    Q_OBJECT

public:
    using SessionFactory = std::function<decltype(session::startLive)>;

    explicit ConnectionDoctor(QObject* parent = nullptr);
    ~ConnectionDoctor() override;

    /// Replaces session::startLive() for later checks.
    void setSessionFactory(SessionFactory factory) { m_factory = std::move(factory); }
    /// Starts checking the seeds in `settings`. Returns an error message if the check cannot start,
    /// otherwise an empty string.
    QString checkSeeds(const ConnectionSettings& settings);
    /// Cancels the running check. No result is emitted for it.
    void cancel();
    /// Grants the approval that stateChanged() has requested.
    void approve();
    bool isBusy() const { return m_session != nullptr; }
    /// Handles the new events of the running check. A timer calls this function.
    void processSessionEvents();

Q_SIGNALS:
    /// Emitted when `done` of `total` seeds have been checked.
    void progress(int done, int total);
    /// Emitted with one diagnosis per seed, in seed order.
    void finished(const diagnosis::EndpointDiagnoses& findings);
    /// Emitted instead of finished() if the remote host could not run the check.
    void failed(const QString& reason);
    /// Reports the progress of connecting to the remote host, and an empty state after a check.
    void stateChanged(const events::ConnectionState& state);

private:
    void submitChecks(const std::vector<std::string>& seeds);
    /// Ends the check and returns true if `record` reports that the remote host is unavailable.
    bool handleRemoteFailure(const events::FeedRecord& record);

    SessionFactory m_factory = session::startLive;
    QTimer m_timer;
    std::unique_ptr<session::Session> m_session;
    /// Destroys previous sessions in the background, because a remote one can take a second.
    QThreadPool m_shutdown;
    events::FeedBatch m_batch;
    /// Maps the ID of each pending command to the index of its seed.
    std::map<swim::CommandId, std::size_t> m_seedIndexes;
    diagnosis::EndpointDiagnoses m_diagnoses;
    int m_pendingCount = 0;
    bool m_joins = false;
};

}  // namespace swimscope::gui
