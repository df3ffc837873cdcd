#pragma once

#include <functional>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include <CLI/CLI.hpp>

#include "engine/programs/options/command_help.h"
#include "engine/programs/options/parsed.h"

/// Command-line parsing for the CLI and the GUI, based on CLI11. docs/CONTRIBUTING.md describes how
/// to add an option.
namespace swimscope::options {

/// Aborts the parse with a one-line error. Call it only from an option callback or a validation.
[[noreturn]] void reject(const std::string& reason);
/// Rejects the command line if `option` is given together with one of `excluded`.
void rejectCombination(const CLI::App& app, const std::string& option,
                       const std::vector<std::string>& excluded);
/// Rejects the command line unless the value of `option` is in this inclusive range.
void checkRange(const std::string& option, double value, int minimum, int maximum);

/// Breaks the lines of a help text at spaces, so that they have at most `width` characters.
std::string wrapHelp(const std::string& help, std::size_t width);

/// Adds --help-all, --verbose and --log-file to `app`, and makes the engine's texts name the
/// options of `app`. Then parses the arguments and runs `validate`, which may call reject(). On
/// success, configures the log of the process and returns nullopt.
std::optional<EarlyExit> parseArguments(CLI::App& app, const CommandHelp& help, Arguments arguments,
                                        const std::function<void()>& validate);

/// Runs parseArguments() and returns `options`, the object that the options of `app` write to.
template <typename Options>
Parsed<Options> parse(CLI::App& app, const CommandHelp& help, Arguments arguments, Options& options,
                      const std::function<void()>& validate) {
    if (auto exit = parseArguments(app, help, std::move(arguments), validate)) {
        return {*std::move(exit), std::nullopt};
    }
    return {{}, std::move(options)};
}

}  // namespace swimscope::options
