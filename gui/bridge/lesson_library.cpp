#include "gui/bridge/lesson_library.h"

#include <QDir>
#include <QFile>
#include <QFileInfo>
#include <QStandardPaths>
#include <utility>

namespace swimscope::gui {

namespace {

/// Generous limits on the number of user lessons and the size of each file.
constexpr int kMaxUserLessons = 200;
constexpr qint64 kMaxLessonBytes = 1 << 20;

QFileInfoList listScripts(const QString& folder) {
    if (folder.isEmpty()) {
        return {};
    }
    return QDir(folder).entryInfoList({QStringLiteral("*.demo")}, QDir::Files | QDir::Readable,
                                      QDir::Name);
}

Lesson readLesson(const QFileInfo& info) {
    Lesson lesson;
    QFile file(info.filePath());
    if (file.open(QIODevice::ReadOnly)) {
        lesson.script = file.read(std::min<qint64>(file.size(), kMaxLessonBytes));
    }
    if (const auto script = sim::readScript(lesson.script.toStdString())) {
        lesson.parsed = *script;
    }
    if (lesson.parsed.title.empty()) {
        lesson.parsed.title[""] = info.completeBaseName().toStdString();
    }
    return lesson;
}

}  // namespace

LessonLibrary::LessonLibrary(const QString& userFolder, QObject* parent)
    : QObject(parent), m_userFolder(userFolder) {
    const auto onChanged = [this] {
        reload();
        watchFiles();
        Q_EMIT changed();
    };
    connect(&m_watcher, &QFileSystemWatcher::directoryChanged, this, onChanged);
    connect(&m_watcher, &QFileSystemWatcher::fileChanged, this, onChanged);
    reload();
    watchFiles();
}

QString LessonLibrary::defaultFolder() {
    return QStandardPaths::writableLocation(QStandardPaths::AppConfigLocation) +
           QStringLiteral("/lessons");
}

bool LessonLibrary::createUserFolder() {
    const bool exists = !m_userFolder.isEmpty() && QDir().mkpath(m_userFolder);
    watchFiles();
    return exists;
}

void LessonLibrary::reload() {
    m_lessons.clear();
    for (const QFileInfo& file : listScripts(QStringLiteral(":/swimscope/demos"))) {
        m_lessons.push_back(readLesson(file));
    }
    for (const QFileInfo& file : listScripts(m_userFolder).mid(0, kMaxUserLessons)) {
        m_lessons.push_back(readLesson(file));
        m_lessons.back().isUserLesson = true;
    }
}

/// Adds any missing watches. Editors often replace a file instead of modifying it, which removes
/// its watch.
void LessonLibrary::watchFiles() {
    QStringList paths;
    if (QFileInfo(m_userFolder).isDir()) {
        paths << m_userFolder;
    }
    for (const QFileInfo& file : listScripts(m_userFolder).mid(0, kMaxUserLessons)) {
        paths << file.filePath();
    }
    for (const QString& path : std::as_const(paths)) {
        if (!m_watcher.files().contains(path) && !m_watcher.directories().contains(path)) {
            m_watcher.addPath(path);
        }
    }
}

}  // namespace swimscope::gui

#include "moc_lesson_library.cpp"
