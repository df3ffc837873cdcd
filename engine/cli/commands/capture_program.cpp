#include "engine/cli/commands/capture_program.h"

#include <csignal>
#include <cstdlib>
#include <set>
#include <utility>

#include "engine/capture/file/capture_reader.h"
#include "engine/cli/output/capture_printer.h"
#include "engine/platform/terminal.h"
#include "engine/session/settings.h"

namespace swimscope::cli {

namespace {

volatile std::sig_atomic_t isCaptureInterrupted = 0;

void interruptCapture(int signal) {
    isCaptureInterrupted = 1;
    std::signal(signal, SIG_DFL);
}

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
    CapturePrinter printer(
        {options.json, options.printsPackets, options.showAll, detectTextStyle(stdio.output)});
    capture::CaptureSummary summary;
    std::set<Notice::Kind> printedNotices;
    int writeError = 0;
    capture::CaptureReader reader(*std::move(security), [&](const capture::CaptureStep& step) {
        summary = step.summary;
        if (writeError == 0) {
            writeError = platform::writeAll(stdio.output, printer.format(step));
        }
        // A pipe may never end.
        const bool isNoticeDue = summary.isFinished || !summary.fraction;
        if (summary.notice && isNoticeDue && printedNotices.insert(summary.notice->kind).second) {
            printError(stdio.errors, summary.notice->text.english());
        }
        return writeError == 0 && isCaptureInterrupted == 0;
    });
    reader.read(options.file);

    const bool isDamaged = summary.notice && summary.notice->kind == Notice::Kind::Unreadable;
    const bool hasFailed = isDamaged || summary.packetCount == 0;
    return exitCodeAfterWrite(writeError, stdio.errors, hasFailed ? EXIT_FAILURE : EXIT_SUCCESS);
}

}  // namespace swimscope::cli
