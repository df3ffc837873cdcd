#include <QProcess>

#include "tests/gui/support/test_program.h"
#include "tests/gui/support/window_fixture.h"

using namespace swimscope::gui;
using namespace swimscope::gui::test;

class WaylandExitTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void leavesWhenTheWaylandCompositorEnds() {
        SessionBridge peer;
        ConnectionSettings settings;
        settings.name = "peer";
        settings.bind = anyPort(1).toStdString();
        QCOMPARE(peer.start(settings), QString());
        const QTemporaryDir home;
        QProcessEnvironment environment;
        environment.insert("HOME", home.path());
        environment.insert("XDG_RUNTIME_DIR", home.path());
        QProcess compositor;
        compositor.setProcessEnvironment(environment);
        compositor.start("weston", {"--backend=headless-backend.so", "--shell=kiosk-shell.so",
                                    "--socket=wayland-0"});
        QVERIFY2(compositor.waitForStarted(), "the package weston is not installed");
        QTRY_VERIFY_WITH_TIMEOUT(
            QFile::exists(home.filePath("wayland-0")) && peer.status().isMember(), kTimeoutMs);

        QProcess gui;
        environment.insert("QT_QPA_PLATFORM", "wayland");
        environment.insert("QT_IM_MODULE", "compose");
        gui.setProcessEnvironment(environment);
        gui.start(SWIMSCOPE_GUI_PROGRAM,
                  {"--join", peer.status().address(), "--name=desk", "--bind", anyPort(2)});
        QTRY_VERIFY_WITH_TIMEOUT(peer.nodes().record("desk") != nullptr, kTimeoutMs);
        compositor.kill();
        QVERIFY(compositor.waitForFinished(kTimeoutMs) && gui.waitForFinished(kTimeoutMs));
        QTRY_COMPARE_WITH_TIMEOUT(peer.nodes().record("desk")->state(), MemberState::Left,
                                  kTimeoutMs);
    }
};

SWIMSCOPE_GUI_TEST(WaylandExitTest)
#include "wayland_exit_test.moc"
