#include "engine/cli/commands/lab_program.h"

#include <chrono>
#include <memory>
#include <utility>

#include "engine/base/text_file.h"
#include "engine/cli/commands/lab_line.h"
#include "engine/cli/commands/subcommands.h"
#include "engine/cli/output/event_json.h"
#include "engine/cli/output/event_text.h"
#include "engine/cli/output/json_line.h"
#include "engine/cli/output/lab_node_printer.h"
#include "engine/cli/terminal/event_loop.h"
#include "engine/command_line/shared_options.h"
#include "engine/session/limits.h"

namespace swimscope::cli {

namespace {

/// Interval between checks for a new frame (a snapshot of the lab's state).
constexpr std::chrono::milliseconds kFrameInterval{100};

constexpr const char* kLabCommandHelp =
    "\nCommands (read from standard input):\n"
    "  kill NODE, pause NODE, cut NODE NODE, heal, ...  Apply a fault in script syntax\n"
    "  drop ID, delay ID TIME                           Drop or delay a packet in flight\n"
    "  nodes                                            List all nodes\n"
    "  viewpoint NODE|all                               Select the viewpoint node\n"
    "  members, broadcast TEXT, send NODE TEXT, ...     Run a command on the viewpoint node\n"
    "  run, halt, step [N], speed X, undo, redo         Control playback (simulation only)\n"
    "  program python|go|c++                            Print an example node (--live only)\n"
    "  help                                             List the node commands";

class LabProgram {
public:
    LabProgram(bool json, const Stdio& stdio)
        : m_json(json), m_stdio(stdio), m_loop(stdio, json), m_nodes(json) {}

    int run(session::LabSettings settings);

private:
    void execute(const std::string& line);
    void printExampleProgram(const session::ExampleProgram& program);
    void printEvent(const events::EventRecord& record);
    void printNodeChanges();

    const bool m_json;
    const Stdio m_stdio;
    EventLoop m_loop;
    std::unique_ptr<session::Lab> m_lab;
    LabNodePrinter m_nodes;
    std::string m_name;
};

int LabProgram::run(session::LabSettings settings) {
    auto lab = session::startLab(std::move(settings), [this] { m_loop.wake(); });
    if (!lab) {
        printError(m_stdio.errors, lab.error().phrase().english());
        return 1;
    }
    m_lab = *std::move(lab);
    printNodeChanges();
    const int error = m_loop.run(
        *m_lab, {[this](const auto& record) { printEvent(record); },
                 [this](const auto& line) { execute(line); }, [this] { m_loop.stop(); }});
    return exitCodeAfterWrite(error, m_stdio.errors, 0);
}

void LabProgram::execute(const std::string& line) {
    auto parsed = parseLabLine(line, *m_lab->frame());
    if (!parsed) {
        m_loop.printInputError(parsed.error());
    } else if (auto* control = std::get_if<session::LabCommand>(&*parsed)) {
        m_lab->submitLabCommand(std::move(*control));
    } else if (auto* command = std::get_if<session::SessionCommand>(&*parsed)) {
        m_lab->submit(std::move(*command));
    } else if (std::holds_alternative<ShowNodes>(*parsed)) {
        m_loop.print(m_nodes.formatAll(*m_lab->frame()));
    } else if (const auto* program = std::get_if<ShowExampleProgram>(&*parsed)) {
        printExampleProgram(m_lab->frame()->joinInfo->programs[program->index]);
    } else if (std::holds_alternative<session::HelpRequest>(*parsed)) {
        m_loop.printConsoleHelp();
    } else {
        m_loop.stop();
    }
}

void LabProgram::printExampleProgram(const session::ExampleProgram& program) {
    JsonLine json = JsonLine::record();
    json.add("event", "program").add("language", program.language).add("file", program.file);
    m_loop.print(m_json ? json.add("text", program.text).finish() : program.text + "\n");
}

void LabProgram::printEvent(const events::EventRecord& record) {
    if (const auto* started = std::get_if<events::SessionStarted>(&record.event)) {
        m_name = started->name;
    }
    m_loop.printEvent(record, m_json ? eventJson(record, m_name) : eventText(record));
}

void LabProgram::printNodeChanges() {
    if (!m_loop.isBacklogged()) {
        m_loop.print(m_nodes.formatChanges(*m_lab->frame()));
    }
    m_loop.after(kFrameInterval, [this] { printNodeChanges(); });
}

}  // namespace

command_line::Parsed<LabProgramOptions> parseLabOptions(command_line::Arguments arguments,
                                                        const command_line::EnvironmentKeys& keys) {
    CLI::App app(kLab.description, kLab.programName());
    LabProgramOptions options;
    session::LabSettings& settings = options.settings;
    command_line::addScriptOptions(app, settings.nodes, settings.seed, options.script);
    command_line::addPairs(app, "--option", settings.options,
                           "Set a node option by its script name, such as suspicionMult=6; "
                           "repeatable");
    command_line::addLabOptions(app, settings, keys);
    command_line::addJson(app, options.json);
    app.footer(std::string(command_line::kKeyPrivacyNote) + kLabCommandHelp);
    return command_line::parse(app, std::move(arguments), options, [&] {
        if (const auto usable = session::validateLab(settings); options.script.empty() && !usable) {
            command_line::reject(usable.error());
        }
    });
}

int runLab(LabProgramOptions options, const Stdio& stdio) {
    if (!options.script.empty()) {
        auto script = base::readTextFile(options.script, session::kMaxScriptFile);
        if (!script) {
            printError(stdio.errors, script.error().phrase().english());
            return command_line::kExitUsage;
        }
        options.settings.script = *std::move(script);
    }
    return LabProgram(options.json, stdio).run(std::move(options.settings));
}

}  // namespace swimscope::cli
