#pragma once

#include <cstdint>
#include <mutex>
#include <vector>

#include "engine/base/address.h"
#include "engine/base/bytes.h"
#include "engine/base/time.h"

namespace swimscope::session {

/// Carries the UDP packets of the demo's nodes from the cluster's thread to one session.
/// Thread-safe.
class DemoTraffic {
public:
    struct Datagram {
        base::WallTime time;
        base::Endpoint from;
        base::Endpoint to;
        base::Bytes bytes;
    };
    struct Batch {
        std::vector<Datagram> datagrams;
        /// Number of packets beyond kMaxDemoTrafficBytes.
        std::uint64_t dropped = 0;
    };

    /// Appends a packet with the current time.
    void add(const base::Endpoint& from, const base::Endpoint& to, base::BytesView bytes);
    Batch take();

private:
    std::mutex m_mutex;
    Batch m_batch;
    std::size_t m_bytes = 0;
};

}  // namespace swimscope::session
