#include "gui/models/export/node_export.h"

#include "engine/apps/app_protocol.h"
#include "gui/models/common/text_format.h"
#include "gui/models/nodes/node_table_model.h"
#include "gui/models/nodes/node_text.h"

namespace swimscope::gui {

namespace {

/// The fields of a node that are cheap to copy, even for tens of thousands of nodes. Derived values
/// are computed on the thread that writes the table.
struct ExportNode {
    QString name;
    QString address;
    diagnosis::NodeVerdict verdict;
    qint64 since = 0;
    bool sinceIsUpperBound = false;
    std::optional<diagnosis::MemberStatus> memberStatus;
    QStringList suspectedBy;
    std::optional<double> rtt;
    std::optional<double> loss;
    std::optional<qint64> lastSeen;
    std::optional<qint64> reapedAt;
    std::uint32_t incarnation = 0;
    QString status;
    base::Bytes meta;
    /// Parsed from `meta` when the row is written.
    apps::Tags tags = {};
};

using NodeField = ExportField<ExportNode>;

ExportNode makeExportNode(const NodeRecord& node) {
    return {node.name,
            node.address,
            node.verdict,
            node.since,
            node.sinceIsUpperBound,
            node.memberStatus,
            node.suspecterNames(),
            displayedRtt(node),
            displayedLoss(node),
            node.lastSeen,
            node.reapedAt,
            node.incarnation,
            node.serfStatus,
            node.meta};
}

/// Creates a field for an observer count. The cell is empty if no observer has responded.
NodeField countField(const char* name, std::uint32_t diagnosis::NodeEvaluation::*count) {
    return {name, [count](const ExportNode& node) {
                return node.memberStatus && node.memberStatus->voters() > 0
                           ? QVariant((*node.memberStatus->evaluation()).*count)
                           : QVariant();
            }};
}

/// Creates a field for a value that appears in the product's own member listing, such as `consul
/// members`.
NodeField roleField(const char* name, std::string apps::MemberRole::*part) {
    return {name, [part](const ExportNode& node) {
                return node.memberStatus
                           ? exportText(TextFormat::text((*node.memberStatus->role()).*part))
                           : QVariant();
            }};
}

QVariant exportTags(const apps::Tags& tags) {
    QVariantMap plain;
    for (const auto& [key, value] : tags) {
        plain.insert(TextFormat::text(key), TextFormat::text(value));
    }
    return plain.isEmpty() ? QVariant() : plain;
}

/// Returns the node's metadata unless it consists of tags.
base::BytesView nonTagMetadata(const ExportNode& node) {
    return node.tags.empty() ? apps::displayableMeta(node.meta) : base::BytesView();
}

std::vector<NodeField> nodeFields() {
    return {
        {"node", [](const ExportNode& n) { return n.name; }},
        {"address", [](const ExportNode& n) { return exportText(n.address); }},
        {"verdict", [](const ExportNode& n) { return memberStateName(toMemberState(n.verdict)); }},
        {"state", [](const ExportNode& n) { return verdictName(n.verdict.verdict); }},
        {"indirect", [](const ExportNode& n) { return n.verdict.indirect; }},
        {"since", [](const ExportNode& n) { return exportTime(n.since); }},
        {"sinceBefore", [](const ExportNode& n) { return n.sinceIsUpperBound; }},
        countField("agree", &diagnosis::NodeEvaluation::agreeing),
        countField("observers", &diagnosis::NodeEvaluation::voters),
        {"suspectedBy", [](const ExportNode& n) { return n.suspectedBy; }},
        {"rttMs", [](const ExportNode& n) { return exportNumber(n.rtt); }},
        {"lossPercent", [](const ExportNode& n) { return exportNumber(n.loss); }},
        {"lastSeen", [](const ExportNode& n) { return exportTime(n.lastSeen.value_or(0)); }},
        {"reapedAt", [](const ExportNode& n) { return exportTime(n.reapedAt.value_or(0)); }},
        {"flaps",
         [](const ExportNode& n) {
             return n.memberStatus ? QVariant(n.memberStatus->flaps()) : QVariant();
         }},
        {"incarnation", [](const ExportNode& n) { return n.incarnation; }},
        {"status", [](const ExportNode& n) { return exportText(n.status); }},
        roleField("product", &apps::MemberRole::product),
        roleField("role", &apps::MemberRole::role),
        roleField("version", &apps::MemberRole::version),
        roleField("datacenter", &apps::MemberRole::datacenter),
        roleField("segment", &apps::MemberRole::segment),
        {"tags", [](const ExportNode& n) { return exportTags(n.tags); }},
        {"ring",
         [](const ExportNode& n) {
             return n.memberStatus ? exportTags(n.memberStatus->ring()) : QVariant();
         }},
        {"meta", [](const ExportNode& n) { return exportPrintable(nonTagMetadata(n)); }},
        {"metaHex", [](const ExportNode& n) { return exportHex(nonTagMetadata(n)); }},
    };
}

}  // namespace

ExportTable exportNodes(const NodeTableModel& model, const QList<int>& rows) {
    auto nodes = std::make_shared<std::vector<ExportNode>>();
    nodes->reserve(static_cast<std::size_t>(rows.size()));
    for (const int row : rows) {
        const QVariant record = model.index(row, 0).data(NodeTableModel::RecordRole);
        nodes->push_back(makeExportNode(*static_cast<const NodeRecord*>(record.value<void*>())));
    }
    return makeExportTable(QStringLiteral("nodes"), nodeFields(), rows.size(),
                           [nodes](qsizetype at) {
                               ExportNode node = (*nodes)[static_cast<std::size_t>(at)];
                               node.tags = apps::readTags(node.meta);
                               return node;
                           });
}

}  // namespace swimscope::gui
