#include "engine/cli/commands/lab_program.h"

#include <array>
#include <cerrno>
#include <chrono>
#include <memory>
#include <utility>

#include <poll.h>
#include <unistd.h>

#include "engine/base/text_file.h"
#include "engine/cli/commands/lab_line.h"
#include "engine/cli/output/event_json.h"
#include "engine/cli/output/event_text.h"
#include "engine/cli/output/json_line.h"
#include "engine/cli/output/lab_node_printer.h"
#include "engine/cli/output/repeat_filter.h"
#include "engine/cli/terminal/line_reader.h"
#include "engine/cli/terminal/output_port.h"
#include "engine/cli/terminal/wake_up.h"
#include "engine/cli/terminal/write_text.h"
#include "engine/session/console.h"
#include "engine/session/limits.h"

namespace swimscope::cli {

namespace {

/// Amount of pending output, in bytes, at which input and events are paused for a slow reader.
constexpr std::size_t kLabHighWater = 1u << 20;
/// Interval between checks for a new frame (a snapshot of the lab's state).
constexpr int kFramePollMs = 100;
/// On exit, remaining output is discarded if the reader accepts nothing for this long.
constexpr std::chrono::seconds kLabFlushTimeout{1};

class LabProgram {
public:
    LabProgram(bool json, const Stdio& stdio)
        : m_json(json),
          m_stdio(stdio),
          m_input(stdio.input),
          m_output(stdio.output),
          m_nodes(json),
          m_repeated(json) {}

    int run(session::LabSettings settings);

private:
    void wait();
    void readInput();
    void executeLines();
    void execute(const std::string& line);
    void printHelp();
    void printExampleProgram(const session::ExampleProgram& program);
    void printError(const std::string& reason);
    void printEvents();
    bool isOutputBacklogged() const { return m_output.pending() >= kLabHighWater; }

    const bool m_json;
    const Stdio m_stdio;
    int m_input;
    OutputPort m_output;
    LabNodePrinter m_nodes;
    RepeatFilter m_repeated;
    WakeUp m_wakeUp;
    std::unique_ptr<session::Lab> m_lab;
    LineReader m_lines;
    std::string m_name;
    bool m_done = false;
    bool m_signaled = false;
};

int LabProgram::run(session::LabSettings settings) {
    auto lab = session::startLab(std::move(settings), [this] { m_wakeUp.wake(); });
    if (!lab) {
        OutputPort errors(m_stdio.errors);
        errors.append("swimscope-node: " + printable(lab.error()) + "\n");
        errors.flush();
        return 1;
    }
    m_lab = *std::move(lab);
    while (!m_done) {
        wait();
        printEvents();
        if (!isOutputBacklogged()) {
            m_output.append(m_nodes.formatChanges(*m_lab->frame()));
        }
        executeLines();
        if (!m_output.flush()) {
            m_done = true;
        }
    }
    printEvents();
    m_output.append(m_repeated.takeAll());
    m_lab.reset();
    m_output.finish(m_stdio.signals, m_signaled, kLabFlushTimeout);
    return exitCodeAfterWrite(m_output.error(), m_stdio.errors, 0);
}

/// Blocks until there is an event, input, output capacity or a signal, or until the next frame
/// check is due.
void LabProgram::wait() {
    std::array<pollfd, 4> fds{{{isOutputBacklogged() ? -1 : m_wakeUp.fd, POLLIN, 0},
                               {isOutputBacklogged() ? -1 : m_input, POLLIN, 0},
                               {m_stdio.signals, POLLIN, 0},
                               {m_output.pending() > 0 ? m_output.fd() : -1, POLLOUT, 0}}};
    if (!pollOrThrow(fds, kFramePollMs)) {
        return;
    }
    if (fds[0].revents != 0) {
        m_wakeUp.clear();
    }
    if (fds[1].revents != 0) {
        readInput();
    }
    if (fds[2].revents != 0) {
        m_signaled = true;
        m_done = true;
    }
}

void LabProgram::readInput() {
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
        m_done = true;
    }
    m_input = -1;
}

void LabProgram::executeLines() {
    while (!m_done) {
        const auto line = m_lines.next();
        if (!line) {
            return;
        }
        if (line->tooLong) {
            printError("line too long (maximum: " + std::to_string(LineReader::kMaxLine) +
                       " bytes)");
        } else if (line->text.find_first_not_of(" \t") != std::string::npos) {
            execute(line->text);
        }
    }
}

void LabProgram::execute(const std::string& line) {
    auto parsed = parseLabLine(line, *m_lab->frame());
    if (!parsed) {
        printError(parsed.error());
    } else if (auto* control = std::get_if<session::LabCommand>(&*parsed)) {
        m_lab->submitLabCommand(std::move(*control));
    } else if (auto* command = std::get_if<session::SessionCommand>(&*parsed)) {
        m_lab->submit(std::move(*command));
    } else if (std::holds_alternative<ShowNodes>(*parsed)) {
        m_output.append(m_nodes.formatAll(*m_lab->frame()));
    } else if (const auto* program = std::get_if<ShowExampleProgram>(&*parsed)) {
        printExampleProgram(m_lab->frame()->joinInfo->programs[program->index]);
    } else if (std::holds_alternative<session::HelpRequest>(*parsed)) {
        printHelp();
    } else {
        m_done = true;
    }
}

void LabProgram::printExampleProgram(const session::ExampleProgram& program) {
    JsonLine json = JsonLine::record();
    json.add("event", "program").add("language", program.language).add("file", program.file);
    m_output.append(m_json ? json.add("text", program.text).finish() : program.text + "\n");
}

void LabProgram::printHelp() {
    m_output.append(m_json ? helpJson() : session::helpText());
}

void LabProgram::printError(const std::string& reason) {
    const auto now = std::chrono::system_clock::now();
    m_output.append(m_json ? inputErrorJson(reason, now)
                           : "failed     " + printable(reason) + "\n");
}

void LabProgram::printEvents() {
    events::EventBatch batch;
    while (!isOutputBacklogged() && m_lab->takeEvents(batch)) {
        for (const events::EventRecord& report : batch.records) {
            if (const auto* started = std::get_if<events::SessionStarted>(&report.event)) {
                m_name = started->name;
            }
            m_output.append(
                m_repeated.filter(report, m_json ? eventJson(report, m_name) : eventText(report),
                                  RepeatFilter::Clock::now()));
        }
    }
    m_output.append(m_repeated.takeDue(RepeatFilter::Clock::now()));
}

base::Status readScriptFile(LabProgramOptions& options) {
    if (options.script.empty()) {
        return {};
    }
    auto script = base::readTextFile(options.script, session::kMaxScriptFile);
    if (!script) {
        return base::Error{script.error()};
    }
    options.settings.script = *std::move(script);
    return {};
}

}  // namespace

int runLab(LabProgramOptions options, const Stdio& stdio) {
    if (const base::Status read = readScriptFile(options); !read) {
        OutputPort errors(stdio.errors);
        errors.append("swimscope-node: " + printable(read.error()) + "\n");
        errors.flush();
        return 2;
    }
    return LabProgram(options.json, stdio).run(std::move(options.settings));
}

}  // namespace swimscope::cli
