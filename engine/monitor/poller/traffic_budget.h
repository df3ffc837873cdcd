#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>

#include "engine/common/base/time.h"

namespace swimscope::poller {

/// Return the estimated bytes on the wire, including the IPv4 and UDP or TCP headers. The TCP
/// estimate is for one direction. It assumes 52-byte headers, 1,448 bytes per segment, and four
/// segments without data to open, acknowledge and close a connection.
constexpr std::uint64_t estimateUdpBytes(std::uint64_t packets, std::uint64_t payload) {
    return payload + 28 * packets;
}
constexpr std::uint64_t estimateTcpBytes(std::uint64_t connections, std::uint64_t payload) {
    return payload + 52 * (4 * connections + (payload + 1447) / 1448);
}

/// The token bucket that limits the bytes that polls and probes send and receive. The balance may
/// become negative, so a response is always read in full and delays the next poll instead. The
/// bucket holds at most one second of traffic. UDP probes may use up to half of the rate even while
/// the balance is negative, so a backlog of polls cannot starve them. Poller charges all traffic.
class TrafficBudget {
public:
    /// `bytesPerSecond` must be positive and may be infinite.
    explicit TrafficBudget(double bytesPerSecond) : m_bytesPerSecond(bytesPerSecond) {}

    void setRate(base::Instant now, double bytesPerSecond) {
        for (base::Instant* time : {&m_balancedAt, &m_probeShareAt}) {
            if (*time > now) {
                *time = now + std::chrono::duration_cast<base::Duration>(
                                  (*time - now) * (m_bytesPerSecond / bytesPerSecond));
            }
        }
        m_bytesPerSecond = bytesPerSecond;
    }
    /// Returns the time that `bytes` take at the full rate.
    base::Duration cost(std::size_t bytes) const {
        return std::chrono::duration_cast<base::Duration>(
            std::chrono::duration<double>(static_cast<double>(bytes) / m_bytesPerSecond));
    }

    /// Returns the earliest time at which another UDP probe may start.
    base::Instant availableAt() const { return std::min(m_balancedAt, m_probeShareAt); }
    /// Returns the earliest time at which another poll may start, if the running polls are expected
    /// to receive `pendingBytes`.
    base::Instant pollAvailableAt(base::Instant now, std::size_t pendingBytes = 0) const {
        return std::max(m_balancedAt, now - kBurst) + cost(pendingBytes);
    }

    void chargeTcp(base::Instant now, std::size_t bytes) {
        m_balancedAt = pollAvailableAt(now, bytes);
    }
    /// Does nothing once the probes have stopped for lack of budget. Further packets are
    /// unsolicited, and a flood of them must not postpone polling indefinitely.
    void chargeUdp(base::Instant now, std::size_t bytes) {
        if (availableAt() < now + kBurst) {
            m_balancedAt = pollAvailableAt(now, bytes);
            m_probeShareAt =
                std::clamp(m_probeShareAt, now - kBurst, now + kBurst) + cost(2 * bytes);
        }
    }

private:
    static constexpr base::Duration kBurst = std::chrono::seconds(1);

    double m_bytesPerSecond;
    /// The times at which the balance and the probes' share of it are no longer negative.
    base::Instant m_balancedAt = base::Instant::min();
    base::Instant m_probeShareAt = base::Instant::min();
};

}  // namespace swimscope::poller
