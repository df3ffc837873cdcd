#include "gui/models/node_columns.h"

#include <QCoreApplication>
#include <algorithm>
#include <array>
#include <cmath>
#include <limits>

#include "gui/models/filter_tokens.h"
#include "gui/models/node_order.h"
#include "gui/models/node_row.h"
#include "gui/models/node_store.h"
#include "gui/models/text_format.h"

namespace swimscope::gui {
namespace {

using Node = NodeRecord;
using Model = NodeTableModel;

constexpr double kMissing = std::numeric_limits<double>::infinity();

struct NodeColumns {
    Q_DECLARE_TR_FUNCTIONS(NodeColumns)
};

QString rttText(const Node& node, qint64) {
    if (node.state() == MemberState::Dead && !node.self && !node.forgottenSince) {
        return NodeColumns::tr("no answer");
    }
    return TextFormat::rtt(shownRtt(node));
}

QString rttToolTip(const Node& node, qint64 now) {
    if (node.rtt.empty()) {
        return NodeColumns::tr("No round trip measured yet");
    }
    const RttSummary summary = node.rttSummary();
    const QString age = TextFormat::duration(std::max<qint64>(0, now - node.rtt.back().at));
    return NodeColumns::tr("min %1, median %2, p99 %3\nlast of %4 own pings %5 ago")
        .arg(TextFormat::rtt(summary.min), TextFormat::rtt(summary.median),
             TextFormat::rtt(summary.p99), TextFormat::number(static_cast<qint64>(summary.samples)),
             age);
}

QString lossText(const Node& node, qint64) {
    const auto loss = shownLoss(node);
    return loss ? TextFormat::percent(*loss) : TextFormat::none();
}

QString agreeText(const Node& node, qint64) {
    return node.observers() > 0
               ? NodeColumns::tr("%1/%2", "observers that agree, of all")
                     .arg(TextFormat::number(node.agreeing()), TextFormat::number(node.observers()))
               : TextFormat::none();
}

QString agreeToolTip(const Node& node, qint64) {
    if (node.observers() == 0) {
        return NodeColumns::tr("Nobody who could tell has answered");
    }
    return NodeColumns::tr("%1 of %2 observers hold it %3")
        .arg(TextFormat::number(node.agreeing()), TextFormat::number(node.observers()),
             TextFormat::stateWord(memberState({node.judgement.verdict})));
}

QString accusersToolTip(const Node& node, qint64) {
    QStringList lines;
    for (const Accuser& accuser : node.accusers) {
        lines << accuserText(accuser);
    }
    const auto unnamed = node.accuserCount - static_cast<int>(lines.size());
    if (unnamed > 0) {
        lines << NodeColumns::tr("and %n more", nullptr, unnamed);
    }
    return lines.isEmpty() ? NodeColumns::tr("Nobody accuses it") : lines.join(QLatin1Char('\n'));
}

QString heardText(const Node& node, qint64 now) {
    return node.lastHeard ? TextFormat::roughly(std::max<qint64>(0, now - *node.lastHeard))
                          : TextFormat::none();
}

QString heardToolTip(const Node& node, qint64) {
    return node.lastHeard ? NodeColumns::tr("Last proved that it lives at %1")
                                .arg(TextFormat::dateAndTime(*node.lastHeard))
                          : NodeColumns::tr("Nothing of its own was heard yet");
}

/// Narrow; the tool tip has the words.
QString ageText(const Node& node, qint64 now) {
    return (node.sinceBefore ? QStringLiteral("> ") : QString()) +
           TextFormat::duration(std::max<qint64>(0, now - node.since));
}

QString ageToolTip(const Node& node, qint64) {
    return (node.sinceBefore ? NodeColumns::tr("Since before %1, when we first looked")
                             : NodeColumns::tr("Since %1"))
        .arg(TextFormat::dateAndTime(node.since));
}

int flapsOf(const Node& node) {
    return node.told ? static_cast<int>(node.told->flaps()) : 0;
}

/// What the product's own list of members says; empty where the metadata does not.
template <std::string dialect::MemberRole::*Part>
QString roleText(const Node& node, qint64) {
    return node.told ? TextFormat::text((*node.told->role()).*Part) : QString();
}

QString equals(const char* field, const QString& value) {
    return filterTerm(QLatin1String(field), QStringLiteral(":"), value);
}

/// Cut and not rounded, or the cell's own node would not be among them.
QString atLeast(const char* field, std::optional<double> value) {
    return value ? filterTerm(QLatin1String(field), QStringLiteral(">="),
                              QString::number(std::floor(*value * 10) / 10, 'f',
                                              QLocale::FloatingPointShortest))
                 : QString();
}

/// These are read from the tags, and not always there.
template <std::string dialect::MemberRole::*Part>
QString roleFilter(const Node& node, qint64 now) {
    return filterTerm(QStringLiteral("tags"), QStringLiteral("~"), roleText<Part>(node, now));
}

constexpr std::array<NodeColumn, Model::ColumnCount> kColumns{{
    {.column = Model::StateColumn,
     .title = [] { return NodeColumns::tr("State"); },
     .width = 100,
     .value = NodeStore::State,
     .text = [](const Node& node, qint64) { return stateText(node); },
     .toolTip = &spokenText,
     .spoken = &spokenText,
     .order = [](const Node& node) -> double { return stateRank(node.state()); },
     .filter =
         [](const Node& node, qint64) {
             return equals("state", QLatin1String(memberStateName(node.state())));
         }},
    {.column = Model::Name,
     .title = [] { return NodeColumns::tr("Name"); },
     .width = 116,
     .text = [](const Node& node, qint64) { return node.name; },
     .filter = [](const Node& node, qint64) { return equals("name", node.name); }},
    {.column = Model::Address,
     .title = [] { return NodeColumns::tr("Address"); },
     .width = 150,
     .value = NodeStore::Address,
     .text = [](const Node& node, qint64) { return node.address; },
     .filter = [](const Node& node, qint64) { return equals("address", node.address); }},
    {.column = Model::Type,
     .title = [] { return NodeColumns::tr("Type"); },
     .explanation = [] { return NodeColumns::tr("Server or client, as the member's tags say"); },
     .width = 56,
     .text = &roleText<&dialect::MemberRole::role>,
     .filter = &roleFilter<&dialect::MemberRole::role>},
    {.column = Model::Build,
     .title = [] { return NodeColumns::tr("Build"); },
     .explanation = [] { return NodeColumns::tr("The product's version"); },
     .width = 62,
     .text = &roleText<&dialect::MemberRole::version>,
     .filter = &roleFilter<&dialect::MemberRole::version>},
    {.column = Model::Datacenter,
     .title = [] { return NodeColumns::tr("DC", "short for datacenter"); },
     .explanation = [] { return NodeColumns::tr("Datacenter"); },
     .width = 62,
     .text = &roleText<&dialect::MemberRole::datacenter>,
     .filter = &roleFilter<&dialect::MemberRole::datacenter>},
    {.column = Model::Segment,
     .title = [] { return NodeColumns::tr("Segment"); },
     .width = 80,
     .text = &roleText<&dialect::MemberRole::segment>,
     .filter = &roleFilter<&dialect::MemberRole::segment>},
    {.column = Model::Rtt,
     .title = [] { return NodeColumns::tr("RTT"); },
     .explanation = [] { return NodeColumns::tr("Round trip of our own pings"); },
     .width = 112,
     .isNumber = true,
     .value = NodeStore::Rtt,
     .text = &rttText,
     .toolTip = &rttToolTip,
     .order = [](const Node& node) { return shownRtt(node).value_or(kMissing); },
     .filter = [](const Node& node, qint64) { return atLeast("rtt", shownRtt(node)); }},
    {.column = Model::Loss,
     .title = [] { return NodeColumns::tr("Loss %"); },
     .explanation = [] { return NodeColumns::tr("Share of our own pings without an answer"); },
     .width = 62,
     .isNumber = true,
     .text = &lossText,
     .toolTip = &rttToolTip,
     .order = [](const Node& node) { return shownLoss(node).value_or(kMissing); },
     .filter = [](const Node& node, qint64) { return atLeast("loss", shownLoss(node)); }},
    {.column = Model::Agree,
     .title = [] { return NodeColumns::tr("Agree"); },
     .explanation =
         [] { return NodeColumns::tr("Observers that hold the state shown, of all that answer"); },
     .width = 66,
     .isNumber = true,
     .value = NodeStore::Agreement,
     .text = &agreeText,
     .toolTip = &agreeToolTip,
     .spoken = &agreeToolTip,
     .order = [](const Node& node) { return node.agreement().value_or(kMissing); },
     .filter =
         [](const Node& node, qint64) {
             return equals("agree",
                           node.disagreed() ? QStringLiteral("split") : QStringLiteral("all"));
         }},
    {.column = Model::Accusers,
     .title = [] { return NodeColumns::tr("Accusers"); },
     .explanation =
         [] { return NodeColumns::tr("Who suspects it or declared it dead, first hand first"); },
     .width = 92,
     .value = NodeStore::Accusation,
     .text = [](const Node& node, qint64) { return accusersText(node); },
     .toolTip = &accusersToolTip,
     .order = [](const Node& node) -> double { return -node.accuserCount; },
     .filter = [](const Node& node,
                  qint64) { return equals("accuser", node.accuserNames().value(0)); }},
    {.column = Model::StateFor,
     .title = [] { return NodeColumns::tr("State for"); },
     .explanation = [] { return NodeColumns::tr("How long this opinion has been held"); },
     .width = 114,
     .isNumber = true,
     .text = &ageText,
     .toolTip = &ageToolTip,
     .order = [](const Node& node) { return -static_cast<double>(node.since); }},
    {.column = Model::LastHeard,
     .title = [] { return NodeColumns::tr("Heard", "how long ago; a narrow column"); },
     .explanation =
         [] {
             return NodeColumns::tr(
                 "Last heard: time since an ack, its table or its pulse proved "
                 "that it lives");
         },
     .width = 72,
     .isNumber = true,
     .text = &heardText,
     .toolTip = &heardToolTip,
     .order =
         [](const Node& node) {
             return node.lastHeard ? -static_cast<double>(*node.lastHeard) : kMissing;
         },
     .filter =
         [](const Node& node, qint64 now) {
             return node.lastHeard
                        ? atLeast("heard", static_cast<double>(now - *node.lastHeard) / 1000)
                        : QString();
         }},
    {.column = Model::Flaps,
     .title = [] { return NodeColumns::tr("Flaps"); },
     .explanation =
         [] {
             return NodeColumns::tr("How often it came back from suspect or dead in this session");
         },
     .width = 52,
     .isNumber = true,
     .text = [](const Node& node, qint64) { return TextFormat::number(flapsOf(node)); },
     .order = [](const Node& node) -> double { return -flapsOf(node); },
     .filter = [](const Node& node,
                  qint64) { return node.told ? atLeast("flaps", flapsOf(node)) : QString(); }},
    {.column = Model::Incarnation,
     .title = [] { return NodeColumns::tr("Inc.", "short for incarnation"); },
     .explanation =
         [] {
             return NodeColumns::tr("Incarnation: grows when the node refutes or updates itself");
         },
     .width = 48,
     .isNumber = true,
     .value = NodeStore::Incarnation,
     .text = [](const Node& node, qint64) { return TextFormat::number(node.incarnation); },
     .order = [](const Node& node) -> double { return node.incarnation; },
     .filter = [](const Node& node,
                  qint64) { return equals("inc", QString::number(node.incarnation)); }},
    {.column = Model::Tags,
     .title = [] { return NodeColumns::tr("Tags"); },
     .explanation = [] { return NodeColumns::tr("Tags, or the metadata as it is"); },
     .width = 80,
     .value = NodeStore::Metadata,
     .text = [](const Node& node, qint64) { return tagsText(node); },
     .toolTip = [](const Node& node,
                   qint64) { return tagsText(node).replace(QLatin1Char(' '), QLatin1Char('\n')); },
     .filter = [](const Node& node, qint64) { return equals("tags", tagsText(node)); }},
}};

constexpr bool standInOrder() {
    for (std::size_t column = 0; column < kColumns.size(); ++column) {
        if (kColumns[column].column != static_cast<Model::Column>(column)) {
            return false;
        }
    }
    return true;
}
static_assert(standInOrder());

int alignmentOf(const NodeColumn& column) {
    return static_cast<int>(
        ((column.isNumber ? Qt::AlignRight : Qt::AlignLeft) | Qt::AlignVCenter).toInt());
}

}  // namespace

const NodeColumn& nodeColumn(int column) {
    return kColumns.at(static_cast<std::size_t>(column));
}

QVariant nodeCell(const NodeRecord& record, int column, int role, qint64 now) {
    const NodeColumn& known = nodeColumn(column);
    const auto told = [&](NodeColumn::Text text) {
        return (text != nullptr ? text : known.text)(record, now);
    };
    switch (role) {
        case Qt::DisplayRole:
            return known.text(record, now);
        case Qt::ToolTipRole:
            return TextFormat::toolTip(told(known.toolTip));
        case Qt::AccessibleTextRole:
            return told(known.spoken);
        case Qt::TextAlignmentRole:
            return alignmentOf(known);
        case NodeTableModel::StateRole:
            return static_cast<int>(record.state());
        case NodeTableModel::NodeNameRole:
            return record.name;
        case NodeTableModel::SpokenRole:
            return spokenText(record, now);
        default:
            return {};
    }
}

QVariant nodeHeader(int column, int role) {
    const NodeColumn& known = nodeColumn(column);
    switch (role) {
        case Qt::DisplayRole:
            return known.title();
        case Qt::ToolTipRole:
            return (known.explanation != nullptr ? known.explanation : known.title)();
        case Qt::TextAlignmentRole:
            return alignmentOf(known);
        default:
            return {};
    }
}

}  // namespace swimscope::gui
