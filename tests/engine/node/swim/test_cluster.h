#pragma once

#include <string>
#include <utility>

#include "tests/support/virtual_network.h"

namespace swimscope::swim {

using namespace std::chrono_literals;
using test::Host;
using test::HostConfig;
using test::VirtualNetwork;

/// An address that no test node uses.
inline const base::Endpoint kExternalAddress{base::IpAddress::v4(10, 9, 9, 9), 40000};

inline HostConfig namedConfig(std::string name) {
    HostConfig config;
    config.name = std::move(name);
    return config;
}

/// A cluster of nodes "a", "b" and so on, which all join through the first.
struct TestCluster {
    VirtualNetwork network;
    std::vector<Host*> hosts;

    explicit TestCluster(int count, const HostConfig& base = {}) {
        for (int i = 0; i < count; ++i) {
            HostConfig config = base;
            config.name = std::string(1, static_cast<char>('a' + i));
            hosts.push_back(&network.add(config));
            if (i > 0) {
                network.join(*hosts.back(), *hosts.front());
            }
        }
        const auto all = static_cast<std::size_t>(count);
        converged = network.runUntil([&] { return network.converged(all); }, 30s);
        network.run(3s);
    }
    bool converged = false;
    Host& a() { return *hosts[0]; }
    Host& b() { return *hosts[1]; }
    Host& c() { return *hosts[2]; }

    /// Runs until the command has a final result. Returns nullopt on timeout.
    std::optional<CommandResult> await(const Host& host, CommandId id) {
        network.runUntil([&] { return host.result(id).has_value(); }, 120s);
        return host.result(id);
    }
    bool runUntil(const std::function<bool()>& done, base::Duration timeout = 30s) {
        return network.runUntil(done, timeout);
    }
};

}  // namespace swimscope::swim
