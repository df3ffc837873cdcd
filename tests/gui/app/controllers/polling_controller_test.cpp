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
        const SessionStatus& status = fixture.bridge->status();
        QVERIFY(!fixture.action("actionRefresh").isEnabled());
        QCOMPARE(fixture.startDemo(), QString());
        QTRY_VERIFY_WITH_TIMEOUT(fixture.find<QWidget>("pollingControls").isVisible(), kTimeoutMs);
        QVERIFY(fixture.action("rateLimitMenu256000").isChecked());

        fixture.action("pollIntervalMenu15000").trigger();
        fixture.action("rateLimitMenu64000").trigger();
        QTRY_VERIFY_WITH_TIMEOUT(status.metrics().pollingState()->rateLimit == 64'000, kTimeoutMs);
        QCOMPARE(fixture.action("actionRefresh").iconText(), QStringLiteral("Refresh: 15 s"));

        fixture.action("actionPausePolling").trigger();
        QTRY_VERIFY_WITH_TIMEOUT(fixture.find<QWidget>("pollingBanner").isVisible(), kTimeoutMs);
        QVERIFY(fixture.bannerMessage("pollingBanner").text.startsWith("Polling is paused."));
        fixture.find<QAbstractButton>("resumePollingButton").click();
        QTRY_VERIFY_WITH_TIMEOUT(!status.metrics().isPaused(), kTimeoutMs);
        QVERIFY(!fixture.action("actionPausePolling").isChecked());

        auto skipping = std::make_shared<swimscope::diagnosis::ClusterStatus>();
        skipping->skippedNodeCount = 750;
        fixture.bridge->status().apply(
            EventBuilder().add(swimscope::events::StatusUpdated{skipping}).take());
        QVERIFY(fixture.bannerMessage("pollingBanner").text.contains("750"));
        QVERIFY(fixture.find<QWidget>("includeSkippedButton").isVisible());
    }
};

SWIMSCOPE_GUI_TEST(PollingControllerTest)
#include "polling_controller_test.moc"
