#include "engine/common/logging/log.h"

#include <atomic>
#include <cstdlib>
#include <filesystem>
#include <future>
#include <mutex>
#include <system_error>
#include <thread>
#include <utility>

#include <spdlog/async.h>
#include <spdlog/sinks/ringbuffer_sink.h>
#include <spdlog/sinks/rotating_file_sink.h>

#include "engine/common/base/bytes.h"
#include "engine/common/base/output_file.h"
#include "engine/common/base/redactor.h"
#include "engine/common/platform/file.h"
#include "engine/common/platform/terminal.h"

namespace swimscope::logging {

namespace {

constexpr std::size_t kMaxLineBytes = 2048;
constexpr std::size_t kQueuedLines = 4096;
constexpr std::chrono::seconds kDrainTimeout{1};
constexpr const char* kPattern = "%Y-%m-%dT%H:%M:%S.%e%z %-7l %v";

/// Writes to stderr without stdio. spdlog's own sink locks the stream while a write is blocked,
/// and exit() would wait for that lock.
class StderrSink final : public spdlog::sinks::base_sink<std::mutex> {
    void sink_it_(const spdlog::details::log_msg& message) override {
        spdlog::memory_buf_t line;
        formatter_->format(message, line);
        constexpr int kStderr = 2;
        platform::writeAll(kStderr, {line.data(), line.size()});
    }
    void flush_() override {}
};

/// A logger and the thread that writes its lines.
struct Output {
    std::shared_ptr<spdlog::details::thread_pool> thread;
    std::shared_ptr<spdlog::logger> logger;
    bool isStderr = false;
};

struct Log {
    Log() { recent.set_pattern(kPattern); }

    std::atomic<Level> threshold = Level::Info;
    spdlog::sinks::ringbuffer_sink_mt recent{kRecentLines};
    std::atomic<bool> isVerbose = false;
    std::mutex outputMutex;
    Output output;
};

Log& processLog() {
    // Never destroyed, because other threads and exit handlers may log while the process exits.
    static Log* const log = new Log;
    return *log;
}

spdlog::level::level_enum toSpdlog(Level level) {
    constexpr spdlog::level::level_enum kLevels[] = {spdlog::level::debug, spdlog::level::info,
                                                     spdlog::level::warn, spdlog::level::err};
    return kLevels[static_cast<std::size_t>(level)];
}

base::Result<spdlog::sink_ptr> openFile(const std::string& path) {
    const auto failure = [&path](const base::Phrase& reason) {
        return base::Error{base::phrase("Cannot open log file {0}: {1}", path, reason)};
    };
    // Rotation renames the path, which must not happen to a device or to a link like /dev/stderr.
    std::error_code ignored;
    const auto status = std::filesystem::symlink_status(path, ignored);
    if (exists(status) && !is_regular_file(status)) {
        return failure(base::phrase("not a regular file"));
    }
    if (const base::Status allowed = base::checkOutputPath(path); !allowed) {
        return allowed.error();
    }
    spdlog::file_event_handlers handlers;
    handlers.before_open = [](const std::string& file) {
        if (const std::error_code error = platform::createPrivateFile(file)) {
            throw std::system_error(error);
        }
    };
    try {
        return spdlog::sink_ptr(std::make_shared<spdlog::sinks::rotating_file_sink_mt>(
            path, kMaxFileBytes, /*max_files=*/1, /*rotate_on_open=*/false, handlers));
    } catch (const std::exception& error) {
        return failure(base::verbatim(error.what()));
    }
}

base::Result<Output> openOutput(const Options& options) {
    Output output;
    if (options.file.empty() && options.verbosity == 0) {
        return output;
    }
    output.isStderr = options.file.empty();
    const auto sink =
        output.isStderr ? spdlog::sink_ptr(std::make_shared<StderrSink>()) : openFile(options.file);
    if (!sink) {
        return sink.error();
    }
    output.thread = std::make_shared<spdlog::details::thread_pool>(kQueuedLines, 1);
    output.logger = std::make_shared<spdlog::async_logger>(
        "", *sink, output.thread, spdlog::async_overflow_policy::overrun_oldest);
    output.logger->set_pattern(kPattern);
    output.logger->set_level(spdlog::level::debug);
    output.logger->flush_on(spdlog::level::debug);
    return output;
}

/// Writes the queued lines and closes the output. Abandons an output that stays blocked.
void closeOutput(Output output) {
    if (output.thread == nullptr) {
        return;
    }
    std::packaged_task<void()> drain([closing = std::move(output)]() mutable { closing = {}; });
    const std::future<void> drained = drain.get_future();
    std::thread(std::move(drain)).detach();
    drained.wait_for(kDrainTimeout);
}

void replaceOutput(Output output) {
    Log& log = processLog();
    {
        const std::lock_guard lock(log.outputMutex);
        std::swap(log.output, output);
    }
    closeOutput(std::move(output));
}

}  // namespace

base::Status configure(const Options& options) {
    auto output = openOutput(options);
    if (!output) {
        return output.error();
    }
    [[maybe_unused]] static const int registered = std::atexit([] { replaceOutput({}); });
    processLog().threshold = options.verbosity >= 2 ? Level::Debug : Level::Info;
    processLog().isVerbose = options.verbosity > 0;
    replaceOutput(*std::move(output));
    return {};
}

bool isEnabled(Level level) {
    return level >= processLog().threshold;
}

bool isVerbose() {
    return processLog().isVerbose;
}

bool isWritingToStderr() {
    Log& log = processLog();
    const std::lock_guard lock(log.outputMutex);
    return log.output.isStderr;
}

void write(Level level, std::string_view component, std::string_view text) {
    if (!isEnabled(level)) {
        return;
    }
    const std::string line =
        std::string(component) + ": " +
        base::truncateText(base::printable(base::maskKnownKeys(text)), kMaxLineBytes);
    Log& log = processLog();
    log.recent.log({"", toSpdlog(level), line});
    const std::lock_guard lock(log.outputMutex);
    if (log.output.logger != nullptr) {
        log.output.logger->log(toSpdlog(level), spdlog::string_view_t(line));
    }
}

std::string recentLines() {
    std::string text;
    for (const std::string& line : processLog().recent.last_formatted()) {
        text += line;
    }
    return text;
}

}  // namespace swimscope::logging
