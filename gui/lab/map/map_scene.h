#pragma once

#include <QSize>
#include <algorithm>
#include <cstdint>
#include <memory>
#include <vector>

#include "gui/lab/map/map_layout.h"
#include "gui/lab/map/map_transform.h"
#include "gui/models/lab/lab_model.h"

namespace swimscope::gui {

/// How a node looks, in few enough bits to be compared and to name a stamp.
class NodeStyle {
public:
    using Shape = MemberState;
    /// What is truly the matter with it, drawn into the shape.
    enum class Mark : std::uint8_t { None, Paused, CutOff, Slow, Gone };
    enum class Pip : std::uint8_t { None, Suspect, Dead };

    Shape shape = Shape::Unknown;
    Mark mark = Mark::None;
    Pip pip = Pip::None;
    bool selected = false;
    bool isExternal = false;
    /// Said beside it, also where nothing is drawn of it.
    sim::HostStatus actualState = sim::HostStatus::Running;

    bool operator==(const NodeStyle&) const = default;
    std::uint16_t key() const;
    /// Worth a label among many.
    bool isUnremarkable() const { return shape == Shape::Alive && mark == Mark::None && !selected; }
};

/// Which nodes hold the selected one for suspect or dead.
class SuspicionTally {
public:
    /// Looks again only when the beliefs or the subject are others.
    void update(const sim::LabFrame& frame, sim::HostId subject);
    NodeStyle::Pip pipAt(std::size_t node) const {
        return node < m_pips.size() ? m_pips[node] : NodeStyle::Pip::None;
    }
    int suspectCount() const { return m_suspectCount; }
    int deadCount() const { return m_deadCount; }

private:
    std::shared_ptr<const std::vector<sim::LabReportedState>> m_reportedStates;
    sim::HostId m_subject = sim::kNoHost;
    std::vector<NodeStyle::Pip> m_pips;
    int m_suspectCount = 0;
    int m_deadCount = 0;
};

/// What all painters of a map share. Nodes are numbered from 0, as in the frame.
struct MapScene {
    explicit MapScene(const LabModel& lab) : model(lab) {}

    const LabModel& model;
    MapLayout layout;
    MapTransform view;
    QSize size;
    double devicePixelRatio = 1;
    /// By the truth instead of the viewpoint's belief.
    bool showActualState = false;
    bool focused = false;
    int hovered = -1;
    SuspicionTally tally;

    bool isRing() const { return layout.shape() == MapShape::Ring; }
    /// A frame with fewer nodes may have come before the layout has heard of it.
    int count() const {
        return std::min(layout.count(), static_cast<int>(model.frame().nodes.size()));
    }
    QPointF at(int node) const { return view.toView(layout.at(node)); }
    /// Of a node's shape on the screen.
    double radius() const;
    /// Between neighbours on the screen.
    double pitch() const { return layout.pitch() * view.scale(); }
    /// What a node of a grid has for itself on the screen.
    double cell() const { return layout.cell() * view.scale(); }
    /// Every node has its name beside it.
    bool showsAllLabels() const;
    const sim::LabNode& node(int index) const {
        return model.frame().nodes[static_cast<std::size_t>(index)];
    }
    /// -1 for who is not there.
    int indexOf(sim::HostId host) const;
    sim::HostId hostAt(int index) const { return static_cast<sim::HostId>(index + 1); }
    NodeStyle nodeStyle(int index) const;
    /// What is being followed while it spreads; null for nothing.
    const sim::LabDissemination* trackedGossip() const;
    /// The looks of all nodes; selected ones are those of the model.
    std::vector<NodeStyle> nodeStyles() const;
};

/// The suspicion that the map shows of a node, null when there is none to show.
const sim::LabSuspicion* visibleSuspicion(const MapScene& scene, int index);

}  // namespace swimscope::gui
