#include "gui/app/window/screenshot_tour.h"

#include <QDir>
#include <QImage>

#include "tests/gui/support/test_program.h"
#include "tests/gui/support/window_fixture.h"

using namespace swimscope::gui;
using namespace swimscope::gui::test;

class ScreenshotTourTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void capturesEveryPageAndWritesSummary() {
        WindowFixture fixture;
        QTemporaryDir directory;
        QCOMPARE(fixture.startDemo(), QString());
        QTRY_COMPARE_WITH_TIMEOUT(fixture.aliveCount(), kDemoMembers, kTimeoutMs);
        ScreenshotTour::captureWelcomeScreen(*fixture.window, directory.filePath("shots"));
        ScreenshotTour tour(*fixture.window, *fixture.bridge, directory.filePath("shots"), 1);
        tour.start();
        const QDir shots(directory.filePath("shots"));
        QTRY_VERIFY_WITH_TIMEOUT(shots.exists("summary.txt"), kTimeoutMs);
        for (const char* name : {"overview", "nodes", "state", "events", "messages", "packets",
                                 "console", "connection", "welcome"}) {
            for (const char* theme : {"light", "dark"}) {
                const QImage image(shots.filePath(QString("%1-%2.png").arg(name, theme)));
                QVERIFY2(image.width() > 400, name);
            }
        }
        QTRY_VERIFY_WITH_TIMEOUT(!fixture.window->isVisible(), kTimeoutMs);
    }

    void sendsNothingToRealCluster() {
        SessionBridge peer;
        ConnectionSettings peerSettings;
        peerSettings.name = "peer";
        peerSettings.bind = anyPort().toStdString();
        peerSettings.timing = swimscope::swim::Timing::Local;
        QCOMPARE(peer.start(peerSettings), QString());
        QTRY_VERIFY_WITH_TIMEOUT(!peer.status().address().isEmpty(), kTimeoutMs);

        WindowFixture fixture;
        ConnectionSettings localSettings = peerSettings;
        localSettings.name = "scope";
        localSettings.seeds = {peer.status().address().toStdString()};
        QCOMPARE(fixture.window->startSession(localSettings), QString());
        QTRY_COMPARE_WITH_TIMEOUT(fixture.aliveCount(), 2, kTimeoutMs);
        QTemporaryDir directory;
        ScreenshotTour tour(*fixture.window, *fixture.bridge, directory.filePath("shots"), 1);
        tour.start();
        const QDir shots(directory.filePath("shots"));
        QTRY_VERIFY_WITH_TIMEOUT(shots.exists("summary.txt"), kTimeoutMs);
        QCOMPARE(fixture.bridge->messages().rowCount(), 0);
        QCOMPARE(peer.messages().rowCount(), 0);
    }

    void summarizesSession() {
        WindowFixture fixture;
        QCOMPARE(fixture.startDemo(), QString());
        QTRY_COMPARE_WITH_TIMEOUT(fixture.aliveCount(), kDemoMembers, kTimeoutMs);
        const QString summary = ScreenshotTour::summary(*fixture.bridge);
        QVERIFY(summary.contains("scope at " + ownHost(1) + ":"));
        QVERIFY(summary.contains("6 alive, 0 suspect, 0 dead, 0 left"));
        QVERIFY(summary.contains(fixture.peer()));
    }
};

SWIMSCOPE_GUI_TEST(ScreenshotTourTest)
#include "screenshot_tour_test.moc"
#include "tests/gui/support/addresses.h"
