#include "engine/programs/cli/terminal/progress_bar.h"

#include <algorithm>
#include <utility>

#include "engine/common/logging/log.h"
#include "engine/common/platform/terminal.h"
#include "engine/programs/cli/terminal/write_text.h"

namespace swimscope::cli {

namespace {

constexpr std::chrono::seconds kInitialDelay{1};
constexpr std::chrono::milliseconds kRedrawInterval{200};
constexpr std::size_t kBarWidth = 20;

}  // namespace

ProgressBar::ProgressBar(int descriptor)
    : m_descriptor(descriptor),
      m_enabled(platform::isTerminal(descriptor) && !logging::isWritingToStderr()),
      m_nextUpdate(std::chrono::steady_clock::now() + kInitialDelay) {}

void ProgressBar::show(double fraction, const std::string& text) {
    const auto now = std::chrono::steady_clock::now();
    if (!m_enabled || now < m_nextUpdate) {
        return;
    }
    m_nextUpdate = now + kRedrawInterval;
    m_drawn = true;
    const auto percent = static_cast<std::size_t>(std::clamp(fraction, 0.0, 1.0) * 100);
    const std::size_t filled = percent * kBarWidth / 100;
    const std::string line = "[" + std::string(filled, '#') + std::string(kBarWidth - filled, ' ') +
                             "] " + std::to_string(percent) + " % " + text;
    // A line that wraps could not be erased.
    const std::size_t width = platform::terminalWidth(m_descriptor);
    writeText(m_descriptor, "\r" + (width == 0 ? line : line.substr(0, width - 1)) + "\x1b[K");
}

void ProgressBar::finish() {
    if (m_drawn) {
        m_drawn = false;
        writeText(m_descriptor, "\r\x1b[K");
    }
}

}  // namespace swimscope::cli
