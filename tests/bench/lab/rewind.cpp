#include "gui/bridge/session_bridge.h"
#include "gui/lab/map/map_view.h"
#include "tests/bench/lab/lab_bench.h"

namespace swimscope::lab_bench {

namespace {

constexpr double kRewindLimit = 1000;
constexpr double kRewindStall = 50;
constexpr int kRewindTimeoutMs = 120'000;
constexpr auto kFiveMinutes = std::chrono::minutes(5);

base::Instant at(base::Duration time) {
    return base::Instant(time);
}

/// Seeks to `to` and returns the elapsed time in milliseconds, or -1 on timeout.
double seek(ProfilingApplication& application, gui::LabModel& model, base::Instant to) {
    QElapsedTimer clock;
    clock.start();
    model.requestCommand(sim::SeekTime{to});
    const auto arrived = [&] { return model.frame().now == to && !model.frame().seekProgress; };
    return application.runUntil(arrived, kRewindTimeoutMs) ? static_cast<double>(clock.elapsed())
                                                           : -1;
}

}  // namespace

bool benchmarkRewind(ProfilingApplication& application) {
    gui::SessionBridge bridge;
    gui::MapView view(bridge.lab());
    view.resize(1280, 800);
    view.show();
    gui::ConnectionSettings settings;
    gui::LabRequest lab;
    lab.nodes = 50;
    lab.seed = 7;
    lab.running = false;
    settings.lab = lab;
    bridge.start(settings);
    gui::LabModel& model = bridge.lab();
    application.runUntil([&] { return model.hasNodes(); }, kRewindTimeoutMs);
    const double forward = seek(application, model, at(kFiveMinutes));
    application.trackPaints(&view.map());
    const double back = seek(application, model, at(kFiveMinutes - std::chrono::seconds(1)));
    const double stall = application.events().max();
    printLine(
        "rewind 50 nodes, 5 minutes: forward %.0f ms, back by 1 s %.0f ms, longest stall %.2f ms",
        forward, back, stall);
    application.trackPaints(nullptr);
    bridge.stop();
    application.runUntil([&] { return !bridge.isRunning(); }, kRewindTimeoutMs);
    return forward >= 0 && back >= 0 && back <= kRewindLimit && stall <= kRewindStall;
}

}  // namespace swimscope::lab_bench
