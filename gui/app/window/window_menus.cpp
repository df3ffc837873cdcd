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

QMenu* WindowMenus::addMenu(const char* name) {
    QMenu* menu = m_window.menuBar()->addMenu(QString());
    menu->setObjectName(QLatin1String(name));
    // Disabled actions show the reason in their tool tip.
    menu->setToolTipsVisible(true);
    return menu;
}

QMenu* WindowMenus::addSubmenu(QMenu* menu, const char* name) {
    QMenu* submenu = menu->addMenu(QString());
    submenu->setObjectName(QLatin1String(name));
    submenu->setToolTipsVisible(true);
    return submenu;
}

QAction* WindowMenus::createAction(QMenu* menu, const char* name, const QKeySequence& key,
                                   const QString& iconName) {
    auto* action = new QAction(&m_window);
    action->setObjectName(QLatin1String(name));
    action->setShortcut(key);
    if (!iconName.isEmpty()) {
        action->setIcon(icon(iconName));
    }
    menu->addAction(action);
    m_window.addAction(action);
    m_all << action;
    return action;
}

QList<QAction*> WindowMenus::addChoices(QMenu* menu, const QStringList& names) {
    auto* group = new QActionGroup(this);
    QList<QAction*> actions;
    for (const QString& name : names) {
        QAction* action = createAction(menu, name.toLatin1().constData());
        action->setCheckable(true);
        group->addAction(action);
        actions << action;
    }
    return actions;
}

void WindowMenus::makeFileMenu() {
    m_file = addMenu("fileMenu");
    connectTo = createAction(m_file, "actionConnect", QKeySequence(QStringLiteral("Ctrl+K")),
                             QStringLiteral("connect"));
    recent = addSubmenu(m_file, "recentMenu");
    startPage = createAction(m_file, "actionStartPage");
    m_file->addSeparator();
    openDemo = createAction(m_file, "actionDemo", {}, QStringLiteral("nodes"));
    openLab = createAction(m_file, "actionOpenLab", QKeySequence(QStringLiteral("Ctrl+L")),
                           QStringLiteral("lab"));
    lessons = addSubmenu(m_file, "lessonsMenu");
    lessons->setIcon(icon(QStringLiteral("lab")));
    copyLesson = createAction(lessons, "actionCopyLesson", {}, QStringLiteral("copy"));
    userLessons = createAction(lessons, "actionCustomLessons");
    openRun = createAction(m_file, "actionOpenRun", QKeySequence(QStringLiteral("Ctrl+O")));
    saveRun = createAction(m_file, "actionSaveRun", QKeySequence(QStringLiteral("Ctrl+S")));
    exportImage =
        createAction(m_file, "actionExportImage", QKeySequence(QStringLiteral("Ctrl+Shift+E")),
                     QStringLiteral("export"));
    exportRows = createAction(m_file, "actionExportRows", QKeySequence(QStringLiteral("Ctrl+E")));
    exportCounters = createAction(m_file, "actionExportCounters");
    disconnect =
        createAction(m_file, "actionDisconnect", QKeySequence(QStringLiteral("Ctrl+Shift+K")),
                     QStringLiteral("disconnect"));
    m_file->addSeparator();
    quit = createAction(m_file, "actionQuit", QKeySequence(QStringLiteral("Ctrl+Q")));
    quit->setMenuRole(QAction::QuitRole);
}

void WindowMenus::makeEditMenu() {
    m_edit = addMenu("editMenu");
    // These actions have no shortcuts. The lab page handles the undo and redo keys itself, so that
    // the keys keep working in text fields.
    undo = createAction(m_edit, "actionUndo");
    redo = createAction(m_edit, "actionRedo");
    m_edit->addSeparator();
    find = createAction(m_edit, "actionFind", QKeySequence(QStringLiteral("Ctrl+F")),
                        QStringLiteral("search"));
    m_edit->addSeparator();
    copyRows = createAction(m_edit, "actionCopyRows", {}, QStringLiteral("copy"));
    copyJson = createAction(m_edit, "actionCopyJson", QKeySequence(QStringLiteral("Ctrl+Shift+C")));
    m_edit->addSeparator();
    clearConsole = createAction(m_edit, "actionClearConsole");
}

void WindowMenus::makeViewMenu() {
    m_view = addMenu("viewMenu");
    const QStringList names{QStringLiteral("nodes"),        QStringLiteral("member-views"),
                            QStringLiteral("connectivity"), QStringLiteral("findings"),
                            QStringLiteral("events"),       QStringLiteral("messages"),
                            QStringLiteral("lab")};
    for (int i = 0; i < names.size(); ++i) {
        const QString name = QStringLiteral("actionView%1").arg(i);
        views << createAction(m_view, name.toLatin1().constData(),
                              QKeySequence(QStringLiteral("Ctrl+%1").arg(i + 1)), names[i]);
    }
    m_view->addSeparator();
    details = createAction(m_view, "actionDetails", QKeySequence(QStringLiteral("F9")),
                           QStringLiteral("details"));
    console = createAction(m_view, "actionConsole", QKeySequence(QStringLiteral("Ctrl+`")),
                           QStringLiteral("console"));
    details->setCheckable(true);
    console->setCheckable(true);
    m_view->addSeparator();
    m_theme = addSubmenu(m_view, "themeMenu");
    themes = addChoices(m_theme,
                        {QStringLiteral("actionThemeSystem"), QStringLiteral("actionThemeLight"),
                         QStringLiteral("actionThemeDark")});
    m_language = addSubmenu(m_view, "languageMenu");
    languages = addChoices(m_language, {QStringLiteral("actionLanguageSystem"),
                                        QStringLiteral("actionLanguageEnglish"),
                                        QStringLiteral("actionLanguageChinese")});
    m_motion = addSubmenu(m_view, "motionMenu");
    motions = addChoices(m_motion,
                         {QStringLiteral("actionMotionSystem"), QStringLiteral("actionMotionFull"),
                          QStringLiteral("actionMotionReduced")});
    m_view->addSeparator();
    zoomIn = createAction(m_view, "actionZoomIn", QKeySequence(QStringLiteral("Ctrl++")));
    // Also accept Ctrl+=, because + requires Shift on many keyboards.
    zoomIn->setShortcuts({zoomIn->shortcut(), QKeySequence(QStringLiteral("Ctrl+="))});
    zoomOut = createAction(m_view, "actionZoomOut", QKeySequence(QStringLiteral("Ctrl+-")));
    zoomReset = createAction(m_view, "actionZoomReset", QKeySequence(QStringLiteral("Ctrl+0")));
    m_view->addSeparator();
    resetLayout = createAction(m_view, "actionResetLayout");
    fullScreen = createAction(m_view, "actionFullScreen", QKeySequence(QStringLiteral("F11")));
    fullScreen->setCheckable(true);
    projector = createAction(m_view, "actionProjector", QKeySequence(QStringLiteral("Shift+F11")));
    projector->setCheckable(true);
}

void WindowMenus::makeClusterMenu() {
    m_cluster = addMenu("clusterMenu");
    m_accessMode = addSubmenu(m_cluster, "modeMenu");
    accessModes = addChoices(
        m_accessMode, {QStringLiteral("actionModeObserve"), QStringLiteral("actionModeTcpOnly"),
                       QStringLiteral("actionModeJoin")});
    // The menu shows Observe first, but the list is indexed by AccessMode.
    accessModes.swapItemsAt(0, 1);
    m_cluster->addSeparator();
    nextNode = createAction(m_cluster, "actionNextNode", QKeySequence(QStringLiteral("Ctrl+Down")));
    previousNode =
        createAction(m_cluster, "actionPreviousNode", QKeySequence(QStringLiteral("Ctrl+Up")));
    m_cluster->addSeparator();
    ping = createAction(m_cluster, "actionPing", {}, QStringLiteral("send"));
    message = createAction(m_cluster, "actionMessage", {}, QStringLiteral("messages"));
    m_cluster->addSeparator();
    kill = createAction(m_cluster, "actionKill", {}, QStringLiteral("kill"));
    restart = createAction(m_cluster, "actionRestart", {}, QStringLiteral("restart"));
    m_cluster->addSeparator();
    copyAddress = createAction(m_cluster, "actionCopyAddress", {}, QStringLiteral("copy"));
    m_cluster->addSeparator();
    alerts = createAction(m_cluster, "actionAlerts");
    alerts->setCheckable(true);
}

void WindowMenus::makeHelpMenu() {
    m_help = addMenu("helpMenu");
    help = createAction(m_help, "actionHelp", QKeySequence(QStringLiteral("F1")),
                        QStringLiteral("help"));
    shortcuts = createAction(m_help, "actionShortcuts", QKeySequence(QStringLiteral("Ctrl+?")));
    copyDiagnostics = createAction(m_help, "actionCopyDiagnostics");
    about = createAction(m_help, "actionAbout");
    about->setMenuRole(QAction::AboutRole);
}

void WindowMenus::retranslate() {
    m_window.menuBar()->setAccessibleName(tr("Menu bar"));
    m_file->setTitle(tr("&File"));
    connectTo->setText(tr("&Connect…"));
    connectTo->setIconText(tr("Connect"));
    recent->setTitle(tr("&Recent connections"));
    startPage->setText(tr("Start &page"));
    openDemo->setText(tr("Open &demo cluster"));
    openLab->setText(tr("New &lab…"));
    lessons->setTitle(tr("Lesso&ns"));
    copyLesson->setText(tr("Save a &copy of this lesson…"));
    userLessons->setText(tr("Open custom lessons &folder"));
    openRun->setText(tr("&Open lab run or script…"));
    saveRun->setText(tr("&Save lab run…"));
    exportImage->setText(tr("&Export as image…"));
    exportRows->setText(tr("Export ta&ble…"));
    exportCounters->setText(tr("Export lab coun&ters…"));
    disconnect->setText(tr("D&isconnect"));
    disconnect->setIconText(tr("Disconnect"));
    quit->setText(tr("&Quit"));
    m_edit->setTitle(tr("&Edit"));
    undo->setText(tr("&Undo lab action") + QStringLiteral("\tCtrl+Z"));
    redo->setText(tr("&Redo lab action") + QStringLiteral("\tCtrl+Shift+Z"));
    find->setText(tr("&Find"));
    copyRows->setText(tr("&Copy rows"));
    copyJson->setText(tr("Copy rows as &JSON"));
    clearConsole->setText(tr("Clear con&sole"));
    m_view->setTitle(tr("&View"));
    views[0]->setText(tr("&Nodes"));
    views[1]->setText(tr("Member &views"));
    views[2]->setText(tr("Connectivit&y"));
    views[3]->setText(tr("Find&ings"));
    views[4]->setText(tr("&Events"));
    views[5]->setText(tr("&Messages"));
    views[6]->setText(tr("L&ab"));
    details->setText(tr("Node &details"));
    console->setText(tr("&Console"));
    m_theme->setTitle(tr("&Theme"));
    themes[0]->setText(tr("System"));
    themes[1]->setText(tr("Light"));
    themes[2]->setText(tr("Dark"));
    m_language->setTitle(tr("&Language"));
    m_motion->setTitle(tr("Animati&ons"));
    motions[0]->setText(tr("System"));
    motions[1]->setText(tr("Full"));
    motions[2]->setText(tr("Reduced"));
    languages[0]->setText(tr("System"));
    languages[1]->setText(QStringLiteral("English"));
    languages[2]->setText(QStringLiteral("简体中文"));
    zoomIn->setText(tr("&Zoom in"));
    zoomOut->setText(tr("Zoom o&ut"));
    zoomReset->setText(tr("Actual &size"));
    resetLayout->setText(tr("&Reset layout"));
    fullScreen->setText(tr("&Full screen"));
    projector->setText(tr("&Projector mode"));
    m_cluster->setTitle(tr("&Cluster"));
    m_accessMode->setTitle(tr("M&ode"));
    accessModes[0]->setText(tr("Observe (&TCP only)"));
    accessModes[1]->setText(tr("&Observe"));
    accessModes[2]->setText(tr("&Join"));
    nextNode->setText(tr("Ne&xt node"));
    previousNode->setText(tr("&Previous node"));
    ping->setText(tr("P&ing node"));
    message->setText(tr("Send &message to node…"));
    kill->setText(tr("&Kill node"));
    restart->setText(tr("&Restart node"));
    copyAddress->setText(tr("Copy join &address"));
    alerts->setText(tr("&Desktop notifications"));
    m_help->setTitle(tr("&Help"));
    help->setText(tr("Swimscope &help"));
    shortcuts->setText(tr("&Keyboard shortcuts"));
    copyDiagnostics->setText(tr("Copy &diagnostics"));
    about->setText(tr("&About Swimscope"));
}

QList<QAction*> WindowMenus::actionsWithShortcuts() const {
    QList<QAction*> result;
    for (QAction* action : m_all) {
        if (!action->shortcut().isEmpty()) {
            result << action;
        }
    }
    return result;
}

}  // namespace swimscope::gui

#include "moc_window_menus.cpp"
