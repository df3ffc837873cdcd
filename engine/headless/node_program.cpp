#include "engine/headless/node_program.h"

#include <algorithm>
#include <array>
#include <cerrno>
#include <chrono>
#include <memory>
#include <utility>

#include <poll.h>
#include <unistd.h>

#include "engine/base/memory.h"
#include "engine/headless/finding_news.h"
#include "engine/headless/line_reader.h"
#include "engine/headless/output_port.h"
#include "engine/headless/repeated_lines.h"
#include "engine/headless/report_json.h"
#include "engine/headless/report_text.h"
#include "engine/headless/wake_up.h"
#include "engine/headless/write_text.h"
#include "engine/session/console.h"

namespace swimscope::headless {

namespace {

/// Longer than the session needs for a polite exit.
constexpr std::chrono::seconds kLeaveCeiling{8};

/// What waits for a slow reader before we stop making more: commands and reports wait instead.
constexpr std::size_t kHighWater = 1u << 20;
/// Of many lines so much is written at once.
constexpr std::size_t kPortion = 1u << 16;
/// After the session has ended, a reader that takes nothing for this long gets no more.
constexpr std::chrono::seconds kLastWords{1};
/// A conclusion about so many members leaves megabytes of freed memory behind.
constexpr std::size_t kLargeCluster = 20000;
constexpr int kQuittingPollMs = 100;
/// Reports that come within this of the last ones wait for each other.
constexpr std::chrono::milliseconds kRest{10};

/// Our own table lists us from the first moment to the last. Whether the cluster does is what
/// `contact` says, and a reader of lines would take the one for the other.
bool isOurOwnRow(const observe::Report& report, const std::string& name) {
    const auto* event = std::get_if<swim::Event>(&report.event);
    const auto* joined = event == nullptr ? nullptr : std::get_if<swim::Joined>(event);
    const auto* left = event == nullptr ? nullptr : std::get_if<swim::Left>(event);
    return (joined != nullptr && joined->member.name() == name) ||
           (left != nullptr && left->member.name() == name);
}

/// A member at a terminal or in a pipe. One class because input, output, signals and the end of the
/// session decide together when the program sleeps and when it is over.
class NodeProgram {
public:
    NodeProgram(const Options& options, const Surface& surface)
        : m_json(options.json),
          m_surface(surface),
          m_input(surface.input),
          m_output(surface.output),
          m_findings(options.json),
          m_repeated(options.json) {}

    int run(const session::LiveSettings& settings);

private:
    using Clock = std::chrono::steady_clock;

    void wait();
    void takeSignal();
    void readInput();
    void obeyLines();
    void obey(const std::string& line);
    void help();
    void refuse(const std::string& why);
    void printReports();
    void printReport(const observe::Report& report);
    void print(const std::string& text);
    /// Whatever room there is.
    void tellLoss(const observe::Report& at, const std::string& what);
    void flush();
    bool backlogged() const { return m_output.pending() >= kHighWater; }
    bool done() const;
    void quit();

    const bool m_json;
    const Surface m_surface;
    int m_input;
    OutputPort m_output;
    WakeUp m_wakeUp;
    std::unique_ptr<session::Session> m_session;
    LineReader m_lines;
    observe::Batch m_batch;
    /// The output was full before all was printed or obeyed that we have.
    bool m_interrupted = false;
    std::size_t m_printed = 0;
    std::string m_name;
    FindingFeed m_findings;
    RepeatedLines m_repeated;
    bool m_quitting = false;
    bool m_ended = false;
    /// Lines that had no room while we quit.
    std::size_t m_dropped = 0;
    /// Nobody reads what we print.
    bool m_unread = false;
    Clock::time_point m_restsUntil;
    Clock::time_point m_patience;
    Clock::time_point m_lastWords;
};

int NodeProgram::run(const session::LiveSettings& settings) {
    auto session = session::startLive(settings, [this] { m_wakeUp.wake(); });
    if (!session) {
        OutputPort errors(m_surface.errors);
        errors.append("swimscope-node: " + session.error() + "\n");
        errors.flush();
        return 1;
    }
    m_session = *std::move(session);
    while (!done()) {
        wait();
        obeyLines();
        printReports();
        print(m_repeated.due(Clock::now()));
        m_interrupted = backlogged();
        flush();
    }
    m_session.reset();
    return exitCodeAfter(m_output.error(), m_surface.errors, 0);
}

bool NodeProgram::done() const {
    if (!m_quitting) {
        return false;
    }
    const auto now = Clock::now();
    const bool said = m_unread || m_output.pending() == 0 || now > m_lastWords;
    return (m_ended && said) || now > m_patience;
}

/// Sleeps until there are reports, input, room for output or a signal. A reader that is behind
/// stops the first two; a signal is always heard.
void NodeProgram::wait() {
    const bool behind = backlogged();
    const bool more = m_output.pending() > 0 && !m_unread;
    std::array<pollfd, 4> fds{{{behind && !m_quitting ? -1 : m_wakeUp.fd, POLLIN, 0},
                               {behind ? -1 : m_input, POLLIN, 0},
                               {m_surface.signals, POLLIN, 0},
                               {more ? m_output.fd() : -1, POLLOUT, 0}}};
    int timeout = m_quitting ? kQuittingPollMs : m_repeated.timeout(Clock::now());
    if (m_interrupted && !behind) {
        timeout = 0;
    }
    if (!pollOrThrow(fds, timeout)) {
        return;
    }
    if (fds[0].revents != 0) {
        if (!m_quitting && Clock::now() < m_restsUntil) {
            fds[0].fd = -1;
            ::poll(fds.data(), fds.size(), static_cast<int>(kRest.count()));
        }
        m_wakeUp.clear();
    }
    if (fds[1].revents != 0) {
        readInput();
    }
    if (fds[2].revents != 0) {
        takeSignal();
    }
}

void NodeProgram::takeSignal() {
    std::array<char, 512> signal;
    if (::read(m_surface.signals, signal.data(), signal.size()) > 0) {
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
    m_lines.end();
    obeyLines();
    if (::isatty(m_input) == 1) {
        quit();
    }
    m_input = -1;
}

void NodeProgram::obeyLines() {
    while (!backlogged() && !m_quitting) {
        const auto line = m_lines.next();
        if (!line) {
            return;
        }
        if (line->tooLong) {
            refuse("the line is too long; a line has at most " +
                   std::to_string(LineReader::kMaxLine) + " bytes");
        } else {
            obey(line->text);
        }
    }
}

void NodeProgram::obey(const std::string& line) {
    if (line.find_first_not_of(" \t") == std::string::npos) {
        return;
    }
    auto parsed = session::parseConsoleLine(line);
    if (!parsed) {
        refuse(parsed.error());
    } else if (auto* command = std::get_if<session::Command>(&*parsed)) {
        m_session->submit(std::move(*command));
    } else if (std::holds_alternative<session::Help>(*parsed)) {
        help();
    } else {
        quit();
    }
}

void NodeProgram::help() {
    print(m_json ? helpJson() : session::helpText());
}

void NodeProgram::refuse(const std::string& why) {
    const auto now = std::chrono::system_clock::now();
    print(m_json ? refusalJson(why, now) : "failed     " + printable(why) + "\n");
}

void NodeProgram::quit() {
    if (!std::exchange(m_quitting, true)) {
        m_patience = Clock::now() + kLeaveCeiling;
        m_lastWords = Clock::now() + kLastWords;
        if (!m_ended) {
            m_session->submit(session::Leave{});
        }
    }
}

void NodeProgram::printReports() {
    // While we quit, reports are read to the end to see it; print() then drops what has no room.
    while (!backlogged() || m_quitting) {
        if (m_printed == m_batch.reports.size()) {
            m_printed = 0;
            if (!m_session->take(m_batch)) {
                return;
            }
            m_restsUntil = Clock::now() + kRest;
        }
        printReport(m_batch.reports[m_printed++]);
    }
}

void NodeProgram::printReport(const observe::Report& report) {
    if (const auto* started = std::get_if<observe::Started>(&report.event)) {
        m_name = started->name;
    }
    if (std::holds_alternative<observe::Ended>(report.event)) {
        m_ended = true;
        m_lastWords = Clock::now() + kLastWords;
        print(m_repeated.rest());
        if (m_dropped > 0) {
            tellLoss(report, std::to_string(m_dropped) +
                                 " lines were lost: they were not read before the end");
        }
        // This one line goes out whatever room there is.
        return m_output.append(m_json ? reportJson(report, m_name) : reportText(report));
    }
    if (const auto* roster = std::get_if<observe::Roster>(&report.event); roster && roster->lost) {
        tellLoss(report,
                 "Reports were lost: they were not read in time. The whole table replaces them.");
    }
    if (const auto* arrived = observe::arrivedIn(report); arrived != nullptr && m_json) {
        return tellArrivals(*arrived, report.wall,
                            [this](const std::string& line) { print(line); });
    }
    if (const auto* concluded = std::get_if<observe::Concluded>(&report.event)) {
        print(m_findings.hear(concluded->status, {report.instant, report.wall}));
        return concluded->status->members.size() >= kLargeCluster ? base::trimHeap() : void();
    }
    std::string text = m_json                        ? reportJson(report, m_name)
                       : isOurOwnRow(report, m_name) ? std::string()
                                                     : reportText(report);
    print(m_repeated.pass(report, std::move(text), Clock::now()));
    const auto* seen = std::get_if<watch::Event>(&report.event);
    const auto* round = seen == nullptr ? nullptr : std::get_if<watch::SweepProgress>(seen);
    if (round != nullptr && round->done) {
        m_findings.roundIsOver({report.instant, report.wall},
                               [this](const std::string& line) { print(line); });
    }
}

void NodeProgram::print(const std::string& text) {
    if (m_quitting && backlogged()) {
        m_dropped += static_cast<std::size_t>(std::count(text.begin(), text.end(), '\n'));
    } else if (!m_unread) {
        const bool few = m_output.pending() < kPortion;
        m_output.append(text);
        if (few && m_output.pending() >= kPortion) {
            flush();
        }
    }
}

void NodeProgram::tellLoss(const observe::Report& at, const std::string& what) {
    const observe::Report notice{
        0, at.instant, at.wall,
        observe::Notice{observe::Notice::Severity::Warning, base::verbatim(what)}};
    m_output.append(m_json ? reportJson(notice, m_name) : reportText(notice));
}

void NodeProgram::flush() {
    const std::size_t before = m_output.pending();
    if (!m_unread && !m_output.flush()) {
        // Nobody reads any more: there is no point in staying.
        m_unread = true;
        quit();
    }
    if (m_output.pending() < before) {
        m_lastWords = Clock::now() + kLastWords;
    }
}

}  // namespace

int runNode(const Options& options, const Surface& surface) {
    return NodeProgram(options, surface).run(options.settings);
}

}  // namespace swimscope::headless
