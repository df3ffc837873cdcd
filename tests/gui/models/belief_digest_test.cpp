#include "gui/models/belief_digest.h"

#include "tests/gui/support/tables.h"
#include "tests/gui/support/test_program.h"

using namespace swimscope;
using namespace swimscope::gui;
using namespace swimscope::gui::test;

class BeliefDigestTest : public QObject {
    Q_OBJECT

    static std::shared_ptr<const BeliefDigest> digestOf(const std::vector<Table>& tables) {
        Story story;
        answered(story, tables);
        return arrangeBeliefs(story.concluded, {story.instant(), story.now()});
    }
    static QString rowAt(const BeliefDigest& digest, std::size_t row) {
        return QString::fromStdString(
            std::string(digest.status->opinions.members()[digest.rows[row]]));
    }
    static QString columnAt(const BeliefDigest& digest, std::size_t column) {
        return QString::fromStdString(digest.status->opinions.observers()[digest.columns[column]]);
    }

private Q_SLOTS:
    void putsDisagreementsFirstByIsland() {
        const auto digest = digestOf(splitCluster());
        QCOMPARE(digest->islands.size(), std::size_t{2});
        QCOMPARE(digest->disagreeing, 5);
        QCOMPARE(rowAt(*digest, 0), QStringLiteral("a"));
        QCOMPARE(rowAt(*digest, 5), QStringLiteral("x"));
        QCOMPARE(digest->columnRows[0].value(), digest->rows[0]);
    }

    void whoDissentsComesFirstAmongManyObservers() {
        std::vector<Table> tables;
        for (int i = 0; i < 200; ++i) {
            const std::string name = "node-" + std::to_string(1000 + i);
            tables.push_back(Table(name).holds(
                "node-1007", i == 150 ? watch::Belief::Dead : watch::Belief::Alive));
        }
        const auto digest = digestOf(tables);
        QCOMPARE(columnAt(*digest, 0), QStringLiteral("node-1150"));
        QCOMPARE(columnAt(*digest, 1), QStringLiteral("node-1000"));
        QCOMPARE(digest->disagreeing, 1);
        QCOMPARE(digest->disagreeingCells, std::int64_t{1});
    }

    void whoHasForgottenTheDeadAgreesWithWhoBuriesThem() {
        const auto digest =
            digestOf({Table("a").holds("a").holds("b").holds("x", watch::Belief::Dead),
                      Table("b").holds("a").holds("b")});
        QCOMPARE(digest->disagreeing, 0);
    }

    void whoeverFellSilentStandsBehindThePresent() {
        Story story;
        answered(story, {Table("a").holds("b"), Table("b").holds("b")});
        auto status = std::make_shared<diagnosis::ClusterStatus>(*story.concluded);
        status->opinions.setPresent(0, false);
        const auto digest = arrangeBeliefs(status, {});
        QCOMPARE(columnAt(*digest, 1), QStringLiteral("a"));
    }
};

SWIMSCOPE_GUI_TEST(BeliefDigestTest)
#include "belief_digest_test.moc"
