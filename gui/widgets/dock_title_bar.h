#pragma once

#include <QFrame>

class QDockWidget;
class QLabel;
class QToolButton;

namespace swimscope::gui {

/// Title bar for a dock widget, replacing Fusion's default with its tiny framed buttons. The
/// constructor installs it on the dock.
class DockTitleBar final : public QFrame {
    Q_OBJECT

public:
    explicit DockTitleBar(QDockWidget* dock);

private:
    void updateTitle();

    QDockWidget* m_dock;
    QLabel* m_title;
    QToolButton* m_close;
};

}  // namespace swimscope::gui
