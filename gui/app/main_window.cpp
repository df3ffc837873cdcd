#include "gui/app/main_window.h"

#include <QApplication>
#include <QClipboard>
#include <QCloseEvent>
#include <QDateTime>
#include <QDockWidget>
#include <QMenu>
#include <QPushButton>
#include <QTimer>

#include "gui/app/cluster_menus.h"
#include "gui/app/desktop_alerts.h"
#include "gui/app/help_dialogs.h"
#include "gui/app/help_window.h"
#include "gui/app/row_export.h"
#include "gui/bridge/session_bridge.h"
#include "gui/views/beliefs_view.h"
#include "gui/views/button_keys.h"
#include "gui/views/failure_strip.h"
#include "gui/views/findings_view.h"
#include "gui/views/links_view.h"
#include "gui/views/node_details_view.h"
#include "gui/views/node_table_view.h"
#include "gui/views/nodes_view.h"
#include "gui/views/row_menu.h"
#include "gui/views/safety_strip.h"
#include "gui/views/selection_summary.h"
#include "gui/views/session_pages.h"
#include "gui/views/status_line.h"
#include "gui/views/table_page.h"
#include "gui/views/theme.h"
#include "gui/views/view_rail.h"
#include "gui/views/welcome_view.h"
#include "gui/views/widget_kit.h"

namespace swimscope::gui {
namespace {

constexpr int kTickMilliseconds = 1000;
constexpr int kDemoNodes = 5;
constexpr int kMostRecent = 5;

}  // namespace

MainWindow::MainWindow(SessionBridge& bridge, Translator& translator, ProfileStore& profiles,
                       KeyVault& vault, Memory memory)
    : m_bridge(bridge),
      m_memory(memory),
      m_menus(*this),
      m_connections(bridge, profiles, vault, *this),
      m_lessons(memory == Memory::Forget ? QString() : LessonLibrary::defaultFolder()),
      m_labs(bridge, m_lessons, *this),
      m_parts(*this, bridge, m_menus, m_connections),
      m_layout(m_parts, m_menus, *this),
      m_pages(bridge, m_parts, m_menus, m_layout, this),
      m_sending(bridge, m_parts, m_connections, *this),
      m_title(bridge, m_parts, m_layout, m_connections, m_labs, *this),
      m_labActions(bridge.lab(), m_labs, m_lessons, m_parts, m_menus, *this),
      m_offers(bridge, m_parts, m_menus, m_layout, m_pages, m_labs, this),
      m_leave(bridge, *m_parts.status, *this),
      m_look(m_menus, translator, *this) {
    setObjectName(QStringLiteral("mainWindow"));
    setAccessibleName(QStringLiteral("Swimscope"));
    setContextMenuPolicy(Qt::PreventContextMenu);
    new ButtonKeys(this);
    connectSession();
    connectWaysIn();
    connectRequests();
    connectReading();
    connectRows();
    connectAlerts(memory == Memory::Remember);
    connectHelp();
    if (memory == Memory::Remember) {
        m_look.restore(m_layout, m_parts.pages->nodes(), bridge.console());
        m_connections.restore();
    }
    followLanguage(*this, [this] { retranslate(); });
    m_layout.setOpen(false);
}

/// What the window shows follows the session.
void MainWindow::connectSession() {
    connect(&m_bridge, &SessionBridge::started, this, [this] { m_layout.setOpen(true); });
    connect(&m_bridge, &SessionBridge::stopped, this, &MainWindow::refresh);
    connect(&m_bridge, &SessionBridge::quitRequested, this, &QWidget::close);
    connect(&m_bridge.status(), &SessionStatus::changed, this, &MainWindow::refresh);
    connect(&m_layout, &WindowLayout::opened, this, &MainWindow::refresh);
    connect(&ThemeNotifier::instance(), &ThemeNotifier::changed, this, &MainWindow::refresh);
    connect(&m_connections, &ConnectionFlow::started, this,
            [this] { m_pages.showPage(ViewRail::Nodes); });
    connect(&m_labs, &LabFlow::started, this, [this] { m_pages.showPage(ViewRail::Lab); });
    connect(&m_pages, &PageNavigator::pageShown, this, &MainWindow::tick);
    auto* ticker = new QTimer(this);
    connect(ticker, &QTimer::timeout, this, &MainWindow::tick);
    ticker->start(kTickMilliseconds);
}

/// To a session, to another one, to another contact with the same cluster, and back.
void MainWindow::connectWaysIn() {
    const WelcomeView* welcome = m_parts.welcome;
    connect(welcome, &WelcomeView::peekRequested, this, [this](const QString& seed) {
        ConnectionSettings settings;
        settings.contact = ContactLevel::Peek;
        settings.seeds = QStringList{seed};
        m_parts.welcome->setProblem(startSession(settings));
    });
    connect(welcome, &WelcomeView::connectRequested, this, [this] { m_connections.ask(); });
    connect(welcome, &WelcomeView::recentRequested, &m_connections, &ConnectionFlow::startRecent);
    connect(welcome, &WelcomeView::demoRequested, this, &MainWindow::startDemo);
    connect(m_menus.openDemo, &QAction::triggered, this, [this] { startDemo(kDemoNodes); });
    connect(m_menus.connectTo, &QAction::triggered, this, [this] { m_connections.ask(); });
    connect(m_parts.cluster, &QPushButton::clicked, &m_connections, &ConnectionFlow::askAgain);
    offerRecent(*m_menus.recent, m_connections);
    connect(&m_connections.recents(), &RecentClusters::changed, this, &MainWindow::showRecent);
    const FailureStrip* failure = &m_parts.pages->failure();
    connect(failure, &FailureStrip::retryRequested, &m_connections, &ConnectionFlow::retry);
    connect(failure, &FailureStrip::diagnoseRequested, &m_connections, &ConnectionFlow::diagnose);
    connect(failure, &FailureStrip::connectRequested, &m_connections, &ConnectionFlow::askAgain);
    connect(&m_connections, &ConnectionFlow::examiningChanged, failure,
            &FailureStrip::setExamining);
    for (int level = 0; level < m_menus.contacts.size(); ++level) {
        connect(m_menus.contacts[level], &QAction::triggered, this, [this, level] {
            m_connections.chooseContact(static_cast<ContactLevel>(level));
            refresh();
        });
    }
    connect(m_menus.disconnect, &QAction::triggered, &m_leave, &PoliteLeave::begin);
    connect(m_menus.startPage, &QAction::triggered, this, &MainWindow::goToStartPage);
    connect(m_menus.quit, &QAction::triggered, this, &QWidget::close);
}

/// What is asked of one member, wherever it is pressed.
void MainWindow::connectRequests() {
    const auto run = [this](const QString& name) { m_bridge.runDemoNode(name, /*running=*/true); };
    const auto kill = [this](const QString& name) {
        m_bridge.runDemoNode(name, /*running=*/false);
    };
    const RowMenu* menu = &m_parts.pages->rowMenu();
    connect(menu, &RowMenu::pingRequested, &m_bridge, &SessionBridge::ping);
    connect(menu, &RowMenu::killRequested, &m_bridge, kill);
    connect(menu, &RowMenu::restartRequested, &m_bridge, run);
    connect(m_parts.details, &NodeDetailsView::pingRequested, &m_bridge, &SessionBridge::ping);
    connect(m_parts.details, &NodeDetailsView::killRequested, &m_bridge, kill);
    connect(m_parts.details, &NodeDetailsView::restartRequested, &m_bridge, run);
    connect(m_menus.ping, &QAction::triggered, this, [this] { m_bridge.ping(m_pages.node()); });
    connect(m_menus.kill, &QAction::triggered, this, [this, kill] { kill(m_pages.node()); });
    connect(m_menus.restart, &QAction::triggered, this, [this, run] { run(m_pages.node()); });
    connect(menu, &RowMenu::peekRequested, this, [this](const QString& name) {
        if (const NodeRecord* node = m_bridge.nodes().record(name)) {
            // The console tells what came of it.
            m_bridge.submitLine(QStringLiteral("peek ") + node->address);
            m_layout.setConsoleShown(true);
            m_pages.showBelief(name, name);
        }
    });
}

/// What is asked of all members.
void MainWindow::connectReading() {
    SessionPages& pages = *m_parts.pages;
    connect(&pages.beliefs(), &BeliefsView::sweepRequested, &m_bridge, &SessionBridge::sweepNow);
    connect(&pages.findings(), &FindingsView::sweepRequested, &m_bridge, &SessionBridge::sweepNow);
    connect(&pages.findings(), &FindingsView::searchRequested, this,
            [this] { m_bridge.submitLine(QStringLiteral("find")); });
    const auto measure = [this] { m_sending.submitLine(QStringLiteral("links")); };
    connect(&pages.links(), &LinksView::measureRequested, this, measure);
    connect(&pages.findings(), &FindingsView::measureRequested, this, measure);
}

void MainWindow::connectRows() {
    // These are off where the page has no rows.
    connect(m_menus.copyRows, &QAction::triggered, this,
            [this] { RowMenu::copyRows(*m_parts.pages->table(), RowMenu::Form::Text); });
    connect(m_menus.copyJson, &QAction::triggered, this,
            [this] { RowMenu::copyRows(*m_parts.pages->table(), RowMenu::Form::Json); });
    connect(m_menus.exportRows, &QAction::triggered, this, [this] {
        exportRows(m_parts.pages->table()->plainRows(TablePage::Rows::Shown), m_title.name(), *this,
                   [this](const QString& done) { m_parts.status->announce(done); });
    });
    connect(m_menus.copyAddress, &QAction::triggered, this,
            [this] { QApplication::clipboard()->setText(m_bridge.status().address()); });
    connect(m_menus.clearConsole, &QAction::triggered, &m_bridge.console(), &ConsoleModel::clear);
}

void MainWindow::connectAlerts(bool remember) {
    auto* alerts = new DesktopAlerts(
        m_bridge.findings(), m_bridge.status(), *m_menus.alerts, [this] { return m_title.name(); },
        remember, *this);
    connect(alerts, &DesktopAlerts::summoned, &m_pages, &PageNavigator::showFinding);
    connect(&m_bridge, &SessionBridge::started, alerts, &DesktopAlerts::begin);
    FindingsView& findings = m_parts.pages->findings();
    findings.setMutes([alerts](const QString& key) { return alerts->isMuted(key); });
    connect(&findings, &FindingsView::muteRequested, alerts, &DesktopAlerts::mute);
}

void MainWindow::connectHelp() {
    const auto page = [this] {
        return m_layout.isOpen() ? m_parts.pages->view() : static_cast<int>(HelpWindow::StartPage);
    };
    connect(m_menus.help, &QAction::triggered, this,
            [this, page] { HelpWindow::of(*this).showPage(page()); });
    new DialogHelp(page, this);
    connect(m_menus.shortcuts, &QAction::triggered, this, [this] { showShortcuts(m_menus, this); });
    connect(m_menus.about, &QAction::triggered, this, [this] { showAbout(this); });
}

QString MainWindow::startSession(const ConnectionSettings& settings) {
    if (settings.lab) {
        return startLab(*settings.lab);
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
    m_connections.startSaved(id, keys);
}

void MainWindow::startDemo(int nodes) {
    ConnectionSettings settings;
    settings.demoNodes = nodes;
    m_parts.status->setProgress(startSession(settings));
}

void MainWindow::openConnectionDialog(const ConnectionSettings& settings, const QString& failure) {
    ClusterProfile cluster;
    cluster.settings = settings;
    m_connections.ask(cluster, failure);
}

void MainWindow::goToStartPage() {
    const bool joined = m_bridge.status().contactState().level == ContactLevel::Join &&
                        m_bridge.status().lab() == LabKind::None;
    if (m_bridge.isRunning()) {
        if (!mayLeave(m_title.name(), joined, this)) {
            return;
        }
        m_leave.begin();
    }
    m_layout.setOpen(false);
}

void MainWindow::showRecent() {
    const QList<RecentCluster> recent = m_connections.recents().list(kMostRecent);
    QList<RecentCluster> unused = m_connections.recents().saved();
    unused.removeIf([](const RecentCluster& cluster) { return cluster.at != 0; });
    m_parts.welcome->setRecent((recent + unused).mid(0, kMostRecent),
                               QDateTime::currentMSecsSinceEpoch());
    offer(*m_menus.recent->menuAction(),
          recent.isEmpty() ? tr("No cluster has been connected to yet") : QString());
}

void MainWindow::tick() {
    const qint64 now = m_bridge.status().clock();
    m_bridge.nodes().tick(now);
    const qint64 clock = m_bridge.nodes().clock();
    if (m_parts.detailsDock->isVisible()) {
        m_parts.details->tick(clock);
    }
    SessionPages& pages = *m_parts.pages;
    pages.summary().tick(clock);
    m_parts.strip->tick();
    pages.beliefs().tick(now);
    pages.links().tick(now);
    pages.findings().tick(now);
}

void MainWindow::closeEvent(QCloseEvent* event) {
    event->setAccepted(m_leave.mayClose());
    if (!event->isAccepted()) {
        return;
    }
    if (m_memory == Memory::Remember) {
        m_look.save(m_layout, m_parts.pages->nodes(), m_bridge.console());
        m_connections.save();
    }
    QCoreApplication::quit();
}

bool MainWindow::event(QEvent* event) {
    const bool done = QMainWindow::event(event);
    // Not at a change of the palette: looking at the desktop's changes it and puts it back.
    if (event->type() == QEvent::ThemeChange) {
        ThemeNotifier::instance().lookAtDesktop();
    }
    return done;
}

void MainWindow::resizeEvent(QResizeEvent* event) {
    QMainWindow::resizeEvent(event);
    m_layout.fitToWidth();
}

/// Whatever follows from the state of the session.
void MainWindow::refresh() {
    m_parts.pages->nodes().table().setContact(m_bridge.status().contactState().level);
    m_title.refresh();
    m_sending.refresh();
    m_offers.refresh();
}

void MainWindow::retranslate() {
    m_menus.retranslate();
    m_parts.retranslate();
    m_labActions.offerLessons();
    showRecent();
    refresh();
}

}  // namespace swimscope::gui

#include "moc_main_window.cpp"
