#include "engine/node/library/loss_log.h"

#include <cstdio>

#include "engine/node/library/limits.h"

namespace swimscope::library {

void LossLog::reportFailure(const std::string& text) {
    const std::lock_guard lock(m_mutex);
    const auto now = std::chrono::steady_clock::now();
    if (now < m_quietUntil) {
        ++m_suppressed;
        m_lastSuppressed = text;
        return;
    }
    m_quietUntil = now + kWarningInterval;
    writeSummary();
    write(text);
}

void LossLog::flush() {
    const std::lock_guard lock(m_mutex);
    writeSummary();
}

void LossLog::writeSummary() {
    if (m_suppressed == 1) {
        write(m_lastSuppressed);
    } else if (m_suppressed > 1) {
        write(std::to_string(m_suppressed) + " more failures. Last error: " + m_lastSuppressed);
    }
    m_suppressed = 0;
}

void LossLog::write(const std::string& text) {
    // One call keeps the line together. Unlike std::cerr, it does not flush the program's std::cout
    // from another thread.
    std::fputs(("swimscope: " + text + "\n").c_str(), stderr);
}

}  // namespace swimscope::library
