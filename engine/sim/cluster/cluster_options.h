#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <string>

#include "engine/sim/cluster/host.h"
#include "engine/sim/network/link.h"

namespace swimscope::sim {

/// "n-0003" for 3.
std::string defaultHostName(HostId id);

struct ClusterOptions {
    std::size_t nodes = 50;
    /// Decides everything that chance decides.
    std::uint64_t seed = 1;
    /// Of every node; name and addresses are filled in. Compression is off by default: it costs
    /// simulation time and changes nothing but byte counts.
    swim::Options node = defaultNodeOptions(swim::Timing::Lan);
    /// Instead of `node` for single hosts.
    std::map<HostId, swim::Options> nodeOverrides;
    Secrets secrets;
    Link link;
    /// All nodes know all from the start; else the others join the first, one after the other
    /// within `joinSpread`.
    bool converged = false;
    base::Duration joinSpread = std::chrono::seconds(1);
    /// Push/pulls hand over tables instead of their bytes; the outcome is the same, at a cost that
    /// depends on the news only. Encrypted or labelled clusters always exchange bytes.
    bool exchangesTables = true;
    /// The nodes belong to Serf agents, whose list of members comes with every push/pull.
    bool agents = false;
    /// What each host announces from the start; nothing where it is not set.
    std::function<base::Bytes(HostId)> meta;

    const swim::Options& optionsFor(HostId host) const {
        const auto special = nodeOverrides.find(host);
        return special == nodeOverrides.end() ? node : special->second;
    }
    static swim::Options defaultNodeOptions(swim::Timing timing);
};

}  // namespace swimscope::sim
