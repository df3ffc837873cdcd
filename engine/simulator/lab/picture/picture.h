#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <string>
#include <vector>

#include "engine/simulator/lab/picture/picture_labels.h"
#include "engine/simulator/lab/picture/scene_layout.h"
#include "engine/simulator/lab/picture/shape.h"

namespace swimscope::lab {

/// A selected node, and a selected packet, which takes precedence. Both can be empty.
struct SceneSelection {
    HostId node = kNoHost;
    std::uint64_t packet = 0;

    bool operator==(const SceneSelection&) const = default;
};

struct PlacedPacket {
    /// The label or the dot.
    Rect rect = {};
    /// The path from the sender to the current position.
    Segment traveled = {};
};

struct Picture {
    /// From back to front.
    std::vector<Shape> shapes = {};
    /// The visible packets by ID, for hit tests.
    std::map<std::uint64_t, PlacedPacket> packets = {};

    std::vector<shape::Text> texts() const;
};

struct PictureOptions {
    /// The virtual time that determines where the packets are, so that a reply never appears before
    /// its request has arrived.
    base::Instant now{};
    SceneSelection selection = {};
    /// Required.
    TranslateFunction translate = {};
    /// Required. Returns the width of UTF-8 text in the pixels of the canvas.
    std::function<double(const std::string&, Font)> measureText = {};
};

/// Returns the picture of a scene, for the lessons, the exercises and the free lab. A packet or a
/// status whose label would cover another label gets none. Runs the callbacks on the calling
/// thread.
Picture buildPicture(const SceneLayout& layout, const Scene& scene, const Display& display,
                     const PictureOptions& options);

}  // namespace swimscope::lab
