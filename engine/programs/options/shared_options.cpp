#include "engine/programs/options/shared_options.h"

#include <algorithm>
#include <cstdio>

#include "engine/common/base/duration_parser.h"
#include "engine/common/base/text_list.h"

namespace swimscope::options {

namespace {

[[noreturn]] void rejectValue(const std::string& option, const std::string& value,
                              const std::string& expected) {
    reject("Invalid " + option + " \"" + base::printable(base::truncateText(value, 80)) +
           "\": expected " + expected);
}

base::Duration parsePositiveDuration(const std::string& option, const std::string& text) {
    const auto duration = base::parseDuration(text);
    if (!duration || *duration <= base::Duration{}) {
        rejectValue(option, text, "a duration such as 500ms, 5s or 1m");
    }
    return *duration;
}

std::string joinChoices(const std::vector<std::string>& choices, const char* separator) {
    std::string text;
    for (const std::string& choice : choices) {
        base::appendItem(text, separator, choice);
    }
    return text;
}

CLI::Option* addSettingOption(CLI::App& app, const session::Setting& setting,
                              session::SettingValues& values) {
    using Type = session::Setting::Type;
    const std::string name = setting.optionName();
    const auto store = [&setting, &values](const session::SettingValue& value) {
        values[setting.key] = value;
    };
    if (setting.codec.type == Type::Flag) {
        return app.add_flag_callback(name, [store] { store({"true"}); }, setting.help);
    }
    if (setting.codec.type == Type::List) {
        return app.add_option_function<session::SettingValue>(name, store, setting.help)
            ->type_name(setting.valueName);
    }
    CLI::Option* option = app.add_option_function<std::string>(
        name, [store](const std::string& text) { store({text}); }, setting.help);
    if (setting.codec.type == Type::Words) {
        option->join(' ');
    }
    return option->type_name(setting.valueName);
}

void addAgentConfigOption(CLI::App& app, GivenSettings& given) {
    const CLI::Option* option = app.add_option("--agent-config")
                                    ->description(
                                        "Use the addresses, keys and label of this agent of "
                                        "Consul, Nomad, Serf, Loki, Mimir or Tempo")
                                    ->type_name("FILE|DIRECTORY");
    // This callback runs after those of the options, which take precedence.
    app.callback([option, &given] {
        if (option->count() == 0) {
            return;
        }
        const base::Status status = given.addAgentConfig(option->as<std::string>());
        if (given.agent) {
            for (const base::Phrase& line : given.agent->describe()) {
                std::fprintf(stderr, "%s\n", line.english().c_str());
            }
        }
        rejectIfFailed(status);
    });
}

}  // namespace

void addSettingOptions(CLI::App& app, GivenSettings& given) {
    using Route = session::SettingRoute;
    const bool canJoin = given.route == Route::Node || given.route == Route::Gui;
    if (given.route != Route::Replay) {
        addAgentConfigOption(app, given);
    }
    for (const session::Setting& setting : session::settingTable()) {
        if (!setting.isAcceptedBy(given.route)) {
            continue;
        }
        if (setting.key != "seeds") {
            CLI::Option* option = addSettingOption(app, setting, given.values);
            // A repeatable option must not consume a following address or capture.
            if (!canJoin || setting.appliesTo(session::FileSource{})) {
                option->allow_extra_args(false);
            }
        } else if (canJoin) {
            addSeedOption(app, given, setting.optionName(), setting.help)
                ->type_name(setting.valueName);
        }
    }
}

CLI::Option* addSeedOption(CLI::App& app, GivenSettings& given, const std::string& name,
                           const std::string& help) {
    const auto store = [&given, name](const session::SettingValue& seeds) {
        given.values["seeds"] = seeds;
        given.seedOption = name;
    };
    return app.add_option_function<session::SettingValue>(name, store, help)
        ->type_name("HOST[:PORT]");
}

void rejectIfFailed(const base::Status& status) {
    if (!status) {
        reject(status.error().text);
    }
}

void addJson(CLI::App& app, bool& json) {
    app.add_flag("--json", json,
                 "Print JSON: one object for a single run, or one per line for a stream");
}

void addPackets(CLI::App& app, bool& printsPackets) {
    app.add_flag("--packets", printsPackets,
                 "Print each packet that Swimscope sends or receives; with --json, also its layers "
                 "and fields");
}

void addShowAll(CLI::App& app, bool& showAll) {
    app.add_flag("--all", showAll,
                 "List every node, finding and evidence line (default: fewer than 100 lines)");
}

void addVersion(CLI::App& app) {
    app.set_version_flag("--version", app.get_name() + " " + SWIMSCOPE_VERSION);
}

void addDuration(CLI::App& app, const std::string& name, std::optional<base::Duration>& duration,
                 const std::string& help) {
    const auto store = [name, &duration](const std::string& text) {
        duration = parsePositiveDuration(name, text);
    };
    app.add_option_function<std::string>(name, store, help)->type_name("TIME");
}

CLI::Option* addChoice(CLI::App& app, const std::string& name,
                       const std::vector<std::string>& choices,
                       const std::function<void(std::size_t)>& store, const std::string& help) {
    const auto select = [=](const std::string& value) {
        const auto found = std::find(choices.begin(), choices.end(), value);
        if (found == choices.end()) {
            rejectValue(name, value, "one of " + joinChoices(choices, ", "));
        }
        store(static_cast<std::size_t>(found - choices.begin()));
    };
    return app.add_option_function<std::string>(name, select, help)
        ->type_name(joinChoices(choices, "|"));
}

}  // namespace swimscope::options
