#include "gui/app/controllers/lab_controller.h"

#include <QDir>
#include <QFileDialog>
#include <QGuiApplication>
#include <QMenu>

#include "engine/lab/lesson/lesson_reader.h"
#include "engine/lab/lesson/lesson_stage.h"
#include "gui/app/platform/translator.h"
#include "gui/app/window/help_window.h"
#include "gui/app/window/window_menus.h"
#include "gui/lab/lab_window.h"
#include "gui/lab/lessons/course_page.h"
#include "gui/lab/lessons/lesson_text.h"
#include "gui/models/common/engine_text.h"
#include "gui/pages/connect/welcome_page.h"
#include "gui/widgets/confirm_dialog.h"
#include "gui/widgets/file_dialogs.h"

namespace swimscope::gui {

LabController::LabController(WindowMenus& menus, WelcomePage& welcome, Translator& translator,
                             const QString& userLessons, QWidget& mainWindow)
    : m_translator(translator), m_mainWindow(mainWindow), m_library(userLessons) {
    const auto section = WindowMenus::Section::LabStart;
    QAction* freeLab = menus.add(section, {"actionFreeLab", tr("Open free &lab"), "Ctrl+L", "lab"},
                                 [this] { showError(open({})); });
    m_lessonsMenu = &menus.addSubmenu(section, {"lessonsMenu", tr("Le&ssons")});
    connect(&welcome, &WelcomePage::simulationRequested, freeLab, &QAction::trigger);
    connect(&welcome, &WelcomePage::lessonsRequested, this, [this] {
        showWindow([](LabWindow& window) {
            window.openContents();
            return QString();
        });
    });
    connect(&m_library, &LessonLibrary::changed, this, &LabController::listLessons);
    listLessons();
}

LabController::~LabController() = default;

void LabController::listLessons() {
    m_lessonsMenu->clear();
    for (std::size_t i = 0; i < m_library.lessons().size(); ++i) {
        if (i > 0 && m_library.formatPart(i) != m_library.formatPart(i - 1)) {
            m_lessonsMenu->addSeparator();
        }
        const QString text =
            m_library.formatEntry(i).replace(QLatin1Char('&'), QLatin1String("&&"));
        QAction* action =
            m_lessonsMenu->addAction(text, this, [this, i] { openLesson(static_cast<int>(i)); });
        action->setObjectName(QStringLiteral("actionLesson%1").arg(i + 1));
    }
}

QString LabController::showWindow(const std::function<QString(LabWindow&)>& load) {
    if (!m_window) {
        m_window = std::make_unique<LabWindow>(m_library);
        connect(m_window.get(), &LabWindow::closed, this, &LabController::windowClosed);
        connect(m_window.get(), &LabWindow::exportCourseRequested, this,
                &LabController::askToExportCourse);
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

void LabController::openFile(const QString& path) {
    showError(showWindow([&path](LabWindow& window) { return window.openFile(path); }));
}

void LabController::openLesson(int index) {
    showError(showWindow([index](LabWindow& window) { return window.openLesson(index); }));
}

void LabController::askToExportCourse() {
    const QString folder = QFileDialog::getExistingDirectory(m_window.get(), tr("Export course"));
    if (folder.isEmpty()) {
        return;
    }
    QGuiApplication::setOverrideCursor(Qt::WaitCursor);
    const QString error = exportCourse(m_library, m_translator, folder);
    QGuiApplication::restoreOverrideCursor();
    if (error.isEmpty()) {
        ConfirmDialog::confirm(
            {.title = tr("Course exported"),
             .message = tr("%1 now has one HTML file per language. Students need only a browser.")
                            .arg(folder),
             .detail = {},
             .confirmLabel = {},
             .requiredInput = {}},
            m_window.get());
    } else {
        ConfirmDialog::showError(*m_window, tr("Cannot export course"), error);
    }
}

QString LabController::exportCourse(const LessonLibrary& library, Translator& translator,
                                    const QString& folder) {
    std::vector<lab::Lesson> lessons;
    for (const LibraryLesson& entry : library.lessons()) {
        auto lesson = lab::readLesson(entry.lesson.source);
        const base::Status status =
            lesson ? lab::stageLesson(*lesson) : base::Error{lesson.error()};
        if (!status) {
            return tr("Invalid lesson “%1”: %2")
                .arg(LessonText::localize(entry.lesson.title), translatePhrase(status.error()));
        }
        if (!lesson->steps.empty()) {
            lesson->title = entry.lesson.title;
            lessons.push_back(*std::move(lesson));
        }
    }
    QDir().mkpath(folder);
    const QString ownLanguage = translator.language();
    for (const QString& language : {QStringLiteral("en"), QStringLiteral("zh_CN")}) {
        translator.setLanguage(language);
        const QByteArray html = CoursePage::toHtml(lessons).toUtf8();
        translator.setLanguage(ownLanguage);
        const QString path =
            QDir(folder).filePath(QStringLiteral("swimscope-course-%1.html").arg(language));
        if (QString error = writeFile(path, html); !error.isEmpty()) {
            return error;
        }
    }
    return {};
}

}  // namespace swimscope::gui

#include "moc_lab_controller.cpp"
