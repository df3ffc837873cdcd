#pragma once

#include <QPolygonF>
#include <QRectF>

#include "gui/lab/map/map_scene.h"
#include "gui/lab/map/painting/map_labels.h"
#include "gui/lab/map/painting/map_sprites.h"

namespace swimscope::gui {

/// Paints the probe timer arcs and suspicion countdowns around the nodes.
void paintTimers(QPainter& painter, const MapScene& scene, MapSprites& sprites);
/// Highlights the nodes that have received the gossip update that the user chose to track.
void paintGossipRecipients(QPainter& painter, const MapScene& scene);
void paintSelection(QPainter& painter, const MapScene& scene, const MapLabels& labels);
/// Paints the captions in the map's corners: suspicion counts, active link faults, the number of
/// messages not drawn, and the footer text `note`.
void paintCornerCaptions(QPainter& painter, const MapScene& scene, std::size_t omittedMessages,
                         const QString& note);
/// Paints a note that explains why the map has no nodes.
void paintEmptyMap(QPainter& painter, const MapScene& scene);
/// Paints the selection rectangle during a drag.
void paintRubberBand(QPainter& painter, const QRectF& box);
void paintLasso(QPainter& painter, const QPolygonF& lasso, const QString& text);

}  // namespace swimscope::gui
