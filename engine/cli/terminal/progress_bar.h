#pragma once

#include <string>

namespace swimscope::cli {

/// Displays the progress of a long task, as a bar on a terminal and otherwise as a line every few
/// seconds. Nothing is displayed during the first second.
class ProgressBar {
public:
    /// Creates a progress bar that writes to a file descriptor.
    explicit ProgressBar(int descriptor);
    ~ProgressBar();
    ProgressBar(const ProgressBar&) = delete;
    ProgressBar& operator=(const ProgressBar&) = delete;

    /// Updates the display with a `fraction` from 0 to 1 and a description of the task. Cheap to
    /// call often.
    void show(double fraction, const std::string& text);
    /// Removes the bar.
    void finish();

private:
    int m_descriptor;
    bool m_terminal;
    bool m_drawn = false;
    /// Last displayed percentage.
    int m_percent = -1;
    /// Monotonic timestamps in milliseconds.
    long long m_startedAt;
    long long m_lastUpdate;
};

}  // namespace swimscope::cli
