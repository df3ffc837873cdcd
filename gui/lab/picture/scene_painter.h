#pragma once

#include <QColor>
#include <QList>
#include <QRectF>
#include <QString>
#include <cstdint>
#include <map>

#include "engine/lab/scene/scene.h"
#include "gui/lab/picture/scene_layout.h"

class QPainter;

namespace swimscope::gui {

struct Theme;

/// A selected node, and a selected packet, which takes precedence. Both can be empty.
struct SceneSelection {
    lab::HostId node = lab::kNoHost;
    std::uint64_t packet = 0;

    bool operator==(const SceneSelection&) const = default;
};

/// A text that is centered in `rect`, in the coordinates of the canvas.
struct PaintedLabel {
    QString text;
    QRectF rect;
    QColor color;
    int pixelSize = 0;
    int weight = 0;
};

struct PaintedScene {
    QList<PaintedLabel> labels;
    /// The label or the dot of each packet, by ID.
    std::map<std::uint64_t, QRectF> packets;
};

struct ScenePaintOptions {
    /// The virtual time that determines where the packets are, so that a reply never appears before
    /// its request has arrived.
    base::Instant now{};
    SceneSelection selection = {};
    /// If false, the caller draws the returned labels.
    bool drawsText = true;
};

/// Draws a scene in the coordinates of the layout's canvas. This is the only renderer of the
/// lessons, the exercises, the free lab and the exported course. A packet or a status whose label
/// would cover another label is drawn without it.
PaintedScene paintScene(QPainter& painter, const Theme& colors, const SceneLayout& layout,
                        const lab::Scene& scene, const lab::Display& display,
                        const ScenePaintOptions& options);

}  // namespace swimscope::gui
