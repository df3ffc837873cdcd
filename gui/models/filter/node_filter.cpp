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
    if (term.matchesText(node.name().escaped()) || term.matchesText(node.addressText())) {
        return true;
    }
    const bool matchesState =
        term.matchesText(stateText(node)) || term.matchesText(node.serfStatusText());
    return matchesState || term.matchesText(node.pod) || term.matchesText(tagsText(node));
}

bool matchesNode(const FilterTerm& term, const NodeRecord& node, base::WallTime now) {
    if (!term.field) {
        return matchesNodeText(term, node);
    }
    switch (*term.field) {
        case NodeTableModel::StateColumn:
            return term.matchesText(QLatin1String(memberStateName(node.state()))) ||
                   (node.state() == MemberState::Dead &&
                    term.matchesText(QStringLiteral("failed")));
        case NodeTableModel::SuspectedBy:
            return term.matchesAny(escapeAll(node.suspecterNames()));
        case SerfStatusField:
            return term.matchesText(node.serfStatusText());
        case MetaField:
            return term.matchesText(TextFormat::metadata(node.meta(), 2000));
        case UnprefixedTagField:
        case TagField:
            return term.matchesText(tagValueText(
                node, term.token.field.mid(term.field == TagField ? 4 : 0), Qt::CaseInsensitive));
        default:
            break;
    }
    if (term.field == NodeTableModel::Agreement && !term.number) {
        return node.observerCount() > 0 &&
               term.matchesText(QLatin1String(node.hasDisagreement() ? "partial" : "all"));
    }
    const NodeColumn& column = nodeColumn(*term.field);
    return column.number != nullptr ? term.matchesNumber(column.number(node, now))
                                    : term.matchesText(column.text(node, now));
}

/// Returns the fixed fields, and one for each tag that `text` names without a prefix.
FilterFields collectFields(const QString& text, const TagLookup& hasTag) {
    FilterFields fields = NodeFilter::fields();
    for (const FilterToken& token : tokenizeFilter(text, FieldSyntax::TagKeys).tokens) {
        const bool isField = std::ranges::count(fields, token.field, &FilterField::name) > 0;
        const bool isTag = hasTag && !token.field.isEmpty() && hasTag(token.field);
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
    for (const FilterToken& token : tokenizeFilter(text, FieldSyntax::TagKeys).tokens) {
        const auto field = std::ranges::find(fixed, token.field, &FilterField::name);
        const bool isOtherField = field != fixed.end() && field->id != UnprefixedTagField;
        const bool isAmbiguous = isOtherField && hasTag && hasTag(token.field);
        if (token.comparison == u"=" && isAmbiguous) {
            return token.field;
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
            all.push_back({column.column, QLatin1String(column.field),
                           isNumber ? FilterField::Number : column.fieldType,
                           values.value(column.column)});
        }
    }
    constexpr auto kText = FilterField::Text;
    const QString zone = QStringLiteral("zone");
    all.insert(all.end(), {{NodeTableModel::Name, QStringLiteral("node"), kText, vocabulary.names},
                           {SerfStatusField, QStringLiteral("status"), kText,
                            words("alive leaving left failed")},
                           {MetaField, QStringLiteral("meta")},
                           {UnprefixedTagField, zone, kText, vocabulary.tags.value(zone)},
                           {TagField, QStringLiteral("tag.NAME")}});
    for (auto tag = vocabulary.tags.begin(); tag != vocabulary.tags.end(); ++tag) {
        all.push_back({TagField, QLatin1String("tag.") + tag.key(), kText, tag.value()});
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
