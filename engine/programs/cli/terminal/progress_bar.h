#pragma once

#include <chrono>
#include <string>

namespace swimscope::cli {

/// Displays the progress of a long task on a terminal. Nothing is displayed during the first
/// second, if the descriptor is not a terminal or if the log is written to stderr.
class ProgressBar {
public:
    explicit ProgressBar(int descriptor);
    ~ProgressBar() { finish(); }
    ProgressBar(const ProgressBar&) = delete;
    ProgressBar& operator=(const ProgressBar&) = delete;

    /// Updates the display with a `fraction` from 0 to 1 and a description of the task. Cheap to
    /// call often.
    void show(double fraction, const std::string& text);
    /// Removes the bar.
    void finish();

private:
    const int m_descriptor;
    const bool m_enabled;
    bool m_drawn = false;
    std::chrono::steady_clock::time_point m_nextUpdate;
};

}  // namespace swimscope::cli
