#pragma once

#include <QFileSystemWatcher>
#include <QObject>
#include <QString>
#include <QStringList>
#include <vector>

#include "engine/simulator/lab/lesson/lesson.h"

namespace swimscope::gui {

struct LibraryLesson {
    /// Not staged. An invalid lesson has only its source, and reports its error when it is opened.
    /// The file name replaces a missing title.
    lab::Lesson lesson;
    /// True if the lesson comes from the user's folder.
    bool isUserLesson = false;
    /// Identifies the lesson in the saved progress. It does not depend on the lesson's position.
    QString id;
};

/// Lists the built-in lessons in teaching order, followed by the user's lessons sorted by file
/// name, and tracks which lessons are done. GUI thread only.
class LessonLibrary final : public QObject {
    Q_OBJECT

public:
    /// `userFolder` does not have to exist yet. An empty path disables user lessons and keeps the
    /// progress in memory.
    explicit LessonLibrary(const QString& userFolder, QObject* parent = nullptr);

    const std::vector<LibraryLesson>& lessons() const { return m_lessons; }
    /// Returns the title of a lesson with its number and duration, such as "3  The probe (3 min)".
    QString formatEntry(std::size_t index) const;
    /// Returns the part of the course that a lesson belongs to.
    QString formatPart(std::size_t index) const;
    bool isDone(std::size_t index) const { return m_doneIds.contains(m_lessons[index].id); }
    void markDone(std::size_t index);
    const QString& userFolder() const { return m_userFolder; }
    /// Creates the user folder if it does not exist. Returns false on failure.
    bool createUserFolder();
    /// Returns the `lessons` subfolder of the application's configuration folder.
    static QString defaultFolder();

Q_SIGNALS:
    /// Emitted when a lesson is added, removed or edited.
    void changed();
    void progressChanged();

private:
    void reload();
    void watchFiles();

    QString m_userFolder;
    std::vector<LibraryLesson> m_lessons;
    QStringList m_doneIds;
    QFileSystemWatcher m_watcher;
};

}  // namespace swimscope::gui
