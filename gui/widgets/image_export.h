#pragma once

#include <QString>

class QWidget;

namespace swimscope::gui {

/// Saves an image of the widget as SVG or PNG, depending on the file extension. PNG is rendered at
/// twice the size for printing. Returns an error message, or an empty string on success. A failure
/// leaves no partial file.
QString exportImage(QWidget& widget, const QString& path);

}  // namespace swimscope::gui
