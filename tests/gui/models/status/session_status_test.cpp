#include "gui/models/status/session_status.h"

#include <QSignalSpy>
#include <QtTest>

#include "tests/gui/support/event_builder.h"
#include "tests/gui/support/member_view_builder.h"
#include "tests/gui/support/session_settings.h"
#include "tests/gui/support/test_program.h"
#include "tests/gui/support/times.h"
#include "tests/support/diagnosis_builder.h"

using namespace swimscope::gui;
using swimscope::gui::test::EventBuilder;
namespace base = swimscope::base;
namespace diagnosis = swimscope::diagnosis;
namespace events = swimscope::events;
namespace swim = swimscope::swim;

class SessionStatusTest : public QObject {
    Q_OBJECT

    using Phase = SessionStatus::Phase;
    using Severity = events::SessionNotice::Severity;

    static events::NodeMetrics traffic(std::uint64_t in, std::uint64_t out) {
        events::NodeMetrics report;
        report.counters.modify([=](swim::Counters& counters) {
            counters.packetsIn = in;
            counters.packetsOut = out;
            counters.rejected = 3;
            counters.health = 2;
        });
        report.dropped = 7;
        return report;
    }

private Q_SLOTS:
    void payloadLimitsFollowSession() {
        SessionStatus status;
        status.setStarting(swimscope::gui::test::sessionSettings("me", AccessMode::Join));
        events::SessionStarted started;
        started.app = "serf";
        started.payloadLimits.raw.bestEffort = 1000;
        EventBuilder events;
        status.apply(events.add(started).take());
        QCOMPARE(status.sendContext().limits.raw.bestEffort, 1000u);
        QVERIFY(status.sendContext().usesSerfProtocol());
        events::ConnectionState observing;
        observing.mode = AccessMode::ObserveTcp;
        started = {};
        started.app = "auto";
        status.apply(events.add(observing).add(started).take());
        QCOMPARE(status.sendContext().limits.raw.bestEffort, 0u);
        QVERIFY(status.sendContext().usesSerfProtocol());
    }

    void observeSessionConnectsOnFirstResponse() {
        using swimscope::gui::test::addPollRound;
        using swimscope::gui::test::MemberViewBuilder;
        namespace poller = swimscope::poller;
        SessionStatus status;
        status.setStarting(swimscope::gui::test::sessionSettings({}, AccessMode::ObserveTcp));
        QVERIFY(status.isObserving());
        EventBuilder events;
        status.apply(events.started("").take());
        QCOMPARE(status.phase(), Phase::Starting);
        const auto reason = swimscope::test::makeEndpointDiagnosis(
            "10.0.0.1:7946", swimscope::diagnosis::CauseCode::NothingListens,
            "Connection refused.");
        events.add(swimscope::events::EndpointDiagnosed{1, reason});
        status.apply(events.take());
        QVERIFY(status.notices().failure() != nullptr);
        QVERIFY(*status.notices().failure() == reason);
        events::ConnectionState joined;
        joined.kind = events::ConnectionState::Kind::Joined;
        status.apply(events.add(joined).take());
        QVERIFY2(status.notices().failure() == nullptr,
                 "a seed failure must be cleared once peers list the local node");
        status.apply(events.add(events::ConnectionState()).take());
        QVERIFY(status.notices().failure() != nullptr);
        addPollRound(events.after(500), {MemberViewBuilder("a").add("a")});
        addPollRound(events.after(500), {MemberViewBuilder("b").add("a")});
        status.apply(events.take());
        QCOMPARE(status.phase(), Phase::Observing);
        QVERIFY(status.notices().failure() == nullptr);
        auto deadSeed = reason;
        deadSeed.address.port = 1;
        events::ConnectionState observing;
        observing.mode = AccessMode::Observe;
        events.add(observing).add(swimscope::events::EndpointDiagnosed{2, deadSeed});
        addPollRound(events, {MemberViewBuilder("b").add("a")});
        status.apply(events.take());
        QVERIFY2(status.notices().failure() == nullptr, "another node responds");
        addPollRound(events.after(500),
                     {MemberViewBuilder("a").add("a"), MemberViewBuilder("b").add("a")});
        status.apply(events.take());
        QCOMPARE(status.metrics().observerCount(), 2);
        QVERIFY(status.metrics().lastPollTime() >= swimscope::gui::test::kStart + 1000ms);
    }

    void keepsTheProductWhileNoNodeResponds() {
        SessionStatus status;
        const auto connected = std::make_shared<diagnosis::ClusterStatus>();
        connected->pools.emplace_back().application = "Consul";
        for (const auto& update : {connected, std::make_shared<diagnosis::ClusterStatus>()}) {
            status.apply(EventBuilder().add(events::StatusEvaluated{update}).take());
            QVERIFY(status.cluster().pools == connected->pools);
        }
        status.setStarting(swimscope::gui::test::sessionSettings({}, AccessMode::Observe));
        QVERIFY(status.cluster().pools.empty());
    }

    void keepsAPersistentWarningAfterTheJoin() {
        SessionStatus status;
        status.setStarting(swimscope::gui::test::sessionSettings({}, AccessMode::Join));
        events::ConnectionState joined;
        joined.mode = AccessMode::Join;
        joined.kind = events::ConnectionState::Kind::Joined;
        const events::SessionNotice warning{Severity::Warning,
                                            swimscope::base::verbatim("conflict"),
                                            /*persistent=*/true};
        status.apply(EventBuilder().add(warning).add(joined).take());
        QCOMPARE(status.notices().text(), QStringLiteral("conflict"));
        status.setStarting(swimscope::gui::test::sessionSettings({}, AccessMode::Join));
        QCOMPARE(status.notices().text(), QString());
    }

    void clearsTheWarningsAboutTheLocalNodeWhenItStops() {
        SessionStatus status;
        status.setStarting(swimscope::gui::test::sessionSettings({}, AccessMode::Join));
        events::ConnectionState state;
        state.mode = AccessMode::Join;
        const events::SessionNotice warning{Severity::Warning, swimscope::base::verbatim("port"),
                                            /*persistent=*/true};
        status.apply(EventBuilder().add(warning).add(state).take());
        QCOMPARE(status.notices().text(), QStringLiteral("port"));
        state.mode = AccessMode::Observe;
        status.apply(EventBuilder().add(state).take());
        QCOMPARE(status.notices().text(), QString());
        state.mode = AccessMode::Join;
        status.apply(EventBuilder().add(warning).add(state).take());
        status.setLeaving();
        status.apply(EventBuilder().add(events::SessionEnded{}).take());
        QCOMPARE(status.notices().text(), QString());
    }

    void keepsTheReasonForAnAbortedJoinUntilTheNextJoin() {
        SessionStatus status;
        status.setStarting(swimscope::gui::test::sessionSettings({}, AccessMode::Join));
        events::ConnectionState joining;
        joining.mode = AccessMode::Join;
        const events::SessionNotice crash{Severity::Error, swimscope::base::verbatim("crash"),
                                          /*persistent=*/true};
        const events::SessionNotice warning{Severity::Warning, swimscope::base::verbatim("UDP")};
        const events::SessionNotice recovery{Severity::Info, swimscope::base::verbatim("UDP")};
        status.apply(EventBuilder().add(joining).add(crash).add(events::ConnectionState()).take());
        status.apply(EventBuilder().add(warning).add(recovery).take());
        QCOMPARE(status.notices().text(), QStringLiteral("crash"));
        QVERIFY(status.notices().isError());
        status.apply(EventBuilder().add(joining).take());
        QCOMPARE(status.notices().text(), QString());
    }

    void clearsAPersistentWarningWhenItsConditionEnds() {
        SessionStatus status;
        status.setStarting(swimscope::gui::test::sessionSettings({}, AccessMode::Observe));
        for (const Severity severity : {Severity::Warning, Severity::Info}) {
            const events::SessionNotice notice{severity, swimscope::base::verbatim("history"),
                                               /*persistent=*/true};
            status.apply(EventBuilder().add(notice).take());
            QCOMPARE(status.notices().text().isEmpty(), severity == Severity::Info);
        }
    }

    void keepsJoinErrorUntilJoined() {
        SessionStatus status;
        status.setStarting(swimscope::gui::test::sessionSettings({}, AccessMode::Join));
        EventBuilder events;
        const auto reason = swimscope::base::verbatim("the name a is already in use");
        events.add(events::SessionNotice{Severity::Error, reason}).add(events::ConnectionState());
        swimscope::gui::test::addPollRound(events,
                                           {swimscope::gui::test::MemberViewBuilder("a").add("a")});
        status.apply(events.take());
        QCOMPARE(status.notices().text(), QStringLiteral("the name a is already in use"));
        events::ConnectionState joined;
        joined.mode = AccessMode::Join;
        joined.kind = events::ConnectionState::Kind::Joined;
        status.apply(events.add(joined).take());
        QCOMPARE(status.notices().text(), QString());
    }

    void observeSessionDetectsApplication() {
        SessionStatus status;
        status.setStarting(swimscope::gui::test::sessionSettings({}, AccessMode::ObserveTcp));
        EventBuilder events;
        events::SessionStarted started;
        started.app = "auto";
        events.add(started);
        auto detected = std::make_shared<swimscope::diagnosis::ClusterStatus>();
        detected->productId = "alertmanager";
        status.apply(events.add(events::StatusEvaluated{detected}).take());
        QVERIFY(status.readOnlyReason().contains("Alertmanager is read-only"));
        detected = std::make_shared<swimscope::diagnosis::ClusterStatus>();
        detected->productId = "dskit";
        status.apply(events.add(events::StatusEvaluated{detected}).take());
        QVERIFY(status.readOnlyReason().contains("is read-only"));
    }

    void followsSessionLifecycle() {
        SessionStatus status;
        QSignalSpy changed(&status, &SessionStatus::changed);
        QCOMPARE(status.phase(), Phase::Offline);
        ConnectionSettings settings = swimscope::gui::test::sessionSettings("me");
        settings.source = swimscope::session::DemoSource{};
        status.setStarting(settings);
        QCOMPARE(status.phase(), Phase::Starting);
        QVERIFY(status.isDemo());
        events::SessionStarted started;
        started.name = "me-2";
        started.address = {base::IpAddress::v4(127, 0, 0, 1), 7946};
        started.app = "serf";
        started.label = "eu";
        started.encrypted = true;
        EventBuilder events;
        status.apply(events.add(started).take());
        QCOMPARE(status.phase(), Phase::Joined);
        QCOMPARE(status.nodeName(), NodeName("me-2"));
        QCOMPARE(status.address(), QStringLiteral("127.0.0.1:7946"));
        QCOMPARE(status.cluster().application, QStringLiteral("serf"));
        QCOMPARE(status.cluster().label, QStringLiteral("eu"));
        QVERIFY(status.cluster().isEncrypted);
        status.setLeaving();
        QCOMPARE(status.phase(), Phase::Leaving);
        status.setEnded({});
        QCOMPARE(status.phase(), Phase::Ended);
        QVERIFY(status.notices().text().isEmpty());
        QCOMPARE(changed.count(), 4);
    }

    void resetsOnNewSession() {
        SessionStatus status;
        EventBuilder events;
        status.apply(
            events.started("old").add(traffic(5, 5)).notice(Severity::Error, "bad").take());
        status.setStarting(swimscope::gui::test::sessionSettings("new"));
        QVERIFY(status.address().isEmpty());
        QVERIFY(status.notices().text().isEmpty());
        QVERIFY(!status.notices().isError());
        QCOMPARE(status.metrics().droppedEventCount(), std::uint64_t(0));
        QCOMPARE(status.metrics().healthScore(), 0u);
    }

    void countsAllTrafficInJoinModeAndDropsToZeroWithoutSamples() {
        SessionStatus status;
        status.setStarting(swimscope::gui::test::sessionSettings({}, AccessMode::Join));
        EventBuilder events;
        events::PollerMetrics totals;
        events.add(totals).after(2000).add(traffic(7, 7));
        totals.totalBytesReceived = 8000;
        totals.totalBytesSent = 2000;
        status.apply(events.add(totals).take());
        const auto now = swimscope::gui::test::kStart + 2000ms;
        QCOMPARE(status.metrics().trafficRate(now).in, 4000.0);
        QCOMPARE(status.metrics().trafficRate(now).out, 1000.0);
        QCOMPARE(status.metrics().trafficRate(now + 60'000ms).in, 0.0);
    }

    void reportsNodeMetrics() {
        SessionStatus status;
        status.apply(EventBuilder().add(traffic(1040, 510)).take());
        QCOMPARE(status.metrics().droppedEventCount(), std::uint64_t(7));
        QCOMPARE(status.metrics().rejectedPacketCount(), std::uint64_t(3));
        QCOMPARE(status.metrics().healthScore(), 2u);
    }

    void showsLatestWarningUntilResolved() {
        SessionStatus status;
        EventBuilder events;
        status.apply(events.notice(Severity::Warning, "seed is not responding").take());
        QCOMPARE(status.notices().text(), QStringLiteral("seed is not responding"));
        QVERIFY(!status.notices().isError());
        status.apply(events.notice(Severity::Info, "joined").take());
        QVERIFY(status.notices().text().isEmpty());

        status.apply(events.notice(Severity::Warning, "seed is not responding").take());
        status.apply(
            events.add(events::JournalEntry{.kind = events::JournalKind::ClusterJoined}).take());
        QVERIFY(status.notices().text().isEmpty());
    }

    void keepsErrors() {
        SessionStatus status;
        EventBuilder events;
        status.apply(events.notice(Severity::Error, "broken").notice(Severity::Info, "hm").take());
        QCOMPARE(status.notices().text(), QStringLiteral("broken"));
        QVERIFY(status.notices().isError());
    }

    void warnsOnNameConflict() {
        SessionStatus status;
        EventBuilder events;
        status.apply(
            events.addSwimEvent(swim::NameTaken{{base::IpAddress::v4(10, 0, 0, 9), 7946}}).take());
        QVERIFY(status.notices().text().contains("10.0.0.9:7946"));
    }

    void ignoresUnrelatedEvents() {
        SessionStatus status;
        QSignalSpy changed(&status, &SessionStatus::changed);
        EventBuilder events;
        status.apply(events.joined("a").probeAcked("a", 1).take());
        QCOMPARE(changed.count(), 0);
        QCOMPARE(status.phase(), Phase::Offline);
    }

    void endsWithAReason() {
        SessionStatus status;
        EventBuilder events;
        status.apply(events.started("me")
                         .add(events::SessionEnded{base::verbatim("left the cluster")})
                         .take());
        QCOMPARE(status.phase(), Phase::Ended);
        QCOMPARE(status.notices().text(), QStringLiteral("left the cluster"));
    }
};

SWIMSCOPE_GUI_TEST(SessionStatusTest)
#include "session_status_test.moc"
