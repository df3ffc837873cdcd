#pragma once

#include <QString>

#include "engine/common/base/output_file.h"

class QFileInfo;

namespace swimscope::gui {

/// Calls base::writeFile() on any thread. Returns a translated error, or an empty string.
[[nodiscard]] QString writeFile(const QString& path, const QByteArray& bytes,
                                base::NewFileMode mode = base::NewFileMode::Default);

/// Creates a folder and its parents. Returns a translated error, or an empty string.
[[nodiscard]] QString createFolder(const QString& path);

/// Removes the access of other users from a regular file in the configuration folder. Ignores a
/// link, because its target is outside that folder and other users may need to read it.
void restrictToOwner(const QFileInfo& file);

}  // namespace swimscope::gui
