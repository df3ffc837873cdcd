#include "gui/app/window/window_menus.h"

#include <QActionGroup>
#include <QCoreApplication>
#include <QKeyEvent>
#include <QLineEdit>
#include <QMainWindow>
#include <QMenu>
#include <QMenuBar>
#include <algorithm>
#include <utility>

#include "gui/widgets/disabled_reason.h"
#include "gui/widgets/widget_kit.h"

namespace swimscope::gui {
namespace {

QMenu& makeMenu(QWidget& parent, const WindowMenus::Label& label) {
    auto* menu = makeWidget<QMenu>(&parent, QString::fromLatin1(label.objectName));
    menu->setTitle(label.text);
    if (label.iconName != nullptr) {
        menu->setIcon(icon(QLatin1String(label.iconName)));
    }
    // Disabled actions show the reason in their tool tip.
    menu->setToolTipsVisible(true);
    return *menu;
}

}  // namespace

WindowMenus::WindowMenus(QMainWindow& window) : QObject(&window), m_window(window) {
    QMenuBar& bar = *window.menuBar();
    bar.setObjectName(QStringLiteral("menuBar"));
    bar.setAccessibleName(tr("Menu bar"));
    const auto addMenu = [&](const Label& label, std::initializer_list<Section> sections) {
        QMenu& menu = makeMenu(bar, label);
        bar.addMenu(&menu);
        addSections(menu, sections);
    };
    addMenu({"fileMenu", tr("&File")}, {Section::Connect, Section::Open, Section::LabStart,
                                        Section::StartPage, Section::Quit});
    addMenu({"editMenu", tr("&Edit")}, {Section::Copy});
    addMenu({"viewMenu", tr("&View")}, {Section::History, Section::Decoding, Section::Appearance,
                                        Section::Zoom, Section::Screen});
    addMenu({"clusterMenu", tr("&Cluster")},
            {Section::Mode, Section::Polling, Section::LocalNode, Section::Alerts});
    addMenu({"helpMenu", tr("&Help")}, {Section::Help});
    addSections(addSubmenu(Section::History, {"historyMenu", tr("Hi&story")}),
                {Section::Playback, Section::HistorySettings});
    QMenu& exports = addSubmenu(Section::Open, {"exportMenu", tr("&Export"), "", "export"});
    addSections(exports, {Section::ExportHistory, Section::ExportPage});
    // The submenu stays at the end of its section.
    m_sections.at(Section::Open).end = exports.menuAction();
    QCoreApplication::instance()->installEventFilter(this);
}

void WindowMenus::addSections(QMenu& menu, std::initializer_list<Section> sections) {
    for (const Section section : sections) {
        m_sections[section] = {&menu, menu.addSeparator()};
    }
}

QAction* WindowMenus::createAction(const Label& label, Handler run, Reason disabledReason,
                                   Predicate isChecked) {
    auto* action = new QAction(label.text, &m_window);
    action->setObjectName(QString::fromLatin1(label.objectName));
    action->setShortcut(QKeySequence(QString::fromLatin1(label.shortcut)));
    action->setCheckable(isChecked != nullptr);
    if (label.iconName != nullptr) {
        action->setIcon(icon(QLatin1String(label.iconName)));
    }
    if (run) {
        connect(action, &QAction::triggered, this, std::move(run));
    }
    connect(action, &QAction::triggered, this, &WindowMenus::refresh);
    // The shortcut must also work while projector mode hides the menu bar.
    m_window.addAction(action);
    m_states.append({action, std::move(disabledReason), std::move(isChecked)});
    return action;
}

QAction* WindowMenus::add(Section section, const Label& label, Handler run, Reason disabledReason,
                          Predicate isChecked) {
    QAction* action =
        createAction(label, std::move(run), std::move(disabledReason), std::move(isChecked));
    const Position& position = m_sections.at(section);
    position.menu->insertAction(position.end, action);
    return action;
}

QAction* WindowMenus::add(QMenu& submenu, const Label& label, Handler run, Reason disabledReason) {
    QAction* action = createAction(label, std::move(run), std::move(disabledReason));
    submenu.addAction(action);
    return action;
}

QAction* WindowMenus::addChoice(QMenu& submenu, const Label& label, Handler run,
                                Predicate isChecked, Reason disabledReason) {
    QActionGroup* group =
        submenu.isEmpty() ? new QActionGroup(this) : submenu.actions().first()->actionGroup();
    QAction* action =
        createAction(label, std::move(run), std::move(disabledReason), std::move(isChecked));
    submenu.addAction(group->addAction(action));
    return action;
}

QMenu& WindowMenus::addSubmenu(Section section, const Label& label, Reason disabledReason) {
    const Position& position = m_sections.at(section);
    QMenu& submenu = makeMenu(*position.menu, label);
    m_states.append({position.menu->insertMenu(position.end, &submenu), std::move(disabledReason),
                     Predicate()});
    return submenu;
}

void WindowMenus::refresh() {
    for (const State& state : std::as_const(m_states)) {
        if (state.disabledReason) {
            setDisabledReason(*state.action, state.disabledReason());
        }
        if (state.isChecked) {
            state.action->setChecked(state.isChecked());
        }
    }
}

QList<QAction*> WindowMenus::actionsWithShortcuts() const {
    QList<QAction*> actions = m_window.actions();
    actions.removeIf([](const QAction* action) { return action->shortcut().isEmpty(); });
    std::ranges::sort(actions, {},
                      [](const QAction* action) { return action->shortcut()[0].toCombined(); });
    return actions;
}

bool WindowMenus::eventFilter(QObject* watched, QEvent* event) {
    const auto* field = event->type() == QEvent::ShortcutOverride
                            ? qobject_cast<const QLineEdit*>(watched)
                            : nullptr;
    if (field == nullptr || field->window() != &m_window) {
        return false;
    }
    const QKeyCombination pressed = static_cast<QKeyEvent*>(event)->keyCombination();
    if (pressed != (Qt::CTRL | Qt::Key_K) && pressed != (Qt::CTRL | Qt::Key_E)) {
        return false;
    }
    event->ignore();
    return true;
}

}  // namespace swimscope::gui

#include "moc_window_menus.cpp"
