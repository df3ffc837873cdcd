#include "engine/monitor/session/agent/agent_description.h"

#include <algorithm>
#include <cctype>
#include <filesystem>
#include <iterator>
#include <map>
#include <set>
#include <string_view>

#include "engine/common/base/key_parser.h"
#include "engine/common/base/redactor.h"
#include "engine/common/base/seed.h"
#include "engine/common/base/text_file.h"
#include "engine/common/platform/listeners.h"
#include "engine/common/platform/network.h"
#include "engine/monitor/session/agent/agent_schema.h"
#include "engine/monitor/session/agent/config_entries.h"
#include "engine/monitor/session/settings/key_sources.h"

namespace swimscope::session {

namespace {

constexpr std::size_t kMaxAgentConfigBytes = std::size_t{1} << 20;
constexpr std::size_t kMaxAgentSeeds = 64;

bool isTemplate(std::string_view text) {
    return text.find_first_of("{}$<>") != text.npos;
}

/// Returns false for a template, a cloud auto-join entry and a misplaced key.
bool isLiteralAddress(const std::string& text) {
    const bool isPlain = text.find_first_of("=(),; ") == text.npos && base::printable(text) == text;
    return isPlain && !isTemplate(text) && !base::hasKeyAsHost(text);
}

/// Removes the prefix from "dnssrv+SERVICE:PORT". Only Kubernetes has SRV records for a name
/// without an underscore, and they lead to the pods that the name's A records list.
std::string removeServiceLookup(const std::string& address) {
    const std::string name = address.substr(address.find('+') + 1);
    return address.starts_with("dnssrv") && !name.starts_with('_') ? name : address;
}

/// Returns true if the first line is a record of serf/snapshot.go. Such a file need not be YAML.
bool isSerfSnapshot(std::string_view text) {
    constexpr std::string_view kRecords[] = {
        "alive: ", "not-alive: ", "clock: ", "event-clock: ", "query-clock: "};
    return std::ranges::any_of(kRecords,
                               [text](std::string_view start) { return text.starts_with(start); });
}

void appendIfNew(std::vector<std::string>& addresses, const std::string& address) {
    if (!std::ranges::contains(addresses, address)) {
        addresses.push_back(address);
    }
}

class AgentConfigReader {
public:
    explicit AgentConfigReader(const AgentHost& host) : m_host(host) {}

    base::Status add(const std::string& bytes) {
        const base::Result<std::string> text = base::decodeText(bytes);
        if (!text) {
            return text.error();
        }
        if (isSerfSnapshot(*text)) {
            return base::Error{base::phrase(
                "the file is a Serf snapshot. Enter an address from one of its \"alive\" lines "
                "instead.")};
        }
        auto parsed = parseConfigFile(*text);
        if (!parsed) {
            return base::Error{base::phrase(
                "{0}. Correct the file, or enter the gossip address of a node instead.",
                parsed.error().phrase())};
        }
        m_files.push_back(*std::move(parsed));
        return {};
    }

    base::Result<AgentDescription> read() {
        const Names spelledNames = listNames();
        if (const auto reason = explainWrapper(spelledNames)) {
            return base::Error{*reason};
        }
        const bool isYaml = isForYamlProduct(spelledNames);
        if (!isYaml) {
            convertNamesToLowercase();
        }
        const std::vector<AgentSchema> schemas = findSchemas(isYaml);
        if (schemas.empty()) {
            return base::Error{explainUnknownFile(spelledNames, isYaml)};
        }
        // If several products remain, the configuration has only the settings that they share.
        const AgentSchema& schema = schemas.front();
        for (const ConfigFile& file : m_files) {
            merge(file, schema);
        }
        m_result.app = schema.app;
        m_result.agent.name = findLiteral(schema.name).value_or("");
        m_result.agent.suppliesKeys = !schema.key.empty();
        readKeys(schema);
        m_result.label = findLiteral(schema.label);
        m_result.agent.suppliesLabel = !schema.label.empty();
        if (schemas.size() == 1) {
            m_result.product = schema.product;
            readPort(schema);
        } else {
            addNote(base::phrase(
                "The gossip port is unknown, because the settings match several products."));
        }
        m_result.agent.httpPort =
            base::parsePort(findValue(schema.httpPort).value_or("")).value_or(0);
        readPeers(schema);
        readSize(schema);
        if (const auto reason = explainMissingGossip(schema)) {
            m_result.agent.location = Location::NotGossiping;
            addNote(*reason);
        } else {
            locateAgent(schema);
        }
        return m_result;
    }

private:
    using Values = std::map<std::string, std::vector<std::string>>;
    using Location = diagnosis::ConfiguredAgent::Location;
    using Names = std::set<std::string>;

    Names listNames() const {
        Names names;
        for (const ConfigFile& file : m_files) {
            for (const base::ConfigEntry& entry : file.entries) {
                names.insert(entry.path);
            }
        }
        return names;
    }

    void convertNamesToLowercase() {
        for (ConfigFile& file : m_files) {
            for (base::ConfigEntry& entry : file.entries) {
                std::ranges::transform(entry.path, entry.path.begin(), [](unsigned char letter) {
                    return static_cast<char>(std::tolower(letter));
                });
            }
        }
    }

    void merge(const ConfigFile& file, const AgentSchema& schema) {
        Values settings;
        for (const base::ConfigEntry& entry : file.entries) {
            settings[entry.path].push_back(entry.value);
        }
        // The root and words without an assignment have no name.
        settings.erase("");
        for (auto& [name, values] : settings) {
            if (std::ranges::count(schema.extendedLists, name) > 0) {
                std::ranges::move(values, std::back_inserter(m_values[name]));
            } else if (!schema.ignoresZeroValues || !hasOnlyZeroValues(schema, name, values)) {
                m_values[name] = std::move(values);
            }
        }
    }

    static bool hasOnlyZeroValues(const AgentSchema& schema, const std::string& name,
                                  const std::vector<std::string>& values) {
        const bool isBlock = name.ends_with('.');
        if (isBlock) {
            return false;
        }
        // The entries lack their quotes, and a node can have the name "0".
        const bool isText = name == schema.name;
        return std::ranges::all_of(values, [isText](const std::string& value) {
            const bool isZeroLiteral = value == "0" || value == "false";
            return value.empty() || (isZeroLiteral && !isText);
        });
    }

    /// Returns the reason if the file deploys an agent instead of configuring it. Such a file
    /// shares names with the products, such as "ingester" and "server".
    static std::optional<base::Phrase> explainWrapper(const Names& names) {
        if (names.contains("apiVersion")) {
            return base::phrase(
                "Invalid agent configuration: the file is a Kubernetes manifest. Save the agent's "
                "own file from the data of its ConfigMap or Secret, and use that file.");
        }
        for (const char* name : {"deploymentMode", "fullnameOverride", "nameOverride", "image.",
                                 "serviceAccount.", "loki.", "mimir.", "tempo.",
                                 "ingester.replicas", "distributor.replicas", "server.replicas"}) {
            if (names.contains(name)) {
                return base::phrase(
                    "Invalid agent configuration: the file contains the values of a Helm chart. "
                    "Use the file that the chart generates, which is in a ConfigMap or a Secret.");
            }
        }
        return std::nullopt;
    }

    /// Returns the reason and the next step if the settings belong to no product or to several.
    static base::Phrase explainUnknownFile(const Names& names, bool isYaml) {
        const auto isImage = [](const std::string& name) {
            return name.starts_with("services.") && name.ends_with(".image");
        };
        // Consul's files, which are never YAML, also have services.
        if (isYaml && std::ranges::any_of(names, isImage)) {
            return base::phrase(
                "Invalid agent configuration: the file is a Compose file. Use the agent's own "
                "file, or enter the gossip address of a container instead, such as HOST:8301 for "
                "Consul.");
        }
        if (names.contains("route.receiver")) {
            return base::phrase(
                "Invalid agent configuration: Alertmanager's file has no gossip settings. Enter "
                "the cluster address of a replica instead, by default HOST:9094.");
        }
        return base::phrase(
            "Invalid agent configuration: expected the settings of one Consul, Nomad, Serf, Loki, "
            "Mimir or Tempo agent. Enter the gossip address of a node instead, as HOST:PORT.");
    }

    /// Returns true if the settings can belong only to the products that use YAML.
    bool isForYamlProduct(const Names& names) const {
        const ConfigSyntax syntax = m_files.empty() ? ConfigSyntax::Hcl : m_files.back().syntax;
        if (syntax != ConfigSyntax::Json) {
            return syntax == ConfigSyntax::Yaml;
        }
        const AgentSchema& schema = *std::ranges::find_if(listAgentSchemas(), &AgentSchema::isYaml);
        return std::ranges::any_of(
            names, [&schema](const std::string& name) { return schema.hasSetting(name); });
    }

    /// Returns the schemas that have every known setting, or none if no setting is known.
    std::vector<AgentSchema> findSchemas(bool isYaml) const {
        std::vector<AgentSchema> all(listAgentSchemas().begin(), listAgentSchemas().end());
        std::erase_if(all, [isYaml](const AgentSchema& each) { return each.isYaml != isYaml; });
        std::vector<AgentSchema> schemas = all;
        bool hasKnownSetting = false;
        for (const std::string& name : listNames()) {
            const auto lacksSetting = [&name](const AgentSchema& schema) {
                return !schema.hasSetting(name);
            };
            if (!std::ranges::all_of(all, lacksSetting)) {
                // Nomad has this setting, but so do the files of countless other programs.
                hasKnownSetting |= name != "name";
                std::erase_if(schemas, lacksSetting);
            }
        }
        return hasKnownSetting ? schemas : std::vector<AgentSchema>();
    }

    std::vector<std::string> listValues(const std::string& name) const {
        const auto found = m_values.find(name);
        return found == m_values.end() ? std::vector<std::string>() : found->second;
    }

    /// Returns the first of `names` that is present, or an empty string.
    std::string selectSetting(const AgentSchema::Names& names) const {
        for (const std::string& name : names) {
            if (const auto values = listValues(name); !values.empty() && !values.front().empty()) {
                return name;
            }
        }
        return {};
    }

    /// Returns an empty string for an absent setting. Adds a note and returns nullopt if one file
    /// has different values, as the branches of a template do.
    std::optional<std::string> findValue(const std::string& name) {
        const std::vector<std::string> values = listValues(name);
        if (values.empty()) {
            return std::string();
        }
        if (std::ranges::count(values, values.front()) != std::ssize(values)) {
            addNote(base::phrase("Skipped {0}, which has several values.", name));
            return std::nullopt;
        }
        return values.front();
    }

    /// Like findValue(), and also for a value with a template or a variable.
    std::optional<std::string> findLiteral(const std::string& name) {
        std::optional<std::string> value = findValue(name);
        if (value && isTemplate(*value)) {
            skipValue(name, *value);
            return std::nullopt;
        }
        return value;
    }

    void addNote(const base::Phrase& note) {
        if (std::ranges::count(m_result.notes, note) == 0) {
            m_result.notes.push_back(note);
        }
    }

    void skipValue(const std::string& name, const std::string& value) {
        addNote(
            isTemplate(value)
                ? base::phrase(
                      "Skipped a value of {0} that has a template or an unexpanded variable.", name)
                : base::phrase("Skipped an invalid value of {0}.", name));
    }

    /// Like the agent, prefers the keyring file, which a key rotation updates.
    void readKeys(const AgentSchema& schema) {
        const bool isKeyringNamed =
            schema.keyringSuffix.empty() && m_values.contains(schema.keyring);
        const auto text = findValue(schema.key);
        m_result.isEncrypted = text != "" || isKeyringNamed;
        readKeyring(schema);
        if (!m_result.keys.empty() || !text || text->empty()) {
            return;
        }
        base::Bytes key;
        if (base::fromBase64(*text, key) && base::isValidKeyLength(key.size())) {
            m_result.keys = {key};
        } else {
            skipValue(schema.key, *text);
        }
    }

    void readKeyring(const AgentSchema& schema) {
        const std::string prefix = findLiteral(schema.keyring).value_or("");
        if (prefix.empty() || findValue("disable_keyring_file") == "true") {
            return;
        }
        const std::string path = prefix + schema.keyringSuffix;
        std::error_code ignored;
        const bool isAbsent = !m_host.isLocal || std::filesystem::status(path, ignored).type() ==
                                                     std::filesystem::file_type::not_found;
        if (isAbsent && !m_result.isEncrypted) {
            return;
        }
        if (!isAbsent) {
            if (auto keys = rereadKeyFile(path); keys && !keys->empty()) {
                m_result.keys = *std::move(keys);
                m_result.keyFile = path;
                m_result.isEncrypted = true;
                return;
            }
        }
        // The agent creates a missing keyring from the configured key. Any other may have newer
        // keys.
        m_result.agent.suppliesKeys = isAbsent && m_host.isLocal;
        addNote(base::phrase(
            "Cannot read the agent's keyring file (see {0}). After a key rotation, run as "
            "the agent's user, or give that file as the key file.",
            schema.keyring));
    }

    void readPort(const AgentSchema& schema) {
        const auto text = findValue(schema.port);
        if (!text) {
            return;
        }
        const bool isAddress = std::ranges::count(schema.binds, schema.port) > 0;
        const std::string_view number =
            isAddress ? base::splitHostPort(*text).port.value_or("") : std::string_view(*text);
        if (number.empty() && isLiteralAddress(*text)) {
            m_result.port = schema.defaultPort;
        } else if (const auto port = base::parsePort(number); port && *port != 0) {
            m_result.port = port;
        } else {
            skipValue(schema.port, *text);
        }
    }

    void readPeers(const AgentSchema& schema) {
        for (const std::string& name : schema.joins) {
            for (const std::string& value : listValues(name)) {
                // Mimir also accepts one string with commas.
                const bool isList = schema.isYaml && !isTemplate(value);
                const std::vector<std::string> whole{value};
                for (const std::string& address : isList ? base::splitAddresses(whole) : whole) {
                    if (!addPeer(name, removeServiceLookup(address))) {
                        m_result.agent.hasUnknownJoinAddresses = true;
                    }
                }
            }
        }
        if (!selectSetting(schema.discoveries).empty()) {
            m_result.agent.hasUnknownJoinAddresses = true;
        }
        if (m_result.agent.joinAddresses.empty() && !selectSetting(schema.joins).empty()) {
            addNote(
                base::phrase("No join address is usable. To check that the agent is in the right "
                             "cluster, give the address of a peer."));
        }
        if (m_values.contains("retry_join_wan") || m_values.contains("start_join_wan")) {
            addNote(
                base::phrase("Skipped the WAN addresses, which belong to a separate gossip pool."));
        }
    }

    /// Returns false if the address was skipped.
    bool addPeer(const std::string& name, const std::string& address) {
        if (address.find("provider=") != address.npos) {
            addNote(base::phrase("Skipped a cloud auto-join entry of {0}.", name));
            return false;
        }
        // memberlist completes a join address with the port of the joining agent.
        const auto seed = base::parseSeed(address, m_result.port.value_or(0));
        if (!seed || !isLiteralAddress(address)) {
            skipValue(name, address);
            return false;
        }
        std::vector<std::string>& peers = m_result.agent.joinAddresses;
        if (peers.size() == kMaxAgentSeeds) {
            addNote(
                base::phrase("Skipped the join addresses after the first {0}.", kMaxAgentSeeds));
            return false;
        }
        if (seed->port == 0) {
            return false;
        }
        appendIfNew(peers, m_result.addPort({address}).front());
        return true;
    }

    void readSize(const AgentSchema& schema) {
        const std::string setting = selectSetting(schema.replicationFactors);
        if (const auto text = findLiteral(setting); text && !text->empty()) {
            m_result.agent.replicationFactor = base::parsePort(*text).value_or(0);
            m_result.agent.replicationSetting = setting;
            if (m_result.agent.replicationFactor == 0) {
                skipValue(setting, *text);
            }
        }
        const auto allowsOneNode = [this](const std::string& name) {
            const auto value = findLiteral(name);
            return value == "1" || value == "true";
        };
        if (m_result.agent.replicationFactor == 1 ||
            std::ranges::any_of(schema.aloneSettings, allowsOneNode)) {
            m_result.expectedNodes = 1;
        }
    }

    /// Returns the reason if the agent opens no gossip port.
    std::optional<base::Phrase> explainMissingGossip(const AgentSchema& schema) {
        const bool hasClientRole = schema.hasSetting("client.") && m_values.contains("client.");
        if (hasClientRole && findValue("server.enabled") != "true") {
            return base::phrase(
                "Nomad clients do not gossip. To check a client, run \"nomad node status\". "
                "To check the servers, use the configuration or the address of one.");
        }
        const std::string setting = selectSetting(schema.ringStores);
        const std::string store = findLiteral(setting).value_or("");
        const std::vector<std::string> gossipingStores{"", "memberlist", "multi"};
        if (std::ranges::count(gossipingStores, store) > 0) {
            return std::nullopt;
        }
        base::Phrase reason =
            base::phrase("According to {0}, the ingester ring does not use gossip.", setting);
        const auto selectsMemberlist = [](const auto& entry) {
            return entry.first.ends_with("kvstore.store") && entry.second.front() == "memberlist";
        };
        // The command line can select memberlist too.
        const bool hasListener =
            m_host.isLocal && m_result.port && m_host.findListener(*m_result.port);
        if (!hasListener && selectSetting(schema.joins).empty() &&
            std::ranges::none_of(m_values, selectsMemberlist)) {
            return reason;
        }
        addNote(reason);
        return std::nullopt;
    }

    /// Returns the IP address in a setting, with the gossip port unless it has its own. The address
    /// is empty if the setting is absent. Returns nullopt for a template or a host name.
    std::optional<base::Endpoint> readAddress(const AgentSchema::Names& names) {
        const std::string setting = selectSetting(names);
        if (setting.empty()) {
            return base::Endpoint{};
        }
        // dskit can listen on several addresses.
        const std::string text = listValues(setting).front();
        if (const auto address = base::parseIpPort(text, {{}, *m_result.port})) {
            return *address;
        }
        if (isTemplate(text)) {
            skipValue(setting, text);
        }
        return std::nullopt;
    }

    void locateAgent(const AgentSchema& schema) {
        diagnosis::ConfiguredAgent& agent = m_result.agent;
        agent.location = Location::Unknown;
        if (!m_result.port) {
            return;
        }
        const auto isSpecific = [](const std::optional<base::Endpoint>& address) {
            return address && !address->ip.empty() && !address->ip.isUnspecified();
        };
        const auto bind = readAddress(schema.binds);
        const auto advertise = readAddress(schema.advertises);
        const auto listener = m_host.isLocal ? m_host.findListener(*m_result.port) : std::nullopt;
        if (isSpecific(bind)) {
            agent.address = *bind;
        } else if (isSpecific(advertise)) {
            agent.address = *advertise;
        } else if (listener) {
            agent.address = *listener;
        } else if (bind && !m_values.contains("interface")) {
            // The agent would listen on every interface, unless Serf is limited to one.
            const char* loopback = bind->ip.isV6() ? "::1" : "127.0.0.1";
            agent.address = {*base::IpAddress::parse(loopback), *m_result.port};
        } else {
            if (m_host.isLocal) {
                addNote(base::phrase("Found no listener on port {0} of this host.",
                                     std::to_string(*m_result.port)));
            }
            return;
        }
        agent.location = Location::Known;
        const base::IpAddress& ip = agent.address.ip;
        const bool isElsewhere = !ip.isLoopback() && std::ranges::count(m_host.addresses, ip) == 0;
        if (m_host.isLocal && isElsewhere) {
            addNote(
                base::phrase("This host does not have the agent's address {0}.", ip.toString()));
        }
        m_result.isRunningHere = listener && !(isElsewhere && isSpecific(bind));
        // An agent that advertises a wrong address responds only at its listener.
        if (m_result.isRunningHere && isElsewhere) {
            m_result.otherListener = *listener;
        }
    }

    const AgentHost& m_host;
    std::vector<ConfigFile> m_files;
    /// The settings of all files, as the agent merges them.
    Values m_values;
    AgentDescription m_result;
};

base::Result<std::vector<std::string>> listAgentFiles(const std::string& path) {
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
        return base::Error{base::phrase("Cannot read {0}: {1}", path, error.message())};
    }
    if (files.empty()) {
        return base::Error{base::phrase(
            "{0} contains no .hcl or .json file. For Loki, Mimir or Tempo, give the YAML file.",
            path)};
    }
    std::ranges::sort(files);
    return files;
}

}  // namespace

AgentHost describeThisHost() {
    AgentHost host{.isLocal = true};
    for (const platform::InterfaceEntry& entry : platform::listInterfaces()) {
        host.addresses.push_back(*base::IpAddress::fromBytes(entry.address.bytes));
    }
    host.findListener = [](std::uint16_t port) -> std::optional<base::Endpoint> {
        const auto address = base::parseIpPort(platform::findTcpListener(port).value_or(""), {});
        return address && !address->ip.empty() ? std::optional(*address) : std::nullopt;
    };
    return host;
}

std::vector<std::string> AgentDescription::listSeeds(
    const std::vector<std::string>& entered) const {
    std::vector<std::string> seeds = addPort(entered);
    for (const std::string& address : agent.joinAddresses) {
        appendIfNew(seeds, address);
    }
    for (const base::Endpoint& address : {agent.address, otherListener}) {
        if (!address.ip.empty()) {
            appendIfNew(seeds, address.toString());
        }
    }
    return seeds;
}

std::vector<std::string> AgentDescription::addPort(
    const std::vector<std::string>& addresses) const {
    std::vector<std::string> completed = base::splitAddresses(addresses);
    for (std::string& address : completed) {
        const auto seed = base::parseSeed(address, 0);
        // An SRV record has its own port.
        const bool lacksPort = seed && seed->port == 0 && !seed->host.starts_with('_');
        if (!port || !lacksPort) {
            continue;
        }
        if (seed->host.contains(':') && !address.ends_with(']')) {
            address.insert(address.rfind(seed->host), 1, '[').push_back(']');
        }
        address.append(":").append(std::to_string(*port));
    }
    return completed;
}

std::vector<base::Phrase> AgentDescription::describe() const {
    std::vector<base::Phrase> values;
    if (agent.location == diagnosis::ConfiguredAgent::Location::Known) {
        values.push_back(base::phrase("the agent at {0}", agent.address.toString()));
    } else if (port) {
        values.push_back(base::phrase("gossip port {0}", std::to_string(*port)));
    }
    if (!keys.empty()) {
        values.push_back(keyFile.empty() ? base::phrase("the gossip key")
                                         : base::phrase("the keys in the keyring file"));
    }
    if (label && !label->empty()) {
        values.push_back(base::phrase("the label"));
    }
    if (agent.replicationFactor > 0) {
        values.push_back(
            base::phrase("replication factor {0}", std::to_string(agent.replicationFactor)));
    }
    if (const std::vector<std::string>& peers = agent.joinAddresses; !peers.empty()) {
        values.push_back(base::plural(peers.size(), "the join address {0}",
                                      "the join addresses {0}", base::formatList(peers)));
    }
    std::vector<base::Phrase> lines;
    if (!values.empty()) {
        const base::Phrase list = base::formatList(std::move(values));
        lines.push_back(product.empty()
                            ? base::phrase("From the agent configuration: {0}.", list)
                            : base::phrase("From the configuration of {0}: {1}.", product, list));
    }
    lines.insert(lines.end(), notes.begin(), notes.end());
    return lines;
}

base::Result<AgentDescription> parseAgentConfig(const std::vector<std::string>& files,
                                                const AgentHost& host) {
    AgentConfigReader reader(host);
    for (const std::string& text : files) {
        if (const base::Status status = reader.add(text); !status) {
            return status.error();
        }
    }
    return reader.read();
}

base::Result<AgentDescription> readAgentConfig(const std::string& path, const AgentHost& host) {
    const auto files = listAgentFiles(path);
    if (!files) {
        return files.error();
    }
    AgentConfigReader reader(host);
    std::size_t size = 0;
    for (const std::string& file : *files) {
        const auto text = base::readFile(file, kMaxAgentConfigBytes);
        if (!text) {
            return text.error();
        }
        size += text->size();
        if (size > kMaxAgentConfigBytes) {
            return base::Error{
                base::phrase("{0} is larger than {1} bytes", path, kMaxAgentConfigBytes)};
        }
        if (const base::Status status = reader.add(*text); !status) {
            return base::Error{base::phrase("Cannot read {0}: {1}", file, status.error().phrase())};
        }
    }
    return reader.read();
}

}  // namespace swimscope::session
