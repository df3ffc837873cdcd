#pragma once

#include <QPolygonF>
#include <QRectF>

#include "gui/lab/map/map_scene.h"
#include "gui/lab/map/painting/map_labels.h"
#include "gui/lab/map/painting/map_sprites.h"

namespace swimscope::gui {

/// What moves by itself around the nodes: timers, countdowns, who is chosen.
void paintTimers(QPainter& painter, const MapScene& scene, MapSprites& sprites);
/// Who has heard the news that is followed.
void paintInformedNodes(QPainter& painter, const MapScene& scene);
void paintSelection(QPainter& painter, const MapScene& scene, const MapLabels& labels);
/// What the corners say: who heard the doubt, what is in force on the links, how many messages are
/// not drawn, why this shape.
void paintCorners(QPainter& painter, const MapScene& scene, std::size_t omittedMessages,
                  const QString& note);
/// A box or a lasso that is being drawn.
void paintRubberBand(QPainter& painter, const QRectF& box);
void paintLasso(QPainter& painter, const QPolygonF& lasso, const QString& text);

}  // namespace swimscope::gui
