#include "gui/widgets/file_dialogs.h"

#include <QDate>
#include <QFileDialog>
#include <QFileInfo>
#include <QRegularExpression>
#include <QSettings>
#include <QStorageInfo>

namespace swimscope::gui {

namespace {

/// Returns whether `folder` is a directory on a real file system. The dialog reads every file in
/// the folder, and reading a file in a pseudo file system such as /proc may never finish.
bool isOnRealFileSystem(const QString& folder) {
    return QFileInfo(folder).isDir() && QStorageInfo(folder).bytesTotal() > 0;
}

QString runFileDialog(QFileDialog& dialog, const QStringList& filters) {
    const QString key = QStringLiteral("files/folder");
    QSettings settings;
    const QString folder = settings.value(key).toString();
    if (isOnRealFileSystem(folder)) {
        dialog.setDirectory(folder);
    }
    dialog.setNameFilters(filters);
    if (dialog.exec() != QDialog::Accepted) {
        return {};
    }
    QString path = dialog.selectedFiles().value(0);
    settings.setValue(key, QFileInfo(path).absolutePath());
    return path;
}

}  // namespace

QString chooseFileToSave(QWidget& parent, const QString& title, const QString& name,
                         const QStringList& filters) {
    QFileDialog dialog(&parent, title);
    dialog.setAcceptMode(QFileDialog::AcceptSave);
    // Let the dialog add the extension, so that its overwrite prompt checks the final name.
    dialog.setDefaultSuffix(QFileInfo(name).suffix());
    dialog.selectFile(name);
    return runFileDialog(dialog, filters);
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
