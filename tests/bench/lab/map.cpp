#include "gui/bridge/session_bridge.h"
#include "gui/lab/map/lab_map.h"
#include "gui/lab/map/map_view.h"
#include "tests/bench/lab/lab_bench.h"

namespace swimscope::lab_bench {

namespace {

constexpr double kFrameLimit = 16.7;
constexpr double kPaintLimit = 5;
constexpr double kStallLimit = 50;
constexpr int kStartupTimeoutMs = 180'000;

gui::ConnectionSettings labSettings(int nodes) {
    gui::ConnectionSettings settings;
    gui::LabRequest lab;
    lab.nodes = nodes;
    lab.seed = 7;
    settings.lab = lab;
    return settings;
}

/// Kills five nodes so that the map shows state changes, spreading suspicions and countdowns.
void killSomeNodes(gui::LabModel& model, int nodes) {
    for (int i = 1; i <= 5; ++i) {
        const auto host = static_cast<sim::HostId>(1 + i * nodes / 7);
        model.requestFault(sim::Kill{host});
    }
    model.select({static_cast<sim::HostId>(1 + nodes / 7)});
}

bool measureMap(ProfilingApplication& application, int nodes, int seconds) {
    gui::SessionBridge bridge;
    gui::MapView view(bridge.lab());
    view.resize(1280, 800);
    view.show();
    if (const QString error = bridge.start(labSettings(nodes)); !error.isEmpty()) {
        printLine("map %d nodes: %s", nodes, qPrintable(error));
        return false;
    }
    const auto isReady = [&] {
        return static_cast<int>(bridge.lab().frame().nodes.size()) == nodes;
    };
    if (!application.runUntil(isReady, kStartupTimeoutMs)) {
        printLine("map %d nodes: startup timed out", nodes);
        return false;
    }
    application.runFor(500);
    const double from = base::toSeconds(bridge.lab().frame().now.time_since_epoch());
    const std::uint64_t first = bridge.lab().frame().number;
    application.trackPaints(&view.map());
    killSomeNodes(bridge.lab(), nodes);
    application.runFor(seconds * 1000);
    const sim::LabFrame& frame = bridge.lab().frame();
    const TimingSamples& paints = application.paints();
    const TimingSamples& events = application.events();
    printLine("map %6d nodes: paint p50 %.2f ms, p99 %.2f ms, max %.2f ms (%zu paints)", nodes,
              paints.quantile(0.5), paints.quantile(0.99), paints.max(), paints.count());
    printLine("                  CPU time p50 %.2f ms, p99 %.2f ms, max %.2f ms",
              application.paintCpuTimes().quantile(0.5), application.paintCpuTimes().quantile(0.99),
              application.paintCpuTimes().max());
    printLine("                  between paints p50 %.1f ms, p99 %.1f ms",
              application.intervals().quantile(0.5), application.intervals().quantile(0.99));
    printLine("                  event loop: p99 %.2f ms, longest stall %.2f ms, CPU time %.2f ms",
              events.quantile(0.99), events.max(), application.eventCpuTimes().max());
    printLine("                  engine: %llu frames, %.1f virtual s in %d s, %llu packets sent",
              static_cast<unsigned long long>(frame.number - first),
              base::toSeconds(frame.now.time_since_epoch()) - from, seconds,
              static_cast<unsigned long long>(frame.traffic.datagrams));
    const bool passed = paints.quantile(0.99) <= kFrameLimit && events.max() <= kStallLimit &&
                        paints.quantile(0.5) <= kPaintLimit;
    application.trackPaints(nullptr);
    bridge.stop();
    application.runUntil([&] { return !bridge.isRunning(); }, kStartupTimeoutMs);
    return passed;
}

}  // namespace

bool benchmarkMap(ProfilingApplication& application, int seconds) {
    bool passed = true;
    for (const int nodes : {50, 1000, 10'000}) {
        passed = measureMap(application, nodes, seconds) && passed;
    }
    return passed;
}

}  // namespace swimscope::lab_bench
