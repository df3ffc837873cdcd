#include "gui/models/connectivity/connectivity_model.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QSignalSpy>

#include "tests/gui/support/event_builder.h"
#include "tests/gui/support/status_builder.h"
#include "tests/gui/support/test_program.h"
#include "tests/gui/support/times.h"

using namespace swimscope;
using namespace swimscope::gui;
using namespace swimscope::gui::test;

class ConnectivityModelTest : public QObject {
    Q_OBJECT

    using Verdict = poller::LinkProbed::Verdict;

    static EventBuilder& addProbeResult(EventBuilder& events, const std::string& from,
                                        const std::string& to, Verdict verdict, int rttMs = -1,
                                        std::optional<bool> delivers = std::nullopt) {
        poller::LinkProbed probed;
        probed.from = from;
        probed.to = to;
        probed.verdict = verdict;
        probed.oneWayDelivered = delivers;
        if (rttMs >= 0) {
            probed.rtt = std::chrono::milliseconds(rttMs);
        }
        return events.add(poller::PollerEvent{probed});
    }

private Q_SLOTS:
    void keepsLatestResultPerPair() {
        ConnectivityModel model;
        QSignalSpy changed(&model, &ConnectivityModel::layoutChanged);
        EventBuilder events;
        addProbeResult(events, "b", "a", Verdict::Reachable, 9);
        addProbeResult(events, "b", "a", Verdict::Reachable, 4);
        model.apply(events.take());
        QCOMPARE(changed.count(), 1);
        QCOMPARE(model.nodeCount(), 2);
        QCOMPARE(model.nodeNameAt(0), NodeName("a"));
        QCOMPARE(model.indexOf("b"), 1);
        QCOMPARE(model.indexOf("nobody"), -1);
        QCOMPARE(model.link(1, 0)->rtt.value(), 4ms);
        QVERIFY(model.link(0, 1) == nullptr);
        QCOMPARE(model.measuredPairCount(), 1);
        model.clear();
        QCOMPARE(model.nodeCount(), 0);
    }

    void sortsNumberedNodesNaturally() {
        ConnectivityModel model;
        EventBuilder events;
        addProbeResult(events, "n10", "n1", Verdict::Reachable);
        model.apply(addProbeResult(events, "n10", "n2", Verdict::Reachable).take());
        QCOMPARE(model.indexOf("n1"), 0);
        QCOMPARE(model.indexOf("n2"), 1);
        QCOMPARE(model.indexOf("n10"), 2);
    }

    void keepsTheDirectionUntilAProbeSucceeds() {
        ConnectivityModel model;
        EventBuilder events;
        addProbeResult(events, "a", "b", Verdict::Unreachable, -1, true);
        addProbeResult(events, "b", "a", Verdict::Unreachable, -1, false);
        model.apply(addProbeResult(events, "b", "a", Verdict::Unreachable).take());
        QVERIFY(model.link(1, 0)->delivers == false);

        addProbeResult(events, "b", "a", Verdict::Reachable, 1);
        model.apply(addProbeResult(events, "b", "a", Verdict::Unreachable).take());
        QVERIFY(!model.link(1, 0)->delivers.has_value());
    }

    void listsFailedProbesUntilTheySucceed() {
        ConnectivityModel model;
        EventBuilder events;
        addProbeResult(events, "n10", "n1", Verdict::Unreachable);
        addProbeResult(events, "n2", "n1", Verdict::Unreachable);
        model.apply(addProbeResult(events, "n1", "n2", Verdict::HelperUnresponsive).take());
        QCOMPARE(model.failedProbes().size(), std::size_t{2});
        QCOMPARE(model.failedProbes()[0].from, NodeName("n2"));
        model.apply(addProbeResult(events, "n2", "n1", Verdict::Reachable).take());
        QCOMPARE(model.failedProbes().size(), std::size_t{1});
        QCOMPARE(model.failedProbes()[0].from, NodeName("n10"));
    }

    void countsUnmeasuredNodes() {
        ConnectivityModel model;
        EventBuilder events;
        addProbeResult(events, "a", "b", Verdict::Reachable, 4);
        model.apply(events.take());
        auto status = std::make_shared<diagnosis::ClusterStatus>();
        for (const char* name : {"a", "b", "c", "us"}) {
            diagnosis::NodeEvaluation member;
            member.nodeVerdict.verdict = diagnosis::Verdict::Alive;
            member.isVisitor = std::string_view(name) == "us";
            status->members.append({wire::Identity::create({name}), std::move(member)});
        }
        model.apply(events.add(events::StatusEvaluated{status}).take());
        QCOMPARE(model.unmeasuredNodeCount(), 1);
        addProbeResult(events, "c", "a", Verdict::Reachable, 4);
        model.apply(events.add(events::StatusEvaluated{status}).take());
        QCOMPARE(model.unmeasuredNodeCount(), 0);
    }

    void newMeasurementReplacesPrevious() {
        ConnectivityModel model;
        EventBuilder events;
        addProbeResult(events, "a", "b", Verdict::Reachable, 3);
        addProbeResult(events, "gone", "a", Verdict::HelperUnresponsive);
        model.apply(events.take());
        QCOMPARE(model.nodeCount(), 3);
        QCOMPARE(model.measuredPairCount(), qint64{1});
        model.beginMeasurement(7);
        QVERIFY(model.isMeasuring());
        QCOMPARE(model.measuredPairCount(), qint64{0});
        addProbeResult(events, "b", "a", Verdict::Reachable, 3);
        model.apply(events.commandResult(6, /*ok=*/true, "stopped").take());
        QVERIFY(model.isMeasuring());
        QCOMPARE(model.nodeCount(), 3);
        model.apply(events.commandResult(7, /*ok=*/false, "no node is responding").take());
        QCOMPARE(model.nodeCount(), 2);
        QVERIFY(!model.isMeasuring());
        QVERIFY(!model.failureReason().empty());
    }

    void downNodeHasNoLinksUntilItRecovers() {
        ConnectivityModel model;
        EventBuilder events;
        addProbeResult(events, "a", "g", Verdict::Reachable, 4);
        addProbeResult(events, "g", "a", Verdict::Unreachable);
        addProbeResult(events, "a", "b", Verdict::Reachable, 4);
        model.apply(events.take());
        QCOMPARE(model.failedProbes().size(), std::size_t{1});
        events.after(1000);
        const auto dead = StatusBuilder().deadWithoutAddress("g", events.instant());
        model.apply(events.add(events::StatusEvaluated{dead}).take());
        QCOMPARE(model.freshness(0, 2), LinkFreshness::NodeDown);
        QCOMPARE(model.freshness(0, 1), LinkFreshness::Current);
        QVERIFY(model.failedProbes().empty());
        events.after(1000);
        addProbeResult(events, "a", "g", Verdict::Unreachable);
        model.apply(events.take());
        QVERIFY(model.failedProbes().empty());
        model.apply(events.add(events::StatusEvaluated{StatusBuilder()}).take());
        QCOMPARE(model.listTestedLinks().size(), std::size_t{1});
        const auto recovered = StatusBuilder().recovered("g", events.instant());
        model.apply(events.add(events::StatusEvaluated{recovered}).take());
        QVERIFY(model.failedProbes().empty());
        model.apply(addProbeResult(events.after(1000), "a", "g", Verdict::Unreachable).take());
        QCOMPARE(model.failedProbes().size(), std::size_t{1});
    }

    void ignoresFailuresDuringConnectionLoss() {
        ConnectivityModel model;
        EventBuilder events;
        addProbeResult(events, "a", "b", Verdict::Reachable, 4);
        addProbeResult(events, "b", "a", Verdict::Unreachable);
        model.apply(events.take());
        events.after(1000);
        StatusBuilder disconnected;
        disconnected.recovered("a", {}).recovered("b", {}).connectionLost(events.instant());
        model.apply(events.add(events::StatusEvaluated{disconnected}).take());
        QCOMPARE(model.freshness(1, 0), LinkFreshness::Outdated);
        events.after(1000);
        const auto again =
            StatusBuilder().recovered("a", events.instant()).recovered("b", events.instant());
        model.apply(events.add(events::StatusEvaluated{again}).take());
        QCOMPARE(model.freshness(1, 0), LinkFreshness::Outdated);
        QCOMPARE(model.freshness(0, 1), LinkFreshness::Current);
        QVERIFY(model.failedProbes().empty());
        events.after(1000);
        addProbeResult(events, "b", "a", Verdict::Unreachable);
        model.apply(events.take());
        QCOMPARE(model.freshness(1, 0), LinkFreshness::Current);
        QCOMPARE(model.failedProbes().size(), std::size_t{1});
    }

    void exportsOneRecordPerPair() {
        ConnectivityModel model;
        EventBuilder events;
        addProbeResult(events, "a", "b", Verdict::Reachable, 3);
        model.apply(events.take());
        addProbeResult(events, "b", "a", Verdict::HelperUnresponsive, -1);
        model.apply(events.take());
        const QJsonArray pairs =
            QJsonDocument::fromJson(toJson(model.exportRows({0, 1})).toUtf8()).array();
        QCOMPARE(pairs.size(), 2);
        QCOMPARE(pairs[0].toObject()["to"].toString(), QStringLiteral("b"));
        QVERIFY(pairs[0].toObject()["reachable"].toBool());
        QCOMPARE(pairs[0].toObject()["rttMs"].toDouble(), 3.0);
        QVERIFY(!pairs[1].toObject().contains("reachable"));
    }
};

SWIMSCOPE_GUI_TEST(ConnectivityModelTest)
#include "connectivity_model_test.moc"
