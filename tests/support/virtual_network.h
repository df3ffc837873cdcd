#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "engine/common/io/memory_network.h"
#include "engine/node/swim/node.h"
#include "tests/support/virtual_host.h"

namespace swimscope::test {

/// In-memory network that creates swim nodes and assigns their addresses. Each node has
/// another port, so that a message with the wrong node's port is lost.
class VirtualNetwork : public io::MemoryNetwork {
public:
    VirtualNetwork() : MemoryNetwork(99) {}

    /// Pools shared by nodes that are added later. If null, each node has its own.
    std::shared_ptr<swim::SharedPools> pools;

    Host& add(HostConfig config) {
        auto host = std::make_unique<Host>();
        swim::Options options = config.options;
        options.name = config.name;
        const std::size_t number = config.address ? 0 : m_addresses++;
        host->address = config.address.value_or(
            base::Endpoint{base::IpAddress::v4(10, 0, static_cast<std::uint8_t>(number / 250),
                                               static_cast<std::uint8_t>(number % 250 + 1)),
                           static_cast<std::uint16_t>(7946 + number)});
        options.advertise = host->address;
        options.bindPort = host->address.port;
        options.nonceSource = wire::NonceSource::Seeded;
        host->delegate.meta = base::toBytes(std::string_view(config.meta));
        wire::Security security;
        security.label = config.label;
        if (!config.keys.empty()) {
            security.keyring = *wire::Keyring::create(config.keys, config.keys.front());
        }
        host->node = std::make_unique<swim::Node>(options, std::move(security), host->delegate,
                                                  config.seed + 7919 * ++m_seeds, pools);
        m_hosts.push_back(std::move(host));
        Host& added = *m_hosts.back();
        attach(added.address, *added.node, [&added](base::Instant when) {
            std::vector<swim::Event> events;
            added.node->takeEvents(events);
            for (auto& event : events) {
                added.log.emplace_back(when, std::move(event));
            }
        });
        added.node->start(now());
        flush(added.address);
        return added;
    }

    swim::CommandId submit(Host& host, swim::Command command) {
        const swim::CommandId id = ++m_commands;
        host.node->submitCommand(now(), id, std::move(command));
        flush(host.address);
        return id;
    }
    swim::CommandId join(Host& host, const Host& seed) {
        return submit(host, swim::Join{{seed.address.toString()}});
    }

    void kill(Host& host) {
        host.up = false;
        detach(host.address);
    }
    void freeze(const Host& host) { MemoryNetwork::freeze(host.address); }
    void thaw(const Host& host) { MemoryNetwork::thaw(host.address); }
    void cutDatagrams(const Host& a, const Host& b) {
        MemoryNetwork::cutDatagrams(a.address, b.address);
    }
    void cut(const Host& a, const Host& b) { MemoryNetwork::cut(a.address, b.address); }
    void inject(const Host& host, const base::Endpoint& from, const base::Bytes& bytes) {
        MemoryNetwork::inject(host.address, from, bytes);
    }
    base::Bytes exchange(const Host& host, const base::Endpoint& from, base::BytesView request) {
        return MemoryNetwork::exchange(host.address, from, request);
    }

    /// Returns true if every running host that has not left lists exactly `count` live members.
    bool converged(std::size_t count) const {
        for (const auto& host : m_hosts) {
            if (host->up && !host->node->hasLeft() && host->node->liveCount() != count) {
                return false;
            }
        }
        return true;
    }

private:
    std::vector<std::unique_ptr<Host>> m_hosts;
    std::uint64_t m_commands = 0;
    std::uint64_t m_seeds = 0;
    std::uint32_t m_addresses = 0;
};

}  // namespace swimscope::test
