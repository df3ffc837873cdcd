#include "gui/models/filter/filter.h"

#include <chrono>
#include <utility>

#include "engine/common/base/duration_parser.h"

namespace swimscope::gui {

namespace {

/// Maximum nesting depth, which protects against stack overflow.
constexpr int kMaxDepth = 50;

/// Returns milliseconds. A number without a unit means seconds.
std::optional<double> parseFilterDuration(const QString& text) {
    const bool hasUnit = !text.isEmpty() && text.back().isLetter();
    const std::string duration = text.toLower().toStdString() + (hasUnit ? "" : "s");
    return base::parseDuration(duration, base::kLongestAge).transform([](base::Duration parsed) {
        return std::chrono::duration<double, std::milli>(parsed).count();
    });
}

std::optional<double> parseFilterNumber(QString text, FilterField::Type type) {
    if (type == FilterField::Duration) {
        return parseFilterDuration(text);
    }
    if (type == FilterField::Percentage && text.endsWith(u'%')) {
        text.chop(1);
    }
    bool isNumber = false;
    const double value = text.toDouble(&isNumber);
    return isNumber ? std::optional(value) : std::nullopt;
}

QString describeExpectedValue(const FilterField& field) {
    switch (field.type) {
        case FilterField::Keyword:
            return FilterText::tr("Invalid value for “%1”: expected one of %2")
                .arg(field.name, field.values.join(u", "));
        case FilterField::Duration:
            return FilterText::tr("Invalid value for “%1”: expected a duration (example: %2)")
                .arg(field.name, field.name + QLatin1String(">10s"));
        default:
            return FilterText::tr("Invalid value for “%1”: expected a number (example: %2)")
                .arg(field.name, field.name + QLatin1String(">50"));
    }
}

}  // namespace

bool FilterTerm::matchesText(const QString& text) const {
    if (!field || token.comparison == u"~") {
        return text.contains(token.value, Qt::CaseInsensitive);
    }
    return text.compare(token.value, Qt::CaseInsensitive) == 0;
}

bool FilterTerm::matchesAny(const QStringList& texts) const {
    return std::ranges::any_of(texts, [this](const QString& text) { return matchesText(text); });
}

bool FilterTerm::matchesNumber(std::optional<double> actual) const {
    if (!actual || !number) {
        return false;
    }
    if (*actual == *number) {
        return token.comparison != u"<" && token.comparison != u">";
    }
    return token.comparison.startsWith(*actual < *number ? u'<' : u'>');
}

/// Recursive descent parser. It stops at the first error.
class Filter::Parser {
public:
    Parser(Filter& filter, std::vector<FilterToken> tokens, const FilterFields& fields)
        : m_filter(filter), m_tokens(std::move(tokens)), m_fields(fields) {}

    void parse() {
        Expression root = parseOr(0);
        if (m_pos < m_tokens.size()) {
            fail(FilterText::tr("Unmatched closing parenthesis"));
        }
        if (!hasFailed()) {
            m_filter.m_root = std::move(root);
        }
    }

private:
    using Kind = FilterToken::Kind;

    bool hasFailed() const { return !m_filter.m_error.message.isEmpty(); }
    bool accept(Kind kind) {
        const bool isNext = m_pos < m_tokens.size() && m_tokens[m_pos].kind == kind;
        if (isNext) {
            ++m_pos;
        }
        return isNext;
    }
    bool hasOperand() const {
        return m_pos < m_tokens.size() && m_tokens[m_pos].kind != Kind::Or &&
               m_tokens[m_pos].kind != Kind::Close;
    }
    /// `canContinue` is true if the error is due to missing input. That makes the filter incomplete
    /// if no token follows.
    void fail(const QString& message, bool canContinue = false) {
        if (!hasFailed()) {
            m_filter.m_error = {message, canContinue && m_pos >= m_tokens.size()};
        }
    }

    Expression parseOr(int depth) {
        Expression any{Expression::Any};
        do {
            Expression& all = any.operands.emplace_back();
            do {
                all.operands.push_back(parseUnary(depth));
            } while (!hasFailed() && hasOperand());
        } while (!hasFailed() && accept(Kind::Or));
        return any;
    }

    Expression parseUnary(int depth) {
        if (depth > kMaxDepth) {
            fail(FilterText::tr("The filter expression is nested too deeply"));
            return {};
        }
        if (!hasOperand()) {
            fail(FilterText::tr("Expected a condition before or after the operator"), true);
            return {};
        }
        if (accept(Kind::Not)) {
            return {Expression::None, {parseUnary(depth + 1)}};
        }
        if (accept(Kind::Open)) {
            Expression inner = parseOr(depth + 1);
            if (!accept(Kind::Close)) {
                fail(FilterText::tr("Missing closing parenthesis"), true);
            }
            return inner;
        }
        FilterTerm term{std::nullopt, m_tokens[m_pos++], {}};
        if (!term.token.field.isEmpty()) {
            resolveField(term);
        }
        return {Expression::Term, {}, std::move(term)};
    }

    void resolveField(FilterTerm& term) {
        const QString name =
            term.token.field.startsWith(u"tag.") ? QStringLiteral("tag.NAME") : term.token.field;
        QStringList names;
        for (const FilterField& field : m_fields) {
            if (field.name == name) {
                term.field = field.id;
                parseValue(term, field);
                return;
            }
            names << field.name;
        }
        fail(FilterText::tr("Unknown field “%1”. Valid fields: %2")
                 .arg(term.token.field, names.join(u", ")));
    }

    void parseValue(FilterTerm& term, const FilterField& field) {
        FilterToken& token = term.token;
        const bool isNumeric =
            field.type != FilterField::Text && field.type != FilterField::Keyword;
        const bool startsWithOperator =
            token.value.startsWith(u'<') || token.value.startsWith(u'>');
        if (isNumeric && token.comparison == u":" && startsWithOperator) {
            token.comparison = token.value.left(token.value.mid(1, 1) == u"=" ? 2 : 1);
            token.value.remove(0, token.comparison.size());
        }
        const bool isEquality = token.comparison == u":" || token.comparison == u"=";
        const bool isSupported =
            token.comparison == u"~" ? field.type == FilterField::Text : isEquality || isNumeric;
        if (!isSupported) {
            fail(FilterText::tr("Field “%1” does not support the “%2” operator")
                     .arg(token.field, token.comparison));
        }
        if (field.type == FilterField::Text ||
            (isEquality && field.values.contains(token.value, Qt::CaseInsensitive))) {
            return;
        }
        m_filter.m_isTimeDependent |= field.type == FilterField::Duration;
        term.number = isNumeric ? parseFilterNumber(token.value, field.type) : std::nullopt;
        if (!term.number) {
            const bool isPrefix = std::ranges::any_of(field.values, [&](const QString& value) {
                return value.startsWith(token.value, Qt::CaseInsensitive);
            });
            fail(describeExpectedValue(field), isPrefix || token.value.isEmpty());
        }
    }

    Filter& m_filter;
    const std::vector<FilterToken> m_tokens;
    const FilterFields& m_fields;
    std::size_t m_pos = 0;
};

Filter::Filter() = default;

Filter::Filter(const QString& text, const FilterFields& fields, FieldSyntax syntax) {
    FilterTokens tokenized = tokenizeFilter(text, syntax);
    m_error = {tokenized.error, tokenized.incomplete};
    if (!tokenized.tokens.empty()) {
        Parser(*this, std::move(tokenized.tokens), fields).parse();
    }
}

}  // namespace swimscope::gui
