#pragma once

#include <map>
#include <utility>
#include <vector>

#include "engine/monitor/capture/pcap/pcap_reader.h"

namespace swimscope::session {

/// Recognizes the session's own traffic in a capture. A capture arrives with a delay, so a socket
/// counts for kOwnSocketRetention after it was last added. Performs no I/O.
class OwnSockets {
public:
    /// Sets the addresses of this host, on all of which a socket with an unspecified IP listens.
    void setInterfaces(std::vector<base::IpAddress> interfaces) {
        m_interfaces = std::move(interfaces);
    }
    /// Adds a bound or advertised address, which applies to UDP and TCP.
    void addListener(base::Instant now, const base::Endpoint& address);
    /// Adds the source address of an outbound TCP connection.
    void addConnection(base::Instant now, const base::Endpoint& source);
    void expire(base::Instant now);

    bool isListener(const base::Endpoint& address) const;
    bool isOwnTraffic(const capture::TransportPayload& payload) const;

private:
    std::vector<base::IpAddress> m_interfaces;
    /// The time at which each address was last added.
    std::map<base::Endpoint, base::Instant> m_listeners;
    std::map<base::Endpoint, base::Instant> m_connections;
};

}  // namespace swimscope::session
