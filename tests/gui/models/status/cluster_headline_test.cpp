#include "gui/models/status/cluster_headline.h"

#include <QDateTime>

#include "tests/gui/support/status_builder.h"
#include "tests/gui/support/test_program.h"

using namespace swimscope;
using namespace swimscope::gui;
using namespace swimscope::gui::test;
using diagnosis::Health;

class ClusterHeadlineTest : public QObject {
    Q_OBJECT

    /// Returns a clock set to noon today, so that no test time falls on another day.
    static WallClock noon() {
        return {base::Instant{},
                swimscope::gui::fromDateTime(QDateTime(QDate::currentDate(), QTime(12, 0)))};
    }
    static ClusterHeadline makeHeadline(const StatusBuilder& status) {
        return {status.build(), noon()};
    }

private Q_SLOTS:
    void isEmptyBeforeFirstStatus() {
        const ClusterHeadline headline;
        QVERIFY(!headline.isAvailable());
        QCOMPARE(headline.text() + headline.timeText(), QString());
    }

    void showsStartTime() {
        const auto headline =
            makeHeadline(StatusBuilder().headline(Health::Warning, base::phrase("one node is down"),
                                                  base::Instant(std::chrono::minutes(5))));
        QCOMPARE(headline.text(), QStringLiteral("One node is down"));
        QCOMPARE(headline.timeText(), QStringLiteral("began at 12:05:00"));
        QVERIFY(headline.health() == Health::Warning);
    }

    void showsAsOfTimeAfterSessionEnds() {
        auto headline = makeHeadline(StatusBuilder().healthy());
        QCOMPARE(headline.timeText(), QString());
        headline.markEnded();
        QCOMPARE(headline.timeText(), QStringLiteral("as of 12:00:00"));
    }

    void showsAsOfTimeWhileConnectionIsLost() {
        const auto headline = makeHeadline(
            StatusBuilder().healthy().connectionLost(base::Instant(-std::chrono::minutes(78))));
        QCOMPARE(headline.timeText(), QStringLiteral("as of 10:42:00"));
    }

    void titleShowsTheStatusOfTheEngine() {
        QCOMPARE(makeHeadline(StatusBuilder().dead("a").healthy()).makeTitle("prod"), "prod");
        QCOMPARE(makeHeadline(StatusBuilder().headline(Health::Converging, base::verbatim("text")))
                     .makeTitle("prod"),
                 "Converging: prod");
    }
};

SWIMSCOPE_GUI_TEST(ClusterHeadlineTest)
#include "cluster_headline_test.moc"
