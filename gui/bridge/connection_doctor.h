#pragma once

#include <QObject>
#include <QString>
#include <QTimer>
#include <map>
#include <memory>

#include "engine/diagnosis/endpoint/endpoint_diagnosis.h"
#include "engine/session/session.h"
#include "gui/models/connection/connection_settings.h"

namespace swimscope::gui {

/// Finds out whether a contact would work and if not, why: reads from each seed and joins nothing.
/// One examination at a time; a new one ends the old. GUI thread only.
class ConnectionDoctor final : public QObject {
    Q_OBJECT

public:
    explicit ConnectionDoctor(QObject* parent = nullptr);
    ~ConnectionDoctor() override;

    /// An error is one sentence, and nothing has begun then.
    QString check(const ConnectionSettings& settings);
    /// Nothing is said any more about what is under way.
    void cancel();
    bool isBusy() const { return m_session != nullptr; }

Q_SIGNALS:
    /// `done` of `all` seeds have been examined.
    void progress(int done, int total);
    /// One for each seed, in their order.
    void finished(const diagnosis::EndpointDiagnoses& findings);

private:
    void drain();

    QTimer m_timer;
    std::unique_ptr<session::Session> m_session;
    events::EventBatch m_batch;
    /// The place of each seed under way by the command that asks.
    std::map<swim::CommandId, std::size_t> m_seedIndexes;
    diagnosis::EndpointDiagnoses m_diagnoses;
    int m_pendingCount = 0;
};

}  // namespace swimscope::gui
