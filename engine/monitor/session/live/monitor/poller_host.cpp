#include "engine/monitor/session/live/monitor/poller_host.h"

#include <algorithm>

#include "engine/monitor/diagnosis/product/product_list.h"
#include "engine/monitor/poller/traffic_budget.h"
#include "engine/monitor/session/host/address_choice.h"
#include "engine/monitor/session/limits.h"
#include "engine/monitor/session/live/monitor/broadcast_guard.h"

namespace swimscope::session {

base::Status PollerHost::bind() {
    auto transport = openTransport();
    if (!transport) {
        return transport.error();
    }
    auto security = makeSecurity(m_config.settings);
    if (!security) {
        return security.error();
    }
    m_security = readSecuritySettings();
    m_transport = *std::move(transport);
    m_address = selectAddress();
    for (const auto& seed : m_config.seedAddresses) {
        m_contacts->addSeed(seed.first);
    }
    poller::PollerOptions options;
    options.contacts = m_contacts;
    options.relaysBroadcasts = relaysBroadcasts;
    options.tcpOnly = diagnosis::knownProducts().find(m_config.settings.app).traits().isTcpOnly;
    if (m_config.settings.allowReverseProbes) {
        options.self = m_address;
    }
    options.bytesPerSecond = static_cast<double>(m_config.settings.rateLimit);
    options.otherSelf = selectSecondaryAddress();
    if (!m_config.settings.allowAnySubnet) {
        options.maxOutsideHosts = kMaxOutOfSubnetHosts;
    }
    if (m_config.settings.pollInterval > base::Duration::zero()) {
        options.minInterval = std::min(options.minInterval, m_config.settings.pollInterval);
    }
    if (m_config.settings.pingRate > 0) {
        options.samplesPerSecond = m_config.settings.pingRate;
    }
    if (m_config.settings.probeRate > 0) {
        options.linksPerHelper = m_config.settings.probeRate;
    }
    if (m_config.context.tunePoller) {
        m_config.context.tunePoller(options);
    }
    m_poller =
        std::make_unique<poller::Poller>(options, *std::move(security), m_environment.drawSeed());
    m_transport->attach(
        *m_poller, [this]() -> const wire::Security& { return m_poller->responseSecurity(); },
        /*involvesPoller=*/[](const base::Endpoint&, bool) { return true; });
    return {};
}

/// Binds a dual-stack socket if no bind address is configured and the host supports it.
base::Result<std::unique_ptr<Transport>> PollerHost::openTransport() {
    if (m_config.bind.ip.isUnspecified() && m_config.bind.port == 0) {
        const base::Endpoint any{base::IpAddress::parse("::").value(), 0};
        if (auto both = m_environment.openTransport({&any, 1})) {
            return both;
        }
    }
    return m_environment.openTransport({&m_config.bind, 1});
}

/// Returns the configured address, the bound address, or the source address of the route to the
/// cluster, in that order of preference.
base::Endpoint PollerHost::selectAddress() const {
    base::Endpoint bound = m_transport->localEndpoint();
    if (bound.ip.isUnspecified() && !m_config.advertise && m_clusterIp) {
        if (const auto source = m_environment.findRoute(m_memberIp.value_or(*m_clusterIp))) {
            return {*source, bound.port};
        }
    }
    if (bound.ip.isUnspecified()) {
        bound.ip = m_config.bind.ip;
    }
    std::optional<base::Endpoint> advertise = m_config.advertise;
    if (advertise && m_config.settings.mode == AccessMode::Join) {
        // In Join mode, the configured port belongs to the local node, and the poller has a
        // separate socket. Port 0 makes the poller advertise the port of that socket.
        advertise->port = 0;
    }
    return chooseAddress(bound, advertise, m_environment.interfaces(), /*encrypted=*/false).address;
}

/// Returns the poller's address in the other IP family. A seed name can resolve to both families.
std::optional<base::Endpoint> PollerHost::selectSecondaryAddress() const {
    const base::Endpoint bound = m_transport->localEndpoint();
    if (m_config.advertise || !bound.ip.isV6() || !bound.ip.isUnspecified()) {
        return std::nullopt;
    }
    // Use a documentation address (RFC 5737, RFC 3849) as a dummy target. It matches only the
    // default route, so the result is this host's source address for that route.
    const auto target = base::IpAddress::parse(m_address.ip.isV4() ? "2001:db8::1" : "192.0.2.1");
    const AddressChoice other =
        chooseAddress(bound, std::nullopt, m_environment.interfaces(), /*encrypted=*/false, target,
                      m_environment.findRoute(*target));
    const base::IpAddress& ip = other.address.ip;
    return ip.isV4() != m_address.ip.isV4() && !ip.isLoopback() ? std::optional(other.address)
                                                                : std::nullopt;
}

void PollerHost::updateAddress() {
    if (const base::Endpoint address = selectAddress(); address != m_address) {
        m_address = address;
        if (m_config.settings.allowReverseProbes) {
            m_poller->setLocalAddresses(address, selectSecondaryAddress());
        }
    }
}

PollerHost::InstalledSecurity PollerHost::readSecuritySettings() const {
    const LiveSettings& settings = m_config.settings;
    return {settings.keys, settings.verifyIncoming, settings.verifyOutgoing};
}

void PollerHost::updateSecurity() {
    InstalledSecurity wanted = readSecuritySettings();
    if (wanted == m_security) {
        return;
    }
    if (auto security = makeSecurity(m_config.settings)) {
        m_security = std::move(wanted);
        m_poller->setSecurity(*std::move(security));
    }
}

void PollerHost::updateMemberIp(const poller::MemberView& view) {
    const auto isSeed = [&view](const auto& seed) {
        return seed.first.isSameAddress(view.address);
    };
    if (!view.address.ip.isLoopback() || std::ranges::none_of(m_config.seedAddresses, isSeed)) {
        return;
    }
    const auto isRoutable = [&view](const poller::ViewRow& row) {
        const base::IpAddress ip = row.identity->address().ip;
        return io::findScope(ip) == io::AddressScope::Routable &&
               ip.isV4() == view.address.ip.isV4();
    };
    m_memberIp.reset();
    if (!view.rows.empty() && std::ranges::all_of(view.rows, isRoutable)) {
        m_memberIp = view.rows.begin()->identity->address().ip.unmapped();
    }
    updateAddress();
}

std::vector<poller::PollerEvent> PollerHost::takeEvents(base::Instant now) {
    for (auto& [id, command] : std::exchange(m_commands, {})) {
        m_poller->submitCommand(now, id, std::move(command));
        m_transport->flush();
    }
    std::vector<poller::PollerEvent> events;
    m_poller->takeEvents(events);
    for (const poller::PollerEvent& event : events) {
        if (const auto* fetched = std::get_if<poller::FetchSucceeded>(&event)) {
            updateMemberIp(*fetched->view);
        }
    }
    return events;
}

void PollerHost::addLocalNodeTraffic(const swim::Counters& before, const swim::Counters& after) {
    const std::uint64_t streams =
        after.streamsIn + after.streamsOut - before.streamsIn - before.streamsOut;
    m_localBytesSent +=
        poller::estimateUdpBytes(after.packetsOut - before.packetsOut,
                                 after.bytesOut - before.bytesOut) +
        poller::estimateTcpBytes(streams, after.streamBytesOut - before.streamBytesOut);
    m_localBytesReceived +=
        poller::estimateUdpBytes(after.packetsIn - before.packetsIn,
                                 after.bytesIn - before.bytesIn) +
        poller::estimateTcpBytes(streams, after.streamBytesIn - before.streamBytesIn);
}

std::optional<events::PollerMetrics> PollerHost::takeMetrics() {
    poller::Poller::Counters counters = m_poller->counters();
    counters.wireBytesSent += m_localBytesSent;
    counters.wireBytesReceived += m_localBytesReceived;
    if (m_lastCounters == counters) {
        return std::nullopt;
    }
    m_lastCounters = counters;
    return events::PollerMetrics{
        counters.fetches,        counters.failed,           counters.pings,
        counters.indirectProbes, counters.gossip,           counters.datagramsSent,
        counters.bytesSent,      counters.bytesReceived,    counters.rejected,
        counters.wireBytesSent,  counters.wireBytesReceived};
}

bool PollerHost::isAddressOf(const std::vector<std::string>& seeds,
                             const base::Endpoint& address) const {
    return std::ranges::any_of(
        seeds, [&](const std::string& seed) { return m_poller->isAddressOf(seed, address); });
}

}  // namespace swimscope::session
