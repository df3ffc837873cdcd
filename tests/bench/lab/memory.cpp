#include <QFile>

#include "gui/bridge/session_bridge.h"
#include "gui/lab/map/map_view.h"
#include "tests/bench/lab/lab_bench.h"

namespace swimscope::lab_bench {

namespace {

constexpr int kMemoryTimeoutMs = 1'200'000;
constexpr double kMegabyte = 1024 * 1024;
/// Maximum memory growth in MB during the second half of the run.
constexpr double kMaxGrowthMegabytes = 8;
constexpr double kRunSpeed = 10;

/// Returns the resident memory of this process in MB, or 0 if it is unavailable.
double residentMegabytes() {
    QFile status(QStringLiteral("/proc/self/statm"));
    if (!status.open(QIODevice::ReadOnly)) {
        return 0;
    }
    const QByteArray pages = status.readAll().split(' ').value(1);
    return pages.toDouble() * 4096 / kMegabyte;
}

}  // namespace

/// Runs ten simulated minutes at 10x speed, killing and restarting one node per minute.
bool benchmarkMemory(ProfilingApplication& application) {
    gui::SessionBridge bridge;
    gui::MapView view(bridge.lab());
    view.resize(1280, 800);
    view.show();
    gui::ConnectionSettings settings;
    gui::LabRequest lab;
    lab.nodes = 50;
    settings.lab = lab;
    bridge.start(settings);
    gui::LabModel& model = bridge.lab();
    application.runUntil([&] { return model.hasNodes(); }, kMemoryTimeoutMs);
    model.requestCommand(sim::SetSpeed{kRunSpeed});
    application.trackPaints(&view);
    const double first = residentMegabytes();
    double half = first;
    for (int minute = 1; minute <= 10; ++minute) {
        const sim::HostId host = static_cast<sim::HostId>(minute % 5 + 2);
        model.requestFault(sim::Kill{host});
        const auto reached = [&](base::Duration time) {
            return [&model, time] { return model.frame().now.time_since_epoch() >= time; };
        };
        application.runUntil(reached(std::chrono::seconds(60 * minute - 20)), kMemoryTimeoutMs);
        sim::Restart restart;
        restart.host = host;
        model.requestFault(restart);
        application.runUntil(reached(std::chrono::minutes(minute)), kMemoryTimeoutMs);
        half = minute == 5 ? residentMegabytes() : half;
    }
    const double last = residentMegabytes();
    printLine(
        "memory 50 nodes: %.1f MB at the start, %.1f MB after 5 minutes, %.1f MB after 10 (%+.1f)",
        first, half, last, last - half);
    printLine("                 longest stall %.1f ms", application.events().max());
    application.trackPaints(nullptr);
    bridge.stop();
    application.runUntil([&] { return !bridge.isRunning(); }, kMemoryTimeoutMs);
    return last - half <= kMaxGrowthMegabytes;
}

}  // namespace swimscope::lab_bench
