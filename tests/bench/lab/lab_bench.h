#pragma once

#include <QApplication>
#include <QElapsedTimer>
#include <vector>

namespace swimscope::lab_bench {

/// A set of durations in milliseconds with quantile queries.
class TimingSamples {
public:
    void add(double milliseconds) { m_times.push_back(milliseconds); }
    void clear() { m_times.clear(); }
    std::size_t count() const { return m_times.size(); }
    /// Returns the given quantile (0.5 is the median), or 0 if there are no samples.
    double quantile(double fraction) const;
    double max() const { return quantile(1); }

private:
    std::vector<double> m_times;
};

/// QApplication that measures the handling time of each event. A single slow event is what users
/// perceive as a stall.
class ProfilingApplication final : public QApplication {
public:
    using QApplication::QApplication;
    bool notify(QObject* receiver, QEvent* event) override;

    /// Starts recording the paint times and paint intervals of the widget `painted`. Discards all
    /// earlier samples.
    void trackPaints(const QWidget* painted);
    void resetSamples();
    /// Runs the event loop for the given time.
    void runFor(int milliseconds);
    /// Runs the event loop until `done` returns true. Returns false on timeout.
    template <typename Done>
    bool runUntil(const Done& done, int timeoutMs) {
        QElapsedTimer clock;
        clock.start();
        while (!done()) {
            if (clock.elapsed() > timeoutMs) {
                return false;
            }
            runFor(5);
        }
        return true;
    }

    const TimingSamples& paints() const { return m_paints; }
    /// Returns the paint times in thread CPU time, which excludes other load on the host.
    const TimingSamples& paintCpuTimes() const { return m_paintCpuTimes; }
    const TimingSamples& eventCpuTimes() const { return m_eventCpuTimes; }
    const TimingSamples& intervals() const { return m_intervals; }
    const TimingSamples& events() const { return m_events; }

private:
    int m_depth = 0;
    const QWidget* m_painted = nullptr;
    QElapsedTimer m_sincePaint;
    TimingSamples m_paints;
    TimingSamples m_paintCpuTimes;
    TimingSamples m_eventCpuTimes;
    TimingSamples m_intervals;
    TimingSamples m_events;
};

/// Prints one printf-formatted line of results and flushes it.
void printLine(const char* format, ...) __attribute__((format(printf, 1, 2)));

/// Each function benchmarks one part of the lab, prints the results and returns true if they are
/// within limits.
bool benchmarkMap(ProfilingApplication& application, int seconds);
bool benchmarkViews(ProfilingApplication& application, int seconds);
bool benchmarkRewind(ProfilingApplication& application);
bool benchmarkMemory(ProfilingApplication& application);

}  // namespace swimscope::lab_bench
