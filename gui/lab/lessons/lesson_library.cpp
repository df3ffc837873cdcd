#include "gui/lab/lessons/lesson_library.h"

#include <QDir>
#include <QFile>
#include <QFileInfo>
#include <QStandardPaths>
#include <utility>

#include "engine/common/base/text_file.h"
#include "engine/simulator/lab/lesson/lesson_reader.h"
#include "engine/simulator/lab/limits.h"
#include "gui/lab/picture/scene_labels.h"
#include "gui/models/storage/settings_file.h"

namespace swimscope::gui {

namespace {

constexpr int kMaxUserLessons = 200;
constexpr QLatin1String kDoneLessonsKey("lab/doneLessons");

QFileInfoList listScripts(const QString& folder) {
    if (folder.isEmpty()) {
        return {};
    }
    return QDir(folder).entryInfoList({QStringLiteral("*.demo")}, QDir::Files | QDir::Readable,
                                      QDir::Name);
}

LibraryLesson readLessonFile(const QFileInfo& info) {
    LibraryLesson entry;
    QFile file(info.filePath());
    if (file.open(QIODevice::ReadOnly)) {
        // A saved run contains the source and must be valid UTF-8, so invalid bytes are replaced.
        const QByteArray bytes = file.read(std::min<qint64>(file.size(), lab::kMaxFileBytes));
        const std::string text = base::decodeText(bytes.toStdString()).value_or("");
        entry.lesson.source = QString::fromStdString(text).toStdString();
    }
    if (auto lesson = lab::readLesson(entry.lesson.source)) {
        entry.lesson = *std::move(lesson);
    }
    if (entry.lesson.title.empty()) {
        entry.lesson.title[""] = info.completeBaseName().toStdString();
    }
    return entry;
}

}  // namespace

LessonLibrary::LessonLibrary(const QString& userFolder, QObject* parent)
    : QObject(parent), m_userFolder(userFolder) {
    if (!m_userFolder.isEmpty()) {
        m_doneIds = SettingsFile::value(kDoneLessonsKey).toStringList();
    }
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

QString LessonLibrary::formatEntry(std::size_t index) const {
    return QString::number(index + 1) + QLatin1String("  ") +
           SceneLabels::formatTitle(m_lessons[index].lesson);
}

QString LessonLibrary::formatPart(std::size_t index) const {
    const LibraryLesson& entry = m_lessons[index];
    return entry.isUserLesson ? tr("Custom") : SceneLabels::localize(entry.lesson.part);
}

void LessonLibrary::markDone(std::size_t index) {
    if (isDone(index)) {
        return;
    }
    m_doneIds << m_lessons[index].id;
    if (!m_userFolder.isEmpty()) {
        // Keep the progress that another instance has saved in the meantime.
        SettingsFile::change([this](QVariantMap& values) {
            m_doneIds << values.value(kDoneLessonsKey).toStringList();
            m_doneIds.removeDuplicates();
            values[kDoneLessonsKey] = m_doneIds;
        });
    }
    Q_EMIT progressChanged();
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
        m_lessons.push_back(readLessonFile(file));
        // "03-probe.demo" has the ID "probe".
        m_lessons.back().id = file.completeBaseName().section(QLatin1Char('-'), 1);
    }
    for (const QFileInfo& file : listScripts(m_userFolder).mid(0, kMaxUserLessons)) {
        m_lessons.push_back(readLessonFile(file));
        m_lessons.back().isUserLesson = true;
        m_lessons.back().id = QLatin1String("custom/") + file.completeBaseName();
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
