#include "gui/app/platform/capture_scope.h"

#include <QStringList>
#include <algorithm>
#include <set>

namespace swimscope::gui {
namespace {

bool isInSubnet(const base::IpAddress& ip, const platform::LocalNetwork& network) {
    const base::BytesView bytes = ip.bytes();
    if (bytes.size() != network.address.bytes.size()) {
        return false;
    }
    for (std::size_t i = 0; i < bytes.size(); ++i) {
        if (((bytes[i] ^ network.address.bytes[i]) & network.netmask.bytes[i]) != 0) {
            return false;
        }
    }
    return true;
}

}  // namespace

int countCapturableNodes(std::span<const base::Endpoint> nodes,
                         std::span<const platform::LocalNetwork> networks) {
    using Kind = platform::LocalNetwork::Kind;
    std::set<base::IpAddress> capturable;
    for (const platform::LocalNetwork& network : networks) {
        std::set<base::IpAddress> neighbors;
        for (const base::Endpoint& node : nodes) {
            const base::IpAddress ip = node.ip.unmapped();
            if (ip.equalsBytes(network.address.bytes)) {
                capturable.insert(ip);
            } else if (network.kind != Kind::Other && isInSubnet(ip, network)) {
                // Every interface has the link-local subnet.
                if (!ip.isLinkLocal()) {
                    neighbors.insert(ip);
                }
            }
        }
        if (network.kind == Kind::ContainerBridge || neighbors.size() == 1) {
            capturable.merge(neighbors);
        }
    }
    return static_cast<int>(std::ranges::count_if(nodes, [&](const base::Endpoint& node) {
        return node.ip.isLoopback() || capturable.contains(node.ip.unmapped());
    }));
}

QString formatTcpdumpCommand(std::span<const base::Endpoint> nodes) {
    constexpr std::size_t kMaxListedPorts = 4;
    std::set<int> ports;
    for (const base::Endpoint& node : nodes) {
        ports.insert(node.port);
    }
    QStringList terms;
    if (ports.size() > kMaxListedPorts) {
        terms << QStringLiteral("portrange %1-%2").arg(*ports.begin()).arg(*ports.rbegin());
    } else {
        for (const int port : ports) {
            terms << QStringLiteral("port %1").arg(port);
        }
    }
    return QStringLiteral("sudo tcpdump -i any -w gossip.pcap ") + terms.join(u" or ");
}

}  // namespace swimscope::gui
