// Measures the Timeline with a day of a 5,000-node cluster in a window of 1440x900. Exits with
// status 1 if a repaint exceeds its limit.

#include <QApplication>
#include <QKeyEvent>
#include <algorithm>
#include <cstdio>
#include <ctime>
#include <functional>
#include <string>
#include <vector>

#include "gui/models/status/findings_model.h"
#include "gui/pages/timeline/timeline_page.h"
#include "gui/pages/timeline/timeline_view.h"
#include "gui/widgets/style/theme.h"
#include "tests/gui/support/summary_builder.h"

namespace {

using namespace swimscope;

constexpr int kNodesPerZone = 1000;
constexpr int kDay = 86400;
constexpr double kRepaintLimitMs = 16;

gui::test::SummaryBuilder makeDay() {
    gui::test::SummaryBuilder day(kDay);
    for (const char* zone : {"a", "b", "c", "d", "e"}) {
        day.nodes(zone, kNodesPerZone, {{"zone", zone}});
    }
    for (int i = 1; i <= kNodesPerZone; ++i) {
        day.state("b" + std::to_string(i), diagnosis::MemberState::Disputed, 30000, 33000);
    }
    day.finding(diagnosis::CauseCode::Partition, "b1", diagnosis::Severity::Critical, 30000, 33000);
    for (int i = 1; i <= 200; ++i) {
        const std::string node = "d" + std::to_string(i);
        day.state(node, diagnosis::MemberState::Dead, i * 400, i * 400 + 900);
        day.finding(diagnosis::CauseCode::Dead, node, diagnosis::Severity::Warning, i * 400,
                    i * 400 + 900);
    }
    for (int at = 0; at < kDay; at += 17) {
        day.suspicion("d" + std::to_string(1 + at % kNodesPerZone), "a1", at);
    }
    for (int at = 0; at < kDay; at += 120) {
        day.rtt(at, at + 120, 900 + at % 170, 3000 + at % 1300);
    }
    return day;
}

/// Prints and returns the median CPU time of `work` in milliseconds.
double measure(const char* name, const std::function<void()>& work) {
    std::vector<double> times;
    for (int i = 0; i < 21; ++i) {
        const std::clock_t start = std::clock();
        work();
        times.push_back(1000.0 * static_cast<double>(std::clock() - start) / CLOCKS_PER_SEC);
    }
    std::ranges::sort(times);
    std::printf("%-44s %6.1f ms\n", name, times[times.size() / 2]);
    return times[times.size() / 2];
}

}  // namespace

int main(int argc, char** argv) {
    const QApplication application(argc, argv);
    gui::ThemeNotifier::instance().apply(gui::ThemeChoice::Light);
    gui::HistoryModel history;
    gui::FindingsModel findings;
    gui::TimelinePage page(history, findings);
    makeDay().load(history);
    page.resize(1272, 700);
    page.show();
    QApplication::processEvents();

    measure("Timeline layout, 5,000 nodes", [&] { history.setSummary(history.summary(), {}); });
    const auto repaint = [&] { page.repaint(); };
    const double collapsed = measure("Timeline repaint, 5,000 nodes, collapsed", repaint);
    // Expands the last group, which is healthy, and scrolls to its end.
    for (const Qt::Key key : {Qt::Key_End, Qt::Key_Space, Qt::Key_End}) {
        QKeyEvent press(QEvent::KeyPress, key, Qt::NoModifier);
        QApplication::sendEvent(&page.timeline(), &press);
    }
    const double expanded = measure("Timeline repaint, 5,000 nodes, expanded", repaint);
    std::printf("Repaint limit: %.0f ms\n", kRepaintLimitMs);
    return std::max(collapsed, expanded) <= kRepaintLimitMs ? 0 : 1;
}
