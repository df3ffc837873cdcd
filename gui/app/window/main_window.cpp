#include "gui/app/window/main_window.h"

#include <QApplication>
#include <QClipboard>
#include <QCloseEvent>
#include <QDateTime>
#include <QDockWidget>
#include <QMenu>
#include <QTimer>

#include "gui/app/controllers/history_controller.h"
#include "gui/app/controllers/node_command_controller.h"
#include "gui/app/controllers/polling_controller.h"
#include "gui/app/controllers/recording_controller.h"
#include "gui/app/controllers/row_export.h"
#include "gui/app/platform/desktop_alerts.h"
#include "gui/app/platform/diagnostics.h"
#include "gui/app/window/cluster_menus.h"
#include "gui/app/window/help_dialogs.h"
#include "gui/app/window/help_window.h"
#include "gui/bridge/session_bridge.h"
#include "gui/pages/connect/welcome_page.h"
#include "gui/pages/connectivity/connectivity_page.h"
#include "gui/pages/findings/findings_page.h"
#include "gui/pages/frame/failure_banner.h"
#include "gui/pages/frame/session_pages.h"
#include "gui/pages/frame/side_bar.h"
#include "gui/pages/frame/status_line.h"
#include "gui/pages/member_views/member_views_page.h"
#include "gui/pages/nodes/node_details_view.h"
#include "gui/pages/nodes/node_table_view.h"
#include "gui/pages/nodes/nodes_page.h"
#include "gui/pages/nodes/selection_summary.h"
#include "gui/pages/row_menu.h"
#include "gui/pages/table_page.h"
#include "gui/widgets/button_key_filter.h"
#include "gui/widgets/style/theme.h"
#include "gui/widgets/widget_kit.h"

namespace swimscope::gui {
namespace {

constexpr int kTickMilliseconds = 1000;
constexpr int kDemoNodes = 5;
constexpr int kMaxRecent = 5;

}  // namespace

MainWindow::MainWindow(SessionBridge& bridge, const Translator& translator, ProfileStore& profiles,
                       KeyStore& keyStore, Persistence persistence)
    : m_bridge(bridge),
      m_persistence(persistence),
      m_menus(*this),
      m_connections(bridge, profiles, keyStore, *this),
      m_lessons(persistence == Persistence::Disabled ? QString() : LessonLibrary::defaultFolder()),
      m_labs(bridge, m_lessons, *this),
      m_widgets(*this, bridge, m_menus, m_connections),
      m_layout(m_widgets, m_menus, *this),
      m_navigator(bridge, m_widgets, m_menus, m_layout, this),
      m_sending(bridge, m_widgets, m_connections, *this),
      m_title(bridge, m_widgets, m_layout, m_connections, m_labs, *this),
      m_labBindings(bridge, m_labs, m_lessons, m_widgets, m_menus, *this),
      m_actionEnabler(bridge, m_widgets, m_menus, m_layout, m_navigator, m_labs, this),
      m_shutdown(bridge, *m_widgets.status, *this),
      m_appearance(m_menus, translator, *this) {
    setObjectName(QStringLiteral("mainWindow"));
    setAccessibleName(QStringLiteral("Swimscope"));
    setContextMenuPolicy(Qt::PreventContextMenu);
    new ButtonKeyFilter(this);
    connectSession();
    connectSessionActions();
    connectNodeActions();
    connectClusterActions();
    connectRowActions();
    connectAlerts(persistence == Persistence::Enabled);
    connectHelp();
    new HistoryController(bridge, m_menus, m_widgets, m_layout, m_navigator, this);
    new RecordingController(bridge, m_menus, *m_widgets.status, m_title,
                            persistence == Persistence::Enabled, *this);
    if (persistence == Persistence::Enabled) {
        m_appearance.restore(m_layout, m_widgets.pages->nodes(), bridge.console());
        m_connections.restore();
    }
    connect(&m_appearance, &WindowAppearance::restartRequested, this,
            &MainWindow::restartRequested);
    updateRecentClusters();
    refresh();
    m_layout.setSessionVisible(false);
}

/// Connects the signals that keep the window in sync with the session.
void MainWindow::connectSession() {
    connect(&m_bridge, &SessionBridge::started, this, [this] {
        m_layout.setSessionVisible(true);
        if (m_bridge.history().source() == HistoryModel::Source::File) {
            m_navigator.showPage(SideBar::Overview);
        } else if (m_bridge.status().isLabView()) {
            m_navigator.showPage(SideBar::Lab);
        }
    });
    connect(&m_bridge, &SessionBridge::timeChanged, this, &MainWindow::tick);
    connect(&m_bridge, &SessionBridge::stopped, this, &MainWindow::refresh);
    connect(&m_bridge, &SessionBridge::quitRequested, this, &QWidget::close);
    connect(&m_bridge.status(), &SessionStatus::changed, this, &MainWindow::refresh);
    connect(&m_layout, &WindowLayout::sessionVisibilityChanged, this, &MainWindow::refresh);
    connect(&ThemeNotifier::instance(), &ThemeNotifier::changed, this, &MainWindow::refresh);
    connect(&m_connections, &ConnectionController::started, this,
            [this] { m_navigator.showPage(SideBar::Overview); });
    connect(&m_navigator, &PageNavigator::pageShown, this, &MainWindow::tick);
    auto* ticker = new QTimer(this);
    connect(ticker, &QTimer::timeout, this, &MainWindow::tick);
    ticker->start(kTickMilliseconds);
}

/// Connects the actions that start, switch, retry or end a session, or change its access mode.
void MainWindow::connectSessionActions() {
    const WelcomePage* welcome = m_widgets.welcome;
    connect(welcome, &WelcomePage::sessionRequested, this,
            [this](const QString& seed, AccessMode mode) {
                ClusterProfile cluster;
                cluster.settings.mode = mode;
                cluster.settings.seeds = QStringList{seed};
                if (mode != AccessMode::Join || confirmJoin(ConfirmationContext(cluster), this)) {
                    m_widgets.welcome->setError(startSession(cluster.settings));
                }
            });
    connect(welcome, &WelcomePage::connectRequested, this, [this](const QString& seed) {
        ClusterProfile cluster = makeDefaultProfile();
        cluster.settings.seeds = seed.isEmpty() ? QStringList() : QStringList{seed};
        m_connections.openDialog(cluster);
    });
    connect(welcome, &WelcomePage::recentClusterRequested, &m_connections,
            &ConnectionController::startRecentCluster);
    connect(welcome, &WelcomePage::demoRequested, this, &MainWindow::startDemo);
    connect(m_menus.openDemo, &QAction::triggered, this, [this] { startDemo(kDemoNodes); });
    connect(m_menus.connectTo, &QAction::triggered, this, [this] { m_connections.openDialog(); });
    setupRecentMenu(*m_menus.recent, m_connections);
    connect(&m_connections.recents(), &RecentClusters::changed, this,
            &MainWindow::updateRecentClusters);
    const FailureBanner* failure = &m_widgets.pages->failureBanner();
    connect(failure, &FailureBanner::retryRequested, &m_connections, &ConnectionController::retry);
    connect(failure, &FailureBanner::diagnoseRequested, &m_connections,
            &ConnectionController::diagnose);
    connect(failure, &FailureBanner::connectRequested, &m_connections,
            &ConnectionController::editCurrentConnection);
    connect(&m_connections, &ConnectionController::diagnosingChanged, failure,
            &FailureBanner::setDiagnosing);
    for (int level = 0; level < m_menus.accessModes.size(); ++level) {
        connect(m_menus.accessModes[level], &QAction::triggered, this, [this, level] {
            m_connections.setAccessMode(static_cast<AccessMode>(level));
            refresh();
        });
    }
    connect(m_menus.disconnect, &QAction::triggered, &m_shutdown, &GracefulShutdown::begin);
    connect(m_menus.startPage, &QAction::triggered, this, &MainWindow::goToStartPage);
    connect(m_menus.quit, &QAction::triggered, this, &QWidget::close);
}

/// Connects the per-node actions of the row menu, the details view and the menu bar.
void MainWindow::connectNodeActions() {
    const auto run = [this](const QString& name) {
        m_bridge.setLabNodeRunning(name, /*running=*/true);
    };
    const auto kill = [this](const QString& name) {
        m_bridge.setLabNodeRunning(name, /*running=*/false);
    };
    const RowMenu* menu = &m_widgets.pages->rowMenu();
    auto* commands = new NodeCommandController(m_bridge, *m_widgets.details, *this);
    connect(menu, &RowMenu::pingRequested, commands, &NodeCommandController::pingFromMenu);
    connect(m_menus.editMetadata, &QAction::triggered, commands,
            &NodeCommandController::editMetadata);
    connect(menu, &RowMenu::killRequested, &m_bridge, kill);
    connect(menu, &RowMenu::restartRequested, &m_bridge, run);
    connect(m_widgets.details, &NodeDetailsView::killRequested, &m_bridge, kill);
    connect(m_widgets.details, &NodeDetailsView::restartRequested, &m_bridge, run);
    connect(m_menus.ping, &QAction::triggered, this,
            [this, commands] { commands->pingFromMenu(m_navigator.selectedNode()); });
    connect(m_menus.kill, &QAction::triggered, this,
            [this, kill] { kill(m_navigator.selectedNode()); });
    connect(m_menus.restart, &QAction::triggered, this,
            [this, run] { run(m_navigator.selectedNode()); });
    connect(menu, &RowMenu::fetchMemberListRequested, this, [this](const QString& name) {
        if (const NodeRecord* node = m_bridge.nodes().record(name)) {
            // The result is printed in the console.
            m_bridge.submitLine(QStringLiteral("fetch ") + node->address);
            m_layout.setConsoleVisible(true);
            m_navigator.showReportedState(name, name);
        }
    });
}

/// Connects the actions that poll or measure the whole cluster.
void MainWindow::connectClusterActions() {
    SessionPages& pages = *m_widgets.pages;
    connect(&pages.memberViews(), &MemberViewsPage::pollRequested, &m_bridge,
            &SessionBridge::pollNow);
    connect(&pages.findings(), &FindingsPage::pollRequested, &m_bridge, &SessionBridge::pollNow);
    new PollingController(m_bridge, m_menus, m_widgets, this);
    const auto measure = [this] { m_sending.submitLine(QStringLiteral("connectivity")); };
    connect(&pages.connectivity(), &ConnectivityPage::measureRequested, this, measure);
    connect(&pages.findings(), &FindingsPage::measureRequested, this, measure);
}

void MainWindow::connectRowActions() {
    // These actions are disabled on pages without a table.
    connect(m_menus.copyRows, &QAction::triggered, this, [this] {
        RowMenu::copyRows(*m_widgets.pages->currentTablePage(), RowMenu::CopyFormat::Text);
    });
    connect(m_menus.copyJson, &QAction::triggered, this, [this] {
        RowMenu::copyRows(*m_widgets.pages->currentTablePage(), RowMenu::CopyFormat::Json);
    });
    connect(m_menus.exportRows, &QAction::triggered, this, [this] {
        exportRows(m_widgets.pages->currentTablePage()->exportRows(TablePage::RowScope::Visible),
                   m_title.name(), *this,
                   [this](const QString& done) { m_widgets.status->showTemporaryMessage(done); });
    });
    connect(m_menus.copyAddress, &QAction::triggered, this,
            [this] { QApplication::clipboard()->setText(m_bridge.status().address()); });
    connect(m_menus.clearConsole, &QAction::triggered, &m_bridge.console(), &ConsoleModel::clear);
}

void MainWindow::connectAlerts(bool persistent) {
    auto* alerts = new DesktopAlerts(
        m_bridge.findings(), m_bridge.status(), *m_menus.alerts, [this] { return m_title.name(); },
        persistent, *this);
    connect(alerts, &DesktopAlerts::windowRequested, &m_navigator, &PageNavigator::showFinding);
    connect(&m_bridge, &SessionBridge::started, alerts, &DesktopAlerts::resetForSession);
    FindingsPage& findings = m_widgets.pages->findings();
    findings.setMutePredicate([alerts](const QString& key) { return alerts->isMuted(key); });
    connect(&findings, &FindingsPage::muteRequested, alerts, &DesktopAlerts::setMuted);
}

void MainWindow::connectHelp() {
    const auto page = [this] {
        return m_layout.isSessionVisible() ? m_widgets.pages->currentIndex()
                                           : static_cast<int>(HelpWindow::StartPage);
    };
    connect(m_menus.help, &QAction::triggered, this,
            [this, page] { HelpWindow::forWindow(*this).showPage(page()); });
    new DialogHelpFilter(page, this);
    connect(m_menus.shortcuts, &QAction::triggered, this, [this] { showShortcuts(m_menus, this); });
    connect(m_menus.copyDiagnostics, &QAction::triggered, this, [this] {
        const bool isLab = m_bridge.status().isLabView();
        QApplication::clipboard()->setText(collectDiagnostics(
            isLab ? nullptr : &m_connections.clusterProfile().settings,
            m_bridge.status().connectionState(), m_bridge.findings().status().get()));
        showDiagnosticsCopied(this);
    });
    connect(m_menus.about, &QAction::triggered, this, [this] { showAbout(this); });
}

QString MainWindow::startSession(const ConnectionSettings& settings) {
    if (settings.lab) {
        return startLab(*settings.lab);
    }
    if (!settings.recordingFile.isEmpty()) {
        return m_bridge.start(settings);
    }
    ClusterProfile cluster;
    cluster.settings = settings;
    QString error = m_connections.start(cluster);
    refresh();
    return error;
}

QString MainWindow::startLab(const LabRequest& request) {
    return m_labs.start(request);
}

void MainWindow::startProfile(const QString& id, const QVector<QByteArray>& keys) {
    m_connections.startSavedProfile(id, keys);
}

void MainWindow::startDemo(int nodes) {
    ConnectionSettings settings;
    settings.labNodes = nodes;
    m_widgets.status->setProgress(startSession(settings));
}

void MainWindow::openConnectionDialog(const ConnectionSettings& settings, const QString& failure) {
    ClusterProfile cluster;
    cluster.settings = settings;
    m_connections.openDialog(cluster, failure);
}

void MainWindow::goToStartPage() {
    const bool joined = m_bridge.status().connectionState().mode == AccessMode::Join &&
                        !m_bridge.status().isLabView();
    if (m_bridge.isRunning()) {
        // Detaching does not affect the cluster or its history.
        if (!m_bridge.status().remote().isAttached() &&
            !confirmLeave(m_title.name(), joined, this)) {
            return;
        }
        m_shutdown.begin();
    }
    m_layout.setSessionVisible(false);
}

void MainWindow::updateRecentClusters() {
    const QList<RecentCluster> recent = m_connections.recents().list(kMaxRecent);
    QList<RecentCluster> unused = m_connections.recents().savedClusters();
    unused.removeIf([](const RecentCluster& cluster) { return cluster.lastUsedAt != 0; });
    m_widgets.welcome->setRecentClusters((recent + unused).mid(0, kMaxRecent),
                                         QDateTime::currentMSecsSinceEpoch());
    setDisabledReason(*m_menus.recent->menuAction(),
                      recent.isEmpty() ? tr("No recent connections") : QString());
}

void MainWindow::tick() {
    const qint64 now = m_bridge.status().clock().now();
    m_bridge.nodes().tick(now);
    const qint64 clock = m_bridge.nodes().referenceTime();
    if (m_widgets.detailsDock->isVisible()) {
        m_widgets.details->tick(clock);
    }
    SessionPages& pages = *m_widgets.pages;
    pages.selectionSummary().tick(clock);
    m_widgets.status->refresh();
    pages.memberViews().tick(now);
    pages.connectivity().tick(now);
    pages.findings().tick(now);
}

void MainWindow::closeEvent(QCloseEvent* event) {
    event->setAccepted(m_shutdown.requestClose());
    if (!event->isAccepted()) {
        return;
    }
    if (m_persistence == Persistence::Enabled) {
        m_appearance.save(m_layout, m_widgets.pages->nodes(), m_bridge.console());
        m_connections.save();
    }
    QCoreApplication::quit();
}

bool MainWindow::event(QEvent* event) {
    const bool done = QMainWindow::event(event);
    // Do not react to palette changes, because detecting the desktop theme changes the palette
    // temporarily.
    if (event->type() == QEvent::ThemeChange) {
        ThemeNotifier::instance().refreshDesktopTheme();
    }
    return done;
}

void MainWindow::resizeEvent(QResizeEvent* event) {
    QMainWindow::resizeEvent(event);
    m_layout.fitToWidth();
}

/// Updates everything that depends on the session state.
void MainWindow::refresh() {
    m_widgets.pages->nodes().table().setAccessMode(m_bridge.status().connectionState().mode);
    m_title.refresh();
    m_sending.refresh();
    m_actionEnabler.refresh();
}

}  // namespace swimscope::gui

#include "moc_main_window.cpp"
