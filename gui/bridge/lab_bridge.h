#pragma once

#include <QObject>
#include <QTimer>
#include <set>

#include "engine/session/lab.h"
#include "gui/models/lab/lab_model.h"

namespace swimscope::gui {

/// Connects a lab to its LabModel. It forwards frames to the model, submits the model's requests
/// and reports failed ones. GUI thread only. The caller owns the lab and must keep it alive while
/// attached.
class LabBridge final : public QObject {
    Q_OBJECT

public:
    explicit LabBridge(LabModel& model, QObject* parent = nullptr);
    void attach(session::Lab& lab);
    /// Detaches the lab. The model keeps the last frame.
    void detach();
    /// Detaches the lab and clears the model.
    void reset();
    /// Handles a command result from the session. Results of commands that this bridge did not
    /// submit are ignored.
    void handleResult(const swim::CommandResult& result);
    /// Requests the current simulation run, serialized as text. The saved() signal delivers the
    /// text on the GUI thread.
    void save();

Q_SIGNALS:
    void saved(const QByteArray& text);

private:
    void submit(sim::LabCommand command);
    void updateFrame();

    LabModel& m_model;
    session::Lab* m_lab = nullptr;
    QTimer m_timer;
    std::set<swim::CommandId> m_pendingCommands;
};

}  // namespace swimscope::gui
