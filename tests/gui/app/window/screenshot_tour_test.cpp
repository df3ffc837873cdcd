#include "gui/app/window/screenshot_tour.h"

#include <QDir>
#include <QImage>

#include "engine/common/base/redactor.h"
#include "tests/gui/support/console_rows.h"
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
        QCOMPARE(fixture.joinDemo(), kDemoMembers);
        ScreenshotTour::captureWelcomeScreen(*fixture.window, directory.filePath("shots"));
        ScreenshotTour tour(*fixture.window, *fixture.bridge, directory.filePath("shots"), 1);
        tour.start();
        // The tour kills a node on a wall-clock timer, and then waits for the suspicion.
        QTRY_VERIFY(fixture.bridge->demoCluster()->nodes().back().state ==
                    swimscope::session::DemoNode::State::Killed);
        fixture.advance(std::chrono::seconds(5));
        const QDir shots(directory.filePath("shots"));
        QTRY_VERIFY_WITH_TIMEOUT(shots.exists("summary.txt"), kTimeoutMs);
        for (const char* name :
             {"timeline", "cluster", "compare", "packets", "connection", "welcome"}) {
            for (const char* theme : {"light", "dark"}) {
                const QImage image(shots.filePath(QString("%1-%2.png").arg(name, theme)));
                QVERIFY2(image.width() > 400, name);
            }
        }
        fixture.advance();
        QVERIFY(!fixture.window->isVisible());
    }

    void sendsNothingToRealCluster() {
        WindowFixture fixture;
        SessionBridge peer;
        fixture.cluster.attach(peer);
        ConnectionSettings peerSettings;
        peerSettings.name = "peer";
        peerSettings.timing = swimscope::swim::Timing::Local;
        QCOMPARE(peer.start(peerSettings), QString());
        fixture.advance();
        QVERIFY(!peer.status().address().isEmpty());

        ConnectionSettings localSettings = peerSettings;
        localSettings.name = "scope";
        localSettings.seeds = {peer.status().address().toStdString()};
        QCOMPARE(fixture.window->startSession(localSettings), QString());
        fixture.advance();
        QCOMPARE(fixture.aliveCount(), 2);
        QTemporaryDir directory;
        ScreenshotTour tour(*fixture.window, *fixture.bridge, directory.filePath("shots"), 1);
        tour.start();
        const QDir shots(directory.filePath("shots"));
        QTRY_VERIFY_WITH_TIMEOUT(shots.exists("summary.txt"), kTimeoutMs);
        fixture.advance();
        QCOMPARE(listMessages(fixture.bridge->console()).size(), 0);
        QCOMPARE(listMessages(peer.console()).size(), 0);
    }

    void masksKeysInTheSummary() {
        const QByteArray key = "key of a summary";
        swimscope::base::registerKeys(std::array{swimscope::base::toBytes(key.toStdString())});
        WindowFixture fixture;
        QCOMPARE(fixture.joinDemo(), kDemoMembers);
        fixture.bridge->send({{fixture.peer()}, "encrypt=" + key.toBase64()});
        fixture.advance();
        const QString summary = ScreenshotTour::summary(*fixture.bridge);
        QVERIFY2(summary.contains("encrypt=****"), qPrintable(summary));
        QVERIFY(!summary.contains(QString::fromLatin1(key.toBase64().left(8))));
    }

    void summarizesSession() {
        WindowFixture fixture;
        QCOMPARE(fixture.joinDemo(), kDemoMembers);
        const QString summary = ScreenshotTour::summary(*fixture.bridge);
        QVERIFY(summary.contains("scope at 10.0.2.1:7946"));
        QVERIFY(summary.contains("6 alive, 0 suspect, 0 dead, 0 left"));
        QVERIFY(summary.contains(fixture.peer().escaped()));
    }
};

SWIMSCOPE_GUI_TEST(ScreenshotTourTest)
#include "screenshot_tour_test.moc"
