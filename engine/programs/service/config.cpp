#include "engine/programs/service/config.h"

#include <algorithm>
#include <cstdlib>
#include <filesystem>
#include <optional>
#include <set>
#include <stdexcept>

// toml++ asserts on some malformed table headers, such as "[=", before it reports the syntax error.
// With NDEBUG, the assertions would become assumptions for the optimizer.
#undef NDEBUG
#define TOML_ASSERT(condition) static_cast<void>(0)
#define TOML_ENABLE_FORMATTERS 0
#include <toml++/toml.h>

#include "engine/common/base/redactor.h"
#include "engine/common/base/seed.h"
#include "engine/common/base/text_file.h"
#include "engine/common/base/text_list.h"
#include "engine/monitor/recording/store/history_folder.h"
#include "engine/monitor/session/settings/setting_table.h"
#include "engine/monitor/session/settings/setting_values.h"
#include "engine/monitor/session/settings/settings.h"
#include "engine/programs/service/limits.h"

namespace swimscope::service {

namespace {

/// Aborts the parse. parseConfig() converts the exception to an error.
[[noreturn]] void rejectAt(const toml::source_region& where, const std::string& reason) {
    throw toml::parse_error(reason.c_str(), where);
}

/// Reads typed values from one table and tracks the keys that were requested.
class TableReader {
public:
    TableReader(const toml::table& table, std::filesystem::path folder)
        : m_table(table), m_folder(std::move(folder)) {}

    /// Returns the value of `key`, or null if the key is absent.
    const toml::node* find(const std::string& key) {
        m_knownKeys.insert(key);
        return m_table.get(key);
    }

    /// Rejects the value of `key`, or the table if the key is absent.
    [[noreturn]] void reject(const std::string& key, const std::string& expected) const {
        const toml::node* node = m_table.get(key);
        rejectAt(node ? node->source() : m_table.source(),
                 (node ? "Invalid " : "Missing ") + key + ": expected " + expected);
    }

    /// Stores the result of `parse` in `target` if the key is present. `parse` takes a `Value` and
    /// returns nullopt if that value is invalid.
    template <typename Value, typename Target, typename Parse>
    void read(const std::string& key, Target& target, const std::string& expected, Parse parse) {
        if (const toml::node* node = find(key)) {
            const std::optional<Value> value = node->value_exact<Value>();
            const std::optional<Target> parsed = value ? parse(*value) : std::optional<Target>();
            if (!parsed) {
                reject(key, expected);
            }
            target = *parsed;
        }
    }

    void readText(const std::string& key, std::string& target) {
        read<std::string>(key, target, "a string", [](const std::string& text) {
            return text.find('\0') == text.npos ? std::optional(text) : std::nullopt;
        });
    }

    /// An empty string stays empty.
    void readPath(const std::string& key, std::string& target) {
        readText(key, target);
        if (m_table.contains(key) && !target.empty()) {
            target = (m_folder / target).string();
        }
    }

    /// Reads an integer from 0 to `maximum` and multiplies it by `unit`.
    template <typename Target>
    void readAmount(const std::string& key, Target& target, std::int64_t maximum, Target unit) {
        read<std::int64_t>(
            key, target, "an integer from 0 to " + std::to_string(maximum),
            [&](std::int64_t count) {
                return count >= 0 && count <= maximum
                           ? std::optional<Target>(unit * static_cast<unsigned>(count))
                           : std::nullopt;
            });
    }

    /// Call this after the last read.
    void rejectUnknownKeys() const {
        for (const auto& [key, value] : m_table) {
            if (const std::string name(key.str()); !m_knownKeys.contains(name)) {
                // A pasted gossip key can parse as a TOML key and must not reach the log.
                const bool isWord =
                    name.find_first_not_of("abcdefghijklmnopqrstuvwxyz_-") == name.npos;
                rejectAt(key.source(), "Unknown key" + (isWord ? " " + name : "") +
                                           ": expected one of " + listKnownKeys());
            }
        }
    }

    TableReader nested(const toml::table& table) const { return {table, m_folder}; }
    const toml::source_region& source() const { return m_table.source(); }

private:
    std::string listKnownKeys() const {
        std::string list;
        for (const std::string& key : m_knownKeys) {
            base::appendItem(list, ", ", key);
        }
        return list;
    }

    const toml::table& m_table;
    std::filesystem::path m_folder;
    std::set<std::string> m_knownKeys;
};

bool isValidClusterName(const std::string& name) {
    constexpr std::string_view kAllowed =
        "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-_.";
    if (name.empty() || name.size() > kMaxClusterNameLength) {
        return false;
    }
    return name.front() != '.' && name.find_first_not_of(kAllowed) == name.npos;
}

std::optional<base::Endpoint> parseListenAddress(const std::string& text) {
    const auto address = base::parseIpPort(text, Config().listen);
    return address && !text.empty() ? std::optional(*address) : std::nullopt;
}

/// Returns the value of a setting that `table` contains.
session::SettingValue readValue(TableReader& table, const session::Setting& setting) {
    using Type = session::Setting::Type;
    const toml::node& node = *table.find(setting.key);
    std::string text;
    switch (setting.codec.type) {
        case Type::Flag:
            if (!node.is_boolean()) {
                table.reject(setting.key, "true or false");
            }
            return {node.as_boolean()->get() ? "true" : "false"};
        case Type::Integer:
            if (!node.is_integer()) {
                table.reject(setting.key, "an integer");
            }
            return {std::to_string(node.as_integer()->get())};
        case Type::Text:
        case Type::Words:
            table.readText(setting.key, text);
            return {text};
        case Type::Path:
            table.readPath(setting.key, text);
            return {text};
        case Type::List:
            break;
    }
    if (!node.is_array() || !node.is_homogeneous(toml::node_type::string)) {
        table.reject(setting.key, "a list of at least one string");
    }
    session::SettingValue texts;
    for (const toml::node& element : *node.as_array()) {
        texts.push_back(element.as_string()->get());
    }
    return texts;
}

void readSettings(TableReader& table, session::LiveSettings& settings) {
    constexpr auto kRoute = session::SettingRoute::Service;
    for (const session::Setting& setting : session::settingTable()) {
        const toml::node* node = setting.isAcceptedBy(kRoute) ? table.find(setting.key) : nullptr;
        if (node == nullptr) {
            continue;
        }
        const base::Status status =
            session::applySettings({{setting.key, readValue(table, setting)}}, kRoute, settings);
        if (status) {
            continue;
        }
        // The error quotes a path, which must not be a key that was pasted here.
        const std::string text = node->value_or(std::string());
        if (setting.codec.type == session::Setting::Type::Path &&
            (text.empty() || base::containsPossibleKey(text))) {
            table.reject(setting.key, "the path of a file");
        }
        rejectAt(node->source(), status.error().text);
    }
}

void checkSeeds(TableReader& table) {
    const toml::node* node = table.find("seeds");
    if (node == nullptr) {
        table.reject("seeds", "a list of addresses, such as [\"10.0.0.5:8301\"]");
    }
    for (const toml::node& seed : *node->as_array()) {
        const auto parsed = base::parseSeed(seed.as_string()->get(), session::kDefaultPort);
        if (!parsed) {
            rejectAt(seed.source(), "Invalid seed: " + parsed.error().text);
        }
    }
}

/// `history` contains the settings that all clusters share.
ClusterConfig readCluster(TableReader table, recording::RecordingSettings history) {
    ClusterConfig cluster;
    session::LiveSettings& settings = cluster.settings;
    settings.mode = session::AccessMode::Observe;
    table.readText("name", cluster.name);
    readSettings(table, settings);
    // A misspelled key is reported as unknown before the intended key is reported as missing.
    table.rejectUnknownKeys();
    if (!isValidClusterName(cluster.name)) {
        table.reject("name", "up to " + std::to_string(kMaxClusterNameLength) +
                                 " letters, digits, '-', '_' and '.', without a leading '.'");
    }
    checkSeeds(table);
    if (settings.pollInterval < std::chrono::seconds(1) ||
        settings.pollInterval > std::chrono::minutes(1)) {
        table.reject("interval", "a duration from \"1s\" to \"1m\"");
    }
    if (const auto checked = session::checkSettings(settings); !checked) {
        rejectAt(table.source(), "Cluster " + cluster.name + ": " + checked.error().text);
    }
    history.file = history.folder + "/" + cluster.name + ".swimscope";
    history.clusterName = cluster.name;
    settings.recording = std::move(history);
    return cluster;
}

void readHistory(TableReader table, recording::RecordingSettings& shared) {
    table.readPath("folder", shared.folder);
    if (shared.folder.empty()) {
        table.reject("folder", "a path");
    }
    table.readAmount<std::chrono::seconds>("max_age_days", shared.retention.maxAge, 36'500,
                                           std::chrono::days(1));
    table.readAmount<std::uint64_t>("max_size_mb", shared.retention.maxBytes, 1'000'000, 1'000'000);
    table.rejectUnknownKeys();
}

Config readConfig(TableReader root, const ConfigDefaults& defaults) {
    Config config;
    config.socket = defaults.socket;
    root.read<std::string>("listen", config.listen, "\"IP:PORT\"", parseListenAddress);
    root.readPath("socket", config.socket);
    const toml::node* history = root.find("history");
    const toml::node* clusters = root.find("cluster");
    root.rejectUnknownKeys();

    recording::RecordingSettings shared{.folder = defaults.historyFolder};
    if (history != nullptr) {
        if (history->is_table()) {
            readHistory(root.nested(*history->as_table()), shared);
        } else {
            root.reject("history", "a [history] table");
        }
    }
    if (clusters == nullptr || !clusters->is_array_of_tables()) {
        root.reject("cluster", "at least one [[cluster]] table");
    }
    std::set<std::string> names;
    for (const toml::node& node : *clusters->as_array()) {
        const TableReader table = root.nested(*node.as_table());
        config.clusters.push_back(readCluster(table, shared));
        if (!names.insert(config.clusters.back().name).second) {
            table.reject("name", "a name that no other cluster has");
        }
    }
    return config;
}

}  // namespace

ConfigDefaults ConfigDefaults::fromEnvironment() {
    const auto readVariable = [](const char* name) {
        const char* value = std::getenv(name);
        return std::string(value ? value : "");
    };
    // systemd separates several directories with colons.
    const std::string state = readVariable("STATE_DIRECTORY");
    // The GUI deletes the expired databases in its own folder, so the service uses a sibling.
    const auto sibling =
        std::filesystem::path(recording::defaultHistoryFolder()).replace_filename("service");
    return {state.empty() ? sibling.string() : state.substr(0, state.find(':')),
            readVariable("RUNTIME_DIRECTORY").empty() ? "" : session::kDefaultServiceSocket};
}

base::Result<Config> parseConfig(std::string_view text, const std::string& path,
                                 const ConfigDefaults& defaults) {
    // toml++ recurses once per part of a dotted key and does not limit the depth.
    constexpr std::ptrdiff_t kMaxDots = 5000;
    if (std::ranges::count(text, '.') > kMaxDots) {
        return base::Error{base::verbatim(path + ":1: Invalid configuration: expected at most " +
                                          std::to_string(kMaxDots) + " dots in the file")};
    }
    try {
        const toml::table root = toml::parse(text);
        return readConfig({root, std::filesystem::path(path).parent_path()}, defaults);
    } catch (const toml::parse_error& error) {
        const std::string line = std::to_string(std::max(error.source().begin.line, 1U));
        return base::Error{base::verbatim(path + ":" + line + ": " + error.what())};
    }
}

base::Result<Config> loadConfig(const std::string& path) {
    const auto bytes = base::readFile(path, kMaxConfigBytes);
    if (!bytes) {
        return bytes.error();
    }
    const auto text = base::decodeText(*bytes);
    if (!text) {
        return base::Error{base::phrase("Cannot read {0}: {1}", path, text.error().phrase())};
    }
    return parseConfig(*text, path, ConfigDefaults::fromEnvironment());
}

}  // namespace swimscope::service
