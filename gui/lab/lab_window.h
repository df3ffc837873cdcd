#pragma once

#include <QMainWindow>
#include <QString>
#include <functional>
#include <string>

#include "engine/simulator/sim/script/script.h"

class QMenu;
class QStackedWidget;

class QPushButton;

namespace swimscope::gui {

class ContentsPage;
class LabWorkspace;
class LessonLibrary;

/// The window of the lessons and the free lab. It runs the simulator by itself, so it needs no
/// session and does not disturb one.
///
/// The open functions return an error message and change nothing, or return an empty string.
class LabWindow final : public QMainWindow {
    Q_OBJECT

public:
    /// `library` must outlive the window. Call one of the open functions before showing it.
    explicit LabWindow(LessonLibrary& library);

    void openContents();
    /// The overrides replace the five nodes and the seed 1.
    QString openFreeLab(const sim::ScriptOverrides& overrides = {});
    /// `index` is a position in the library.
    QString openLesson(int index);
    /// Opens a lesson, a script or a saved run. The overrides do not apply to a saved run.
    QString openFile(const QString& path, const sim::ScriptOverrides& overrides = {});

    LabWorkspace& workspace() const { return *m_workspace; }
    void setProjectorMode(bool isOn);

Q_SIGNALS:
    void helpRequested();
    void closed();

protected:
    void closeEvent(QCloseEvent* event) override;

private:
    void addMenus();
    void addProjectorExit();
    QAction* addMenuAction(QMenu& menu, const char* name, const QString& text, const char* shortcut,
                           const std::function<void()>& run);
    QString openScript(const std::string& text, const sim::ScriptOverrides& overrides);
    void showOpenError(const QString& error);
    void askForFreeLab();
    void saveRun();
    void saveLessonCopy();
    void exportImage();
    void openUserLessonsFolder();
    void saveFile(const QString& path, const std::string& text);
    QString formatTitle() const;
    void showPage(QWidget& page);

    LessonLibrary& m_library;
    QStackedWidget* m_pages;
    ContentsPage* m_contents;
    LabWorkspace* m_workspace;
    QAction* m_saveRun = nullptr;
    QAction* m_exportImage = nullptr;
    QAction* m_copyLesson = nullptr;
    QAction* m_projector = nullptr;
    QPushButton* m_exitProjector = nullptr;
    bool m_isProjectorMode = false;
};

}  // namespace swimscope::gui
