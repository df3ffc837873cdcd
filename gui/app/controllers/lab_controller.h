#pragma once

#include <QObject>
#include <QString>
#include <functional>
#include <memory>
#include <optional>

#include "gui/app/platform/command_line.h"
#include "gui/lab/lessons/lesson_library.h"

namespace swimscope::gui {

class LabWindow;
class WelcomePage;
class WindowMenus;

/// Offers the lab in the main window's menu and on its start page, and owns the lab's window.
class LabController final : public QObject {
    Q_OBJECT

public:
    /// `userLessons` is the folder of the custom lessons, or empty.
    LabController(WindowMenus& menus, WelcomePage& welcome, const QString& userLessons,
                  QWidget& mainWindow);
    ~LabController() override;

    /// Shows the lab's window. Returns an error message instead, or an empty string.
    QString open(const LabArguments& arguments);
    /// Like open(), but shows the error.
    void openFile(const QString& path);
    /// Returns the position in the course of the lesson with this LibraryLesson::id.
    std::optional<std::size_t> findLesson(const QString& id) const;
    QString formatLessonTitle(std::size_t index) const { return m_library.formatEntry(index); }
    /// Does nothing if no lesson has this ID.
    void openLesson(const QString& id);
    /// Returns null until the lab has been opened.
    LabWindow* window() const { return m_window.get(); }

Q_SIGNALS:
    void windowClosed();

private:
    QString showWindow(const std::function<QString(LabWindow&)>& load);
    void showError(const QString& error);

    QWidget& m_mainWindow;
    LessonLibrary m_library;
    std::unique_ptr<LabWindow> m_window;
};

}  // namespace swimscope::gui
