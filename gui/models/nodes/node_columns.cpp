#include "gui/models/nodes/node_columns.h"

#include <QCoreApplication>
#include <algorithm>
#include <array>
#include <cstdlib>

#include "engine/monitor/diagnosis/status/formatting.h"
#include "gui/models/common/engine_text.h"
#include "gui/models/common/node_label.h"
#include "gui/models/common/saturating.h"
#include "gui/models/common/text_format.h"
#include "gui/models/filter/filter.h"
#include "gui/models/nodes/node_order.h"
#include "gui/models/nodes/node_store.h"
#include "gui/models/nodes/node_text.h"

namespace swimscope::gui {
namespace {

using Node = NodeRecord;
using Model = NodeTableModel;

struct NodeColumns {
    Q_DECLARE_TR_FUNCTIONS(NodeColumns)
};

QString rttText(const Node& node, base::WallTime) {
    if (node.isRttOld && node.currentRtt() && node.state() == MemberState::Alive) {
        return NodeColumns::tr("%1 (old)", "round-trip time")
            .arg(TextFormat::rtt(node.currentRtt()));
    }
    const QString text = displayedRttText(node);
    return text.isEmpty() ? TextFormat::placeholder() : text;
}

QString rttToolTip(const Node& node, base::WallTime now) {
    if (node.rtt.empty()) {
        return NodeColumns::tr("No RTT samples yet");
    }
    const RttSummary summary = summarizeRtt(node.rtt);
    const QString age = TextFormat::duration(timeBetween(node.rtt.back().at, now));
    return NodeColumns::tr("Min %1, median %2, peak %3\nSamples: %4 (latest %5 ago)")
        .arg(TextFormat::rtt(summary.min), TextFormat::rtt(summary.median),
             TextFormat::rtt(summary.peak),
             TextFormat::number(static_cast<qint64>(summary.samples)), age);
}

RttSummary summarizeTrend(const Node& node) {
    const std::span<const RttSample> samples = trendSamples(node);
    return summarizeRtt({samples.begin(), samples.end()});
}

QString trendText(const Node& node, base::WallTime) {
    const RttSummary summary = summarizeTrend(node);
    if (!summary.peak) {
        return {};
    }
    return QStringLiteral("%1–%2").arg(TextFormat::rtt(summary.min), TextFormat::rtt(summary.peak));
}

QString lossText(const Node& node, base::WallTime) {
    return TextFormat::percent(displayedLoss(node));
}

QString agreementText(const Node& node, base::WallTime) {
    if (node.status.isOnlyInHistory()) {
        return NodeColumns::tr("history", "source of a node's state");
    }
    if (node.status.reapedSince()) {
        return NodeColumns::tr("unlisted", "no member list has the node");
    }
    if (node.observerCount() > 0) {
        return NodeColumns::tr("%1/%2", "agreeing nodes / responding nodes")
            .arg(TextFormat::number(node.agreeingCount()),
                 TextFormat::number(node.observerCount()));
    }
    return TextFormat::placeholder();
}

QString agreementToolTip(const Node& node, base::WallTime) {
    if (node.observerCount() == 0 || node.status.reapedSince()) {
        return NodeColumns::tr("No responding node reports a state for this node");
    }
    return NodeColumns::tr("Reported as %3 by %1 of %2 nodes")
        .arg(TextFormat::number(node.agreeingCount()), TextFormat::number(node.observerCount()),
             TextFormat::stateLabel(toMemberState(toNodeState(node.verdict().verdict))));
}

QString suspectedByToolTip(const Node& node, base::WallTime) {
    QStringList lines;
    for (const Suspecter& suspecter : node.suspectedBy) {
        lines << describeSuspecter(suspecter);
    }
    const auto unnamed = node.suspecterCount - static_cast<int>(lines.size());
    if (unnamed > 0) {
        lines << NodeColumns::tr("and %n more", nullptr, unnamed);
    }
    return lines.isEmpty() ? NodeColumns::tr("Not suspected by any node")
                           : lines.join(QLatin1Char('\n'));
}

QString lastSeenText(const Node& node, base::WallTime now) {
    if (node.lastSeen) {
        return TextFormat::duration(timeBetween(*node.lastSeen, now), base::DurationStyle::OneUnit);
    }
    return TextFormat::placeholder();
}

QString lastSeenToolTip(const Node& node, base::WallTime) {
    if (node.lastSeen) {
        return NodeColumns::tr("Last seen: %1").arg(TextFormat::dateAndTime(*node.lastSeen));
    }
    return NodeColumns::tr("No direct response from this node yet");
}

/// Formats the time that the node has spent in its state. If the state may have begun earlier, the
/// text starts with ">", which fits the narrow column. The tool tip explains the sign.
QString ageText(const Node& node, base::WallTime now) {
    return (node.status.isStartTimeEstimated() ? QStringLiteral("> ") : QString()) +
           TextFormat::duration(timeBetween(node.since, now));
}

QString ageToolTip(const Node& node, base::WallTime) {
    const QString since = TextFormat::dateAndTime(node.since);
    if (node.status.isStartTimeEstimated()) {
        return NodeColumns::tr(
                   "The node was already in this state when Swimscope first observed it (%1)")
            .arg(since);
    }
    return NodeColumns::tr("Since %1").arg(since);
}

int flapCount(const Node& node) {
    return static_cast<int>(node.status.flapCount());
}

bool isProductNode(const Node& node) {
    return node.status.role()->isAgent;
}

bool hasSegment(const Node& node) {
    return isProductNode(node) && !node.status.role()->segment.empty();
}

/// Returns a field as a command such as `consul members` would show it, or an empty string if the
/// node's metadata lacks the field.
template <std::string app_protocols::MemberRole::* Part>
QString roleText(const Node& node, base::WallTime) {
    return TextFormat::escapeForDisplay((*node.status.role()).*Part);
}

QString makeEqualsTerm(const char* field, const QString& value) {
    return makeFilterTerm(QLatin1String(field), QStringLiteral(":"), value);
}

/// Builds the filter term for a product-specific column, such as Type or Datacenter. The column's
/// value is derived from the node's tags, so the term searches all tags for that value.
template <std::string app_protocols::MemberRole::* Part>
QString makeRoleFilterTerm(const Node& node, base::WallTime now) {
    return makeFilterTerm(QStringLiteral("tags"), QStringLiteral("~"), roleText<Part>(node, now));
}

/// Sets NodeColumn::column. Fails to compile if an entry is not at the position that it names.
template <std::size_t Count>
consteval std::array<NodeColumn, Count> numberColumns(std::array<NodeColumn, Count> columns) {
    int position = 0;
    for (NodeColumn& entry : columns) {
        if (entry.column >= 0 && entry.column != position) {
            std::abort();
        }
        entry.column = position++;
    }
    return columns;
}

constexpr auto kColumns = numberColumns(std::to_array<NodeColumn>({
    {.column = Model::StateColumn,
     .title = [] { return NodeColumns::tr("State"); },
     .changeFlag = NodeStore::State,
     .text = [](const Node& node, base::WallTime) { return stateText(node); },
     .toolTip = &accessibleSummary,
     .accessibleText = &accessibleSummary,
     .sortKey = [](const Node& node) -> double { return stateRank(node.state()); },
     .field = "state",
     .fieldType = FilterField::Keyword,
     .filter =
         [](const Node& node, base::WallTime) {
             return makeEqualsTerm("state", QLatin1String(memberStateName(node.state())));
         }},
    {.column = Model::Name,
     .title = [] { return NodeColumns::tr("Name"); },
     .text = [](const Node& node, base::WallTime) { return node.name().escaped(); },
     .toolTip =
         [](const Node& node, base::WallTime) {
             const QString name = node.name().escaped();
             if (node.isLocal) {
                 return QString(name + u'\n' + NodeColumns::tr("Local node"));
             }
             // The table may omit the domain, or show the address instead.
             const bool mayDiffer =
                 name.contains(u'.') || isLabeledByAddress(node.name(), node.status.address());
             return mayDiffer ? name : QString();
         },
     .field = "name"},
    {.column = Model::Address,
     .title = [] { return NodeColumns::tr("Address"); },
     .changeFlag = NodeStore::Address,
     .text = [](const Node& node, base::WallTime) { return node.addressText(); },
     .field = "address"},
    {.column = Model::Rtt,
     .title = [] { return NodeColumns::tr("RTT"); },
     .headerToolTip = [] { return NodeColumns::tr("Round-trip time of Swimscope's pings"); },
     .isMeasured = true,
     .isNumber = true,
     .isTimeDependent = true,
     .text = &rttText,
     .toolTip = &rttToolTip,
     .number =
         [](const Node& node, base::WallTime) {
             const std::optional<base::Duration> rtt = displayedRtt(node);
             return rtt ? std::optional(base::toMilliseconds(*rtt)) : std::nullopt;
         },
     .field = "rtt"},
    {.column = Model::RttTrend,
     .title = [] { return NodeColumns::tr("Trend"); },
     .headerToolTip = [] { return NodeColumns::tr("Recent round-trip times"); },
     .isMeasured = true,
     .isTimeDependent = true,
     .text = &trendText,
     .toolTip = &rttToolTip,
     .sortKey =
         [](const Node& node) {
             return base::toMilliseconds(summarizeTrend(node).peak.value_or(base::Duration::max()));
         }},
    {.column = Model::Loss,
     .title = [] { return NodeColumns::tr("Loss %"); },
     .headerToolTip =
         [] {
             return NodeColumns::tr(
                 "Percentage of Swimscope's recent pings that were not acknowledged");
         },
     .isMeasured = true,
     .isNumber = true,
     .isTimeDependent = true,
     .visibility = NodeColumn::Hidden,
     .text = &lossText,
     .toolTip = &rttToolTip,
     .number = [](const Node& node, base::WallTime) { return displayedLoss(node); },
     .field = "loss"},
    {.column = Model::Pod,
     .title = [] { return NodeColumns::tr("Pod"); },
     .isMeasured = true,
     .hasData =
         [](const Node& node) { return !node.pod.isEmpty() && node.pod != node.name().escaped(); },
     .exportName = "pod",
     .text = [](const Node& node, base::WallTime) { return node.pod; },
     .field = "pod"},
    {.column = Model::Type,
     .title = [] { return NodeColumns::tr("Type"); },
     .headerToolTip = [] { return NodeColumns::tr("Server or client, based on the node's tags"); },
     .hasData = &isProductNode,
     .exportName = "role",
     .text = &roleText<&app_protocols::MemberRole::role>,
     .filter = &makeRoleFilterTerm<&app_protocols::MemberRole::role>},
    {.column = Model::Build,
     .title = [] { return NodeColumns::tr("Build"); },
     .headerToolTip = [] { return NodeColumns::tr("Product version"); },
     .hasData = &isProductNode,
     .exportName = "version",
     .text = &roleText<&app_protocols::MemberRole::version>,
     .filter = &makeRoleFilterTerm<&app_protocols::MemberRole::version>},
    {.column = Model::Datacenter,
     .title = [] { return NodeColumns::tr("DC", "short for datacenter"); },
     .headerToolTip = [] { return NodeColumns::tr("Datacenter"); },
     .hasData = &isProductNode,
     .exportName = "datacenter",
     .text = &roleText<&app_protocols::MemberRole::datacenter>,
     .filter = &makeRoleFilterTerm<&app_protocols::MemberRole::datacenter>},
    {.column = Model::Segment,
     .title = [] { return NodeColumns::tr("Segment"); },
     .hasData = &hasSegment,
     .exportName = "segment",
     .text = &roleText<&app_protocols::MemberRole::segment>,
     .filter = &makeRoleFilterTerm<&app_protocols::MemberRole::segment>},
    {.column = Model::Agreement,
     .title = [] { return NodeColumns::tr("Agreement"); },
     .headerToolTip =
         [] {
             return NodeColumns::tr(
                 "How many of the responding nodes report the state shown in the State column");
         },
     .isMeasured = true,
     .isNumber = true,
     .changeFlag = NodeStore::Agreement,
     .visibility = NodeColumn::Hidden,
     .text = &agreementText,
     .toolTip = &agreementToolTip,
     .accessibleText = &agreementToolTip,
     .number = [](const Node& node, base::WallTime) { return node.agreementPercent(); },
     .field = "agree",
     .fieldType = FilterField::Percentage,
     .filter =
         [](const Node& node, base::WallTime) {
             return makeEqualsTerm("agree", node.hasDisagreement() ? QStringLiteral("partial")
                                                                   : QStringLiteral("all"));
         }},
    {.column = Model::SuspectedBy,
     .title = [] { return NodeColumns::tr("Suspected by"); },
     .headerToolTip =
         [] {
             return NodeColumns::tr(
                 "Nodes that suspect this node or have declared it dead (firsthand reports are "
                 "listed first)");
         },
     .isFreeText = true,
     .changeFlag = NodeStore::Suspicion,
     .visibility = NodeColumn::Hidden,
     .text = [](const Node& node, base::WallTime) { return suspectedByText(node); },
     .toolTip = &suspectedByToolTip,
     .sortKey = [](const Node& node) -> double { return -node.suspecterCount; },
     .field = "suspectedby",
     .filter =
         [](const Node& node, base::WallTime) {
             return makeEqualsTerm("suspectedby", escapeOrEmpty(firstNode(node.suspecterNames())));
         }},
    {.column = Model::TimeInState,
     .title = [] { return NodeColumns::tr("Time in state"); },
     .headerToolTip = [] { return NodeColumns::tr("Time since the last state change"); },
     .isNumber = true,
     .isTimeDependent = true,
     .visibility = NodeColumn::Hidden,
     .text = &ageText,
     .toolTip = &ageToolTip,
     .sortKey =
         [](const Node& node) { return -base::toMilliseconds(node.since.time_since_epoch()); }},
    {.column = Model::LastSeen,
     .title =
         [] {
             return NodeColumns::tr("Last seen",
                                    "time since the node last responded; narrow column header");
         },
     .headerToolTip =
         [] {
             return NodeColumns::tr(
                 "Time since the node last responded to a ping, poll or reverse probe");
         },
     .isMeasured = true,
     .isNumber = true,
     .isTimeDependent = true,
     .visibility = NodeColumn::Hidden,
     .text = &lastSeenText,
     .toolTip = &lastSeenToolTip,
     .number = [](const Node& node, base::WallTime now) -> std::optional<double> {
         if (!node.lastSeen) {
             return std::nullopt;
         }
         return base::toMilliseconds(timeBetween(*node.lastSeen, now));
     },
     .field = "lastseen",
     .fieldType = FilterField::Duration},
    {.column = Model::Flaps,
     .title = [] { return NodeColumns::tr("Flaps"); },
     .headerToolTip =
         [] {
             return NodeColumns::tr(
                 "Number of times the node has recovered from the suspect or dead state in this "
                 "session");
         },
     .isMeasured = true,
     .isNumber = true,
     .visibility = NodeColumn::Hidden,
     .text = [](const Node& node, base::WallTime) { return TextFormat::number(flapCount(node)); },
     .number = [](const Node& node,
                  base::WallTime) { return std::optional<double>(flapCount(node)); },
     .sortKey = [](const Node& node) -> double { return -flapCount(node); },
     .field = "flaps"},
    {.column = Model::Incarnation,
     .title = [] { return NodeColumns::tr("Inc.", "short for incarnation"); },
     .headerToolTip =
         [] {
             return NodeColumns::tr(
                 "Incarnation number, incremented when the node refutes a suspicion or updates its "
                 "metadata");
         },
     .isNumber = true,
     .changeFlag = NodeStore::Incarnation,
     .visibility = NodeColumn::Hidden,
     .text =
         [](const Node& node, base::WallTime) {
             // The incarnation is unknown until a member list has the node.
             return node.status.incarnation() == 0 ? QString()
                                                   : TextFormat::number(node.status.incarnation());
         },
     .number = [](const Node& node,
                  base::WallTime) { return std::optional<double>(node.status.incarnation()); },
     .field = "inc",
     .filter =
         [](const Node& node, base::WallTime) {
             return makeEqualsTerm("inc", QString::number(node.status.incarnation()));
         }},
    {.column = Model::Tags,
     .title = [] { return NodeColumns::tr("Metadata"); },
     .headerToolTip =
         [] { return NodeColumns::tr("Tags, or raw metadata if the node has no tags"); },
     .isFreeText = true,
     .changeFlag = NodeStore::Metadata,
     .hasData = [](const Node& node) { return node.tags.empty() && !tagsText(node).isEmpty(); },
     .text = [](const Node& node, base::WallTime) { return tagsText(node); },
     .toolTip =
         [](const Node& node, base::WallTime) {
             return tagsText(node).replace(QLatin1Char(' '), QLatin1Char('\n'));
         },
     .field = "tags"},
    {.title = [] { return QStringLiteral("Raft"); },
     .headerToolTip =
         [] {
             return NodeColumns::tr(
                 "Raft role according to the HTTP API. Peers include non-voters.");
         },
     .isMeasured = true,
     .hasData = [](const Node& node) { return node.raftRole != diagnosis::RaftRole::None; },
     .text =
         [](const Node& node, base::WallTime) {
             return translatePhrase(node.raftRole ? diagnosis::formatRaftRole(*node.raftRole)
                                                  : base::phrase("unknown"));
         },
     .sortKey = [](const Node& node) -> double {
         return -static_cast<int>(node.raftRole.value_or(diagnosis::RaftRole::Peer));
     },
     .field = "raft"},
    // Add new columns here. See "Adding a node table column" in docs/CONTRIBUTING.md.
}));

int columnAlignment(const NodeColumn& column) {
    return static_cast<int>(
        ((column.isNumber ? Qt::AlignRight : Qt::AlignLeft) | Qt::AlignVCenter).toInt());
}

}  // namespace

const int NodeTableModel::ColumnCount = static_cast<int>(kColumns.size());

std::span<const RttSample> trendSamples(const NodeRecord& record) {
    constexpr std::size_t kMaxSamples = 30;
    if (!displayedRtt(record)) {
        return {};
    }
    return std::span(record.rtt).last(std::min(record.rtt.size(), kMaxSamples));
}

std::span<const NodeColumn> nodeColumns() {
    return kColumns;
}

const NodeColumn& nodeColumn(int column) {
    return kColumns.at(static_cast<std::size_t>(column));
}

QVariant nodeCellData(const NodeRecord& record, int column, int role, base::WallTime now) {
    const NodeColumn& spec = nodeColumn(column);
    const auto textOrDefault = [&](NodeColumn::Text text) {
        return (text != nullptr ? text : spec.text)(record, now);
    };
    switch (role) {
        case Qt::DisplayRole:
            return spec.text(record, now);
        case Qt::ToolTipRole:
            return TextFormat::toolTip(textOrDefault(spec.toolTip));
        case Qt::AccessibleTextRole:
            return textOrDefault(spec.accessibleText);
        case Qt::TextAlignmentRole:
            return columnAlignment(spec);
        case NodeTableModel::StateRole:
            return static_cast<int>(record.state());
        case NodeTableModel::NodeNameRole:
            return QVariant::fromValue(record.name());
        default:
            return {};
    }
}

QVariant nodeHeaderData(int column, int role) {
    const NodeColumn& spec = nodeColumn(column);
    switch (role) {
        case Qt::DisplayRole:
            return spec.title();
        case Qt::ToolTipRole:
            return (spec.headerToolTip != nullptr ? spec.headerToolTip : spec.title)();
        case Qt::TextAlignmentRole:
            return columnAlignment(spec);
        default:
            return {};
    }
}

QVariant tagCellData(const NodeRecord& record, const QString& key, int role) {
    switch (role) {
        case Qt::DisplayRole:
        case Qt::AccessibleTextRole:
            return tagValueText(record, key);
        case Qt::ToolTipRole:
            return TextFormat::toolTip(tagValueText(record, key));
        default:
            return nodeCellData(record, Model::Tags, role, /*now=*/{});
    }
}

QVariant tagHeaderData(const QString& key, int role) {
    switch (role) {
        case Qt::DisplayRole:
            return key;
        case Qt::ToolTipRole:
            return TextFormat::toolTip(NodeColumns::tr("Tag or metadata field “%1”").arg(key));
        default:
            return nodeHeaderData(Model::Tags, role);
    }
}

}  // namespace swimscope::gui
