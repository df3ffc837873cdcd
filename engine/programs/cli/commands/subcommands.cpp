#include "engine/programs/cli/commands/subcommands.h"

#include <vector>

#include "engine/common/base/bytes.h"
#include "engine/common/base/text_list.h"
#include "engine/programs/options/usage_error.h"

namespace swimscope::cli {

std::string formatProgramUsage() {
    constexpr std::size_t kNameWidth = 14;
    std::string text =
        "Usage: swimscope-node [COMMAND] [OPTIONS]\n\n"
        "Commands (run swimscope-node COMMAND --help for details):\n";
    for (const Subcommand& subcommand : kSubcommands) {
        std::string command = subcommand.name;
        command.resize(kNameWidth, ' ');
        text += "  " + command + subcommand.description + "\n";
    }
    return text +
           "\nExamples:\n"
           "  swimscope-node status --agent-config /etc/consul.d         # Check a cluster\n"
           "  swimscope-node doctor 10.0.0.5:7946                        # Test an address\n"
           "  swimscope-node join 10.0.0.5:7946                          # Run a node\n";
}

std::string formatProgramOverview() {
    return std::string(kProgramDescription) + "\n" + formatProgramUsage() +
           "\nTo start a new cluster, run swimscope-node --bind IP:PORT.\n"
           "Run swimscope-node --help-all for the options of such a node.\n";
}

std::string formatCommandError(const std::string& word) {
    const std::string quoted = "\"" + base::printable(word) + "\"";
    const bool isOperand = word == "localhost" || word.find_first_of(".:") != std::string::npos;
    if (isOperand) {
        const char* command = word.ends_with(".swimscope") ? kReplay.name : kStatus.name;
        return std::string("Missing command. Did you mean \"") + command + " " +
               base::printable(word) + "\"?";
    }
    if (word == "version") {
        return "Unknown command " + quoted + ". Did you mean \"--version\"?";
    }
    std::vector<std::string> commands;
    std::string names;
    for (const Subcommand& subcommand : kSubcommands) {
        commands.emplace_back(subcommand.name);
        base::appendItem(names, ", ", subcommand.name);
    }
    const std::string similar = options::findSimilarName(word, commands);
    if (similar.empty()) {
        return "Unknown command " + quoted + ". The commands are: " + names + ".";
    }
    if (similar == word) {
        return "The command " + quoted + " must be the first argument.";
    }
    return "Unknown command " + quoted + ". Did you mean \"" + similar + "\"?";
}

}  // namespace swimscope::cli
