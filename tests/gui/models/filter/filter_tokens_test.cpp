#include "gui/models/filter/filter_tokens.h"

#include <QtTest>

#include "tests/gui/support/test_program.h"

using namespace swimscope::gui;

class FilterTokensTest : public QObject {
    Q_OBJECT

    /// Tokenizes `text` and formats each term as field, comparison and value in angle brackets.
    static QString formatTokens(const QString& text) {
        QString line;
        for (const FilterToken& token : tokenizeFilter(text).tokens) {
            switch (token.kind) {
                case FilterToken::Kind::Open:
                    line += "(";
                    break;
                case FilterToken::Kind::Close:
                    line += ")";
                    break;
                case FilterToken::Kind::Or:
                    line += "|";
                    break;
                case FilterToken::Kind::Not:
                    line += "!";
                    break;
                case FilterToken::Kind::Term:
                    line += "<" + token.field + token.comparison + "'" + token.value + "'>";
                    break;
            }
        }
        return line;
    }

private Q_SLOTS:
    void tokenizes_data() {
        QTest::addColumn<QString>("text");
        QTest::addColumn<QString>("tokens");
        QTest::newRow("empty") << "   "
                               << "";
        QTest::newRow("field") << "state:suspect"
                               << "<state:'suspect'>";
        QTest::newRow("upper case field") << "State:Dead"
                                          << "<state:'Dead'>";
        QTest::newRow("two-character operator") << "rtt>=50"
                                                << "<rtt>='50'>";
        QTest::newRow("tag") << "tag.role:db"
                             << "<tag.role:'db'>";
        QTest::newRow("operators") << "!(a|b) c"
                                   << "!(<'a'>|<'b'>)<'c'>";
        QTest::newRow("quotes") << "\"free text\" name:\"a b|c\""
                                << "<'free text'><name:'a b|c'>";
        QTest::newRow("address is text") << "10.0.0.1:7946"
                                         << "<'10.0.0.1:7946'>";
        QTest::newRow("ipv6 is text") << "[::1]:7946"
                                      << "<'[::1]:7946'>";
        QTest::newRow("hyphen inside a word") << "web-1"
                                              << "<'web-1'>";
        QTest::newRow("value with colon") << "address:10.0.0.1:1"
                                          << "<address:'10.0.0.1:1'>";
    }
    void tokenizes() {
        QFETCH(QString, text);
        QTEST(formatTokens(text), "tokens");
        QVERIFY(tokenizeFilter(text).error.isEmpty());
    }

    void reportsIncompleteInput() {
        QVERIFY(tokenizeFilter("\"open").error.contains("Missing closing quotation mark"));
        QVERIFY(tokenizeFilter("name:").error.contains("name:"));
        QVERIFY(tokenizeFilter("rtt>= ").error.contains("rtt>="));
        QVERIFY(tokenizeFilter("name:\"").error.contains("Missing closing quotation mark"));
    }

    void termsRoundTrip() {
        for (const char* value :
             {"web-1", "a b", "a|b", "(x)", "=x", "!x", "10.0.0.1:1", "a:b", "a \"b\"", "\""}) {
            const QString term = makeFilterTerm("name", ":", value);
            QCOMPARE(formatTokens(term), QStringLiteral("<name:'%1'>").arg(QLatin1String(value)));
        }
        QCOMPARE(makeFilterTerm("name", ":", ""), QString());
    }

    void appendsTermToFilter() {
        QCOMPARE(appendFilterTerm("", "b"), QStringLiteral("b"));
        QCOMPARE(appendFilterTerm(" b ", "b"), QStringLiteral("b"));
        QCOMPARE(appendFilterTerm("a", "b"), QStringLiteral("a b"));
        QCOMPARE(appendFilterTerm("a | c", "b"), QStringLiteral("(a | c) b"));
        QCOMPARE(appendFilterTerm("name:", "b"), QStringLiteral("b"));
    }
};

SWIMSCOPE_GUI_TEST(FilterTokensTest)
#include "filter_tokens_test.moc"
