#include "gui/views/file_choice.h"

#include <QDate>
#include <QFileDialog>
#include <QFileInfo>
#include <QRegularExpression>
#include <QSettings>
#include <QStorageInfo>

namespace swimscope::gui {

namespace {

/// A folder of files. What the system shows of itself as files can be read without an end, and the
/// dialog looks into all of them.
bool holdsFiles(const QString& folder) {
    return QFileInfo(folder).isDir() && QStorageInfo(folder).bytesTotal() > 0;
}

QString choose(QFileDialog& dialog, const QStringList& kinds) {
    const QString key = QStringLiteral("files/folder");
    QSettings settings;
    const QString folder = settings.value(key).toString();
    if (holdsFiles(folder)) {
        dialog.setDirectory(folder);
    }
    dialog.setNameFilters(kinds);
    if (dialog.exec() != QDialog::Accepted) {
        return {};
    }
    QString path = dialog.selectedFiles().value(0);
    settings.setValue(key, QFileInfo(path).absolutePath());
    return path;
}

}  // namespace

QString chooseFileToSave(QWidget& parent, const QString& title, const QString& name,
                         const QStringList& kinds) {
    QFileDialog dialog(&parent, title);
    dialog.setAcceptMode(QFileDialog::AcceptSave);
    // Before the dialog asks whether a file may be replaced, and not after.
    dialog.setDefaultSuffix(QFileInfo(name).suffix());
    dialog.selectFile(name);
    return choose(dialog, kinds);
}

QString chooseFileToOpen(QWidget& parent, const QString& title, const QStringList& kinds) {
    QFileDialog dialog(&parent, title);
    dialog.setFileMode(QFileDialog::ExistingFile);
    return choose(dialog, kinds);
}

QString datedFileName(const QStringList& words) {
    static const QRegularExpression others(QStringLiteral("[^\\w.]+"),
                                           QRegularExpression::UseUnicodePropertiesOption);
    QStringList parts;
    for (const QString& word : words + QStringList{QDate::currentDate().toString(Qt::ISODate)}) {
        parts += QString(word)
                     .replace(others, QStringLiteral("-"))
                     .split(QLatin1Char('-'), Qt::SkipEmptyParts);
    }
    return parts.join(QLatin1Char('-'));
}

}  // namespace swimscope::gui
