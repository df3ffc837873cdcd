#include "gui/models/filter/filter_completion.h"

#include <QtTest>

#include "gui/models/filter/node_filter.h"
#include "tests/gui/support/test_program.h"

using namespace swimscope::gui;

class FilterCompletionTest : public QObject {
    Q_OBJECT

    static FilterCompletion complete(const QString& text) {
        return completeFilter(
            text, NodeFilter::fields(
                      {{"web-1", "web 2"}, {{"role", {"db", "web"}}, {"zone", {"a", "b"}}}}));
    }

private Q_SLOTS:
    void completesFieldsAndTags() {
        QCOMPARE(complete("st").candidates, (QStringList{"state:", "status:"}));
        QCOMPARE(complete("st").from, 0);
        QCOMPARE(complete("state:dead tag").candidates,
                 (QStringList{"tags:", "tag.role:", "tag.zone:"}));
        QCOMPARE(complete("state:dead tag").from, 11);
        QCOMPARE(complete("rt").candidates, QStringList{"rtt>"});
        QVERIFY(complete("").candidates.isEmpty());
        QVERIFY(complete("state:dead ").candidates.isEmpty());
    }

    void completesFieldValues() {
        QVERIFY(complete("state:").candidates.join(u' ').startsWith("alive suspect dead left"));
        QCOMPARE(complete("(!state:s").candidates, QStringList{"suspect"});
        QCOMPARE(complete("(!state:s").from, 8);
        QVERIFY(complete("state:suspect").candidates.isEmpty());
        QCOMPARE(complete("tag.role:").candidates, (QStringList{"db", "web"}));
        QCOMPARE(complete("zone:").candidates, (QStringList{"a", "b"}));
        QCOMPARE(complete("name~w").candidates, (QStringList{"web-1", "\"web 2\""}));
        QCOMPARE(complete("name:\"web ").candidates, QStringList{"\"web 2\""});
        QVERIFY(complete("rtt>").candidates.isEmpty());
        QCOMPARE(complete("ag").candidates, QStringList{"agree<"});
        QCOMPARE(complete("la").candidates, QStringList{"lastseen>"});
        QCOMPARE(complete("su").candidates, QStringList{"suspectedby:"});
        QCOMPARE(complete("agree:").candidates, (QStringList{"all", "partial"}));
        QCOMPARE(complete("suspectedby:w").candidates, (QStringList{"web-1", "\"web 2\""}));
    }

    void completionsAreValidSyntax() {
        for (const QString& word : complete("t").candidates + complete("s").candidates) {
            const bool number = word.endsWith('>');
            const QString value = word == "state:" ? "dead" : number ? "1" : "x";
            QCOMPARE(NodeFilter(word + value).error().message, QString());
        }
    }
};

SWIMSCOPE_GUI_TEST(FilterCompletionTest)
#include "filter_completion_test.moc"
