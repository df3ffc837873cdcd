#include "gui/models/status/cluster_headline.h"

#include <QDateTime>

#include "tests/gui/support/status_builder.h"
#include "tests/gui/support/test_program.h"

using namespace swimscope;
using namespace swimscope::gui;
using namespace swimscope::gui::test;
using Level = ClusterHeadline::Level;
using diagnosis::Severity;

class ClusterHeadlineTest : public QObject {
    Q_OBJECT

    /// Returns a clock set to noon today, so that no test time falls on another day.
    static WallClock noon() {
        return {base::Instant{}, QDateTime(QDate::currentDate(), QTime(12, 0)).toMSecsSinceEpoch()};
    }
    static ClusterHeadline makeHeadline(const StatusBuilder& status) {
        return {status.build(), noon()};
    }
    static StatusBuilder criticalStatus() {
        return std::move(
            StatusBuilder().headline(Severity::Critical, base::phrase("cluster unhealthy")));
    }

private Q_SLOTS:
    void isEmptyBeforeFirstStatus() {
        const ClusterHeadline headline;
        QVERIFY(!headline.isAvailable());
        QCOMPARE(headline.text() + headline.timeText() + headline.shortText(), QString());
    }

    void showsStartTime() {
        const auto headline = makeHeadline(
            StatusBuilder().headline(Severity::Warning, base::phrase("one node is down"),
                                     base::Instant(std::chrono::minutes(5))));
        QCOMPARE(headline.text(), QStringLiteral("One node is down"));
        QCOMPARE(headline.timeText(), QStringLiteral("since 12:05:00"));
        QVERIFY(headline.level() == Level::Warning);
    }

    void showsAsOfTimeAfterSessionEnds() {
        auto headline = makeHeadline(StatusBuilder().healthy());
        QCOMPARE(headline.timeText(), QString());
        headline.markEnded();
        QCOMPARE(headline.timeText(), QStringLiteral("as of 12:00:00"));
    }

    void isNotHealthyWhileConnectionIsLost() {
        const auto headline = makeHeadline(
            StatusBuilder().healthy().connectionLost(base::Instant(-std::chrono::minutes(78))));
        QVERIFY(headline.level() != Level::Healthy);
        QCOMPARE(headline.timeText(), QStringLiteral("as of 10:42:00"));
        QCOMPARE(headline.shortText(), QStringLiteral("connection lost"));
    }

    void providesShortTextForTitle() {
        QCOMPARE(makeHeadline(StatusBuilder().healthy()).shortText(), QString());
        QCOMPARE(makeHeadline(criticalStatus().dead("a").dead("b")).shortText(),
                 QStringLiteral("2 dead"));
        QCOMPARE(makeHeadline(criticalStatus().suspects(3)).shortText(),
                 QStringLiteral("3 suspect"));
        QCOMPARE(makeHeadline(criticalStatus().dead("a").partitionGroups({{"a", "b"}, {"c"}}))
                     .shortText(),
                 QStringLiteral("partition with 2 group(s)"));
    }
};

SWIMSCOPE_GUI_TEST(ClusterHeadlineTest)
#include "cluster_headline_test.moc"
