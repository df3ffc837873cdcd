// Prints the dropped packets, the longest pause and the memory of the main window while it captures
// 500 new messages in 5,000 packets per second. It uses the real engine, tcpdump and eleven Go
// nodes on loopback, so it needs the right to capture. The arguments are the path of gopeer and the
// number of minutes (default: 10). Every third minute shows the Packets tab.

#include <QAbstractEventDispatcher>
#include <QApplication>
#include <QFile>
#include <QProcess>
#include <QTimer>
#include <algorithm>
#include <cstdio>
#include <ctime>

#include "engine/common/base/check.h"
#include "engine/common/platform/process.h"
#include "gui/widgets/style/theme.h"
#include "tests/gui/support/window_fixture.h"

namespace {

using namespace swimscope;
using namespace std::chrono_literals;

constexpr int kMessagesPerSecond = 500;
constexpr int kRecipients = 10;

void runEventLoop(std::chrono::milliseconds duration) {
    QEventLoop loop;
    QTimer::singleShot(duration, Qt::PreciseTimer, &loop, &QEventLoop::quit);
    loop.exec();
}

double readResidentMegabytes() {
    QFile status(QStringLiteral("/proc/self/status"));
    base::check(status.open(QIODevice::ReadOnly));
    const QByteArray text = status.readAll();
    return text.mid(text.indexOf("VmRSS:")).simplified().split(' ').at(1).toDouble() / 1000;
}

}  // namespace

int main(int argc, char** argv) {
    const QApplication application(argc, argv);
    const int minutes = argc > 2 ? QByteArray(argv[2]).toInt() : 10;
    if (argc < 2 || minutes <= 0) {
        std::fputs("Usage: capture_bench GOPEER [MINUTES]\n", stderr);
        return 2;
    }
    QProcess cluster;
    cluster.setStandardOutputFile(QProcess::nullDevice());
    // Compressing each packet would take Go a whole core.
    cluster.start(argv[1],
                  {"-timing", "lan", "-compress=false", "-extra", QString::number(kRecipients)});
    base::check(cluster.waitForStarted());
    runEventLoop(5s);

    gui::ThemeNotifier::instance().apply(gui::ThemeChoice::Light);
    gui::test::WindowFixture fixture(gui::test::WindowFixture::RealTime{});
    gui::ConnectionSettings settings;
    settings.mode = gui::AccessMode::Observe;
    settings.seeds = {"127.0.0.1"};
    fixture.window->resize(1440, 900);
    base::check(fixture.window->startSession(settings).isEmpty());
    runEventLoop(5s);
    fixture.bridge->submit(session::CaptureCommand{});
    runEventLoop(5s);
    const auto readCapture = [&fixture] { return fixture.bridge->status().capture(); };
    base::check(readCapture().kind == events::CaptureState::Kind::Running);

    // A pause is the CPU time of one iteration of the event loop, so other load has no effect.
    base::Duration longest{};
    base::Duration last = platform::threadCpuTime();
    const QObject context;
    QObject::connect(QAbstractEventDispatcher::instance(), &QAbstractEventDispatcher::awake,
                     &context, [&] {
                         const base::Duration now = platform::threadCpuTime();
                         longest = std::max(longest, now - std::exchange(last, now));
                     });
    cluster.write(
        QStringLiteral("flood %1 %2\n").arg(kMessagesPerSecond).arg(60 * minutes).toUtf8());
    std::puts("MINUTE MEASURED  OMITTED  DROPPED  CPU %  PAUSE ms  MEMORY MB");
    for (int minute = 1; minute <= minutes; ++minute) {
        fixture.window->showTab(minute % 3 == 0 ? gui::Tab::Packets : gui::Tab::Cluster);
        const std::clock_t start = std::clock();
        runEventLoop(60s);
        const double seconds = static_cast<double>(std::clock() - start) / CLOCKS_PER_SEC;
        const events::CaptureState capture = readCapture();
        const events::KindTraffic traffic = capture.traffic.kinds.at(0);
        std::printf(
            "%6d %8ju %8ju %8ju %6.0f %9.0f %10.0f\n", minute,
            std::uintmax_t{traffic.measuredCount()}, std::uintmax_t{traffic.omittedCount},
            std::uintmax_t{capture.droppedCount.value() + fixture.bridge->packets().droppedCount()},
            100 * seconds / 60, base::toMilliseconds(std::exchange(longest, {})),
            readResidentMegabytes());
        std::fflush(stdout);
    }
    std::puts("Goals: no dropped packet, pauses below 100 ms, and memory that levels off");
    cluster.kill();
    cluster.waitForFinished();
}
