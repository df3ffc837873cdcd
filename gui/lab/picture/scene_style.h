#pragma once

#include <QColor>
#include <QRectF>

#include "gui/lab/picture/scene_labels.h"
#include "gui/widgets/network_paint.h"

/// Maps the values of a scene to the colors and glyphs of the cluster map, in the current theme.
namespace swimscope::gui {

/// Returns the style of a node's body, which never depends on a member list.
NodeStyle findProcessStyle(lab::ProcessState process);

struct CardLineColors {
    QColor background;
    QColor text;
};
CardLineColors findCardLineColors(const SceneLabels::Line& line);

/// Paints the mark of a line, if it has one, in a square.
void paintLineMark(QPainter& painter, const QRectF& rect, const SceneLabels::Line& line);

}  // namespace swimscope::gui
