#include "gui/app/window/main_window.h"

#include <QApplication>
#include <QClipboard>
#include <QCloseEvent>
#include <QKeyEvent>
#include <QMenu>
#include <QTimer>

#include "engine/common/platform/listeners.h"
#include "gui/app/controllers/banner_controller.h"
#include "gui/app/controllers/capture_controller.h"
#include "gui/app/controllers/confirmations.h"
#include "gui/app/controllers/decoding_controller.h"
#include "gui/app/controllers/demo_controller.h"
#include "gui/app/controllers/demo_playback_controller.h"
#include "gui/app/controllers/effect_controller.h"
#include "gui/app/controllers/history_controller.h"
#include "gui/app/controllers/live_capture_controller.h"
#include "gui/app/controllers/node_actions.h"
#include "gui/app/controllers/polling_controller.h"
#include "gui/app/controllers/recording_controller.h"
#include "gui/app/controllers/row_export.h"
#include "gui/app/controllers/task_dialog.h"
#include "gui/app/controllers/watch_controller.h"
#include "gui/app/platform/desktop_alerts.h"
#include "gui/app/platform/diagnostics.h"
#include "gui/app/window/closing_window.h"
#include "gui/app/window/cluster_menus.h"
#include "gui/app/window/help_dialogs.h"
#include "gui/app/window/help_window.h"
#include "gui/app/window/main_tool_bar.h"
#include "gui/bridge/background_task.h"
#include "gui/bridge/session_bridge.h"
#include "gui/bridge/settings_mapping.h"
#include "gui/lab/lab_window.h"
#include "gui/models/common/wall_clock.h"
#include "gui/models/storage/settings_file.h"
#include "gui/pages/cluster/cluster_page.h"
#include "gui/pages/compare/compare_page.h"
#include "gui/pages/connect/connection_fields.h"
#include "gui/pages/connect/new_cluster_dialog.h"
#include "gui/pages/connect/welcome_page.h"
#include "gui/pages/findings/overview_view.h"
#include "gui/pages/frame/mode_switch.h"
#include "gui/pages/frame/session_pages.h"
#include "gui/pages/frame/status_line.h"
#include "gui/pages/nodes/nodes_pane.h"
#include "gui/pages/row_menu.h"
#include "gui/pages/table_page.h"
#include "gui/pages/timeline/timeline_page.h"
#include "gui/widgets/button_key_filter.h"
#include "gui/widgets/disabled_reason.h"
#include "gui/widgets/file_dialogs.h"
#include "gui/widgets/image_export.h"
#include "gui/widgets/style/theme.h"
#include "gui/widgets/widget_events.h"

namespace swimscope::gui {
namespace {

constexpr std::chrono::seconds kTickInterval{1};
constexpr int kMaxRecent = 5;

}  // namespace

MainWindow::MainWindow(SessionBridge& bridge, Translator& translator, ProfileStore& profiles,
                       KeyStore& keyStore, Persistence persistence)
    : m_bridge(bridge),
      m_persistence(persistence),
      m_menus(*this),
      m_connections(bridge, profiles, keyStore, *this),
      m_widgets(*this, bridge, m_connections),
      m_layout(m_widgets, m_menus, *this),
      m_navigator(bridge, m_widgets, m_menus, m_layout, this),
      m_sending(bridge, m_widgets, m_connections, *this),
      m_title(bridge, m_widgets, m_layout, m_connections, *this),
      m_shutdown(bridge, *m_widgets.status, *this),
      m_appearance(m_menus, translator, *this),
      m_lab(m_menus, *m_widgets.welcome,
            persistence == Persistence::Enabled ? LessonLibrary::defaultFolder() : QString(),
            *this) {
    setObjectName(QStringLiteral("mainWindow"));
    setAccessibleName(QStringLiteral("Swimscope"));
    setContextMenuPolicy(Qt::PreventContextMenu);
    new ButtonKeyFilter(this);
    connectSession();
    connectStartPage();
    addSessionActions();
    new NodeActions(bridge, m_menus, m_widgets, m_navigator, *this);
    new WatchController(bridge, m_widgets.pages->nodes(), this);
    new DemoController(bridge, m_connections, m_menus, m_widgets, m_navigator, this);
    new DemoPlaybackController(bridge, m_menus, m_widgets, m_lab, this);
    new PollingController(bridge, m_menus, m_widgets, this);
    new CaptureController(bridge, m_widgets, *this);
    new LiveCaptureController(bridge, m_menus, m_widgets, m_connections.joinPrompt(), *this);
    new DecodingController(bridge, m_connections, m_menus, m_widgets, *this);
    new EffectController(bridge, m_widgets.pages->messages(), *this);
    addPageActions();
    connectAlerts(persistence == Persistence::Enabled);
    addHelpActions();
    const auto* history = new HistoryController(bridge, m_menus, m_widgets, m_layout, this);
    m_recordings = new RecordingController(bridge, m_menus, m_widgets, *history, m_title,
                                           persistence == Persistence::Enabled, *this);
    if (persistence == Persistence::Enabled) {
        m_appearance.restore(*m_widgets.pages);
        m_connections.restore();
    }
    connect(m_widgets.toolBar->learnButton, &QToolButton::clicked, m_widgets.welcome,
            &WelcomePage::lessonsRequested);
    // The dialog must not run while the bridge applies a batch of the feed.
    connect(
        &bridge, &SessionBridge::sendNeedsApproval, this,
        [this](const OutgoingMessage& message) {
            if (confirmSendAfterClusterChange(m_connections.confirmationContext(), this)) {
                m_bridge.submit(session::ApproveCommand{});
                m_bridge.send(message);
            }
        },
        Qt::QueuedConnection);
    connect(&m_appearance, &WindowAppearance::restartRequested, this,
            &MainWindow::restartRequested);
    connect(&SettingsFile::instance(), &SettingsFile::writeFailed, m_widgets.status,
            &StatusLine::showTemporaryMessage);
    updateRecentClusters();
    refresh();
    m_layout.setSessionVisible(false);
}

/// Connects the signals that keep the window in sync with the session.
void MainWindow::connectSession() {
    connect(&m_bridge, &SessionBridge::started, this, [this] {
        m_layout.setSessionVisible(true);
        m_widgets.pages->cluster().showPane(ClusterPane::Nodes);
        if (!m_bridge.status().capabilities().isRealTime) {
            m_widgets.pages->resetViews();
            m_navigator.showTab(Tab::Timeline);
        }
    });
    connect(&m_bridge, &SessionBridge::timeChanged, this, &MainWindow::tick);
    connect(&m_bridge, &SessionBridge::stopped, this, &MainWindow::refresh);
    connect(&m_bridge.status(), &SessionStatus::changed, this, &MainWindow::refresh);
    connect(&m_layout, &WindowLayout::sessionVisibilityChanged, this, &MainWindow::refresh);
    connect(&ThemeNotifier::instance(), &ThemeNotifier::changed, this, &MainWindow::refresh);
    connect(&m_connections, &ConnectionController::started, this, [this](bool isSameCluster) {
        if (!isSameCluster) {
            m_widgets.pages->resetViews();
            m_navigator.showTab(Tab::Cluster);
        }
        refresh();
    });
    connect(&m_connections, &ConnectionController::clusterReplaced, m_widgets.pages,
            &SessionPages::resetViews);
    connect(&m_navigator, &PageNavigator::pageShown, this, &MainWindow::tick);
    auto* ticker = new QTimer(this);
    connect(ticker, &QTimer::timeout, this, &MainWindow::tick);
    ticker->start(kTickInterval);
}

/// Connects the start page and the banner of a failed connection.
void MainWindow::connectStartPage() {
    const WelcomePage* welcome = m_widgets.welcome;
    connect(welcome, &WelcomePage::sessionRequested, this,
            [this](const QString& seed, AccessMode mode) {
                ClusterProfile cluster;
                cluster.settings.mode = mode;
                cluster.settings.seeds = parseSeeds(seed).value;
                cluster.settings.isOneClick = true;
                m_widgets.welcome->setError(startSession(cluster.settings));
            });
    connect(welcome, &WelcomePage::connectRequested, this, [this](const QString& seed) {
        ClusterProfile cluster = makeDefaultProfile();
        cluster.settings.seeds = parseSeeds(seed).value;
        m_connections.openDialog(cluster);
    });
    connect(welcome, &WelcomePage::newClusterRequested, this, [this] {
        const auto start = [this](const ConnectionSettings& settings) {
            return startSession(settings);
        };
        NewClusterDialog(start, this).exec();
    });
    connect(welcome, &WelcomePage::recentClusterRequested, &m_connections,
            &ConnectionController::startRecentCluster);
    connect(welcome, &WelcomePage::openFileRequested, this, &MainWindow::openFile);
    connect(&m_connections.recents(), &RecentClusters::changed, this,
            &MainWindow::updateRecentClusters);
    new BannerController(m_bridge, m_connections, m_widgets, m_navigator, this);
}

void MainWindow::watchLocalListeners() {
    WelcomePage* welcome = m_widgets.welcome;
    const auto showListeners = [welcome](const std::vector<platform::LocalListener>& found) {
        QList<WelcomePage::Listener> listeners;
        for (const platform::LocalListener& listener : found) {
            listeners.append({listener.address, listener.program});
        }
        welcome->setListeners(listeners);
    };
    onWidgetEvents(*welcome, {QEvent::Show, QEvent::WindowActivate}, [welcome, showListeners] {
        runInBackground(
            *QThreadPool::globalInstance(), [] { return platform::findLocalListeners(); }, *welcome,
            showListeners);
    });
}

/// Adds the actions that start or end a session, or change its access mode.
void MainWindow::addSessionActions() {
    using Section = WindowMenus::Section;
    const SessionStatus& status = m_bridge.status();
    m_menus.add(Section::Connect, {"actionNewWindow", tr("&New window"), "Ctrl+N"},
                [this] { Q_EMIT newWindowRequested(); });
    m_menus.add(Section::Connect, {"actionConnect", tr("&Connect…"), "Ctrl+K", "connect"},
                [this] { m_connections.openDialog(); });
    QMenu& recent = m_menus.addSubmenu(Section::Connect, {"recentMenu", tr("&Recent connections")});
    setupRecentMenu(recent, m_connections);
    m_menus.add(Section::Open, {"actionOpen", tr("&Open…"), "Ctrl+O"}, [this] { openFile(); });
    QAction* disconnection = m_menus.createAction(
        {"actionDisconnect", tr("Disconnect"), "Ctrl+Shift+K", "disconnect"},
        [this] { m_shutdown.begin(); },
        [this] { return reasonIf(!m_bridge.isRunning(), tr("Not connected")); });
    bindButton(*m_widgets.toolBar->disconnectButton, *disconnection);
    m_menus.add(
        Section::StartPage, {"actionStartPage", tr("Start &page")}, [this] { goToStartPage(); },
        [this] {
            return reasonIf(!m_layout.isSessionVisible(), tr("The start page is already open"));
        });
    m_menus.add(Section::Quit, {"actionQuit", tr("&Quit"), "Ctrl+Q"}, [this] {
        Q_EMIT quitRequested();
        close();
    });

    const auto isTcpOnly = [this, &status] {
        return m_bridge.isRunning() && status.connectionState().mode == AccessMode::ObserveTcp;
    };
    m_menus.add(
        Section::Mode, {"actionTcpOnly", tr("TCP &only")},
        [this, isTcpOnly] {
            m_connections.setAccessMode(isTcpOnly() ? AccessMode::Observe : AccessMode::ObserveTcp);
        },
        [this, &status] {
            return firstReason(
                {reasonIf(!m_bridge.isRunning(), tr("Not connected")), status.commandBlockReason(),
                 reasonIf(!status.isObserving(), tr("Available only in Observe mode"))});
        },
        isTcpOnly);
    const auto alwaysPings = [this] { return m_connections.clusterProfile().settings.alwaysPing; };
    m_menus.add(
        Section::Mode, {"actionAlwaysPing", tr("Al&ways ping")},
        [this, alwaysPings] { m_connections.setAlwaysPing(!alwaysPings()); },
        [this, &status] {
            return firstReason(
                {reasonIf(!m_bridge.isMonitoring(),
                          tr("Available only while connected to a real cluster")),
                 status.commandBlockReason(),
                 reasonIf(!status.isObserving(), tr("Available only in Observe mode"))});
        },
        alwaysPings);
    connect(m_widgets.toolBar->modeSwitch, &ModeSwitch::modeRequested, &m_connections,
            &ConnectionController::setAccessMode);
}

void MainWindow::addPageActions() {
    using Section = WindowMenus::Section;
    const SessionPages& pages = *m_widgets.pages;
    const auto noPages = [this] { return m_layout.noPagesReason(); };
    m_menus.add(
        Section::Copy, {"actionCopyRows", tr("&Copy rows"), "", "copy"},
        [&pages] { RowMenu::copyRows(pages.currentTablePage(), RowMenu::CopyFormat::Text); },
        noPages);
    m_menus.add(
        Section::Copy, {"actionCopyJson", tr("Copy rows as &JSON"), "Ctrl+Shift+C"},
        [&pages] { RowMenu::copyRows(pages.currentTablePage(), RowMenu::CopyFormat::Json); },
        noPages);
    m_menus.add(
        Section::ExportPage, {"actionExportRows", tr("Export ta&ble…"), "Ctrl+E"},
        [this, &pages] {
            exportRows(pages.currentTablePage().exportRows(TablePage::RowScope::Visible),
                       m_title.name(), *this, [this](const QString& done) {
                           m_widgets.status->showTemporaryMessage(done);
                       });
        },
        noPages);
    m_menus.add(
        Section::ExportPage, {"actionExportImage", tr("&Export as image…"), "Ctrl+Shift+E"},
        [this] { exportImage(); }, noPages);
}

void MainWindow::connectAlerts(bool persistent) {
    QAction* enabled = m_menus.add(WindowMenus::Section::Alerts,
                                   {"actionAlerts", tr("&Desktop notifications")}, {});
    enabled->setCheckable(true);
    auto* alerts = new DesktopAlerts(
        m_bridge.liveHeadline(), m_bridge.status(), *enabled, [this] { return m_title.name(); },
        persistent, *this);
    connect(alerts, &DesktopAlerts::windowRequested, this, [this](const QString& id) {
        m_bridge.goLive();
        m_navigator.showFinding(id);
    });
    connect(&m_bridge, &SessionBridge::findingChanged, alerts, &DesktopAlerts::handle);
    connect(&m_bridge, &SessionBridge::started, alerts, &DesktopAlerts::resetForSession);
}

void MainWindow::addHelpActions() {
    const auto section = WindowMenus::Section::Help;
    const auto page = [this] {
        return m_layout.isSessionVisible() ? static_cast<int>(m_widgets.pages->currentTab())
                                           : static_cast<int>(HelpWindow::StartPage);
    };
    m_menus.add(section, {"actionHelp", tr("Swimscope &help"), "F1", "help"},
                [this, page] { HelpWindow::forWindow(*this).showPage(page()); });
    connect(&m_widgets.pages->overview(), &OverviewView::broadcastHelpRequested, this,
            [this] { HelpWindow::forWindow(*this).showPage(HelpWindow::Broadcasts); });
    new DialogHelpFilter(page, this);
    m_menus.add(section, {"actionShortcuts", tr("&Keyboard shortcuts"), "Ctrl+?"},
                [this] { showShortcuts(m_menus, this); });
    m_menus.add(section, {"actionCopyDiagnostics", tr("Copy &diagnostics")}, [this] {
        QApplication::clipboard()->setText(collectDiagnostics(
            m_connections.clusterProfile().settings, m_bridge.status().connectionState(),
            m_bridge.findings().status().get()));
        showDiagnosticsCopied(this);
    });
    m_menus.add(section, {"actionAbout", tr("&About Swimscope")}, [this] { showAbout(this); });
}

QString MainWindow::startSession(const ConnectionSettings& settings) {
    if (settings.file()) {
        m_recordings->openFile(QFile::decodeName(settings.file()->path.c_str()), settings);
        return {};
    }
    ClusterProfile cluster;
    cluster.settings = settings;
    m_connections.restoreKeys(cluster.settings);
    return m_connections.start(cluster).error;
}

void MainWindow::startProfile(const ClusterProfile& profile) {
    m_connections.startProfile(profile);
}

void MainWindow::openFile() {
    const QString path = chooseFileToOpen(
        *this, tr("Open"),
        {tr("Recordings, captures and lab files (*.swimscope *.pcap *.pcapng *.cap *.run *.demo)"),
         tr("All files (*)")});
    if (isLabFile(path.toStdString())) {
        m_lab.openFile(path);
    } else if (!path.isEmpty()) {
        m_recordings->openFile(path);
    }
}

void MainWindow::exportImage() {
    Page& page = m_widgets.pages->currentPage();
    const QString path = chooseFileToSave(
        *this, tr("Export as image"),
        datedFileName({m_title.name(), page.accessibleName()}) + QStringLiteral(".png"),
        {tr("PNG images (*.png)"), tr("SVG images (*.svg)")});
    if (path.isEmpty()) {
        return;
    }
    TaskDialog::start(
        *this, tr("Exporting to %1…").arg(path), tr("Cannot save file"),
        [save = prepareImageExport(page, path)](const auto&) { return save(); },
        [this, path] {
            m_widgets.status->showTemporaryMessage(tr("Image saved to %1").arg(path));
        });
}

void MainWindow::openConnectionDialog(const ConnectionSettings& settings, const QString& failure) {
    ClusterProfile cluster;
    cluster.settings = settings;
    m_connections.openDialog(cluster, failure);
}

void MainWindow::goToStartPage() {
    const bool joined = m_bridge.status().connectionState().mode == AccessMode::Join;
    if (m_bridge.isRunning()) {
        // Detaching does not affect the cluster or its history.
        if (m_bridge.status().hasReachedCluster() &&
            m_bridge.status().capabilities().acceptsCommands() &&
            !confirmLeave(m_title.name(), joined, this)) {
            return;
        }
        m_shutdown.begin();
    }
    m_bridge.captureBridge().cancel();
    m_layout.setSessionVisible(false);
}

void MainWindow::updateRecentClusters() {
    const QList<RecentCluster> recent = m_connections.recents().list(kMaxRecent);
    QList<RecentCluster> unused = m_connections.recents().savedClusters();
    unused.removeIf([](const RecentCluster& cluster) { return cluster.lastUsedAt.has_value(); });
    m_widgets.welcome->setRecentClusters((recent + unused).mid(0, kMaxRecent), currentWallTime());
}

void MainWindow::tick() {
    const base::WallTime now = m_bridge.status().clock().now();
    m_bridge.nodes().tick(now);
    SessionPages& pages = *m_widgets.pages;
    pages.nodes().tick();
    m_widgets.status->refresh();
    pages.compare().tick(now);
    pages.timeline().tick(now);
    if (m_widgets.welcome->isVisible()) {
        m_widgets.welcome->tick(currentWallTime());
    }
}

void MainWindow::closeEvent(QCloseEvent* event) {
    markAsClosing(*this);
    event->setAccepted(m_shutdown.requestClose());
    if (!event->isAccepted()) {
        return;
    }
    // The lab window is not a child, but it is destroyed with this window.
    if (LabWindow* lab = m_lab.window()) {
        markAsClosing(*lab);
        lab->close();
    }
    // Otherwise the other windows would keep the projector style, and the next start would be in
    // full screen.
    m_layout.setProjectorMode(false);
    if (m_persistence == Persistence::Enabled) {
        m_appearance.save(*m_widgets.pages);
    }
    Q_EMIT closed();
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

/// A QShortcut would take Esc from the filter fields and from projector mode.
void MainWindow::keyPressEvent(QKeyEvent* event) {
    if (event->matches(QKeySequence::Cancel)) {
        m_widgets.pages->clearSelection();
    } else {
        QMainWindow::keyPressEvent(event);
    }
}

/// Updates everything that depends on the session state.
void MainWindow::refresh() {
    m_title.refresh();
    m_sending.refresh();
    m_menus.refresh();
}

}  // namespace swimscope::gui

#include "moc_main_window.cpp"
