#include "gui/models/export/node_export.h"

#include "engine/monitor/events/payload_decoder.h"
#include "engine/node/app_protocols/app_protocol.h"
#include "gui/models/common/text_format.h"
#include "gui/models/nodes/node_columns.h"
#include "gui/models/nodes/node_text.h"

namespace swimscope::gui {

namespace {

/// A copy of the node fields needed for export. It contains only fields that are cheap to copy,
/// because there may be tens of thousands of nodes. Derived values are computed later, on the
/// thread that writes the table.
struct NodeExportRow {
    diagnosis::MemberStatus status;
    QString address;
    diagnosis::NodeVerdict verdict;
    base::WallTime since{};
    NodeNames suspectedBy;
    std::optional<base::Duration> rtt;
    std::optional<double> loss;
    std::optional<base::WallTime> lastSeen;
    std::optional<base::WallTime> reapedAt;
    QString serfStatus;
    /// Texts of the columns that have a NodeColumn::exportName.
    QStringList texts;
    /// Parsed from the metadata when the row is written.
    app_protocols::Tags tags = {};
    /// One per added column, or none for a node without a current poll.
    std::vector<FieldCell> stateCells = {};
};

using NodeField = ExportField<NodeExportRow>;

NodeExportRow makeNodeExportRow(const NodeRecord& node, base::WallTime now) {
    QStringList texts;
    for (const NodeColumn& column : nodeColumns()) {
        if (column.exportName != nullptr) {
            texts << column.text(node, now);
        }
    }
    return {node.status,
            node.addressText(),
            node.verdict(),
            node.since,
            node.suspecterNames(),
            displayedRtt(node),
            displayedLoss(node),
            node.lastSeen,
            node.reapedAt,
            node.serfStatusText(),
            texts};
}

/// Creates a field for an observer count. The cell is empty if no observer has responded.
NodeField makeCountField(const char* name, std::uint32_t diagnosis::NodeEvaluation::* count) {
    return {name, [count](const NodeExportRow& node) {
                if (node.status.observerCount() == 0) {
                    return QVariant();
                }
                return QVariant((*node.status.evaluation()).*count);
            }};
}

QVariant makeTagsCell(const app_protocols::Tags& tags) {
    QVariantMap plain;
    for (const auto& [key, value] : tags) {
        plain.insert(TextFormat::escapeForDisplay(key), TextFormat::escapeForDisplay(value));
    }
    return plain.isEmpty() ? QVariant() : plain;
}

/// Returns the node's metadata unless it consists of tags.
base::BytesView nonTagMetadata(const NodeExportRow& node) {
    return node.tags.empty() ? app_protocols::displayableMeta(node.status.identity()->meta())
                             : base::BytesView();
}

std::vector<NodeField> nodeFields() {
    std::vector<NodeField> fields{
        {"node", [](const NodeExportRow& n) { return TextFormat::escapeName(n.status.name()); }},
        {"address", [](const NodeExportRow& n) { return makeTextCell(n.address); }},
        {"verdict", [](const NodeExportRow& n) { return memberStateName(n.verdict.state()); }},
        {"state", [](const NodeExportRow& n) { return verdictName(n.verdict.verdict); }},
        {"indirect", [](const NodeExportRow& n) { return n.verdict.indirect; }},
        {"since", [](const NodeExportRow& n) { return makeTimeCell(n.since); }},
        {"sinceBefore", [](const NodeExportRow& n) { return n.status.isStartTimeEstimated(); }},
        makeCountField("agree", &diagnosis::NodeEvaluation::agreeingObserverCount),
        makeCountField("observers", &diagnosis::NodeEvaluation::observerCount),
        {"suspectedBy", [](const NodeExportRow& n) { return escapeAll(n.suspectedBy); }},
        {"rttMs", [](const NodeExportRow& n) { return makeMillisecondsCell(n.rtt); }},
        {"lossPercent", [](const NodeExportRow& n) { return makeNumberCell(n.loss); }},
        {"lastSeen", [](const NodeExportRow& n) { return makeTimeCell(n.lastSeen); }},
        {"reapedAt", [](const NodeExportRow& n) { return makeTimeCell(n.reapedAt); }},
        {"flaps", [](const NodeExportRow& n) { return n.status.flapCount(); }},
        {"incarnation", [](const NodeExportRow& n) { return n.status.incarnation(); }},
        {"status", [](const NodeExportRow& n) { return makeTextCell(n.serfStatus); }},
        {"product",
         [](const NodeExportRow& n) {
             return makeTextCell(TextFormat::escapeForDisplay(n.status.role()->product));
         }},
    };
    qsizetype at = 0;
    for (const NodeColumn& column : nodeColumns()) {
        if (column.exportName != nullptr) {
            fields.push_back({column.exportName, [i = at++](const NodeExportRow& n) {
                                  return makeTextCell(n.texts[i]);
                              }});
        }
    }
    const std::vector<NodeField> metadata{
        {"tags", [](const NodeExportRow& n) { return makeTagsCell(n.tags); }},
        {"ring", [](const NodeExportRow& n) { return makeTagsCell(n.status.productTags()); }},
        {"meta", [](const NodeExportRow& n) { return makePrintableCell(nonTagMetadata(n)); }},
        {"metaHex", [](const NodeExportRow& n) { return makeHexCell(nonTagMetadata(n)); }},
    };
    fields.insert(fields.end(), metadata.begin(), metadata.end());
    return fields;
}

}  // namespace

ExportTable exportNodes(const NodeTableModel& model, const QList<int>& rows) {
    auto nodes = std::make_shared<std::vector<NodeExportRow>>();
    nodes->reserve(static_cast<std::size_t>(rows.size()));
    for (const int row : rows) {
        const QVariant record = model.index(row, 0).data(NodeTableModel::RecordRole);
        nodes->push_back(makeNodeExportRow(*static_cast<const NodeRecord*>(record.value<void*>()),
                                           model.referenceTime()));
        if (const auto* polled = model.stateColumns().find(NodeName(nodes->back().status.name()))) {
            nodes->back().stateCells = polled->cells;
        }
    }
    std::vector<NodeField> fields = nodeFields();
    if (const payload::PayloadSchema schema{model.schema(), payload::PayloadRole::Meta};
        schema.schema) {
        fields.push_back({QStringLiteral("named"), [schema](const NodeExportRow& n) {
                              const base::BytesView meta = nonTagMetadata(n);
                              return meta.empty()
                                         ? QVariant()
                                         : makeJsonCell(events::makeNamedObject(meta, schema));
                          }});
    }
    const std::vector<payload::FieldPath>& paths = model.stateColumns().paths();
    for (std::size_t i = 0; i < paths.size(); ++i) {
        fields.push_back(
            {QLatin1String("field.") + formatFieldPath(paths[i]), [i](const NodeExportRow& n) {
                 return n.stateCells.empty() ? QVariant() : exportFieldCell(n.stateCells[i]);
             }});
    }
    return makeExportTable(QStringLiteral("nodes"), std::move(fields), rows.size(),
                           [nodes](qsizetype at) {
                               NodeExportRow node = (*nodes)[static_cast<std::size_t>(at)];
                               node.tags = app_protocols::readTags(node.status.identity()->meta());
                               return node;
                           });
}

}  // namespace swimscope::gui
