#pragma once

#include <QColor>
#include <QList>
#include <QRectF>
#include <QString>
#include <cstdint>
#include <functional>
#include <map>

#include "engine/lab/scene/scene.h"
#include "gui/lab/picture/scene_layout.h"

class QPainter;

namespace swimscope::gui {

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
    /// The ID of the packet that the label belongs to, or 0.
    std::uint64_t packet = 0;
};

struct PaintedPacket {
    /// The label or the dot.
    QRectF rect;
    /// The path from the sender to the current position.
    QLineF traveled;
};

struct PaintedScene {
    QList<PaintedLabel> labels;
    /// By ID.
    std::map<std::uint64_t, PaintedPacket> packets;
};

struct ScenePaintOptions {
    /// The virtual time that determines where the packets are, so that a reply never appears before
    /// its request has arrived.
    base::Instant now{};
    SceneSelection selection = {};
    /// If false, the caller draws the returned labels.
    bool drawsText = true;
    /// If set, returns a separate painter for the dot and the label of the packet with this ID.
    std::function<QPainter&(std::uint64_t)> findPacketPainter = {};
};

/// Draws a scene in the coordinates of the layout's canvas. This is the only renderer of the
/// lessons, the exercises, the free lab and the exported course. A packet or a status whose label
/// would cover another label is drawn without it.
PaintedScene paintScene(QPainter& painter, const SceneLayout& layout, const lab::Scene& scene,
                        const lab::Display& display, const ScenePaintOptions& options);

}  // namespace swimscope::gui
