#include "gui/models/storage/settings_file.h"

#include <QFileInfo>
#include <QLockFile>
#include <QSettings>

#include "gui/models/storage/files.h"
#include "gui/models/storage/ini_writer.h"

namespace swimscope::gui {
namespace {

constexpr int kSettingsLockTimeoutMs = 1000;

QVariantMap readAllSettings(const QString& path) {
    const QSettings settings(path, QSettings::IniFormat);
    QVariantMap values;
    for (const QString& key : settings.allKeys()) {
        values.insert(key, settings.value(key));
    }
    return values;
}

QString editSettingsFile(const QString& path, const std::function<void(QVariantMap&)>& edit) {
    QString folderError = createFolder(QFileInfo(path).path());
    // If the lock cannot be created, writeFile() fails too and reports the reason.
    QLockFile lock(path + QLatin1String(".lock"));
    lock.tryLock(kSettingsLockTimeoutMs);
    const QFileInfo file(path);
    if (file.exists() && !file.isReadable()) {
        return SettingsFile::tr("Cannot read %1: permission denied").arg(path);
    }
    QVariantMap values = readAllSettings(path);
    const QByteArray before = formatIni(values);
    edit(values);
    QByteArray text = formatIni(values);
    if (text == before) {
        return {};
    }
    if (!folderError.isEmpty()) {
        return folderError;
    }
    // QSettings rereads a file only if its size or its time has changed, and the time is coarse.
    if (text.size() == file.size()) {
        text += '\n';
    }
    return writeFile(path, text, base::NewFileMode::Private);
}

}  // namespace

SettingsFile& SettingsFile::instance() {
    static SettingsFile file;
    return file;
}

QString SettingsFile::path() {
    return QSettings().fileName();
}

QVariant SettingsFile::value(const QString& key, const QVariant& fallback) {
    return QSettings().value(key, fallback);
}

QString SettingsFile::change(const std::function<void(QVariantMap& values)>& edit) {
    QString error = editSettingsFile(path(), edit);
    if (!error.isEmpty()) {
        // The last change is made while the window closes.
        qWarning("%s", qUtf8Printable(error));
        Q_EMIT instance().writeFailed(error);
    }
    return error;
}

QString SettingsFile::setValue(const QString& key, const QVariant& value) {
    return change([&](QVariantMap& values) { values.insert(key, value); });
}

QString SettingsFile::remove(const QString& key) {
    return change([&](QVariantMap& values) { values.remove(key); });
}

void removeSettingsGroup(QVariantMap& values, const QString& group) {
    const QString prefix = group + u'/';
    values.removeIf([&](QVariantMap::iterator entry) { return entry.key().startsWith(prefix); });
}

}  // namespace swimscope::gui

#include "moc_settings_file.cpp"
