#include "engine/cli/terminal/progress_bar.h"

#include <algorithm>
#include <chrono>
#include <cstddef>

#include <unistd.h>

namespace swimscope::cli {

namespace {

constexpr long long kInitialDelayMs = 1000;
constexpr long long kRedrawIntervalMs = 200;
constexpr long long kLineIntervalMs = 5000;
constexpr int kWidth = 30;

long long nowMs() {
    const auto since = std::chrono::steady_clock::now().time_since_epoch();
    return std::chrono::duration_cast<std::chrono::milliseconds>(since).count();
}

void writeAll(int descriptor, const std::string& text) {
    std::size_t done = 0;
    while (done < text.size()) {
        const ssize_t wrote = ::write(descriptor, text.data() + done, text.size() - done);
        if (wrote <= 0) {
            // Progress output is optional, so ignore write errors.
            return;
        }
        done += static_cast<std::size_t>(wrote);
    }
}

}  // namespace

ProgressBar::ProgressBar(int descriptor)
    : m_descriptor(descriptor),
      m_terminal(::isatty(descriptor) == 1),
      m_startedAt(nowMs()),
      m_lastUpdate(m_startedAt) {}

ProgressBar::~ProgressBar() {
    finish();
}

void ProgressBar::show(double fraction, const std::string& text) {
    const long long now = nowMs();
    if (now - m_startedAt < kInitialDelayMs ||
        now - m_lastUpdate < (m_terminal ? kRedrawIntervalMs : kLineIntervalMs)) {
        return;
    }
    const int percent = std::clamp(static_cast<int>(fraction * 100), 0, 100);
    if (!m_terminal && percent <= m_percent) {
        return;
    }
    m_percent = percent;
    m_lastUpdate = now;
    std::string line = std::to_string(percent) + " % " + text;
    if (m_terminal) {
        const int filled = percent * kWidth / 100;
        line = "\r[" + std::string(static_cast<std::size_t>(filled), '#') +
               std::string(static_cast<std::size_t>(kWidth - filled), ' ') + "] " + line + "\x1b[K";
        m_drawn = true;
    } else {
        line += "\n";
    }
    writeAll(m_descriptor, line);
}

void ProgressBar::finish() {
    if (m_drawn) {
        writeAll(m_descriptor, "\r\x1b[K");
        m_drawn = false;
    }
}

}  // namespace swimscope::cli
