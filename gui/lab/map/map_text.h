#pragma once

#include <QCoreApplication>
#include <QString>

#include "gui/lab/map/map_scene.h"

namespace swimscope::gui {

/// Formats the text shown on the map and in its tooltips.
class MapText {
    Q_DECLARE_TR_FUNCTIONS(MapText)

public:
    /// Returns the name of a node's actual state, for example "isolated".
    static QString actualStateName(sim::HostStatus state);
    /// Returns the suspicion countdown ("dead in 30.7 s"), or an empty string if the node is not
    /// suspected.
    static QString formatCountdown(const MapScene& scene, int index);
    /// Returns the line shown under a node's name, such as "killed at 6.4 s" or "viewpoint". Empty
    /// for a node that is running normally.
    static QString nodeSubtitle(const MapScene& scene, int index);
    /// Describes a node's keyring ("primary key 2, keys 1 and 2 installed"). Empty if the cluster
    /// has only its initial key or the node is not running.
    static QString describeKeyring(const sim::LabFrame& frame, const sim::LabNode& node);
    /// Returns a one-line description of a node, for example "n-07, suspect, actual state:
    /// isolated, dead in 30.7 s".
    static QString describeNode(const MapScene& scene, int index);
    /// Returns the tooltip for a message, including its content if the simulator has decoded it.
    static QString describeMessage(const MapScene& scene, const sim::LabMessage& message);
    /// A caption with a label and an "N of M" count. N is the number of nodes that have learned of
    /// a suspicion, a death or the tracked gossip message.
    struct CounterCaption {
        QString label;
        QString count;
        /// The member state that the counted nodes report. Empty if the caption counts the
        /// recipients of the gossip update that the user chose to track.
        std::optional<swim::State> state;
    };
    static QList<CounterCaption> counterCaptions(const MapScene& scene);
    /// Returns a summary of the whole map for screen readers.
    static QString summary(const MapScene& scene);
};

}  // namespace swimscope::gui
