#include "gui/app/window/window_menus.h"

#include <QCoreApplication>
#include <QKeyEvent>
#include <QLineEdit>
#include <QMainWindow>
#include <QMenu>
#include <QMenuBar>

#include "gui/widgets/style/icons.h"

namespace swimscope::gui {

WindowMenus::WindowMenus(QMainWindow& window) : QObject(&window), m_window(window) {
    window.menuBar()->setObjectName(QStringLiteral("menuBar"));
    window.menuBar()->setNativeMenuBar(false);
    makeFileMenu();
    makeEditMenu();
    makeViewMenu();
    makeClusterMenu();
    makeHistoryMenu();
    makeHelpMenu();
    window.menuBar()->setAccessibleName(tr("Menu bar"));
    disconnect->setIconText(tr("Disconnect"));
    undo->setText(undo->text() + QStringLiteral("\tCtrl+Z"));
    redo->setText(redo->text() + QStringLiteral("\tCtrl+Shift+Z"));
    QCoreApplication::instance()->installEventFilter(this);
}

bool WindowMenus::eventFilter(QObject* watched, QEvent* event) {
    const auto* field = event->type() == QEvent::ShortcutOverride
                            ? qobject_cast<const QLineEdit*>(watched)
                            : nullptr;
    if (field == nullptr || field->window() != &m_window) {
        return false;
    }
    const QKeySequence pressed(static_cast<QKeyEvent*>(event)->keyCombination());
    for (const QAction* action : {connectTo, exportRows}) {
        if (action->shortcut() == pressed) {
            event->ignore();
            return true;
        }
    }
    return false;
}

template <typename Parent>
QMenu* WindowMenus::addMenu(Parent* parent, const char* name, const QString& text) {
    QMenu* menu = parent->addMenu(text);
    menu->setObjectName(QLatin1String(name));
    // Disabled actions show the reason in their tool tip.
    menu->setToolTipsVisible(true);
    return menu;
}

QAction* WindowMenus::createAction(QMenu* menu, const char* name, const QString& text,
                                   const char* key, const char* iconName) {
    auto* action = new QAction(text, &m_window);
    action->setObjectName(QLatin1String(name));
    action->setShortcut(QKeySequence(QLatin1String(key)));
    if (iconName != nullptr) {
        action->setIcon(icon(QLatin1String(iconName)));
    }
    menu->addAction(action);
    m_window.addAction(action);
    return action;
}

QList<QAction*> WindowMenus::addChoices(QMenu* menu, std::initializer_list<Choice> choices) {
    auto* group = new QActionGroup(this);
    QList<QAction*> actions;
    for (const Choice& choice : choices) {
        QAction* action = createAction(menu, choice.name, choice.text);
        action->setCheckable(true);
        group->addAction(action);
        actions << action;
    }
    return actions;
}

void WindowMenus::makeFileMenu() {
    QMenu* menu = addMenu(m_window.menuBar(), "fileMenu", tr("&File"));
    connectTo = createAction(menu, "actionConnect", tr("&Connect…"), "Ctrl+K", "connect");
    recent = addMenu(menu, "recentMenu", tr("&Recent connections"));
    startPage = createAction(menu, "actionStartPage", tr("Start &page"));
    menu->addSeparator();
    openRecording = createAction(menu, "actionOpenRecording", tr("Open recordin&g…"),
                                 "Ctrl+Shift+O", "recording");
    histories = addMenu(menu, "historiesMenu", tr("Open saved &history"));
    exportRecording =
        createAction(menu, "actionExportRecording", tr("E&xport recording…"), "Ctrl+Shift+S");
    exportReport = createAction(menu, "actionExportReport", tr("Export repor&t…"));
    menu->addSeparator();
    openDemo = createAction(menu, "actionDemo", tr("Open &demo cluster"), "", "nodes");
    openLab = createAction(menu, "actionOpenLab", tr("New &lab…"), "Ctrl+L", "lab");
    lessons = addMenu(menu, "lessonsMenu", tr("Lesso&ns"));
    lessons->setIcon(icon(QStringLiteral("lab")));
    copyLesson =
        createAction(lessons, "actionCopyLesson", tr("Save a &copy of this lesson…"), "", "copy");
    userLessons = createAction(lessons, "actionCustomLessons", tr("Open custom lessons &folder"));
    openRun = createAction(menu, "actionOpenRun", tr("&Open lab run or script…"), "Ctrl+O");
    saveRun = createAction(menu, "actionSaveRun", tr("&Save lab run…"), "Ctrl+S");
    exportImage =
        createAction(menu, "actionExportImage", tr("&Export as image…"), "Ctrl+Shift+E", "export");
    exportRows = createAction(menu, "actionExportRows", tr("Export ta&ble…"), "Ctrl+E");
    exportCounters = createAction(menu, "actionExportCounters", tr("Export lab co&unters…"));
    disconnect =
        createAction(menu, "actionDisconnect", tr("D&isconnect"), "Ctrl+Shift+K", "disconnect");
    menu->addSeparator();
    quit = createAction(menu, "actionQuit", tr("&Quit"), "Ctrl+Q");
    quit->setMenuRole(QAction::QuitRole);
}

void WindowMenus::makeEditMenu() {
    QMenu* menu = addMenu(m_window.menuBar(), "editMenu", tr("&Edit"));
    // These actions have no shortcuts. The lab page handles the undo and redo keys itself, so that
    // the keys keep working in text fields.
    undo = createAction(menu, "actionUndo", tr("&Undo lab action"));
    redo = createAction(menu, "actionRedo", tr("&Redo lab action"));
    menu->addSeparator();
    find = createAction(menu, "actionFind", tr("&Find"), "Ctrl+F", "search");
    menu->addSeparator();
    copyRows = createAction(menu, "actionCopyRows", tr("&Copy rows"), "", "copy");
    copyJson = createAction(menu, "actionCopyJson", tr("Copy rows as &JSON"), "Ctrl+Shift+C");
    menu->addSeparator();
    clearConsole = createAction(menu, "actionClearConsole", tr("Clear con&sole"));
}

void WindowMenus::makeViewMenu() {
    QMenu* menu = addMenu(m_window.menuBar(), "viewMenu", tr("&View"));
    const auto addPage = [&](const QString& text, const char* iconName) {
        const QByteArray name = "actionView" + QByteArray::number(views.size());
        const QByteArray key = "Ctrl+" + QByteArray::number(views.size() + 1);
        views << createAction(menu, name, text, key, iconName);
    };
    addPage(tr("Overvie&w"), "overview");
    addPage(tr("&Nodes"), "nodes");
    addPage(tr("Member &views"), "member-views");
    addPage(tr("Connectivit&y"), "connectivity");
    addPage(tr("Find&ings"), "findings");
    addPage(tr("&Events"), "events");
    addPage(tr("&Messages"), "messages");
    addPage(tr("L&ab"), "lab");
    menu->addSeparator();
    details = createAction(menu, "actionDetails", tr("Node &details"), "F9", "details");
    console = createAction(menu, "actionConsole", tr("&Console"), "Ctrl+`", "console");
    details->setCheckable(true);
    console->setCheckable(true);
    menu->addSeparator();
    QMenu* themeMenu = addMenu(menu, "themeMenu", tr("&Theme"));
    themes = addChoices(themeMenu, {{"actionThemeSystem", tr("System")},
                                    {"actionThemeLight", tr("Light")},
                                    {"actionThemeDark", tr("Dark")}});
    QMenu* languageMenu = addMenu(menu, "languageMenu", tr("&Language"));
    languages = addChoices(languageMenu, {{"actionLanguageSystem", tr("System")},
                                          {"actionLanguageEnglish", QStringLiteral("English")},
                                          {"actionLanguageChinese", QStringLiteral("简体中文")}});
    QMenu* motionMenu = addMenu(menu, "motionMenu", tr("Animati&ons"));
    motions = addChoices(motionMenu, {{"actionMotionSystem", tr("System")},
                                      {"actionMotionFull", tr("Full")},
                                      {"actionMotionReduced", tr("Reduced")}});
    menu->addSeparator();
    zoomIn = createAction(menu, "actionZoomIn", tr("&Zoom in"), "Ctrl++");
    // Also accept Ctrl+=, because + requires Shift on many keyboards.
    zoomIn->setShortcuts({zoomIn->shortcut(), QKeySequence(QStringLiteral("Ctrl+="))});
    zoomOut = createAction(menu, "actionZoomOut", tr("Zoom o&ut"), "Ctrl+-");
    zoomReset = createAction(menu, "actionZoomReset", tr("Actual &size"), "Ctrl+0");
    menu->addSeparator();
    resetLayout = createAction(menu, "actionResetLayout", tr("&Reset layout"));
    fullScreen = createAction(menu, "actionFullScreen", tr("&Full screen"), "F11");
    fullScreen->setCheckable(true);
    projector = createAction(menu, "actionProjector", tr("&Projector mode"), "Shift+F11");
    projector->setCheckable(true);
}

void WindowMenus::makeClusterMenu() {
    QMenu* menu = addMenu(m_window.menuBar(), "clusterMenu", tr("&Cluster"));
    QMenu* modeMenu = addMenu(menu, "modeMenu", tr("M&ode"));
    accessModes = addChoices(modeMenu, {{"actionModeObserve", tr("&Observe")},
                                        {"actionModeTcpOnly", tr("Observe (&TCP only)")},
                                        {"actionModeJoin", tr("&Join")}});
    // The menu shows Observe first, but the list is indexed by AccessMode.
    accessModes.swapItemsAt(0, 1);
    menu->addSeparator();
    refresh = createAction(menu, "actionRefresh", tr("Re&fresh now"), "F5", "restart");
    pausePolling =
        createAction(menu, "actionPausePolling", tr("Pa&use polling"), "Shift+F5", "pause");
    pausePolling->setCheckable(true);
    pollInterval = addMenu(menu, "pollIntervalMenu", tr("Poll inter&val"));
    rateLimit = addMenu(menu, "rateLimitMenu", tr("Rate &limit"));
    menu->addSeparator();
    nextNode = createAction(menu, "actionNextNode", tr("Ne&xt node"), "Ctrl+Down");
    previousNode = createAction(menu, "actionPreviousNode", tr("&Previous node"), "Ctrl+Up");
    menu->addSeparator();
    ping = createAction(menu, "actionPing", tr("P&ing node"), "", "send");
    message = createAction(menu, "actionMessage", tr("Send &message to node…"), "", "messages");
    menu->addSeparator();
    kill = createAction(menu, "actionKill", tr("&Kill node"), "", "kill");
    restart = createAction(menu, "actionRestart", tr("&Restart node"), "", "restart");
    menu->addSeparator();
    editMetadata = createAction(menu, "actionEditMetadata", tr("Edit local node &tags…"));
    copyAddress = createAction(menu, "actionCopyAddress", tr("Copy join &address"), "", "copy");
    menu->addSeparator();
    alerts = createAction(menu, "actionAlerts", tr("&Desktop notifications"));
    alerts->setCheckable(true);
}

void WindowMenus::makeHistoryMenu() {
    QMenu* menu = addMenu(m_window.menuBar(), "historyMenu", tr("Hi&story"));
    history.previousEvent =
        createAction(menu, "actionPreviousEvent", tr("&Previous event"), "Alt+Left", "step-back");
    history.nextEvent =
        createAction(menu, "actionNextEvent", tr("&Next event"), "Alt+Right", "step");
    history.play = createAction(menu, "actionPlay", tr("Pl&ay"), "Ctrl+P", "run");
    history.goLive = createAction(menu, "actionGoLive", tr("&Go live"), "Alt+End");
    menu->addSeparator();
    history.compare = createAction(menu, "actionCompare", tr("&Compare…"));
    menu->addSeparator();
    historySettings =
        createAction(menu, "actionHistorySettings", tr("History &settings…"), "", "settings");
}

void WindowMenus::makeHelpMenu() {
    m_help = addMenu(m_window.menuBar(), "helpMenu", tr("&Help"));
    help = createAction(m_help, "actionHelp", tr("Swimscope &help"), "F1", "help");
    shortcuts = createAction(m_help, "actionShortcuts", tr("&Keyboard shortcuts"), "Ctrl+?");
    copyDiagnostics = createAction(m_help, "actionCopyDiagnostics", tr("Copy &diagnostics"));
    about = createAction(m_help, "actionAbout", tr("&About Swimscope"));
    about->setMenuRole(QAction::AboutRole);
}

QList<QAction*> WindowMenus::actionsWithShortcuts() const {
    QList<QAction*> result;
    for (QAction* action : m_window.actions()) {
        if (!action->shortcut().isEmpty()) {
            result << action;
        }
    }
    return result;
}

}  // namespace swimscope::gui

#include "moc_window_menus.cpp"
