#include "gui/models/filter/filter_completion.h"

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

std::optional<qsizetype> findOperator(const QString& term) {
    for (qsizetype i = 0; i < term.size(); ++i) {
        if (QStringLiteral(":=~<>").contains(term[i])) {
            return i;
        }
    }
    return std::nullopt;
}

/// Returns the field's name with the operator that a user most likely wants.
QString makeFieldCandidate(const FilterField& field) {
    const QString name = QString::fromStdString(field.name);
    switch (field.type) {
        case FilterField::Text:
        case FilterField::Keyword:
            return name + u':';
        case FilterField::Percentage:
            return name + u'<';
        case FilterField::Path:
            return QString::fromLatin1(filter::kPathPrefix.data(), std::ssize(filter::kPathPrefix));
        default:
            return name + u'>';
    }
}

}  // namespace

FilterCompletion completeFilter(const QString& text, const FilterFields& fields) {
    FilterCompletion completion;
    const qsizetype start = findTermStart(text);
    const QString term = text.mid(start);
    const std::optional<qsizetype> comparison = findOperator(term);
    completion.from = comparison ? start + *comparison + 1 : start;
    const QString fieldName = comparison ? term.left(*comparison) : term;
    if (term.isEmpty()) {
        return completion;
    }
    QString typed = text.mid(completion.from);
    typed.remove(QLatin1Char('"'));
    QStringList candidates;
    for (const FilterField& field : fields) {
        if (!comparison && field.name != "tag.NAME") {
            candidates << makeFieldCandidate(field);
        } else if (QString::fromStdString(field.name).compare(fieldName, Qt::CaseInsensitive) ==
                   0) {
            for (const std::string& value : field.values) {
                candidates << QString::fromStdString(value);
            }
        }
    }
    for (const QString& candidate : candidates) {
        const bool matches = candidate.startsWith(typed, Qt::CaseInsensitive) && candidate != typed;
        if (matches && completion.candidates.size() < kMaxCandidates) {
            completion.candidates << (comparison ? QString::fromStdString(filter::quoteFilterValue(
                                                       candidate.toStdString()))
                                                 : candidate);
        }
    }
    return completion;
}

}  // namespace swimscope::gui
