#pragma once

#include <cstdint>
#include <deque>
#include <functional>
#include <map>
#include <mutex>
#include <optional>
#include <set>

#include "engine/common/base/time.h"

namespace swimscope::net {

/// A clock that several loops share, and that can be slowed down or paused. Their state machines
/// then agree on the time, so none of them times out because of a pause. Thread-safe.
///
/// An *outsider* is a socket that belongs to none of these loops. Its owner follows real time, so
/// input from an outsider returns the clock to the rate 1, and fixes it there for
/// kOutsiderTimeout. All sockets are on one host, so a port identifies a socket.
class SharedClock {
public:
    /// Exceeds the usual time between two probes or polls.
    static constexpr base::Duration kOutsiderTimeout = std::chrono::seconds(15);

    SharedClock();

    /// Returns the time since the clock was created.
    base::Instant now() const;
    /// Returns the system time at the creation plus now(), so each pause makes it fall behind.
    base::WallTime wallTime() const { return m_startTime + now().time_since_epoch(); }
    double rate() const;
    /// Sets the clock's seconds per real second. 0 pauses. Does nothing if hasOutsider().
    void setRate(double rate);
    /// Calls `listener` after each change of the rate, on any thread. It must not use the clock.
    void addListener(const void* key, std::function<void()> listener);
    void removeListener(const void* key);

    void addUdpPort(std::uint16_t port);
    /// Adds the source port of an outbound connection. Call this before sending its first byte.
    void addTcpPort(std::uint16_t port);
    bool hasUdpPort(std::uint16_t port) const;
    /// These record the source port of a packet, or of an inbound connection that has sent data.
    void recordPacket(std::uint16_t port);
    void recordRequest(std::uint16_t port);
    bool hasOutsider() const;

private:
    /// These require the mutex.
    base::Instant convert(base::Duration realTime) const;
    void applyRate(double rate);
    void recordOutsider();
    bool hasRecentOutsider() const;

    const base::WallTime m_startTime;
    mutable std::mutex m_mutex;
    double m_rate = 1;
    /// The readings of both clocks when the rate last changed.
    base::Duration m_realBase;
    base::Instant m_base{};
    std::map<const void*, std::function<void()>> m_listeners;
    /// Includes closed sockets, whose last packets can still arrive.
    std::set<std::uint16_t> m_udpPorts;
    /// The most recent ones, because the system reuses them for other programs.
    std::deque<std::uint16_t> m_tcpPorts;
    std::optional<base::Duration> m_lastOutsiderInput;
};

}  // namespace swimscope::net
