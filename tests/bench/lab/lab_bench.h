#pragma once

#include <QApplication>
#include <QElapsedTimer>
#include <vector>

namespace swimscope::lab_bench {

/// Milliseconds, sorted when they are asked for.
class TimingSamples {
public:
    void add(double milliseconds) { m_times.push_back(milliseconds); }
    void clear() { m_times.clear(); }
    std::size_t count() const { return m_times.size(); }
    /// 0.5 for the median; 0 without any.
    double quantile(double fraction) const;
    double max() const { return quantile(1); }

private:
    std::vector<double> m_times;
};

/// An application that notes how long each event took: what a person feels as a stall is one event
/// that is being handled while others wait.
class ProfilingApplication final : public QApplication {
public:
    using QApplication::QApplication;
    bool notify(QObject* receiver, QEvent* event) override;

    /// Paints of this widget are counted apart, and how far they are from each other.
    void trackPaints(const QWidget* painted);
    void resetSamples();
    /// Lets the event loop run.
    void runFor(int milliseconds);
    /// Lets it run until `done` says so; false when that took too long.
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
    /// The same in this thread's own time on a processor, whatever else the machine does.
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

/// A row of figures, "name: value".
void printLine(const char* format, ...) __attribute__((format(printf, 1, 2)));

/// Each measures one part of the lab and prints its figures; true when its limits are kept.
bool benchmarkMap(ProfilingApplication& application, int seconds);
bool benchmarkViews(ProfilingApplication& application, int seconds);
bool benchmarkRewind(ProfilingApplication& application);
bool benchmarkMemory(ProfilingApplication& application);

}  // namespace swimscope::lab_bench
