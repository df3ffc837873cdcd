#include "tests/gui/random_actions/random_faults.h"

#include <chrono>
#include <iterator>
#include <optional>
#include <string>

#include "engine/node/app_protocols/tags.h"
#include "gui/models/connection/connection_settings.h"

namespace swimscope::gui::test {

RandomFaults::RandomFaults(SimulatedCluster& cluster, std::uint64_t seed)
    : m_cluster(cluster), m_random(seed) {
    QObject::connect(&m_timer, &QTimer::timeout, [this] { tick(); });
    m_timer.start(std::chrono::milliseconds(50));
}

SimulatedCluster::SessionResult RandomFaults::startSession(ConnectionSettings settings) {
    m_isUnplugged = false;
    // A new network would freeze the sessions of the other windows.
    if (!settings.isDemo() && !m_cluster.hasSession()) {
        m_cluster.reset({.nodes = 1 + m_random.nextBelow(9),
                         .seed = m_random.next(),
                         .timing = swim::Timing::Lan,
                         .keys = settings.keys,
                         .isSerf = m_random.nextBelow(2) == 0});
    }
    if (!settings.isDemo()) {
        settings.seeds = {m_cluster.seed()};
    }
    return m_cluster.startSession(settings);
}

void RandomFaults::tick() {
    if (!m_cluster.hasSession()) {
        return;
    }
    if (m_random.nextBelow(8) == 0) {
        // A fault that does not fit the state of its node is rejected and has no effect.
        static_cast<void>(m_cluster.apply(drawFault()));
    }
    if (m_random.nextBelow(m_isUnplugged ? 30 : 200) == 0) {
        toggleNetwork();
    }
    m_cluster.run(std::chrono::milliseconds(500));
}

sim::HostId RandomFaults::drawHost() {
    return static_cast<sim::HostId>(1 + m_random.nextBelow(m_cluster.size()));
}

sim::Fault RandomFaults::drawFault() {
    const sim::HostId host = drawHost();
    const sim::HostId other = drawHost();
    sim::Partition partition{{{}, {}}};
    for (sim::HostId id = 1; id <= m_cluster.size(); ++id) {
        partition.groups[id <= host ? 0 : 1].push_back(id);
    }
    const std::string name = "<i>新&\x1b%2 " + std::string(host * 9, 'w');
    const sim::Fault faults[] = {
        sim::Kill{host},
        sim::Pause{host},
        sim::Resume{host},
        sim::Restart{host},
        sim::Restart{host, /*newAddress=*/true},
        sim::LeaveGracefully{host},
        sim::Cut{host, other, /*oneWay=*/host < other},
        partition,
        sim::Heal{},
        sim::SetLoss{{host}, 0.3},
        sim::AddHost{name},
        sim::SetMeta{host, app_protocols::encodeTagMap({{"version", std::to_string(other)}})},
        sim::BroadcastText{host, base::toBytes(std::string_view(name))},
    };
    return faults[m_random.nextBelow(std::size(faults))];
}

void RandomFaults::toggleNetwork() {
    m_isUnplugged = !m_isUnplugged;
    if (m_isUnplugged) {
        m_cluster.setSessionAddress(std::nullopt);
    } else {
        const auto last = static_cast<std::uint8_t>(1 + m_random.nextBelow(2));
        m_cluster.setSessionAddress(base::IpAddress::v4(10, 0, 2, last));
    }
}

}  // namespace swimscope::gui::test
