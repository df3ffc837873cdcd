#include <QLabel>
#include <QTimer>

#include "gui/bridge/session_bridge.h"
#include "gui/lab/lab_page.h"
#include "gui/lab/runs/comparison_formatter.h"
#include "gui/models/member_views/member_views_model.h"
#include "tests/bench/lab/lab_bench.h"

namespace swimscope::lab_bench {

namespace {

constexpr double kViewStall = 50;
constexpr int kViewTimeoutMs = 120'000;

void startWorkload(gui::LabModel& model) {
    sim::StartComparison comparison;
    const gui::OptionOverrides options = gui::ComparisonFormatter::presets().front().options;
    for (auto it = options.cbegin(); it != options.cend(); ++it) {
        comparison.options[it.key().toStdString()] = it.value().toStdString();
    }
    model.requestCommand(std::move(comparison));
    model.requestCommand(sim::StartBroadcast{2});
    model.requestFault(sim::Kill{3});
}

/// Measures each lab view under load, and then measures a rewind. The load consists of a second
/// simulation that runs with other options for comparison, a broadcast and a node failure.
bool measureViews(ProfilingApplication& application, int nodes, int seconds) {
    gui::SessionBridge bridge;
    gui::ConnectionSettings settings;
    gui::LabRequest lab;
    lab.nodes = nodes;
    settings.lab = lab;
    gui::LabPage page(bridge.lab());
    page.resize(1280, 800);
    page.show();
    application.runFor(100);
    application.trackPaints(&page);
    application.resetSamples();
    // Start the lab from the event loop, as a click would, so that the startup time is recorded in
    // the event timings.
    QTimer::singleShot(0, &page, [&] { bridge.start(settings); });
    gui::LabModel& model = bridge.lab();
    if (!application.runUntil([&] { return model.hasNodes(); }, kViewTimeoutMs)) {
        printLine("views %d nodes: startup timed out", nodes);
        return false;
    }
    const double opened = application.events().max();
    printLine("views %6d nodes: longest stall while opening %.1f ms", nodes, opened);
    startWorkload(model);
    double worst = opened;
    static constexpr const char* kNames[] = {"map", "space-time", "compare", "dissemination"};
    for (int viewIndex = 0; viewIndex < gui::LabPage::ViewCount; ++viewIndex) {
        application.resetSamples();
        QTimer::singleShot(0, &page, [&page, viewIndex] {
            page.setView(static_cast<gui::LabPage::View>(viewIndex));
        });
        application.runFor(seconds * 1000);
        printLine("                   %-10s longest stall %.1f ms, CPU time %.1f ms, p99 %.2f ms",
                  kNames[viewIndex], application.events().max(), application.eventCpuTimes().max(),
                  application.events().quantile(0.99));
        worst = std::max(worst, application.events().max());
    }
    application.resetSamples();
    const base::Instant back{std::chrono::seconds(1)};
    QTimer::singleShot(0, &page, [&model, back] { model.requestCommand(sim::SeekTime{back}); });
    const bool arrived = application.runUntil(
        [&] { return !model.frame().seekProgress && model.frame().now == back; }, kViewTimeoutMs);
    application.runFor(seconds * 1000);
    printLine("                   %s: longest stall %.1f ms",
              arrived ? "rewind" : "rewind timed out", application.events().max());
    worst = std::max(worst, application.events().max());
    application.trackPaints(nullptr);
    bridge.stop();
    application.runUntil([&] { return !bridge.isRunning(); }, kViewTimeoutMs);
    return arrived && worst <= kViewStall;
}

}  // namespace

bool benchmarkViews(ProfilingApplication& application, int seconds) {
    bool passed = true;
    for (const int nodes : {50, 1000, 10000}) {
        passed = measureViews(application, nodes, seconds) && passed;
    }
    return passed;
}

}  // namespace swimscope::lab_bench
