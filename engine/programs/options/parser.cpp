#include "engine/programs/options/parser.h"

#include <algorithm>
#include <cctype>
#include <cstdio>
#include <cstdlib>
#include <filesystem>
#include <sstream>

#include "engine/common/base/redactor.h"
#include "engine/common/logging/log.h"
#include "engine/common/platform/terminal.h"
#include "engine/programs/options/cli_wording.h"
#include "engine/programs/options/text_wrap.h"
#include "engine/programs/options/usage_error.h"

namespace swimscope::options {

namespace {

std::string formatOptionHelp(const CLI::Option& option) {
    constexpr std::size_t kDescriptionColumn = 24;
    std::string text =
        "  " + option.get_name(/*positional=*/!option.nonpositional(), /*all_options=*/true);
    if (option.get_items_expected_max() > 0) {
        text += " " + option.get_type_name();
        if (option.get_expected_max() > 1) {
            text += " ...";
        }
        if (option.get_required()) {
            text += " REQUIRED";
        }
    }
    for (const CLI::Option* needed : option.get_needs()) {
        text += " Needs: " + needed->get_name();
    }
    // wrapHelp() finds the column by the two spaces before it.
    if (text.size() + 2 <= kDescriptionColumn) {
        text.resize(kDescriptionColumn, ' ');
    } else {
        text += "\n" + std::string(kDescriptionColumn, ' ');
    }
    return text + option.get_description() + "\n";
}

struct HelpGroup {
    std::string title;
    std::vector<std::string> options;
};

/// Lists the options under titles. The first group has every option that no other group names.
std::string formatOptionGroups(const CLI::App& app) {
    static const std::vector<HelpGroup> kGroups{
        {"Local node options",
         {"--name", "--tag", "--meta", "--timing", "--ack-payload", "--allow", "--merge",
          "--reuse-name", "--force", "--allow-server-tags"}},
        {"Network options",
         {"--bind", "--advertise", "--tcp-only", "--always-ping", "--rate-limit", "--rate",
          "--any-subnet", "--dns-config", "--raft-api"}},
        {"Protocol options",
         {"--app", "--protocol", "--skip-inbound-label-check", "--no-verify-incoming",
          "--no-verify-outgoing"}},
        {"Remote options",
         {"--via", "--upload", "--remote-key-file", "--attach", "--socket", "--history"}},
        {"Kubernetes options", {"--kube", "--kube-context", "--kube-debug", "--kube-image"}},
        {"Window options", {"--theme", "--lang", "--screenshot", "--screenshot-after"}},
        {"General options", {"--verbose", "--log-file", "--version", "--help", "--help-all"}},
    };
    std::vector<const CLI::Option*> common =
        app.get_options([](const CLI::Option* option) { return option->nonpositional(); });
    const auto formatGroup = [](const std::string& title,
                                const std::vector<const CLI::Option*>& members) {
        std::string lines;
        for (const CLI::Option* option : members) {
            lines += formatOptionHelp(*option);
        }
        return lines.empty() ? lines : "\n" + title + ":\n" + lines;
    };
    std::string text;
    for (const HelpGroup& group : kGroups) {
        std::vector<const CLI::Option*> members;
        for (const std::string& name : group.options) {
            if (const CLI::Option* option = app.get_option_no_throw(name)) {
                members.push_back(option);
                std::erase(common, option);
            }
        }
        text += formatGroup(group.title, members);
    }
    return formatGroup("Options", common) + text;
}

/// Returns the description, the usage line and the positional arguments.
std::string formatHelpHeader(const CLI::App& app) {
    const auto& formatter = dynamic_cast<const CLI::Formatter&>(*app.get_formatter());
    std::string usage = CLI::detail::trim_copy(formatter.make_usage(&app, app.get_name()));
    if (!usage.starts_with("Usage:")) {
        usage = "Usage: " + usage;
    }
    std::string positionals;
    for (const CLI::Option* option : app.get_options()) {
        if (!option->nonpositional()) {
            positionals += formatOptionHelp(*option);
        }
    }
    std::string text = app.get_description() + "\n" + usage + "\n";
    if (!positionals.empty()) {
        text += "\nPositionals:\n" + positionals;
    }
    return text;
}

std::string formatExamples(const CLI::App& app, const CommandHelp& help) {
    std::string lines;
    for (const std::string& example : help.examples) {
        lines += "  " + app.get_name() + " " + example + "\n";
    }
    return lines.empty() ? lines : "\nExamples:\n" + lines;
}

std::string formatShortHelp(const CLI::App& app, const CommandHelp& help) {
    // A terminal may break a line that fills its last column.
    constexpr std::size_t kWidth = 79;
    if (!help.overview.empty()) {
        return help.overview;
    }
    std::string text = formatHelpHeader(app) + formatExamples(app, help) + "\nOptions:\n";
    for (const std::string& name : help.commonOptions) {
        text += formatOptionHelp(*app.get_option(name));
    }
    return wrapHelp(text + "\nRun " + app.get_name() + " --help-all for all options and details.\n",
                    kWidth);
}

/// The layout of CLI11 differs between its versions, and wraps the tables in a footer. The man
/// pages and the completions are generated from this one.
std::string formatFullHelp(const CLI::App& app, const CommandHelp& help) {
    const std::string footer = app.get_footer();
    return formatHelpHeader(app) + formatExamples(app, help) + formatOptionGroups(app) + "\n" +
           (footer.empty() ? "" : footer + "\n");
}

Vocabulary listVocabulary(const CLI::App& app, const CommandHelp& help) {
    Vocabulary vocabulary{{}, help.frontEnd == CommandHelp::FrontEnd::Console};
    for (const CLI::Option* option : app.get_options()) {
        vocabulary.settings[option->get_name()] = option->get_name();
    }
    return vocabulary;
}

/// Returns true if the last sentence of `line` continues in a line that starts with `next`.
bool isSentenceContinued(const std::string& line, int next) {
    // Help texts are wrapped near this column, so a shorter line has an intentional break.
    constexpr std::size_t kFullLine = 70;
    if (line.size() <= kFullLine) {
        return false;
    }
    return line.ends_with('.') ? std::islower(next) != 0 : std::isalnum(next) != 0;
}

bool namesSameFile(const std::string& a, const std::string& b) {
    namespace fs = std::filesystem;
    std::error_code ignored;
    // equivalent() is false for a file that does not exist yet.
    const fs::path resolved = fs::weakly_canonical(fs::absolute(a, ignored), ignored);
    return fs::equivalent(a, b, ignored) ||
           (!resolved.empty() &&
            resolved == fs::weakly_canonical(fs::absolute(b, ignored), ignored));
}

/// Rejects a log file that is also an input or an output of the command, such as its key file.
void rejectSharedLogFile(const CLI::App& app, const std::string& logFile) {
    if (logFile.empty()) {
        return;
    }
    for (const CLI::Option* option : app.get_options()) {
        const bool namesFile = option->get_type_name().contains("FILE");
        if (!namesFile || option->check_lname("log-file")) {
            continue;
        }
        for (const std::string& file : option->results()) {
            if (namesSameFile(logFile, file)) {
                reject("Invalid --log-file: expected a file that no other argument names");
            }
        }
    }
}

}  // namespace

std::string wrapHelp(const std::string& help, std::size_t width) {
    std::string wrapped;
    std::istringstream lines(help);
    for (std::string line; std::getline(lines, line);) {
        const bool isParagraph = !line.starts_with(' ');
        std::string last = line;
        while (isParagraph && isSentenceContinued(last, lines.peek())) {
            std::getline(lines, last);
            line += " " + last;
        }
        // The description of an option continues in its own column.
        const std::size_t gap = line.rfind("  ", width / 2);
        const std::size_t indent = gap == std::string::npos ? 0 : gap + 2;
        wrapped += wrapLine(line, width, indent) + "\n";
    }
    return wrapped;
}

int EarlyExit::print() const {
    const std::size_t width = platform::terminalWidth(fileno(stdout));
    const bool wrapsHelp = exitCode == 0 && width > 0;
    std::fputs((wrapsHelp ? wrapHelp(output, width - 1) : output).c_str(), stdout);
    std::fflush(stdout);
    std::fputs(error.c_str(), stderr);
    return exitCode;
}

EnvironmentKeys readEnvironmentKeys() {
    const char* const keys = std::getenv("SWIMSCOPE_KEYS");
    return keys == nullptr ? EnvironmentKeys() : EnvironmentKeys(keys);
}

void reject(const std::string& reason) {
    throw CLI::ValidationError(reason);
}

void rejectCombination(const CLI::App& app, const std::string& option,
                       const std::vector<std::string>& excluded) {
    for (const std::string& other : excluded) {
        if (app.count(option) > 0 && app.count(other) > 0) {
            reject("Cannot combine " + option + " with " + other);
        }
    }
}

void checkRange(const std::string& option, double value, int minimum, int maximum) {
    if (!(value >= minimum && value <= maximum)) {
        reject("Invalid " + option + ": expected a number from " + std::to_string(minimum) +
               " to " + std::to_string(maximum));
    }
}

std::optional<EarlyExit> parseArguments(CLI::App& app, const CommandHelp& help, Arguments arguments,
                                        const std::function<void()>& validate) {
    app.set_help_flag("-h,--help", "Print examples and the common options, and exit");
    app.set_help_all_flag("--help-all", "Print all options and details, and exit");
    logging::Options log;
    app.add_flag(
        "-v,--verbose", log.verbosity,
        "Print more details and log to standard error; repeat as -vv to include debug messages");
    app.add_option("--log-file", log.file, "Append the log to this file instead of standard error")
        ->type_name("FILE");
    if (help.frontEnd != CommandHelp::FrontEnd::Gui) {
        base::setRewordings(selectRewordings(listVocabulary(app, help)));
    }
    try {
        // CLI11 consumes the arguments from the back.
        std::reverse(arguments.begin(), arguments.end());
        app.parse(std::move(arguments));
        validate();
        rejectSharedLogFile(app, log.file);
        if (const base::Status configured = logging::configure(log); !configured) {
            reject(configured.error().text);
        }
        return std::nullopt;
    } catch (const CLI::CallForHelp&) {
        return EarlyExit{0, formatShortHelp(app, help), {}};
    } catch (const CLI::CallForAllHelp&) {
        return EarlyExit{0, formatFullHelp(app, help), {}};
    } catch (const CLI::CallForVersion& version) {
        return EarlyExit{0, std::string(version.what()) + "\n", {}};
    } catch (const CLI::ParseError& error) {
        const std::string program = app.get_name().substr(0, app.get_name().find(' '));
        const std::string message = base::maskPossibleKeys(formatUsageError(app, help, error));
        return EarlyExit{kExitUsage, {}, program + ": " + message + "\n"};
    }
}

}  // namespace swimscope::options
