#pragma once

#include <filesystem>
#include <fstream>
#include <functional>
#include <optional>
#include <stdexcept>
#include <string>
#include <vector>

#include <unistd.h>

#include "engine/monitor/session/settings/setting_table.h"
#include "engine/monitor/session/settings/settings.h"
#include "tests/support/scratch_folder.h"

namespace swimscope::test {

/// Passes every row of the settings table through a route, once for each source.
class SettingRoutes {
public:
    /// Passes values through a route. Returns nullopt if the route rejects them.
    using Route =
        std::function<std::optional<session::LiveSettings>(const session::SettingValues&)>;

    SettingRoutes() { std::ofstream(m_file) << "Zmlyc3QtZ29zc2lwLWtleQ=="; }
    ~SettingRoutes() { std::filesystem::remove(m_file); }

    /// Returns the values that select each source.
    std::vector<session::SettingValues> listSources() const {
        return {{{"seeds", {"10.0.0.1"}}},
                {{"seeds", {"10.0.0.1"}}, {"via", {"ssh a"}}},
                {{"kube", {"svc/a"}}},
                {{"attach", {"a"}}},
                {{"attach", {"a"}}, {"via", {"ssh a"}}},
                {{"demo", {"true"}}},
                {{"file", {m_file}}}};
    }

    /// Returns a valid value that is not the default. Throws if no candidate suits the row.
    session::SettingValue findSample(const session::Setting& row) const {
        // The programs load a schema while they parse their options.
        if (row.key == "proto") {
            return {m_folder.write("key.proto", "message Key {}")};
        }
        if (row.key == "proto_type") {
            return {"google.protobuf.Empty"};
        }
        for (const std::string& candidate :
             std::vector<std::string>{"true", "false", "3", "20s", "20000", "wan", "serf", "join",
                                      "always", "merge", "svc/b", "off", "a=b", "10.0.0.9:7000",
                                      "10.0.0.0/8", "known", "c2Vjb25kZ29zc2lwLWtleQ=="}) {
            const bool isPath = row.codec.type == session::Setting::Type::Path;
            const session::SettingValue value{isPath ? m_file : candidate};
            session::LiveSettings settings = makeBase(row);
            const session::LiveSettings before = settings;
            if (row.codec.parse(value, row.key, settings) && settings != before &&
                session::checkSettings(settings)) {
                return value;
            }
        }
        throw std::logic_error("Add a valid value of " + row.key + " to the candidates");
    }

    /// Returns default settings with the first source to which `row` applies.
    static session::LiveSettings makeBase(const session::Setting& row) {
        session::LiveSettings settings;
        settings.mode = session::AccessMode::Observe;
        settings.seeds = {"10.0.0.1"};
        for (const session::Source& source :
             std::vector<session::Source>{session::DirectSource{}, session::ViaSource{"ssh a"},
                                          session::KubeSource{"svc/a"}, session::AttachSource{}}) {
            settings.source = source;
            if (row.appliesTo(source)) {
                break;
            }
        }
        return settings;
    }

    /// Returns one line for each row that `pass` ignores, or accepts or rejects against the table.
    std::string findFaults(session::SettingRoute route, const Route& pass) const {
        std::string faults;
        for (const session::Setting& row : session::settingTable()) {
            const session::SettingValue sample = findSample(row);
            session::LiveSettings expected = makeBase(row);
            static_cast<void>(row.codec.parse(sample, row.key, expected));
            bool isApplied = false;
            for (session::SettingValues values : listSources()) {
                if (values[row.key] == sample) {
                    values = {};
                } else if (values[row.key].empty()) {
                    values.erase(row.key);
                }
                const auto without = pass(values);
                values[row.key] = sample;
                const auto with = pass(values);
                if (!with) {
                    continue;
                }
                isApplied = true;
                if (with == without || !row.appliesTo(with->source) ||
                    row.codec.format(*with) != row.codec.format(expected)) {
                    faults += row.key + " is ignored with " + values.begin()->first + "\n";
                }
            }
            if (isApplied != row.isAcceptedBy(route)) {
                faults += row.key + (isApplied ? " is accepted\n" : " is rejected\n");
            }
        }
        return faults;
    }

    /// Returns the command line for `values`. `seedPrefix` precedes the seed, such as "--join=".
    static std::vector<std::string> toArguments(const session::SettingValues& values,
                                                const std::string& seedPrefix,
                                                const std::string& filePrefix = "--file=") {
        std::vector<std::string> arguments;
        for (const auto& [key, texts] : values) {
            const session::Setting& row = *session::findSetting(key);
            if (key == "seeds" || key == "file") {
                arguments.push_back((key == "file" ? filePrefix : seedPrefix) + texts.front());
            } else if (row.codec.type == session::Setting::Type::Flag) {
                arguments.push_back(row.optionName());
            } else {
                arguments.push_back(row.optionName() + "=" + texts.front());
            }
        }
        return arguments;
    }

    /// Returns a value in the syntax that TOML and JSON share.
    static std::string toLiteral(const std::string& key, const session::SettingValue& value) {
        using Type = session::Setting::Type;
        const Type type = session::findSetting(key)->codec.type;
        if (type == Type::Flag || type == Type::Integer) {
            return value.front();
        }
        const std::string quoted = '"' + value.front() + '"';
        return type == Type::List ? "[" + quoted + "]" : quoted;
    }

private:
    const ScratchFolder m_folder;
    const std::string m_file =
        std::filesystem::temp_directory_path() / ("swimscope-keys-" + std::to_string(::getpid()));
};

}  // namespace swimscope::test
