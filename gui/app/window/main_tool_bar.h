#pragma once

#include <QCoreApplication>
#include <QToolBar>

class QLabel;
class QPushButton;
class QTabBar;
class QToolButton;

namespace swimscope::gui {

class ConnectionController;
class ModeSwitch;
class SessionStatus;

/// Top tool bar, with the cluster menu, the mode switch, the tabs and Disconnect.
class MainToolBar final : public QToolBar {
    Q_DECLARE_TR_FUNCTIONS(MainToolBar)

public:
    MainToolBar(const SessionStatus& status, ConnectionController& connections, QWidget* parent);
    QPushButton& clusterButton() const { return *m_cluster; }
    /// Shows or hides the badge that marks a production cluster.
    void setProduction(bool isProduction);
    /// Shows or hides a tab. Use this instead of QTabBar::setTabVisible(), which can leave the tabs
    /// with an outdated layout.
    void setTabVisible(int index, bool isVisible);

    ModeSwitch* modeSwitch;
    /// Indexed by Tab.
    QTabBar* tabs;
    QToolButton* learnButton;
    /// The owner of each action binds its button with bindButton().
    QToolButton* disconnectButton;
    QToolButton* inspectorButton;
    QLabel* captureProgress;
    QToolButton* stopCaptureButton;

private:
    void makeTabs(QWidget* row);
    /// In a narrow window, the buttons show icons.
    void fitToWidth();

    QPushButton* m_cluster;
    QLabel* m_production;
};

}  // namespace swimscope::gui
