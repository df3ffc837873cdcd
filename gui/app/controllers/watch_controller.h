#pragma once

#include <QObject>
#include <string>
#include <vector>

#include "engine/monitor/session/command.h"

namespace swimscope::gui {

class NodesPane;
class SessionBridge;

/// Keeps the session's WatchCommand in step with what the Nodes pane displays, and passes the
/// samples of the local node to its details.
class WatchController final : public QObject {
    Q_OBJECT

public:
    WatchController(SessionBridge& bridge, NodesPane& pane, QObject* parent);

private:
    void update();
    /// Returns why the local node cannot be sampled, or an empty string.
    QString noSampleReason() const;
    std::vector<std::string> listUnmeasuredNodes() const;

    SessionBridge& m_bridge;
    NodesPane& m_pane;
    session::WatchCommand m_submitted;
};

}  // namespace swimscope::gui
