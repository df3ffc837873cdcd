#include "gui/widgets/file_dialogs.h"

#include <QDate>
#include <QFileDialog>
#include <QFileInfo>
#include <QRegularExpression>
#include <QStorageInfo>

#include "gui/models/storage/settings_file.h"

namespace swimscope::gui {

namespace {

/// Returns whether `folder` is a directory on a real file system. The dialog reads every file in
/// the folder, and reading a file in a pseudo file system such as /proc may never finish.
bool isOnRealFileSystem(const QString& folder) {
    return QFileInfo(folder).isDir() && QStorageInfo(folder).bytesTotal() > 0;
}

/// Returns "csv" for "CSV files (*.csv)", and an empty string for "All files (*)".
QString filterSuffix(const QString& filter) {
    static const QRegularExpression pattern(QStringLiteral("\\*\\.(\\w+)"));
    return pattern.match(filter).captured(1);
}

QString runFileDialog(QFileDialog& dialog, const QStringList& filters) {
    const QString key = QStringLiteral("files/folder");
    const QString folder = SettingsFile::value(key).toString();
    if (isOnRealFileSystem(folder)) {
        dialog.setDirectory(folder);
    }
    dialog.setNameFilters(filters);
    if (dialog.exec() != QDialog::Accepted) {
        return {};
    }
    QString path = dialog.selectedFiles().value(0);
    SettingsFile::setValue(key, QFileInfo(path).absolutePath());
    return path;
}

}  // namespace

QString chooseFileToSave(QWidget& parent, const QString& title, const QString& name,
                         const QStringList& filters) {
    QFileDialog dialog(&parent, title);
    dialog.setAcceptMode(QFileDialog::AcceptSave);
    // Let the dialog add the extension, so that its overwrite prompt checks the final name.
    dialog.setDefaultSuffix(QFileInfo(name).suffix());
    QObject::connect(&dialog, &QFileDialog::filterSelected, &dialog,
                     [&](const QString& filter) { dialog.setDefaultSuffix(filterSuffix(filter)); });
    dialog.selectFile(name);
    QString path = runFileDialog(dialog, filters);
    // Give the name the extension of the chosen type, and ask again if that file exists.
    while (!path.isEmpty() && dialog.selectedNameFilter() != filters.first()) {
        const QString suffix = filterSuffix(dialog.selectedNameFilter());
        const QString typed = QFileInfo(path).suffix();
        if (suffix.isEmpty() || typed.compare(suffix, Qt::CaseInsensitive) == 0) {
            break;
        }
        // Some desktop dialogs keep the proposed extension when the type changes.
        if (typed == QFileInfo(name).suffix()) {
            path.chop(typed.size() + 1);
        }
        path += QLatin1Char('.') + suffix;
        if (QFileInfo::exists(path)) {
            // The overwrite prompt has not checked this name.
            dialog.selectFile(path);
            path = dialog.exec() == QDialog::Accepted ? dialog.selectedFiles().value(0) : QString();
        }
    }
    return path;
}

QString chooseFolder(QWidget& parent, const QString& title) {
    QFileDialog dialog(&parent, title);
    dialog.setFileMode(QFileDialog::Directory);
    dialog.setOption(QFileDialog::ShowDirsOnly);
    return runFileDialog(dialog, {});
}

QString chooseFileToOpen(QWidget& parent, const QString& title, const QStringList& filters) {
    QFileDialog dialog(&parent, title);
    dialog.setFileMode(QFileDialog::ExistingFile);
    return runFileDialog(dialog, filters);
}

QString datedFileName(const QStringList& components) {
    static const QRegularExpression unsafeChars(QStringLiteral("[^\\w.]+"),
                                                QRegularExpression::UseUnicodePropertiesOption);
    QStringList parts;
    for (const QString& component :
         components + QStringList{QDate::currentDate().toString(Qt::ISODate)}) {
        parts += QString(component)
                     .replace(unsafeChars, QStringLiteral("-"))
                     .split(QLatin1Char('-'), Qt::SkipEmptyParts);
    }
    return parts.join(QLatin1Char('-'));
}

}  // namespace swimscope::gui
