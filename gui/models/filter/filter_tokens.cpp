#include "gui/models/filter/filter_tokens.h"

#include <algorithm>

namespace swimscope::gui {

namespace {

bool isComparison(QChar c) {
    return QStringLiteral(":=~<>").contains(c);
}

bool isDelimiter(QChar c) {
    return c.isSpace() || QStringView(u"()|").contains(c);
}

QString addQuotes(QString value) {
    return u'"' + value.replace(u'"', QLatin1String("\"\"")) + u'"';
}

bool isLetter(QChar c) {
    return c.isLetter() && c.unicode() < 128;
}

/// Returns true if `text` is a valid field name. Apart from "tag.NAME", a field name contains only
/// letters, so that the colon in an address such as 10.0.0.1:7946 or [::1] is not parsed as an
/// operator.
bool isFieldName(const QString& text) {
    if (text.startsWith(QLatin1String("tag."), Qt::CaseInsensitive)) {
        return text.size() > 4;
    }
    return !text.isEmpty() && std::all_of(text.begin(), text.end(), isLetter);
}

class FilterTokenizer {
public:
    FilterTokenizer(const QString& text, FieldSyntax syntax) : m_text(text), m_syntax(syntax) {}

    FilterTokens tokenize() {
        while (m_error.isEmpty() && skipWhitespace()) {
            readToken();
        }
        const bool incomplete = !m_error.isEmpty() && m_pos >= m_text.size();
        return {m_error.isEmpty() ? std::move(m_tokens) : std::vector<FilterToken>{}, m_error,
                incomplete};
    }

private:
    bool skipWhitespace() {
        while (m_pos < m_text.size() && m_text[m_pos].isSpace()) {
            ++m_pos;
        }
        return m_pos < m_text.size();
    }

    void readToken() {
        using Kind = FilterToken::Kind;
        const QChar c = m_text[m_pos];
        const auto addOperator = [&](Kind kind) {
            m_tokens.push_back({kind, {}, {}, {}});
            ++m_pos;
        };
        if (c == QLatin1Char('(')) {
            addOperator(Kind::Open);
        } else if (c == QLatin1Char(')')) {
            addOperator(Kind::Close);
        } else if (c == QLatin1Char('|')) {
            addOperator(Kind::Or);
        } else if (c == QLatin1Char('!')) {
            addOperator(Kind::Not);
        } else {
            readTerm();
        }
    }

    void readTerm() {
        FilterToken token;
        if (m_text[m_pos] != QLatin1Char('"')) {
            const qsizetype start = m_pos;
            qsizetype end = start;
            while (end < m_text.size() && !isDelimiter(m_text[end]) && !isComparison(m_text[end])) {
                ++end;
            }
            const QString field = m_text.mid(start, end - start);
            const QChar next = end < m_text.size() ? m_text[end] : QChar();
            const bool isTagKey = m_syntax == FieldSyntax::TagKeys && next == u'=' && end > start;
            if (isTagKey || (isComparison(next) && isFieldName(field))) {
                token.field = field.toLower();
                m_pos = end;
                token.comparison = readComparison();
            }
        }
        token.value = readValue();
        if (m_error.isEmpty() && token.value.isEmpty() && !token.comparison.isEmpty()) {
            m_error =
                FilterText::tr("Expected a value after “%1%2”").arg(token.field, token.comparison);
        }
        m_tokens.push_back(std::move(token));
    }

    QString readComparison() {
        QString comparison = m_text.mid(m_pos++, 1);
        const bool allowsEquals =
            comparison == QLatin1String("<") || comparison == QLatin1String(">");
        if (allowsEquals && m_pos < m_text.size() && m_text[m_pos] == QLatin1Char('=')) {
            comparison += m_text[m_pos++];
        }
        return comparison;
    }

    QString readValue() {
        if (m_pos < m_text.size() && m_text[m_pos] == QLatin1Char('"')) {
            return readQuoted();
        }
        const qsizetype start = m_pos;
        while (m_pos < m_text.size() && !isDelimiter(m_text[m_pos])) {
            ++m_pos;
        }
        return m_text.mid(start, m_pos - start);
    }

    QString readQuoted() {
        qsizetype end = m_text.indexOf(u'"', m_pos + 1);
        while (end >= 0 && m_text.mid(end + 1, 1) == u"\"") {
            end = m_text.indexOf(u'"', end + 2);
        }
        if (end < 0) {
            m_error = FilterText::tr("Missing closing quotation mark");
            m_pos = m_text.size();
            return {};
        }
        QString value = m_text.mid(m_pos + 1, end - m_pos - 1);
        m_pos = end + 1;
        return value.replace(QLatin1String("\"\""), QLatin1String("\""));
    }

    const QString& m_text;
    const FieldSyntax m_syntax;
    qsizetype m_pos = 0;
    std::vector<FilterToken> m_tokens;
    QString m_error;
};

}  // namespace

FilterTokens tokenizeFilter(const QString& text, FieldSyntax syntax) {
    return FilterTokenizer(text, syntax).tokenize();
}

QString quoteFilterValue(const QString& value) {
    return value.contains(u'"') || std::ranges::any_of(value, isDelimiter) ? addQuotes(value)
                                                                           : value;
}

QString makeFilterTerm(const QString& field, const QString& comparison, const QString& value) {
    for (const QString& written : {value, addQuotes(value)}) {
        QString term = field + comparison + written;
        const std::vector<FilterToken> parsed = tokenizeFilter(term).tokens;
        if (parsed.size() != 1) {
            continue;
        }
        const FilterToken& token = parsed.front();
        const bool roundTrips =
            token.field == field && token.comparison == comparison && token.value == value;
        if (roundTrips && !value.isEmpty()) {
            return term;
        }
    }
    return {};
}

QString appendFilterTerm(const QString& text, const QString& term) {
    const std::vector<FilterToken> parsed = tokenizeFilter(text).tokens;
    if (parsed.empty() || text.trimmed() == term) {
        return term;
    }
    const bool hasOr = std::any_of(parsed.begin(), parsed.end(), [](const FilterToken& token) {
        return token.kind == FilterToken::Kind::Or;
    });
    return (hasOr ? QStringLiteral("(%1) %2") : QStringLiteral("%1 %2")).arg(text.trimmed(), term);
}

}  // namespace swimscope::gui
