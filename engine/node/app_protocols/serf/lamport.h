#pragma once

#include <cstdint>
#include <limits>

namespace swimscope::app_protocols {

/// A Lamport clock. Serf uses three of them (protocol.md 8.3).
class LamportClock {
public:
    std::uint64_t now() const { return m_now; }

    /// Returns the time for an outgoing message and increments the clock.
    std::uint64_t fetchAndIncrement() { return m_now++; }

    /// Advances the clock past a time received from a peer. Ignores values near the maximum, which
    /// would wrap around and which no correct peer sends.
    void witness(std::uint64_t time) {
        if (time >= m_now && time < std::numeric_limits<std::uint64_t>::max() - 1) {
            m_now = time + 1;
        }
    }

    /// Advances the clock to the current time of a peer's clock.
    void advanceTo(std::uint64_t peerTime) { witness(peerTime > 0 ? peerTime - 1 : 0); }

private:
    std::uint64_t m_now = 1;
};

}  // namespace swimscope::app_protocols
