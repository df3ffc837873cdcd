#pragma once

#include <QWidget>

#include "gui/models/connection/connection_settings.h"

class QToolButton;

namespace swimscope::gui {

class SessionStatus;

/// Segmented control for Observe and Join. It always shows the mode that the session reports, so a
/// canceled request leaves it unchanged. Neither mode is selected after a refused join. It is
/// hidden unless a session with a real cluster runs.
class ModeSwitch final : public QWidget {
    Q_OBJECT

public:
    explicit ModeSwitch(const SessionStatus& status, QWidget* parent = nullptr);

Q_SIGNALS:
    /// The receiver must ask for confirmation before it joins.
    void modeRequested(AccessMode mode);

private:
    void refresh();

    const SessionStatus& m_status;
    QToolButton* m_observe;
    QToolButton* m_join;
    /// The mode that Observe requests. A session that used TCP only returns to TCP only.
    AccessMode m_observeMode = AccessMode::Observe;
};

}  // namespace swimscope::gui
