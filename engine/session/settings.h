#pragma once

#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "engine/base/address.h"
#include "engine/base/result.h"
#include "engine/session/session.h"
#include "engine/swim/options.h"
#include "engine/wire/security.h"

namespace swimscope::session {

inline constexpr std::uint16_t kDefaultPort = 7946;

/// What a person typed, read and found usable; our name is filled in.
struct SessionConfig {
    LiveSettings settings;
    /// True if Swimscope chose the node name, false if the user did.
    bool hasDefaultName = false;
    /// Where the watcher listens.
    base::Endpoint bind;
    /// Where our node listens as a member; the first one is its address.
    std::vector<base::Endpoint> listen;
    /// Port 0 means the bound port.
    std::optional<base::Endpoint> advertise;
    /// The seeds that are written as addresses, and the others.
    std::vector<std::pair<base::Endpoint, std::string>> seedAddresses;
    std::vector<std::string> seedNames;
    /// The first of those addresses: the side of us that faces the cluster.
    std::optional<base::IpAddress> clusterIp;
};

/// Returns "swimscope-HOST". Serf, Consul and Nomad default to the bare host name, which must stay
/// available to an agent on this host.
std::string defaultNodeName();

/// Checks everything that can be checked without touching the network. An error is one sentence.
base::Result<SessionConfig> checkSettings(LiveSettings settings);

/// A ring with these raw keys, the first as primary, and a label. Each node needs its own.
base::Result<wire::Security> makeSecurity(const std::vector<base::Bytes>& keys,
                                          const std::string& label);
/// The same with everything that the settings say about it.
base::Result<wire::Security> makeSecurity(const LiveSettings& settings);

/// The options of our node, all but its addresses.
base::Result<swim::Options> makeOptions(const LiveSettings& settings);

/// The six versions that our node announces when it joins, which a cluster takes in or does not;
/// empty where it speaks what the cluster speaks.
base::Bytes announcedVersions(const LiveSettings& settings);

/// Why these tags are refused: they would make us a server of somebody's product.
std::optional<base::Phrase> checkServerTags(const LiveSettings& settings, const apps::Tags& tags);

/// Returns a warning if Consul would register the local node in its catalog (protocol.md
/// 8.6). Depends only on the settings, so that it can be shown before any connection is made.
std::optional<base::Phrase> catalogWarning(const LiveSettings& settings);

/// What a member speaks: "plain" or "serf". `recognised` is what the cluster was read to speak, ""
/// while that is not known.
std::string effectiveApp(const LiveSettings& settings, const std::string& detected = {});

}  // namespace swimscope::session
