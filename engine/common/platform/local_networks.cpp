#include "engine/common/platform/local_networks.h"

#include <algorithm>
#include <cstring>
#include <map>
#include <string>

#include <ifaddrs.h>
#include <net/if.h>
#include <sys/socket.h>

#ifdef __linux__
#include <linux/netlink.h>
#include <linux/rtnetlink.h>
#endif

namespace swimscope::platform {

namespace {

struct NetworkDevice {
    /// The type of `ip link`, such as "veth". Empty for hardware.
    std::string type;
    /// Index of the bridge of which the device is a port, or 0.
    std::uint32_t master = 0;
};
/// Keyed by interface index.
using NetworkDevices = std::map<std::uint32_t, NetworkDevice>;

#ifdef __linux__

using NetlinkBytes = std::span<const std::uint8_t>;

/// Returns the value of the attribute, or an empty span. See rtnetlink(7).
NetlinkBytes findAttribute(NetlinkBytes attributes, int type) {
    rtattr header{};
    while (attributes.size() >= sizeof header) {
        std::memcpy(&header, attributes.data(), sizeof header);
        if (header.rta_len < sizeof header || header.rta_len > attributes.size()) {
            break;
        }
        if ((header.rta_type & NLA_TYPE_MASK) == type) {
            return attributes.first(header.rta_len).subspan(sizeof header);
        }
        const std::size_t size = RTA_ALIGN(header.rta_len);
        attributes = attributes.subspan(std::min(size, attributes.size()));
    }
    return {};
}

void addDevice(NetlinkBytes message, NetworkDevices& devices) {
    ifinfomsg info{};
    if (message.size() < sizeof info) {
        return;
    }
    std::memcpy(&info, message.data(), sizeof info);
    const NetlinkBytes attributes = message.subspan(sizeof info);
    NetworkDevice& device = devices[static_cast<std::uint32_t>(info.ifi_index)];
    const NetlinkBytes type =
        findAttribute(findAttribute(attributes, IFLA_LINKINFO), IFLA_INFO_KIND);
    device.type.assign(type.begin(), std::ranges::find(type, 0));
    const NetlinkBytes master = findAttribute(attributes, IFLA_MASTER);
    if (master.size() == sizeof device.master) {
        std::memcpy(&device.master, master.data(), master.size());
    }
}

/// Returns no device unless the list is complete. /sys/class/net is no alternative, because it can
/// belong to another network namespace.
NetworkDevices listDevices() {
    struct Request {
        nlmsghdr header;
        ifinfomsg info;
    };
    const Request request{{sizeof(Request), RTM_GETLINK, NLM_F_REQUEST | NLM_F_DUMP, 0, 0}, {}};
    const Descriptor socket(::socket(AF_NETLINK, SOCK_RAW | SOCK_CLOEXEC, NETLINK_ROUTE));
    if (::send(socket.get(), &request, sizeof request, 0) < 0) {
        return {};
    }
    NetworkDevices devices;
    std::vector<std::uint8_t> buffer(64 << 10);
    ssize_t received = 0;
    while ((received = ::recv(socket.get(), buffer.data(), buffer.size(), MSG_DONTWAIT)) > 0) {
        NetlinkBytes rest(buffer.data(), static_cast<std::size_t>(received));
        nlmsghdr header{};
        while (rest.size() >= sizeof header) {
            std::memcpy(&header, rest.data(), sizeof header);
            if (header.nlmsg_type == NLMSG_DONE) {
                return devices;
            }
            const bool fits = header.nlmsg_len >= sizeof header && header.nlmsg_len <= rest.size();
            if (header.nlmsg_type != RTM_NEWLINK || !fits) {
                return {};
            }
            addDevice(rest.first(header.nlmsg_len).subspan(sizeof header), devices);
            rest = rest.subspan(std::min<std::size_t>(NLMSG_ALIGN(header.nlmsg_len), rest.size()));
        }
    }
    return {};
}

#else

NetworkDevices listDevices() {
    return {};
}

#endif

LocalNetwork::Kind findNetworkKind(const NetworkDevices& devices, std::uint32_t index) {
    const auto found = devices.find(index);
    const std::string type = found == devices.end() ? "" : found->second.type;
    if (type == "veth") {
        return LocalNetwork::Kind::Veth;
    }
    const auto isUplink = [index](const auto& entry) {
        return entry.second.master == index && entry.second.type != "veth";
    };
    if (type == "bridge" && std::ranges::none_of(devices, isUplink)) {
        return LocalNetwork::Kind::ContainerBridge;
    }
    return LocalNetwork::Kind::Other;
}

}  // namespace

std::vector<LocalNetwork> listLocalNetworks() {
    std::vector<LocalNetwork> networks;
    ifaddrs* list = nullptr;
    if (::getifaddrs(&list) != 0) {
        return networks;
    }
    const NetworkDevices devices = listDevices();
    for (const ifaddrs* entry = list; entry != nullptr; entry = entry->ifa_next) {
        const auto address = fromSockaddr(entry->ifa_addr);
        const auto netmask = fromSockaddr(entry->ifa_netmask);
        if (address && netmask && (entry->ifa_flags & IFF_UP) != 0) {
            networks.push_back(
                {*address, *netmask, findNetworkKind(devices, ::if_nametoindex(entry->ifa_name))});
        }
    }
    ::freeifaddrs(list);
    return networks;
}

}  // namespace swimscope::platform
