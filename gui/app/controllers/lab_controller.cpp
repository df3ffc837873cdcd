#include "gui/app/controllers/lab_controller.h"

#include <algorithm>

#include "gui/app/window/help_window.h"
#include "gui/app/window/window_menus.h"
#include "gui/lab/lab_window.h"
#include "gui/pages/connect/welcome_page.h"
#include "gui/widgets/confirm_dialog.h"

namespace swimscope::gui {

LabController::LabController(WindowMenus& menus, WelcomePage& welcome, const QString& userLessons,
                             QWidget& mainWindow)
    : m_mainWindow(mainWindow), m_library(userLessons) {
    const auto section = WindowMenus::Section::LabStart;
    QAction* freeLab = menus.add(section, {"actionFreeLab", tr("Open free &lab"), "Ctrl+L", "lab"},
                                 [this] { showError(open({})); });
    connect(&welcome, &WelcomePage::simulationRequested, freeLab, &QAction::trigger);
    connect(&welcome, &WelcomePage::lessonsRequested, this, [this] {
        showWindow([](LabWindow& window) {
            window.openContents();
            return QString();
        });
    });
}

LabController::~LabController() = default;

QString LabController::showWindow(const std::function<QString(LabWindow&)>& load) {
    if (!m_window) {
        m_window = std::make_unique<LabWindow>(m_library);
        connect(m_window.get(), &LabWindow::closed, this, &LabController::windowClosed);
        connect(m_window.get(), &LabWindow::helpRequested, this,
                [this] { HelpWindow::forWindow(*m_window).showPage(HelpWindow::Lab); });
    }
    QString error = load(*m_window);
    if (error.isEmpty()) {
        m_window->setWindowState(m_window->windowState() & ~Qt::WindowMinimized);
        m_window->show();
        m_window->raise();
        m_window->activateWindow();
    }
    return error;
}

void LabController::showError(const QString& error) {
    if (!error.isEmpty()) {
        ConfirmDialog::showError(m_mainWindow, tr("Cannot open lab"), error);
    }
}

QString LabController::open(const LabArguments& arguments) {
    const sim::ScriptOverrides overrides{arguments.nodes, arguments.seed};
    return showWindow([&](LabWindow& window) {
        return arguments.file.isEmpty() ? window.openFreeLab(overrides)
                                        : window.openFile(arguments.file, overrides);
    });
}

std::optional<std::size_t> LabController::findLesson(const QString& id) const {
    const std::vector<LibraryLesson>& lessons = m_library.lessons();
    const auto found = std::ranges::find(lessons, id, &LibraryLesson::id);
    if (found == lessons.end()) {
        return std::nullopt;
    }
    return static_cast<std::size_t>(found - lessons.begin());
}

void LabController::openLesson(const QString& id) {
    if (const std::optional<std::size_t> index = findLesson(id)) {
        showError(showWindow(
            [index](LabWindow& window) { return window.openLesson(static_cast<int>(*index)); }));
    }
}

void LabController::openFile(const QString& path) {
    showError(showWindow([&path](LabWindow& window) { return window.openFile(path); }));
}

}  // namespace swimscope::gui

#include "moc_lab_controller.cpp"
