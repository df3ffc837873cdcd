#include "engine/cli/commands/node_program.h"

#include <algorithm>
#include <array>
#include <cerrno>
#include <chrono>
#include <memory>
#include <utility>

#include <poll.h>
#include <unistd.h>

#include "engine/base/memory.h"
#include "engine/cli/output/event_json.h"
#include "engine/cli/output/event_text.h"
#include "engine/cli/output/finding_feed.h"
#include "engine/cli/output/repeat_filter.h"
#include "engine/cli/terminal/line_reader.h"
#include "engine/cli/terminal/output_port.h"
#include "engine/cli/terminal/wake_up.h"
#include "engine/cli/terminal/write_text.h"
#include "engine/session/console.h"

namespace swimscope::cli {

namespace {

/// Must exceed the time that the session needs for a graceful shutdown.
constexpr std::chrono::seconds kLeaveTimeout{8};

/// Amount of pending output, in bytes, at which commands and events are paused for a slow reader.
constexpr std::size_t kHighWater = 1u << 20;
/// Pending output is flushed early when it reaches this many bytes.
constexpr std::size_t kFlushThreshold = 1u << 16;
/// After the session has ended, remaining output is discarded if the reader accepts nothing for
/// this long.
constexpr std::chrono::seconds kFlushTimeout{1};
/// Cluster size from which freed heap memory is returned to the OS after each status update.
/// Computing the status of such a large cluster leaves megabytes of unused heap.
constexpr std::size_t kLargeCluster = 20000;
constexpr int kQuittingPollMs = 100;
/// Events that follow the previous batch within this time are printed together.
constexpr std::chrono::milliseconds kBatchDelay{10};

/// Returns true if the event reports that the local node itself joined or left. Text output omits
/// such an event, because it reflects only the local member list and could suggest that peers have
/// accepted the node. The ConnectionState event reports whether they have.
bool isLocalNodeEvent(const events::EventRecord& report, const std::string& name) {
    const auto* event = std::get_if<swim::Event>(&report.event);
    const auto* joined = event == nullptr ? nullptr : std::get_if<swim::NodeJoined>(event);
    const auto* left = event == nullptr ? nullptr : std::get_if<swim::NodeLeft>(event);
    return (joined != nullptr && joined->member.name() == name) ||
           (left != nullptr && left->member.name() == name);
}

/// Runs the local node with a terminal or pipes as its input and output. Kept as one class because
/// a single event loop must consider input, output, signals and the end of the session to decide
/// when to sleep and when to exit.
class NodeProgram {
public:
    NodeProgram(const NodeProgramOptions& options, const Stdio& stdio)
        : m_json(options.json),
          m_stdio(stdio),
          m_input(stdio.input),
          m_output(stdio.output),
          m_findings(options.json),
          m_repeated(options.json) {}

    int run(const session::LiveSettings& settings);

private:
    using Clock = std::chrono::steady_clock;

    void wait();
    void handleSignal();
    void readInput();
    void executeLines();
    void execute(const std::string& line);
    void printHelp();
    void printError(const std::string& reason);
    void printEvents();
    void printEvent(const events::EventRecord& report);
    void print(const std::string& text);
    /// Prints a warning about lost output, even if the output is backlogged.
    void printLossWarning(const events::EventRecord& at, const std::string& message);
    void flush();
    bool isOutputBacklogged() const { return m_output.pending() >= kHighWater; }
    bool isDone() const;
    void quit();

    const bool m_json;
    const Stdio m_stdio;
    int m_input;
    OutputPort m_output;
    WakeUp m_wakeUp;
    std::unique_ptr<session::Session> m_session;
    LineReader m_lines;
    events::EventBatch m_batch;
    /// True if processing stopped because of an output backlog, so that events or input lines
    /// remain.
    bool m_interrupted = false;
    std::size_t m_printed = 0;
    std::string m_name;
    FindingFeed m_findings;
    RepeatFilter m_repeated;
    bool m_quitting = false;
    bool m_ended = false;
    /// Number of lines dropped during shutdown because the output was backlogged.
    std::size_t m_dropped = 0;
    /// True if the output can no longer be written, for example because the reader closed it.
    bool m_readerGone = false;
    Clock::time_point m_batchUntil;
    Clock::time_point m_quitDeadline;
    Clock::time_point m_flushDeadline;
};

int NodeProgram::run(const session::LiveSettings& settings) {
    auto session = session::startLive(settings, [this] { m_wakeUp.wake(); });
    if (!session) {
        OutputPort errors(m_stdio.errors);
        errors.append("swimscope-node: " + session.error() + "\n");
        errors.flush();
        return 1;
    }
    m_session = *std::move(session);
    while (!isDone()) {
        wait();
        executeLines();
        printEvents();
        print(m_repeated.takeDue(Clock::now()));
        m_interrupted = isOutputBacklogged();
        flush();
    }
    m_session.reset();
    return exitCodeAfterWrite(m_output.error(), m_stdio.errors, 0);
}

bool NodeProgram::isDone() const {
    if (!m_quitting) {
        return false;
    }
    const auto now = Clock::now();
    const bool flushed = m_readerGone || m_output.pending() == 0 || now > m_flushDeadline;
    return (m_ended && flushed) || now > m_quitDeadline;
}

/// Blocks until there is an event, input, output capacity or a signal. Events and input are paused
/// while the output is backlogged, but signals never are.
void NodeProgram::wait() {
    const bool behind = isOutputBacklogged();
    const bool more = m_output.pending() > 0 && !m_readerGone;
    std::array<pollfd, 4> fds{{{behind && !m_quitting ? -1 : m_wakeUp.fd, POLLIN, 0},
                               {behind ? -1 : m_input, POLLIN, 0},
                               {m_stdio.signals, POLLIN, 0},
                               {more ? m_output.fd() : -1, POLLOUT, 0}}};
    int timeout = m_quitting ? kQuittingPollMs : m_repeated.waitTimeoutMs(Clock::now());
    if (m_interrupted && !behind) {
        timeout = 0;
    }
    if (!pollOrThrow(fds, timeout)) {
        return;
    }
    if (fds[0].revents != 0) {
        if (!m_quitting && Clock::now() < m_batchUntil) {
            fds[0].fd = -1;
            ::poll(fds.data(), fds.size(), static_cast<int>(kBatchDelay.count()));
        }
        m_wakeUp.clear();
    }
    if (fds[1].revents != 0) {
        readInput();
    }
    if (fds[2].revents != 0) {
        handleSignal();
    }
}

void NodeProgram::handleSignal() {
    std::array<char, 512> signal;
    if (::read(m_stdio.signals, signal.data(), signal.size()) > 0) {
        quit();
    }
}

void NodeProgram::readInput() {
    std::array<char, 65536> buffer;
    const ssize_t size = ::read(m_input, buffer.data(), buffer.size());
    if (size < 0 && (errno == EINTR || errno == EAGAIN)) {
        return;
    }
    if (size > 0) {
        m_lines.feed({buffer.data(), static_cast<std::size_t>(size)});
        return;
    }
    m_lines.markEndOfInput();
    executeLines();
    if (::isatty(m_input) == 1) {
        quit();
    }
    m_input = -1;
}

void NodeProgram::executeLines() {
    while (!isOutputBacklogged() && !m_quitting) {
        const auto line = m_lines.next();
        if (!line) {
            return;
        }
        if (line->tooLong) {
            printError("Line too long: the limit is " + std::to_string(LineReader::kMaxLine) +
                       " bytes");
        } else {
            execute(line->text);
        }
    }
}

void NodeProgram::execute(const std::string& line) {
    if (line.find_first_not_of(" \t") == std::string::npos) {
        return;
    }
    auto parsed = session::parseConsoleLine(line);
    if (!parsed) {
        printError(parsed.error());
    } else if (auto* command = std::get_if<session::SessionCommand>(&*parsed)) {
        m_session->submit(std::move(*command));
    } else if (std::holds_alternative<session::HelpRequest>(*parsed)) {
        printHelp();
    } else {
        quit();
    }
}

void NodeProgram::printHelp() {
    print(m_json ? helpJson() : session::helpText());
}

void NodeProgram::printError(const std::string& reason) {
    const auto now = std::chrono::system_clock::now();
    print(m_json ? inputErrorJson(reason, now) : "failed     " + printable(reason) + "\n");
}

void NodeProgram::quit() {
    if (!std::exchange(m_quitting, true)) {
        m_quitDeadline = Clock::now() + kLeaveTimeout;
        m_flushDeadline = Clock::now() + kFlushTimeout;
        if (!m_ended) {
            m_session->submit(session::LeaveCommand{});
        }
    }
}

void NodeProgram::printEvents() {
    // During shutdown, keep reading events even if the output is backlogged, so that the
    // SessionEnded event is not missed. print() drops the lines that do not fit in the output
    // buffer.
    while (!isOutputBacklogged() || m_quitting) {
        if (m_printed == m_batch.records.size()) {
            m_printed = 0;
            if (!m_session->takeEvents(m_batch)) {
                return;
            }
            m_batchUntil = Clock::now() + kBatchDelay;
        }
        printEvent(m_batch.records[m_printed++]);
    }
}

void NodeProgram::printEvent(const events::EventRecord& report) {
    if (const auto* started = std::get_if<events::SessionStarted>(&report.event)) {
        m_name = started->name;
    }
    if (std::holds_alternative<events::SessionEnded>(report.event)) {
        m_ended = true;
        m_flushDeadline = Clock::now() + kFlushTimeout;
        print(m_repeated.takeAll());
        if (m_dropped > 0) {
            printLossWarning(report,
                             std::to_string(m_dropped) +
                                 " lines were dropped because the output was not read before exit");
        }
        // The final line is printed even if the output is backlogged.
        return m_output.append(m_json ? eventJson(report, m_name) : eventText(report));
    }
    if (const auto* listing = std::get_if<events::MemberListing>(&report.event);
        listing && listing->lost) {
        printLossWarning(report,
                         "Events were dropped because the output was read too slowly. The full "
                         "member list follows.");
    }
    if (const auto* arrived = events::asBulkJoin(report); arrived != nullptr && m_json) {
        return printJoinsJson(*arrived, report.wallTime,
                              [this](const std::string& line) { print(line); });
    }
    if (const auto* update = std::get_if<events::StatusUpdated>(&report.event)) {
        print(m_findings.update(update->status, {report.instant, report.wallTime}));
        return update->status->members.size() >= kLargeCluster ? base::trimHeap() : void();
    }
    std::string text = m_json                             ? eventJson(report, m_name)
                       : isLocalNodeEvent(report, m_name) ? std::string()
                                                          : eventText(report);
    print(m_repeated.filter(report, std::move(text), Clock::now()));
    const auto* seen = std::get_if<poller::PollerEvent>(&report.event);
    const auto* round = seen == nullptr ? nullptr : std::get_if<poller::PollProgress>(seen);
    if (round != nullptr && round->done) {
        m_findings.finishRound({report.instant, report.wallTime},
                               [this](const std::string& line) { print(line); });
    }
}

void NodeProgram::print(const std::string& text) {
    if (m_quitting && isOutputBacklogged()) {
        m_dropped += static_cast<std::size_t>(std::count(text.begin(), text.end(), '\n'));
    } else if (!m_readerGone) {
        const bool few = m_output.pending() < kFlushThreshold;
        m_output.append(text);
        if (few && m_output.pending() >= kFlushThreshold) {
            flush();
        }
    }
}

void NodeProgram::printLossWarning(const events::EventRecord& at, const std::string& message) {
    const events::EventRecord notice{
        0, at.instant, at.wallTime,
        events::SessionNotice{events::SessionNotice::Severity::Warning, base::verbatim(message)}};
    m_output.append(m_json ? eventJson(notice, m_name) : eventText(notice));
}

void NodeProgram::flush() {
    const std::size_t before = m_output.pending();
    if (!m_readerGone && !m_output.flush()) {
        // The output is closed, so there is no reason to keep running.
        m_readerGone = true;
        quit();
    }
    if (m_output.pending() < before) {
        m_flushDeadline = Clock::now() + kFlushTimeout;
    }
}

}  // namespace

int runNode(const NodeProgramOptions& options, const Stdio& stdio) {
    return NodeProgram(options, stdio).run(options.settings);
}

}  // namespace swimscope::cli
