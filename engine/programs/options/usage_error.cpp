#include "engine/programs/options/usage_error.h"

#include <algorithm>
#include <numeric>

#include "engine/common/base/bytes.h"
#include "engine/monitor/session/settings/setting_table.h"

namespace swimscope::options {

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

std::string formatExampleHint(const CLI::App& app, const CommandHelp& help) {
    return help.examples.empty() ? "" : " Example: " + app.get_name() + " " + help.examples.front();
}

std::string formatExtraArguments(const CLI::App& app, const CommandHelp& help) {
    const std::vector<std::string> extras = app.remaining();
    for (const std::string& extra : extras) {
        if (extra.starts_with('-') && extra != "--") {
            return formatUnknownOption(app, extra);
        }
    }
    const std::string cause = "Unexpected argument \"" + base::printable(extras.back()) + "\".";
    const bool takesOperands = std::ranges::any_of(app.get_options(), &CLI::Option::get_positional);
    return cause + (takesOperands ? " Put quotes around a value that contains spaces."
                                  : formatExampleHint(app, help));
}

/// Returns the option that a message of CLI11 names first, or null.
const CLI::Option* findNamedOption(const CLI::App& app, const std::string& message) {
    const std::size_t start = message.find("--");
    if (start == std::string::npos) {
        return nullptr;
    }
    return app.get_option_no_throw(
        message.substr(start, message.find_first_of(": ", start) - start));
}

/// Returns true if `option` selects one of a few names, and its value is not among them.
bool hasInvalidChoice(const CLI::Option& option) {
    for (const session::Setting& setting : session::settingTable()) {
        const std::vector<std::string>& choices = setting.codec.choices;
        if (!choices.empty() && setting.optionName() == option.get_name()) {
            return option.count() == 1 && std::ranges::count(choices, option.results()[0]) == 0;
        }
    }
    return false;
}

}  // namespace

std::string findSimilarName(std::string_view word, const std::vector<std::string>& names) {
    constexpr std::size_t kMaxEdits = 2;
    constexpr std::size_t kMinAbbreviation = 3;
    std::string closest;
    std::size_t fewestEdits = kMaxEdits + 1;
    for (const std::string& name : names) {
        const bool isAbbreviation = word.size() >= kMinAbbreviation && name.starts_with(word);
        const std::size_t edits = isAbbreviation ? 0 : countEdits(word, name);
        if (edits < fewestEdits) {
            fewestEdits = edits;
            closest = name;
        }
    }
    return closest;
}

std::string formatUnknownOption(const CLI::App& app, const std::string& argument) {
    const std::string name = argument.substr(0, argument.find('='));
    const std::string word = name.substr(std::min(name.find_first_not_of('-'), name.size()));
    std::vector<std::string> names;
    for (const CLI::Option* option : app.get_options()) {
        names.insert(names.end(), option->get_lnames().begin(), option->get_lnames().end());
    }
    const std::string similar = findSimilarName(word, names);
    // Two edits turn any short word into an unrelated one, such as "tag" into "app".
    const bool isPlausible = !similar.empty() && (similar.starts_with(word) ||
                                                  countEdits(word, similar) * 2 < word.size());
    const std::string cause = "Unknown option " + base::printable(name) + ". ";
    return cause + (isPlausible ? "Did you mean --" + similar + "?"
                                : "Run " + app.get_name() + " --help-all to list the options.");
}

std::string formatUsageError(const CLI::App& app, const CommandHelp& help,
                             const CLI::ParseError& error) {
    std::string message = error.what();
    if (dynamic_cast<const CLI::ExtrasError*>(&error) && !app.remaining().empty()) {
        return formatExtraArguments(app, help);
    }
    if (dynamic_cast<const CLI::RequiredError*>(&error)) {
        return "Missing " + message.substr(0, message.find(' ')) + "." +
               formatExampleHint(app, help);
    }
    const CLI::Option* option = findNamedOption(app, message);
    if (option == nullptr) {
        return message;
    }
    // The description explains the choices, as in "use serf for Consul".
    if (hasInvalidChoice(*option)) {
        return message + ". " + option->get_description() + ".";
    }
    if (dynamic_cast<const CLI::ConversionError*>(&error)) {
        const bool isFlag = option->get_items_expected_max() == 0;
        return "Invalid " + option->get_name() + ": expected " + (isFlag ? "no value" : "a number");
    }
    if (dynamic_cast<const CLI::ArgumentMismatch*>(&error)) {
        if (message.ends_with(" missing")) {
            return "Missing value for " + option->get_name() + ": expected " +
                   option->get_type_name() + ". " + option->get_description() + ".";
        }
        if (option->count() > 1) {
            return "Cannot repeat " + option->get_name() + ". Give one value.";
        }
    }
    return message;
}

}  // namespace swimscope::options
