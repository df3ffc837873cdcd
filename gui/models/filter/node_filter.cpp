#include "gui/models/filter/node_filter.h"

#include <algorithm>
#include <array>
#include <optional>
#include <utility>

#include "gui/models/common/text_format.h"
#include "gui/models/filter/filter_tokens.h"
#include "gui/models/filter/filter_values.h"
#include "gui/models/nodes/node_columns.h"
#include "gui/models/nodes/node_text.h"

namespace swimscope::gui {

namespace {

/// Maximum nesting depth, which protects against stack overflow.
constexpr int kMaxDepth = 50;

using Predicate = NodeFilter::Predicate;

bool contains(const QString& haystack, const QString& needle) {
    return haystack.contains(needle, Qt::CaseInsensitive);
}

Predicate makeFreeTextTerm(const QString& value) {
    return [value](const NodeRecord& record, qint64) {
        return contains(record.name, value) || contains(record.address, value) ||
               contains(stateText(record), value) || contains(record.serfStatus, value) ||
               contains(tagsText(record), value);
    };
}

/// Returns an empty predicate if the operator does not apply to text.
Predicate makeTextTerm(const FilterToken& token,
                       const std::function<QString(const NodeRecord&)>& read) {
    const QString value = token.value;
    if (token.comparison == QLatin1String("~")) {
        return [=](const NodeRecord& record, qint64) { return contains(read(record), value); };
    }
    if (token.comparison == QLatin1String(":") || token.comparison == QLatin1String("=")) {
        return [=](const NodeRecord& record, qint64) {
            return read(record).compare(value, Qt::CaseInsensitive) == 0;
        };
    }
    return {};
}

using NumberReader = std::function<std::optional<double>(const NodeRecord&, qint64)>;

/// Returns an empty predicate if the operator does not apply to numbers. A node without a value
/// never matches.
Predicate makeNumberTerm(const QString& comparison, double value, NumberReader read) {
    const auto with = [&](auto compare) -> Predicate {
        return [=](const NodeRecord& record, qint64 now) {
            const auto number = read(record, now);
            return number && compare(*number, value);
        };
    };
    if (comparison == QLatin1String(">")) {
        return with(std::greater<>());
    }
    if (comparison == QLatin1String("<")) {
        return with(std::less<>());
    }
    if (comparison == QLatin1String(">=")) {
        return with(std::greater_equal<>());
    }
    if (comparison == QLatin1String("<=")) {
        return with(std::less_equal<>());
    }
    if (comparison == QLatin1String("~")) {
        return {};
    }
    return with(std::equal_to<>());
}

struct NumberField {
    const char* name;
    NumberReader read;
    /// Default operator for completion, and an example term for error messages.
    char comparison;
    const char* example;
};

std::optional<double> timeSinceLastSeen(const NodeRecord& record, qint64 now) {
    return record.lastSeen ? std::optional<double>(now - *record.lastSeen) : std::nullopt;
}

std::optional<double> readFlapCount(const NodeRecord& record, qint64) {
    return record.memberStatus ? std::optional<double>(record.memberStatus->flapCount())
                               : std::nullopt;
}

const std::array<NumberField, 6>& numberFields() {
    static const std::array<NumberField, 6> fields{{
        {"rtt", [](const NodeRecord& r, qint64) { return displayedRtt(r); }, '>', "rtt>50"},
        {"loss", [](const NodeRecord& r, qint64) { return displayedLoss(r); }, '>', "loss>50"},
        {"inc", [](const NodeRecord& r, qint64) -> std::optional<double> { return r.incarnation; },
         '>', "inc>50"},
        {"agree", [](const NodeRecord& r, qint64) { return r.agreementPercent(); }, '<',
         "agree<100"},
        {"lastseen", &timeSinceLastSeen, '>', "lastseen>10s"},
        {"flaps", &readFlapCount, '>', "flaps>2"},
    }};
    return fields;
}

struct TextField {
    const char* name;
    QString (*read)(const NodeRecord&);
};
const std::array<TextField, 5> kTextFields{{
    {"name", [](const NodeRecord& r) { return r.name; }},
    {"address", [](const NodeRecord& r) { return r.address; }},
    {"status", [](const NodeRecord& r) { return r.serfStatus; }},
    {"tags", &tagsText},
    {"meta", [](const NodeRecord& r) { return TextFormat::metadata(r.meta, 2000); }},
}};

class Parser {
public:
    explicit Parser(std::vector<FilterToken> tokens) : m_tokens(std::move(tokens)) {}

    Predicate run() {
        Predicate all = parseOr(0);
        if (m_error.isEmpty() && m_pos < m_tokens.size()) {
            m_error = FilterText::tr("Unmatched closing parenthesis");
        }
        return all;
    }
    const QString& error() const { return m_error; }
    bool isIncomplete() const { return m_incomplete; }
    bool isTimeDependent() const { return m_timeDependent; }

private:
    bool nextIs(FilterToken::Kind kind) const {
        return m_pos < m_tokens.size() && m_tokens[m_pos].kind == kind;
    }

    Predicate parseOr(int depth) {
        Predicate left = parseAnd(depth);
        while (m_error.isEmpty() && nextIs(FilterToken::Kind::Or)) {
            ++m_pos;
            left = [a = std::move(left), b = parseAnd(depth)](const NodeRecord& record,
                                                              qint64 now) {
                return a(record, now) || b(record, now);
            };
        }
        return left;
    }

    Predicate parseAnd(int depth) {
        Predicate left = parseUnary(depth);
        while (m_error.isEmpty() && m_pos < m_tokens.size() && !nextIs(FilterToken::Kind::Or) &&
               !nextIs(FilterToken::Kind::Close)) {
            left = [a = std::move(left), b = parseUnary(depth)](const NodeRecord& record,
                                                                qint64 now) {
                return a(record, now) && b(record, now);
            };
        }
        return left;
    }

    Predicate parseUnary(int depth) {
        if (depth > kMaxDepth) {
            return fail(FilterText::tr("The filter expression is nested too deeply"));
        }
        if (m_pos >= m_tokens.size() || nextIs(FilterToken::Kind::Or) ||
            nextIs(FilterToken::Kind::Close)) {
            return failExpectingMoreInput(
                FilterText::tr("Expected a condition before or after the operator"));
        }
        const FilterToken token = m_tokens[m_pos++];
        if (token.kind == FilterToken::Kind::Not) {
            return [inner = parseUnary(depth + 1)](const NodeRecord& record, qint64 now) {
                return !inner(record, now);
            };
        }
        if (token.kind == FilterToken::Kind::Open) {
            Predicate inner = parseOr(depth + 1);
            if (m_error.isEmpty() && !nextIs(FilterToken::Kind::Close)) {
                return failExpectingMoreInput(FilterText::tr("Missing closing parenthesis"));
            }
            ++m_pos;
            return inner;
        }
        return parseTerm(token);
    }

    Predicate parseTerm(const FilterToken& token) {
        if (token.comparison.isEmpty()) {
            return makeFreeTextTerm(token.value);
        }
        if (token.field == QLatin1String("state")) {
            return parseState(token);
        }
        if (token.field.startsWith(QLatin1String("tag."))) {
            return parseTag(token);
        }
        if (token.field == QLatin1String("zone")) {
            FilterToken tag = token;
            tag.field = QStringLiteral("tag.zone");
            return parseTag(tag);
        }
        if (token.field == QLatin1String("suspectedby")) {
            return parseSuspectedBy(token);
        }
        if (token.field == QLatin1String("agree") && !parseAgreement(token).isEmpty()) {
            return makeAgreementTerm(parseAgreement(token));
        }
        for (const NumberField& field : numberFields()) {
            if (token.field == QLatin1String(field.name)) {
                m_timeDependent = m_timeDependent || token.field == QLatin1String("lastseen");
                return parseNumber(normalizeComparison(token), field);
            }
        }
        for (const TextField& field : kTextFields) {
            if (token.field == QLatin1String(field.name)) {
                return requireSupportedOperator(token, makeTextTerm(token, field.read));
            }
        }
        return fail(FilterText::tr("Unknown field “%1”. Valid fields: %2")
                        .arg(token.field, NodeFilter::fields().join(QStringLiteral(", "))));
    }

    Predicate parseState(const FilterToken& token) {
        if (token.comparison != QLatin1String(":") && token.comparison != QLatin1String("=")) {
            return requireSupportedOperator(token, {});
        }
        if (token.value.compare(QLatin1String("failed"), Qt::CaseInsensitive) == 0) {
            // Consul and Nomad clusters display the dead state under this name.
            return [](const NodeRecord& r, qint64) { return r.state() == MemberState::Dead; };
        }
        // State names are never translated, so that filters can be shared between users.
        for (const MemberState state : kMemberStates) {
            const QLatin1String name(memberStateName(state));
            if (token.value.compare(name, Qt::CaseInsensitive) == 0) {
                return [state](const NodeRecord& r, qint64) { return r.state() == state; };
            }
        }
        const QString message =
            FilterText::tr("Unknown state “%1”. Valid states: %2")
                .arg(token.value, NodeFilter::states().join(QStringLiteral(", ")));
        const QStringList states = NodeFilter::states();
        const bool isPrefix = std::any_of(states.begin(), states.end(), [&](const QString& state) {
            return state.startsWith(token.value, Qt::CaseInsensitive);
        });
        return isPrefix ? failExpectingMoreInput(message) : fail(message);
    }

    Predicate parseTag(const FilterToken& token) {
        const QString key = token.field.mid(4);
        return requireSupportedOperator(token, makeTextTerm(token, [key](const NodeRecord& record) {
                                            return tagValueText(record, key, Qt::CaseInsensitive);
                                        }));
    }

    Predicate parseNumber(const FilterToken& token, const NumberField& field) {
        const std::optional<double> value = parseFilterNumber(token);
        if (!value) {
            const QString message =
                token.field == QLatin1String("lastseen")
                    ? FilterText::tr("Invalid value for “%1”: expected a duration (example: %2)")
                    : FilterText::tr("Invalid value for “%1”: expected a number (example: %2)");
            const QString error = message.arg(token.field, QLatin1String(field.example));
            return isIncompleteValue(token) ? failExpectingMoreInput(error) : fail(error);
        }
        return requireSupportedOperator(token,
                                        makeNumberTerm(token.comparison, *value, field.read));
    }

    /// Returns true if more typing could make the value valid: it is empty or a prefix of a
    /// keyword.
    static bool isIncompleteValue(const FilterToken& token) {
        const QStringList keywords = NodeFilter::agreementKeywords();
        return token.value.isEmpty() ||
               (token.field == QLatin1String("agree") &&
                std::any_of(keywords.begin(), keywords.end(), [&](const QString& keyword) {
                    return keyword.startsWith(token.value, Qt::CaseInsensitive);
                }));
    }

    /// Returns "all" or "partial", or an empty string if the value is not one of these keywords.
    static QString parseAgreement(const FilterToken& token) {
        const bool isEquality =
            token.comparison == QLatin1String(":") || token.comparison == QLatin1String("=");
        const QString keyword = token.value.toLower();
        return isEquality && NodeFilter::agreementKeywords().contains(keyword) ? keyword
                                                                               : QString();
    }

    static Predicate makeAgreementTerm(const QString& keyword) {
        return [partial = keyword == QLatin1String("partial")](const NodeRecord& record, qint64) {
            return record.observerCount() > 0 && record.hasDisagreement() == partial;
        };
    }

    Predicate parseSuspectedBy(const FilterToken& token) {
        const QString value = token.value;
        const bool isSubstring = token.comparison == QLatin1String("~");
        if (!isSubstring && token.comparison != QLatin1String(":") &&
            token.comparison != QLatin1String("=")) {
            return requireSupportedOperator(token, {});
        }
        return [=](const NodeRecord& record, qint64) {
            return std::any_of(record.suspectedBy.begin(), record.suspectedBy.end(),
                               [&](const Suspecter& suspecter) {
                                   return isSubstring ? contains(suspecter.name, value)
                                                      : suspecter.name.compare(
                                                            value, Qt::CaseInsensitive) == 0;
                               });
        };
    }

    Predicate requireSupportedOperator(const FilterToken& token, const Predicate& predicate) {
        return predicate ? predicate
                         : fail(FilterText::tr("Field “%1” does not support the “%2” operator")
                                    .arg(token.field, token.comparison));
    }

    /// Records an error, and marks the filter as incomplete if the error is at the end of the
    /// input.
    Predicate failExpectingMoreInput(const QString& error) {
        m_incomplete = m_incomplete || (m_error.isEmpty() && m_pos >= m_tokens.size());
        return fail(error);
    }

    /// Records only the first error, because later ones are usually caused by it.
    Predicate fail(const QString& error) {
        if (m_error.isEmpty()) {
            m_error = error;
        }
        return [](const NodeRecord&, qint64) { return true; };
    }

    std::vector<FilterToken> m_tokens;
    std::size_t m_pos = 0;
    QString m_error;
    bool m_incomplete = false;
    bool m_timeDependent = false;
};

/// Returns the tokenizer error, or lists the valid states if the text ends with "state:" or
/// "state=".
QString formatTokenizerError(const FilterTokens& tokenized, const QString& text) {
    const QString normalized = text.trimmed().toLower();
    const bool expectsState = normalized.endsWith(QLatin1String("state:")) ||
                              normalized.endsWith(QLatin1String("state="));
    return tokenized.incomplete && expectsState
               ? FilterText::tr("Valid states: %1")
                     .arg(NodeFilter::states().join(QStringLiteral(", ")))
               : tokenized.error;
}

}  // namespace

NodeFilter::Parsed NodeFilter::parse(const QString& text) {
    FilterTokens tokenized = tokenizeFilter(text);
    if (!tokenized.error.isEmpty() || tokenized.tokens.empty()) {
        return {NodeFilter(), formatTokenizerError(tokenized, text), tokenized.incomplete};
    }
    Parser parser(std::move(tokenized.tokens));
    NodeFilter filter;
    filter.m_predicate = parser.run();
    filter.m_timeDependent = parser.isTimeDependent();
    if (!parser.error().isEmpty()) {
        return {NodeFilter(), parser.error(), parser.isIncomplete()};
    }
    return {std::move(filter), {}, false};
}

QString NodeFilter::defaultComparison(const QString& field) {
    for (const NumberField& candidate : numberFields()) {
        if (field == QLatin1String(candidate.name)) {
            return QString(QLatin1Char(candidate.comparison));
        }
    }
    return QStringLiteral(":");
}

QStringList NodeFilter::agreementKeywords() {
    return {QStringLiteral("all"), QStringLiteral("partial")};
}

QStringList NodeFilter::states() {
    QStringList keywords;
    for (const MemberState state : kMemberStates) {
        keywords << QLatin1String(memberStateName(state));
    }
    return keywords;
}

QStringList NodeFilter::fields() {
    QStringList names{QStringLiteral("state")};
    for (const TextField& field : kTextFields) {
        names.append(QLatin1String(field.name));
    }
    for (const NumberField& field : numberFields()) {
        names.append(QLatin1String(field.name));
    }
    names << QStringLiteral("suspectedby") << QStringLiteral("zone") << QStringLiteral("tag.NAME");
    return names;
}

QString makeCellFilterTerm(const NodeRecord& record, int column, qint64 now) {
    const NodeColumn::Text filter = nodeColumn(column).filter;
    const QString term = filter != nullptr ? filter(record, now) : QString();
    return !term.isEmpty() && NodeFilter::parse(term).filter.matches(record, now) ? term
                                                                                  : QString();
}

}  // namespace swimscope::gui
