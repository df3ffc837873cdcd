#pragma once

#include <QByteArray>
#include <QFileSystemWatcher>
#include <QObject>
#include <QString>
#include <vector>

#include "engine/sim/script/script.h"

namespace swimscope::gui {

struct Lesson {
    /// The parsed script. If it is invalid or has no title, the file name is its title.
    sim::Script parsed;
    /// The raw script. Invalid scripts are listed too and report their errors when opened.
    QByteArray script;
    /// True if the lesson comes from the user's folder.
    bool isUserLesson = false;
};

/// Lists the built-in lessons in teaching order, followed by the user's lessons sorted by file
/// name. GUI thread only.
class LessonLibrary final : public QObject {
    Q_OBJECT

public:
    /// `userFolder` does not have to exist yet. An empty path disables user lessons.
    explicit LessonLibrary(const QString& userFolder, QObject* parent = nullptr);

    const std::vector<Lesson>& lessons() const { return m_lessons; }
    const QString& userFolder() const { return m_userFolder; }
    /// Creates the user folder if it does not exist. Returns false on failure.
    bool createUserFolder();
    /// Returns the `lessons` subfolder of the application's configuration folder.
    static QString defaultFolder();

Q_SIGNALS:
    /// Emitted when a lesson is added, removed or edited.
    void changed();

private:
    void reload();
    void watchFiles();

    QString m_userFolder;
    std::vector<Lesson> m_lessons;
    QFileSystemWatcher m_watcher;
};

}  // namespace swimscope::gui
