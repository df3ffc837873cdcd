#include "gui/models/filter/node_filter.h"

#include <QLocale>
#include <cmath>

#include "gui/models/common/text_format.h"
#include "gui/models/nodes/node_columns.h"
#include "gui/models/nodes/node_text.h"

namespace swimscope::gui {

namespace {

/// IDs of the fields without a column. The ID of any other field is its column.
enum NodeFieldId { SerfStatusField = 1000, MetaField, UnprefixedTagField, TagField };

/// Returns the values of the `state` field. They are never translated, so that users can share
/// filters. Consul and Nomad call the dead state "failed".
QStringList stateKeywords() {
    QStringList keywords;
    for (const MemberState state : kMemberStates) {
        keywords << QLatin1String(memberStateName(state));
    }
    return keywords << QStringLiteral("failed");
}

bool matchesNodeText(const FilterTerm& term, const NodeRecord& node) {
    if (matchesText(term, node.name().escaped()) || matchesText(term, node.addressText())) {
        return true;
    }
    const bool matchesState =
        matchesText(term, stateText(node)) || matchesText(term, node.serfStatusText());
    return matchesState || matchesText(term, node.pod) || matchesText(term, tagsText(node));
}

bool matchesNode(const FilterTerm& term, const NodeRecord& node, base::WallTime now) {
    if (!term.field) {
        return matchesNodeText(term, node);
    }
    switch (*term.field) {
        case NodeTableModel::StateColumn:
            return matchesText(term, QLatin1String(memberStateName(node.state()))) ||
                   (node.state() == MemberState::Dead &&
                    matchesText(term, QStringLiteral("failed")));
        case NodeTableModel::SuspectedBy:
            return matchesAny(term, escapeAll(node.suspecterNames()));
        case SerfStatusField:
            return matchesText(term, node.serfStatusText());
        case MetaField:
            return matchesText(term, TextFormat::metadata(node.meta(), 2000, node.schema));
        case UnprefixedTagField:
        case TagField:
            return matchesText(
                term,
                tagValueText(
                    node,
                    QString::fromStdString(term.token.field).mid(term.field == TagField ? 4 : 0),
                    Qt::CaseInsensitive));
        default:
            break;
    }
    if (term.field == NodeTableModel::Agreement && !term.number) {
        return node.observerCount() > 0 &&
               matchesText(term, QLatin1String(node.hasDisagreement() ? "partial" : "all"));
    }
    const NodeColumn& column = nodeColumn(*term.field);
    return column.number != nullptr ? term.matchesNumber(column.number(node, now))
                                    : matchesText(term, column.text(node, now));
}

std::vector<std::string> toCompletions(const QStringList& words) {
    std::vector<std::string> completions;
    for (const QString& word : words) {
        completions.push_back(word.toStdString());
    }
    return completions;
}

/// Returns the fixed fields, and one for each tag that `text` names without a prefix.
FilterFields collectFields(const QString& text, const TagLookup& hasTag) {
    FilterFields fields = NodeFilter::fields();
    for (const filter::FilterToken& token :
         filter::tokenizeFilter(text.toStdString(), FieldSyntax::TagKeys).tokens) {
        const bool isField = std::ranges::count(fields, token.field, &FilterField::name) > 0;
        const bool isTag =
            hasTag && !token.field.empty() && hasTag(QString::fromStdString(token.field));
        if (isTag && !isField) {
            fields.push_back({UnprefixedTagField, token.field});
        }
    }
    return fields;
}

}  // namespace

NodeFilter::NodeFilter(const QString& text, const TagLookup& hasTag)
    : Filter(text, collectFields(text, hasTag), FieldSyntax::TagKeys) {}

QString NodeFilter::findAmbiguousKey(const QString& text, const TagLookup& hasTag) {
    const FilterFields fixed = fields();
    for (const filter::FilterToken& token :
         filter::tokenizeFilter(text.toStdString(), FieldSyntax::TagKeys).tokens) {
        const auto field = std::ranges::find(fixed, token.field, &FilterField::name);
        const bool isOtherField = field != fixed.end() && field->id != UnprefixedTagField;
        const bool isAmbiguous =
            isOtherField && hasTag && hasTag(QString::fromStdString(token.field));
        if (token.comparison == "=" && isAmbiguous) {
            return QString::fromStdString(token.field);
        }
    }
    return {};
}

bool NodeFilter::matches(const NodeRecord& record, base::WallTime now) const {
    return Filter::matches([&](const FilterTerm& term) { return matchesNode(term, record, now); });
}

FilterFields NodeFilter::fields(const FilterVocabulary& vocabulary) {
    const auto words = [](const char* text) { return QString::fromLatin1(text).split(u' '); };
    const QMap<int, QStringList> values{{NodeTableModel::StateColumn, stateKeywords()},
                                        {NodeTableModel::Name, vocabulary.names},
                                        {NodeTableModel::Agreement, words("all partial")},
                                        {NodeTableModel::SuspectedBy, vocabulary.names}};
    FilterFields all;
    for (const NodeColumn& column : nodeColumns()) {
        if (column.field != nullptr) {
            const bool isNumber = column.number != nullptr && column.fieldType == FilterField::Text;
            all.push_back({column.column, column.field,
                           isNumber ? FilterField::Number : column.fieldType,
                           toCompletions(values.value(column.column))});
        }
    }
    constexpr auto kText = FilterField::Text;
    all.insert(all.end(),
               {{NodeTableModel::Name, "node", kText, toCompletions(vocabulary.names)},
                {SerfStatusField, "status", kText, {"alive", "leaving", "left", "failed"}},
                {MetaField, "meta"},
                {UnprefixedTagField, "zone", kText, toCompletions(vocabulary.tags.value("zone"))},
                {TagField, "tag.NAME"}});
    for (auto tag = vocabulary.tags.begin(); tag != vocabulary.tags.end(); ++tag) {
        all.push_back(
            {TagField, "tag." + tag.key().toStdString(), kText, toCompletions(tag.value())});
    }
    return all;
}

QString makeCellFilterTerm(const NodeRecord& record, int column, base::WallTime now) {
    const NodeColumn& spec = nodeColumn(column);
    const QString field = QLatin1String(spec.field);
    QString term;
    if (spec.filter != nullptr) {
        term = spec.filter(record, now);
    } else if (spec.field != nullptr && spec.number == nullptr) {
        term = makeFilterTerm(field, QStringLiteral(":"), spec.text(record, now));
    } else if (spec.field != nullptr) {
        // The value is rounded down, so that the term still matches this node.
        const double unit = spec.fieldType == FilterField::Duration ? 1000 : 1;
        const double value = std::floor(spec.number(record, now).value_or(0) / unit * 10) / 10;
        term = makeFilterTerm(field, QStringLiteral(">="),
                              QString::number(value, 'f', QLocale::FloatingPointShortest));
    }
    return NodeFilter(term).matches(record, now) ? term : QString();
}

}  // namespace swimscope::gui
