#pragma once

#include <QObject>
#include <QString>
#include <optional>

#include "gui/models/lab/lab_history.h"
#include "gui/models/lab/lab_request.h"

class QWidget;

namespace swimscope::gui {

class LessonLibrary;
class SessionBridge;

/// How the window comes to a lab, and what is carried away from it: files and what they are called.
class LabController final : public QObject {
    Q_OBJECT

public:
    LabController(SessionBridge& bridge, LessonLibrary& lessons, QWidget& window);

    /// The lab that runs or ran last.
    const LabRequest& request() const { return m_request; }
    /// What it is called, in the window's language; empty for a cluster without a lesson.
    QString title() const;
    /// An error is one sentence, shown by the caller.
    QString start(const LabRequest& request);
    /// Starts it, or says in a dialog why not.
    void startOrShowError(const LabRequest& request);
    void startWithNodes(int nodes);
    /// In the order of the library.
    void startLesson(int currentLessonIndex);
    /// The one after the lesson that runs or ran last; nothing when there is none.
    std::optional<int> nextLesson() const;
    /// Asks in a dialog what it shall be made of.
    void openNewLabDialog();
    /// The same, with a live lab in mind that others in the network can join.
    void openNetworkLabDialog();
    /// A script or a saved run; asks for the file when no path is given.
    void open(const QString& path = {});
    /// What a file holds; an error is one sentence.
    static QString loadFile(const QString& path, LabRequest& request);
    /// Asks for a file and writes the run into it.
    void save();
    /// Writes the script of the lab into the folder of one's own lessons, to be edited there, or
    /// wherever a person says.
    void copyScript();
    /// Shows that folder in the desktop's way.
    void openUserLessonsFolder();
    /// The same as save() with a picture of what a widget shows, called by these words, and with
    /// the counters of the lab.
    void exportView(QWidget& view, const QStringList& nameParts);
    void exportCounters();

Q_SIGNALS:
    void started();
    /// Something was written, in words.
    void statusMessage(const QString& message);

private:
    void runNewLabDialog(const LabRequest& initial);
    void writeSavedRun(const QByteArray& text);
    /// True when the file is written; else has said why not.
    bool writeFile(const QString& path, const QByteArray& bytes);
    QString fileBaseName() const;
    /// Its place in the library; nothing when it is none of these lessons.
    std::optional<std::size_t> currentLessonIndex() const;

    SessionBridge& m_bridge;
    LessonLibrary& m_lessons;
    QWidget& m_window;
    LabRequest m_request;
    LabHistory m_history;
    QString m_savePath;
};

}  // namespace swimscope::gui
