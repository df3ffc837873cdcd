#include "tests/bench/lab/lab_bench.h"

#include <QEvent>
#include <QEventLoop>
#include <QStringList>
#include <QStyleFactory>
#include <QTimer>
#include <QWidget>
#include <algorithm>
#include <cmath>
#include <cstdarg>
#include <cstdio>
#include <ctime>

#include "gui/widgets/style/theme.h"
#include "gui/widgets/style/type_scale.h"

namespace swimscope::lab_bench {

namespace {

double threadCpuMilliseconds() {
    timespec spent{};
    clock_gettime(CLOCK_THREAD_CPUTIME_ID, &spent);
    return static_cast<double>(spent.tv_sec) * 1e3 + static_cast<double>(spent.tv_nsec) / 1e6;
}

}  // namespace

double TimingSamples::quantile(double fraction) const {
    if (m_times.empty()) {
        return 0;
    }
    std::vector<double> sorted = m_times;
    std::sort(sorted.begin(), sorted.end());
    const auto last = static_cast<double>(sorted.size() - 1);
    return sorted[static_cast<std::size_t>(std::ceil(fraction * last))];
}

bool ProfilingApplication::notify(QObject* receiver, QEvent* event) {
    const bool paint = receiver == m_painted && event->type() == QEvent::Paint;
    QElapsedTimer clock;
    clock.start();
    const double cpuStart = threadCpuMilliseconds();
    // Paint events may be nested in other events. Record only the outermost event to avoid double
    // counting.
    ++m_depth;
    const bool done = QApplication::notify(receiver, event);
    --m_depth;
    const double elapsed = static_cast<double>(clock.nsecsElapsed()) / 1e6;
    const double cpuElapsed = threadCpuMilliseconds() - cpuStart;
    if (m_depth == 0) {
        m_events.add(elapsed);
        m_eventCpuTimes.add(cpuElapsed);
    }
    if (paint) {
        m_paints.add(elapsed);
        m_paintCpuTimes.add(cpuElapsed);
        if (m_sincePaint.isValid()) {
            m_intervals.add(static_cast<double>(m_sincePaint.nsecsElapsed()) / 1e6);
        }
        m_sincePaint.start();
    }
    return done;
}

void ProfilingApplication::trackPaints(const QWidget* painted) {
    m_painted = painted;
    resetSamples();
}

void ProfilingApplication::resetSamples() {
    m_paints.clear();
    m_paintCpuTimes.clear();
    m_eventCpuTimes.clear();
    m_intervals.clear();
    m_events.clear();
    m_sincePaint.invalidate();
}

void ProfilingApplication::runFor(int milliseconds) {
    QEventLoop loop;
    QTimer::singleShot(milliseconds, Qt::PreciseTimer, &loop, &QEventLoop::quit);
    loop.exec();
}

void printLine(const char* format, ...) {
    va_list arguments;
    va_start(arguments, format);
    std::vprintf(format, arguments);
    va_end(arguments);
    std::printf("\n");
    std::fflush(stdout);
}

}  // namespace swimscope::lab_bench

/// Usage: lab_bench [--seconds N] [map|views|rewind|memory ...]. Prints the lab's benchmark results
/// and exits with 1 if a limit is exceeded. Runs all sections by default, which takes about 2.5
/// minutes.
int main(int argc, char** argv) {
    using namespace swimscope;
    lab_bench::ProfilingApplication application(argc, argv);
    QApplication::setStyle(QStyleFactory::create(QStringLiteral("Fusion")));
    gui::applyBodyFont();
    gui::ThemeNotifier::instance().apply(gui::ThemeChoice::Light);
    QStringList sections = QApplication::arguments().mid(1);
    int seconds = 10;
    if (const auto at = sections.indexOf(QStringLiteral("--seconds")); at >= 0) {
        seconds = sections.value(at + 1).toInt();
        sections.remove(at, std::min<qsizetype>(2, sections.size() - at));
    }
    const auto isSelected = [&](const char* name) {
        return sections.isEmpty() || sections.contains(QLatin1String(name));
    };
    bool passed = true;
    if (isSelected("map")) {
        passed = lab_bench::benchmarkMap(application, std::max(1, seconds)) && passed;
    }
    if (isSelected("views")) {
        passed = lab_bench::benchmarkViews(application, std::max(1, seconds / 3)) && passed;
    }
    if (isSelected("rewind")) {
        passed = lab_bench::benchmarkRewind(application) && passed;
    }
    if (isSelected("memory")) {
        passed = lab_bench::benchmarkMemory(application) && passed;
    }
    return passed ? 0 : 1;
}
