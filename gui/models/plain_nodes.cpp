#include "gui/models/plain_nodes.h"

#include "engine/dialect/dialect.h"
#include "gui/models/node_row.h"
#include "gui/models/node_table_model.h"
#include "gui/models/text_format.h"

namespace swimscope::gui {

namespace {

/// Of a node what is copied in no time, even for tens of thousands. The rest is worked out where
/// the table is written.
struct PlainNode {
    QString name;
    QString address;
    diagnosis::Judgement judgement;
    qint64 since = 0;
    bool sinceBefore = false;
    std::optional<diagnosis::MemberStatus> told;
    QStringList accusers;
    std::optional<double> rtt;
    std::optional<double> loss;
    std::optional<qint64> lastHeard;
    std::optional<qint64> forgottenSince;
    std::uint32_t incarnation = 0;
    QString status;
    base::Bytes meta;
    /// Read from `meta` when the row is written.
    dialect::Tags tags = {};
};

using NodeField = PlainField<PlainNode>;

PlainNode plainNode(const NodeRecord& node) {
    return {node.name,        node.address,   node.judgement,      node.since,
            node.sinceBefore, node.told,      node.accuserNames(), shownRtt(node),
            shownLoss(node),  node.lastHeard, node.forgottenSince, node.incarnation,
            node.status,      node.meta};
}

/// How many observers agree, and of how many; nothing where none has answered.
NodeField countField(const char* name, std::uint32_t diagnosis::Assessment::*count) {
    return {name, [count](const PlainNode& node) {
                return node.told && node.told->of() > 0
                           ? QVariant((*node.told->assessment()).*count)
                           : QVariant();
            }};
}

/// What the product's own list of members says.
NodeField roleField(const char* name, std::string dialect::MemberRole::*part) {
    return {name, [part](const PlainNode& node) {
                return node.told ? plainText(TextFormat::text((*node.told->role()).*part))
                                 : QVariant();
            }};
}

QVariant plainTags(const dialect::Tags& tags) {
    QVariantMap plain;
    for (const auto& [key, value] : tags) {
        plain.insert(TextFormat::text(key), TextFormat::text(value));
    }
    return plain.isEmpty() ? QVariant() : plain;
}

/// Metadata that is no tags.
base::BytesView otherMeta(const PlainNode& node) {
    return node.tags.empty() ? dialect::shownMeta(node.meta) : base::BytesView();
}

std::vector<NodeField> nodeFields() {
    return {
        {"node", [](const PlainNode& n) { return n.name; }},
        {"address", [](const PlainNode& n) { return plainText(n.address); }},
        {"verdict", [](const PlainNode& n) { return memberStateName(memberState(n.judgement)); }},
        {"state", [](const PlainNode& n) { return verdictName(n.judgement.verdict); }},
        {"unread", [](const PlainNode& n) { return n.judgement.unread; }},
        {"since", [](const PlainNode& n) { return plainTime(n.since); }},
        {"sinceBefore", [](const PlainNode& n) { return n.sinceBefore; }},
        countField("agree", &diagnosis::Assessment::agree),
        countField("of", &diagnosis::Assessment::of),
        {"accusers", [](const PlainNode& n) { return n.accusers; }},
        {"rttMs", [](const PlainNode& n) { return plainNumber(n.rtt); }},
        {"lossPercent", [](const PlainNode& n) { return plainNumber(n.loss); }},
        {"lastHeard", [](const PlainNode& n) { return plainTime(n.lastHeard.value_or(0)); }},
        {"forgotten", [](const PlainNode& n) { return plainTime(n.forgottenSince.value_or(0)); }},
        {"flaps",
         [](const PlainNode& n) { return n.told ? QVariant(n.told->flaps()) : QVariant(); }},
        {"incarnation", [](const PlainNode& n) { return n.incarnation; }},
        {"status", [](const PlainNode& n) { return plainText(n.status); }},
        roleField("product", &dialect::MemberRole::product),
        roleField("role", &dialect::MemberRole::role),
        roleField("version", &dialect::MemberRole::version),
        roleField("datacenter", &dialect::MemberRole::datacenter),
        roleField("segment", &dialect::MemberRole::segment),
        {"tags", [](const PlainNode& n) { return plainTags(n.tags); }},
        {"ring",
         [](const PlainNode& n) { return n.told ? plainTags(n.told->ring()) : QVariant(); }},
        {"meta", [](const PlainNode& n) { return plainWords(otherMeta(n)); }},
        {"metaHex", [](const PlainNode& n) { return plainHex(otherMeta(n)); }},
    };
}

}  // namespace

PlainTable plainNodes(const NodeTableModel& model, const QList<int>& rows) {
    auto nodes = std::make_shared<std::vector<PlainNode>>();
    nodes->reserve(static_cast<std::size_t>(rows.size()));
    for (const int row : rows) {
        const QVariant record = model.index(row, 0).data(NodeTableModel::RecordRole);
        nodes->push_back(plainNode(*static_cast<const NodeRecord*>(record.value<void*>())));
    }
    return plainTable(QStringLiteral("nodes"), nodeFields(), rows.size(), [nodes](qsizetype at) {
        PlainNode node = (*nodes)[static_cast<std::size_t>(at)];
        node.tags = dialect::readTags(node.meta);
        return node;
    });
}

}  // namespace swimscope::gui
