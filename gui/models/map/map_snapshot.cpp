#include "gui/models/map/map_snapshot.h"

#include <algorithm>
#include <map>
#include <set>
#include <string_view>

#include "engine/monitor/diagnosis/status/cluster_status.h"
#include "gui/models/common/node_label.h"
#include "gui/models/common/saturating.h"
#include "gui/models/common/text_format.h"
#include "gui/models/connectivity/connectivity_model.h"
#include "gui/models/map/partition_sides.h"
#include "gui/models/map/short_names.h"
#include "gui/models/nodes/node_order.h"
#include "gui/models/nodes/node_table_model.h"
#include "gui/models/nodes/node_text.h"

namespace swimscope::gui {
namespace {

constexpr std::size_t kMaxGroupTags = 30;

std::string_view readGroupTag(const NodeRecord& record, const std::string& key) {
    const auto tag = record.tags.find(key);
    return key.empty() || tag == record.tags.end() ? std::string_view() : tag->second;
}

std::optional<MapTimer> readSuspicionTimer(const NodeRecord& record, base::WallTime now) {
    if (record.state() != MemberState::Suspect || record.suspicionDeadline.value_or(now) <= now) {
        return std::nullopt;
    }
    const base::Duration remaining = timeBetween(now, *record.suspicionDeadline);
    const base::Duration total =
        timeBetween(std::min(record.since, now), *record.suspicionDeadline);
    return MapTimer{std::chrono::ceil<std::chrono::seconds>(remaining),
                    base::toSeconds(remaining) / base::toSeconds(total)};
}

void addLabelFields(MapNode& node, const NodeRecord& record, base::WallTime now) {
    constexpr std::size_t kMinPings = 3;
    if (node.state != MemberState::Alive || record.isLeaving()) {
        node.stateText = stateText(record);
    }
    node.rttText = displayedRttText(record);
    node.losesPings = !node.hasEnded() && record.rtt.size() >= kMinPings && !record.currentRtt();
    node.timer = readSuspicionTimer(record, now);
}

bool isDepartedLocalNode(const NodeRecord* record) {
    // A replay or a later session has not seen the change of the mode.
    const bool isDepartedMonitor =
        record->state() == MemberState::Left && record->status.isVisitor();
    const bool hasDeparted = isDepartedMonitor || (record->isDeadOrLeft() && record->wasLocal);
    return hasDeparted && !record->isLocal;
}

bool hasTransmission(const events::MessageRef& message, std::string_view node) {
    return message &&
           std::ranges::any_of(message->transmissions, [node](const events::Transmission& copy) {
               return copy.from == node || copy.to == node;
           });
}

class MapSnapshotBuilder {
public:
    MapSnapshotBuilder(const NodeTableModel& model, const std::string& groupTag,
                       const events::MessageRef& message)
        : m_model(model), m_groupTag(groupTag), m_message(message), m_records(model.totalCount()) {
        const NodeStore& store = model.store();
        for (int i = 0; i < store.size(); ++i) {
            m_records[store.nameRanks()[static_cast<std::size_t>(i)]] = &store.at(i);
        }
        m_records.removeIf([&message](const NodeRecord* record) {
            return isDepartedLocalNode(record) && !hasTransmission(message, record->status.name());
        });
    }

    MapSnapshot build(const ConnectivityModel& connectivity,
                      const diagnosis::ClusterStatusRef& status, base::WallTime now) {
        m_map.isStale = m_model.connectionLostSince().has_value();
        const diagnosis::Finding* finding = status ? findPartitionFinding(*status) : nullptr;
        if (finding != nullptr) {
            m_sides = findPartitionSides(*status);
        }
        omitFormerNodes(now);
        addNodes(now);
        if (finding != nullptr) {
            groupByPartition(connectivity.listTestedLinks(),
                             m_model.store().toWallTime(finding->since));
        }
        if (!m_map.partition) {
            groupByTag();
        }
        if (canHaveLabels()) {
            addShortNames();
            addLinks(connectivity.listTestedLinks());
        }
        if (status && canHaveLabels()) {
            addBrokenLinks(*status);
        }
        return m_map;
    }

private:
    bool canHaveLabels() const { return m_records.size() <= kMaxLabeledMapNodes; }
    bool isFiltered() const { return m_model.rowCount() < m_model.totalCount(); }

    bool isFormerNode(const NodeRecord* record, base::WallTime now) const {
        if (!record->isDeadOrLeft() || record->isLocal || m_sides.contains(record->name())) {
            return false;
        }
        // Serf lists the nodes that ended before the session for a day.
        const bool endedEarlier =
            record->isListedOnlyByApp() && record->status.isStartTimeEstimated();
        return (endedEarlier || record->isLongGone(now)) &&
               !hasTransmission(m_message, record->status.name());
    }

    /// Keeps the former nodes that match a filter, and a few of those that a finding names.
    void omitFormerNodes(base::WallTime now) {
        constexpr qsizetype kMinKept = 3;
        QList<const NodeRecord*> former = m_records;
        former.removeIf([&](const NodeRecord* record) { return !isFormerNode(record, now); });
        std::ranges::stable_sort(former, std::greater(), &NodeRecord::since);
        qsizetype room = std::max(
            kMinKept,
            (m_records.size() - std::ranges::count_if(m_records, &NodeRecord::isDeadOrLeft)) / 2);
        std::set<const NodeRecord*> omitted;
        for (const NodeRecord* record : former) {
            if (room > 0 && record->findingSeverity != diagnosis::Severity::Info) {
                --room;
            } else if (!isFiltered() || m_model.findRow(record->name()) < 0) {
                omitted.insert(record);
            }
        }
        m_records.removeIf(
            [&omitted](const NodeRecord* record) { return omitted.contains(record); });
        m_map.omittedCount = static_cast<int>(omitted.size());
    }

    void addNodes(base::WallTime now) {
        m_map.nodes.reserve(m_records.size());
        for (int i = 0; i < m_records.size(); ++i) {
            const NodeRecord& record = *m_records[i];
            MapNode node{record.name(), record.state(), record.findingSeverity};
            node.isFilteredOut = isFiltered() && m_model.findRow(node.name) < 0;
            if (canHaveLabels()) {
                addLabelFields(node, record, now);
            }
            if (canHaveLabels() || node.isUnhealthy()) {
                node.shortName =
                    labelNode(node.name, record.status.address(), m_model.store().domain());
                node.injectedFault = m_model.injectedFault(node.name);
            }
            if (record.isLocal && !m_map.localNode) {
                m_map.localNode = i;
            } else {
                m_peers << i;
            }
            m_map.nodes << std::move(node);
        }
    }

    void addShortNames() {
        // Swimscope's nodes do not follow the cluster's naming scheme.
        QList<int> nodes = m_peers;
        nodes.removeIf([this](int node) { return m_records[node]->status.isVisitor(); });
        QStringList names;
        for (const int node : nodes) {
            names << m_map.nodes[node].label();
        }
        names = shortenNodeNames(names);
        for (int i = 0; i < nodes.size(); ++i) {
            m_map.nodes[nodes[i]].shortName = names[i];
        }
    }

    std::map<std::string_view, QList<int>> splitByTag(const QList<int>& nodes) const {
        std::map<std::string_view, QList<int>> byValue;
        for (const int node : nodes) {
            byValue[readGroupTag(*m_records[node], m_groupTag)] << node;
        }
        return byValue;
    }

    void groupByTag() {
        auto byValue = splitByTag(m_peers);
        const auto untagged = byValue.extract(std::string_view());
        for (const auto& [value, nodes] : byValue) {
            m_map.groups << MapGroup{TextFormat::escapeName(value), nodes};
        }
        std::ranges::sort(m_map.groups, [](const MapGroup& a, const MapGroup& b) {
            return compareNatural(a.title, b.title) < 0;
        });
        if (untagged) {
            const QString title = MapText::tr("no %1").arg(TextFormat::escapeName(m_groupTag));
            m_map.groups << MapGroup{byValue.empty() ? QString() : title, untagged.mapped()};
        }
    }

    void groupByPartition(const std::vector<TestedLink>& links, base::WallTime since) {
        std::map<int, QList<int>> bySide;
        QList<int> others;
        for (const int node : m_peers) {
            const auto side = m_sides.constFind(m_map.nodes[node].name);
            QList<int>& group = side == m_sides.constEnd() ? others : bySide[*side];
            group << node;
        }
        if (bySide.size() < 2) {
            m_sides.clear();
            return;
        }
        // All sides are named in the same way, by their tag values or else by numbers.
        const bool followsTag = std::ranges::all_of(
            bySide, [this](const auto& entry) { return isTagGroup(entry.second); });
        for (const auto& [side, nodes] : bySide) {
            const QString title =
                followsTag ? TextFormat::escapeName(readGroupTag(*m_records[nodes[0]], m_groupTag))
                           : MapText::tr("Group %1").arg(side + 1);
            m_map.groups << MapGroup{title, nodes};
            if (m_map.localNode && m_sides.value(m_map.nodes[*m_map.localNode].name, -1) == side) {
                m_map.groups.last().nodes.prepend(*m_map.localNode);
            }
        }
        m_map.partition = countCrossingLinks(links, since);
        if (!others.isEmpty()) {
            m_map.groups << MapGroup{MapText::tr("Other nodes"), others};
        }
    }

    /// Returns true if exactly `nodes` have one value of the tag.
    bool isTagGroup(const QList<int>& nodes) const {
        const std::string_view value = readGroupTag(*m_records[nodes[0]], m_groupTag);
        return !value.empty() && splitByTag(m_peers).at(value) == nodes;
    }

    bool crossesPartition(const NodeName& from, const NodeName& to) const {
        return m_sides.contains(from) && m_sides.contains(to) && m_sides[from] != m_sides[to];
    }

    MapPartition countCrossingLinks(const std::vector<TestedLink>& links,
                                    base::WallTime since) const {
        MapPartition partition{static_cast<int>(m_map.groups.size())};
        for (const TestedLink& link : links) {
            const bool isOutdated = !link.isBroken && link.at < since;
            if (!isOutdated && crossesPartition(link.from, link.to)) {
                ++partition.testedLinks;
                partition.brokenLinks += link.isBroken ? 1 : 0;
            }
        }
        return partition;
    }

    void addLink(std::optional<int> from, std::optional<int> to) {
        if (!from || !to || m_map.isStale) {
            return;
        }
        const MapNode& source = m_map.nodes[*from];
        const MapNode& target = m_map.nodes[*to];
        if (!source.hasEnded() && !target.hasEnded() &&
            !crossesPartition(source.name, target.name)) {
            m_map.links << MapLink{std::min(*from, *to), std::max(*from, *to)};
        }
    }

    void addLinks(const std::vector<TestedLink>& tested) {
        for (const TestedLink& link : tested) {
            if (!link.isBroken) {
                addLink(m_map.find(link.from), m_map.find(link.to));
            }
        }
        for (const int node : m_peers) {
            if (!m_map.nodes[node].rttText.isEmpty()) {
                addLink(m_map.localNode, node);
            }
        }
        // A repeated measurement must give an equal snapshot.
        const std::set<MapLink> sorted(m_map.links.begin(), m_map.links.end());
        m_map.links = QList<MapLink>(sorted.begin(), sorted.end());
    }

    void addBrokenLinks(const diagnosis::ClusterStatus& status) {
        for (const diagnosis::Finding& finding : status.findings) {
            for (const diagnosis::BrokenLink& link : finding.links) {
                const std::optional<int> from = m_map.find(NodeName(link.from));
                const std::optional<int> to = m_map.find(NodeName(link.to));
                if (from && to && from != to) {
                    m_map.brokenLinks << MapLink{*from, *to, link.isOneWay};
                }
            }
        }
    }

    const NodeTableModel& m_model;
    const std::string& m_groupTag;
    const events::MessageRef& m_message;
    /// In the order of MapSnapshot::nodes.
    QList<const NodeRecord*> m_records;
    QList<int> m_peers;
    QHash<NodeName, int> m_sides;
    MapSnapshot m_map;
};

}  // namespace

bool MapSnapshot::hasUngroupedLocalNode() const {
    return localNode && std::ranges::none_of(groups, [this](const MapGroup& group) {
               return group.nodes.contains(*localNode);
           });
}

std::optional<int> MapSnapshot::find(const NodeName& name) const {
    const int index = findRowOf(nodes, name, &MapNode::name);
    return index < 0 ? std::nullopt : std::optional(index);
}

MapSnapshot takeMapSnapshot(const NodeTableModel& nodes, const ConnectivityModel& connectivity,
                            const diagnosis::ClusterStatusRef& status, const std::string& groupTag,
                            base::WallTime now, const events::MessageRef& message) {
    return MapSnapshotBuilder(nodes, groupTag, message).build(connectivity, status, now);
}

std::vector<std::string> listGroupTags(const NodeStore& store) {
    std::set<std::string> keys;
    for (int i = 0; i < store.size(); ++i) {
        for (const auto& [key, value] : store.at(i).tags) {
            if (!store.at(i).isLocal && !key.empty() && keys.size() < kMaxGroupTags) {
                keys.insert(key);
            }
        }
    }
    return {keys.begin(), keys.end()};
}

std::string findDefaultGroupTag(const NodeStore& store) {
    for (std::string key : {"zone", "az", "rack", "dc", "region"}) {
        std::set<std::string_view> values;
        for (int i = 0; i < store.size(); ++i) {
            const std::string_view value = readGroupTag(store.at(i), key);
            if (!value.empty() && !store.at(i).status.isVisitor()) {
                values.insert(value);
            }
            if (values.size() > 1) {
                return key;
            }
        }
    }
    return {};
}

}  // namespace swimscope::gui
