#include "engine/programs/cli/commands/capture_program.h"

#include <csignal>
#include <cstdlib>
#include <deque>
#include <set>
#include <utility>

#include "engine/common/platform/terminal.h"
#include "engine/monitor/capture/file/capture_reader.h"
#include "engine/monitor/session/settings/settings.h"
#include "engine/programs/cli/output/capture_output.h"
#include "engine/programs/cli/output/feed_printer.h"
#include "engine/programs/cli/output/message_selector.h"
#include "engine/programs/cli/output/packet_output.h"

namespace swimscope::cli {

namespace {

volatile std::sig_atomic_t isCaptureInterrupted = 0;

void interruptCapture(int signal) {
    isCaptureInterrupted = 1;
    std::signal(signal, SIG_DFL);
}

/// Merges the records and the packets of a capture in the order of time. A record from a file
/// follows the last copy of its message, so later packets wait for it.
class CapturePlayback {
public:
    CapturePlayback(const ReplayOptions& options, const TextStyle& style)
        : m_options(options),
          m_style(style),
          m_printer({.json = options.json,
                     .style = style,
                     .showAll = options.showAll,
                     .printsGossip = options.json || options.showAll}),
          m_selector(options.messageFilter) {}

    const MessageSelector& selector() const { return m_selector; }

    std::string format(const capture::CaptureStep& step) {
        for (const events::FeedRecord& record : step.records) {
            if (const auto* update = record.as<events::StatusUpdate>()) {
                m_status = update->status;
            }
        }
        if (m_options.printsPackets) {
            addPackets(step.packets);
        }
        std::string text;
        for (const events::FeedRecord& record : step.records) {
            // The status of a capture has no health, and the summary lists its nodes.
            if (!record.as<events::StatusUpdate>() && m_selector.admit(record, m_options.schema)) {
                text += takePacketsBefore(record.wallTime);
                text += m_printer.format(record);
            }
        }
        const bool isPipe = !step.summary.fraction;
        text +=
            takePacketsBefore(step.openSince && !isPipe ? *step.openSince : base::WallTime::max());
        if (step.summary.isFinished && m_status) {
            text += m_options.json ? captureJson(step.summary, *m_status)
                                   : captureText(step.summary, *m_status, m_style);
        }
        return text;
    }

private:
    /// Beyond this size, packets are printed even if an earlier message is incomplete.
    static constexpr std::size_t kMaxWaitingBytes = 32u << 20;

    void addPackets(const std::vector<capture::Packet>& packets) {
        const std::string productId = m_status ? m_status->productId : "";
        for (const capture::Packet& packet : packets) {
            m_waiting.emplace_back(packet.time, formatPacket(packet, m_options.json, productId));
            m_waitingBytes += m_waiting.back().second.size();
        }
    }

    std::string takePacketsBefore(base::WallTime time) {
        std::string text;
        while (!m_waiting.empty() &&
               (m_waiting.front().first < time || m_waitingBytes > kMaxWaitingBytes)) {
            text += m_waiting.front().second;
            m_waitingBytes -= m_waiting.front().second.size();
            m_waiting.pop_front();
        }
        return text;
    }

    const ReplayOptions& m_options;
    const TextStyle m_style;
    FeedPrinter m_printer;
    MessageSelector m_selector;
    diagnosis::ClusterStatusRef m_status;
    std::deque<std::pair<base::WallTime, std::string>> m_waiting;
    std::size_t m_waitingBytes = 0;
};

}  // namespace

int replayCapture(const ReplayOptions& options, const Stdio& stdio) {
    using Notice = capture::CaptureNotice;
    auto security = session::makeSecurity(options.keys, options.label);
    if (!security) {
        printError(stdio.errors, security.error().phrase().english());
        return EXIT_FAILURE;
    }
    if (options.file == "-") {
        // Ctrl+C would otherwise discard the messages of the last seconds.
        std::signal(SIGINT, interruptCapture);
    }
    CapturePlayback playback(options, detectTextStyle(stdio.output, options.schema));
    capture::CaptureSummary summary;
    std::set<Notice::Kind> printedNotices;
    int writeError = 0;
    capture::CaptureReader reader(*std::move(security), [&](const capture::CaptureStep& step) {
        summary = step.summary;
        if (writeError == 0) {
            writeError = platform::writeAll(stdio.output, playback.format(step));
        }
        // A pipe may never end.
        const bool isNoticeDue = summary.isFinished || !summary.fraction;
        if (summary.notice && isNoticeDue && printedNotices.insert(summary.notice->kind).second) {
            printError(stdio.errors, summary.notice->text.english());
        }
        return writeError == 0 && isCaptureInterrupted == 0;
    });
    reader.setApplication(options.app);
    reader.read(options.file);
    writeText(stdio.errors, playback.selector().summarize());

    const bool isDamaged = summary.notice && summary.notice->kind == Notice::Kind::Unreadable;
    const bool hasFailed = isDamaged || summary.packetCount == 0;
    return exitCodeAfterWrite(writeError, stdio.errors, hasFailed ? EXIT_FAILURE : EXIT_SUCCESS);
}

}  // namespace swimscope::cli
