#pragma once

#include <QString>
#include <QStringList>

class QWidget;

namespace swimscope::gui {

/// Asks for a file to write, starting in the last used folder, which persists across runs. The
/// result has the extension of the chosen file type. With the first type, the user may also type
/// another extension. Returns an empty string if canceled.
QString chooseFileToSave(QWidget& parent, const QString& title, const QString& name,
                         const QStringList& filters);
/// Like chooseFileToSave(), but asks for an existing file to read.
QString chooseFileToOpen(QWidget& parent, const QString& title, const QStringList& filters);

QString chooseFolder(QWidget& parent, const QString& title);
/// Builds a file name from `components` and today's date; for example, "prod-eu" and "events" give
/// "prod-eu-events-2026-01-02". Characters that are special to file systems are replaced.
QString datedFileName(const QStringList& components);

}  // namespace swimscope::gui
