#pragma once

#include <QColor>
#include <QPixmap>
#include <QString>
#include <QStringList>

namespace swimscope::gui {

/// Returns the colors available for profiles, in the format of the profile file ("#rrggbb").
const QStringList& clusterColors();
/// Returns the current theme's shade of a stored profile color, or the default color if `stored` is
/// empty or invalid.
QColor clusterColor(const QString& stored);
/// Returns a square color swatch that is `size` logical pixels wide.
QPixmap clusterSwatch(const QColor& color, int size);

}  // namespace swimscope::gui
