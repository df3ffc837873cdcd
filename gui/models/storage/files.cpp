#include "gui/models/storage/files.h"

#include <QFile>
#include <QFileInfo>
#include <filesystem>

#include "gui/models/common/engine_text.h"

namespace swimscope::gui {

QString writeFile(const QString& path, const QByteArray& bytes, base::NewFileMode mode) {
    const base::Status written =
        base::writeFile(QFile::encodeName(path).toStdString(),
                        {bytes.constData(), static_cast<std::size_t>(bytes.size())}, mode);
    return written ? QString() : translatePhrase(written.error().text);
}

QString createFolder(const QString& path) {
    const std::string folder = QFile::encodeName(path).toStdString();
    std::error_code error;
    std::filesystem::create_directories(folder, error);
    return error ? translatePhrase(base::makeWriteError(folder, error).text) : QString();
}

void restrictToOwner(const QFileInfo& file) {
    if (file.isFile() && !file.isSymLink()) {
        QFile::setPermissions(file.filePath(),
                              file.permissions() & (QFile::ReadOwner | QFile::WriteOwner));
    }
}

}  // namespace swimscope::gui
