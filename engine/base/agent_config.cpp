#include "engine/base/agent_config.h"

#include <algorithm>
#include <filesystem>
#include <map>
#include <string_view>

#include "engine/base/config_scanner.h"
#include "engine/base/key_parser.h"
#include "engine/base/redactor.h"
#include "engine/base/seed.h"
#include "engine/base/text_file.h"

namespace swimscope::base {

namespace {

constexpr std::size_t kMaxAgentConfigBytes = std::size_t{1} << 20;
constexpr std::size_t kMaxAgentSeeds = 64;

/// The names of a product's settings, as in ConfigEntry::path.
struct AgentSchema {
    std::uint16_t defaultPort = 0;
    std::string key{};
    /// A port number, or an address that may have a port.
    std::string port{};
    std::vector<std::string> joins{};
    /// Addresses of the agent, in order of preference.
    std::vector<std::string> addresses{};
    /// Further settings that identify the product. A name that another product also accepts must be
    /// in both schemas.
    std::vector<std::string> markers{};

    bool hasSetting(const std::string& name) const {
        const auto listed = std::ranges::count(joins, name) + std::ranges::count(addresses, name) +
                            std::ranges::count(markers, name);
        return listed > 0 || name == key || name == port;
    }
};

const std::vector<AgentSchema>& listAgentSchemas() {
    static const std::vector<AgentSchema> kSchemas{
        // Consul
        {.defaultPort = 8301,
         .key = "encrypt",
         .port = "ports.serf_lan",
         .joins = {"retry_join", "start_join"},
         .addresses = {"serf_lan", "bind_addr", "advertise_addr"},
         .markers = {"data_dir", "datacenter", "node_name", "server", "bootstrap_expect",
                     "client_addr", "retry_join_wan", "ports.serf_wan", "ui_config.", "connect."}},
        // Nomad
        {.defaultPort = 4648,
         .key = "server.encrypt",
         .port = "ports.serf",
         .joins = {"server.server_join.retry_join", "server.server_join.start_join",
                   "server.retry_join", "server.start_join"},
         .addresses = {"addresses.serf", "bind_addr", "advertise.serf"},
         .markers = {"data_dir", "datacenter", "region", "server.", "client.", "consul."}},
        // Serf
        {.defaultPort = 7946,
         .key = "encrypt_key",
         .port = "bind",
         .joins = {"retry_join", "start_join"},
         .addresses = {"bind", "advertise"},
         .markers = {"node_name", "rpc_addr", "keyring_file", "snapshot_path", "event_handlers",
                     "profile", "tags."}},
    };
    return kSchemas;
}

/// Returns false for a template, a cloud auto-join entry and a misplaced key.
bool isLiteralAddress(const std::string& text) {
    return text.find_first_of("{}$<>=(),; ") == text.npos && printable(text) == text &&
           !containsPossibleKey(text);
}

class AgentConfigReader {
public:
    void merge(const std::string& text) {
        Values file;
        for (ConfigEntry& entry : scanConfig(text).entries) {
            if (entry.value != "null") {
                file[entry.path].push_back(std::move(entry.value));
            }
        }
        for (const auto& [name, values] : file) {
            // A later file extends a join list, except in Nomad's server_join block.
            const bool isExtended =
                name.ends_with("_join") && name.find("server_join.") == name.npos;
            std::vector<std::string>& merged = m_values[name];
            if (!isExtended) {
                merged.clear();
            }
            merged.insert(merged.end(), values.begin(), values.end());
        }
    }

    Result<AgentConfig> read() {
        const std::vector<AgentSchema> schemas = findSchemas();
        if (schemas.empty() || schemas.size() == listAgentSchemas().size()) {
            return Error{
                phrase("Invalid agent configuration: expected the settings of one Consul, "
                       "Nomad or Serf agent")};
        }
        // If several products remain, the configuration has only the settings that they share.
        const AgentSchema& schema = schemas.front();
        readKey(schema.key);
        if (schemas.size() == 1) {
            readPort(schema);
        } else {
            addNote(
                phrase("The gossip port is unknown, because the settings match several products."));
        }
        for (const std::string& name : schema.joins) {
            for (const std::string& address : listValues(name)) {
                addSeed(name, address);
            }
        }
        if (m_values.contains("client.") && findValue("server.enabled") != "true") {
            addNote(phrase("Nomad clients do not gossip. Use the configuration of a server."));
        } else if (m_config.seeds.empty()) {
            readAgentAddress(schema);
        }
        if (m_values.contains("retry_join_wan") || m_values.contains("start_join_wan")) {
            addNote(phrase("Skipped the WAN addresses, which belong to a separate gossip pool."));
        }
        return m_config;
    }

private:
    using Values = std::map<std::string, std::vector<std::string>>;

    /// Returns the schemas that have every known setting of the configuration.
    std::vector<AgentSchema> findSchemas() const {
        std::vector<AgentSchema> schemas = listAgentSchemas();
        for (const auto& value : m_values) {
            const auto lacksSetting = [&value](const AgentSchema& schema) {
                return !schema.hasSetting(value.first);
            };
            if (!std::ranges::all_of(listAgentSchemas(), lacksSetting)) {
                std::erase_if(schemas, lacksSetting);
            }
        }
        return schemas;
    }

    std::vector<std::string> listValues(const std::string& name) const {
        const auto found = m_values.find(name);
        return found == m_values.end() ? std::vector<std::string>() : found->second;
    }

    /// Returns an empty string for an absent setting. Adds a note and returns nullopt if one file
    /// has different values, as the branches of a template do.
    std::optional<std::string> findValue(const std::string& name) {
        const std::vector<std::string> values = listValues(name);
        if (values.empty()) {
            return std::string();
        }
        if (std::ranges::count(values, values.front()) != std::ssize(values)) {
            addNote(phrase("Skipped {0}, which has several values.", name));
            return std::nullopt;
        }
        return values.front();
    }

    void addNote(const Phrase& note) {
        if (std::ranges::count(m_config.notes, note) == 0) {
            m_config.notes.push_back(note);
        }
    }

    void skipValue(const std::string& name) {
        addNote(phrase("Skipped a templated or invalid value of {0}.", name));
    }

    void readKey(const std::string& name) {
        const auto text = findValue(name);
        m_config.isEncrypted = text != "";
        if (text && !text->empty()) {
            Bytes key;
            if (fromBase64(*text, key) && isValidKeyLength(key.size())) {
                m_config.key = key;
            } else {
                skipValue(name);
            }
        } else if (findValue("keyring_file") != "") {
            m_config.isEncrypted = true;
            addNote(phrase("The keys are in the file that keyring_file names."));
        }
    }

    void readPort(const AgentSchema& schema) {
        const auto text = findValue(schema.port);
        if (!text) {
            return;
        }
        const bool isAddress = std::ranges::count(schema.addresses, schema.port) > 0;
        const std::string_view number =
            isAddress ? splitHostPort(*text).port.value_or("") : std::string_view(*text);
        if (number.empty() && isLiteralAddress(*text)) {
            m_config.port = schema.defaultPort;
        } else if (const auto port = parsePort(number); port && *port != 0) {
            m_config.port = port;
        } else {
            skipValue(schema.port);
        }
    }

    void addSeed(const std::string& name, const std::string& address) {
        if (address.find("provider=") != address.npos) {
            addNote(phrase("Skipped a cloud auto-join entry of {0}.", name));
            return;
        }
        // memberlist completes a join address with the port of the joining agent.
        const auto seed = parseSeed(address, m_config.port.value_or(0));
        if (!seed || !isLiteralAddress(address)) {
            skipValue(name);
        } else if (m_config.seeds.size() == kMaxAgentSeeds) {
            addNote(phrase("Skipped the join addresses after the first {0}.", kMaxAgentSeeds));
        } else if (seed->port != 0) {
            const std::string complete = m_config.addPort({address}).front();
            if (std::ranges::count(m_config.seeds, complete) == 0) {
                m_config.seeds.push_back(complete);
            }
        }
    }

    void readAgentAddress(const AgentSchema& schema) {
        std::string loopback = "127.0.0.1";
        for (const std::string& name : schema.addresses) {
            const auto address = findValue(name);
            if (!address) {
                return;
            }
            const std::string_view host = splitHostPort(*address).host;
            if (host == "::") {
                loopback = "::1";
            } else if (!host.empty() && host != "0.0.0.0") {
                addSeed(name, *address);
                return;
            }
        }
        // The agent listens on every interface, unless Serf is limited to one.
        if (!m_values.contains("interface")) {
            addSeed(schema.port, loopback);
        }
    }

    Values m_values;
    AgentConfig m_config;
};

Result<std::vector<std::string>> listAgentFiles(const std::string& path) {
    std::error_code error;
    if (!std::filesystem::is_directory(path, error)) {
        return std::vector<std::string>{path};
    }
    std::vector<std::string> files;
    for (std::filesystem::directory_iterator entry(path, error), end; !error && entry != end;
         entry.increment(error)) {
        const std::filesystem::path extension = entry->path().extension();
        const bool isEditorLock = entry->path().filename().string().starts_with(".#");
        const bool hasExtension = extension == ".hcl" || extension == ".json";
        std::error_code ignored;
        if (hasExtension && !isEditorLock && !entry->is_directory(ignored)) {
            files.push_back(entry->path().string());
        }
    }
    if (error) {
        return Error{phrase("Cannot read {0}: {1}", path, error.message())};
    }
    if (files.empty()) {
        return Error{phrase("{0} contains no .hcl or .json file", path)};
    }
    std::ranges::sort(files);
    return files;
}

}  // namespace

std::vector<std::string> AgentConfig::addPort(const std::vector<std::string>& addresses) const {
    std::vector<std::string> completed = splitAddresses(addresses);
    for (std::string& address : completed) {
        const auto seed = parseSeed(address, 0);
        // An SRV record has its own port.
        const bool lacksPort = seed && seed->port == 0 && !seed->host.starts_with('_');
        if (!port || !lacksPort) {
            continue;
        }
        if (seed->host.find(':') != std::string::npos && !address.ends_with(']')) {
            address.insert(address.rfind(seed->host), 1, '[').push_back(']');
        }
        address.append(":").append(std::to_string(*port));
    }
    return completed;
}

std::vector<Phrase> AgentConfig::describe() const {
    std::vector<Phrase> values;
    if (key) {
        values.push_back(phrase("the gossip key"));
    }
    if (port) {
        values.push_back(phrase("gossip port {0}", std::to_string(*port)));
    }
    if (!seeds.empty()) {
        values.push_back(
            plural(seeds.size(), "the address {0}", "the addresses {0}", formatList(seeds)));
    }
    std::vector<Phrase> lines;
    if (!values.empty()) {
        lines.push_back(
            phrase("From the agent configuration: {0}.", formatList(std::move(values))));
    }
    lines.insert(lines.end(), notes.begin(), notes.end());
    return lines;
}

Result<AgentConfig> parseAgentConfig(const std::vector<std::string>& files) {
    AgentConfigReader reader;
    for (const std::string& text : files) {
        reader.merge(text);
    }
    return reader.read();
}

Result<AgentConfig> readAgentConfig(const std::string& path) {
    const auto files = listAgentFiles(path);
    if (!files) {
        return Error{files.error()};
    }
    std::vector<std::string> texts;
    std::size_t size = 0;
    for (const std::string& file : *files) {
        auto text = readFile(file, kMaxAgentConfigBytes);
        if (!text) {
            return Error{text.error()};
        }
        size += text->size();
        if (size > kMaxAgentConfigBytes) {
            return Error{phrase("{0} is larger than {1} bytes", path, kMaxAgentConfigBytes)};
        }
        if (!scanConfig(*text).isBalanced) {
            return Error{phrase("Cannot read {0}: a bracket or a quote is missing", file)};
        }
        texts.push_back(*std::move(text));
    }
    return parseAgentConfig(texts);
}

}  // namespace swimscope::base
