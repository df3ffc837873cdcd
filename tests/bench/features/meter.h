#pragma once

#include <cstdio>
#include <ctime>
#include <fstream>
#include <optional>
#include <print>
#include <string>
#include <string_view>

#include "engine/common/base/time.h"

namespace swimscope::bench {

/// Measures the process from its construction, and prints the line that features.py reads.
class Meter {
public:
    Meter() {
        // Resets the peak of the resident memory.
        std::ofstream("/proc/self/clear_refs") << "5";
        m_start = std::clock();
    }

    void report(std::string_view action, std::optional<base::Duration> longestPause = {}) const {
        const double seconds = static_cast<double>(std::clock() - m_start) / CLOCKS_PER_SEC;
        std::println("{}\t{}\t{}\t{}", action, seconds, readPeakBytes(),
                     longestPause ? std::to_string(base::toSeconds(*longestPause)) : "");
        std::fflush(stdout);
    }

private:
    static double readPeakBytes() {
        std::ifstream status("/proc/self/status");
        for (std::string word; status >> word && word != "VmHWM:";) {
        }
        double kilobytes = 0;
        status >> kilobytes;
        return kilobytes * 1024;
    }

    std::clock_t m_start = 0;
};

}  // namespace swimscope::bench
