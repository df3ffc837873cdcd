#include "engine/command_line/parser.h"

#include <algorithm>
#include <cstdio>
#include <cstdlib>

#include "engine/base/key_parser.h"
#include "engine/logging/log.h"

namespace swimscope::command_line {

int EarlyExit::print() const {
    std::fputs(output.c_str(), stdout);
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

std::optional<EarlyExit> parseArguments(CLI::App& app, Arguments arguments,
                                        const std::function<void()>& validate) {
    logging::Options log;
    app.add_flag("-v,--verbose", log.verbosity,
                 "Log to standard error; repeat as -vv to include debug messages");
    app.add_option("--log-file", log.file, "Append the log to this file instead of standard error")
        ->type_name("FILE");
    try {
        // CLI11 consumes the arguments from the back.
        std::reverse(arguments.begin(), arguments.end());
        app.parse(std::move(arguments));
        validate();
        if (const base::Status configured = logging::configure(log); !configured) {
            reject(configured.error());
        }
        return std::nullopt;
    } catch (const CLI::CallForHelp&) {
        return EarlyExit{0, app.help(), {}};
    } catch (const CLI::CallForVersion& version) {
        return EarlyExit{0, std::string(version.what()) + "\n", {}};
    } catch (const CLI::ParseError& error) {
        const std::string program = app.get_name().substr(0, app.get_name().find(' '));
        return EarlyExit{kExitUsage, {}, program + ": " + base::maskKeys(error.what()) + "\n"};
    }
}

}  // namespace swimscope::command_line
