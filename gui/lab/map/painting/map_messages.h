#pragma once

#include <QPointF>
#include <vector>

#include "gui/lab/map/map_flights.h"
#include "gui/lab/map/map_scene.h"
#include "gui/lab/map/painting/map_sprites.h"

namespace swimscope::gui {

/// The way of a message: bent towards the middle of a ring, straight in a grid, from rim to rim of
/// the two nodes.
struct MapChord {
    QPointF from;
    QPointF control;
    QPointF to;

    QPointF at(double fraction) const;
    /// Of flight there, in radians.
    double angleAt(double fraction) const;
};

MapChord makeChord(const MapScene& scene, int from, int to);

/// Ways, tails and glyphs of all flights.
void paintMessages(QPainter& painter, const MapScene& scene, MapSprites& stamps,
                   const std::vector<VisibleFlight>& flights);

/// The flight under the pointer, nullptr for none.
const VisibleFlight* flightAt(const MapScene& scene, const std::vector<VisibleFlight>& flights,
                              const QPointF& pixel);

}  // namespace swimscope::gui
