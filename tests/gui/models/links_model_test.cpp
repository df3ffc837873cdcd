#include "gui/models/links_model.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QSignalSpy>

#include "tests/gui/support/reports.h"
#include "tests/gui/support/statuses.h"
#include "tests/gui/support/test_program.h"

using namespace swimscope;
using namespace swimscope::gui;
using namespace swimscope::gui::test;

class LinksModelTest : public QObject {
    Q_OBJECT

    using Verdict = watch::LinkProbed::Verdict;

    static Story& measured(Story& story, const std::string& from, const std::string& to,
                           Verdict verdict, int rttMs = -1,
                           std::optional<bool> delivers = std::nullopt) {
        watch::LinkProbed probed;
        probed.from = from;
        probed.to = to;
        probed.verdict = verdict;
        probed.delivers = delivers;
        if (rttMs >= 0) {
            probed.rtt = std::chrono::milliseconds(rttMs);
        }
        return story.add(watch::Event{probed});
    }

private Q_SLOTS:
    void keepsTheNewestWordOfEveryPair() {
        LinksModel model;
        QSignalSpy changed(&model, &LinksModel::changed);
        Story story;
        measured(story, "b", "a", Verdict::Reaches, 9);
        measured(story, "b", "a", Verdict::Reaches, 4);
        model.apply(story.take());
        QCOMPARE(changed.count(), 1);
        QCOMPARE(model.count(), 2);
        QCOMPARE(model.name(0), QStringLiteral("a"));
        QCOMPARE(model.indexOf("b"), 1);
        QCOMPARE(model.indexOf("nobody"), -1);
        QCOMPARE(model.link(1, 0)->rttMs, 4.0);
        QVERIFY(model.link(0, 1) == nullptr);
        QCOMPARE(model.measuredPairs(), 1);
        model.clear();
        QCOMPARE(model.count(), 0);
    }

    void namesOneWayLinksFirst() {
        LinksModel model;
        Story story;
        measured(story, "a", "c", Verdict::Reaches, 45);
        measured(story, "a", "b", Verdict::DoesNot);
        measured(story, "b", "a", Verdict::DoesNot);
        measured(story, "c", "d", Verdict::DoesNot, -1, false);
        measured(story, "d", "c", Verdict::DoesNot, -1, true);
        measured(story, "a", "c", Verdict::Reaches, 40);
        measured(story, "c", "a", Verdict::Reaches, 2);
        model.apply(story.take());
        QCOMPARE(model.odd().size(), std::size_t{3});
        QCOMPARE(model.odd()[0].kind, OddLink::OneWay);
        QCOMPARE(model.odd()[0].from, QStringLiteral("c"));
        QCOMPARE(model.odd()[0].to, QStringLiteral("d"));
        QCOMPARE(model.odd()[1].kind, OddLink::Unreached);
        QCOMPARE(model.odd()[2].kind, OddLink::Uneven);
        QCOMPARE(model.odd()[2].from, QStringLiteral("a"));
    }

    void sharesRoundTripsOutInSixSteps() {
        LinksModel model;
        Story story;
        for (int i = 0; i < 60; ++i) {
            measured(story, "n" + std::to_string(i), "m", Verdict::Reaches, i);
        }
        model.apply(story.take());
        QCOMPARE(model.steps().size(), std::size_t{5});
        QCOMPARE(model.heat(0), 0);
        QCOMPARE(model.heat(59), 5);
        QVERIFY(model.heat(20) < model.heat(40));
    }

    void whatDiffersByChanceLooksAlike() {
        LinksModel model;
        Story story;
        for (int i = 0; i < 20; ++i) {
            measured(story, "n" + std::to_string(i), "m", Verdict::Reaches, 20 + i % 4);
        }
        measured(story, "far", "m", Verdict::Reaches, 90);
        model.apply(story.take());
        QCOMPARE(model.heat(20), 0);
        QCOMPARE(model.heat(23), 0);
        QCOMPARE(model.heat(90), 5);
        model.clear();
        measured(story, "a", "m", Verdict::Reaches, 0);
        measured(story, "b", "m", Verdict::Reaches, 1);
        model.apply(story.take());
        QCOMPARE(model.heat(0.26), model.heat(0.9));
    }

    void countsWhoCameSince() {
        LinksModel model;
        Story story;
        measured(story, "a", "b", Verdict::Reaches, 4);
        model.apply(story.take());
        auto status = std::make_shared<diagnosis::ClusterStatus>();
        for (const char* name : {"a", "b", "c", "us"}) {
            diagnosis::Assessment member;
            member.judgement.verdict = diagnosis::Verdict::Alive;
            member.came = story.instant();
            member.swimscope = std::string_view(name) == "us";
            status->members.append({wire::Identity::of({name}), std::move(member)});
        }
        model.apply(story.add(observe::Concluded{status}).take());
        QCOMPARE(model.newcomers(), 1);
        measured(story, "c", "a", Verdict::Reaches, 4);
        model.apply(story.add(observe::Concluded{status}).take());
        QCOMPARE(model.newcomers(), 0);
    }

    void aPairMeasuredAnewIsJudgedAnew() {
        LinksModel model;
        Story story;
        measured(story, "a", "b", Verdict::DoesNot, -1);
        measured(story, "b", "a", Verdict::Reaches, 2);
        model.apply(story.take());
        QCOMPARE(model.odd().size(), std::size_t{1});
        QCOMPARE(model.odd()[0].kind, OddLink::OneWay);
        measured(story, "a", "b", Verdict::Reaches, 400);
        model.apply(story.take());
        QVERIFY2(model.odd().empty(), "one slow ping is no slow way");
        measured(story, "a", "b", Verdict::Reaches, 300);
        model.apply(story.take());
        QCOMPARE(model.odd().size(), std::size_t{1});
        QCOMPARE(model.odd()[0].kind, OddLink::Uneven);
        measured(story, "a", "b", Verdict::Reaches, 2);
        model.apply(story.take());
        QVERIFY(model.odd().empty());
        QCOMPARE(model.measuredPairs(), qint64{2});
        QVERIFY(model.steps().back() < 10);
        model.clear();
        QVERIFY(model.steps().empty());
    }

    void aSlowWayIsOneThatIsSlowInTwoMeasurements() {
        LinksModel model;
        Story story;
        const auto measure = [&](int there) {
            model.asked(1);
            measured(story, "a", "b", Verdict::Reaches, there);
            measured(story, "b", "a", Verdict::Reaches, 2);
            model.apply(story.outcome(1, /*ok=*/true, "done").take());
            return model.odd().size();
        };
        QCOMPARE(measure(400), std::size_t{0});
        QCOMPARE(measure(2), std::size_t{0});
        QCOMPARE(measure(300), std::size_t{0});
        QCOMPARE(measure(500), std::size_t{1});
    }

    void aMeasurementIsAboutWhomItAsked() {
        LinksModel model;
        Story story;
        measured(story, "a", "b", Verdict::Reaches, 3);
        measured(story, "gone", "a", Verdict::HelperUnresponsive);
        model.apply(story.take());
        QCOMPARE(model.count(), 3);
        QCOMPARE(model.measuredPairs(), qint64{1});
        QCOMPARE(model.unansweredPairs(), qint64{1});
        model.asked(7);
        QVERIFY(model.isMeasuring());
        QCOMPARE(model.count(), 0);
        measured(story, "b", "a", Verdict::Reaches, 3);
        model.apply(story.outcome(6, /*ok=*/true, "stopped").take());
        QVERIFY(model.isMeasuring());
        QCOMPARE(model.count(), 2);
        QCOMPARE(model.unansweredPairs(), qint64{0});
        model.apply(story.outcome(7, /*ok=*/false, "nobody answers").take());
        QVERIFY(!model.isMeasuring());
        QVERIFY(!model.failure().empty());
    }

    /// What was measured before somebody fell silent is no present link, and nothing odd.
    void aLinkOfWhoIsGoneIsPast() {
        LinksModel model;
        Story story;
        measured(story, "a", "g", Verdict::Reaches, 4);
        measured(story, "g", "a", Verdict::DoesNot);
        measured(story, "a", "b", Verdict::Reaches, 4);
        model.apply(story.take());
        QCOMPARE(model.odd().size(), std::size_t{1});
        story.after(1000);
        const auto dead = StatusBuilder().lost("g", story.instant());
        model.apply(story.add(observe::Concluded{dead}).take());
        QCOMPARE(model.age(0, 2), LinkAge::BeforeGone);
        QCOMPARE(model.age(0, 1), LinkAge::Present);
        QVERIFY(model.odd().empty());
        story.after(1000);
        measured(story, "a", "g", Verdict::DoesNot);
        model.apply(story.take());
        QCOMPARE(model.age(0, 2), LinkAge::Present);
        QCOMPARE(model.odd().size(), std::size_t{1});
    }

    void whatFailedWhileWeWereAwayIsNotKnown() {
        LinksModel model;
        Story story;
        measured(story, "a", "b", Verdict::Reaches, 4);
        measured(story, "b", "a", Verdict::DoesNot);
        model.apply(story.take());
        story.after(1000);
        StatusBuilder blind;
        blind.back("a", {}).back("b", {}).blind(story.instant());
        model.apply(story.add(observe::Concluded{blind}).take());
        QCOMPARE(model.age(1, 0), LinkAge::WhileAway);
        story.after(1000);
        const auto again = StatusBuilder().back("a", story.instant()).back("b", story.instant());
        model.apply(story.add(observe::Concluded{again}).take());
        QCOMPARE(model.age(1, 0), LinkAge::WhileAway);
        QCOMPARE(model.age(0, 1), LinkAge::Present);
        QVERIFY(model.odd().empty());
        story.after(1000);
        measured(story, "b", "a", Verdict::DoesNot);
        model.apply(story.take());
        QCOMPARE(model.age(1, 0), LinkAge::Present);
        QCOMPARE(model.odd().size(), std::size_t{1});
    }

    void isExportedPairByPair() {
        LinksModel model;
        Story story;
        measured(story, "a", "b", Verdict::Reaches, 3);
        model.apply(story.take());
        measured(story, "b", "a", Verdict::HelperUnresponsive, -1);
        model.apply(story.take());
        const QJsonArray pairs =
            QJsonDocument::fromJson(asJson(model.plainRows({0, 1})).toUtf8()).array();
        QCOMPARE(pairs.size(), 2);
        QCOMPARE(pairs[0].toObject()["to"].toString(), QStringLiteral("b"));
        QVERIFY(pairs[0].toObject()["reachable"].toBool());
        QCOMPARE(pairs[0].toObject()["rttMs"].toDouble(), 3.0);
        QVERIFY(!pairs[1].toObject().contains("reachable"));
    }
};

SWIMSCOPE_GUI_TEST(LinksModelTest)
#include "links_model_test.moc"
