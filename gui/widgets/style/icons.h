#pragma once

#include <QColor>
#include <QIcon>
#include <QPixmap>
#include <QString>

namespace swimscope::gui {

/// Selects the theme color of an icon. The color is looked up on every paint, so icons follow theme
/// changes. Disabled icons use the disabled color.
enum class IconTone { Text, Secondary, Accent, OnAccent };

/// Returns the monochrome resource icon `name`, or a blank icon if it does not exist.
QIcon icon(const QString& name, IconTone tone = IconTone::Text);
/// Renders an icon at `size` logical pixels. Small pixmaps are cached by name, color, size and
/// device pixel ratio.
QPixmap iconPixmap(const QString& name, const QColor& color, int size, qreal devicePixelRatio);
QIcon applicationIcon();
QColor iconColor(IconTone tone);

}  // namespace swimscope::gui
