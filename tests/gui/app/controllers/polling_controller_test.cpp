#include <QPushButton>

#include "tests/gui/support/event_builder.h"
#include "tests/gui/support/test_program.h"
#include "tests/gui/support/window_fixture.h"

using namespace swimscope;
using namespace swimscope::gui;
using namespace swimscope::gui::test;

class PollingControllerTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void controlsChangeTheSession() {
        WindowFixture fixture;
        fixture.window->resize(1280, 720);
        const SessionStatus& status = fixture.bridge->status();
        QVERIFY(!fixture.action("actionRefresh").isEnabled());
        QCOMPARE(fixture.startDemo(), QString());
        fixture.advance();
        QVERIFY(fixture.action("rateLimitMenu256000").isChecked());

        fixture.action("pollIntervalMenu15000").trigger();
        fixture.action("rateLimitMenu64000").trigger();
        fixture.advance();
        QVERIFY(status.metrics().pollingState()->rateLimit == 64'000);
        QVERIFY(fixture.action("pollIntervalMenu15000").isChecked());

        fixture.action("actionPausePolling").trigger();
        fixture.advance();
        QVERIFY(fixture.find<QWidget>("pollingBanner").isVisible());
        QVERIFY(fixture.bannerMessage("pollingBanner").text.startsWith("Polling is paused."));
        fixture.find<QAbstractButton>("resumePollingButton").click();
        fixture.advance();
        QVERIFY(!status.metrics().isPaused());
        QVERIFY(!fixture.action("actionPausePolling").isChecked());

        auto skipping = std::make_shared<swimscope::diagnosis::ClusterStatus>();
        skipping->skippedNodeCount = 750;
        fixture.bridge->status().apply(
            EventBuilder().add(swimscope::events::StatusEvaluated{skipping}).take());
        QVERIFY(fixture.bannerMessage("pollingBanner").text.contains("750"));
        QVERIFY(fixture.find<QWidget>("includeSkippedButton").isVisible());
    }

    void unknownProgramGetsUdpOnlyOnRequest() {
        WindowFixture fixture;
        ClusterProfile profile = makeDefaultProfile();
        profile.name = QStringLiteral("cache");
        profile.settings.mode = AccessMode::Observe;
        profile.settings.seeds = {fixture.cluster.seed()};
        QCOMPARE(fixture.profiles->save(profile), QString());
        QCOMPARE(fixture.window->connections().start(profile).error, QString());
        fixture.advance();
        const auto rttText = [&fixture] {
            return fixture.bridge->nodes().index(0, NodeTableModel::Rtt).data().toString();
        };
        const auto isRemembered = [&] {
            return fixture.profiles->find(profile.id)->settings.alwaysPing;
        };
        fixture.advance(std::chrono::seconds(10));
        QVERIFY2(rttText().endsWith("ms (TCP)"), qPrintable(rttText()));
        QVERIFY(fixture.action("actionTestUdp").isEnabled());

        fixture.action("actionAlwaysPing").trigger();
        fixture.advance(std::chrono::seconds(10));
        QVERIFY2(rttText().endsWith("ms"), qPrintable(rttText()));
        QVERIFY(isRemembered());
        QVERIFY(!fixture.action("actionTestUdp").isEnabled());

        fixture.action("actionAlwaysPing").trigger();
        fixture.advance(std::chrono::seconds(10));
        QVERIFY2(rttText().endsWith("ms (TCP)"), qPrintable(rttText()));
        QVERIFY(!isRemembered());

        fixture.action("actionTcpOnly").trigger();
        fixture.advance(std::chrono::seconds(10));
        QVERIFY(fixture.action("actionTcpOnly").isChecked());
        QVERIFY2(rttText().endsWith("(old)"), qPrintable(rttText()));
        fixture.action("actionTcpOnly").trigger();
        fixture.advance();
        QCOMPARE(fixture.bridge->status().connectionState().mode, AccessMode::Observe);
        QVERIFY(!fixture.action("actionTcpOnly").isChecked());
    }
};

SWIMSCOPE_GUI_TEST(PollingControllerTest)
#include "polling_controller_test.moc"
