#pragma once

#include <QObject>
#include <QString>
#include <optional>

#include "gui/models/lab/lab_request.h"

class QWidget;

namespace swimscope::gui {

class LessonLibrary;
class SessionBridge;

/// Starts labs and lessons, and saves their runs, scripts and images.
class LabController final : public QObject {
    Q_OBJECT

public:
    LabController(SessionBridge& bridge, LessonLibrary& lessons, QWidget& window);

    /// Returns the request of the current or most recent lab.
    const LabRequest& request() const { return m_request; }
    /// Returns the lab's translated title. Empty for a lab without a lesson.
    QString title() const;
    /// Starts a lab. Returns an error message for the caller to show, or an empty string.
    QString start(const LabRequest& request);
    /// Starts a lab and shows any error in a message box.
    void startOrShowError(const LabRequest& request);
    void startWithNodeCount(int nodes);
    /// Starts the lesson with this index in the library.
    void startLesson(int lessonIndex);
    /// Returns the index of the lesson after the current one, or nullopt if there is none.
    std::optional<int> nextLesson() const;
    /// Opens the dialog for configuring a new lab.
    void openNewLabDialog();
    /// Opens the new lab dialog, preset to a live lab that other hosts can join.
    void openNetworkLabDialog();
    /// Opens a script or a saved run. Shows any error in a message box.
    void open(const QString& path);
    /// Reads a script or saved run into `request`. Returns an error message, or an empty string.
    static QString loadFile(const QString& path, LabRequest& request);
    /// Prompts for a file name and saves the run.
    void save();
    /// Saves the lab's script for editing. The file dialog starts in the user's lesson folder.
    void saveScriptCopy();
    /// Asks for a file and writes the open lesson to it as HTML.
    void exportHandout();
    /// Opens the user's lesson folder in the file manager.
    void openUserLessonsFolder();
    /// Prompts for a file name, suggested from `nameParts`, and saves an image of `view`.
    void exportView(QWidget& view, const QStringList& nameParts);

Q_SIGNALS:
    /// Emitted when a lab has been requested successfully. If another session must end first, the
    /// lab and its page exist only after SessionBridge::labStarting().
    void started();
    /// Emitted with a message for the status line, for example after a file was written.
    void statusMessage(const QString& message);

private:
    void execNewLabDialog(const LabRequest& initial);
    void writeSavedRun(const QByteArray& text);
    /// Returns true on success. On failure, shows the error in a message box.
    bool writeFile(const QString& path, const QByteArray& bytes);
    /// Returns the library index of the current lesson, or nullopt if the lab is not a library
    /// lesson.
    std::optional<std::size_t> currentLessonIndex() const;

    SessionBridge& m_bridge;
    LessonLibrary& m_lessons;
    QWidget& m_window;
    LabRequest m_request;
    QString m_savePath;
};

}  // namespace swimscope::gui
