#include "engine/monitor/session/live/own_sockets.h"

#include <algorithm>

#include "engine/monitor/session/limits.h"

namespace swimscope::session {

namespace {

/// A dual-stack socket reports an IPv4 address in its mapped form.
base::Endpoint toCapturedAddress(const base::Endpoint& address) {
    return {address.ip.unmapped(), address.port};
}

}  // namespace

void OwnSockets::addListener(base::Instant now, const base::Endpoint& address) {
    m_listeners[toCapturedAddress(address)] = now;
}

void OwnSockets::addConnection(base::Instant now, const base::Endpoint& source) {
    m_connections[toCapturedAddress(source)] = now;
}

void OwnSockets::expire(base::Instant now) {
    const auto isOld = [now](const auto& entry) {
        return entry.second + kOwnSocketRetention < now;
    };
    std::erase_if(m_listeners, isOld);
    std::erase_if(m_connections, isOld);
}

bool OwnSockets::isListener(const base::Endpoint& address) const {
    const base::Endpoint captured = toCapturedAddress(address);
    const auto isOnThisHost = [&] {
        return captured.ip.isLoopback() || std::ranges::count(m_interfaces, captured.ip) > 0;
    };
    return std::ranges::any_of(m_listeners, [&](const auto& entry) {
        const base::Endpoint& own = entry.first;
        if (own.port != captured.port) {
            return false;
        }
        return own.ip.isUnspecified() ? isOnThisHost() : own.ip == captured.ip;
    });
}

bool OwnSockets::isOwnTraffic(const capture::TransportPayload& payload) const {
    using Kind = capture::TransportPayload::Kind;
    if (payload.kind == Kind::Udp) {
        return isListener(payload.from) || isListener(payload.to);
    }
    const bool isRequest = payload.kind == Kind::TcpRequest;
    return isListener(isRequest ? payload.to : payload.from) ||
           m_connections.contains(toCapturedAddress(isRequest ? payload.from : payload.to));
}

}  // namespace swimscope::session
