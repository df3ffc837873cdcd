#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <vector>

#include "engine/common/base/phrase.h"

namespace swimscope::session {

/// The names of a product's settings, as in base::ConfigEntry::path. A name is empty if the product
/// has no such setting. In a list of names, the first setting that is present applies.
struct AgentSchema {
    using Names = std::vector<std::string>;

    base::Phrase product{};
    /// The products that use YAML, which includes JSON, share one schema. The others ignore the
    /// letter case of names, as mapstructure and HCL do.
    bool isYaml = false;
    /// True if "", 0 and false count as absent, so that they override no earlier file. See
    /// Config.Merge() of Nomad and MergeConfig() of Serf. Consul's Merge() takes any later value.
    bool ignoresZeroValues = false;
    /// See AgentDescription::app.
    std::string app{};
    std::string name{};
    std::uint16_t defaultPort = 0;
    /// A port number, or one of `binds`, which may have a port.
    std::string port{};
    Names binds{};
    Names advertises{};
    /// All of these lists apply.
    Names joins{};
    /// The settings that make the agent find peers without a join address.
    Names discoveries{};
    /// The lists that a later file extends. It replaces any other setting.
    Names extendedLists{};
    std::string key{};
    /// The path of the keyring file, to which `keyringSuffix` is appended.
    std::string keyring{};
    std::string keyringSuffix{};
    std::string label{};
    std::string httpPort{};
    /// The agent can run alone if one of these settings is 1 or true.
    Names aloneSettings{};
    Names replicationFactors{};
    /// The key-value store of the ingester ring.
    Names ringStores{};
    /// Further settings that identify the product. A name that another product also accepts must be
    /// in both schemas.
    Names markers{};

    bool hasSetting(const std::string& setting) const;
};

/// Returns the schemas of Consul, Nomad, Serf and dskit. Thread-safe.
std::span<const AgentSchema> listAgentSchemas();

}  // namespace swimscope::session
