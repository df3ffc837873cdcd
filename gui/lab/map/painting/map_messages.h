#pragma once

#include <QPointF>
#include <vector>

#include "gui/lab/map/map_flights.h"
#include "gui/lab/map/map_scene.h"
#include "gui/lab/map/painting/map_sprites.h"

namespace swimscope::gui {

/// Path of a message between the edges of two nodes. It curves toward the center in a ring and is
/// straight in a grid.
struct MessagePath {
    QPointF from;
    QPointF control;
    QPointF to;

    QPointF at(double fraction) const;
    /// Returns the direction of travel at the given fraction of the path, in radians.
    double angleAt(double fraction) const;
};

MessagePath makeMessagePath(const MapScene& scene, int from, int to);

/// Paints the path, tail and glyph of every message in flight.
void paintMessages(QPainter& painter, const MapScene& scene, MapSprites& stamps,
                   const std::vector<VisibleFlight>& flights);

/// Returns the message at the given widget position, or nullptr.
const VisibleFlight* flightAt(const MapScene& scene, const std::vector<VisibleFlight>& flights,
                              const QPointF& pixel);

}  // namespace swimscope::gui
