#include "engine/cli/commands/subcommands.h"

#include <algorithm>
#include <numeric>
#include <string_view>
#include <vector>

#include "engine/base/bytes.h"
#include "engine/base/text_list.h"

namespace swimscope::cli {

namespace {

/// Returns the Levenshtein distance.
std::size_t countEdits(std::string_view from, std::string_view to) {
    std::vector<std::size_t> row(to.size() + 1);
    std::iota(row.begin(), row.end(), std::size_t{0});
    for (const char character : from) {
        const std::vector<std::size_t> above = row;
        ++row[0];
        for (std::size_t i = 0; i < to.size(); ++i) {
            const std::size_t replaced = above[i] + (character == to[i] ? 0 : 1);
            row[i + 1] = std::min({replaced, above[i + 1] + 1, row[i] + 1});
        }
    }
    return row.back();
}

/// Returns the closest command that `word` abbreviates or misspells, or an empty string.
std::string findSimilarCommand(std::string_view word) {
    constexpr std::size_t kMaxEdits = 2;
    constexpr std::size_t kMinAbbreviation = 3;
    std::string closest;
    std::size_t fewestEdits = kMaxEdits + 1;
    for (const Subcommand& subcommand : kSubcommands) {
        const std::string_view name = subcommand.name;
        const bool isAbbreviation = word.size() >= kMinAbbreviation && name.starts_with(word);
        const std::size_t edits = isAbbreviation ? 0 : countEdits(word, name);
        if (edits < fewestEdits) {
            fewestEdits = edits;
            closest = name;
        }
    }
    return closest;
}

}  // namespace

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
           "\nTo start a new cluster, run swimscope-node --bind IP:PORT.\n";
}

std::string formatCommandError(const std::string& word) {
    const std::string quoted = "\"" + base::printable(word) + "\"";
    const bool isOperand = word == "localhost" || word.find_first_of(".:") != std::string::npos;
    if (isOperand) {
        const char* command = word.ends_with(".swimscope") ? kReplay.name : kStatus.name;
        return std::string("Missing command. Did you mean \"") + command + " " +
               base::printable(word) + "\"?";
    }
    const std::string similar = findSimilarCommand(word);
    if (similar.empty()) {
        std::string names;
        for (const Subcommand& subcommand : kSubcommands) {
            base::appendItem(names, ", ", subcommand.name);
        }
        return "Unknown command " + quoted + ". The commands are: " + names + ".";
    }
    if (similar == word) {
        return "The command " + quoted + " must be the first argument.";
    }
    return "Unknown command " + quoted + ". Did you mean \"" + similar + "\"?";
}

}  // namespace swimscope::cli
