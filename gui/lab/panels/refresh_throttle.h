#pragma once

#include <QObject>
#include <QTimer>
#include <functional>

namespace swimscope::gui {

class LabModel;

/// Calls for a refresh of what people read: at most five times a second while the lab runs, at once
/// when it stands still or something else is selected, and not at all while it is held.
class RefreshThrottle final : public QObject {
    Q_OBJECT

public:
    RefreshThrottle(LabModel& model, std::function<void()> refresh, QObject* parent = nullptr);
    /// Keeps what is shown; what was missed is caught up with afterwards.
    void setSuspended(bool suspended);
    bool isSuspended() const { return m_suspended; }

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
