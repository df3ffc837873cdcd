#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>
#include <mutex>
#include <set>
#include <string>

#include "engine/monitor/capture/pcap/pcap_reader.h"

namespace swimscope::capture {

/// The frames of a capture, oldest first and unchanged.
struct SavedFrames {
    /// Writes a pcap file that only the user can read. Never replaces another capture.
    base::Status write(const std::string& path) const;

    int dataLinkType = 0;
    std::deque<StoredFrame> frames{};
    /// Number of older frames that were discarded to make room.
    std::uint64_t discardedCount = 0;
};

/// Keeps the newest frames from and to the nodes of one cluster, within kMaxFrameLogBytes. A file
/// has one link type, so a frame with another one displaces all earlier frames. Thread-safe.
class FrameLog {
public:
    /// Sets the gossip addresses that apply to later frames.
    void setNodes(std::set<base::Endpoint> nodes);
    /// Ignores the frame unless one endpoint is a node.
    void add(const CapturedFrame& frame, const base::Endpoint& from, const base::Endpoint& to);
    bool isEmpty() const;
    SavedFrames copy() const;

private:
    void discardOldest();

    mutable std::mutex m_mutex;
    std::set<base::Endpoint> m_nodes;
    SavedFrames m_saved;
    std::size_t m_bytes = 0;
};

}  // namespace swimscope::capture
