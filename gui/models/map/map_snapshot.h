#pragma once

#include <QCoreApplication>
#include <QList>
#include <QString>
#include <QStringList>
#include <chrono>
#include <compare>
#include <optional>
#include <string>
#include <vector>

#include "engine/common/base/time.h"
#include "engine/monitor/diagnosis/status/cluster_status_ref.h"
#include "engine/monitor/diagnosis/status/finding.h"
#include "engine/monitor/events/message_record.h"
#include "gui/models/common/member_state.h"
#include "gui/models/common/node_name.h"

namespace swimscope::gui {

class ConnectivityModel;
class NodeStore;
class NodeTableModel;

/// The map of a larger cluster never has labels, packets or single links.
constexpr int kMaxLabeledMapNodes = 64;

/// The translation context of the map.
struct MapText {
    Q_DECLARE_TR_FUNCTIONS(MapText)
};

/// The local node's suspicion timer. Confirmations can shorten it.
struct MapTimer {
    std::chrono::seconds remaining{};
    /// From 1 at the start to 0 at the deadline.
    double share = 0;

    bool operator==(const MapTimer&) const = default;
};

struct MapNode {
    NodeName name;
    MemberState state = MemberState::Unknown;
    /// See NodeRecord::findingSeverity.
    diagnosis::Severity findingSeverity = diagnosis::Severity::Info;
    bool isFilteredOut = false;
    /// The remaining fields are unset above kMaxLabeledMapNodes, so that the snapshots of a large,
    /// stable cluster compare equal. `stateText` is empty if it would be "alive".
    QString stateText{};
    QString rttText{};
    /// True if the latest pings to a node that is not dead or left have all timed out.
    bool losesPings = false;
    std::optional<MapTimer> timer{};
    /// See labelNode() and shortenNodeNames(). A large map has it for its unhealthy nodes.
    QString shortName{};
    /// See NodeTableModel::injectedFault().
    QString injectedFault{};

    QString label() const { return shortName.isEmpty() ? name.escaped() : shortName; }
    bool hasEnded() const { return state == MemberState::Dead || state == MemberState::Left; }
    bool hasFinding() const { return findingSeverity != diagnosis::Severity::Info; }
    bool isUnhealthy() const {
        return hasFinding() || (state != MemberState::Alive && state != MemberState::Left);
    }
    bool operator==(const MapNode&) const = default;
};

struct MapGroup {
    /// Empty if the nodes are not grouped.
    QString title;
    QList<int> nodes;

    bool operator==(const MapGroup&) const = default;
};

struct MapLink {
    int from = 0;
    int to = 0;
    /// True if packets from `to` still arrive at `from`.
    bool isOneWay = false;

    auto operator<=>(const MapLink&) const = default;
};

struct MapPartition {
    /// The first groups are those of the partition. One more can follow with the other nodes.
    int groupCount = 0;
    /// Numbers of node pairs across the groups.
    int testedLinks = 0;
    int brokenLinks = 0;

    bool operator==(const MapPartition&) const = default;
};

/// The cluster as the map shows it at one instant. An `int` that denotes a node indexes `nodes`.
struct MapSnapshot {
    /// In natural name order.
    QList<MapNode> nodes;
    /// The local node is in a group only as part of a partition. Every other node is in exactly
    /// one.
    std::optional<int> localNode;
    QList<MapGroup> groups;
    /// The pairs of nodes whose latest probe succeeded.
    QList<MapLink> links;
    /// The links that the findings name.
    QList<MapLink> brokenLinks;
    std::optional<MapPartition> partition;
    /// True while the connection is lost.
    bool isStale = false;
    /// Number of nodes that are not in `nodes` because they died or left long ago.
    int omittedCount = 0;

    bool hasUngroupedLocalNode() const;
    /// Linear in the number of nodes.
    std::optional<int> find(const NodeName& name) const;
    bool operator==(const MapSnapshot&) const = default;
};

/// `status` may be null. An empty `groupTag` gives one group. A partition replaces the groups.
/// A former local node appears only if it has sent or received a copy of `message`.
MapSnapshot takeMapSnapshot(const NodeTableModel& nodes, const ConnectivityModel& connectivity,
                            const diagnosis::ClusterStatusRef& status, const std::string& groupTag,
                            base::WallTime now, const events::MessageRef& message = nullptr);

/// Returns a bounded, sorted list of the tag keys of the peers.
std::vector<std::string> listGroupTags(const NodeStore& store);
/// Returns a location key, such as "zone", that has several values, or an empty string. Other tags
/// can change while a node runs, which would rearrange the map.
std::string findDefaultGroupTag(const NodeStore& store);

}  // namespace swimscope::gui
