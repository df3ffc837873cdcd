#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "engine/base/bytes.h"
#include "engine/base/result.h"

namespace swimscope::base {

/// The gossip settings of a Consul, Nomad or Serf agent. For Consul, they describe the LAN pool.
struct AgentConfig {
    std::optional<Bytes> key;
    /// True if the configuration has a key setting, even one that could not be read.
    bool isEncrypted = false;
    /// The configured port or the product's default. Unset if the port cannot be determined.
    std::optional<std::uint16_t> port;
    /// The literal join addresses or, without any, the address of the agent. Each has a port.
    std::vector<std::string> seeds;
    /// One sentence for each skipped setting. A note never quotes a value.
    std::vector<Phrase> notes;

    /// Splits `addresses` with splitAddresses(), and adds `port` where a port is missing.
    std::vector<std::string> addPort(const std::vector<std::string>& addresses) const;
    /// Returns a sentence about the values, without the text of the key, followed by the notes.
    std::vector<Phrase> describe() const;
};

/// Merges the texts of configuration files in the given order, and detects the product by the names
/// of the settings. Fails if the settings belong to no product or to several. Thread-safe.
Result<AgentConfig> parseAgentConfig(const std::vector<std::string>& files);

/// Reads a file or, like the agents, the .hcl and .json files of a folder in lexical order. Also
/// fails for an unreadable or truncated file, and above 1 MiB in total. Errors quote no value.
Result<AgentConfig> readAgentConfig(const std::string& path);

}  // namespace swimscope::base
