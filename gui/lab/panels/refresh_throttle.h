#pragma once

#include <QObject>
#include <QTimer>
#include <functional>

namespace swimscope::gui {

class LabModel;

/// Limits refreshes of text panels to five per second while the lab runs. Refreshes immediately
/// when the lab is paused or the selection changes.
class RefreshThrottle final : public QObject {
    Q_OBJECT

public:
    RefreshThrottle(LabModel& model, std::function<void()> refresh, QObject* parent = nullptr);
    /// Suspends refreshes, for example while the mouse is over a list. Has no effect while the lab
    /// is paused. A missed refresh is performed when the suspension ends.
    void setSuspended(bool suspended);

private:
    void onFrame();
    void refreshNow();

    LabModel& m_model;
    std::function<void()> m_refresh;
    QTimer m_cooldown;
    bool m_pending = false;
    bool m_suspended = false;
};

}  // namespace swimscope::gui
