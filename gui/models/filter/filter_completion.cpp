#include "gui/models/filter/filter_completion.h"

#include "gui/models/filter/node_filter.h"

namespace swimscope::gui {

namespace {

constexpr qsizetype kMaxCandidates = 50;

/// Returns the start of the last term, which follows the last unquoted space, parenthesis or
/// logical operator.
qsizetype findTermStart(const QString& text) {
    bool inQuotes = false;
    qsizetype start = 0;
    for (qsizetype i = 0; i < text.size(); ++i) {
        inQuotes = inQuotes != (text[i] == QLatin1Char('"'));
        if (!inQuotes && (text[i].isSpace() || QStringLiteral("()|!").contains(text[i]))) {
            start = i + 1;
        }
    }
    return start;
}

qsizetype findOperator(const QString& term) {
    for (qsizetype i = 0; i < term.size(); ++i) {
        if (QStringLiteral(":=~<>").contains(term[i])) {
            return i;
        }
    }
    return -1;
}

QStringList fieldCandidates(const FilterVocabulary& vocabulary) {
    QStringList candidates;
    for (const QString& field : NodeFilter::fields()) {
        if (field == QLatin1String("tag.NAME")) {
            for (auto tag = vocabulary.tags.begin(); tag != vocabulary.tags.end(); ++tag) {
                candidates << QStringLiteral("tag.%1:").arg(tag.key());
            }
        } else {
            candidates << field + NodeFilter::defaultComparison(field);
        }
    }
    return candidates;
}

QStringList valueCandidates(const QString& field, const FilterVocabulary& vocabulary) {
    if (field == QLatin1String("state")) {
        return NodeFilter::states();
    }
    if (field == QLatin1String("status")) {
        return {QStringLiteral("alive"), QStringLiteral("leaving"), QStringLiteral("left"),
                QStringLiteral("failed")};
    }
    if (field == QLatin1String("agree")) {
        return NodeFilter::agreementKeywords();
    }
    if (field == QLatin1String("name") || field == QLatin1String("suspectedby")) {
        return vocabulary.names;
    }
    if (field == QLatin1String("zone")) {
        return vocabulary.tags.value(field);
    }
    return field.startsWith(QLatin1String("tag.")) ? vocabulary.tags.value(field.mid(4))
                                                   : QStringList();
}

}  // namespace

FilterCompletion completeFilter(const QString& text, const FilterVocabulary& vocabulary) {
    FilterCompletion completion;
    const qsizetype start = findTermStart(text);
    const QString term = text.mid(start);
    const qsizetype comparison = findOperator(term);
    completion.from = start + comparison + 1;
    if (term.isEmpty()) {
        return completion;
    }
    QString typed = text.mid(completion.from);
    typed.remove(QLatin1Char('"'));
    const QStringList candidates =
        comparison < 0 ? fieldCandidates(vocabulary)
                       : valueCandidates(term.left(comparison).toLower(), vocabulary);
    for (const QString& candidate : candidates) {
        const bool matches = candidate.startsWith(typed, Qt::CaseInsensitive) && candidate != typed;
        if (matches && completion.candidates.size() < kMaxCandidates) {
            const bool quoted = comparison >= 0 && findTermStart(candidate) > 0;
            completion.candidates << (quoted ? QLatin1Char('"') + candidate + QLatin1Char('"')
                                             : candidate);
        }
    }
    return completion;
}

}  // namespace swimscope::gui
