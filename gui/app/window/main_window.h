#pragma once

#include <QMainWindow>

#include "gui/app/controllers/action_enabler.h"
#include "gui/app/controllers/connection_controller.h"
#include "gui/app/controllers/graceful_shutdown.h"
#include "gui/app/controllers/lab_controller.h"
#include "gui/app/controllers/lab_menu_bindings.h"
#include "gui/app/controllers/page_navigator.h"
#include "gui/app/controllers/send_controller.h"
#include "gui/app/window/cluster_title.h"
#include "gui/app/window/window_appearance.h"
#include "gui/app/window/window_layout.h"
#include "gui/app/window/window_menus.h"
#include "gui/app/window/window_widgets.h"
#include "gui/bridge/lesson_library.h"

namespace swimscope::gui {

/// The window: builds its parts and connects them with each other and with the session. What it can
/// do stands in the parts, each of which has one concern and a state of its own.
class MainWindow final : public QMainWindow {
    Q_OBJECT

public:
    enum class Persistence { Enabled, Disabled };

    /// With Memory::Disabled nothing is read from or written to the settings.
    MainWindow(SessionBridge& bridge, Translator& translator, ProfileStore& profiles,
               KeyStore& keyStore, Persistence persistence);

    /// Starts a session with a cluster that was never saved; an error is one sentence, shown by the
    /// caller.
    QString startSession(const ConnectionSettings& settings);
    /// Starts a lab; an error is one sentence, about a script it names the line.
    QString startLab(const LabRequest& request);
    /// Starts one with a saved cluster, with the keys of the vault or with these; a failure opens
    /// the dialog.
    void startProfile(const QString& id, const QVector<QByteArray>& keys);
    void openConnectionDialog(const ConnectionSettings& settings, const QString& failure = {});
    void showView(int view) { m_pages.showPage(view); }
    /// A value of LabPage::View, on the lab's page.
    void showLabView(int view) { m_pages.showLabView(view); }
    void selectNode(const QString& name) { m_pages.selectNode(name); }
    void setProjectorMode(bool on) { m_layout.setProjectorMode(on); }
    void setConsoleVisible(bool visible) { m_layout.setConsoleVisible(visible); }
    /// Repaints what ages.
    void tick();

protected:
    void closeEvent(QCloseEvent* event) override;
    bool event(QEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;

private:
    void connectSession();
    void connectSessionActions();
    void connectNodeActions();
    void connectClusterActions();
    void connectRowActions();
    void connectAlerts(bool persistent);
    void connectHelp();
    void startDemo(int nodes);
    /// Ends the session, if the person agrees.
    void goToStartPage();
    void updateRecentClusters();
    void refresh();
    void retranslate();

    SessionBridge& m_bridge;
    const Persistence m_persistence;
    // Each is given those above it that it needs, and knows none below.
    WindowMenus m_menus;
    ConnectionController m_connections;
    LessonLibrary m_lessons;
    LabController m_labs;
    WindowWidgets m_parts;
    WindowLayout m_layout;
    PageNavigator m_pages;
    SendController m_sending;
    ClusterTitle m_title;
    LabMenuBindings m_labBindings;
    ActionEnabler m_actionEnabler;
    GracefulShutdown m_shutdown;
    WindowAppearance m_appearance;
};

}  // namespace swimscope::gui
