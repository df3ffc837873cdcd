#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <string>

#include "engine/common/base/time.h"
#include "engine/node/swim/options.h"
#include "engine/simulator/sim/cluster/protocol.h"
#include "engine/simulator/sim/cluster/security_config.h"
#include "engine/simulator/sim/ids.h"
#include "engine/simulator/sim/network/link.h"

namespace swimscope::sim {

/// Returns the default name of a host, for example "n-0003" for ID 3.
std::string defaultHostName(HostId id);

struct ClusterOptions {
    std::size_t nodes = 50;
    /// Random seed for the whole run.
    std::uint64_t seed = 1;
    /// Options for every node; the name and addresses are filled in per host. Compression is off by
    /// default because it slows the simulation and only affects byte counts.
    swim::Options node = defaultNodeOptions(swim::Timing::Lan);
    /// Per-host replacements for `node`.
    std::map<HostId, swim::Options> nodeOverrides;
    /// Switches off mechanisms in the options of every node.
    Protocol protocol = Protocol::Lifeguard;
    SecurityConfig security;
    Link link;
    /// If true, all nodes start with a complete member list. Otherwise the nodes join the first
    /// node one after another, spread over the time `joinSpread`.
    bool converged = false;
    base::Duration joinSpread = std::chrono::seconds(1);
    /// If true, a push/pull hands the member list to the peer in memory instead of encoding and
    /// decoding it. This is an optimization: the nodes behave the same, but the CPU cost depends
    /// only on the changed entries. Encrypted or labeled clusters ignore this option and always
    /// encode the list.
    bool inMemoryPushPull = true;
    /// If true, the nodes simulate Serf agents and send Serf's member state with every push/pull.
    bool simulateSerf = false;
    /// Returns the initial metadata of each host. If unset, hosts have no metadata.
    std::function<base::Bytes(HostId)> meta;
    /// If true, the nodes run a KeyValueStore, and a broadcast writes to it.
    bool hasKeyValueStore = false;
    /// If true, the hosts are named "n1" instead of "n-0001".
    bool hasShortNames = false;

    std::string hostName(HostId id) const {
        return hasShortNames ? "n" + std::to_string(id) : defaultHostName(id);
    }
    const swim::Options& optionsFor(HostId host) const {
        const auto special = nodeOverrides.find(host);
        return special == nodeOverrides.end() ? node : special->second;
    }
    static swim::Options defaultNodeOptions(swim::Timing timing);
};

}  // namespace swimscope::sim
