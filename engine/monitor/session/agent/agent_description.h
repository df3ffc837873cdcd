#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "engine/common/base/bytes.h"
#include "engine/common/base/result.h"
#include "engine/monitor/diagnosis/input/configured_agent.h"

namespace swimscope::session {

/// The host that an agent's configuration is compared with.
struct AgentHost {
    /// False if the engine runs on another host, whose addresses, listeners and files are unknown.
    bool isLocal = false;
    std::vector<base::IpAddress> addresses = {};
    /// Returns the address of a TCP listener on a port. Null unless `isLocal`.
    std::function<std::optional<base::Endpoint>(std::uint16_t port)> findListener = {};
};

/// Returns this host. Its findListener() blocks while it reads the socket tables.
AgentHost describeThisHost();

/// One agent of Consul (in its LAN pool), Nomad, Serf, Loki, Mimir or Tempo, according to its
/// configuration, its keyring file and the listeners of its host.
struct AgentDescription {
    diagnosis::ConfiguredAgent agent;
    /// Empty if the settings match several products.
    base::Phrase product;
    /// True if the host has a listener that can be the agent's.
    bool isRunningHere = false;
    /// That listener, if the agent advertises an address that the host lacks. Otherwise empty.
    base::Endpoint otherListener;
    /// The configured gossip port or the product's default. Unset if it cannot be determined.
    std::optional<std::uint16_t> port;
    /// Primary key first.
    std::vector<base::Bytes> keys;
    /// The keyring file that contains `keys`. Empty if they are from the configuration.
    std::string keyFile;
    /// True if the agent has a key, even one that could not be read.
    bool isEncrypted = false;
    /// Unset if the label could not be read.
    std::optional<std::string> label = std::string();
    /// A value of LiveSettings::app, or empty to detect the application.
    std::string app;
    /// 1 if a setting states that the agent can run alone, and otherwise 2.
    std::uint32_t expectedNodes = 2;
    /// One sentence for each skipped setting. A note quotes no value other than an address.
    std::vector<base::Phrase> notes;

    /// Returns the addresses that the user has `entered`, with their ports, followed by the join
    /// addresses and the addresses of the agent.
    std::vector<std::string> listSeeds(const std::vector<std::string>& entered = {}) const;
    /// Splits `addresses` with splitAddresses(), and adds `port` where a port is missing.
    std::vector<std::string> addPort(const std::vector<std::string>& addresses) const;
    /// Returns a sentence about the values, without the text of a key, followed by the notes.
    std::vector<base::Phrase> describe() const;
};

/// Merges the texts of configuration files in the given order, and detects the product by the names
/// of the settings. Fails if a text is malformed, or if the settings belong to no product or to
/// several. Reads the agent's keyring file if the host is local. Thread-safe.
base::Result<AgentDescription> parseAgentConfig(const std::vector<std::string>& files,
                                                const AgentHost& host);

/// Reads a file or, like the agents, the .hcl and .json files of a folder in lexical order. Also
/// fails for an unreadable file, and above 1 MiB in total. Errors quote no value.
base::Result<AgentDescription> readAgentConfig(const std::string& path, const AgentHost& host);

}  // namespace swimscope::session
