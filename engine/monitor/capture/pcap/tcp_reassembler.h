#pragma once

#include <cstddef>
#include <list>
#include <map>
#include <utility>

#include "engine/monitor/capture/pcap/tcp_connection.h"

namespace swimscope::capture {

/// Assigns segments to the connections whose handshake was captured. It finishes a connection early
/// to stay within the limits: the longest idle one at kMaxTcpConnections, and the largest ones at
/// kMaxTcpMemory, so that bulk transfers do not displace short messages.
class TcpReassembler {
public:
    explicit TcpReassembler(PayloadSink& sink) : m_sink(sink) {}

    void add(const TcpSegment& segment);
    /// Finishes the connections without data for kTcpIdleTimeout. The time may jump backward.
    void finishIdle(base::WallTime now);
    void finishAll();

private:
    /// Both endpoints in ascending order.
    using Key = std::pair<base::Endpoint, base::Endpoint>;
    struct Entry {
        Key key;
        base::WallTime lastActivity;
        TcpConnection connection;
    };
    using Position = std::list<Entry>::iterator;

    /// Returns the end of m_entries if the handshake is missing.
    Position findOrAdd(const TcpSegment& segment);
    void finish(Position entry);
    void finishLargest();

    PayloadSink& m_sink;
    /// Longest idle first.
    std::list<Entry> m_entries;
    std::map<Key, Position> m_positions;
    /// Sum of TcpConnection::memory().
    std::size_t m_memory = 0;
};

}  // namespace swimscope::capture
