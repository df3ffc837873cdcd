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
    retranslate();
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
QMenu* WindowMenus::addMenu(Parent* parent, const char* name, const char* text) {
    QMenu* menu = parent->addMenu(QString());
    menu->setObjectName(QLatin1String(name));
    // Disabled actions show the reason in their tool tip.
    menu->setToolTipsVisible(true);
    m_texts.append({menu->menuAction(), text});
    return menu;
}

QAction* WindowMenus::createAction(QMenu* menu, const char* name, const char* text, const char* key,
                                   const char* iconName) {
    auto* action = new QAction(&m_window);
    action->setObjectName(QLatin1String(name));
    action->setShortcut(QKeySequence(QLatin1String(key)));
    if (iconName != nullptr) {
        action->setIcon(icon(QLatin1String(iconName)));
    }
    menu->addAction(action);
    m_window.addAction(action);
    m_texts.append({action, text});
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
    QMenu* menu = addMenu(m_window.menuBar(), "fileMenu", QT_TR_NOOP("&File"));
    connectTo = createAction(menu, "actionConnect", QT_TR_NOOP("&Connect…"), "Ctrl+K", "connect");
    recent = addMenu(menu, "recentMenu", QT_TR_NOOP("&Recent connections"));
    startPage = createAction(menu, "actionStartPage", QT_TR_NOOP("Start &page"));
    menu->addSeparator();
    openRecording = createAction(menu, "actionOpenRecording", QT_TR_NOOP("Open recordin&g…"),
                                 "Ctrl+Shift+O", "recording");
    histories = addMenu(menu, "historiesMenu", QT_TR_NOOP("Open saved &history"));
    exportRecording = createAction(menu, "actionExportRecording", QT_TR_NOOP("E&xport recording…"),
                                   "Ctrl+Shift+S");
    exportReport = createAction(menu, "actionExportReport", QT_TR_NOOP("Export repor&t…"));
    menu->addSeparator();
    openDemo = createAction(menu, "actionDemo", QT_TR_NOOP("Open &demo cluster"), "", "nodes");
    openLab = createAction(menu, "actionOpenLab", QT_TR_NOOP("New &lab…"), "Ctrl+L", "lab");
    lessons = addMenu(menu, "lessonsMenu", QT_TR_NOOP("Lesso&ns"));
    lessons->setIcon(icon(QStringLiteral("lab")));
    copyLesson = createAction(lessons, "actionCopyLesson",
                              QT_TR_NOOP("Save a &copy of this lesson…"), "", "copy");
    userLessons =
        createAction(lessons, "actionCustomLessons", QT_TR_NOOP("Open custom lessons &folder"));
    openRun = createAction(menu, "actionOpenRun", QT_TR_NOOP("&Open lab run or script…"), "Ctrl+O");
    saveRun = createAction(menu, "actionSaveRun", QT_TR_NOOP("&Save lab run…"), "Ctrl+S");
    exportImage = createAction(menu, "actionExportImage", QT_TR_NOOP("&Export as image…"),
                               "Ctrl+Shift+E", "export");
    exportRows = createAction(menu, "actionExportRows", QT_TR_NOOP("Export ta&ble…"), "Ctrl+E");
    exportCounters =
        createAction(menu, "actionExportCounters", QT_TR_NOOP("Export lab co&unters…"));
    disconnect = createAction(menu, "actionDisconnect", QT_TR_NOOP("D&isconnect"), "Ctrl+Shift+K",
                              "disconnect");
    menu->addSeparator();
    quit = createAction(menu, "actionQuit", QT_TR_NOOP("&Quit"), "Ctrl+Q");
    quit->setMenuRole(QAction::QuitRole);
}

void WindowMenus::makeEditMenu() {
    QMenu* menu = addMenu(m_window.menuBar(), "editMenu", QT_TR_NOOP("&Edit"));
    // These actions have no shortcuts. The lab page handles the undo and redo keys itself, so that
    // the keys keep working in text fields.
    undo = createAction(menu, "actionUndo", QT_TR_NOOP("&Undo lab action"));
    redo = createAction(menu, "actionRedo", QT_TR_NOOP("&Redo lab action"));
    menu->addSeparator();
    find = createAction(menu, "actionFind", QT_TR_NOOP("&Find"), "Ctrl+F", "search");
    menu->addSeparator();
    copyRows = createAction(menu, "actionCopyRows", QT_TR_NOOP("&Copy rows"), "", "copy");
    copyJson =
        createAction(menu, "actionCopyJson", QT_TR_NOOP("Copy rows as &JSON"), "Ctrl+Shift+C");
    menu->addSeparator();
    clearConsole = createAction(menu, "actionClearConsole", QT_TR_NOOP("Clear con&sole"));
}

void WindowMenus::makeViewMenu() {
    QMenu* menu = addMenu(m_window.menuBar(), "viewMenu", QT_TR_NOOP("&View"));
    const auto addPage = [&](const char* text, const char* iconName) {
        const QByteArray name = "actionView" + QByteArray::number(views.size());
        const QByteArray key = "Ctrl+" + QByteArray::number(views.size() + 1);
        views << createAction(menu, name, text, key, iconName);
    };
    addPage(QT_TR_NOOP("Overvie&w"), "overview");
    addPage(QT_TR_NOOP("&Nodes"), "nodes");
    addPage(QT_TR_NOOP("Member &views"), "member-views");
    addPage(QT_TR_NOOP("Connectivit&y"), "connectivity");
    addPage(QT_TR_NOOP("Find&ings"), "findings");
    addPage(QT_TR_NOOP("&Events"), "events");
    addPage(QT_TR_NOOP("&Messages"), "messages");
    addPage(QT_TR_NOOP("L&ab"), "lab");
    menu->addSeparator();
    details = createAction(menu, "actionDetails", QT_TR_NOOP("Node &details"), "F9", "details");
    console = createAction(menu, "actionConsole", QT_TR_NOOP("&Console"), "Ctrl+`", "console");
    details->setCheckable(true);
    console->setCheckable(true);
    menu->addSeparator();
    QMenu* themeMenu = addMenu(menu, "themeMenu", QT_TR_NOOP("&Theme"));
    themes = addChoices(themeMenu, {{"actionThemeSystem", QT_TR_NOOP("System")},
                                    {"actionThemeLight", QT_TR_NOOP("Light")},
                                    {"actionThemeDark", QT_TR_NOOP("Dark")}});
    QMenu* languageMenu = addMenu(menu, "languageMenu", QT_TR_NOOP("&Language"));
    languages = addChoices(languageMenu, {{"actionLanguageSystem", QT_TR_NOOP("System")},
                                          {"actionLanguageEnglish", "English"},
                                          {"actionLanguageChinese", "简体中文"}});
    QMenu* motionMenu = addMenu(menu, "motionMenu", QT_TR_NOOP("Animati&ons"));
    motions = addChoices(motionMenu, {{"actionMotionSystem", QT_TR_NOOP("System")},
                                      {"actionMotionFull", QT_TR_NOOP("Full")},
                                      {"actionMotionReduced", QT_TR_NOOP("Reduced")}});
    menu->addSeparator();
    zoomIn = createAction(menu, "actionZoomIn", QT_TR_NOOP("&Zoom in"), "Ctrl++");
    // Also accept Ctrl+=, because + requires Shift on many keyboards.
    zoomIn->setShortcuts({zoomIn->shortcut(), QKeySequence(QStringLiteral("Ctrl+="))});
    zoomOut = createAction(menu, "actionZoomOut", QT_TR_NOOP("Zoom o&ut"), "Ctrl+-");
    zoomReset = createAction(menu, "actionZoomReset", QT_TR_NOOP("Actual &size"), "Ctrl+0");
    menu->addSeparator();
    resetLayout = createAction(menu, "actionResetLayout", QT_TR_NOOP("&Reset layout"));
    fullScreen = createAction(menu, "actionFullScreen", QT_TR_NOOP("&Full screen"), "F11");
    fullScreen->setCheckable(true);
    projector = createAction(menu, "actionProjector", QT_TR_NOOP("&Projector mode"), "Shift+F11");
    projector->setCheckable(true);
}

void WindowMenus::makeClusterMenu() {
    QMenu* menu = addMenu(m_window.menuBar(), "clusterMenu", QT_TR_NOOP("&Cluster"));
    QMenu* modeMenu = addMenu(menu, "modeMenu", QT_TR_NOOP("M&ode"));
    accessModes = addChoices(modeMenu, {{"actionModeObserve", QT_TR_NOOP("&Observe")},
                                        {"actionModeTcpOnly", QT_TR_NOOP("Observe (&TCP only)")},
                                        {"actionModeJoin", QT_TR_NOOP("&Join")}});
    // The menu shows Observe first, but the list is indexed by AccessMode.
    accessModes.swapItemsAt(0, 1);
    menu->addSeparator();
    refresh = createAction(menu, "actionRefresh", QT_TR_NOOP("Re&fresh now"), "F5", "restart");
    pausePolling =
        createAction(menu, "actionPausePolling", QT_TR_NOOP("Pa&use polling"), "Shift+F5", "pause");
    pausePolling->setCheckable(true);
    pollInterval = addMenu(menu, "pollIntervalMenu", QT_TR_NOOP("Poll inter&val"));
    rateLimit = addMenu(menu, "rateLimitMenu", QT_TR_NOOP("Rate &limit"));
    menu->addSeparator();
    nextNode = createAction(menu, "actionNextNode", QT_TR_NOOP("Ne&xt node"), "Ctrl+Down");
    previousNode =
        createAction(menu, "actionPreviousNode", QT_TR_NOOP("&Previous node"), "Ctrl+Up");
    menu->addSeparator();
    ping = createAction(menu, "actionPing", QT_TR_NOOP("P&ing node"), "", "send");
    message =
        createAction(menu, "actionMessage", QT_TR_NOOP("Send &message to node…"), "", "messages");
    menu->addSeparator();
    kill = createAction(menu, "actionKill", QT_TR_NOOP("&Kill node"), "", "kill");
    restart = createAction(menu, "actionRestart", QT_TR_NOOP("&Restart node"), "", "restart");
    menu->addSeparator();
    editMetadata = createAction(menu, "actionEditMetadata", QT_TR_NOOP("Edit local node &tags…"));
    copyAddress =
        createAction(menu, "actionCopyAddress", QT_TR_NOOP("Copy join &address"), "", "copy");
    menu->addSeparator();
    alerts = createAction(menu, "actionAlerts", QT_TR_NOOP("&Desktop notifications"));
    alerts->setCheckable(true);
}

void WindowMenus::makeHistoryMenu() {
    QMenu* menu = addMenu(m_window.menuBar(), "historyMenu", QT_TR_NOOP("Hi&story"));
    history.previousEvent = createAction(menu, "actionPreviousEvent", QT_TR_NOOP("&Previous event"),
                                         "Alt+Left", "step-back");
    history.nextEvent =
        createAction(menu, "actionNextEvent", QT_TR_NOOP("&Next event"), "Alt+Right", "step");
    history.play = createAction(menu, "actionPlay", QT_TR_NOOP("Pl&ay"), "Ctrl+P", "run");
    history.goLive = createAction(menu, "actionGoLive", QT_TR_NOOP("&Go live"), "Alt+End");
    menu->addSeparator();
    history.compare = createAction(menu, "actionCompare", QT_TR_NOOP("&Compare…"));
    menu->addSeparator();
    historySettings = createAction(menu, "actionHistorySettings", QT_TR_NOOP("History &settings…"),
                                   "", "settings");
}

void WindowMenus::makeHelpMenu() {
    m_help = addMenu(m_window.menuBar(), "helpMenu", QT_TR_NOOP("&Help"));
    help = createAction(m_help, "actionHelp", QT_TR_NOOP("Swimscope &help"), "F1", "help");
    shortcuts =
        createAction(m_help, "actionShortcuts", QT_TR_NOOP("&Keyboard shortcuts"), "Ctrl+?");
    copyDiagnostics =
        createAction(m_help, "actionCopyDiagnostics", QT_TR_NOOP("Copy &diagnostics"));
    about = createAction(m_help, "actionAbout", QT_TR_NOOP("&About Swimscope"));
    about->setMenuRole(QAction::AboutRole);
}

void WindowMenus::retranslate() {
    m_window.menuBar()->setAccessibleName(tr("Menu bar"));
    for (const auto& [action, text] : m_texts) {
        action->setText(tr(text));
    }
    disconnect->setIconText(tr("Disconnect"));
    undo->setText(undo->text() + QStringLiteral("\tCtrl+Z"));
    redo->setText(redo->text() + QStringLiteral("\tCtrl+Shift+Z"));
}

QList<QAction*> WindowMenus::actionsWithShortcuts() const {
    QList<QAction*> result;
    for (const auto& [action, text] : m_texts) {
        if (!action->shortcut().isEmpty()) {
            result << action;
        }
    }
    return result;
}

}  // namespace swimscope::gui

#include "moc_window_menus.cpp"
