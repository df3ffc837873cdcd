#pragma once

#include <QByteArray>
#include <QVariantMap>

namespace swimscope::gui {

/// Returns an INI file from which QSettings reads `values`. Qt has no way to produce this text
/// without writing a file itself.
QByteArray formatIni(const QVariantMap& values);

}  // namespace swimscope::gui
