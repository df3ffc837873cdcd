#include "gui/models/filter/node_filter.h"

#include <QtTest>

#include "gui/models/nodes/node_table_model.h"
#include "tests/gui/support/node_record_builder.h"
#include "tests/gui/support/test_program.h"
#include "tests/gui/support/times.h"

using namespace swimscope::gui;
using swimscope::gui::test::makeNodeRecord;
namespace swim = swimscope::swim;

class NodeFilterTest : public QObject {
    Q_OBJECT

    static constexpr auto kNow = unixTime(1000s);

    /// Returns a suspect node in zone "b" that has a 60 ms RTT and was last seen 12 s ago. Two of
    /// three observers agree on its state.
    static NodeRecord makeDatabaseNode() {
        swimscope::diagnosis::NodeEvaluation status;
        status.agreeingObserverCount = 2;
        status.observerCount = 3;
        status.lossRate = 0.5;
        status.incarnation = 14;
        status.serfStatus = swimscope::app_protocols::SerfStatus::Alive;
        NodeRecord record =
            makeNodeRecord({"db-3", {swimscope::base::IpAddress::v4(10, 0, 3, 7), 7946}}, status);
        swimscope::gui::test::setVerdict(record, {swimscope::diagnosis::Verdict::Suspect});
        record.tags = {{"role", "db"}, {"zone", "b"}};
        record.addSample({unixTime(1ms), 60ms});
        record.addSample({unixTime(2ms), std::nullopt});
        record.lastSeen = kNow - 12000ms;
        record.addSuspecter({"web-1", Suspecter::Source::MemberList, false});
        return record;
    }

private Q_SLOTS:
    void distinguishesIncompleteFromInvalid() {
        for (const char* text :
             {"state:", "state:sus", "rtt>", "(state:dead", "state:dead |", "!", "\"half",
              "name:\"half", "state:dead tag.role=", "agree:pa", "lastseen:>"}) {
            const NodeFilter parsed(QString::fromLatin1(text));
            QVERIFY2(parsed.error().isIncomplete && !parsed.error().message.isEmpty(), text);
        }
        for (const char* text :
             {"state:purple", "color:red", "rtt>fast", "| a", "a )", "state:sus a", "state<dead"}) {
            const NodeFilter parsed(QString::fromLatin1(text));
            QVERIFY2(!parsed.error().isIncomplete && !parsed.error().message.isEmpty(), text);
        }
        QVERIFY(!NodeFilter("state:dead").error().isIncomplete);
    }

    void evaluatesExpressions_data() {
        QTest::addColumn<QString>("text");
        QTest::addColumn<bool>("passes");
        QTest::newRow("empty") << "" << true;
        QTest::newRow("state") << "state:suspect" << true;
        QTest::newRow("other state") << "state:alive" << false;
        QTest::newRow("case-insensitive state") << "STATE=Suspect" << true;
        QTest::newRow("exact name") << "name:db" << false;
        QTest::newRow("node") << "node:db-3" << true;
        QTest::newRow("name substring") << "name~DB" << true;
        QTest::newRow("address") << "address~10.0.3" << true;
        QTest::newRow("tag") << "tag.role:db" << true;
        QTest::newRow("case-insensitive tag key") << "tag.ROLE:DB" << true;
        QTest::newRow("missing tag") << "tag.rack:1" << false;
        QTest::newRow("negated missing tag") << "!tag.rack:1" << true;
        QTest::newRow("zone") << "zone:b" << true;
        QTest::newRow("rtt above") << "rtt>50" << true;
        QTest::newRow("rtt below") << "rtt<50" << false;
        QTest::newRow("rtt limits") << "rtt>=60 rtt<=60" << true;
        QTest::newRow("loss") << "loss:50" << true;
        QTest::newRow("incarnation") << "inc:14" << true;
        QTest::newRow("status") << "status:alive" << true;
        QTest::newRow("free text in the name") << "db-" << true;
        QTest::newRow("free text in tags") << "zone=b" << true;
        QTest::newRow("free text in the address") << "3.7:79" << true;
        QTest::newRow("free text in the state") << "susp" << true;
        QTest::newRow("free text without match") << "\"db 3\"" << false;
        QTest::newRow("and") << "state:suspect rtt>100" << false;
        QTest::newRow("or") << "rtt>100 | state:suspect" << true;
        QTest::newRow("and has higher precedence") << "state:suspect | state:dead rtt>100" << true;
        QTest::newRow("parentheses") << "(state:suspect | state:dead) rtt>100" << false;
        QTest::newRow("negated parentheses") << "!(rtt>100 | name~web)" << true;
        QTest::newRow("double negation") << "!!state:suspect" << true;
        QTest::newRow("agreement") << "agree<100" << true;
        QTest::newRow("agreement in percent") << "agree>66% agree<67%" << true;
        QTest::newRow("partial agreement") << "agree:partial" << true;
        QTest::newRow("full agreement") << "agree:all" << false;
        QTest::newRow("suspected by") << "suspectedby:WEB-1" << true;
        QTest::newRow("not suspected by") << "suspectedby:web" << false;
        QTest::newRow("suspected by substring") << "suspectedby~web" << true;
        QTest::newRow("last seen in seconds") << "lastseen>10" << true;
        QTest::newRow("last seen with a unit")
            << "lastseen>10s lastseen<1m lastseen>=12000MS lastseen<1.5d" << true;
        QTest::newRow("last seen too recently") << "lastseen>1h" << false;
        QTest::newRow("operator after a colon") << "lastseen:>10s agree:<=67 rtt:>50" << true;
        QTest::newRow("documented example")
            << "state:suspect name~db tag.role:db rtt>50 !state:left" << true;
    }
    void evaluatesExpressions() {
        QFETCH(QString, text);
        const NodeFilter parsed(text);
        QCOMPARE(parsed.error().message, QString());
        QTEST(parsed.matches(makeDatabaseNode(), kNow), "passes");
    }

    void reportsSyntaxErrors_data() {
        QTest::addColumn<QString>("text");
        QTest::addColumn<QString>("expectedError");
        QTest::newRow("field") << "color:red"
                               << "Unknown field \"color\". Valid fields: state, name";
        QTest::newRow("state") << "state:ill"
                               << "Invalid value for \"state\": expected one of alive, suspect";
        QTest::newRow("number") << "rtt>fast"
                                << "Invalid value for \"rtt\": expected a number (example: rtt>50)";
        QTest::newRow("time")
            << "lastseen>fast"
            << "Invalid value for \"lastseen\": expected a duration (example: lastseen>10s)";
        QTest::newRow("agreement")
            << "agree:never"
            << "Invalid value for \"agree\": expected a number (example: agree>50)";
        QTest::newRow("comparison of suspectedby")
            << "suspectedby>3"
            << "Field \"suspectedby\" does not support the \">\" operator";
        QTest::newRow("comparison of text") << "name>3"
                                            << "Field \"name\" does not support the \">\" operator";
        QTest::newRow("comparison of number")
            << "rtt~3"
            << "Field \"rtt\" does not support the \"~\" operator";
        QTest::newRow("comparison of state")
            << "state~al"
            << "Field \"state\" does not support the \"~\" operator";
        QTest::newRow("unclosed parenthesis") << "(state:dead"
                                              << "Missing closing parenthesis";
        QTest::newRow("unmatched parenthesis") << "state:dead)"
                                               << "Unmatched closing parenthesis";
        QTest::newRow("empty parentheses") << "()"
                                           << "Expected a condition";
        QTest::newRow("nothing after or") << "a |"
                                          << "Expected a condition";
        QTest::newRow("nothing before or") << "| a"
                                           << "Expected a condition";
        QTest::newRow("nothing after not") << "!"
                                           << "Expected a condition";
        QTest::newRow("quote") << "\"a"
                               << "Missing closing quotation mark";
        QTest::newRow("depth") << QString(10000, '(')
                               << "The filter expression is nested too deeply";
        QTest::newRow("repeated negation")
            << QString(10000, '!') << "The filter expression is nested too deeply";
    }
    void reportsSyntaxErrors() {
        QFETCH(QString, text);
        QFETCH(QString, expectedError);
        const QString error = NodeFilter(text).error().message;
        QVERIFY2(error.startsWith(expectedError), qPrintable(error));
    }

    void onlyLastSeenIsTimeDependent() {
        QVERIFY(NodeFilter("state:dead | lastseen>10s").isTimeDependent());
        QVERIFY(!NodeFilter("agree<100").isTimeDependent());
    }

    void missingValueNeverMatches() {
        const NodeRecord unmeasured = makeNodeRecord();
        for (const char* text :
             {"lastseen>0", "lastseen<100", "agree<100", "agree:all", "agree:partial"}) {
            QVERIFY2(!NodeFilter(text).matches(unmeasured, kNow), text);
        }
        QVERIFY(!NodeFilter("rtt<50").matches(unmeasured, kNow));
        QVERIFY(!NodeFilter("rtt>50").matches(unmeasured, kNow));
    }

    void buildsTermFromCell() {
        using Model = NodeTableModel;
        const NodeRecord node = makeDatabaseNode();
        QCOMPARE(makeCellFilterTerm(node, Model::StateColumn, kNow),
                 QStringLiteral("state:suspect"));
        QCOMPARE(makeCellFilterTerm(node, Model::Name, kNow), QStringLiteral("name:db-3"));
        QCOMPARE(makeCellFilterTerm(node, Model::Rtt, kNow), QStringLiteral("rtt>=60"));
        QCOMPARE(makeCellFilterTerm(node, Model::LastSeen, kNow), QStringLiteral("lastseen>=12"));
        QCOMPARE(makeCellFilterTerm(node, Model::Agreement, kNow), QStringLiteral("agree:partial"));
        QCOMPARE(makeCellFilterTerm(node, Model::SuspectedBy, kNow),
                 QStringLiteral("suspectedby:web-1"));
        QCOMPARE(makeCellFilterTerm(node, Model::Tags, kNow),
                 QStringLiteral("tags:\"role=db zone=b\""));
        QCOMPARE(makeCellFilterTerm(node, Model::TimeInState, kNow), QString());
        QCOMPARE(makeCellFilterTerm(node, Model::Segment, kNow), QString());
        for (int column = 0; column < Model::ColumnCount; ++column) {
            const QString term = makeCellFilterTerm(node, column, kNow);
            QVERIFY2(NodeFilter(term).matches(node, kNow), qPrintable(term));
        }
    }
};

SWIMSCOPE_GUI_TEST(NodeFilterTest)
#include "node_filter_test.moc"
