#pragma once

#include <string>
#include <vector>

namespace swimscope::options {

/// What --help and the errors of a command need besides its options. --help must fit 40 lines of 80
/// columns. --help-all adds the remaining options and the footer of the CLI::App.
struct CommandHelp {
    /// The arguments of typical runs. Errors about a missing argument quote the first.
    std::vector<std::string> examples{};
    /// The options that --help lists, in this order.
    std::vector<std::string> commonOptions{};
    /// Replaces the text of --help if it is not empty.
    std::string overview{};
    /// Selects how the engine's texts name a setting.
    enum class FrontEnd : unsigned char { Command, Console, Gui } frontEnd = FrontEnd::Command;
};

}  // namespace swimscope::options
