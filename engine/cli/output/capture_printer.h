#pragma once

#include <map>
#include <string>

#include "engine/capture/file/capture_step.h"
#include "engine/cli/output/text_style.h"

namespace swimscope::cli {

/// Formats the steps of a capture in the order of time, and then its nodes and a summary. The line
/// of a message is complete only after its last copy, so later lines wait for it, except for a
/// pipe.
class CapturePrinter {
public:
    struct Options {
        bool isJson = false;
        bool printsPackets = false;
        /// Lists each transmission in the text. JSON always has them.
        bool showsAll = false;
        TextStyle style{};
    };

    explicit CapturePrinter(const Options& options) : m_options(options) {}

    /// Returns the lines that are ready, which are all remaining ones for the last step.
    std::string format(const capture::CaptureStep& step);

private:
    void addLines(base::WallTime time, std::string lines);
    std::string formatEvent(const events::EventRecord& record) const;
    std::string formatEnd(const capture::CaptureSummary& summary) const;

    const Options m_options;
    diagnosis::ClusterStatusRef m_status;
    std::multimap<base::WallTime, std::string> m_waiting;
    std::size_t m_waitingBytes = 0;
};

}  // namespace swimscope::cli
