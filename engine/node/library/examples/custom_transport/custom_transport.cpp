// Usage: custom_transport [SEED]. Runs nodes on an in-memory network in virtual time.
//
// A custom transport works like MemoryNetwork: it passes incoming data to the node and performs the
// actions that the node requests (swimscope/io). This example measures how long a cluster takes to
// detect a failure, without waiting in real time.
#include <cstdlib>
#include <iostream>
#include <memory>
#include <vector>

#include <swimscope/node.h>

using namespace swimscope;
using namespace std::chrono_literals;

namespace {

/// One node and the delegate that supplies its metadata.
class Host final : swim::Delegate {
public:
    Host(io::MemoryNetwork& network, int number, std::uint64_t seed)
        : m_network(network),
          m_address{base::IpAddress::v4(10, 0, 0, static_cast<std::uint8_t>(number)), 7946},
          m_node(makeOptions(number, m_address), wire::Security(), *this, seed) {
        network.attach(m_address, m_node, [this](base::Instant now) { printEvents(now); });
        m_node.start(network.now());
        network.flush(m_address);
    }
    Host(const Host&) = delete;
    Host& operator=(const Host&) = delete;

    void join(const Host& seed) {
        m_node.submitCommand(m_network.now(), 1, swim::Join{{seed.m_address.toString()}});
        m_network.flush(m_address);
    }
    const base::Endpoint& address() const { return m_address; }
    std::size_t liveCount() const { return m_node.liveCount(); }

private:
    static swim::Options makeOptions(int number, const base::Endpoint& address) {
        swim::Options options = swim::Options::preset(swim::Timing::Lan);
        options.name = "node-" + std::to_string(number);
        options.advertise = address;
        return options;
    }

    base::Bytes nodeMeta(std::size_t) override { return base::toBytes("in memory"); }

    void printEvents(base::Instant now) {
        m_node.takeEvents(m_events);
        for (const swim::Event& event : m_events) {
            if (const auto* died = std::get_if<swim::NodeDied>(&event)) {
                std::cout << base::toSeconds(now - m_startTime) << " s: " << m_node.options().name
                          << " marked " << died->member.name() << " dead" << std::endl;
            }
        }
    }

    io::MemoryNetwork& m_network;
    const base::Endpoint m_address;
    const base::Instant m_startTime = m_network.now();
    std::vector<swim::Event> m_events;
    swim::Node m_node;
};

}  // namespace

int main(int argc, char** argv) {
    const std::uint64_t seed = argc > 1 ? std::strtoull(argv[1], nullptr, 10) : 1;
    io::MemoryNetwork network(seed);
    network.lossPercent = 5;
    std::vector<std::unique_ptr<Host>> hosts;
    for (int number = 1; number <= 5; ++number) {
        hosts.push_back(
            std::make_unique<Host>(network, number, seed + static_cast<unsigned>(number)));
        hosts.back()->join(*hosts.front());
    }
    const auto allNodesList = [&hosts](std::size_t count) {
        for (std::size_t i = 0; i + 1 < hosts.size(); ++i) {
            if (hosts[i]->liveCount() != count) {
                return false;
            }
        }
        return true;
    };
    if (!network.runUntil([&] { return allNodesList(5); }, 1min)) {
        return 1;
    }
    std::cout << "5 nodes converged" << std::endl;
    network.detach(hosts.back()->address());
    return network.runUntil([&] { return allNodesList(4); }, 5min) ? 0 : 1;
}
