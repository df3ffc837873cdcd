#pragma once

#include <atomic>
#include <deque>
#include <mutex>
#include <vector>

#include "engine/monitor/capture/packet.h"
#include "engine/monitor/capture/pcap/frame_log.h"

namespace swimscope::capture {

/// Carries packets from the engine thread to a consumer, which also switches the capture on and
/// off. It drops and counts the packets above the limits in limits.h. Thread-safe.
///
/// A background capture has no consumer yet. The queue then discards its oldest packets to make
/// room for new ones, and does not count them as dropped. A routine packet displaces only routine
/// packets; see isRoutine().
class PacketQueue {
public:
    void setEnabled(bool isEnabled) { m_isEnabled.store(isEnabled, std::memory_order_relaxed); }
    bool isEnabled() const { return m_isEnabled.load(std::memory_order_relaxed); }
    void setBackground(bool isBackground) { m_isBackground = isBackground; }
    bool isBackground() const { return m_isBackground; }

    /// Returns true if there is room for a packet at `now`. Otherwise counts it as dropped, so that
    /// the caller need not dissect it.
    bool admit(base::Instant now);
    /// Numbers and appends a packet, or drops it if the queue is full.
    void add(Packet packet);
    void addDropped(std::uint64_t count);
    PacketBatch take();
    /// Returns copies of the packets after the one with `number`, from `since` on. They stay
    /// queued.
    std::vector<Packet> copyAfter(std::uint64_t number, base::WallTime since);

    /// The frames of the session's captures by tcpdump, which the consumer can save.
    FrameLog& frames() { return m_frames; }

private:
    struct List {
        void trimToBackgroundLimits();

        std::deque<Packet> packets;
        std::size_t bytes = 0;
    };

    bool isFull() const;

    std::atomic<bool> m_isEnabled = false;
    std::atomic<bool> m_isBackground = false;
    std::mutex m_mutex;
    List m_routine;
    List m_notable;
    std::uint64_t m_dropped = 0;
    /// Number of all packets, including the dropped ones.
    std::uint64_t m_count = 0;
    base::Instant m_windowEnd{};
    std::size_t m_windowCount = 0;
    FrameLog m_frames;
};

}  // namespace swimscope::capture
