#pragma once

#include <QRect>
#include <QSize>
#include <algorithm>
#include <cstdint>
#include <memory>
#include <vector>

#include "gui/lab/map/map_layout.h"
#include "gui/lab/map/map_transform.h"
#include "gui/models/lab/lab_model.h"

namespace swimscope::gui {

/// Appearance of a node on the map, compact enough to compare cheaply and to serve as a sprite
/// cache key.
class NodeStyle {
public:
    using Shape = MemberState;
    /// Overlay drawn inside the node's symbol to show a fault that was injected into the node, such
    /// as being paused.
    enum class Mark : std::uint8_t { None, Paused, CutOff, Slow, Gone };
    enum class SuspicionDot : std::uint8_t { None, Suspect, Dead };

    Shape shape = Shape::Unknown;
    Mark mark = Mark::None;
    SuspicionDot suspicionDot = SuspicionDot::None;
    bool selected = false;
    bool isExternal = false;
    /// The node's real state in the simulation. The label shows this state even when no fault mark
    /// is drawn, so a change must make the styles compare unequal and trigger a repaint.
    sim::HostStatus actualState = sim::HostStatus::Running;

    bool operator==(const NodeStyle&) const = default;
    std::uint16_t key() const;
    /// Returns true if the node is alive, has no fault mark and is not selected. The labels of such
    /// nodes are dropped first on a crowded map.
    bool hasLowLabelPriority() const {
        return shape == Shape::Alive && mark == Mark::None && !selected;
    }
};

/// Tracks which nodes report the selected node as suspect or dead.
class SuspicionTally {
public:
    /// Recounts the nodes that list `subject` as suspect or dead, if their member lists or the
    /// subject have changed.
    void update(const sim::LabFrame& frame, sim::HostId subject);
    NodeStyle::SuspicionDot dotAt(std::size_t node) const {
        return node < m_dots.size() ? m_dots[node] : NodeStyle::SuspicionDot::None;
    }
    int suspectCount() const { return m_suspectCount; }
    int deadCount() const { return m_deadCount; }

private:
    std::shared_ptr<const std::vector<sim::LabReportedState>> m_reportedStates;
    sim::HostId m_subject = sim::kNoHost;
    std::vector<NodeStyle::SuspicionDot> m_dots;
    int m_suspectCount = 0;
    int m_deadCount = 0;
};

/// State shared by all map painting functions. A node index is a position in the frame's node list.
struct MapScene {
    explicit MapScene(const LabModel& lab) : model(lab) {}

    const LabModel& model;
    MapLayout layout;
    MapTransform view;
    QSize size;
    double devicePixelRatio = 1;
    /// True to show each node's real state in the simulation. False to show the states in the
    /// member list of the node that the user has chosen as the viewpoint.
    bool showActualState = false;
    bool focused = false;
    int hovered = -1;
    SuspicionTally tally;

    bool isRing() const { return layout.shape() == MapShape::Ring; }
    /// Returns the number of nodes that are in both the layout and the current frame. The two
    /// counts differ if a frame arrives before the layout is updated.
    int count() const {
        return std::min(layout.count(), static_cast<int>(model.frame().nodes.size()));
    }
    QPointF position(int node) const { return view.toView(layout.position(node)); }
    /// Returns the on-screen radius of a node's symbol.
    double radius() const;
    /// Returns the on-screen distance between adjacent nodes.
    double pitch() const { return layout.pitch() * view.scale(); }
    /// Returns the on-screen size of a node's cell in a grid layout.
    double cellSize() const { return layout.cellSize() * view.scale(); }
    /// Returns true if there is enough space to label every node.
    bool showsAllLabels() const;
    const sim::LabNode& node(int index) const {
        return model.frame().nodes[static_cast<std::size_t>(index)];
    }
    /// Returns the host's node index, or -1 if it is not on the map.
    int indexOf(sim::HostId host) const;
    /// Returns the index of the model's current node, or -1.
    int currentIndex() const { return indexOf(model.currentHost()); }
    /// Returns the index of the node at a widget position, or -1.
    int nodeAt(const QPointF& pixel) const;
    /// Returns a node's bounding rectangle in widget coordinates.
    QRect nodeRect(int index) const;
    sim::HostId hostAt(int index) const { return static_cast<sim::HostId>(index + 1); }
    NodeStyle nodeStyle(int index) const;
    /// Returns how far the gossip update that the user chose to track has spread, or null if no
    /// tracked update is still spreading.
    const sim::LabDissemination* trackedGossip() const;
    /// Returns the styles of all nodes, with the model's selection applied.
    std::vector<NodeStyle> nodeStyles() const;
};

/// Returns the unexpired suspicion to display for a node, or null if there is none.
const sim::LabSuspicion* visibleSuspicion(const MapScene& scene, int index);

}  // namespace swimscope::gui
