#pragma once

#include <QString>
#include <QStringList>

class QWidget;

namespace swimscope::gui {

/// Asks for a file to write, in the folder where one was last chosen, also by an earlier window.
/// `name` ends as files of this kind do; what is typed without an ending gets the same. Empty: no
/// file is wanted.
QString chooseFileToSave(QWidget& parent, const QString& title, const QString& name,
                         const QStringList& filters);
/// The same for a file to read.
QString chooseFileToOpen(QWidget& parent, const QString& title, const QStringList& filters);

/// What tells a file from others beside it: "prod-eu-events-2026-01-02" of "prod-eu" and "events".
/// No letter has a meaning to a file system.
QString datedFileName(const QStringList& components);

}  // namespace swimscope::gui
