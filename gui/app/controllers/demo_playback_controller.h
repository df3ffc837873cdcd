#pragma once

#include <QObject>
#include <QTimer>

#include "engine/monitor/session/demo/demo_cluster.h"

class QAction;

namespace swimscope::gui {

class Banner;
class CaptionBar;
class LabController;
class SessionBridge;
class WindowMenus;
class WindowWidgets;

/// Connects the caption bar and the keys of Play and Step to the demo cluster. The keys work on
/// every tab, and a banner shows a pause while the bar is hidden.
class DemoPlaybackController final : public QObject {
    Q_OBJECT

public:
    DemoPlaybackController(SessionBridge& bridge, WindowMenus& menus, const WindowWidgets& widgets,
                           LabController& lab, QObject* parent);

private:
    void followSession();
    /// Reads the state from the cluster, which also changes it: at the end of a step, and when
    /// another program makes contact.
    void poll();
    void refresh();
    /// Passes a change of the local node's fault to the captions.
    void followLocalNode();
    void togglePlaying();
    void step();
    QString findBlockReason() const;
    /// Returns the ID of the lesson that explains the current caption.
    QString findLesson() const;

    SessionBridge& m_bridge;
    WindowMenus& m_menus;
    const WindowWidgets& m_widgets;
    LabController& m_lab;
    CaptionBar* m_bar;
    Banner* m_banner;
    QAction* m_play = nullptr;
    QAction* m_step = nullptr;
    QTimer m_timer;
    session::DemoPlayback m_playback;
    session::DemoNode::State m_localState = session::DemoNode::State::Running;
};

}  // namespace swimscope::gui
