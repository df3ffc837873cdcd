#pragma once

#include <QFrame>

class QDockWidget;
class QLabel;
class QToolButton;

namespace swimscope::gui {

/// Title bar of a dock: Fusion's own has tiny framed buttons. Sets itself on the dock.
class DockTitleBar final : public QFrame {
    Q_OBJECT

public:
    explicit DockTitleBar(QDockWidget* dock);

private:
    void retranslate();

    QDockWidget* m_dock;
    QLabel* m_title;
    QToolButton* m_float;
    QToolButton* m_close;
};

}  // namespace swimscope::gui
